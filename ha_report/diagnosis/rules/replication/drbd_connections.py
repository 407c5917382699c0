"""DRBD devices that are no longer replicated, because a node gave up the connection.

Sources: the DRBD User's Guide, "Connection states" and "Manual split brain recovery".
"""

from collections.abc import Iterator

from ha_report.diagnosis.advice import storage, turn_on_fencing, watch
from ha_report.diagnosis.advice.command_type import Command
from ha_report.diagnosis.findings.from_failures import cleanup_steps, merge_evidence
from ha_report.diagnosis.investigation.drbd_devices import (
    STANDALONE,
    drbd_connections,
    failures_caused_by_disconnection,
)
from ha_report.diagnosis.rule_definition import rule
from ha_report.incident.cluster_config.lookups import agent_type, configurations
from ha_report.incident.event_lookups import events_of, quotes
from ha_report.incident.history.remaining_effects import end_of_failures
from ha_report.incident.history.run_intervals import run_intervals_of
from ha_report.incident.incident import Incident
from ha_report.incident.model.configuration import DrbdConnection
from ha_report.incident.model.core import OcfRc
from ha_report.incident.nodes.fence_devices import fencing_is_off
from ha_report.incident.operations.folded_failures import failures, sources_of
from ha_report.incident.results.finding import Aspect, Finding, Part
from ha_report.incident.wording.phrases import listed
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.translation import Phrase

_STALE_DISK_STATES = ("Outdated", "Inconsistent")
_CHECK_AGAIN = Phrase(
    "DRBD has started again since it failed, so this status may be out of date. Check it on both nodes. Only if a node"
    " is still StandAlone, follow the manual split brain recovery in the DRBD User's Guide:"
)
_Side = tuple[str | None, DrbdConnection]


@rule("drbd-disconnected")
def drbd_disconnected(incident: Incident) -> Iterator[Finding]:
    """Say that a node dropped the connection of a DRBD device, most likely after a split brain, and whose data is current."""
    sides: dict[str, list[_Side]] = {}
    for node, connection in drbd_connections(incident):
        sides.setdefault(connection.device, []).append((node, connection))
    for device, device_sides in sides.items():
        if any(connection.state == STANDALONE for _, connection in device_sides):
            yield _finding(incident, device, device_sides)


def _finding(incident: Incident, device: str, sides: list[_Side]) -> Finding:
    resource = _drbd_resource_name(incident, device)
    # DRBD 9 shows no connections in /proc/drbd.
    show_state = storage.DRBD_STATUS.fill(drbd_resource=resource) if resource == device else storage.DRBD_STATE
    failed = failures_caused_by_disconnection(incident)
    detected = events_of(incident, "drbd-split-brain")[-1:]
    name = failed[0].resource if failed else None
    current = [side for side in sides if side[1].disk == "UpToDate"]
    behind = [side for side in sides if side[1].disk in _STALE_DISK_STATES]
    steps = (
        *_steps_to_reconnect(resource, show_state, current, behind),
        *(cleanup_steps(incident, failed) if failed else ()),
    )
    if _may_status_be_outdated(incident, sides):
        steps = _CHECK_AGAIN, show_state
    return Finding(
        confidence=CERTAIN if detected else LIKELY,
        title=Phrase("{device} is not replicated: DRBD had a split brain and dropped the connection", device=device)
        if detected
        else Phrase(
            "{device} is not replicated: DRBD dropped the connection, most likely after a split brain", device=device
        ),
        cause=Phrase("A node that is StandAlone does not reconnect by itself, so the nodes' data differs."),
        parts=(
            *_parts(
                current, behind, reported_not_installed=any(failure.rc == OcfRc.NOT_INSTALLED for failure in failed)
            ),
            *(() if behind else _role_parts(sides)),
        ),
        resource=name,
        evidence=merge_evidence(
            quotes(incident, [connection.source for _, connection in sides]),
            quotes(incident, detected),
            quotes(incident, [sources_of(failure)[0] for failure in failed]),
        ),
        remedy=(
            *steps,
            *(turn_on_fencing(incident) if fencing_is_off(incident) else ()),
        ),
        verify=(Phrase("Both nodes must be connected, and both disks UpToDate:"), show_state, watch(incident)),
        references=("DRBD User's Guide: manual split brain recovery",),
    )


def _may_status_be_outdated(incident: Incident, sides: list[_Side]) -> bool:
    """Say whether DRBD has recovered from its failures, and its undated status may be from before that.

    A status in a bundle is newer than the logs of that bundle.
    """
    failed = [failure for failure in failures(incident) if failure.agent_type == "drbd"]
    if not failed or end_of_failures(incident, failed) is None:
        return False
    files = [connection.source.file for _, connection in sides]
    files += [run.source.file for run in run_intervals_of(incident, failed[0].resource)[-1:]]
    return not all(file in incident.gathered for file in files)


def _parts(current: list[_Side], behind: list[_Side], *, reported_not_installed: bool) -> Iterator[Part]:
    if current and behind:
        words = {"current": _node_names(current), "behind": _node_names(behind), "disk": behind[0][1].disk}
        yield Part(
            Aspect.DIFFERS,
            Phrase("The current data (UpToDate) is on {current}, and older data ({disk}) is on {behind}.", **words),
        )
    if reported_not_installed:
        yield Part(
            Aspect.RULED_OUT,
            Phrase('The agent\'s answer "not installed" does not mean that DRBD is missing: it is loaded.'),
        )


def _role_parts(sides: list[_Side]) -> Iterator[Part]:
    """Yield whose data is in use, where the state of the disks does not decide between them."""
    primary, secondary = ([side for side in sides if side[1].role == role] for role in ("Primary", "Secondary"))
    if primary and secondary:
        sentence = Phrase(
            "The data on {primary} is in use (Primary). What was written only on {secondary} is missing there.",
            primary=_node_names(primary),
            secondary=_node_names(secondary),
        )
        yield Part(Aspect.DIFFERS, sentence)


def _node_names(sides: list[_Side]) -> str:
    return listed(
        node or Phrase("the node of {file}", file=f"{connection.source.file}:{connection.source.line}")
        for node, connection in sides
    )


def _drbd_resource_name(incident: Incident, device: str) -> str | None:
    """Return the DRBD resource's name, or None if it is ambiguous: commands with a wrong name would discard good data."""
    if not device.removeprefix("drbd").isdigit():
        return device
    devices = {connection.device for _, connection in drbd_connections(incident)}
    configured = {resource.id: resource for file in configurations(incident) for resource in file.resources}.values()
    parameters = [
        resource.parameters.get("drbd_resource") for resource in configured if agent_type(resource.agent) == "drbd"
    ]
    return parameters[0] if len(devices) == len(parameters) == 1 else None


def _steps_to_reconnect(
    resource: str | None, show_state: Command, current: list[_Side], behind: list[_Side]
) -> Iterator[str]:
    """Yield the steps to reconnect the nodes. The side with older data discards its changes."""
    yield Phrase("Do not force either node to become primary. Compare both nodes, and back up the current data:")
    yield show_state
    if current and behind:
        yield Phrase(
            "On {behind}, whose data is older, discard the changes that only that node has. It must be Secondary"
            " there. Its changes are lost for good:",
            behind=_node_names(behind),
        )
    else:
        yield Phrase(
            "Decide which node has the data to keep. On the other node, which must be Secondary, discard its changes. They are lost for good:"
        )
    if not (current and behind) or any(connection.state != STANDALONE for _, connection in behind):
        yield storage.DISCONNECT_DRBD.fill(drbd_resource=resource)
    yield storage.DISCARD_DRBD_CHANGES.fill(drbd_resource=resource)
    yield Phrase("On the node whose data you keep, reconnect if it is also StandAlone:")
    yield storage.CONNECT_DRBD.fill(drbd_resource=resource)

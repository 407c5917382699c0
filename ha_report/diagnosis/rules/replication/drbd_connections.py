"""DRBD devices that are no longer replicated, because a node gave up the connection.

Sources: the DRBD User's Guide, "Connection states" and "Manual split brain recovery".
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import events_of, quotes
from ha_report.cluster.model.core import OcfRc
from ha_report.cluster.nodes.drbd_status import (
    STANDALONE,
    UP_TO_DATE,
    DrbdStatus,
    drbd_statuses,
    is_connected,
)
from ha_report.cluster.nodes.fence_devices import fencing_is_off
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.copies.drbd_recovery import cannot_have_diverged, copy_to_discard, state_of_copy
from ha_report.copies.model import CopyState
from ha_report.diagnosis.advice import status_check, turn_on_fencing
from ha_report.diagnosis.advice.drbd import node_of, show_drbd, steps_to_reconnect
from ha_report.diagnosis.causes.preceding_events import failures_caused_by_disconnection
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_failures import cleanup_steps, merge_evidence
from ha_report.diagnosis.findings.from_records import inferred_cause, state_cause
from ha_report.diagnosis.findings.trouble_context import lasting_outages, outage_of_drbd
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.facts.of_failures import failure_ids
from ha_report.history.operations.folded_failures import failures, sources_of
from ha_report.history.remaining_effects import end_of_failures
from ha_report.history.run_intervals import run_intervals_of
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.results.claim import Claim
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Step

_CHECK_AGAIN = Phrase(
    "DRBD has started again since it failed, so this status may be out of date. Check it on both nodes. Only if a node"
    " is still StandAlone, follow the manual split brain recovery in the DRBD User's Guide:"
)


@rule("drbd-disconnected", about_replicas=True)
def drbd_disconnected(data: ClusterData) -> Iterator[Finding]:
    """Say that a node dropped the connection of a DRBD device, as after a split brain, and whose data is current."""
    for device, statuses in drbd_statuses(data).items():
        if any(row.state == STANDALONE for status in statuses for row in status.connections):
            yield _finding(data, device, statuses)


def _finding(data: ClusterData, device: str, statuses: list[DrbdStatus]) -> Finding:
    show_state = show_drbd(device)
    failed = failures_caused_by_disconnection(data)
    detected = events_of(data, "drbd-split-brain")[-1:]
    name = failed[0].resource if failed else None
    steps = list(steps_to_reconnect(data, device))
    if failed:
        steps += cleanup_steps(data, failed)
    if _may_status_be_outdated(data, statuses):
        steps = [Step.run(_CHECK_AGAIN, show_state.on(Place.EACH_NODE))]
    if fencing_is_off(data):
        steps += turn_on_fencing(data)
    details = Phrase("A node that is StandAlone does not reconnect by itself, so the nodes' data differs.")
    clause = Phrase(
        "{device} is not replicated: DRBD dropped the connection, most likely after a split brain", device=device
    )
    offers = [inferred_cause(clause, LIKELY, details)]
    if cannot_have_diverged(data, device):
        clause = Phrase(
            "{device} is not replicated: the connection was dropped before a synchronization had finished",
            device=device,
        )
        details = Phrase("A node that is StandAlone does not reconnect by itself. Only one copy is complete.")
        offers = [inferred_cause(clause, LIKELY, details)]
    if detected:
        clause = Phrase("{device} is not replicated: DRBD had a split brain and dropped the connection", device=device)
        offers.append(state_cause(clause, CERTAIN, details))
    failure_facts = failure_ids(data, failed)
    context = lasting_outages(data, [name] if name else []) or failure_facts or outage_of_drbd(data, None)
    trouble = trouble_of_state(TroubleKind.REPLICATION, resource=name, context=context)
    draft = Finding(
        claim=Claim(failures=failure_facts),
        wording=FindingWording(
            parts=tuple(
                _parts(
                    data, device, reported_not_installed=any(failure.rc == OcfRc.NOT_INSTALLED for failure in failed)
                )
            )
        ),
        evidence=merge_evidence(
            quotes(data, [row.source for status in statuses for row in status.connections if not is_connected(row)]),
            quotes(data, detected),
            quotes(data, [sources_of(failure)[0] for failure in failed]),
        ),
        steps=tuple(steps),
        checks=(
            Step.run(Phrase("All nodes must be connected, and all disks UpToDate:"), show_state),
            status_check(data),
        ),
        references=("DRBD User's Guide: manual split brain recovery",),
    )
    return decided_finding(data, trouble, draft, *offers)


def _may_status_be_outdated(data: ClusterData, statuses: list[DrbdStatus]) -> bool:
    """Say whether DRBD has recovered from its failures, and its undated status may be from before that.

    A status in a bundle is newer than the logs of that bundle.
    """
    failed = [failure for failure in failures(data) if failure.agent_type == "drbd"]
    if not failed or end_of_failures(data, failed) is None:
        return False
    files = [status.source.file for status in statuses]
    files += [run.source.file for run in run_intervals_of(data, failed[0].resource)[-1:]]
    return not all(file in data.collected for file in files)


def _parts(data: ClusterData, device: str, *, reported_not_installed: bool) -> Iterator[Part]:
    statuses = drbd_statuses(data)[device]
    to_discard = copy_to_discard(data, device)
    if to_discard and state_of_copy(data, to_discard) is CopyState.STALE:
        sentence = Phrase(
            "The current data (UpToDate) is on {current}, and older data ({disk}) is on {behind}.",
            current=listed(node_of(status) for status in statuses if status.own.disk == UP_TO_DATE),
            behind=node_of(to_discard),
            disk=to_discard.own.disk,
        )
        yield Part(Aspect.DIFFERS, sentence)
    elif to_discard:
        sentence = Phrase(
            "The data on {primary} is in use (Primary). What was written only on {secondary} is missing there.",
            primary=listed(node_of(status) for status in statuses if status.own.role == "Primary"),
            secondary=node_of(to_discard),
        )
        yield Part(Aspect.DIFFERS, sentence)
    if reported_not_installed:
        yield Part(
            Aspect.RULED_OUT,
            Phrase('The agent\'s answer "not installed" does not mean that DRBD is missing: it is loaded.'),
        )

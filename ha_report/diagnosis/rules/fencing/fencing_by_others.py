"""Explains failed fencing that was requested by cman or DRBD, or by an administrator for an unknown node.

Sources: fencing/fence_pcmk of Pacemaker 1.1, which calls stonith_admin; `drbd_khelper()` of DRBD 8 and 9, which logs the exit code of a
handler: the shell answers 126 for a program that cannot be run, and 127 for one that it does not find.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.event_lookups import distinct_events, events_of, quotes
from ha_report.cluster.model.core import Event
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import fence_devices_now, fencing_history, storage
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.facts.episodes import fact_of_fencing
from ha_report.facts.model import ids_of
from ha_report.history.nodes.fencing import Fencing
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CERTAIN
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Step, Steps

CMAN_RELAY_AGENT = "fence_pcmk"  # the agent with which cman asks Pacemaker to fence
_EXIT_NOT_FOUND = "127"


def cman_relay_steps(data: ClusterData) -> Steps:
    """Return the steps to find out why Pacemaker did not fence a node for cman."""
    return (
        Step.run(
            Phrase(
                "fence_pcmk only passes the request on to Pacemaker, so there is nothing to repair in it. Check whether"
                " Pacemaker has a fence device for the node, and why it failed. Without a device, configure one:"
            ),
            fence_devices_now(data),
            fencing_history(data),
        ),
    )


def broken_handler_events(data: ClusterData) -> list[Event]:
    """Return the reports of DRBD that it could not run its handler fence-peer, one for each node."""
    by_node: dict[str | None, Event] = {}
    for event in distinct_events(events_of(data, "drbd-handler-broken")):
        if event.reason == "fence-peer":
            by_node.setdefault(event.writer, event)
    return list(by_node.values())


def broken_handler_sentence(event: Event) -> Phrase:
    """Return the sentence that explains why a handler could not run."""
    if event.value == _EXIT_NOT_FOUND:
        return Phrase(
            "DRBD on {node} could not run its fence-peer handler because the program was not found (exit code 127).",
            node=event.writer,
        )
    return Phrase(
        "DRBD on {node} could not run its fence-peer handler because the program is not executable (exit code 126).",
        node=event.writer,
    )


def steps_to_repair_handler() -> Iterator[Step]:
    """Yield the steps to repair the handler."""
    yield Step.run(
        Phrase("Check the path and permissions of the fence-peer script in the DRBD configuration:"),
        storage.DRBD_CONFIGURATION.fill().on(Place.EACH_NODE),
    )


def broken_handler_findings(data: ClusterData) -> Iterator[Finding]:
    """Yield findings for broken fence-peer handlers that are not part of a failed fencing."""
    impact = Phrase("Until the peer is fenced or outdated, DRBD may stop all writes, or refuse to become primary.")
    for event in broken_handler_events(data):
        trouble = trouble_of_state(TroubleKind.FENCING, node=event.writer, time_us=event.time_us)
        offer = state_cause(
            Phrase(
                "DRBD on {node} could not fence its peer: its fence-peer handler cannot be run",
                node=event.writer,
            ),
            CERTAIN,
            broken_handler_sentence(event),
        )
        draft = Finding(
            wording=FindingWording(parts=(Part(Aspect.MEANING, impact),)),
            evidence=quotes(data, [event]),
            steps=tuple(steps_to_repair_handler()),
            checks=(
                Step.run(
                    Phrase("All nodes must be connected, and all disks UpToDate:"), storage.DRBD_STATE.on(event.writer)
                ),
            ),
        )
        yield decided_finding(data, trouble, draft, offer)


def targets_unknown_node(data: ClusterData, fencing: Fencing) -> bool:
    """Say whether an administrator tried to fence a node that the status output does not list."""
    has_status = any(snapshot.nodes and snapshot.format != "cib" for snapshot in data.snapshots)
    return has_status and fencing.client is not None and not fencing.succeeded and fencing.node not in known_nodes(data)


def unknown_node_finding(data: ClusterData, fencing: Fencing) -> Finding:
    """Return the finding for an attempt to fence a nonexistent node."""
    trouble = trouble_of_state(
        TroubleKind.FENCING, time_us=fencing.begin_us, context=ids_of(fact_of_fencing(data, fencing))
    )
    offer = state_cause(
        Phrase("A manual attempt to fence {name} failed: the cluster has no node with that name", name=fencing.node),
        CERTAIN,
        Phrase(
            "An administrator requested it with {program}. The nodes are {nodes}. The name may belong to a fence"
            " device, a virtual machine or a removed node.",
            program=fencing.client,
            nodes=listed(known_nodes(data)),
        ),
    )
    draft = Finding(
        severity="warning",
        evidence=quotes(data, fencing.results[:2]),
        steps=(
            Step.run(
                Phrase(
                    "To test fencing, use a node name as crm_mon shows it. The entry stays in the history until you clean"
                    " it up:"
                ),
                fencing_history(data),
            ),
        ),
    )
    return decided_finding(data, trouble, draft, offer)

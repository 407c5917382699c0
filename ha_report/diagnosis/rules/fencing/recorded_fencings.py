"""Reports fencings that appear in no log, only in the fencing history or in a node's slot on the sbd disk.

Sources: crm_mon(8), --fence-history; sbd(8), SBD_STARTMODE; servant_md() in src/sbd-md.c.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import sbd_settings
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.configuration import SbdSlot
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import cluster_daemons, fence_devices, lost_node_steps, start_cluster, system
from ha_report.diagnosis.cause import Cause
from ha_report.diagnosis.findings.fact_sentences import headline
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.state_clauses import offline_clause
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.facts.episodes import fact_of_fencing, lasting_absence
from ha_report.facts.model import ids_of
from ha_report.history.coverage.collected_period import known_since_us
from ha_report.history.last_state import is_node_up
from ha_report.history.nodes.fencing import Fencing, fencings
from ha_report.history.nodes.sbd_slots import sbd_refuses_to_start, uncleared_slots
from ha_report.history.remaining_effects import outside_cluster
from ha_report.incidents.before_the_logs import is_bygone
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, LIKELY
from ha_report.results.claim import Claim
from ha_report.results.command import Blank
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Step, StepKind


@rule("sbd-slot-not-clear", until_node_returns=True)
def slot_not_clear(data: ClusterData) -> Iterator[Finding]:
    """Say that a node's slot on the sbd disk still holds the message that fenced it.

    With SBD_STARTMODE=clean, the node stays out until somebody has cleared its slot.  By default, sbd clears the slot
    when it starts, so the message shows only that the node has not rejoined.
    """
    for node, slots in uncleared_slots(data).items():
        outside = outside_cluster(data, node)
        if is_node_up(data, node) is not True and (outside is None or sbd_refuses_to_start(data, node) is not False):
            yield _finding(data, node, slots)


def _finding(data: ClusterData, node: str, slots: list[SbdSlot]) -> Finding:
    settings = sbd_settings(data, node)
    sbd_refuses = sbd_refuses_to_start(data, node)
    modes = [settings[name].source for name in ("SBD_STARTMODE", "SBD_OPTS") if name in settings]
    trouble = trouble_of_state(TroubleKind.FENCING, node=node, context=ids_of(lasting_absence(data, node)))
    draft = Finding(
        claim=Claim(stated=trouble.context),
        evidence=quotes(data, [*(slot.source for slot in slots), *modes]),
        steps=tuple(_remedy(data, node, slots[0].sender, sbd_refuses=sbd_refuses)),
        references=("sbd(8): SBD_STARTMODE",),
    )
    return decided_finding(data, trouble, draft, _cause_of(data, slots[0], sbd_refuses=sbd_refuses))


def _cause_of(data: ClusterData, slot: SbdSlot, *, sbd_refuses: bool | None) -> Cause:
    """Blame the message in `slot`, unless sbd would clear it: then it shows only the fencing."""
    words = {"node": slot.node, "sender": slot.sender}
    if sbd_refuses is False:
        shown = Phrase(", and the sbd disk shows that {sender|another node} fenced it", **words)
        return state_cause(offline_clause(data, [slot.node]) + shown, CAUSE_UNKNOWN)
    if sbd_refuses:
        title = Phrase(
            "{node} stays out of the cluster: its slot on the sbd disk still holds the message {message}",
            node=slot.node,
            message=slot.message,
        )
    else:
        title = Phrase("The slot of {node} on the sbd disk still holds the message that fenced it", node=slot.node)
    mode = Phrase(
        "With SBD_STARTMODE=clean, neither sbd nor the cluster starts on a node whose slot holds a message. An"
        " administrator must check the node first."
    )
    return state_cause(title, LIKELY, Phrase.joined([Phrase("{sender|Another node} fenced it.", **words), mode]))


def _remedy(data: ClusterData, node: str, sender: str | None, *, sbd_refuses: bool | None) -> Iterator[Step]:
    if sbd_refuses is False:
        yield from lost_node_steps(data, node, sender, fenced=True)
        return
    yield Step.search(
        Phrase("Find out why {node} was fenced, and fix the cause:", node=node), system.BOOT_HISTORY.on(node)
    ).asking_for_change()
    if sbd_refuses is None:
        yield Step.run(
            Phrase("Check whether {node} has SBD_STARTMODE=clean. Otherwise sbd clears the slot itself:", node=node),
            cluster_daemons.SBD_SETTINGS.on(node),
        )
    disks = sbd_settings(data, node).get("SBD_DEVICE")
    devices = disks.value if disks else Blank("DEVICE")
    yield Step.run(
        Phrase("Clear the slot of {node} on each disk listed in SBD_DEVICE:", node=node),
        *fence_devices.CLEAR_SBD_SLOT.for_each_disk({"target": node, "devices": devices}),
    ).by_default_on(node)
    yield Step.run(Phrase("Start the cluster on {nodes}:", nodes=node), start_cluster(data).on(node))


@rule("fenced-without-log")
def fenced_without_log(data: ClusterData) -> Iterator[Finding]:
    """Say that a node that is back up was fenced in the period that the files cover, and no log shows why.

    The history keeps a fencing until the whole cluster is stopped, so earlier ones are left out.
    """
    for fencing in (each for each in fencings(data) if each.is_from_status_only):
        begin_us, end_us = known_since_us(data), data.window_us[1]
        is_recent = begin_us is not None and end_us is not None and begin_us <= fencing.end_us <= end_us
        is_unlogged = not any(file.logs(fencing.end_us) for file in data.inputs)
        is_unexplained = fencing.succeeded and is_recent and is_unlogged and is_node_up(data, fencing.node)
        if is_unexplained and not is_bygone(data, [fact_of_fencing(data, fencing)]):
            yield _history_finding(data, fencing)


def _history_finding(data: ClusterData, fencing: Fencing) -> Finding:
    fact = fact_of_fencing(data, fencing)
    trouble = trouble_of_state(TroubleKind.FENCING, node=fencing.node, time_us=fencing.end_us, facts=ids_of(fact))
    offer = state_cause(headline(fact), CAUSE_UNKNOWN)
    draft = Finding(
        severity="notice" if fencing.client else "warning",
        wording=FindingWording(
            parts=(
                Part(
                    Aspect.OPEN,
                    Phrase(
                        "The fencing history lists it. No logs from that time were read, so the reason is not known."
                    ),
                ),
            )
        ),
        evidence=quotes(data, fencing.results[:1]),
        steps=(
            Step(Phrase("Provide the cluster logs for that time from all nodes."), kind=StepKind.SEARCH),
            Step.search(
                Phrase("Check when {node} went down and booted:", node=fencing.node),
                system.BOOT_HISTORY.on(fencing.node),
            ),
        ),
    )
    return decided_finding(data, trouble, draft, offer)

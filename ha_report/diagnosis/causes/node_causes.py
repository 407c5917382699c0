"""Why a node left: a request, a panic, the watchdog, a freeze or its network card."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import Panic
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.nodes.token_timeout import token_timeout_at
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import cluster_daemons, system
from ha_report.diagnosis.advice.absent_nodes import stall_steps
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.causes.network_cards import card_fault
from ha_report.evidence.troubles.from_lost_nodes import NodeTrouble
from ha_report.evidence.troubles.model import Trouble
from ha_report.facts.episodes import Episode
from ha_report.facts.model import Fact, distinct_sources
from ha_report.facts.of_stalls import stall_seconds
from ha_report.history.nodes.reboot_causes import BootEnd, ShutdownKind, panic_of
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.results.claim import Basis
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.step import Purpose, Step, StepKind, Steps
from ha_report.wording.node_sentences import stall_duration_phrase

WHY_FROZEN = Phrase(
    "Most likely the machine was overloaded, or its hypervisor paused it for a snapshot, backup or migration."
)
_WATCHDOG_REASONS = {
    "quorum": Phrase("it had lost its quorum"),
    "corosync": Phrase("corosync did not respond"),
}


def node_causes(data: ClusterData, trouble: Trouble, *, has_symptom: bool) -> list[Cause]:
    """Return the possible causes of a node's absence, the most direct first.

    How the machine went down takes precedence over a known symptom, which takes precedence over the circumstances of
    the loss.
    """
    if not isinstance(trouble, NodeTrouble):
        return []
    causes = list(_ending_causes(data, trouble))
    if trouble.episode and trouble.episode.departure.kind != "shutdown" and not has_symptom:
        causes += _loss_causes(data, trouble, trouble.episode)
    return causes


def _ending_causes(data: ClusterData, trouble: NodeTrouble) -> Iterator[Cause]:
    node, end, request, time_us = trouble.node, trouble.boot_end, trouble.request, trouble.time_us
    if request and request.reason:
        yield Cause(
            CauseKind.MACHINE,
            Basis.CONFIRMED,
            CERTAIN,
            request.reason,
            sources=distinct_sources(*request.sources),
            culprit=request.reason,
        )
    elif panic := _panic_at(data, node, time_us, end):
        yield _panic_cause(node, panic)
    elif end and end.how is ShutdownKind.WATCHDOG:
        yield _watchdog_cause(end)


def _panic_at(data: ClusterData, node: str, time_us: int, end: BootEnd | None) -> Panic | None:
    return end.panic if end else panic_of(data, node, time_us, time_us)


def _loss_causes(data: ClusterData, trouble: Trouble, episode: Episode) -> Iterator[Cause]:
    node = episode.node
    if stall := episode.stall:
        yield _stall_cause(
            data, stall, Phrase("it was frozen {length}", length=stall_duration_phrase(stall)), WHY_FROZEN
        )
    if card := card_fault(data, trouble, node, episode.fact.time_us) or card_fault(data, trouble):
        sources = tuple(Source(line.file, line.line) for line in card.lines)
        yield Cause(
            CauseKind.MACHINE, Basis.CONFIRMED, CERTAIN, card.fault, sources=sources, fix=card.remedy, culprit=card.nic
        )
    may_have_run = episode.onset is not Onset.ABRUPT or episode.fenced is not None
    if may_have_run and (stall := episode.reporter_stall):
        clause = Phrase(
            "{writer}, which reported the loss, was frozen {length}",
            writer=stall.node,
            length=stall_duration_phrase(stall),
        )
        missed = Phrase(
            "{writer} missed the messages from {node}, which may have been healthy.", writer=stall.node, node=node
        )
        yield _stall_cause(data, stall, clause, Phrase.joined([missed, WHY_FROZEN]))


def _stall_cause(data: ClusterData, stall: Fact, clause: str, cause: str) -> Cause:
    return Cause(
        CauseKind.MACHINE,
        Basis.CONFIRMED,
        CERTAIN,
        clause,
        cause,
        parts=token_timeout_parts(data, stall.node, stall.time_us),
        sources=stall.sources,
        fix=tuple(stall_steps(data, stall.node or "", stall_seconds(stall), stall.time_us)),
        culprit=f"stall of {stall.node}",
    )


def token_timeout_parts(data: ClusterData, node: str | None, time_us: int | None = None) -> tuple[Part, ...]:
    """Return the setting that decides whether a pause of a node is too long, if a file has it."""
    timeout = token_timeout_at(data, node, time_us)
    if not timeout:
        return ()
    return (Part(Aspect.CAUSE, timeout.sentence, quotes(data, [timeout.source])),)


def _panic_cause(node: str, panic: Panic) -> Cause:
    """Return the explanation that a saved panic gives."""
    is_deliberate = "sysrq" in panic.reason
    if is_deliberate:
        cause = Phrase("Somebody, or a program, crashed it on purpose through /proc/sysrq-trigger or the SysRq key.")
        fix: Steps = (
            Step(Phrase("Find out who was working on {node} at that time.", node=node), kind=StepKind.SEARCH),
        )
    else:
        if panic.module:
            cause = Phrase("It happened in the kernel module {module}.", module=panic.module)
        else:
            cause = Phrase("")
        step = Step(
            Phrase(
                "Send the crash dump of {node} to the vendor of the kernel or the module, and ask for a fix.", node=node
            ),
            purpose=Purpose.PREVENT,
        )
        fix = (step,)
    clause = Phrase("its kernel panicked ({reason})", reason=panic.reason)
    return Cause(
        CauseKind.MACHINE, Basis.CONFIRMED, CERTAIN, clause, cause, sources=panic.sources, fix=fix, culprit=panic.reason
    )


def _watchdog_cause(end: BootEnd) -> Cause:
    node, fix = end.boot.node, tuple(_steps_after_watchdog_reset(end))
    if "disk" in end.sbd_problems:
        clause = Phrase("sbd had lost its disk, so the machine was reset by its watchdog")
        cause = Phrase("Without most of its disks, sbd keeps a node alive only while the cluster there is healthy.")
        if "quorum" in end.sbd_problems:
            cause = Phrase.joined(
                [cause, Phrase("{node} had lost quorum, or its peer in a two-node cluster.", node=node)]
            )
    else:
        why = _WATCHDOG_REASONS.get(end.sbd_problems[0], Phrase("sbd did not find the node healthy"))
        clause = Phrase("{why}, so the sbd watchdog reset the machine", why=why)
        cause = Phrase("Without a readable disk, sbd keeps a node alive only while the cluster there is healthy.")
    sources = tuple(Source(source.file, source.line) for source in end.sources)
    confidence = CERTAIN if end.is_cause_logged else LIKELY
    return Cause(
        CauseKind.MACHINE,
        Basis.CONFIRMED,
        confidence,
        clause,
        cause,
        sources=sources,
        fix=fix,
        culprit=f"sbd {end.sbd_problems[0]}",
    )


def _steps_after_watchdog_reset(end: BootEnd) -> Iterator[Step]:
    node = end.boot.node
    if "disk" in end.sbd_problems:
        yield Step.search(
            Phrase("On {node}, look at the disk and the paths to it:", node=node),
            *(command.on(node) for command in (cluster_daemons.SBD_SETTINGS, system.DISKS, system.DISK_PATHS)),
        )
        yield Step(Phrase("Repair the path to the storage."))
    elif "quorum" in end.sbd_problems:
        yield Step(
            Phrase("Find out why {node} lost the other nodes. The reset itself worked as intended.", node=node),
            kind=StepKind.SEARCH,
        )
    else:
        yield Step(
            Phrase("Find out why the cluster hung on {node}. The reset itself worked as intended.", node=node),
            kind=StepKind.SEARCH,
        )

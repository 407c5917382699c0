"""Why a node left: a request, a panic, the watchdog, a freeze or its network card; and what was done just before."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.configured_tolerances import longest_detection_us, loss_detection_us
from ha_report.cluster.event_lookups import between, events_of, quotes, timed_between
from ha_report.cluster.model.changes import COMMAND, PACKAGE
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import Panic
from ha_report.cluster.nodes.token_timeout import token_timeout_at
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import NEW_MEMBERSHIP
from ha_report.common.phrases import format_time
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import cluster_daemons, networking, system
from ha_report.diagnosis.advice.absent_nodes import stall_steps
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.causes.network_cards import card_fault
from ha_report.evidence.gather import evidence_on
from ha_report.evidence.troubles.from_lost_nodes import NodeTrouble
from ha_report.evidence.troubles.model import Trouble
from ha_report.facts.episodes import Episode
from ha_report.facts.model import Fact, distinct_sources
from ha_report.facts.of_stalls import stall_seconds
from ha_report.history.nodes.absences import Onset
from ha_report.history.nodes.reboot_causes import BootEnd, ShutdownKind, panic_of
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.knowledge.model import CLUSTER_DAEMONS
from ha_report.logs.lines.message_form import without_header
from ha_report.results.finding import Aspect, Basis, Part
from ha_report.wording.node_sentences import stall_duration_phrase

WHY_FROZEN = Phrase(
    "Most likely the machine was overloaded, or its hypervisor paused it for a snapshot, backup or migration."
)
_WATCHDOG_REASONS = {
    "quorum": Phrase("it had lost its quorum"),
    "corosync": Phrase("corosync did not respond"),
}
_NETWORK_WORDS = lazy_compile(
    r"\b(?:eth|en[ospx]\w*|em|bond|team|br|vlan|ib)\d+\b|\b(?:iptables|nftables|firewalld?)\b"
)
_FIREWALL = lazy_compile(r"\b(?:ip6?tables|nft(?:ables)?|firewalld?|ufw|netfilter)\b")
_DISRUPTIVE_PROGRAM = lazy_compile(
    r"ip|if(?:down|up|config)|nmcli|netplan|networkctl|ethtool|ip6?tables\S*|nft|firewall-cmd|ufw|tc|modprobe|rmmod|sysctl"
    r"|systemctl|service|p?kill(?:all)?|dpkg|apt(?:-get)?|dnf|yum|rpm|zypper|ansible\S*|puppet|salt\S*|\S+\.(?:sh|py)"
)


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
        fix: tuple[str, ...] = (Phrase("Find out who was working on {node} at that time.", node=node),)
    else:
        if panic.module:
            cause = Phrase("It happened in the kernel module {module}.", module=panic.module)
        else:
            cause = Phrase("")
        step = Phrase(
            "Send the crash dump of {node} to the vendor of the kernel or the module, and ask for a fix.", node=node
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


def _steps_after_watchdog_reset(end: BootEnd) -> Iterator[str]:
    node = end.boot.node
    if "disk" in end.sbd_problems:
        yield Phrase("On {node}, look at the disk and the paths to it:", node=node)
        yield from (command.on(node) for command in (cluster_daemons.SBD_SETTINGS, system.DISKS, system.DISK_PATHS))
        yield Phrase("Repair the path to the storage. With three SBD disks, the loss of one resets no node.")
    elif "quorum" in end.sbd_problems:
        yield Phrase("Find out why {node} lost the other nodes. The reset itself worked as intended.", node=node)
    else:
        yield Phrase("Find out why the cluster hung on {node}. The reset itself worked as intended.", node=node)


class Suspect(NamedTuple):
    """A command or package change that is suspected only because of its timing."""

    clause: Phrase  # the end of a title
    parts: tuple[Part, ...]
    steps: tuple[str, ...]
    is_firewall: bool


def links_down_us(data: ClusterData, time_us: int) -> int:
    """Return when the links went down, given when the cluster reported the loss after its token and consensus timeouts."""
    events = timed_between(events_of(data, "link-lost"), time_us - longest_detection_us(data), time_us)
    if not events:
        return time_us
    last_us = events[-1].time_us
    return between(events, last_us - NEW_MEMBERSHIP, last_us)[0].time_us


def suspect_of_loss(data: ClusterData, trouble: Trouble, nodes: Iterable[str], time_us: int) -> Suspect | None:
    """Return the last package change or disruptive command on one of the nodes, shortly before the links went down."""
    down_us, names = links_down_us(data, time_us), set(nodes)
    evidence = evidence_on(data, trouble)
    recent = reversed(evidence.changes_in(TimeRange(down_us - loss_detection_us(data), down_us)))
    node_changes = (change for change in recent if change.node in names and change.kind in (COMMAND, PACKAGE))
    change = next(
        (change for change in node_changes if change.kind == PACKAGE or _DISRUPTIVE_PROGRAM.fullmatch(change.subject)),
        None,
    )
    if change is None:
        return None
    sentence = Phrase(
        "{change} {when}", change=change.sentence, when=Phrase("at {time}", time=format_time(change.time_us))
    )
    parts = [Part(Aspect.CHANGED, Phrase("{change}.", change=sentence), quotes(data, change.sources))]
    for message in evidence.logged(TimeRange(change.time_us, down_us), _NETWORK_WORDS.search, change.node):
        line, text = message.line_texts[0]
        if message.program not in (*CLUSTER_DAEMONS, "sudo") and _NETWORK_WORDS.search(text) and len(parts) == 1:
            parts.append(
                Part(
                    Aspect.CAUSE, Phrase("After that change the log says: {line}.", line=without_header(line)), (line,)
                )
            )
    is_firewall = _FIREWALL.search(change.command or change.subject) is not None
    steps = tuple(_steps_to_check_change(change.node, is_firewall=is_firewall))
    return Suspect(Phrase("; just before, {change}", change=change.sentence), tuple(parts), steps, is_firewall)


def _steps_to_check_change(node: str | None, *, is_firewall: bool) -> Iterator[str]:
    if is_firewall:
        yield Phrase(
            "The firewall on {node} must let corosync through (by default UDP 5404 to 5412), also with the rules that"
            " it loads at boot. List its rules:",
            node=node,
        )
        yield from (networking.NFTABLES_RULES.on(node), networking.IPTABLES_RULES.on(node))
    else:
        yield Phrase(
            "Check what that change does to {node} and its network. Before the next such change, stop the cluster there.",
            node=node,
        )

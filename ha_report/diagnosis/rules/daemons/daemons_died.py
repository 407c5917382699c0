"""Reports cluster daemons that crashed or were killed, including by an agent that was unmounting a file system.

Sources: `pcmk_process_exit()` of pacemakerd, heartbeat.c for its clients; `get_pids()` and `signal_processes()` of
heartbeat/Filesystem: with a bind mount of the root file system, these can be all processes of the node.
"""

import re
from collections import defaultdict
from collections.abc import Iterator
from functools import partial

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import parameters_of
from ha_report.cluster.event_lookups import distinct_events, events_of, has_time, logged_during, quotes
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event, base_name
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND, utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import kernel_log, set_parameter, start_cluster, system
from ha_report.diagnosis.advice.logs_and_checks import has_kernel_log
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.findings.fact_sentences import fact_parts, headline
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_failures import merge_evidence
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.remedy import FindingFrame
from ha_report.diagnosis.findings.trouble_context import fault_of_node, lasting_outages
from ha_report.diagnosis.messages.daemon_problems import daemon_problems
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.troubles.from_failures import trouble_of_reports
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.facts.all_facts import facts_during
from ha_report.facts.episodes import episodes
from ha_report.facts.model import FactKind, ids_of
from ha_report.facts.of_daemons import death_facts
from ha_report.facts.of_failures import failed_facts
from ha_report.history.nodes.daemon_deaths import (
    COROSYNC,
    daemon_deaths,
    departures_caused_by,
    fatal_signal_report,
    outage_of_daemon,
)
from ha_report.history.operations.folded_failures import result_lines
from ha_report.history.operations.model import Failure
from ha_report.history.remaining_effects import rejoined_after_boot
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN
from ha_report.knowledge.model import DAEMON_DOWN, PACEMAKER_DAEMONS
from ha_report.results.claim import Basis, Claim
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import WHAT_LED_TO_IT, Aspect, FindingWording, Part
from ha_report.results.step import Step, Steps

_EXECUTORS = ("pacemaker-execd", "lrmd")
_NO_EXECUTOR_STATUSES = (
    "Internal communication failure",
    "Not connected",
    "No executor connection",
    "Cannot execute now",
)
# `crm_ipc_read()`, `mainloop_gio_callback()`, `cluster_connect_cfg()`, `pcmk_cpg_dispatch()`.
_BROKEN_CONNECTION = lazy_compile(
    r"IPC|Could not connect to|[Cc]onnection to .*(?:failed|closed|lost|terminated)|[Dd]isconnected"
)
_NUMBER = lazy_compile(r"(?:0x)?[0-9a-f]*\d[0-9a-f]*")
_MAX_QUOTED = 8
_SIGKILL = "9"  # it leaves no core file
_DAEMONS = (*PACEMAKER_DAEMONS, "corosync", "heartbeat", "sbd", "dlm_controld")
_COMMAND = lazy_compile(
    rf"(?:\s|/)(?P<daemon>{'|'.join(map(re.escape, sorted(_DAEMONS, key=len, reverse=True)))})(?=[\s:]|$)"
)


@rule("daemon-died", until_node_returns=True, repeats=True)
def daemon_died(data: ClusterData) -> Iterator[Finding]:
    """Say that a cluster daemon crashed or was killed, and which failures and lost nodes followed from it.

    A daemon that died when a partition ended is part of the finding on the partition.
    """
    by_node_and_daemon: dict[tuple[str | None, str], list[Event]] = defaultdict(list)
    for event in daemon_deaths(data):
        by_node_and_daemon[event.writer, (event.value or "a daemon").rsplit("/", 1)[-1]].append(event)
    for (node, daemon), events in by_node_and_daemon.items():
        if not _exited_with_known_error(data, daemon, events):
            yield _finding(data, node, daemon, events)


def _exited_with_known_error(data: ClusterData, daemon: str, exits: list[Event]) -> bool:
    """Say whether a daemon only exited by itself, each time with an error that daemon-error explains."""
    reports = [*problem.events for problem in daemon_problems(data) if problem.symptom.down == DAEMON_DOWN]
    reported_at = {
        (event.writer, event.time_us // SECOND) for event in reports if event.program == daemon and event.time_us
    }
    return all(
        end.kind == "daemon-respawned" and has_time(end) and (end.writer, end.time_us // SECOND) in reported_at
        for end in exits
    )


def _finding(data: ClusterData, node: str | None, daemon: str, events: list[Event]) -> Finding:
    first, deaths = events[0], [death_facts(data)[event] for event in events]
    related_events = [event for event in distinct_events(events_of(data, "daemon-respawned", "daemon-given-up", "segfault", "oom-kill"))
             if event.writer == node and daemon in (event.value or event.text)]  # fmt: skip
    if daemon == COROSYNC:
        related_events += filter(None, (fatal_signal_report(data, event) for event in events))
    hang_reports, failed = _hang_reports(data, daemon, first), _failures_without_executor(data, daemon, first)
    losses = [episodes(data)[departure] for departure in departures_caused_by(data, events)][-1:]
    effects = [
        *(failed_facts(data)[failure] for failure in failed),
        *(loss.fact for loss in losses if loss.fact.id),
    ]
    is_out_of_memory = any(event.kind == "oom-kill" for event in related_events)
    remedy = _diagnostic_steps(data, node, daemon, first.time_us)
    if all(death.reason == _SIGKILL for death in deaths) and not hang_reports:
        remedy = _steps_after_kill(data, node, daemon, first.time_us, is_out_of_memory=is_out_of_memory)
    offer = Cause(
        kind=CauseKind.STATE,
        basis=Basis.CONFIRMED if is_out_of_memory else Basis.NONE,
        confidence=CERTAIN if is_out_of_memory else CAUSE_UNKNOWN,
        clause=headline(deaths[-1]),
        details=Phrase.joined(_cause_sentences(node, daemon, related_events, hang_reports)),
        open_question=WHAT_LED_TO_IT,
    )
    draft = Finding(
        wording=FindingWording(
            parts=(
                *fact_parts(data, effects, Aspect.IMPACT),
                Part(Aspect.MEANING, Phrase.joined(_respawn_sentences(daemon, related_events))),
            )
        ),
        node=node,
        time=utc(first.time_us),
        evidence=merge_evidence(
            quotes(
                data,
                [
                    *events[:3],
                    *related_events[:3],
                    *hang_reports[:1],
                    *hang_reports[-1:],
                    *_broken_connections(data, first),
                ],
            ),
            *(result_lines(data, failure) for failure in failed),
            quotes(data, (loss.departure.reports[0] for loss in losses)),
        ),
        steps=remedy,
        claim=Claim(over_us=rejoined_after_boot(data, node, events[-1].time_us)),
    )
    trouble = trouble_of_reports(data, TroubleKind.DAEMON, [first], {}, facts=ids_of(*deaths, *effects))
    return decided_finding(data, trouble, draft, offer, frame=FindingFrame(partial(headline, deaths[-1])))


def _steps_after_kill(
    data: ClusterData, node: str | None, daemon: str, time_us: int | None, *, is_out_of_memory: bool
) -> Steps:
    if is_out_of_memory or has_kernel_log(data, node, time_us):
        return ()
    step = Phrase(
        "Find out what killed {program}{where}: a person, a watchdog, or the kernel because memory ran out:",
        program=daemon,
        where="",
    )
    return (Step.search(step, kernel_log(data, "", time_us)),)


def _diagnostic_steps(data: ClusterData, node: str | None, daemon: str, time_us: int | None) -> Steps:
    if has_kernel_log(data, node, time_us):  # the finding already quotes the kernel's messages
        step = Phrase("Look for a core file of {daemon}. A newer version may contain a fix:", daemon=daemon)
        return (Step.search(step, system.CORE_FILES),)
    step = Phrase(
        "Look for a core file of {daemon} and for kernel messages. A newer version may contain a fix:", daemon=daemon
    )
    return (Step.search(step, system.CORE_FILES, kernel_log(data, "", time_us)),)


def _cause_sentences(
    node: str | None, daemon: str, related_events: list[Event], hang_reports: list[Event]
) -> Iterator[str]:
    if daemon == COROSYNC and not any(event.kind == "unit-failed" for event in related_events):
        yield Phrase(
            "Pacemaker on {node} lost its connection to corosync. ha-report found no clean"
            " shutdown of corosync in the log, so it may have crashed or been killed.",
            node=node or Phrase("the node"),
        )
    if any(event.kind == "oom-kill" for event in related_events):
        yield Phrase("The kernel killed it because the machine ran out of memory.")
    if hang_reports:
        yield Phrase(
            "{daemon} had not responded, so pacemakerd killed it. It hung, or the machine was frozen.", daemon=daemon
        )


def _respawn_sentences(daemon: str, related_events: list[Event]) -> Iterator[str]:
    if any(event.kind == "daemon-given-up" for event in related_events):
        yield Phrase("{daemon} exited too often, so the cluster stopped restarting it.", daemon=daemon)
    elif any(event.kind == "daemon-respawned" for event in related_events):
        yield Phrase("{daemon} was restarted.", daemon=daemon)


def _hang_reports(data: ClusterData, daemon: str, death: Event) -> list[Event]:
    """Return the reports that the daemon was unresponsive before it died; pacemakerd kills such daemons."""
    if not has_time(death):
        return []
    reports = logged_during(data, death.writer, (outage_of_daemon(death)[0], death.time_us), "daemon-hung")
    return [event for event in reports if event.value == daemon]


def _broken_connections(data: ClusterData, death: Event) -> list[Event]:
    """Return the messages of the node's other daemons about broken connections at that time, each once."""
    if not has_time(death):
        return []
    nearby = logged_during(data, death.writer, outage_of_daemon(death), "unexplained")
    lines = {_NUMBER.sub("", event.text): event for event in reversed(nearby) if _BROKEN_CONNECTION.search(event.text)}
    return [*lines.values()][:_MAX_QUOTED]


def _failures_without_executor(data: ClusterData, daemon: str, death: Event) -> list[Failure]:
    """Return the operations that failed because the executor was not running."""
    if daemon not in _EXECUTORS or not has_time(death):
        return []
    meanwhile = {
        fact.id for fact in facts_during(data, outage_of_daemon(death), FactKind.FAILED) if fact.node == death.writer
    }
    failed = (failure for failure, fact in failed_facts(data).items() if fact.id in meanwhile)
    return [failure for failure in failed if failure.first.status in _NO_EXECUTOR_STATUSES]


@rule("daemon-killed-by-agent")
def killed_by_agent(data: ClusterData) -> Iterator[Finding]:
    """Say that an agent sent a signal to daemons of the cluster, which terminated the cluster software on its node."""
    signals = [event for event in distinct_events(events_of(data, "process-signalled")) if event.resource]
    hits = [(event, daemon, proof) for event in signals for daemon, proof in _signalled_daemons(data, event)]
    for (resource, _), hits_of_agent in grouped(hits, lambda hit: (hit[0].resource, hit[0].writer)).items():
        if resource:
            yield _killed_by_agent_finding(data, resource, hits_of_agent)


def _signalled_daemons(data: ClusterData, signal: Event) -> Iterator[tuple[str, Event | None]]:
    """Yield the daemons among the processes that got the signal, by the command in the line or by what they logged."""
    if (command := _COMMAND.search(signal.text)) is not None:
        yield command["daemon"], None
        return
    numbers = {int(number) for number in re.findall(r"\d+", signal.value_text)}
    nearby = data.event_rows
    if has_time(signal):
        nearby = logged_during(data, signal.writer, outage_of_daemon(signal), "signal-caught")
    events_by_daemon = {
        event.program: event
        for event in nearby
        if event.pid in numbers and event.writer == signal.writer and event.program in _DAEMONS
    }
    yield from events_by_daemon.items()


def _killed_by_agent_finding(data: ClusterData, resource: str, hits: list[tuple[Event, str, Event | None]]) -> Finding:
    signal = hits[0][0]
    node = signal.writer or Phrase("the node")
    name = base_name(resource)
    daemons = listed(dict.fromkeys(daemon for _, daemon, _ in hits))
    parameters = parameters_of(data, name) or {}
    trouble = trouble_of_state(
        TroubleKind.DAEMON,
        resource=name,
        node=signal.writer,
        time_us=signal.time_us,
        context=fault_of_node(data, signal.writer, signal.time_us, lasts=False) or lasting_outages(data, [name]),
    )
    offer = state_cause(
        Phrase(
            "The agent of {resource} killed the cluster software on {node}: {daemons}",
            node=node,
            resource=name,
            daemons=daemons,
        ),
        CERTAIN,
        Phrase(
            "The agent could not unmount the file system of {resource}, and sent the signal {signal} to all processes"
            " using it. With a bind mount, that can be every process using the underlying file system, including the"
            " cluster's.",
            resource=name,
            signal=signal.reason,
        ),
    )
    draft = Finding(
        evidence=quotes(data, [event for hit in hits[:4] for event in (hit[0], hit[2]) if event is not None]),
        steps=(
            Step.run(
                Phrase("Let the agent kill only processes that have files open below the mount point:"),
                *set_parameter(data, name, "force_unmount", "safe"),
            ),
            Step.search(
                Phrase("Check what is using the file system of {resource} on {node}:", resource=name, node=node),
                system.USERS_OF_MOUNT.fill(directory=parameters.get("directory")),
            ),
            Step.run(
                Phrase("Start the cluster on {node} again, if it is not running:", node=node),
                start_cluster(data).on(signal.writer),
            ),
        ),
        references=("ocf:heartbeat:Filesystem, parameter force_unmount: safe is there from resource-agents 3.9.6 on",),
    )
    return decided_finding(data, trouble, draft, offer)

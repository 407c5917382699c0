"""Reports cluster daemons that fail to start, exit or malfunction, based on their own error messages.

The messages are explained in `ha_report/knowledge/data/daemons/`.
Sources: src/sbd-md.c of sbd, for the output of `sbd dump` and the message on latency; sbd(8), for the watchdog.
"""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.core import Evidence, base_name
from ha_report.cluster.time_order import is_after, known_times
from ha_report.cluster.time_tolerances import ONE_BURST, ONE_COLLECTION
from ha_report.common.phrases import duration_text
from ha_report.common.time_bounds import is_later
from ha_report.common.times import SECOND, utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import start_cluster
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.causes.network_cards import card_fault
from ha_report.diagnosis.findings.fact_sentences import end_parts, fact_parts
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.remedy import FindingFrame
from ha_report.diagnosis.findings.state_clauses import online_clause
from ha_report.diagnosis.findings.trouble_context import (
    awaited_fencing,
    facts_made_from,
    fault_of_node,
    lasting_outages,
)
from ha_report.diagnosis.messages.daemon_problems import DaemonProblem, daemon_problems, later_connection
from ha_report.diagnosis.messages.deciding_line import concurrent_error
from ha_report.diagnosis.messages.disabled_cib_writes import disabled_writes_after, disabling_lines
from ha_report.diagnosis.messages.pasted_lines import named_resources
from ha_report.diagnosis.reason_chain.obstacles import outage_chains
from ha_report.diagnosis.rule_definition import rule
from ha_report.diagnosis.symptom_match import FoundSymptom
from ha_report.evidence.adjacent import dumped_watchdog_timeout
from ha_report.evidence.troubles.from_failures import trouble_of_reports
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.evidence.validity.errors import retraction_of
from ha_report.facts.of_nodes import absent_facts
from ha_report.facts.of_stalls import stall_at
from ha_report.history.last_state import is_node_up
from ha_report.history.later_recovery import end_of_set_up, is_during_set_up
from ha_report.history.nodes.absences import absence_at
from ha_report.history.nodes.partitions import partitions
from ha_report.history.operations.folded_failures import failures
from ha_report.history.operations.found_running import found_running
from ha_report.history.remaining_effects import membership_after, rejoined_after_boot
from ha_report.history.run_gaps import is_superseded
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import CERTAIN
from ha_report.knowledge.model import DAEMON_DOWN, FAULT, NODE_DOWN
from ha_report.results.claim import Basis, Claim, ClaimScope, StateAtEnd, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Purpose, Step

_MAX_QUOTED = 4  # lines of each problem
_FEWEST_REPORTS = 3  # of a problem that counts as repeated
_MEMBERSHIP_DAEMONS = ("corosync", "pacemakerd", "heartbeat")  # a node is a member only while these run
_SBD_LATENCY_SYMPTOM = "sbd-disk-late"


@rule("daemon-error", topic=Topic.MESSAGE)
def daemon_error(data: ClusterData) -> Iterator[Finding]:
    """Say that a cluster daemon failed to start, exited or has a fault, why, and what is down as a result.

    The daemon's error message is enough: no operation needs to have failed.
    """
    set_up_us = end_of_set_up(data)
    for problem in daemon_problems(data):
        if _is_explained_by_other_rule(data, problem.names.get("resource")):
            continue
        if problem.symptom.down != FAULT and is_during_set_up(problem.last_us, set_up_us):
            frame = FindingFrame(lambda clause: Phrase("During setup: {title}", title=clause))
            yield _finding(data, problem, frame)._replace(severity="notice", steps=(), checks=())
        elif connection := later_connection(data, problem):
            details = Phrase("The cluster connected later, so the command can be run again.")
            finding = _finding(data, problem, FindingFrame(), connection.time_us, details=details)
            yield finding._replace(evidence=(*finding.evidence, *quotes(data, [connection])), steps=())
        elif disabled := disabled_writes_after(problem):
            yield _disabled_writes_finding(data, problem, disabled)
        else:
            yield _without_spent_repair(data, problem, _finding_by_membership(data, problem))


def _disabled_writes_finding(data: ClusterData, problem: DaemonProblem, disabled: DaemonProblem) -> Finding:
    title = Phrase(
        "The disk on {node|this node} ran full, and Pacemaker stopped saving the cluster's configuration there",
        node=problem.node,
    )
    details = Phrase(
        "After one failed write, Pacemaker saves no further changes until it is restarted, even if there is space again."
    )
    finding = _finding(data, problem, FindingFrame(lambda _clause: title), details=details)
    proof = (*finding.evidence[:1], *quotes(data, disabling_lines(disabled)[:1]), *finding.evidence[1:])
    return finding._replace(evidence=tuple(dict.fromkeys(proof)))


def _without_spent_repair(data: ClusterData, problem: DaemonProblem, finding: Finding) -> Finding:
    """If the daemon has since logged that a fault is gone, keep only the prevention, and restart what it left down."""
    line = retraction_of(data, problem.events[-1]) if finding.steps else None
    if line is None:
        return finding
    steps = [step for step in finding.steps if step.purpose is Purpose.PREVENT]
    if problem.node and _has_exited_since(data, problem):
        sentence = Phrase("Start the cluster on {nodes}:", nodes=problem.node)
        steps.insert(0, Step.run(sentence, start_cluster(data).on(problem.node)))
    ending = Part(Aspect.CAUSE, Phrase("A later line shows that this had ended."), (line,))
    finding = finding._replace(steps=tuple(steps))
    return finding.reworded(parts=(*finding.wording.parts, ending))


def _has_exited_since(data: ClusterData, problem: DaemonProblem) -> bool:
    """Say whether a daemon of the same node failed after a problem, and the node has not rejoined."""
    exits = (each for each in daemon_problems(data) if (each.node, each.symptom.down) == (problem.node, DAEMON_DOWN))
    later = (each for each in exits if (each.last_us or 0) >= (problem.last_us or 0))
    return any(not (each.restarted or membership_after(data, each.node, each.last_us)) for each in later)


def _finding_by_membership(data: ClusterData, problem: DaemonProblem) -> Finding:
    """Return a finding that is over if its node has rejoined, or only a notice if the node stayed online."""
    first, down = problem.events[0], problem.symptom.down
    member = membership_after(data, problem.node, problem.last_us)
    if down != FAULT and (back_us := rejoined_after_boot(data, problem.node, problem.last_us)):
        return _finding(data, problem, FindingFrame(), back_us)
    if member is None or not (down == NODE_DOWN or (down == DAEMON_DOWN and first.program in _MEMBERSHIP_DAEMONS)):
        return _finding(data, problem, FindingFrame())
    has_stayed = down == DAEMON_DOWN and member.begin_us and is_after(first, member.begin_us)
    if has_stayed or problem.severity != "error":
        words = {"program": first.program, "node": problem.node}
        title = Phrase(
            "{program|A daemon} on {node} reported a problem, but {state}",
            state=online_clause(data, member.node),
            **words,
        )
        finding = _finding(data, problem, FindingFrame(lambda _clause: title), details="")
        return finding._replace(severity="notice", steps=(), checks=())
    is_back = problem.last_us is not None and is_later(member.begin_us, problem.last_us)
    return _finding(data, problem, FindingFrame(), member.begin_us if is_back else None)


def _is_explained_by_other_rule(data: ClusterData, resource: str | None) -> bool:
    """Say whether other rules explain the problem of a resource better, by its failed operations or by where it ran."""
    if resource is None:
        return False
    return (
        bool(partitions(data))
        or any(base_name(failure.resource) == base_name(resource) for failure in failures(data))
        or any(running.resource == base_name(resource) for running in found_running(data))
    )


def _finding(
    data: ClusterData,
    problem: DaemonProblem,
    frame: FindingFrame,
    over_us: int | None = None,
    *,
    details: str | None = None,
) -> Finding:
    symptom, first = problem.symptom, problem.events[0]
    node = problem.node or Phrase("this node")
    names = {"node": node, "writer": first.program or ""}
    names |= problem.names
    symptom_match = FoundSymptom(symptom, problem.names, agent_known=True, message=first.text, details=details)
    proof = (*problem.events[:_MAX_QUOTED], problem.events[-1], *problem.consequences[:_MAX_QUOTED], problem.restarted)
    evidence = quotes(data, proof)
    if watchdog := _watchdog_clause_and_line(data, problem):
        names["watchdog"] = watchdog[0]
        evidence += watchdog[1:]
    resources = tuple(sorted(named_resources(data) & set(problem.names.values())))
    blocked = _blocked_resources(data, problem)
    context = _context(data, problem, (*resources, *blocked), lasts=over_us is None)
    trouble = trouble_of_reports(data, TroubleKind.DAEMON, problem.events[:_MAX_QUOTED], names, context=context)
    card = card_fault(data, trouble, problem.node) if symptom.needs_network else None
    parts = fact_parts(data, [stall_at(data, problem.node, problem.first_us)]) if symptom.down == NODE_DOWN else []
    if card:
        sentence = Phrase(
            "The kernel on {node|the node} reports a likely cause: {fault}.", node=problem.node, fault=card.fault
        )
        parts.append(Part(Aspect.CAUSE, sentence, card.lines))
    concurrent_errors = (
        [] if symptom_match.confidence == CERTAIN else [*_concurrent_error_parts(data, trouble, problem)]
    )
    offer = Cause(kind=CauseKind.RULE, basis=Basis.NONE, confidence=symptom_match.confidence, clause="")
    draft = Finding(
        severity=problem.severity,
        wording=FindingWording(parts=(*parts, *concurrent_errors, *_history_parts(data, problem))),
        node=problem.node,
        resource=problem.names.get("resource"),
        claim=Claim(
            over_us=over_us,
            resources=resources,
            scope=ClaimScope(awaits_fencing=problem.awaits_fencing),
            at_end=StateAtEnd(
                blocked_resources=blocked,
                still_reported_by=first.program if over_us is None and _is_still_reported(data, problem) else None,
            ),
        ),
        time=utc(problem.first_us),
        evidence=evidence,
    )
    first_steps = (
        Step(Phrase("Start with the error of {program} on {node}.", program=error.speaker, node=names["node"]))
        for error in concurrent_errors
    )
    before = card.remedy if card else tuple(first_steps)
    return decided_finding(data, trouble, draft, offer, frame=frame._replace(before=before), match=symptom_match)


def _blocked_resources(data: ClusterData, problem: DaemonProblem) -> tuple[str, ...]:
    """Return the resources that are down for a chain of reasons that ends in a problem."""
    last, chains = problem.events[-1], outage_chains(data) if present_state(data).unintended_outages else {}
    return tuple(
        name
        for name, links in chains.items()
        if any((link.kind, link.file, link.line) == ("daemon-problem", last.file, last.line) for link in links)
    )


def _context(data: ClusterData, problem: DaemonProblem, resources: Sequence[str], *, lasts: bool) -> tuple[str, ...]:
    """Return the facts that a problem goes with, by the closest tie that it has."""
    node, time_us = problem.node, problem.first_us
    still_down = [name for name in resources if lasts and not (time_us and is_superseded(data, name, time_us))]
    of_node = fault_of_node(data, node, time_us, lasts=lasts) if problem.severity == "error" else ()
    if outages := lasting_outages(data, still_down):
        return *outages, *of_node
    if own := facts_made_from(data, (*problem.events, *problem.consequences)):
        return own
    if problem.awaits_fencing and (request := awaited_fencing(data, node, time_us)):
        return request
    return of_node


def _is_still_reported(data: ClusterData, problem: DaemonProblem) -> bool:
    """Say whether a node that is up repeats a problem, and the next report is not overdue when the files end."""
    end_us = data.window_us[1]
    if end_us is None or problem.restarted or not (problem.node and is_node_up(data, problem.node)):
        return False
    times = sorted({time_us // SECOND * SECOND for time_us in known_times(problem.events)})
    if len(times) < _FEWEST_REPORTS or times[-1] - times[0] < ONE_BURST:
        return False
    pause_us = min(times[-1] - times[-2], times[-2] - times[-3])
    return end_us - times[-1] <= pause_us + ONE_COLLECTION


def _concurrent_error_parts(data: ClusterData, trouble: Trouble, problem: DaemonProblem) -> Iterator[Part]:
    """Yield another program's error that began and ended together with the problem."""
    if line := concurrent_error(data, trouble, problem.node, problem.first_us, problem.last_us):
        words = {"program": line.speaker, "words": line.words}
        sentence = Phrase("Between the first and the last report, {program} logged: {words}.", **words)
        yield Part(Aspect.SAID, sentence, quotes(data, [line.source]), line.speaker, line.words)


def _history_parts(data: ClusterData, problem: DaemonProblem) -> Iterator[Part]:
    """Yield how often the problem was reported, and when the affected node rejoined."""
    if problem.last_us != problem.first_us:
        yield Part(
            Aspect.CAUSE, Phrase("It was reported {count} times.", count=len(problem.events)), needs_context=True
        )
    if problem.restarted is not None and problem.symptom.down != FAULT:
        absence = absence_at(data, problem.node, problem.restarted.time_us)
        if absence:
            yield from end_parts([absent_facts(data)[absence]])


def _watchdog_clause_and_line(data: ClusterData, problem: DaemonProblem) -> tuple[Phrase, Evidence] | None:
    """Compare sbd's longest disk latency with the watchdog timeout.

    Return the clause and the timeout's line, or None.
    """
    if problem.symptom.id != _SBD_LATENCY_SYMPTOM:
        return None
    waits = [match for event in problem.events if (match := problem.symptom.pattern.search(event.text))]
    longest = max((int(match["seconds"]) for match in waits), default=0)
    dumped = dumped_watchdog_timeout(data, problem.node)
    if dumped is None:
        return None
    timeout_s, line = dumped
    words = {"length": duration_text(longest), "timeout": timeout_s}
    return Phrase("{length}; its watchdog resets the machine after {timeout} s", **words), line

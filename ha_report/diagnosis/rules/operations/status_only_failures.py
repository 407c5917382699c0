"""Reports what only a status shows: pending starts, FAILED resources without details, and stale failures.

Sources: Pacemaker Explained, failure-timeout and "Cleaning up" of crm_resource(8).
"""

import math
from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import failure_timeout_of
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.core import base_name
from ha_report.cluster.nodes.remote_nodes import failed_machine_of
from ha_report.cluster.time_order import is_after
from ha_report.common.phrases import duration_text, listed
from ha_report.common.times import SECOND, utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import clean_up_step, cleanup, diagnostic_steps, set_failure_timeout, watch
from ha_report.diagnosis.advice.logs_and_checks import unread_log_steps
from ha_report.diagnosis.findings.fact_sentences import fact_parts
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import inferred_cause, state_cause
from ha_report.diagnosis.findings.stalled_operations import serverless_start_finding, stalled_finding
from ha_report.diagnosis.findings.trouble_context import lasting_outages, latest_of, outage_of_service
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.adjacent import agent_lines_since
from ha_report.evidence.troubles.from_failures import trouble_of_failure
from ha_report.evidence.troubles.from_states import as_state, trouble_of_state
from ha_report.facts.all_facts import facts_of_resource
from ha_report.facts.effects import OUTAGES
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.specifics import HoldCause
from ha_report.history.nodes.pending_waits import wait_of
from ha_report.history.nodes.unmonitored_services import proof_of_no_server
from ha_report.history.operations.agent_log import agent_line_message
from ha_report.history.operations.folded_failures import failures
from ha_report.history.operations.model import Failure
from ha_report.history.operations.stale_failures import StaleFailure, stale_failures
from ha_report.history.remaining_effects import starts_under_way
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY
from ha_report.logs.reader.status_lines import status_lines_with_marks
from ha_report.placement.deadlines import is_slow
from ha_report.results.claim import Claim, Depth, StateAtEnd, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Purpose, Step


@rule("start-pending", depth=Depth.STATE)
def start_pending(data: ClusterData) -> Iterator[Finding]:
    """Say that a start has been running for some time, and had not ended when the last status was taken."""
    for start, length_us in starts_under_way(data):
        name, node = start.base_resource, start.node or start.writer
        if not is_slow(data, name, str(node), length_us) or wait_of(data, name, str(node), "start"):
            continue
        words = {"resource": name, "node": node, "length": duration_text(length_us / SECOND, math.floor)}
        messages = [(line, agent_line_message(line)) for line in agent_lines_since(data, start)[-1:]]
        unended = (fact for fact in facts_of_resource(data, name, *OUTAGES) if not is_after(start, fact.span[1]))
        trouble = trouble_of_state(
            resource=name,
            node=node,
            time_us=start.time_us,
            context=lasting_outages(data, [name]) or latest_of(data, unended),
        )
        offer = state_cause(
            Phrase("{resource} is still starting on {node} after {length}", **words),
            CAUSE_UNKNOWN,
            Phrase("The start has no result yet. It may only be slow; the cluster waits until it ends or times out."),
        )
        draft = Finding(
            wording=FindingWording(
                parts=tuple(
                    Part(Aspect.SAID, Phrase("The agent's message: {said}.", said=text), (line,), name, text)
                    for line, text in messages
                )
            ),
            evidence=(*quotes(data, [start]), *status_lines_with_marks(data, name, "Starting")),
            steps=tuple(unread_log_steps(data, name, node, start.time_us)),
            claim=Claim(at_end=StateAtEnd(is_pending=True)),
        )
        located = draft._replace(resource=name, node=node, time=utc(start.time_us))
        if no_server := proof_of_no_server(data, name, str(node)):
            offer = state_cause(
                Phrase("{resource} has been starting on {node} for {length}, but its server is not running", **words),
                CAUSE_UNKNOWN,
                Phrase("The node has no process of the server, so the server has exited or has not been launched."),
            )._replace(evidence=(no_server,))
            stalled = serverless_start_finding(data, located, offer)
        else:
            stalled = stalled_finding(data, "start", located, offer.details)
        yield stalled or decided_finding(data, trouble, draft, offer)


@rule("failure-still-listed", topic=Topic.OLD_RECORD)
def failure_still_listed(data: ClusterData) -> Iterator[Finding]:
    """Say that crm_mon still lists a failure although the resource has long been running again.

    The status keeps the last failure of an operation until a clean-up, or until failure-timeout has passed.
    """
    seen: set[tuple[str, str | None]] = set()
    for stale in stale_failures(data):
        if (key := (stale.failure.resource, stale.failure.node)) not in seen:
            seen.add(key)
            yield _finding(data, stale)


def _finding(data: ClusterData, stale: StaleFailure) -> Finding:
    failure = stale.failure
    trouble = as_state(trouble_of_failure(data, failure))
    offer = state_cause(
        Phrase(
            "{resource} has recovered on {node}, but its failed {operation} is still listed",
            resource=failure.resource,
            node=failure.node,
            operation=failure.operation,
        ),
        CERTAIN if stale.restart is not None else LIKELY,
        Phrase.joined(_cause_sentences(stale)),
    )
    draft = Finding(
        severity="notice",
        wording=FindingWording(
            parts=(
                *fact_parts(data, _restart_facts(data, stale), Aspect.IMPACT),
                *_fail_count_parts(data, failure),
            )
        ),
        resource=failure.first.resource,
        node=failure.node,
        time=utc(stale.failed_us),
        evidence=quotes(data, [stale.status_line, stale.restart.source if stale.restart else None]),
        steps=tuple(_remedy(data, stale)),
        checks=(Step.run(Phrase("The list of failed actions must be empty:"), watch(data)),),
        references=("Pacemaker Explained: failure-timeout",),
    )
    return decided_finding(data, trouble, draft, offer)


def _cause_sentences(stale: StaleFailure) -> Iterator[str]:
    if stale.failure.timed_out:
        yield Phrase("The {operation} timed out.", operation=stale.failure.operation)
    if stale.restart is None:
        yield Phrase("It is shown as running on the node where it failed, so it has since been restarted.")
    yield Phrase(
        "The cluster keeps the last failure of an operation in its status until a clean-up, or until failure-timeout"
        " has passed. The entry does not describe the current state."
    )


def _restart_facts(data: ClusterData, stale: StaleFailure) -> list[Fact]:
    runs = facts_of_resource(data, stale.failure.resource, FactKind.RAN) if stale.restart else []
    return [run for run in runs if run.node == stale.failure.node][-1:]


def _fail_count_parts(data: ClusterData, failure: Failure) -> Iterator[Part]:
    for count in data.fail_counts:
        if (count.resource, count.node) == (failure.resource, failure.node) and count.threshold:
            words = {"value": count.value, "threshold": count.threshold}
            yield Part(
                Aspect.MEANING,
                Phrase("Its fail count of {value} still counts towards migration-threshold {threshold}.", **words),
            )
            return


def _remedy(data: ClusterData, stale: StaleFailure) -> Iterator[Step]:
    failure = stale.failure
    yield clean_up_step(cleanup(data, failure.resource, failure.node))
    if failure_timeout_of(data, failure.resource) is None:
        yield Step.run(
            Phrase("Let failures expire automatically:"), *set_failure_timeout(data, failure.resource)
        ).with_purpose(Purpose.PREVENT)


@rule("shown-failed", depth=Depth.STATE)
def shown_failed(data: ClusterData) -> Iterator[Finding]:
    """Say that a status shows a resource as FAILED, if nothing shows which operation failed and why.

    The list of failed actions at the end of a status has both.  People often leave it out when they copy.  What ran on
    a remote node fails with the connection to it.
    """
    failed_resources = {failure.resource for failure in failures(data)}
    guests = {(failure.resource, failure.node) for failure in failures(data) if failure.is_remote_connection}
    failed_resources.update(filter(None, (failed_machine_of(data, guest, host) for guest, host in guests)))
    marked = [
        state for state in data.resources if state.failed and not failed_resources & {base_name(state.id), state.node}
    ]
    unknown = Phrase(
        "The status marks it as FAILED. The failed operation and the agent's reason are in the list of failed actions,"
        " which is not part of the input."
    )
    for name in dict.fromkeys(base_name(state.id) for state in marked):
        nodes = [state.node for state in marked if base_name(state.id) == name and state.node]
        holds = [
            fact
            for fact in present_state(data).facts_of_resource(name, FactKind.HELD)
            if fact.hold_cause is HoldCause.BLOCKED
        ]
        blocked = [fact.node for fact in holds if fact.node]
        where = Phrase(" on {nodes}", nodes=listed(nodes)) if nodes else ""
        first_node = nodes[0] if nodes else None
        remedy = [
            Step.search(Phrase("Get the full status, and read the failed actions at its end:"), watch(data)),
            *diagnostic_steps(data, name, first_node, None),
        ]
        details = ""
        if blocked:
            title = Phrase(
                "{resource} failed{where} and is blocked: it may still be running, and the cluster leaves it alone",
                resource=name,
                where=where,
            )
            details = Phrase(
                "That follows a failed stop if the node cannot be fenced, or a failure with on-fail=block."
            )
            remedy.append(clean_up_step(*(cleanup(data, name, node) for node in blocked)))
        else:
            title = Phrase(
                "{resource} failed{where}; ha-report found no reason in these files", resource=name, where=where
            )
        trouble = trouble_of_state(
            resource=name,
            node=first_node,
            facts=tuple(fact.id for fact in holds),
            context=lasting_outages(data, [name]) or outage_of_service(data, name, None),
        )
        offer = inferred_cause(title, CAUSE_UNKNOWN, details)
        draft = Finding(
            wording=FindingWording(parts=(Part(Aspect.OPEN, unknown),)),
            evidence=status_lines_with_marks(data, name, "FAILED", 'failed="true"'),
            steps=tuple(remedy),
        )
        yield decided_finding(data, trouble, draft, offer)

"""Reports configuration risks, by running the checks in `ha_report/diagnosis/checks/` that are relevant to the incident."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import configurations, primitives_in
from ha_report.cluster.model.core import TIMED_OUT, base_name
from ha_report.diagnosis.checks.run import violation_result, violations_of
from ha_report.diagnosis.checks.verdicts import Violation
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.messages.deciding_line import has_given_up
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.troubles import from_failures
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.history.nodes.departures import departures
from ha_report.history.nodes.fencing import fencings
from ha_report.history.nodes.partitions import partitions
from ha_report.history.operations.folded_failures import failures, lines_of_agent
from ha_report.history.operations.model import Failure
from ha_report.knowledge.confidence import CERTAIN
from ha_report.results.check_result import CheckLevel, CheckResult
from ha_report.results.claim import Claim, ClaimScope, Depth, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import FindingWording

# Checks by subject and id. Checks whose faults other rules already diagnose run only in `audit`.
_GENERAL_CHECKS = (
    ("fencing", "fencing-action"),
    ("corosync", "quorum-policy"),
    ("spares", "interface-names"),
    ("resources", "monitors"),
    ("resources", "monitor-intervals"),
    ("resources", "failures-expire"),
    ("resources", "on-fail-block"),
    ("resources", "short-timeouts"),
)
_CHECKS_WITHOUT_LOSS = (("fencing", "fencing-enabled"),)  # after a loss, fencing-unconfigured says it
_CHECKS_AFTER_LOSS = (("corosync", "token"), ("corosync", "consensus"))
_CHECKS_AFTER_SPLIT = (("fencing", "fence-delay"), ("storage", "drbd-fencing"))
_CHECKS_AFTER_FENCING = (("sbd", "sbd-msgwait"), ("sbd", "sbd-fencing-timeout"))
_CHECKS_AFTER_FAILURE = (("resources", "order-and-colocation"), ("machines", "mounted-at-boot"))
_CHECKS_AFTER_TIMEOUT = (("resources", "advised-timeouts"),)
_SETTING_BY_CHECK = {
    "fencing-enabled": "stonith-enabled",
    "quorum-policy": "no-quorum-policy",
    "failures-expire": "migration-threshold",
    "on-fail-block": "on-fail",
}


@rule("risky-configuration", topic=Topic.RISK, depth=Depth.ADVICE)
def risky_configuration(data: ClusterData) -> Iterator[Finding]:
    """Say which settings are a risk: some in any cluster, and those that bear on what happened.

    `ha-report audit` makes all checks.
    """
    if not any(configurations(data)):
        return
    has_lost_node = any(departure.kind == "lost" for departure in departures(data))
    checks = list(_CHECKS_AFTER_LOSS if has_lost_node else _CHECKS_WITHOUT_LOSS)
    if has_lost_node and partitions(data):
        checks += _CHECKS_AFTER_SPLIT
    if fencings(data):
        checks += _CHECKS_AFTER_FENCING
    checks += _GENERAL_CHECKS
    for subject, check in checks:
        yield from (
            _finding(violation_result(data, subject, check, violation))
            for violation in violations_of(data, subject, check)
        )
    yield from _failed_resource_findings(data)


@rule("unreadable-score")
def unreadable_score(data: ClusterData) -> Iterator[Finding]:
    """Say that a constraint or a stickiness has a score that Pacemaker cannot read, and so has no effect.

    Unlike a risk, that already decides where resources run.
    """
    if not any(configurations(data)):
        return
    for violation in violations_of(data, "scores", "readable-scores"):
        result = violation_result(data, "scores", "readable-scores", violation)
        draft = Finding(severity="warning", evidence=result.proof, steps=result.fix, references=result.references)
        offer = state_cause(result.sentence, CERTAIN, result.why)
        yield decided_finding(data, trouble_of_state(resource=result.resource), draft, offer)


def _failed_resource_findings(data: ClusterData) -> Iterator[Finding]:
    failed = {base_name(operation.resource) for operation in data.failed_operations}
    timed_out = {
        (base_name(operation.resource), operation.operation)
        for operation in data.failed_operations
        if operation.status == TIMED_OUT
    }
    timed_out -= {  # more time would not have helped these
        (failure.resource, failure.operation)
        for failure in failures(data)
        if failure.timed_out and _was_failing(data, failure)
    }

    def is_relevant(violation: Violation) -> bool:
        if "operation" in violation.words:
            return (violation.resource, violation.words["operation"]) in timed_out
        return violation.resource is not None and not failed.isdisjoint(primitives_in(data, violation.resource))

    checks: list[tuple[str, str]] = []
    if failed:
        checks += _CHECKS_AFTER_FAILURE
    if timed_out:
        checks += _CHECKS_AFTER_TIMEOUT
    for subject, check in checks:
        violations = filter(is_relevant, violations_of(data, subject, check))
        yield from (_finding(violation_result(data, subject, check, violation)) for violation in violations)


def _was_failing(data: ClusterData, failure: Failure) -> bool:
    """Say whether the service had given up, or the agent was already reporting errors, when the time ran out."""
    has_errors = any(event.kind == "agent-error" for event in lines_of_agent(data, failure))
    return has_errors or has_given_up(data, from_failures.trouble_of_failure(data, failure))


def _finding(result: CheckResult) -> Finding:
    return Finding(
        severity="notice" if result.level == CheckLevel.ADVICE else "warning",
        confidence=CERTAIN,
        wording=FindingWording(title=result.sentence, cause=result.why),
        resource=result.resource,
        evidence=result.proof,
        steps=result.fix,
        checks=result.verify,
        references=result.references,
        claim=Claim(scope=ClaimScope(setting=_SETTING_BY_CHECK.get(result.id))),
    )

"""Relates claims (the rules' unranked findings): which compete, and which repeat each other.

An edge points from the claim that is kept to the one that is dropped. Claims are identified by number.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from enum import Enum
from fnmatch import fnmatchcase
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Evidence
from ha_report.cluster.software_versions import has_pacemaker
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, EFFECTS_APART
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.diagnosis.cause import CauseKind
from ha_report.diagnosis.rule_definition import Rule
from ha_report.history.operations.cron_and_timer_jobs import is_recurring_monitor
from ha_report.history.operations.model import Failure
from ha_report.incidents.claim_order import are_of_different_incidents, can_follow, quoted_messages, seconds_between
from ha_report.incidents.claim_subjects import (
    explained_failures,
)
from ha_report.knowledge.base import daemon_symptoms
from ha_report.knowledge.confidence import finding_rank
from ha_report.knowledge.model import Symptom
from ha_report.results.claim import Tested, Topic
from ha_report.results.finding import Finding

Claims = Mapping[int, Finding]

_SIGNED_MESSAGE = lazy_compile(r" \S+ [\w.-]+\[\d+\]: .+")  # from the host name on


class Relation(Enum):
    """What an edge means, as in "#1 is the same fault as #2"."""

    RIVAL = "explains the same failure better than"
    COVERS = "quotes or explains the message of"
    PRECEDING_MONITOR = "has the same cause as the earlier monitor of"
    RECURS = "is the same fault as"
    ALIKE = "stands for the like failure of"


class Edge(NamedTuple):
    """A relation between two claims."""

    source: int
    relation: Relation
    target: int


def rival_edges(data: ClusterData, claims: Claims, rules: Mapping[str, Rule]) -> Iterator[Edge]:
    """Yield an edge to each claim whose failures are all explained better by other claims.

    Last-resort rules lose. Otherwise confidence decides, then depth, then the number of failures explained.
    """
    explained = {number: explained_failures(data, finding) for number, finding in claims.items()}

    def weakness(number: int) -> tuple[bool, int, int, int]:
        finding = claims[number]
        return (
            rules[finding.rule].last_resort,
            finding_rank(finding.confidence),
            finding.claim.depth,
            -len(explained[number]),
        )

    best: dict[Failure, int] = {}
    for number in sorted(claims, key=weakness):
        for failure in explained[number]:
            best.setdefault(failure, number)
    winners = set(best.values())
    for number, failed in explained.items():
        if failed and number not in winners:
            yield Edge(best[failed[0]], Relation.RIVAL, number)


def rival_obstacle_edges(claims: Claims) -> Iterator[Edge]:
    """Yield an edge to each warning that resources may be blocked, if errors already prove that for all of them."""
    held_back = {number: finding for number, finding in claims.items() if finding.claim.topic == Topic.HELD_BACK}
    errors = {
        name: number
        for number, finding in held_back.items()
        if finding.severity == "error"
        for name in finding.claim.resources
    }
    for target, finding in held_back.items():
        names = finding.claim.resources
        is_proved = bool(names) and all(name in errors for name in names)
        if finding.severity == "warning" and is_proved:
            yield Edge(errors[names[0]], Relation.RIVAL, target)


def covered_message_edges(claims: Claims) -> Iterator[Edge]:
    """Yield an edge to each claim about a daemon's message that an error quotes or is known to cause.

    A quotation does not replace a site's symptom, which has its own cause and remedy.
    """
    symptoms = {symptom.id: symptom for symptom in daemon_symptoms()}
    errors = {
        number: finding
        for number, finding in claims.items()
        if finding.severity == "error" and finding.claim.topic != Topic.MESSAGE
    }
    for target, message in claims.items():
        if message.claim.topic == Topic.MESSAGE and message.symptom:
            symptom = symptoms[message.symptom]
            source = next((number for number, error in errors.items() if _covers(error, message, symptom)), None)
            if source is not None:
                yield Edge(source, Relation.COVERS, target)


def _covers(error: Finding, message: Finding, symptom: Symptom) -> bool:
    is_quoted = message.evidence and any(_is_same_message(message.evidence[0], line) for line in error.evidence)
    # A site's remedy is lost unless the error has the same symptom.
    loses_remedy = symptom.is_site_specific and error.symptom != symptom.id
    if is_quoted and not loses_remedy:
        return True
    if not any(fnmatchcase(error.rule, pattern) for pattern in symptom.follows):
        return False
    if not (error.time and message.time):
        return not are_of_different_incidents(error, message)
    return can_follow(error, message, EFFECTS_APART // SECOND)


def _is_same_message(line: Evidence, other: Evidence) -> bool:
    """Say whether two lines are one message of one process, such as in the journal and in rsyslog's file."""
    signed = _SIGNED_MESSAGE.search(line.text)
    return line == other or bool(signed and other.text.endswith(signed[0]))


def preceding_monitor_edges(data: ClusterData, claims: Claims) -> Iterator[Edge]:
    """Yield an edge from a failed start or stop to the failed monitor before it on that node, if both have the same cause."""
    explained = {number: explained_failures(data, finding) for number, finding in claims.items()}
    monitors: dict[tuple[str | None, str | None], list[int]] = defaultdict(list)
    for number, failed in explained.items():
        if failed and is_recurring_monitor(failed[0]):
            monitors[failed[0].resource, failed[0].node].append(number)
    for source, failed in explained.items():
        if {failure.operation for failure in failed} in ({"start"}, {"stop"}):
            earlier = monitors[failed[0].resource, claims[source].node]
            for target in earlier:
                # A claim on several failures stays, since the sentence that replaces it names only one.
                is_on_one_failure = len(set(explained[target]).difference(failed)) == 1
                if is_on_one_failure and _precedes_with_same_cause(data, claims[target], claims[source]):
                    earlier.remove(target)
                    yield Edge(source, Relation.PRECEDING_MONITOR, target)
                    break


def _precedes_with_same_cause(data: ClusterData, monitor: Finding, later: Finding) -> bool:
    """Say whether a start or stop failed for the reason that had just made a monitor fail.  Both then have times."""
    is_inherited = _chosen_cause(later, CauseKind.EARLIER) is not None
    cause = _cause_of(data, monitor)
    is_same = cause is not None and cause == _cause_of(data, later)
    if not (is_inherited or is_same):
        return False
    # A failed start may open an incident of its own, or come much later in the same one, as after a slow stop.
    is_soon = 0 <= seconds_between(monitor, later) <= CAUSE_TO_EFFECT // SECOND
    return is_soon or can_follow(monitor, later)


def _chosen_cause(finding: Finding, kind: CauseKind) -> Tested | None:
    """Return the cause that was chosen for a finding, if it is of this kind."""
    chosen = (tested for tested in finding.claim.reasoning.tested if tested.is_chosen)
    return next((tested for tested in chosen if tested.kind == kind.value), None)


def _cause_of(data: ClusterData, finding: Finding) -> str | None:
    """Return a key for a failure's cause.

    Messages are ignored before Pacemaker 1.1.18, which can repeat a stale exit reason.
    """
    ending = _chosen_cause(finding, CauseKind.INSTANCE)
    if ending and finding.basis.names_cause:
        return ending.clause  # the agent's message is the same, whatever ended the instance
    messages = quoted_messages(finding) if has_pacemaker(data, 1, 1, 18) else []
    keys = finding.claim.reasoning.faulty_object, finding.symptom, *messages  # the most specific first
    return next(filter(None, keys), None)

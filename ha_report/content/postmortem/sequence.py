"""Chooses the steps of the story that belong to the incident of a postmortem."""

from collections.abc import Sequence
from operator import attrgetter

from ha_report.cluster.changes.model import CHANGED, COMMAND, CONFIGURATION_KINDS, NODE_KINDS
from ha_report.cluster.config.lookups import primitives_in
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.time_tolerances import BRIEF_OUTAGE, RECENT_COMMAND, ROUNDING
from ha_report.content.postmortem.scope import PostmortemScope
from ha_report.content.postmortem.timeline_steps import condensed
from ha_report.facts.all_facts import facts_following
from ha_report.facts.effects import FENCING_RESULTS, OUTAGES
from ha_report.facts.lasting_facts import facts_at_end
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_changes_and_jobs import change_facts
from ha_report.files.safe_regex import lazy_compile
from ha_report.incidents.story.model import FactStep
from ha_report.results.finding import Aspect
from ha_report.times import microseconds
from ha_report.translation import Phrase
from ha_report.wording.phrases import listed
from ha_report.wording.statements import describe_start

_INTERNAL_KINDS = (FactKind.DC, FactKind.BANNED, FactKind.DEVICE_TRIED, FactKind.UNSEEN)
_CLUSTER_TOOL = lazy_compile(r" sudo (?:crm|pcs|cibadmin|stonith_admin)")
_ADMIN_ACTION_KINDS = (FactKind.CHANGED, FactKind.STANDBY)
_CLUSTER_WIDE_KINDS = (
    FactKind.ABSENT,
    FactKind.SPLIT,
    FactKind.NO_QUORUM,
    FactKind.STANDBY,
    FactKind.MAINTENANCE,
    *FENCING_RESULTS,
)


def relevant_steps(scope: PostmortemScope, story: Sequence[FactStep]) -> list[FactStep]:
    """Return the steps on the incident's trigger, its facts, and other events of its services and nodes."""
    relevant_ids = {fact.id for fact in scope.facts}
    hidden = (*_INTERNAL_KINDS, FactKind.FENCING_REQUESTED) if scope.of_kind(*FENCING_RESULTS) else _INTERNAL_KINDS
    timed = [step for step in story if step.time_us and step.facts[0].kind not in hidden]
    shown = [step for step in timed if step.facts[0].how != COMMAND or _is_attempt_to_repair(scope, step.facts[0])]
    relevant_ids |= {fact.id for step in _trigger_steps(scope, shown) for fact in step.facts}
    relevant_ids |= _repair_fact_ids(scope)
    relevant_ids |= {step.facts[0].id for step in shown if step.facts[0].how == COMMAND}
    relevant_ids |= {fact_id for obstacle in scope.course.obstacles for fact_id in obstacle.facts}
    for failure in scope.of_kind(FactKind.FAILED):
        relevant_ids |= {fact.id for fact in facts_following(scope.data, failure, FactKind.CLEANED_UP)[:1]}
    id_of = attrgetter("id")
    chosen = [step for step in shown if relevant_ids.intersection(map(id_of, step.facts)) or _is_related(scope, step)]
    steps = [_reword_failed_retry(scope, step) for step in chosen if not _is_incomplete_rejoin(scope, step)]
    return sorted([*_missing_cause_steps(scope, steps), *condensed(scope, steps)], key=_time_of)


def _time_of(step: FactStep) -> int:
    return step.time_us or END_OF_TIME


def _is_attempt_to_repair(scope: PostmortemScope, command: Fact) -> bool:
    """Say whether a command ran during the incident on a node with a trouble.  The cluster's tools show in their effects."""
    if scope.incident is None or not scope.covers(command.time_us) or _CLUSTER_TOOL.search(str(command.detail)):
        return False
    is_in_time = order_of(command) <= scope.incident.span[1] + RECENT_COMMAND
    return is_in_time and any(fact.node == command.node for fact in scope.incident.troubles)


def _is_related(scope: PostmortemScope, step: FactStep) -> bool:
    """Return whether a step falls within the incident and is about its services or nodes."""
    return scope.covers(step.time_us) and any(_is_in_scope(scope, fact) for fact in step.facts)


def _missing_cause_steps(scope: PostmortemScope, steps: Sequence[FactStep]) -> list[FactStep]:
    """Return a step for each change that belongs to the cause and is in none of `steps`."""
    covered_ids = {fact.id for step in steps for fact in step.facts}
    missing = (fact for fact in scope.causing_changes if fact.id not in covered_ids)
    return [
        FactStep(fact.time_us, fact.kind.value, (fact,), describe_start(scope.data, [fact], None)) for fact in missing
    ]


def _reword_failed_retry(scope: PostmortemScope, step: FactStep) -> FactStep:
    """Reword a clean-up that was followed by another failure as a failed retry, so that it does not read as a repair."""
    cleaned = {fact.resource for fact in step.facts if fact.kind is FactKind.CLEANED_UP}
    failures = scope.of_kind(FactKind.FAILED) if cleaned else []
    later = (fact for fact in failures if fact.time_us and fact.span[1] > _time_of(step))
    names = sorted({fact.resource for fact in later if fact.resource and fact.resource in cleaned})
    text = Phrase("The cluster was allowed to retry {resources}, which failed again", resources=listed(names))
    if names:
        return step._replace(statement=step.statement._replace(text=text))
    return step


def _trigger_steps(scope: PostmortemScope, story: Sequence[FactStep]) -> list[FactStep]:
    """Return the last change that the explanation cites, a request that stopped a service, and standbys that keep it down."""
    cited_lines = {(line.file, line.line) for part in scope.parts(Aspect.CHANGED) for line in part.proof}
    onset_us = scope.onset_us or scope.end_us
    changes = [step for step in story if step.facts[0].kind in _ADMIN_ACTION_KINDS and _time_of(step) <= onset_us]
    triggers = [step for step in changes if any(not cited_lines.isdisjoint(fact.sources) for fact in step.facts)][-1:]
    is_shutdown = any(absence.how == "request" and absence.lasts for absence in scope.of_kind(FactKind.ABSENT))
    if not is_shutdown and any(outage.how == "request" for outage in scope.of_kind(FactKind.DOWN)[:1]):
        requests = (step for step in changes if step.facts[0].how in (*CONFIGURATION_KINDS, "request"))
        requests = (step for step in requests if _is_in_scope(scope, step.facts[0]))
        triggers += [step for step in requests if onset_us - _time_of(step) <= BRIEF_OUTAGE][-1:]
    if any(outage.lasts for outage in scope.of_kind(FactKind.DOWN)):
        standby_times = {fact.time_us for fact in facts_at_end(scope.data, FactKind.STANDBY)}
        triggers += [step for step in changes if step.time_us in standby_times]
    return triggers


def _is_incomplete_rejoin(scope: PostmortemScope, step: FactStep) -> bool:
    """Return whether a node's rejoin was incomplete: corosync can join while Pacemaker fails to start."""
    finding = scope.finding
    if step.kind != "back" or finding is None or finding.time is None or finding.resource or finding.claim.over_us:
        return False
    return finding.node == step.node and microseconds(finding.time) >= _time_of(step) - ROUNDING


def _repair_fact_ids(scope: PostmortemScope) -> set[str]:
    """Return the ids of the edits and package changes during an outage that then ended; a new ctime does not count."""
    end_us = max((fact.span[1] for fact in scope.of_kind(*OUTAGES) if not fact.lasts), default=0)
    return {
        fact.id
        for change, fact in change_facts(scope.data).items()
        if change.kind in NODE_KINDS
        and change.effect != CHANGED
        and scope.covers(change.time_us)
        and change.time_us <= end_us
    }


def _is_in_scope(scope: PostmortemScope, fact: Fact) -> bool:
    if fact.kind is FactKind.CHANGED and fact.how in NODE_KINDS:
        return False
    if fact.resource:
        return not scope.resources.isdisjoint(primitives_in(scope.data, fact.resource))
    return fact.kind is FactKind.CHANGED or fact.kind in _CLUSTER_WIDE_KINDS

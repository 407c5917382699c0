"""Finds the edits of the configuration that may be why a service is still down."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import name_and_parent_names
from ha_report.cluster.config.lookups import configurations
from ha_report.cluster.model.changes import ADDED, CONSTRAINT, DELETED, RESOURCE, SETTING, Change
from ha_report.cluster.model.core import has_name
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, CLOCK_SKEW, ONE_TRANSITION
from ha_report.common.safe_regex import lazy_compile
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import FactKind
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.history.changes.edits import configuration_edits, edit_around, members_around, names_in
from ha_report.history.changes.typed_edits import typed_additions
from ha_report.history.failure_onset import onset_of
from ha_report.history.operations.failed_and_healthy_periods import last_good_run
from ha_report.incidents.account.attribution import tied_changes
from ha_report.incidents.account.model import IncidentAccount
from ha_report.incidents.claim_subjects import explained_failures
from ha_report.incidents.client_services import family_of
from ha_report.incidents.resource_downtime import outage_periods
from ha_report.results.finding import Finding

_ADDRESS_OR_PATH = lazy_compile(r"/\w|\d+\.\d+\.\d+\.\d|[0-9a-f]*:[0-9a-f]*:")


def edits_behind_failures(
    data: ClusterData, account: IncidentAccount | None, failed: Sequence[Finding]
) -> Iterator[list[Change]]:
    """Yield the edits that may have caused the operations of the findings `failed` to fail, the likeliest first."""
    if not failed:
        return
    for seed in dict.fromkeys(_suspects_of_failures(data, account, failed)):
        yield edit_around(data, [seed])


def edits_behind_stop(
    data: ClusterData, account: IncidentAccount | None, down: Sequence[str], *, can_rehearse: bool
) -> Iterator[list[Change]]:
    """Yield the edits that may have made the scheduler stop the resources in `down`.

    If a rehearsal can show whether its undo helps, any edit just before the stop counts. Without any configuration, so
    does a new constraint on one of those resources.
    """
    seeds = [*_edits_among(data, _tied_changes(data, account))]
    stops_us = _stop_times(data, down)
    for change in reversed(configuration_edits(data)):
        stopped = [name for name in down if _is_just_after(stops_us[name], change)]
        is_worth_trying = can_rehearse or _is_only_lead(data, change, stopped)
        if stopped and is_worth_trying:
            seeds.append(change)
    return (edit_around(data, [seed]) for seed in dict.fromkeys(seeds))


def _is_only_lead(data: ClusterData, change: Change, stopped: Sequence[str]) -> bool:
    """Say whether `change` adds a constraint on a `stopped` resource, in files that have no configuration."""
    if (change.kind, change.effect) != (CONSTRAINT, ADDED) or any(configurations(data)):
        return False
    return any(not names_in(change).isdisjoint(name_and_parent_names(data, name)) for name in stopped)


def resources_affected_by(data: ClusterData, edit: Sequence[Change], down: Sequence[str]) -> list[str]:
    """Return those of the `down` resources that groups and constraints connect with `edit`.

    Without any configuration, they also are the ones that stopped just after it changed a group or a constraint.
    """
    families = {family_of(data, name) for change in edit for name in names_in(change)}
    connected = [name for name in down if family_of(data, name) in families]
    if connected or any(configurations(data)):
        return connected
    links = [change for change in edit if change.kind == CONSTRAINT or change.name == "members"]
    stops_us = _stop_times(data, down)
    return [name for name in down if any(_is_just_after(stops_us[name], change) for change in links)]


def _suspects_of_failures(
    data: ClusterData, account: IncidentAccount | None, failed: Sequence[Finding]
) -> Iterator[Change]:
    """Yield the changes that may have caused the `failed` operations.

    The addition of the failing resource is certain. Any other change must be tied to the failure. If the cause is
    known, the change must be its trigger, or must have deleted the resource that provided what is missing.
    """
    untried = [*_untried_edits(data, failed)]
    for change, resource in untried:
        if (change.kind, change.effect, change.subject) == (RESOURCE, ADDED, resource):
            yield change
    losses = [change for change, _ in untried if _takes_away(change)]
    facts = (fact_with_id(data, each) for finding in failed for each in finding.claim.reasoning.triggers)
    triggers = [change_of(data, fact) for fact in facts if fact.kind is FactKind.CHANGED]
    is_explained = all(finding.basis.names_cause for finding in failed)
    for change in (*_edits_among(data, [*reversed(triggers), *_tied_changes(data, account)]), *losses):
        if not _can_fail_operation(change):
            continue
        is_behind_cause = change in triggers or _deletes_provider(data, change, failed)
        if is_behind_cause or not is_explained:
            yield change


def _deletes_provider(data: ClusterData, change: Change, failed: Sequence[Finding]) -> bool:
    """Say whether the edit of `change` deleted a resource whose address or path is in the proof of a failure."""
    deleted = (each for each in edit_around(data, [change]) if (each.kind, each.effect) == (RESOURCE, DELETED))
    words = [*(each.before or "").split() for each in deleted]
    values = (word.partition("=")[2].strip("\"'") for word in words)
    provided = [value for value in values if _ADDRESS_OR_PATH.match(value)]
    lines = (line.text for finding in failed for line in finding.evidence)
    return any(has_name(line, value) for line in lines for value in provided)


def _untried_edits(data: ClusterData, failed: Sequence[Finding]) -> Iterator[tuple[Change, str]]:
    """Yield each change that names a `failed` resource or its parent just before it began to fail, with that resource.

    The latest comes first. A change with which the resource has started well is left out.
    """
    times = {each.resource: each.time_us for finding in failed for each in explained_failures(data, finding)}
    for resource, failed_us in times.items():
        if resource is None or failed_us is None:
            continue
        onset_us, run = onset_of(data, resource, failed_us), last_good_run(data, resource, None, None)
        for change in reversed(configuration_edits(data)):
            is_prompt = (change.since_us or change.time_us) - CLOCK_SKEW <= onset_us <= change.time_us + CAUSE_TO_EFFECT
            is_untried = run is None or run.begin_us < change.time_us
            names_resource = not names_in(change).isdisjoint(name_and_parent_names(data, resource))
            is_suspect = is_prompt and is_untried and names_resource  # a nearness in time alone proves nothing
            if is_suspect:
                yield change, resource


def _can_fail_operation(change: Change) -> bool:
    """Say whether `change` alters a resource.  One that only sends it to another node has just uncovered a fault."""
    if change.kind == CONSTRAINT:
        return change.effect != ADDED and change.name != "location"
    is_of_definition = change.name_text.startswith(("params ", "op ", "op_defaults ")) or change.name == "members"
    is_harmful_setting = is_of_definition and not change.raises_timeout
    return change.kind == RESOURCE or is_harmful_setting


def _takes_away(change: Change) -> bool:
    """Say whether `change` deletes an object, or removes or reorders the members of a group."""
    before, after = members_around(change)
    is_deletion = change.kind != SETTING and change.effect != ADDED
    return is_deletion or [name for name in after if name in before] != before


def _stop_times(data: ClusterData, names: Sequence[str]) -> dict[str, int | None]:
    """Return when the lasting outage of each resource in `names` began, if it had run before."""
    periods = ((name, period) for name in names for period in outage_periods(data).get(name, ()))
    begins_us = {name: period.begin_us for name, period in periods if period.has_run and period.end_us is None}
    return {name: begins_us.get(name) for name in names}


def _is_just_after(time_us: int | None, change: Change) -> bool:
    earliest_us = (change.since_us or change.time_us) - CLOCK_SKEW
    return time_us is not None and earliest_us <= time_us <= change.time_us + ONE_TRANSITION


def _tied_changes(data: ClusterData, account: IncidentAccount | None) -> list[Change]:
    changes: list[Change] = [*tied_changes(data, account)] if account else []
    return changes[::-1]


def _edits_among(data: ClusterData, changes: Sequence[Change]) -> Iterator[Change]:
    """Yield those of `changes` that edit the configuration.  A sudo command stands for what it has added."""
    for change in changes:
        typed = typed_additions(change)
        for edit in configuration_edits(data):
            if edit == change or edit in typed:
                yield edit

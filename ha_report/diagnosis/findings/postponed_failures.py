"""Chooses the failures that need no investigation while an output explains only some incidents."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, EFFECTS_APART
from ha_report.copies.replicated import replicated_resources
from ha_report.facts.fence_device_lapses import is_lapse_of_fence_device
from ha_report.facts.model import Fact
from ha_report.facts.of_failures import failed_facts, failure_ids
from ha_report.history.operations.model import Failure
from ha_report.history.remaining_effects import end_of_failures
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.client_services import family_of
from ha_report.incidents.model import Incident


def failures_apart_from(data: ClusterData, incidents: Sequence[Incident]) -> frozenset[str]:
    """Return the ids of the failures of other services that are too early or too late to explain some incidents."""
    current = (*incidents, *(each for each in incidents_of(data) if each.lasts))
    families = {family_of(data, fact.resource) for each in current for fact in each.facts if fact.resource}
    families |= {family_of(data, name) for name in replicated_resources(data)}  # a replica stays broken
    begin_us = min(each.span[0] for each in incidents)
    end_us = max(each.span[1] for each in incidents)

    def is_apart(failure: Failure, fact: Fact) -> bool:
        if failure.time_us is None or family_of(data, failure.resource) in families:
            return False
        if failure.is_fence_device and not is_lapse_of_fence_device(data, fact):
            return False  # any recovery may need it
        last_effect_us = min(fact.span[1] + CAUSE_TO_EFFECT, end_of_failures(data, [failure]) or END_OF_TIME)
        return last_effect_us < begin_us or failure.time_us > end_us + EFFECTS_APART

    return frozenset(fact.id for failure, fact in failed_facts(data).items() if is_apart(failure, fact))


def postpone(data: ClusterData, ids: frozenset[str]) -> None:
    """Tell the rules which failures the next diagnosis leaves uninvestigated."""
    _postponed(data).clear()
    _postponed(data).update(ids)


def are_postponed(data: ClusterData, failures: list[Failure]) -> bool:
    """Say whether the current diagnosis investigates none of the failures."""
    postponed = _postponed(data)
    return bool(postponed) and postponed.issuperset(failure_ids(data, failures))


@contextmanager
def passing_over(data: ClusterData, ids: frozenset[str]) -> Iterator[None]:
    """Tell the rules that run within this context which failures need no further claim."""
    _passed_over(data).update(ids)
    try:
        yield
    finally:
        _passed_over(data).clear()


def are_passed_over(data: ClusterData, failures: list[Failure]) -> bool:
    """Say whether the current rule need make no claim on the failures."""
    passed_over = _passed_over(data)
    return bool(passed_over) and passed_over.issuperset(failure_ids(data, failures))


@per_cluster
def _passed_over(_data: ClusterData) -> set[str]:
    return set()


@per_cluster
def _postponed(_data: ClusterData) -> set[str]:
    return set()

"""The audit leaves out the investigations that its problems do not need, and is the same as with them."""

from pathlib import Path
from unittest import mock

import pytest

from benchmarks import service_cluster
from ha_report.audit import planned_fixes
from ha_report.audit.audit import audit_of
from ha_report.cluster.cluster_data import ClusterData
from ha_report.diagnosis.findings import from_failures
from ha_report.facts.of_failures import failed_facts
from reports.audit.json_and_monitoring import as_json
from tests.support.all_cases import FIELD, sampled_cases
from tests.support.cluster_data import data_of

SERIES = [name for name in FIELD if name.split("/")[1] in ("busy", "night", "second-night", "whole")]


def audit_with_postponed(data: ClusterData, ids: frozenset[str]) -> str:
    with mock.patch.object(planned_fixes, "failures_apart_from", return_value=ids):
        return as_json(audit_of(data))


def test_only_the_failures_behind_a_ban_are_investigated(tmp_path: Path) -> None:
    banned = service_cluster.make("resources", 36, tmp_path / "bundle")
    with data_of(tmp_path / "bundle") as data:
        with mock.patch.object(from_failures, "group_by_cause", wraps=from_failures.group_by_cause) as spy:
            audit = as_json(audit_of(data))
        investigated = {each.trouble.failure.resource for call in spy.call_args_list for each in call.args[1]}

        assert set(banned) <= investigated < {failure.resource for failure in failed_facts(data)}
        assert audit == audit_with_postponed(data, frozenset())


def test_a_cause_among_the_postponed_failures_gets_a_whole_diagnosis(tmp_path: Path) -> None:
    service_cluster.make("resources", 6, tmp_path / "bundle")
    with data_of(tmp_path / "bundle") as data:
        every_failure = frozenset(fact.id for fact in failed_facts(data).values())
        assert audit_with_postponed(data, every_failure) == audit_with_postponed(data, frozenset())


@pytest.mark.bulk
@sampled_cases(SERIES)
def test_the_audit_is_the_same(case) -> None:
    assert as_json(audit_of(case.data)) == audit_with_postponed(case.data, frozenset())

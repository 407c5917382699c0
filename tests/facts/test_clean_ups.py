"""Pacemaker logs the same line when it erases a resource's records on request, and after the resource was deleted."""

import pytest

from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from tests.support.timed_logs import CONTROLLER, failed, line, logs, started

DELETED = "pacemaker-based[80]:  info: -- /cib/configuration/resources/primitive[@id='shop']"


@pytest.mark.parametrize(("changes", "clean_ups"), [([], 1), ([line(200, DELETED)], 0)])
def test_deleting_a_resource_is_no_clean_up(tmp_path, changes, clean_ups):
    erased = line(208, f"{CONTROLLER} Removing resource shop from executor for tengine")
    with logs(tmp_path, {"node01/messages": [*started(0), failed(100), *changes, erased]}) as data:
        assert len(facts_of(data, FactKind.CLEANED_UP)) == clean_ups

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


@pytest.mark.parametrize(
    ("section", "result", "nodes"),
    [
        ("//lrm_resource[@id='shop']", "ok (rc=0)", ["node02"]),
        ("//lrm_resource[@id='shop']", "Timer expired (rc=-62)", []),
        ("/lrm", "ok (rc=0)", []),  # the DC writes a node's records anew when it joins
    ],
)
def test_the_cib_of_pacemaker_1_0_shows_a_clean_up_on_another_node(tmp_path, section, result, nodes):
    deleted = (
        "cib: [90]: info: cib_process_request: Operation complete: op cib_delete for section"
        f" //node_state[@uname='node02']{section} (origin=node02/crmd/7, version=0.9.2): {result}"
    )
    with logs(tmp_path, {"ha-log": [*started(0), line(60, deleted)]}) as data:
        assert [fact.node for fact in facts_of(data, FactKind.CLEANED_UP)] == nodes

"""What logs prove when they lack a node's lines, reach further back than the others, or come without a status."""

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.history.last_state import is_node_up
from ha_report.history.operations.cron_and_timer_jobs import jobs_before
from ha_report.history.operations.folded_failures import failures
from ha_report.incidents.present_state import present_state
from tests.incidents.small_cluster import standby
from tests.support.timed_logs import CONTROLLER, failed, line, logs, started

SCHEDULER = "pacemaker-schedulerd[89]:  notice:"
STATUS = ["Cluster Summary:", "  * Current DC: NONE", "  * Last updated: Mon Nov 23 00:10:00 2026", "", "Node List:"]
UNJOINED = [
    *STATUS,
    "  * Node blue: UNCLEAN (offline)",
    "  * Node red: UNCLEAN (offline)",
    "",
    "Full List of Resources:",
    "  * Clone Set: shops [shop] (promotable):",
    "    * Stopped: [ blue red ]",
]


def working(second, node):
    return line(second, f"{CONTROLLER} State transition S_PENDING -> S_NOT_DC", node)


@pytest.mark.parametrize(("last_second", "is_down"), [(105, None), (200, True)])
def test_a_service_is_down_if_the_logs_go_on_without_its_planned_start(tmp_path, last_second, is_down):
    blue = [
        line(100, f"{CONTROLLER} Result of stop operation for shop on blue: ok", "blue"),
        line(101, f"{SCHEDULER} Actions: Start      shop     ( red )", "blue"),
        working(last_second, "blue"),
    ]
    red = [working(50, "red"), working(last_second, "red")]
    with logs(tmp_path, {"blue/messages": blue, "red/messages": red}) as data:
        assert present_state(data).is_down("shop") is is_down


def test_a_start_that_the_dc_confirms_counts_although_an_old_line_hides_the_hole_in_the_log(tmp_path):
    blue = [line(1000, f"{CONTROLLER} Action shop_start_0 (5) confirmed on red (rc=0)", "blue")]
    red = [
        line(10, "backup[4]: done", "red"),
        line(2000, "pacemakerd[8]: notice: Starting Pacemaker 2.1.5", "red"),
        working(2010, "red"),
    ]
    with logs(tmp_path, {"blue/messages": blue, "red/messages": red}) as data:
        assert [run.node for run in facts_of(data, FactKind.RAN)] == ["red"]


@pytest.mark.parametrize(("second", "count"), [(99, 0), (103, 1)])
def test_only_a_job_after_the_start_of_a_service_can_have_ended_it(tmp_path, second, count):
    job = line(second, "CRON[7]: (root) CMD (/usr/local/bin/tidy)")
    with logs(tmp_path, {"node01/messages": sorted([job, *started(100), failed(104)])}) as data:
        assert [len(jobs) for jobs in jobs_before(data, failures(data)[0])] == [count]


def test_the_scheduler_names_the_node_that_a_change_gives_by_its_id(tmp_path):
    lines = [*standby(100, "2"), line(100.5, f"{SCHEDULER} red is in standby mode", "blue")]
    with logs(tmp_path, {"messages": lines}) as data:
        assert [fact.node for fact in facts_of(data, FactKind.STANDBY)] == ["red"]


def test_a_node_without_any_log_is_down_if_its_crm_mon_found_no_cluster(tmp_path):
    refused = ["crm_mon: Connection to cluster failed: Connection refused"]
    with logs(tmp_path, {"blue/crm_mon.txt": UNJOINED, "red/crm_mon.txt": refused}) as data:
        assert is_node_up(data, "red") is False


def test_a_stopped_clone_in_the_status_of_a_node_that_has_not_joined_does_not_run(tmp_path):
    with logs(tmp_path, {"blue/crm_mon.txt": UNJOINED}) as data:
        assert {row.runs for row in data.resources} == {False}


def test_the_failure_of_an_unrelated_unit_is_no_cluster_message(tmp_path):
    red = [line(20, "systemd[1]: fans.service: Main process exited, code=exited, status=203/EXEC", "red")]
    files = {"blue/crm_mon.txt": UNJOINED, "blue/messages": started(10, "blue"), "red/messages": red}
    with logs(tmp_path, files) as data:
        assert "The logs have no cluster messages from red" in [finding.title for finding in findings_of(data)]


def test_the_start_of_pacemaker_does_not_end_the_wait_for_all_nodes(tmp_path):
    lines = [
        line(10, "corosync[5]: [VOTEQ ] Waiting for all cluster members. Current votes: 1 expected_votes: 2"),
        line(12, "pacemakerd[8]: notice: Starting Pacemaker 2.1.5"),
    ]
    with logs(tmp_path, {"node01/messages": lines}) as data:
        assert "waiting until it has seen all nodes" in findings_of(data)[0].title

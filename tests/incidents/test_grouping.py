"""What is an incident and what is planned work, on clusters that ran long before their logs begin."""

import json
import shlex

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import Operation
from ha_report.incidents.all_incidents import incidents_of
from tests.incidents.pacemaker_lines import idle, plan, result, said
from tests.support.timed_logs import line, logs, write

pytestmark = pytest.mark.bulk

DAY = 86400
STATUS = """Cluster Summary:
  * Current DC: blue (version 2.1.5) - partition with quorum
  * Last updated: Mon Nov 23 12:00:00 2026

Node List:
  * Online: [ blue red ]

Full List of Resources:"""


def failover(second):
    return [
        said(second, "Node red state is now lost"),
        said(second, "Cluster node red will be fenced: peer is no longer part of the cluster", "schedulerd"),
        plan(second, "Move shop ( red -> blue )"),
        said(second + 5, "Peer red was terminated (reboot) by blue on behalf of pacemaker-controld.9: OK"),
        result(second + 45, "start"),
    ]


def standby(second):
    diff = [
        "Diff: --- 0.3.0 2",
        "Diff: +++ 0.4.0 (null)",
        "+  /cib:  @epoch=4, @num_updates=0",
        """++ /cib/configuration/nodes/node[@id='7']:  <instance_attributes id="n7"/>""",
        '++      <nvpair id="n7-standby" name="standby" value="on"/>',
        "++    </instance_attributes>",
        "Completed cib_modify operation for section nodes: OK (rc=0, origin=blue/crm_attribute/4, version=0.4.0)",
    ]
    return [
        said(0, "Node blue state is now member | nodeid=7 previous=unknown"),
        *(said(second, text, "based") for text in diff),
        said(second, "Transition 3 aborted by instance_attributes.n7 'create': Configuration change"),
        plan(second, "Move shop ( blue -> red )"),
    ]


def run(*arguments):
    return CliRunner().invoke(main, [*map(str, arguments)], catch_exceptions=False).stdout


@pytest.fixture
def listed(tmp_path):
    return lambda *lines: json.loads(run("list", write(tmp_path, {"messages": lines}), "--format", "json"))


def test_the_schedulers_move_proves_that_a_service_ran_on_the_lost_node(listed):
    listing = listed(idle(0), *failover(600))
    [incident], [total] = listing["incidents"], listing["services"]
    assert incident["response"] == "fenced red, moved shop to blue"
    assert 40 <= total["seconds"]["least"] <= 45 <= total["seconds"]["most"]


@pytest.mark.parametrize("outcome", ["error", "not running"])
def test_a_failed_monitor_proves_that_a_service_ran(listed, outcome):
    [incident] = listed(result(60, "monitor", outcome), result(70, "stop"), result(80, "start"))["incidents"]
    assert incident["services"][0]["seconds"]["least"] == 20


def test_a_probe_does_not(listed):
    assert listed(result(60, "probe", "not running"), result(80, "start"))["incidents"] == []


def test_the_time_on_a_node_without_a_log_is_not_uptime(listed):
    lines = said(0, "Node red state is now member"), result(1, "start"), result(100, "stop"), result(900, "start")
    assert listed(*lines)["services"][0]["seconds"] == {"least": 0, "most": pytest.approx(800, abs=2)}


def test_a_stop_that_may_have_been_asked_for_counts_in_both_upper_bounds(listed):
    [total] = listed(result(0, "start"), result(100, "stop"), result(160, "start"))["services"]
    assert total["seconds"] == total["planned_seconds"] == {"least": 0, "most": 60}


def test_a_resource_was_not_down_before_it_was_added(listed):
    added = said(DAY, '++ /cib/configuration/resources:  <primitive id="shop" class="systemd" type="shop"/>', "based")
    listing = listed(idle(0), added, result(DAY + 1, "start", "error"), result(DAY + 50, "start"))
    assert listing["services"][0]["seconds"]["most"] == 50


def test_a_node_that_ran_a_service_between_two_fencings_was_lost_twice(listed):
    back = result(400, "stop"), said(401, "Action shop_start_0 (5) confirmed on red (rc=0)")
    incidents = listed(idle(0), *failover(100), *back, *failover(900))["incidents"]
    assert sum(each["response"].startswith("fenced red") for each in incidents) == 2


def test_the_fencings_of_a_status_are_separate_incidents(listed):
    entry = "  * reboot of red successful: delegate=blue, client=crmd.9, origin=blue, completed='2026-11-{} 08:00:00Z'"
    assert len(listed(STATUS, "", "Fencing History:", entry.format(20), entry.format(10))["incidents"]) == 2


def test_a_group_that_rests_behind_a_disabled_member_is_no_incident(listed):
    members = "    * disk\t(ocf:heartbeat:Dummy):\t Stopped (disabled)", "    * shop\t(ocf:heartbeat:Dummy):\t Stopped"
    assert listed(STATUS, "  * Resource Group: store:", *members)["incidents"] == []


@pytest.mark.parametrize(("last", "count"), [("rsyslogd: exiting on signal 15.", 0), ("systemd: Reloading.", 1)])
def test_a_reboot_is_orderly_if_systemd_stopped_the_logger(listed, last, count):
    texts = "systemd: Stopped target Timers.", last, "kernel: Linux version 5.14.0 (root@build) #1 SMP"
    reboot = (line(300 + 20 * number, text, "blue") for number, text in enumerate(texts))
    assert len(listed(idle(0), *reboot)["incidents"]) == count


def test_a_stop_of_the_whole_cluster_is_one_row_with_the_service_hit_hardest(listed):
    lines = []
    for node, name, second in ("blue", "shop", 100), ("red", "mail", 105):
        lines += [
            result(0, "start", name=name, node=node),
            line(second, "pacemakerd[8]:  notice: Shutting down Pacemaker", node),
            result(second + 1, "stop", name=name, node=node),
            line(second + 2, "pacemakerd[8]:  notice: Shutdown complete", node),
            line(180, "pacemakerd[8]:  notice: Starting Pacemaker 2.1.5", node),
            said(185, f"Node {node} state is now member", node=node),
            result(2 * second, "start", name=name, node=node),
        ]
    listing = listed(*sorted(lines))
    [work] = listing["planned"]
    assert (listing["incidents"], work["title"]) == ([], "The cluster was stopped on blue and red")
    assert [each["service"] for each in work["services"]] == ["mail", "shop"]


def test_a_late_stop_belongs_to_the_change_that_aborted_the_transition(listed):
    listing = listed(*standby(100), result(300, "stop"), result(302, "start", node="red"))
    [work] = listing["planned"]
    assert (listing["incidents"], work["response"]) == ([], "moved shop to red")
    assert "put blue in standby" in work["title"]


def test_a_late_stop_belongs_to_the_failure_that_aborted_the_transition(listed):
    [incident] = listed(
        result(100, "monitor", "error", "disk"),
        said(100, "Transition 3 aborted by operation disk_monitor_10000 'create' on blue: Change in recurring result"),
        plan(100, "Restart shop ( blue )"),
        result(101, "stop", name="disk"),
        result(102, "start", name="disk"),
        result(200, "stop"),
        result(210, "start"),
    )["incidents"]
    # The files leave open which outage was longer, so the service that failed comes first.
    assert [each["service"] for each in incident["services"]] == ["disk", "shop"]


def test_a_move_whose_stop_fails_keeps_its_request_and_begins_with_the_stop(tmp_path):
    lines = [
        *standby(100),
        said(219, "Requesting fencing (reboot) of node blue", node="red"),
        result(220, "stop", "error"),
        said(225, "Peer blue was terminated (reboot) by red on behalf of pacemaker-controld.9: OK", node="red"),
        result(230, "start", node="red"),
    ]
    with logs(tmp_path, {"messages": lines}) as data:
        [incident] = incidents_of(data)
    assert (incident.request.kind, incident.troubles[0].operation) == (FactKind.STANDBY, Operation.STOP)
    assert [outage.service for outage in incident.outages] == ["shop"]


@pytest.mark.parametrize("length", [DAY - 60, DAY + 60])
def test_the_table_has_the_availability_of_any_period(listed, tmp_path, length):
    assert listed(idle(0), *failover(600), idle(length))["services"][0]["availability"]["most"] < 100
    assert "%" in run("list", tmp_path)


@pytest.mark.parametrize(
    ("lines", "expected"), [(failover(600), "red crashed, froze"), ([result(9, "start")], "recorded no failure")]
)
def test_the_list_ends_with_a_command_that_works(tmp_path, lines, expected):
    folder = write(tmp_path / "last week", {"messages": [idle(0), *lines]})
    program, *arguments = shlex.split(run("list", folder, "--from", "2026-11-22 00:00").splitlines()[-1])
    assert (program, arguments[2]) == ("ha-report", "--from=2026-11-22 00:00")
    assert expected in run(*arguments)


@pytest.mark.parametrize("language", ["en", "ja"])
def test_a_narrow_terminal_breaks_no_name(tmp_path, monkeypatch, language):
    monkeypatch.setattr("ha_report.commands.screen.terminal_width", lambda: 40)
    monkeypatch.setenv("COLUMNS", "40")
    node = "blue-" + "0123456789" * 5
    write(tmp_path, {"messages": [result(9, "start", "error", node=node)]})
    assert node in run("list", tmp_path, "--lang", language)

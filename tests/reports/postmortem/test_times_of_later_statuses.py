"""A status shows that a node is offline or in standby, but not since when."""

import re

import pytest

from reports.html.page import render
from tests.reports.postmortem.shop_cluster import bundle, logged, operation
from tests.reports.postmortem.web_cluster import report_of
from tests.support.outputs import wide_list
from tests.support.timed_logs import write

HINDRANCE = "Also blocking: node02 was still out of the cluster"
FAILURE = [
    "Migration Summary:",
    "* Node node01:",
    "   shop: migration-threshold=1 fail-count=1 last-failure='Mon Nov 23 00:16:40 2026'",
    "Failed Resource Actions:",
    "* shop_monitor_10000 on node01 'not running' (7): call=9, status=complete, last-rc-change='Mon Nov 23 00:16:40 2026'",
]
BOTH_ONLINE = ["Online: [ node01 node02 ]"]
ONE_OFFLINE = ["Online: [ node01 ]", "OFFLINE: [ node02 ]"]


def status(time, nodes, state="Started node01"):
    return [
        f"Last updated: Mon Nov 23 {time} 2026",
        "Current DC: node01 (version 2.0.1) - partition with quorum",
        "2 nodes configured",
        *nodes,
        f" shop\t(ocf::heartbeat:Dummy):\t{state}",
    ]


AFTER_FAILURE = {"after.txt": [*status("00:20:00", ONE_OFFLINE, "Stopped"), *FAILURE]}


def test_a_node_that_only_a_later_status_shows_offline_is_not_said_to_have_been_out(tmp_path):
    text = wide_list(write(tmp_path, AFTER_FAILURE))
    assert "shop failed its monitor on node01" in text
    assert "out of the cluster" not in text


def test_a_node_that_an_earlier_status_shows_offline_was_still_out(tmp_path):
    assert HINDRANCE in wide_list(write(tmp_path, {"before.txt": status("00:10:00", ONE_OFFLINE), **AFTER_FAILURE}))


def test_a_node_was_still_out_if_the_log_up_to_the_status_shows_no_departure(tmp_path):
    log = [
        logged(1, "State transition S_INTEGRATION -> S_IDLE"),
        *operation(10, "start", "node01"),
        operation(999, "monitor", "node01", "not running")[1],
        *operation(1001, "stop", "node01"),
        logged(1200, "State transition S_TRANSITION_ENGINE -> S_IDLE"),
    ]
    log = [text.replace(" node02 ", " node01 ") for text in log]
    assert HINDRANCE in wide_list(write(tmp_path, {"messages": log, **AFTER_FAILURE}))


@pytest.mark.parametrize(("last_change", "is_named"), [("00:05:00", True), ("00:18:00", False)])
def test_a_standby_in_a_later_status_is_named_unless_the_last_change_followed_the_failure(
    tmp_path, last_change, is_named
):
    updated, *rest = status("00:20:00", ["Node node02: standby", "Online: [ node01 ]"], "Stopped")
    changed = f"Last change: Mon Nov 23 {last_change} 2026 by root via cibadmin on node01"
    text = wide_list(write(tmp_path, {"after.txt": [updated, changed, *rest, *FAILURE]}))
    assert ("Also blocking: node02 was in standby" in text) is is_named


def stop_between_statuses(folder, failures=()):
    session = [
        "[root@node01 ~]# pcs status",
        *status("00:10:30", BOTH_ONLINE),
        *failures,
        "[root@node01 ~]# pcs cluster stop node02",
        "[root@node01 ~]# pcs status",
        *status("00:20:00", ONE_OFFLINE),
    ]
    return write(folder, {"session.txt": session})


def logged_stop(folder):
    stop = logged(400, "Scheduling shutdown of node node02", "schedulerd"), logged(402, "Node node02 state is now lost")
    return bundle(folder, *(text.replace(" node02 pacemaker", " node01 pacemaker") for text in stop))


def test_a_shutdown_between_two_statuses_is_listed_with_both_times(tmp_path):
    text = wide_list(stop_between_statuses(tmp_path))
    assert "between 2026-11-23 00:10:30 and 2026-11-23 00:20:00 node02 left the cluster cleanly" in text


def test_a_logged_shutdown_is_listed_with_one_time(tmp_path):
    assert "\n2026-11-23 00:06:42 node02 left the cluster cleanly" in wide_list(logged_stop(tmp_path))


def planned_work_on_page(folder):
    [row] = re.findall(r'<p class="planned-work">(.*?)</p>', render(report_of(folder)), re.DOTALL)
    return re.sub(r"<.*?>", "", row)


def test_the_page_gives_both_times_only_for_the_shutdown_between_two_statuses(tmp_path):
    earlier = [  # the page has an overview only if there are several incidents
        "Failed Resource Actions:",
        FAILURE[-1].replace("00:16:40", "00:01:00").replace("node01", "node02"),
        FAILURE[-1].replace("00:16:40", "00:08:00"),
    ]
    between = planned_work_on_page(stop_between_statuses(tmp_path / "session", earlier))
    assert between == "00:10–00:20 node02 left the cluster cleanly"
    exact = planned_work_on_page(logged_stop(tmp_path / "log"))
    assert exact == "00:06 node02 left the cluster cleanly"

"""An outage that a monitor finds may have begun when the last good monitor did."""

import pytest

from ha_report.common.times import TimeWord
from tests.reports.postmortem.web_cluster import CONFIGURATION, line, report_of, result

STARTED = result("00:00", "start", "node01")
FAILED = result("10:00", "monitor", "node01", "error")
RESTARTED = result("10:01", "stop", "node01"), result("10:02", "start", "node01")


@pytest.fixture
def course(tmp_path):
    def read(lines, configuration=CONFIGURATION):
        (tmp_path / "messages").write_text("".join(lines))
        (tmp_path / "crm_configure.txt").write_text(configuration)
        return report_of(tmp_path).main_incident.course

    return read


def onset(course):
    return tuple(map(TimeWord, course.begin))


def test_the_time_that_the_failed_monitor_took_counts_as_downtime(course, tmp_path):
    (tmp_path / "crm_mon.txt").write_text(
        "Cluster Summary:\n  * Last updated: Mon Nov 23 02:15:00 2026\n\nNode List:\n  * Online: [ node01 node02 ]\n\n"
        "Full List of Resources:\n  * web\t(ocf:heartbeat:Dummy):\t Started node01\n\nFailed Resource Actions:\n"
        "  * web_monitor_10000 on node01 'error' (1): call=7, status='complete',"
        " last-rc-change='Mon Nov 23 02:10:00 2026', queued=0ms, exec=18000ms\n"
    )
    found = course([STARTED, FAILED, *RESTARTED])
    assert onset(found) == ("02:09:32", "02:10:00")


def test_a_monitor_that_was_slow_when_it_succeeded_is_taken_to_be_slow(course):
    request = line("00:01", "node01", "Initiating monitor operation web_monitor_10000 locally on node01")
    found = course([STARTED, request, result("00:09", "monitor", "node01"), FAILED, *RESTARTED])
    assert onset(found) == ("02:09:34", "02:10:00")


def test_a_timeout_counts_although_the_result_calls_it_an_error(course):
    ended = "web monitor (call 7, PID 44) could not be executed: Timed Out (execution time 40.001s)"
    lines = [STARTED, line("10:00", "node01", ended, "execd"), FAILED, *RESTARTED]
    found = course(lines, CONFIGURATION.replace("interval=10s", "interval=10s timeout=40s"))
    assert onset(found) == ("02:09:09", "02:10:00")

"""Rows, times and totals that `list`, `lines` and `why` once got wrong."""

import csv
import json
import re

import pytest

from tests.faults.inputs import output_of

pytestmark = pytest.mark.bulk


def incidents_in(*arguments):
    return re.findall(r"(?m)^\d+ +\S.*", output_of("list", *arguments))


def test_an_orderly_reboot_before_the_cluster_started_is_no_crash(given):
    given("list-clean-reboot-called-silent")
    assert "without a shutdown" not in output_of("list", "in")


def test_a_resource_that_was_disabled_earlier_is_no_incident(given):
    given("list-disabled-is-incident")
    assert incidents_in("in") == []


def test_a_resource_is_not_down_before_it_was_created(given):
    given("list-down-before-created")
    assert not re.search(r"(?m)^db .* to [\d.]+ (h|d|days?) ", output_of("list", "in"))


def test_fencings_that_are_weeks_apart_are_separate_incidents(given):
    given("list-fence-history-merged")
    assert [row.split()[1] for row in incidents_in("in")] == ["2025-02-01", "2025-02-20", "2025-03-10"]


def test_an_incident_begins_at_the_loss_of_a_node_and_not_at_its_earlier_shutdown(given):
    given("list-planned-stop-joins-next-loss")
    rows = incidents_in("in")
    assert [row.split()[2][:5] for row in rows] == ["10:05", "10:20", "10:35"]
    assert not any("moved it to alpha" in row for row in rows)


def test_three_fencings_of_a_node_are_three_incidents_although_its_joining_is_not_logged(given):
    given("list-repeated-fencing-merged")
    assert ["fenced alpha" in row for row in incidents_in("in")] == [True] * 3


def test_a_node_in_standby_is_called_by_its_name_and_not_by_its_id(given):
    given("list-standby-node-id")
    assert re.search("put beta in|beta was put", output_of("list", "in"))


@pytest.mark.parametrize(
    ("name", "source", "seconds"),
    [("list-logs-only-failover-100", "in", 45), ("survivor-log-full-availability", "journal.log", 65)],
)
def test_a_failover_that_only_the_survivor_logged_has_a_downtime(given, name, source, seconds):
    given(name)
    services = json.loads(output_of("list", "--format", "json", source))["services"]
    bounds = [(service["seconds"] or {}).get("most") for service in services]
    assert any(most is None or most >= seconds for most in bounds), bounds


@pytest.mark.sweeps
def test_a_service_that_never_started_is_not_available_most_of_the_time(given):
    given("busy/05-four-at-once-and-whole-period")
    rows = csv.DictReader(output_of("list", "--format", "csv", "in").splitlines())
    [total] = [row for row in rows if (row["kind"], row["service"]) == ("total", "svc_erp_app")]
    assert float(total["availability_most"] or 0) <= 50


def test_a_time_just_before_summer_time_begins_is_shown_and_found_as_it_was_logged(given):
    given("summer-time-shown-an-hour-off")
    assert "01:55:11" in incidents_in("--timezone", "Europe/Berlin", "in.tar.xz")[0]
    assert "node01" in output_of("show", "--incident", "2026-03-29 01:55", "in.tar.xz")


def test_a_crash_is_no_planned_work_if_the_system_log_has_only_whole_seconds(given):
    given("whole-second-syslog-crash-is-planned")
    listed = output_of("list", "in.tar.xz")
    assert re.search("g_shop.*fenced node01", listed)
    assert not re.search("g_shop.*in standby", listed)


def test_the_line_of_a_failed_monitor_has_the_mark_of_trouble(given):
    given("lines-failed-monitor-not-trouble")
    assert re.search("(?m)^!.*not running", output_of("lines", "--unusual", "in"))


def test_a_blocked_start_is_no_move():
    assert not re.search("13:52:52.*started on node01", output_of("why", "sample:morning", "shop", "--moves"))


def test_why_explains_an_outage_and_not_the_moment_at_which_it_ended():
    assert "cli-ban" in output_of("why", "--incident", "2", "sample:morning", "shop")

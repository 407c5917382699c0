"""What the last status does not show: a unit that failed to start, fail counts, and a past restart."""

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.views.build_report import build_report
from tests.support.cluster_data import errors
from tests.support.excerpts import line, row, start, status, stop

UNIT = """# ha-report: units
Type=forking
ExecStart={ path=/etc/init.d/shop ; argv[]=/etc/init.d/shop start ; ignore_errors=no ; pid=5 ; code=exited ; status=5 }
Id=shop.service
SubState=exited
"""
ERROR = "cannot open the catalogue"
FAILED = (
    "\nFailed Resource Actions:\n* web_start_0 on red 'unknown error' (1): call=5, status=complete, exitreason=''\n"
)
COUNTS = "\nMigration Summary:\n* Node red:\n   web: migration-threshold=3 fail-count=2\n"


def state_lines(data):
    return [part.full_text for part in build_report(data, findings_of(data), version="0").state_lines]


def unit_start(second, message):
    starting = line(second - 1, "red", "systemd", "Starting shop.service - Shop...")
    return starting, line(second - 1, "red", "shop", message), start(second)


def disabled_for_a_moment(second):
    path = "/cib/configuration/resources/primitive[@id='web']/meta_attributes[@id='web-meta_attributes']"
    change = f"info: +  {path}/nvpair[@id='web-meta_attributes-target-role']:  @value="
    yield line(second - 1, "red", "pacemaker-based", f"{change}Stopped")
    yield stop(second)
    yield line(second + 2, "red", "pacemaker-based", f"{change}Started")


def started_twice(read, first_message=ERROR, unit=UNIT):
    files = {"red/crm_mon.txt": status(row("web", "Started red", "systemd:shop"), second=50), "red/units.txt": unit}
    moved = start(0, node="blue"), stop(10, node="blue")
    return read(*moved, *unit_start(15, first_message), *disabled_for_a_moment(30), *unit_start(35, ERROR), files=files)


@pytest.mark.parametrize(("first_message", "since"), [(ERROR, ":10"), ("ready", ":30 (including a planned stop)")])
def test_a_unit_that_failed_to_start_is_down_since_it_last_really_ran(read, first_message, since):
    data = started_twice(read, first_message)
    assert state_lines(data)[0].startswith("Down now: web")
    assert state_lines(data)[0].endswith(since)
    [finding] = errors(findings_of(data))
    assert ERROR in finding.cause


@pytest.mark.parametrize(
    "change", [("forking", "oneshot"), ("status=5", "status=0"), ("State=exited", "State=running"), ("=no", "=yes")]
)
def test_a_unit_that_needs_no_process_or_has_one_is_not_down(read, change):
    assert state_lines(started_twice(read, unit=UNIT.replace(*change)))[0].startswith("Nothing is down")


@pytest.mark.parametrize(("second", "failures", "counts"), [(30, FAILED, ["2"]), (30, "", []), (3000, FAILED, [])])
def test_fail_counts_come_from_the_same_collection_while_failures_are_listed(read, second, failures, counts):
    files = {
        "crm_mon.txt": status(row("web", "Stopped"), second=0) + COUNTS + FAILED,
        "pcs_status.txt": status(row("web", "Stopped"), second=second) + failures,
    }
    assert [count.value for count in read(files=files).fail_counts] == counts


def test_a_restart_by_target_role_is_an_interruption_on_request(read):
    files = {"crm_mon.txt": status(row("web", "Started red"), second=30, nodes="Online: [ red ]")}
    data = read(start(0), *disabled_for_a_moment(10), start(15), files=files)
    assert any(line.startswith("Interrupted on request: web") for line in state_lines(data))

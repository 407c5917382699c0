"""Events are found by kind, node and resource, in order of time and without the repeats of other files."""

from copy import copy

import pytest

from ha_report.cluster.event_lookups import distinct_events, events_about, events_of, written_by
from ha_report.cluster.model.core import base_name
from tests.reports.sample_data import START, cluster_data
from tests.support.excerpts import line, lost, scheduler, seconds, start, stop

SECOND = 1_000_000


def times(events):
    return [seconds(event.time_us) for event in events]


def attribute(second, node, name):
    return line(second, node, "pacemaker-attrd", f"notice: Setting {name}[{node}]: (unset) -> 1")


def test_two_incidents_with_the_same_content_do_not_share_what_was_looked_up():
    first, second = cluster_data(), cluster_data()
    assert events_of(first, "quorum") is events_of(first, "quorum")
    assert events_of(first, "quorum") is not events_of(second, "quorum")
    assert copy(first).cache == {} != first.cache


def test_events_of_several_kinds_are_in_order_of_time(read):
    found = events_of(read(start(0), lost(10, "blue"), stop(20), lost(30, "green")), "node-state", "operation-result")
    assert times(found) == [0, 10, 20, 30]


def test_events_about_several_resources_are_in_order_of_time(read):
    log = read(start(0), start(5, "db"), start(7, "ip"), scheduler(10, "Resource web cannot run anywhere"), stop(20))
    assert times(events_about(log, ["web", "db"], "operation-result", "cannot-run")) == [0, 5, 10, 20]


def test_what_a_node_wrote_includes_its_changes_of_attributes(read):
    log = read(start(0), start(5, "db", "blue"), attribute(10, "red", "pingd"))
    assert times(written_by(log, "red")) == [0, 10]


def test_two_attributes_that_get_the_same_value_at_once_are_two_events(read):
    log = read(attribute(0, "red", "pingd"), attribute(0, "red", "ready"), attribute(0, "red", "ready"))
    assert [event.reason for event in distinct_events(log.event_rows)] == ["pingd", "ready"]


@pytest.mark.parametrize(
    ("detail", "syslog", "files"),
    [
        ({}, {}, ["pacemaker.log"]),
        ({}, {"reason": None}, ["pacemaker.log"]),
        ({}, {"call": None}, ["pacemaker.log"]),
        ({"call": None}, {}, ["pacemaker.log"]),
        ({}, {"time_us": START.time_us - SECOND}, ["pacemaker.log"]),
        ({}, {"time_us": START.time_us + SECOND}, ["pacemaker.log"]),
        ({}, {"time_us": START.time_us - 2 * SECOND}, ["syslog", "pacemaker.log"]),
        ({}, {"time_us": START.time_us + 2 * SECOND}, ["pacemaker.log", "syslog"]),
        ({}, {"call": 7}, ["pacemaker.log", "syslog"]),
    ],
)
def test_the_detail_log_stands_for_syslog_unless_call_or_time_differ(detail, syslog, files):
    events = [START._replace(file="syslog", **syslog), START._replace(file="pacemaker.log", **detail)]
    assert [event.file for event in distinct_events(events)] == files


@pytest.mark.parametrize(("name", "base"), [("db:0", "db"), ("db:12", "db"), ("db:main", "db:main"), ("42", "42")])
def test_only_a_number_after_a_colon_is_that_of_an_instance(name, base):
    assert base_name(name) == base

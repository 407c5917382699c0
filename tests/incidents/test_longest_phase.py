"""The JSON says which phase of an outage was the longest."""

from ha_report.common.times import SECOND
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.course import course_of, with_trigger
from ha_report.incidents.course_model import PhaseKind
from tests.incidents.small_cluster import cluster, recovery
from tests.support.all_cases import Diagnosed, each_case
from tests.support.cluster_data import data_of
from tests.support.paths import ROOT
from tests.support.timed_logs import at


def report_of(path):
    with data_of(path) as data:
        return Diagnosed(path, data).report


def test_a_hung_stop_after_a_failed_monitor_is_downtime():
    report = report_of(ROOT / "tests/data/services/full-spool-hung-stop.tar.xz")
    assert report.main_incident.course.longest is PhaseKind.STOPPING


def test_a_trigger_just_before_the_failed_check_shows_that_detection_was_quick(tmp_path):
    with cluster(tmp_path, *recovery(600)) as data:
        [incident] = incidents_of(data)
        course = course_of(data, incident)
        dated = with_trigger(data, incident, course, at(600) - SECOND // 2)
        assert with_trigger(data, incident, course, at(500)) == course
    assert (course.longest, dated.longest) == (None, PhaseKind.STOPPING)
    assert dated.phases == course.phases


def test_a_crash_leads_over_an_unexplained_failure_from_before_the_logs():
    report = report_of(ROOT / "tests/data/machines/kernel-panic")
    assert report.headline.sentence.startswith("node2 went silent")
    # Its longest outage began with that failure, so the logs show the phases only of the other.
    assert PhaseKind.FENCING in dict(report.main_incident.other_courses[0].phases)


@each_case(["field/live/fence-wrong-password", "field/live/fence-device-stopped"])
def test_a_service_on_an_unfenced_node_waits_for_fencing(case):
    assert case.report.main_incident.course.longest is PhaseKind.FENCING

"""The picture says how long an outage was, what took the time, and whether it is over."""

from ha_report.history.time_bounds import Bounds
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.course import with_trigger
from ha_report.incidents.course_model import PhaseKind
from ha_report.times import SECOND
from reports.html.account_picture import has_only_circumstances, picture_of
from reports.html.outage_bar import notes_on_time, outage_bar
from reports.incident_list.entry_texts import phase_texts
from tests.support.all_cases import Diagnosed, each_case
from tests.support.cluster_data import data_of
from tests.support.paths import ROOT


def report_of(path):
    with data_of(path) as data:
        return Diagnosed(path, data).report


def picture(report):
    return picture_of(report, report.main_incident, report.headline)


def longest(bar):
    [phase] = (phase for phase in bar.phases if phase.is_longest)
    assert phase.width == max(other.width for other in bar.phases)
    return phase


def test_a_hung_stop_after_a_failed_monitor_is_downtime():
    bar = picture(report_of(ROOT / "tests/data/services/full-spool-hung-stop.tar.xz")).bar
    assert (bar.downtime, longest(bar).text) == ("22 s to 31 s", "12 s spent stopping")
    assert longest(bar).is_surely_longest


def test_a_trigger_after_the_last_good_check_dates_the_failure_in_every_output():
    path = ROOT / "tests/data/services/full-spool-hung-stop.tar.xz"
    with data_of(path) as data:
        entry = Diagnosed(path, data).report.main_incident
        incident, checked_us = incidents_of(data)[entry.number - 1], entry.course.begin.earliest_us
        dated = with_trigger(data, incident, entry.course, checked_us + 4 * SECOND)
        assert with_trigger(data, incident, entry.course, checked_us - SECOND) == entry.course
    detection = outage_bar(entry._replace(course=dated)).phases[0]
    assert detection.text == phase_texts(dated)[0] == "at most 6 s until it was noticed (2 s after the trigger)"
    assert detection.width < outage_bar(entry).phases[0].width
    assert dated.phases == entry.course.phases


def test_a_crash_leads_over_an_unexplained_failure_from_before_the_logs():
    report = report_of(ROOT / "tests/data/machines/kernel-panic")
    assert report.headline.headline.startswith("node2 went silent")
    bar = picture(report).bar
    assert [phase.kind for phase in bar.phases][-3:] == ["detection", "fencing", "starting"]
    assert (longest(bar).kind, bar.state) == ("fencing", "down")


@each_case(["field/live/fence-wrong-password", "field/live/fence-device-stopped"])
def test_a_service_on_an_unfenced_node_waits_for_fencing_but_is_not_called_down(case):
    bar = picture(case.report).bar
    assert (longest(bar).kind, bar.state) == ("fencing", "unknown")
    assert longest(bar).text.startswith("at most")


@each_case(["field/live/flapping-failure-timeout"])
def test_repeated_failures_have_phases_and_are_not_over(case):
    bar = picture(case.report).bar
    assert (longest(bar).kind, bar.state, bar.is_partial) == ("detection", "recurs", True)


@each_case(["field/live/cli-ban-then-node-dies"])
def test_a_past_wait_for_a_node_is_explained_before_lesser_delays(case):
    entry = case.report.main_incident
    lesser = entry.account[0].statement
    course = entry.course._replace(longest=PhaseKind.NOWHERE_TO_RUN, reasons=(lesser, *entry.course.obstacles))
    notes = dict(notes_on_time(entry._replace(course=course, so_far=None)))
    assert "cli-ban" in notes["Why so long"]
    assert notes["Further delay"] == lesser.sentence
    assert "Why so long" not in dict(notes_on_time(entry._replace(course=course, so_far=Bounds(SECOND, SECOND))))


@each_case(["field/live/order-on-stopped"])
def test_an_outage_that_is_the_fault_has_one_box(case):
    assert [box.link.label for box in picture(case.report).boxes].count("app down") == 1


@each_case(["field/live/hostname-changed"])
def test_an_incident_without_downtime_says_so(case):
    assert picture(case.report).shows_no_outage


@each_case(["field/live/flapping-failure-timeout", "field/services/gunicorn-new-variable"])
def test_clues_are_called_possibly_unrelated_only_without_a_cause(case):
    assert has_only_circumstances(case.report.headline) == ("flapping" in case.name)

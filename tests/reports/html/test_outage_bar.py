"""The bar shows what took the time in an outage, and repeats no figure of the answer."""

from ha_report import demo
from ha_report.common.times import SECOND
from ha_report.history.time_bounds import Bounds
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.course import with_trigger
from ha_report.incidents.course_model import PhaseKind
from reports.html.outage_bar import outage_bar
from reports.incident_list.entry_texts import phase_texts
from tests.support.all_cases import Diagnosed, each_case
from tests.support.cluster_data import data_of
from tests.support.paths import ROOT


def report_of(path):
    with data_of(path) as data:
        return Diagnosed(path, data).report


def bar_of(report):
    return outage_bar(report.main_incident, report.answer)


def longest(bar):
    [phase] = (phase for phase in bar.phases if phase.is_longest)
    assert phase.width == max(other.width for other in bar.phases)
    return phase


def test_a_hung_stop_after_a_failed_monitor_is_downtime():
    report = report_of(ROOT / "tests/data/services/full-spool-hung-stop.tar.xz")
    assert longest(bar_of(report)).text == "12 s spent stopping"


def test_a_trigger_after_the_last_good_check_dates_the_failure_in_every_output():
    path = ROOT / "tests/data/services/full-spool-hung-stop.tar.xz"
    with data_of(path) as data:
        report = Diagnosed(path, data).report
        entry = report.main_incident
        incident, checked_us = incidents_of(data)[entry.number - 1], entry.course.begin.earliest_us
        dated = with_trigger(data, incident, entry.course, checked_us + 4 * SECOND)
        assert with_trigger(data, incident, entry.course, checked_us - SECOND) == entry.course
    detection = outage_bar(entry._replace(course=dated), report.answer).phases[0]
    assert detection.text == phase_texts(dated)[0] == "at most 6 s until it was noticed (2 s after the trigger)"
    assert detection.width < bar_of(report).phases[0].width
    assert dated.phases == entry.course.phases


def test_a_crash_leads_over_an_unexplained_failure_from_before_the_logs():
    report = report_of(ROOT / "tests/data/machines/kernel-panic")
    assert report.headline.sentence.startswith("node2 went silent")
    # Its longest outage began with that failure, so the logs show the phases only of the other.
    assert PhaseKind.FENCING in dict(report.main_incident.other_courses[0].phases)


@each_case(["field/live/fence-wrong-password", "field/live/fence-device-stopped"])
def test_a_service_on_an_unfenced_node_waits_for_fencing_but_is_not_called_down(case):
    bar = bar_of(case.report)
    assert (case.report.main_incident.state, bar.is_open_ended) == ("unknown", True)
    assert bar.longest_phase.startswith("at most")
    assert bar.longest_phase.endswith("waiting for fencing")


@each_case(["field/live/flapping-failure-timeout"])
def test_the_bar_of_repeated_failures_says_that_it_shows_only_a_part(case):
    bar = bar_of(case.report)
    assert bar.is_partial
    assert longest(bar).text.endswith("until it was noticed")


@each_case(["field/live/cli-ban-then-node-dies"])
def test_an_outage_that_lasts_has_its_length_so_far(case):
    assert bar_of(case.report).downtime.endswith("so far")


def test_the_bar_leaves_the_figures_to_the_answer_where_that_has_them():
    report = report_of(demo.path("morning"))
    assert (bar_of(report).downtime, bar_of(report).longest_phase) == (None, None)
    alone = outage_bar(report.main_incident, report.answer._replace(state_lines=(), longest_phase=None))
    assert any(alone.downtime in line.full_text for line in report.state_lines)
    assert any(alone.longest_phase in text for _, text in report.answer.notes)


@each_case(["field/live/cli-ban-then-node-dies"])
def test_unexplained_time_keeps_its_share_of_the_bar_and_gets_no_label(case):
    entry = case.report.main_incident
    lengths_us = 10 * SECOND, 30 * SECOND
    fencing, unknown = (Bounds(length_us, length_us) for length_us in lengths_us)
    phases = (PhaseKind.FENCING, fencing), (PhaseKind.UNKNOWN, unknown)
    course = entry.course._replace(phases=phases, weights_us=lengths_us, longest=PhaseKind.UNKNOWN)
    bar = outage_bar(entry._replace(course=course), case.report.answer)
    assert [(phase.text, phase.width) for phase in bar.phases] == [("10 s waiting for fencing", 25), (None, 75)]
    assert bar.longest_phase is None


@each_case(["field/live/hostname-changed"])
def test_an_incident_without_downtime_has_no_bar(case):
    assert bar_of(case.report) is None

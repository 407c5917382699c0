"""Other incidents, days of health and a window change neither the cause nor the downtime of an incident."""

import random
from datetime import UTC, timedelta

import pytest

from benchmarks.growing import BEGIN, CONTROLLER, Cluster
from ha_report.cluster.cluster_data import ALL_TIMES, Window
from ha_report.common.times import SECOND, microseconds
from ha_report.diagnosis.engine import findings_of
from ha_report.history.degraded_and_flapping import flapping_services
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.their_findings import findings_by_number
from ha_report.reading.read_sources import read_cluster_data
from ha_report.reporting.masked_report import report_on
from reports.write_report import write_report
from tests.lab.truth.forms import Form, unpack
from tests.lab.truth.store import STORED

pytestmark = pytest.mark.bulk

NIGHT = BEGIN + timedelta(days=20)
PAUSES = (timedelta(minutes=2), timedelta(minutes=7), timedelta(minutes=40), timedelta(days=2))
ERRORS = ("the queue index is damaged", "the licence check failed", "cannot lock the spool", "the journal is corrupt")


def crash(cluster, time, error, start_s=2):
    """Let r_0 fail its monitor with an error, and start again."""
    cluster.now = time
    cluster.log("node01", "Dummy(r_0)[77]", f"ERROR: {error}")
    result = " notice: Result of {} operation for r_0 on node01: {}"
    cluster.log("node01", CONTROLLER, result.format("monitor", "error"), 5)
    cluster.log("node01", CONTROLLER, result.format("stop", "ok"), 500)
    cluster.log("node01", CONTROLLER, result.format("start", "ok"), 1000 * start_s)
    cluster.log("node01", CONTROLLER, result.format("monitor", "ok"), 1000 * start_s + 100)


def bundle_of(folder, crashes, health=timedelta(minutes=1)):
    cluster = Cluster(folder)
    for each in crashes:
        crash(cluster, *each)
    for _ in range(20):
        cluster.now += health / 20
        cluster.log("node01", "CRON[88]", "(root) CMD (run-parts /etc/cron.hourly)")
    cluster.write()
    return folder


def read(folder, window=ALL_TIMES):
    return read_cluster_data([str(folder)], UTC, lambda _line: None, window, jobs=1)


def causes_and_downtimes(folder, window=ALL_TIMES):
    """Return the cause and the downtime of each incident, by its period."""
    with read(folder, window) as (data, _):
        by_number, answers = findings_by_number(data, findings_of(data)), {}
        for each in incidents_of(data):
            first = by_number[each.number][0]
            answers[each.span] = first.title, first.rule, first.time, each.downtimes
        return answers


@pytest.mark.parametrize("seed", range(8))
def test_an_incident_is_the_same_alone_and_in_a_history(tmp_path, seed):
    dice, time, crashes = random.Random(seed), NIGHT, []  # noqa: S311 - the same history each time
    for error in dice.sample(ERRORS * 2, 5):
        time += dice.choice(PAUSES)
        crashes.append((time, error, dice.randint(1, 20)))
    history = bundle_of(tmp_path / "history", crashes, health=dice.choice(PAUSES) * 3)
    answers = causes_and_downtimes(history)
    assert len(answers) == len(crashes)
    number = dice.randrange(len(crashes))
    alone = causes_and_downtimes(bundle_of(tmp_path / "alone", [crashes[number]]))
    [(span, (title, *_))] = alone.items()
    assert crashes[number][1] in title
    assert answers[span] == alone[span]
    assert causes_and_downtimes(history, Window(span[0] - dice.randint(0, 60) * SECOND, span[1] + SECOND)) == alone


@pytest.mark.parametrize(("errors", "count"), [(ERRORS[:3], 3), (ERRORS[:1] * 3, 1)])
def test_only_the_same_cause_again_is_flapping(tmp_path, errors, count):
    crashes = [(NIGHT + timedelta(minutes=3 * number), error) for number, error in enumerate(errors)]
    with read(bundle_of(tmp_path, crashes)) as (data, _):
        assert len(incidents_of(data)) == count
        assert bool(flapping_services(data)) == (count == 1)


def test_a_chosen_incident_amid_many_equal_ones_is_investigated(tmp_path):
    crashes = [(NIGHT + timedelta(hours=3 * number), ERRORS[0]) for number in range(9)]
    with read(bundle_of(tmp_path, crashes)) as (data, _):
        finding = findings_by_number(data, findings_of(data, incidents_of(data)[4]))[5][0]
    assert ERRORS[0] in finding.title
    assert finding.time.replace(microsecond=0) == crashes[4][0]


def test_each_tab_of_a_recurring_fault_has_its_own_lines(tmp_path):
    crashes = [(NIGHT + timedelta(hours=3 * number), ERRORS[0]) for number in range(3)]
    with read(bundle_of(tmp_path / "in", crashes)) as (data, _):
        contents = report_on(data)
        write_report(contents, tmp_path / "out")
    said = [tab.answer.headline.finding.observed.said[0] for tab in contents.report.tabs]
    assert [clue.time for clue in said] == [time for time, _ in crashes[:2]]
    assert (tmp_path / "out/index.html").read_text().count('id="finding-1"') == 1


@pytest.mark.long
def test_a_window_that_cuts_through_a_recorded_incident_does_not_change_it(tmp_path):
    folder = unpack(STORED / "history-10003", Form.WHOLE, tmp_path)
    answers = causes_and_downtimes(folder)
    assert len(answers) == 4
    for span, answer in answers.items():
        assert causes_and_downtimes(folder, Window(sum(span) // 2, span[1] - SECOND)) == {span: answer}


def test_a_report_leaves_out_what_is_outside_its_window(tmp_path):
    crashes = [(NIGHT + timedelta(hours=number), error) for number, error in enumerate(ERRORS[:3])]
    window = Window(*(microseconds(NIGHT + timedelta(minutes=minutes)) for minutes in (30, 90)))
    with read(bundle_of(tmp_path, crashes), window) as (data, _):
        report = report_on(data).report
    assert ERRORS[1] in report.headline.finding.title
    assert (len(report.failed_operations), len(report.downtime)) == (1, 1)
    assert [fact.kind.value for fact, _ in report.facts].count("failed") == 1
    assert {window.holds(microseconds(step.time)) for step in report.story} == {True}

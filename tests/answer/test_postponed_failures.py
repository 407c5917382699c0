"""The default screen leaves out the investigations that it does not need, and is the same as with them."""

from unittest import mock

import pytest

from ha_report.answer.subject import Question
from ha_report.commands.options import terminal
from ha_report.diagnosis.engine import findings_of
from ha_report.incidents.all_incidents import incidents_of
from ha_report.reporting.screen_findings import findings_for_screen
from ha_report.views.build_report import build_without_timeline
from reports.terminal import default_view
from tests.support.all_cases import FIELD, STAGED, each_case, sampled_cases

pytestmark = pytest.mark.bulk

BUSY_NIGHT = [name for name in STAGED if name.startswith("busy_night/")]
SERIES = [
    name for name in FIELD if name.split("/")[1] in ("busy", "night", "second-night", "recorded", "live", "whole")
]
WHOLE_PERIODS = [name for name in FIELD if "whole-period" in name]


def screen(data, findings, question):
    report = build_without_timeline(data, findings, version="0", question=question)
    return default_view.lines(report, terminal("en"), ())


def assert_same_screen(data, question, whole):
    assert screen(data, findings_for_screen(data, question), question) == screen(data, whole, question)


def count_of_causes(findings):
    return sum(finding.basis.names_cause for finding in findings)


@sampled_cases([*SERIES, *BUSY_NIGHT], always=WHOLE_PERIODS)
def test_the_screen_is_the_same(case):
    assert_same_screen(case.data, Question(), case.findings)


@sampled_cases(WHOLE_PERIODS)
def test_so_is_that_of_status(case):
    assert_same_screen(case.data, Question(asked_us=case.data.window_us[1]), case.findings)


@each_case(WHOLE_PERIODS, in_sweeps=lambda name: not name.startswith("field/night/"))
def test_so_is_that_of_a_chosen_incident(case):
    for incident in incidents_of(case.data)[1::4]:
        assert_same_screen(case.data, Question(incident), findings_of(case.data, incident))


@each_case(["field/busy/05-four-at-once-and-whole-period"])
def test_earlier_failures_are_investigated_only_when_asked_for(case):
    whole = count_of_causes(case.findings)

    assert count_of_causes(findings_for_screen(case.data, Question())) <= whole - 5
    assert count_of_causes(findings_of(case.data)) == whole


@each_case(["field/busy/05-four-at-once-and-whole-period"])
def test_an_unexpected_subject_gets_a_whole_diagnosis(case):
    with mock.patch("ha_report.reporting.screen_findings.likely_subjects", return_value=incidents_of(case.data)[:1]):
        assert count_of_causes(findings_for_screen(case.data, Question())) == count_of_causes(case.findings)

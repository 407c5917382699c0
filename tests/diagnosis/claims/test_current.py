"""A finding is current only while it explains something that holds, and only current findings give steps."""

import pytest

from ha_report.history.operations.folded_failures import failures
from ha_report.incidents.all_incidents import incidents_of
from tests.incidents.pacemaker_lines import idle, result, said
from tests.incidents.small_cluster import cluster
from tests.support.all_cases import Diagnosed

HOUR, DAY = 3600, 86400


def watched(until):
    """Return lines that show both nodes to be up throughout."""
    return [
        said(second, "State transition S_PENDING -> S_NOT_DC", node=node)
        for second in (*range(0, until, 900), until)
        for node in ("blue", "red")
    ]


def failed_start(second, reason, node):
    return [result(second, "start", f"error ({reason})", "mail", node), result(second + 1, "stop", "ok", "mail", node)]


def died(second, node="blue", reason="it crashed"):
    return [
        result(second, "monitor", f"error ({reason})", "mail", node),
        result(second + 1, "stop", "ok", "mail", node),
    ]


def started(second, node="blue"):
    return [result(second, "start", "ok", "mail", node), idle(second + 1)]


def cleaned_up(second, node):
    return said(second, "Removing resource mail from executor for 7", node=node)


def current_titles(case):
    return [each.title for each in case.findings if each.is_current and each.claim.failures]


FAILED_ON_RED = [result(598, "stop", name="mail"), *failed_start(600, "the label is wrong", "red"), *started(605)]


@pytest.mark.parametrize("is_cleaned_up", [True, False])
def test_a_failed_start_is_past_once_it_is_cleaned_up_and_the_service_runs_elsewhere(tmp_path, is_cleaned_up):
    clean_up = [cleaned_up(700, "red")] if is_cleaned_up else []
    with cluster(tmp_path, *FAILED_ON_RED, *clean_up, *watched(HOUR)) as data:
        [finding] = [each for each in Diagnosed(tmp_path, data).findings if each.claim.failures]
        assert finding.claim.over_us is None  # nothing has proved the repair
        assert finding.is_current is not is_cleaned_up


def test_a_clean_up_alone_leaves_a_failure_current_while_its_service_is_down(tmp_path):
    log = [result(598, "stop", name="mail"), *failed_start(600, "the label is wrong", "blue"), cleaned_up(700, "blue")]
    with cluster(tmp_path, *log, *watched(900)) as data:
        assert ["the label is wrong" in title for title in current_titles(Diagnosed(tmp_path, data))] == [True]


def test_a_repaired_failure_neither_explains_a_later_outage_nor_gives_a_step(tmp_path):
    today = [*died(DAY), *failed_start(DAY + 2, "the licence has expired", "blue")]
    with cluster(tmp_path, *FAILED_ON_RED, cleaned_up(700, "red"), *today, *watched(DAY + 60)) as data:
        case = Diagnosed(tmp_path, data)
        [old] = [each for each in case.findings if each.node == "red"]
        assert not old.claim.outages
        assert "the licence has expired" in case.report.headline.sentence
        assert old.number not in {each.number for each in case.report.answer.findings}
        assert case.report.answer.plan
        assert not any("red" in command.nodes for step in case.report.answer.plan for command in step.commands)


def test_a_fail_count_is_explained_by_the_failures_of_the_latest_incident(tmp_path):
    log = [*died(600, reason="the queue is locked"), *started(602), *died(2 * HOUR, reason="the spool is corrupt")]
    with cluster(tmp_path, *log, *started(2 * HOUR + 2, "red"), *watched(3 * HOUR)) as data:
        assert ["the spool is corrupt" in title for title in current_titles(Diagnosed(tmp_path, data))] == [True]


@pytest.mark.parametrize(("pause", "leading"), [(HOUR, "mail"), (2 * DAY, "disk")])
def test_a_small_failure_leads_only_before_an_outage_of_another_day(tmp_path, pause, leading):
    probe = result(pause, "probe", "error (the device is gone)", "disk", "red")
    with cluster(tmp_path, *died(600), *started(660), probe, *watched(pause + 60)) as data:
        assert [bool(incident.outages) for incident in incidents_of(data)] == [True, False]
        case = Diagnosed(tmp_path, data)
        assert case.report.headline.finding.resource == case.findings[0].resource == leading


@pytest.mark.parametrize(("clean_up", "counts"), [([cleaned_up(730, "blue")], [1, 1, 1]), ([], [3])])
def test_a_clean_up_and_a_settled_run_end_a_series_of_failures(tmp_path, clean_up, counts):
    log = [*(*died(second), *started(second + 2)) for second in (600, 720, 840)]
    with cluster(tmp_path, *log, *clean_up, *watched(900)) as data:
        assert [failure.count for failure in failures(data)] == counts

"""A pasted line in which the cluster reports a problem gets an answer, and a whole log is judged by the rules alone."""

import pytest

from ha_report.knowledge.base import event_symptoms, patterns
from tests.support.cluster_data import diagnosed

pytestmark = pytest.mark.bulk

HEADER = "Nov 23 02:01:35 node01 pacemaker-controld[96]:  warning: "
PATTERNS = patterns()


def examples(row):
    """Return the messages that a row is for, in the wordings of all versions."""
    return [
        HEADER + pattern.example
        for pattern in PATTERNS
        if pattern.kind == row.event and (not row.values or pattern.expect.get("value") in row.values)
    ]


EXAMPLES = {row.event: examples(row)[0] for row in event_symptoms()}


def findings(folder, *lines):
    """Return the findings on a log of these lines."""
    (folder / "messages").write_text("".join(f"{line}\n" for line in lines))
    return diagnosed(folder)


@pytest.mark.parametrize("row", event_symptoms(), ids=lambda row: row.id)
def test_a_line_by_itself_gets_an_answer(row, tmp_path):
    """Other rules know some of the wordings, and the row explains the rest."""
    answers = [findings(tmp_path, line)[0] for line in examples(row)]
    assert {answer.rule for answer in answers}.isdisjoint({"unexplained-errors"})
    explained = [answer for answer in answers if answer.rule == "lone-report"]
    # Rules need the time of a fencing; many people cut it off.
    explained = explained or [findings(tmp_path, line.removeprefix(HEADER))[0] for line in examples(row)]
    assert {answer.rule for answer in explained} == {"lone-report"}
    assert explained
    for answer in explained:
        assert answer.remedy
        assert "{" not in answer.title + answer.cause + " ".join(answer.remedy)


def test_the_gravest_report_leads(tmp_path):
    [found] = findings(tmp_path, EXAMPLES["cannot-run"], EXAMPLES["no-quorum"])
    assert "has no quorum" in found.title


def test_a_report_means_the_same_in_a_longer_log(tmp_path):
    usual = [f"{HEADER}Node node01 is online"] * 40
    found = findings(tmp_path, EXAMPLES["cannot-run"], *usual)
    assert [finding.rule for finding in found] == ["lone-report"]


def test_a_raised_fail_count_reports_the_failure(tmp_path):
    [found] = findings(
        tmp_path,
        HEADER + "Updating fail-count-r_app#start_0 on node02 after failed start: rc=1 (update=INFINITY, time=1)",
    )
    assert (found.rule, found.resource, found.node) == ("unexplained", "r_app", "node02")


def test_a_timeout_that_only_the_executor_reports_is_a_failure(tmp_path):
    [found] = findings(tmp_path, HEADER + "r_app_start_0[3211] timed out after 20000ms")
    assert (found.rule, found.resource) == ("operation-timeout", "r_app")


def test_the_node_that_reports_a_dead_dc_is_not_the_lost_one(tmp_path):
    (tmp_path / "ha-log").write_text(
        "Nov 23 02:59:28 node01 crmd: [128]: info: crmd_client_status_callback: Got client status callback - our DC is dead\n"
    )
    [finding] = diagnosed(tmp_path)
    assert (finding.title, finding.node) == ("The DC was lost", None)

from ha_report.views.build_summary import group_failures
from tests.reports.sample_data import FAILED_START, repeating


def test_failures_that_differ_only_in_time_and_call_are_one_row():
    failures = repeating().failed_operations
    [group] = group_failures(failures)
    assert group.count == 334
    assert group.first is failures[0]
    assert group.last_time == failures[-1].time
    assert len(group.sources) == 334


def test_each_result_is_a_row_of_its_own():
    other = FAILED_START._replace(rc=5)
    assert [group.first.rc for group in group_failures([FAILED_START, other, FAILED_START])] == [1, 5]


def test_each_node_is_a_row_of_its_own():
    other = FAILED_START._replace(node="node01")
    assert [group.first.node for group in group_failures([FAILED_START, other])] == ["node02", "node01"]


def test_every_exit_reason_is_kept_once():
    reasons = ["no nic", None, "no route", "no nic"]
    [group] = group_failures(FAILED_START._replace(exit_reason=reason) for reason in reasons)
    assert group.exit_reasons == ("no nic", "no route")


def test_a_line_that_reports_two_failures_is_counted_once():
    [group] = group_failures([FAILED_START, FAILED_START])
    assert group.sources == FAILED_START.sources


def test_failures_without_a_time_have_no_last_one():
    [group] = group_failures([FAILED_START._replace(time=None)])
    assert group.last_time is None

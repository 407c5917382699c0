"""The cause that `why` gives for a failure that kept a resource off a node."""

from ha_report.diagnosis.why.failure_causes import with_failure_causes
from ha_report.history.operations.folded_failures import failures
from ha_report.placement.reasons.reason import NodeVerdict, PlacementAnswer, Reason
from tests.diagnosis.probes.two_units import opener, result


def test_a_failure_that_no_finding_quotes_has_the_words_of_the_agent(tmp_path):
    daily = result(1, "start", "ok") + result(10, "monitor", "error (the ledger is locked)")
    daily += result(11, "stop", "ok") + result(12, "start", "ok")
    log = "".join(daily.replace("11-23", f"11-{day}") for day in range(10, 23))
    reason = Reason("node-standby-after-failure", "node02 is in standby", resource="books", node="node02")
    answer = PlacementAnswer("books", "node02", NodeVerdict.MAY_NOT_RUN, role=None, stays=False, reasons=(reason,))
    with opener(tmp_path)(log) as data:
        [explained] = with_failure_causes(data, [answer], failures(data)[6].time_us)
    assert [cause.text for cause in explained.reasons[0].because] == ["The agent reported: the ledger is locked"]

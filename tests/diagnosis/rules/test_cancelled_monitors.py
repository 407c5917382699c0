"""The DC cancels all monitors when maintenance mode begins; that starts nothing on the other node."""

import pytest

from ha_report.diagnosis.engine import findings_of
from tests.support.excerpts import controller


@pytest.mark.parametrize(("verb", "is_skewed"), [("cancel", False), ("monitor", True)])
def test_a_cancellation_is_not_taken_for_the_request_of_a_monitor(read, verb, is_skewed):
    names = ("db", "vip", "web")
    began = "".join(
        controller(
            10,
            "blue",
            f"Requesting local execution of monitor operation for {name} on blue | transition_key=5:1:0:0e7b op_key={name}_monitor_5000",
        )
        for name in names
    )
    asked = "".join(
        controller(200, "red", f"Initiating {verb} operation {name}_monitor_5000 on blue") for name in names
    )
    findings = findings_of(read(files={"red/messages": asked, "blue/messages": began}))
    assert any(finding.rule == "clock-skew" for finding in findings) is is_skewed

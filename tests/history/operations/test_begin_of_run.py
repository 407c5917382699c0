"""A failed operation began with its own request, not with that of an earlier run."""

import pytest

from ha_report.history.operations.agent_log import begin_of_run
from tests.support.excerpts import at, controller, result, seconds, start

REQUEST = "Requesting local execution of start operation for web on red"


@pytest.mark.parametrize(("in_between", "begin"), [("", 10), (start(12), None)])
def test_a_request_counts_only_until_it_has_a_result(read, in_between, begin):
    data = read(controller(10, "red", REQUEST), in_between, result(100, "start", 1))
    assert seconds(begin_of_run(data, data.failed_operations[0], at(100))) == begin

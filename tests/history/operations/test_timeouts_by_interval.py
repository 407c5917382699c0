"""Which of several monitors gives a timed-out run its length.  All lines are made up."""

import pytest

from ha_report.common.times import SECOND
from ha_report.history.operations.failed_and_healthy_periods import timed_out_run
from ha_report.history.operations.folded_failures import failures
from tests.support.timed_logs import CONTROLLER, line, logs

CONFIGURATION = [
    "node 1: node01",
    "primitive shop ocf:heartbeat:Stateful \\",
    "    op monitor interval=30s role=Unpromoted timeout=25s \\",
    "    op monitor interval=10s role=Promoted timeout=90s",
]


@pytest.mark.parametrize(("interval_ms", "seconds"), [(30_000, 25), (10_000, 90), (0, 90)])
def test_a_run_lasts_for_the_timeout_of_its_own_monitor(tmp_path, interval_ms, seconds):
    result = f"{CONTROLLER} Result of monitor operation for shop on node01: Timed Out | call=12 key=shop_monitor_{interval_ms}"
    with logs(tmp_path, {"cib.txt": CONFIGURATION, "messages": [line(500, result)]}) as data:
        (failure,) = failures(data)
        run = timed_out_run(data, failure)
    assert run.end_us - run.begin_us == seconds * SECOND

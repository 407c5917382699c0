"""A log may begin with the stop that follows a failed start, which only the scheduler's record then shows."""

import pytest

from ha_report.facts.model import FactKind
from ha_report.facts.runs_before_logs import with_run_before_logs
from tests.incidents.pacemaker_lines import idle, result, said
from tests.support.timed_logs import logs


@pytest.mark.parametrize(("failed_at", "has_run"), [("Nov 23 00:09:10", False), ("Nov 20 00:09:10", True)])
def test_the_stop_right_after_a_failed_start_ends_no_run(tmp_path, failed_at, has_run):
    record = f"Unexpected result (error) was recorded for start of shop on blue at {failed_at} 2026"
    lines = [idle(570), result(600, "stop"), said(604, record, "schedulerd"), idle(700)]
    with logs(tmp_path, {"messages": lines}) as data:
        assert bool(with_run_before_logs(data, FactKind.RAN, "shop")) is has_run

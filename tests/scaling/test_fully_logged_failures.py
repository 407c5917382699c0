"""A long series of failures that the logs show in full needs none of the work that makes up for missing lines."""

from pathlib import Path

from click.testing import CliRunner

from benchmarks.service_cluster import make
from ha_report.commands.main import main
from ha_report.history.operations.reported_failures import _failed_runs
from ha_report.history.transitions import decision_to_stop
from ha_report.history.unobserved_runs import _is_idle_pause
from ha_report.incidents.model import _is_tied_with
from tests.scaling.line_counts import lines_run

FAILURES = 40


def test_no_failure_is_searched_for_unlogged_runs_or_requests(tmp_path: Path) -> None:
    make("failures", FAILURES, tmp_path)
    with lines_run() as counts:
        result = CliRunner().invoke(main, ["show", str(tmp_path)])
    assert f"{FAILURES} times" in result.output
    for function in (_failed_runs, decision_to_stop, _is_idle_pause, _is_tied_with):
        assert counts[function.__code__] < FAILURES, function.__name__

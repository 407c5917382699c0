"""Which of several scheduled jobs is blamed for a service that keeps exiting without a message."""

import pytest

from ha_report.diagnosis.engine import findings_of
from tests.diagnosis.probes.two_units import EXITED, line, opener, result

MINUTES = {"node01": (6, 7), "node02": (8, 9)}


def exits_at_second_20(node):
    return "".join(
        result(1, "start", "ok", node, minute)
        + line(20, EXITED.format("10/n/a"), node, minute)
        + result(28, "monitor", "not running", node, minute)
        + result(29, "stop", "ok", node, minute)
        for minute in MINUTES[node]
    )


def timer_runs(node, second_by_job):
    return "# ha-report: jobs\n" + "".join(
        line(second, f"systemd[1]: Starting {job}.service...", node, minute)
        for minute in MINUTES[node]
        for job, second in second_by_job.items()
    )


@pytest.mark.parametrize(
    ("on_node01", "on_node02", "blamed"),
    [
        pytest.param({}, {"tidy": 20, "upload": 24}, ["tidy"], id="one began after the exit"),
        pytest.param({}, {"upload": 24}, [], id="the only one began after the exit"),
        pytest.param({"tidy": 20}, {"upload": 20, "tidy": 20}, ["tidy"], id="the other node decides"),
        pytest.param({"upload": 20, "tidy": 20}, {"upload": 20, "tidy": 20}, [], id="two always run together"),
    ],
)
def test_only_the_one_job_before_every_exit_is_blamed(tmp_path, on_node01, on_node02, blamed):
    opened = opener(tmp_path)(
        exits_at_second_20("node02"), on_first=exits_at_second_20("node01"), jobs_txt=timer_runs("node02", on_node02)
    )
    (tmp_path / "node01/jobs.txt").write_text(timer_runs("node01", on_node01))
    with opened as data:
        title = next(finding.title for finding in findings_of(data) if "node02" in finding.title)
    assert [job for job in on_node02 if job in title] == blamed

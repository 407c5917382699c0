"""A status with many failed resources takes the same work for each; see also test_work_per_failure.py."""

import pytest
from click.testing import CliRunner

from benchmarks import service_cluster
from ha_report.commands.main import main
from ha_report.diagnosis.engine import findings_of, findings_per_resource
from ha_report.placement.cib_at_time import latest_evaluation
from ha_report.placement.reasons.explain import Explainer
from ha_report.views.build_report import build_report
from reports.findings.plan_references import PlanReferences
from tests.scaling.line_counts import faster_than_linear, lines_run
from tests.support.cluster_data import data_of

pytestmark = pytest.mark.bulk

HEAD = """Cluster Summary:
  * Current DC: red (version 2.1.5) - partition with quorum
  * Last updated: Mon Mar  3 12:00:00 2025

Node List:
  * Online: [ red blue ]
"""


def status(folder, seconds, state="FAILED red", result="monitor_10000 on red 'error' (1)"):
    """Write a status in which one resource has failed at each of `seconds`."""
    shown = (f"  * r{number}\t(ocf:heartbeat:Dummy):\t {state}\n" for number in range(len(seconds)))
    failed = (
        f"  * r{number}_{result}: call={number + 5}, status='complete',"
        f" last-rc-change='Mon Mar  3 11:{second // 60:02}:{second % 60:02} 2025', queued=0ms, exec=10ms\n"
        for number, second in enumerate(seconds)
    )
    folder.mkdir()
    (folder / "crm_mon.txt").write_text(
        f"{HEAD}\nFull List of Resources:\n{''.join(shown)}\nFailed Resource Actions:\n{''.join(failed)}"
    )
    return folder


@pytest.mark.in_turns
@pytest.mark.long
@pytest.mark.parametrize(
    "failure",
    [
        ("FAILED red", "monitor_10000 on red 'error' (1)"),
        ("FAILED red (blocked)", "stop_0 on red 'error' (1)"),
        ("Stopped", "start_0 on red 'not installed' (5)"),
        ("Started blue", "monitor_10000 on red 'not running' (7)"),
    ],
)
def test_failed_resources_are_not_compared_each_with_all(failure, tmp_path):
    def work(count):
        folder = status(tmp_path / str(count), [0] * count, *failure)
        with lines_run() as counts:
            assert CliRunner().invoke(main, ["show", str(folder)]).exit_code == 0
            assert CliRunner().invoke(main, ["analyze", "-q", "-o", f"{folder}.out", str(folder)]).exit_code == 0
        return counts

    work(2)  # fills the caches of the process
    assert faster_than_linear(work(30), work(120), least=5000) == {}


@pytest.mark.long
def test_a_resource_is_explained_without_a_search_through_all(tmp_path):
    def work(count):
        service_cluster.make("resources", count, tmp_path / str(count))
        with data_of(tmp_path / str(count)) as data:
            placement = latest_evaluation(data).placement
        explainer = Explainer(placement)
        with lines_run() as counts:
            assert all(explainer.answers(top.id) for top in placement.cluster.resources)
        return counts

    assert faster_than_linear(work(30), work(120)) == {}


def test_of_many_resources_that_failed_within_a_minute_the_first_are_named_and_the_others_counted(tmp_path):
    with data_of(status(tmp_path / "in", [0] * 10 + [50, 100, 200])) as data:
        causes = {finding.resource: finding.cause for finding in findings_of(data)}
    assert "r1, r2, r3, r4, r5, r6, r7 and 3 more failed on red in the same way" in causes["r0"]
    assert "r0, r1, r2, r3, r4, r5, r6 and 4 more failed on red in the same way" in causes["r10"]
    assert "r10 failed on red in the same way" in causes["r11"]
    assert "r9" not in causes["r11"]
    assert "in the same way" not in causes["r12"]


def test_a_finding_does_not_repeat_the_clean_ups_of_many_others(tmp_path):
    path = status(tmp_path / "in", [0] * 21) / "crm_mon.txt"
    path.write_text(path.read_text().replace("2.1.5", "1.1.16"))  # later versions get one clean-up for all
    with data_of(path) as data:
        report = build_report(data, findings_per_resource(data), version="0")
    [finding] = [each for each in report.findings if each.resource == "r7"]
    steps = PlanReferences(report.answer).steps_for(finding)
    assert [line for line in steps.remedy if "--cleanup" in line] == [
        "$ crm_resource --cleanup --resource r7 --node red"
    ]
    assert len(report.answer.plan[steps.numbers[-1] - 1].commands) == 21

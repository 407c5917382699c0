"""The work on one step of a plan does not grow with the number of steps before it."""

from dataclasses import replace
from pathlib import Path

from benchmarks.failed_starts import INPUTS
from ha_report.diagnosis import advice
from ha_report.diagnosis.engine import findings_per_resource
from ha_report.plan.outcomes import with_outcomes
from ha_report.views.build_summary import build_summary
from tests.scaling.line_counts import faster_than_linear, lines_run
from tests.support.cluster_data import data_of


def write_cluster(folder: Path, names: list[str]) -> None:
    folder.mkdir()
    (folder / "status.xml").write_text(INPUTS["status"](len(names)))
    lines = ["node 1: node01", "node 2: node02", *(f"primitive {name} IPaddr2" for name in names)]
    (folder / "crm.txt").write_text("\n".join([*lines, "property cib-bootstrap-options: stonith-enabled=false\n"]))


def test_a_clean_up_is_not_compared_with_each_restored_resource(tmp_path: Path) -> None:
    def work(count: int) -> dict[object, int]:
        folder, names = tmp_path / str(count), [f"r_{number}" for number in range(count)]
        write_cluster(folder, names)
        with data_of(folder) as data:
            steps = [
                replace(advice.clean_up_step(advice.cleanup(data, name, "node02")), restores=(name,)) for name in names
            ]
            steps.append(replace(steps[0], restores=()))  # by then, the first resource runs
            with lines_run() as counts:
                effects = [step.commands[0].effect for step in with_outcomes(data, tuple(steps))]
        assert effects == ["changes"] * count + ["interrupts"]
        return counts

    assert faster_than_linear(work(40), work(160)) == {}


def test_a_ban_is_not_searched_among_all_steps(tmp_path: Path) -> None:
    def work(count: int) -> dict[object, int]:
        path = tmp_path / f"{count}.xml"
        path.write_text(INPUTS["status"](count))
        with data_of(path) as data:
            findings = findings_per_resource(data)
            with lines_run() as counts:
                assert len(build_summary(data, findings, version="0").answer.plan) > count
        return counts

    assert faster_than_linear(work(25), work(100), least=3000) == {}

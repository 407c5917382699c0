"""A status in which very many resources failed to start, each with steps of its own."""

import cProfile
import pstats
from pathlib import Path

import pytest
from click.testing import CliRunner

from benchmarks.failed_starts import INPUTS
from ha_report.commands.main import main
from ha_report.diagnosis.engine import findings_of
from ha_report.reading import build
from ha_report.views.build_report import build_report
from reports.html import page
from tests.scaling.line_counts import faster_than_linear, lines_run
from tests.support.cluster_data import data_of


def status(folder: Path, count: int, kind: str = "status") -> Path:
    path = folder / f"{count}.xml"
    path.write_text(INPUTS[kind](count))
    return path


def test_a_finding_does_not_repeat_the_searches_of_many_others(tmp_path: Path) -> None:
    with data_of(status(tmp_path, 35)) as data:
        report = build_report(data, findings_of(data), version="0")
    headlines = {block.headline.finding.number for block in report.answer.blocks}
    finding = [each for each in report.findings if each.number not in headlines and each.claim.outages][-1]
    remedy = report.plan_references.steps_for(finding).remedy
    assert [line for line in remedy if "--resource" in line and " r_0 " not in line] == [
        f"$ crm_resource --resource {finding.resource} --query-xml",
        f"$ crm_resource --cleanup --resource {finding.resource} --node node02",
    ]
    assert "$ # ip link set INTERFACE up" in remedy  # it stands among the steps for r_0


@pytest.mark.long
@pytest.mark.in_turns
@pytest.mark.parametrize("kind", ["status", "one-line"])
def test_the_steps_of_a_finding_are_not_searched_in_the_whole_plan(kind: str, tmp_path: Path) -> None:
    def work(count: int) -> dict[object, int]:
        with lines_run() as counts:
            arguments = ["analyze", "-q", "-o", str(tmp_path / str(count)), str(status(tmp_path, count, kind))]
            assert CliRunner().invoke(main, arguments).exit_code == 0
        return counts

    few, many = work(40), work(160)
    assert [code for code in faster_than_linear(few, many, least=5000) if "/reports/" in code.co_filename] == []


@pytest.mark.long
def test_steps_that_many_panels_share_are_not_laid_out_for_each(tmp_path: Path) -> None:
    with data_of(status(tmp_path, 60)) as data:
        report = build_report(data, findings_of(data), version="0")
    assert sum(len(block.steps) for block in report.answer.blocks) > 10 * len(report.answer.plan)
    with cProfile.Profile() as profile:
        page.render(report)
    calls = {name: count for (_, _, name), (_, count, *_) in pstats.Stats(profile).stats.items()}
    assert len(report.answer.plan) < calls["labelled_commands"] < 25 * len(report.answer.plan)


@pytest.mark.parametrize(("count", "exit_code"), [(2, 0), (3, 1)])
def test_more_failed_resources_than_the_limit_are_refused(
    count: int, exit_code: int, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(build, "_MAX_FAILED_RESOURCES", 2)
    result = CliRunner().invoke(main, ["show", str(status(tmp_path, count))])
    assert result.exit_code == exit_code
    assert ("failures of 3 resources, and the limit is 2" in result.output) == bool(exit_code)

"""A status in which very many resources failed to start, each with steps of its own."""

from pathlib import Path

import pytest
from click.testing import CliRunner

from benchmarks.failed_starts import INPUTS
from ha_report.commands.main import main
from ha_report.reading import build
from tests.scaling.line_counts import faster_than_linear, lines_run


def status(folder: Path, count: int, kind: str = "status") -> Path:
    path = folder / f"{count}.xml"
    path.write_text(INPUTS[kind](count))
    return path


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


@pytest.mark.parametrize(("count", "exit_code"), [(2, 0), (3, 1)])
def test_more_failed_resources_than_the_limit_are_refused(
    count: int, exit_code: int, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(build, "_MAX_FAILED_RESOURCES", 2)
    result = CliRunner().invoke(main, ["show", str(status(tmp_path, count))])
    assert result.exit_code == exit_code
    assert ("failures of 3 resources, and the limit is 2" in result.output) == bool(exit_code)

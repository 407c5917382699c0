"""`ha-report fleet index` with the scheduler of somebody else, which here runs in threads of the test."""

import shutil
from pathlib import Path

import pytest
from click.testing import CliRunner
from distributed import LocalCluster

from ha_report.commands.main import main
from ha_report.fleet.workers import analyse_all
from tests.fleet.small_bundles import result, small_bundle

pytestmark = pytest.mark.bulk


@pytest.fixture
def dask(tmp_path):
    """A scheduler of this machine with one worker."""
    with LocalCluster(
        n_workers=1, threads_per_worker=1, processes=False, protocol="tcp://", host="127.0.0.1",
        dashboard_address="127.0.0.1:0", local_directory=str(tmp_path),
    ) as cluster:  # fmt: skip
        yield cluster


def test_it_counts_analysed_unreadable_and_unchanged_bundles(tmp_path, monkeypatch, dask):
    address = dask.scheduler_address

    def run(*options):
        done = CliRunner().invoke(
            main, ["fleet", "index", "bundles/*", "--into", "index", "--scheduler", address, *options]
        )
        return done.exit_code, done.output.splitlines()

    monkeypatch.chdir(tmp_path)
    small_bundle(tmp_path / "bundles/shop", result())
    assert run("-q") == (0, [])
    assert run() == (0, ["index: 0 analysed, 1 unchanged."])
    (tmp_path / "bundles/broken.tar.gz").write_bytes(b"\x1f\x8b broken")
    status, (*lines, problem) = run("--again")
    assert status == 3
    assert lines == ["1 of 2 bundles", "2 of 2 bundles", "index: 2 analysed, 1 of them could not be read."]
    assert problem.startswith(f"ha-report: {tmp_path}/bundles/broken.tar.gz: ")
    assert dask.workers[0].state.executed_count == 3


def test_a_truncated_archive_is_named_by_every_run(tmp_path, dask):
    bundle = small_bundle(tmp_path / "shop", *(result(call=number, result="ok", rc=0) for number in range(900)))
    whole = Path(shutil.make_archive(str(bundle), "gztar", bundle)).read_bytes()
    cut = tmp_path / "cut.tar.gz"
    cut.write_bytes(whole[: len(whole) // 2])
    for _ in range(2):
        words = ["fleet", "index", str(cut), "--into", str(tmp_path / "index"), "--scheduler", dask.scheduler_address]
        done = CliRunner().invoke(main, words)
        assert done.exit_code == 3
        assert "1 analysed, 1 read only in part." in done.stdout
        assert f"ha-report: {cut}: " in done.stderr


def test_without_bundles_no_scheduler_is_asked():
    assert list(analyse_all([], address="none://", processes=None)) == []

"""A run that fails or is interrupted leaves nothing behind that would spoil the next."""

import os
import signal
import subprocess
import sys
import time

import pytest

from ha_report.errors import UserError
from ha_report.fleet import bundle_analysis
from ha_report.fleet.index import opened_for_writing
from tests.fleet.indexing import index, sql
from tests.fleet.small_bundles import result, small_bundle
from tests.support.paths import ROOT


def _full_disk(*_arguments, **_options):
    raise UserError("No room to unpack it.")


@pytest.mark.parametrize("has_stamp", [False, True], ids=["today", "as earlier releases stored it"])
def test_a_bundle_that_failed_is_analysed_by_the_next_run(tmp_path, monkeypatch, has_stamp):
    bundle = small_bundle(tmp_path / "shop", result())
    with monkeypatch.context() as patch:
        patch.setattr(bundle_analysis, "read_cluster_data", _full_disk)
        [failed] = index(tmp_path / "index", bundle)
    if has_stamp:
        [succeeded] = index(tmp_path / "other", bundle)
        failed.stamp = succeeded.stamp
        with opened_for_writing(tmp_path / "index") as stored:
            stored.add([failed])
    index(tmp_path / "index", bundle)
    assert sql(tmp_path / "index", "SELECT error, failed_operations FROM bundles") == [(None, 1)]
    assert index(tmp_path / "index", bundle) == []


@pytest.mark.long
def test_ctrl_c_leaves_no_unpacked_logs(tmp_path):
    small_bundle(tmp_path / "shop", *(result(call=number) for number in range(100_000)))
    subprocess.run(["tar", "czf", "shop.tar.gz", "shop"], cwd=tmp_path, check=True)
    scratch = tmp_path / "scratch"
    scratch.mkdir()
    with subprocess.Popen(
        [sys.executable, "-m", "ha_report", "fleet", "index", "shop.tar.gz", "--into", "index", "--processes", "1"],
        cwd=tmp_path, env=os.environ | {"PYTHONPATH": str(ROOT), "TMPDIR": str(scratch)}, text=True,
        stderr=subprocess.PIPE, start_new_session=True, preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),  # noqa: PLW1509
    ) as running:  # fmt: skip
        while running.poll() is None and not any("pacemaker.log" in files for _, _, files in os.walk(scratch)):
            time.sleep(0.02)
        os.killpg(running.pid, signal.SIGINT)
        _, errors = running.communicate()
    assert errors.strip() == "Aborted!"
    assert not list(scratch.glob("ha-report-*"))

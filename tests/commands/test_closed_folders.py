"""A directory that the user may not read is named, never passed over."""

import os
import shutil
import subprocess
import sys

import pytest

from tests.support.paths import ROOT

pytestmark = pytest.mark.long

# Permissions stop root only without these capabilities.
AS_USER = ["setpriv", "--bounding-set=-dac_override,-dac_read_search"] if os.geteuid() == 0 else []


@pytest.fixture
def bundle(tmp_path):
    return shutil.copytree(ROOT / "ha_report/demo/nic", tmp_path / "bundles/one")


def run_with_closed(folder, *arguments, mode=0o000):
    folder.mkdir(exist_ok=True)
    folder.chmod(mode)
    try:
        command = [*AS_USER, sys.executable, "-m", "ha_report", *arguments]
        return subprocess.run(command, capture_output=True, text=True, check=False)
    finally:
        folder.chmod(0o700)


@pytest.mark.parametrize("mode", [0o000, 0o400, 0o100], ids=["closed", "only listed", "only entered"])
def test_a_closed_folder_of_a_node_makes_the_answer_incomplete(bundle, mode):
    result = run_with_closed(bundle / "node02", "show", bundle, mode=mode)
    assert "node02: permission denied" in result.stderr
    assert result.returncode == 3


def test_a_closed_source_is_refused_with_the_reason(bundle):
    result = run_with_closed(bundle, "show", bundle)
    assert f"{bundle}: permission denied" in result.stderr


def test_lost_and_found_is_not_reported(bundle):
    result = run_with_closed(bundle / "lost+found", "show", bundle)
    assert (result.returncode, result.stderr) == (0, "")


def test_a_link_to_a_closed_folder_is_not_followed(bundle, tmp_path):
    (bundle / "node01/link").symlink_to(tmp_path / "elsewhere")
    result = run_with_closed(tmp_path / "elsewhere", "show", bundle)
    assert (result.returncode, result.stderr) == (0, "")


def test_a_closed_folder_among_the_bundles_of_a_fleet_is_named(bundle, tmp_path):
    closed = bundle.with_name("two")
    result = run_with_closed(closed, "fleet", "index", bundle.parent, "--into", tmp_path / "index", "--processes=1")
    assert f"{closed}: permission denied" in result.stderr
    assert result.returncode == 3


def test_a_fleet_takes_a_bundle_with_a_folder_that_can_only_be_listed(bundle, tmp_path):
    arguments = ("fleet", "index", bundle, "--into", tmp_path / "index", "--processes=1")
    result = run_with_closed(bundle / "node02", *arguments, mode=0o400)
    assert "node02: permission denied" in result.stderr
    assert result.returncode == 3


def test_a_closed_folder_of_a_sos_report_is_named(tmp_path):
    for folder in ("sos_commands/pacemaker", "sos_logs", "sos_reports", "var/lib", "var/log"):
        (tmp_path / folder).mkdir(parents=True)
    shutil.copy(ROOT / "ha_report/demo/nic/node01/cib.xml", tmp_path / "sos_commands/pacemaker/cibadmin_-Ql")
    result = run_with_closed(tmp_path / "var/lib/pacemaker", "show", tmp_path)
    assert "var/lib/pacemaker: permission denied" in result.stderr

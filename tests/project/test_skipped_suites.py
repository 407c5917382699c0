"""What a complete run may leave out."""

import os
import subprocess
import sys

import pytest

from tests.support.paths import ROOT

READS_DATA = "def test_it(field):\n    assert (field / 'case').read_text() == 'here'\n"
STANDS_FOR_ALL = "import pytest\n@pytest.mark.outside_data\ndef test_data():\n    assert False\n"
LACKS_A_PROGRAM = "import pytest\ndef test_it():\n    pytest.skip('no such program')\n"


@pytest.fixture
def complete_run(tmp_path):
    def run(test):
        (tmp_path / "test_one.py").write_text(test)
        return subprocess.run(
            [sys.executable, "-m", "pytest", "-p", "tests.conftest", "--complete", "test_one.py"],
            env=os.environ | {"HA_REPORT_TEST_DATA": str(tmp_path / "data"), "PYTHONPATH": str(ROOT)},
            cwd=tmp_path, capture_output=True, text=True, check=False,
        )  # fmt: skip

    return run


@pytest.mark.long
def test_a_complete_run_skips_outside_data_that_is_absent(complete_run, tmp_path):
    done = complete_run(STANDS_FOR_ALL + READS_DATA)
    assert done.returncode == 0
    assert f"HA_REPORT_TEST_DATA names the directory (not found in {tmp_path}/data: corpus, field," in done.stdout
    assert " 1 skipped, 1 deselected " in done.stdout


@pytest.mark.long
def test_outside_data_is_read_from_the_folder_that_the_environment_names(complete_run, tmp_path):
    (tmp_path / "data/field").mkdir(parents=True)
    (tmp_path / "data/field/case").write_text("here")
    assert " 1 passed " in complete_run(READS_DATA).stdout


@pytest.mark.long
def test_a_complete_run_fails_if_anything_else_is_missing(complete_run):
    done = complete_run(LACKS_A_PROGRAM)
    assert done.returncode == 1
    assert "no such program; --complete does not allow this" in done.stdout

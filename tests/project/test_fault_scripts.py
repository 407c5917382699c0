"""Runs the listed scripts of the outside data, which read strangers' files.

Each exits with 1 while its fault exists, and 2 if it cannot tell.
"""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.exceptions import excepted_cases, hold_to_list
from tests.support.outside import in_current_words, outside_files

SCRIPTS = {script.parent.name: script for script in outside_files("field/faults", "run.sh")}
pytestmark = [pytest.mark.field, pytest.mark.sweeps]


@pytest.mark.parametrize("name", SCRIPTS)
def test_the_fault_is_gone(name, tmp_path):
    environment = os.environ | {"HA": str(Path(sys.executable).with_name("ha-report"))}
    done = subprocess.run(
        ["sh", "-c", in_current_words(SCRIPTS[name].read_text(errors="surrogateescape")), SCRIPTS[name]],
        cwd=tmp_path,
        env=environment,
        input="",
        capture_output=True,
        errors="replace",
        check=False,
    )
    if done.returncode not in (0, 1):  # never a known failure
        pytest.fail(f"the script could not check anything (status {done.returncode}):\n{done.stdout}{done.stderr}")
    hold_to_list("fault", f"field/faults/{name}", [f"exists: {done.stdout}{done.stderr}"] if done.returncode else [])


def test_each_exception_names_a_script():
    assert excepted_cases("fault") <= {f"field/faults/{name}" for name in SCRIPTS}

"""What bash offers after a Tab, with the script that click prints."""

import os
import shlex
import subprocess
import sys
from pathlib import Path

import pytest

# compopt works only during a real completion, so the test prints what the script asks of it.
SCRIPT = """eval "$(_HA_REPORT_COMPLETE=bash_source ha-report)"
compopt() {{ echo paths; }}
COMP_WORDS=(ha-report {words}); COMP_CWORD=$((${{#COMP_WORDS[@]}} - 1))
_ha_report_completion ha-report; echo "${{COMPREPLY[*]}}"
"""


@pytest.mark.parametrize(
    ("words", "offered"),
    [
        ("show sample:o", "sample:outage"),
        ("sample:o", "sample:outage"),
        ("list sam", "sample:outage sample:nic sample:morning sample:timeout sample:heartbeat"),
        ("show sample : m", "morning"),  # as bash splits sample:m
        ("show sample :", "outage nic morning timeout heartbeat"),
        ("show s", "paths"),
        ("demo --sample t", "timeout"),
        ("rules ipaddr2-no-rou", "ipaddr2-no-route"),
        ("rules filesystem-no-devi", "filesystem-no-device"),
        ("rules --validate s", "paths"),
    ],
)
def test_bash_offers_samples_rules_and_paths(tmp_path, words, offered):
    (tmp_path / "status.txt").touch()
    environment = os.environ | {"PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}"}
    script = SCRIPT.format(words=shlex.join(words.split()))
    done = subprocess.run(
        ["bash", "-c", script], cwd=tmp_path, env=environment, capture_output=True, text=True, check=True
    )
    assert done.stdout.split() == offered.split()

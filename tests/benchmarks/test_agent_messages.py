"""The tool that counts which messages of agents are explained, on agents in each language that they are written in."""

import subprocess
import sys

import pytest

from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

TOOL = ROOT / "benchmarks/agent_messages.py"
SHELL = """#!/bin/sh
. ${OCF_FUNCTIONS_DIR}/disk-common.sh
echo '<resource-agent name="disk" version="1.0">'
# ocf_exit_reason "a comment"
ocf_log info "no error"
ocf_exit_reason "$msg"
ocf_log err "Zebra $(basename "$file") is ${OCF_RESKEY_count:-3} times \\"there\\""
"""
PERL = """print '<resource-agent name="pg">';
ocf_exit_reason( 'Quagga "%s" failed' . ' (rc: %d)', $name, $rc );
"""
PYTHON = 'logging.error("Okapi " + str(device) + " is gone")\n'


def test_the_messages_of_shell_perl_and_python_are_listed_with_values_for_their_variables(tmp_path):
    files = {"disk": SHELL, "disk-common.sh": 'ocf_exit_reason "No space left on device"\n', "pg": PERL}
    for name, text in (files | {"fence_zoo.py": PYTHON}).items():
        (tmp_path / name).write_text(text)
    run = subprocess.run([sys.executable, TOOL, tmp_path, "--show", "all"], capture_output=True, text=True, check=True)
    assert [line.split() for line in run.stdout.splitlines()[1:]] == [
        ["disk", "2", "1", "50%"],
        ["-", *'Zebra /srv/data/x is 1 times "there"'.split()],
        ["agent-no-space", *"No space left on device".split()],
        ["fence_zoo", "1", "0", "0%"],
        ["-", *"Okapi /dev/sdb1 is gone".split()],
        ["pg", "1", "0", "0%"],
        ["-", *'Quagga "value" failed (rc: 1)'.split()],
        ["all", "4", "1", "25%"],
    ]

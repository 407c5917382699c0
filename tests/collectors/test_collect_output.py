"""`collect` writes sound files when its reader has gone, or when crm_mon fails."""

import os
import subprocess

import pytest

from tests.collectors.collecting import COLLECT
from tests.support.paths import ROOT

pytestmark = pytest.mark.long
REFUSAL = '<pacemaker-result api-version="2.25"><status code="102" message="Not connected"/></pacemaker-result>'
CIB = '<cib><configuration><nodes><node id="1" uname="node01"/></nodes><resources/></configuration><status/></cib>'


def install(collect, program, script):
    (collect.fake / "bin" / program).write_text(f"#!/bin/sh\n{script}\n")
    (collect.fake / "bin" / program).chmod(0o755)


def test_the_report_and_the_archive_are_written_although_nobody_reads_the_output(collect):
    install(collect, "cibadmin", f"echo '{CIB}'")
    path = f"{collect.fake / 'bin'}:{os.environ['PATH']}"
    env = os.environ | {"PYTHONPATH": str(ROOT), "FAKE": str(collect.fake), "PATH": path}
    reader, writer = os.pipe()
    os.close(reader)
    with os.fdopen(writer, "wb") as closed:
        command = [*COLLECT, "-Q", "-n", "node01", "x"]
        done = subprocess.run(command, cwd=collect.here, env=env, stdout=closed, stderr=subprocess.PIPE, check=False)
    assert done.returncode == 0, done.stderr
    assert (collect.here / "x/index.html").exists()
    assert (collect.here / "x.tar.xz").exists()


@pytest.mark.in_turns
@pytest.mark.parametrize(
    ("script", "expected"),
    [
        (f"echo '{REFUSAL}'; exit 102", REFUSAL),
        ("case $* in *--output-as*) exit 64 ;; esac; echo '<crm_mon/>'", "<crm_mon/>"),
    ],
)
def test_the_status_is_one_document_whether_crm_mon_fails_or_is_old(collect, script, expected):
    install(collect, "crm_mon", script)
    done = collect("-n", "node01", "-d", "x")
    assert (collect.here / "x/node01/crm_mon.xml").read_text() == expected + "\n"
    assert "junk" not in done.stdout + done.stderr

"""The recipes of docs/monitoring.md work as they are written."""

import os
import re
import shutil
import subprocess
import sys

import pytest

from ha_report import demo
from tests.support.paths import ROOT

pytestmark = pytest.mark.long

PAGE = (ROOT / "docs/monitoring.md").read_text()
NAGIOS, AUDIT, PROMETHEUS, PAGER = re.findall(r"^```sh\n(.*?)^```", PAGE, re.DOTALL | re.MULTILINE)
CIB = demo.path("nic") / "node01/cib.xml"


@pytest.fixture
def run(tmp_path):
    """Runs a script in a folder whose `cibadmin` prints a file, and whose `mail` prints what it would send."""
    programs = {
        "cibadmin": 'cat "$CIB"',
        "mail": 'echo "$@"; cat',
        "ha-report": f'exec {sys.executable} -m ha_report "$@"',
    }
    for name, text in programs.items():
        (tmp_path / name).write_text(f"#!/bin/sh\n{text}\n")
        (tmp_path / name).chmod(0o700)

    def run_script(script, cib=CIB):
        env = {**os.environ, "PATH": f"{tmp_path}:{os.environ['PATH']}", "CIB": str(cib), "HA_REPORT_BUNDLE": "/b"}
        return subprocess.run(
            ["/bin/sh", "-c", script], cwd=tmp_path, env=env, capture_output=True, text=True, check=False
        )

    return run_script


def test_a_running_service_is_ok_though_it_cannot_fail_over(run):
    state, audit = run(NAGIOS), run(AUDIT)
    assert state.returncode == 0
    assert (audit.returncode, "CRITICAL" in audit.stdout) == (2, True)


def test_a_cluster_that_does_not_answer_is_unknown(run):
    assert run(NAGIOS, cib="/nonexistent").returncode == 3


def test_a_stopped_cluster_replaces_the_last_good_status(run, tmp_path):
    for cib, status in ((CIB, 0), ("/nonexistent", 3)):
        run(PROMETHEUS, cib=cib)
        assert re.search(rf"^ha_report_status\S* {status}$", (tmp_path / "ha.prom").read_text(), re.MULTILINE)


@pytest.mark.promtool
def test_promtool_accepts_the_alert_rules(run, tmp_path):
    (tmp_path / "rules.yml").write_text(re.search(r"^```yaml\n(.*?)^```", PAGE, re.DOTALL | re.MULTILINE)[1])
    done = run("promtool check rules rules.yml")
    assert (done.returncode, "3 rules found" in done.stdout) == (0, True)


@pytest.mark.skipif(not shutil.which("jq"), reason="needs jq")
def test_the_mail_has_the_bundle_and_the_cause(run):
    mail = run(f"ha-report show --format json {demo.path('nic')} | {{\n{PAGER}}}").stdout
    assert "Cluster incident: /b" in mail
    assert "node02 has no interface" in mail

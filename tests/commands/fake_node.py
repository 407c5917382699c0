"""A node whose cibadmin prints a recorded CIB, and whose ssh keeps the program that it is sent, and fails."""

import os
import re
import tempfile
import time
from pathlib import Path

from click.testing import CliRunner

from ha_report.commands.main import main

CIB = """<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" epoch="4" num_updates="9" have-quorum="1" dc-uuid="1">
<configuration><crm_config/><nodes><node id="1" uname="red"/></nodes>
<resources><primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></resources><constraints/></configuration>
<status><node_state id="1" uname="red" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="1">
<lrm_resources><lrm_resource id="web" class="ocf" provider="heartbeat" type="Dummy">
<lrm_rsc_op id="web_last_0" operation="start" call-id="5" rc-code="{rc}" op-status="0" interval="0"
 transition-key="3:1:0:0f0f0f0f-0000-0000-0000-000000000000" last-rc-change="{time}"/>
</lrm_resource></lrm_resources></lrm></node_state></status></cib>
"""
LONG_AGO = int(time.time()) - 90 * 86400


def fake_node(tmp_path, monkeypatch):
    """Return a function that runs a command after a start of web that ended with `rc`."""
    ssh = """echo "$@" >ssh_arguments; head -n 8 >sent; echo "${SSH_ERROR-Connection refused}" >&2; exit 255"""
    for name, script in {"cibadmin": "cat cib.xml", "ssh": ssh}.items():
        (tmp_path / name).write_text(f"#!/bin/sh\ncd {tmp_path}\n{script}\n")
        (tmp_path / name).chmod(0o755)
    (tmp_path / "tmp").mkdir()
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path / "tmp"))

    def run(*arguments, rc=0):
        Path("cib.xml").write_text(CIB.format(rc=rc, time=LONG_AGO))
        result = CliRunner().invoke(main, arguments, catch_exceptions=False)
        assert not list(Path("tmp").iterdir())
        return result

    return run


def window_sent():
    return map(int, re.search(r"from=(\d+) to=(\d+)", Path("sent").read_text()).groups())

"""How `ha-report mcp` starts and ends, and its options."""

import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tomllib
from pathlib import Path

import pytest
from click.testing import CliRunner

from ha_report import demo
from ha_report.assistant.open_bundle import BundleOptions, open_bundle
from ha_report.cluster.cluster_data import ALL_TIMES
from ha_report.commands.main import main
from ha_report.commands.mcp import PACKAGES
from tests.assistant.client import PROGRAM, served
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

NIC = Path(demo.__file__).with_name("nic")
CERTIFICATE = "-----BEGIN CERTIFICATE-----\nd3d3\nLmFj\nbWUu\n-----END CERTIFICATE-----\n"


def run(*arguments):
    return CliRunner().invoke(main, ["mcp", *map(str, arguments)])


@pytest.mark.long
def test_with_anonymize_real_names_are_neither_shown_nor_understood(tmp_path):
    bundle = shutil.copytree(NIC, tmp_path / "of-node01")
    (bundle / "node01/notes.txt").write_text(f"{CERTIFICATE}colour=Vb6nM3kLq8\n")
    with served("--anonymize", "--map", tmp_path / "map.json", "-p", "colour", bundle) as ask:
        answers = [ask(tool) for tool in ("report", "facts", "audit", "files")]
        pseudonym = json.loads((tmp_path / "map.json").read_text())["hosts"]["node02"]
        answers += [ask("why", resource="r_ip", node=pseudonym), ask("around", time="02:01:35", node=pseudonym)]
        answers += [ask("compare", file="ip_addr.txt"), ask.error("why", node="other")]
        assert f"{pseudonym}: may not run" in answers[4]
        assert not re.search(r"node0[12]|192\.168\.[12]00\.", "\n".join(answers))
        assert ask.rows("search", pattern=r"node0[12]|192\.168\.[12]00\.") == []
        assert "There is no node" in ask.error("facts", node="node02")
        assert ask.rows("read", file="notes.txt")[-1] == "6: colour=******"


@pytest.mark.long
def test_a_signal_ends_the_server_and_removes_its_copies(tmp_path):
    hello = {"protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": {"name": "test", "version": "1"}}
    requests = [
        {"id": 1, "method": "initialize", "params": hello},
        {"method": "notifications/initialized"},
        {"id": 2, "method": "tools/call", "params": {"name": "files"}},
    ]
    env = {**os.environ, "TMPDIR": str(tmp_path)}
    with subprocess.Popen([PROGRAM, "mcp", NIC], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, env=env) as server:  # fmt: skip
        for request in requests:
            print(json.dumps({"jsonrpc": "2.0", **request}), file=server.stdin, flush=True)
            answer = server.stdout.readline() if "id" in request else ""
        assert "node02/pacemaker.log" in answer
        assert list(tmp_path.iterdir())
        server.send_signal(signal.SIGTERM)
        assert server.wait(60) == 1
    assert list(tmp_path.iterdir()) == []


def test_a_search_that_takes_too_long_says_where_it_stopped(monkeypatch):
    search = pytest.importorskip("ha_report.assistant.search_tool")
    monkeypatch.setattr(search, "TIME_LIMIT_S", -1)
    with open_bundle([str(NIC / "node02")], BundleOptions()) as bundle:
        answer = search.search(bundle, "findif", "", "syslog", ALL_TIMES, 0, 0)
    assert answer.startswith("At least 0 matching lines")
    assert "in syslog at line 1. Give a simpler pattern" in answer


def test_without_the_extra_it_says_how_to_install_it(monkeypatch):
    monkeypatch.setitem(sys.modules, "mcp", None)
    done = run(NIC)
    assert done.exit_code == 1
    assert "mcp is not installed" in done.stderr
    assert all(package in done.stderr.splitlines()[-1] for package in PACKAGES)


def test_the_packages_are_those_of_the_extra():
    project = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
    assert [package.partition(";")[0] for package in project["optional-dependencies"]["mcp"]] == list(PACKAGES)


@pytest.mark.parametrize(
    ("arguments", "status", "said"),
    [
        (["missing"], 2, "does not exist"),
        (["-"], 2, "does not exist"),
        (["--map", "map.json", NIC], 2, "add --anonymize"),
        (["--anonymize", "--map", "notes.txt", NIC], 1, "is not a list of pseudonyms"),
        (["--secret", "(", NIC], 2, "not a regular expression"),
    ],
)
def test_a_wrong_command_line_is_refused_at_the_start(arguments, status, said, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("notes.txt").write_text("mine")
    done = run(*arguments)
    assert (done.exit_code, done.stdout) == (status, "")
    assert said in done.stderr

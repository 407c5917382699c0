"""`why` and `list` without files, and the options for ssh."""

import shlex
import shutil
import time
from datetime import UTC, datetime
from pathlib import Path

import pytest
from click.testing import CliRunner

from collectors.node.login_errors import explain_failure
from collectors.node.ssh import IDLE_TIMEOUT_FACTOR, Access
from ha_report import demo
from ha_report.commands import live_cluster
from ha_report.commands.login_options import LOGIN_FIELDS, Login
from ha_report.commands.main import main
from ha_report.files.bundle_format import Manifest, NodeRecord
from tests.commands.fake_node import CIB, LONG_AGO, fake_node, window_sent

pytestmark = pytest.mark.bulk

SSH_COMMANDS = ("status", "collect", "audit", "why", "list", "watch on", "watch off")


@pytest.fixture
def run(tmp_path, monkeypatch):
    return fake_node(tmp_path, monkeypatch)


@pytest.fixture
def logs_of_the_morning(monkeypatch):
    def collect(dest, _scope, _cib, *_rest):
        shutil.copytree(demo.path("morning"), dest)
        now = datetime.now(UTC)
        return Manifest(version="1", cluster=None, begin=now, end=now, created=now)

    monkeypatch.setattr(live_cluster, "collect", collect)


@pytest.mark.parametrize("arguments", [["web"], ["web", "red"]])
def test_why_needs_only_the_cib_if_nothing_has_failed(run, arguments):
    result = run("why", *arguments)
    assert (result.exit_code, result.stdout) == (0, run("why", "cib.xml", *arguments).stdout)
    assert "red: runs" in result.stdout
    assert not Path("sent").exists()


def test_why_asks_for_the_logs_of_a_failure_and_answers_without_them(run):
    result = run("why", rc=1)
    begin, end = window_sent()
    assert begin < LONG_AGO < end
    assert result.exit_code == 3
    assert "web" in result.stdout
    assert "only the CIB was read" in result.stderr


def test_why_reads_the_logs_from_before_the_time_asked_for(run):
    assert run("why", "web", "--at", "3 days ago").exit_code == 1
    begin, _ = window_sent()
    assert begin < time.time() - 3 * 86400


def test_a_file_with_the_name_of_a_resource_is_still_a_source(run):
    Path("web").write_text(CIB.format(rc=0, time=LONG_AGO))
    assert "no resource that is down" in run("why", "web").stdout


@pytest.mark.parametrize("source", ["incident.tar.xz", "bundles/incident"])
def test_a_missing_file_is_not_taken_for_a_resource(run, source):
    result = run("why", source)
    assert result.exit_code == 1
    assert result.stderr.startswith(f"Error: {source}: no such file or directory\n")


def test_list_asks_for_the_last_twelve_hours_or_the_time_given(run):
    for arguments, hours in (([], 12), (["--since", "2 hours ago"], 2)):
        run("list", *arguments)
        begin, end = window_sent()
        assert round((end - begin) / 3600) == hours


@pytest.mark.usefixtures("logs_of_the_morning")
def test_the_command_after_a_live_list_explains_its_last_incident(run):
    *_, command = run("list", "-u", "ann").stdout.splitlines()
    assert command.startswith("  ha-report status -u ann --from=")
    explained = run(*shlex.split(command)[1:])
    assert explained.exit_code == 0
    assert run("show", str(demo.path("morning")), "--incident", "2").stdout.split("\n\n")[1] in explained.stdout


@pytest.mark.parametrize(
    ("arguments", "status", "message"),
    [
        (["why", "web"], 1, "web: no such file or directory, and this machine is not a node"),
        (["why"], 2, "No SOURCE is given"),
        (["list"], 2, "Give a SOURCE"),
        (["list", "--to", "2d"], 2, "give an earlier time with --from"),
        (["list", "--cluster", "shop"], 2, "--cluster chooses among files"),
        (["list", ".", "--sudo"], 2, "--sudo is for the running cluster"),
        (["why", ".", "-u", "ann"], 2, "-u is for the running cluster"),
        (["status", "-X", "-o 'a"], 2, "cannot be split into words"),
    ],
)
def test_what_cannot_be_asked_of_a_cluster_is_refused(run, arguments, status, message):
    Path("cibadmin").write_text("#!/bin/sh\nexit 102\n")
    result = run(*arguments)
    assert result.exit_code == status
    assert message in result.stderr


@pytest.mark.parametrize("command", SSH_COMMANDS)
def test_every_command_hands_the_same_options_to_ssh(run, command):
    options = ["--from-node", "red", "-u", "ann", "-F", "config", "-X", "-p 2222", "--ssh-timeout", "9", "--sudo"]
    result = run(*command.split(), *options, "--ssh-command", "ssh -4")
    assert result.exit_code == 1
    sent = Path("ssh_arguments").read_text()
    assert sent.startswith("-4 -F config -p 2222 -l ann ")
    assert "ConnectTimeout=9 " in sent
    assert sent.endswith(" red exec sudo -n -- /bin/sh -s\n")


@pytest.mark.usefixtures("run")
@pytest.mark.parametrize("command", SSH_COMMANDS)
def test_every_command_asks_once_for_the_password(command):
    result = CliRunner().invoke(main, [*command.split(), "--from-node", "red", "--ask-password"], input="secret\n")
    assert result.stderr.count("Password for the nodes") == 1
    assert "BatchMode=no" in Path("ssh_arguments").read_text()


@pytest.mark.usefixtures("run")
@pytest.mark.parametrize("command", SSH_COMMANDS)
def test_every_command_asks_once_for_the_password_of_sudo(command):
    Path("ssh").write_text('#!/bin/sh\necho "$@" >ssh_arguments; exit 255\n')
    result = CliRunner().invoke(main, [*command.split(), "--from-node", "red", "--ask-sudo-password"], input="Kx7pQ\n")
    assert result.stderr.count("Password for sudo") == 1
    assert "sudo -S" in Path("ssh_arguments").read_text()
    assert "Kx7pQ" not in Path("ssh_arguments").read_text() + result.output


@pytest.mark.parametrize(
    ("error", "advice"),
    [("Host key verification failed.", "add -u USER --sudo; or run"), ("No route to host", "run")],
)
def test_status_says_how_to_include_an_online_node_that_ssh_cannot_reach(run, monkeypatch, error, advice):
    def collect(dest, *_):
        (dest / "blue").mkdir(parents=True)
        shutil.copy("cib.xml", dest / "blue")
        now = datetime.now(UTC)
        return Manifest("1", None, now, now, now, nodes=[NodeRecord("red", problem=explain_failure(error, 255, "red"))])

    monkeypatch.setattr(live_cluster, "collect", collect)
    assert f"to include red, {advice} `ha-report collect -S`" in run("status", rc=1).stderr


def test_the_options_agree_with_the_collector_and_can_be_repeated():
    assert Login().access == Access()
    assert f"for {IDLE_TIMEOUT_FACTOR} times as long" in " ".join(CliRunner().invoke(main, "status -h").stdout.split())
    login = Login(
        "red", "ann", ("-p 22", "-4"), "config", "myssh", 9, sudo=True, ask_password=True, ask_sudo_password=True
    )
    parsed = main.get_command(None, "status").make_context("status", login.arguments()).params
    assert Login(**{name: parsed[name] for name in LOGIN_FIELDS}) == login


@pytest.mark.parametrize(
    ("environment", "is_hidden"),
    [({"SUDO_USER": "ann"}, True), ({"SUDO_USER": "ann", "SSH_AUTH_SOCK": "agent"}, False), ({}, False)],
)
def test_a_refused_login_says_when_sudo_hides_the_agent(run, monkeypatch, environment, is_hidden):
    for name in ("SUDO_USER", "SSH_AUTH_SOCK"):
        monkeypatch.delenv(name, raising=False)
    for name, value in {**environment, "SSH_ERROR": "root@red: Permission denied (publickey)."}.items():
        monkeypatch.setenv(name, value)
    message = run("status", "--from-node", "red").stderr
    assert "PermitRootLogin no" in message
    assert ("sudo --preserve-env=SSH_AUTH_SOCK ha-report ... -u ann --sudo" in message) == is_hidden

"""What is said about a node that sent nothing, and how to get its files anyway."""

import os
import shlex
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace

import pytest

from collectors.node import ssh, ssh_password
from collectors.node.conversation import Conversation
from collectors.node.item import Item
from collectors.node.login_errors import explain_failure
from collectors.node.program import CollectionScope, assemble_program
from collectors.node.sudo_password import SCRIPT, SudoPassword
from ha_report.commands.collect import parse_options
from ha_report.commands.collect_next_steps import next_steps
from ha_report.files.bundle_format import Manifest, NodeRecord

pytestmark = pytest.mark.bulk

NOW = datetime(2026, 11, 23, 14, tzinfo=UTC)
SILENCE, DENIAL = "Connection timed out", "root@node02: Permission denied (publickey,password)."
ONLINE, OFFLINE = "Online: [ node01 node02 ]", "Online: [ node01 ]\nOFFLINE: [ node02 ]"
BACK, AS_USER = "When node02 is back, run: ha-report collect --retry x", "--retry x -u USER --sudo"
SEPARATELY = "on node02, as root: ha-report collect -S -f 2026-11-23T14:00:00+00:00 x-node02"


@pytest.mark.parametrize(
    ("error", "status", "options", "advice"),
    [
        (SILENCE, OFFLINE, [], [BACK]),
        (SILENCE, ONLINE, [], [SEPARATELY]),
        (SILENCE, None, [], [SEPARATELY]),
        (DENIAL, ONLINE, [], [AS_USER, SEPARATELY]),
        (DENIAL, OFFLINE, [], [AS_USER, SEPARATELY]),
        (DENIAL, ONLINE, ["-u", "root"], [AS_USER, SEPARATELY]),
        (DENIAL, ONLINE, ["-u", "ann"], [SEPARATELY]),
    ],
)
def test_only_a_node_that_is_away_is_waited_for(tmp_path, monkeypatch, error, status, options, advice):
    monkeypatch.chdir(tmp_path)
    Path("x/node01").mkdir(parents=True)
    if status:
        Path("x/node01/crm_mon.txt").write_text(f"Current DC: node01 - partition with quorum\n\n{status}\n")
    problem = explain_failure(error, 255, "node02", ssh.Access())
    nodes = [NodeRecord("node01", "complete"), NodeRecord("node02", problem=problem)]
    text = "\n".join(next_steps(parse_options(options), Path("x"), Manifest("1", None, NOW, NOW, NOW, {}, nodes)))
    assert [each for each in (BACK, AS_USER, SEPARATELY) if each in text] == advice
    assert ("ha-report analyze x x-node02.tar.xz" in text) == (SEPARATELY in advice)


def test_a_node_by_itself_collects_the_same_period_and_logs(tmp_path):
    nodes = [NodeRecord("node02", problem=explain_failure(DENIAL, 255, "node02", ssh.Access()))]
    asked = {"ha_logs": ["/srv/ha.log"], "extra_logs": ["/srv/a b.log"]}
    manifest = Manifest("1", None, NOW, NOW.replace(hour=15), NOW.replace(day=30), asked, nodes)
    (line,) = (line for line in next_steps(parse_options([]), tmp_path / "x", manifest) if "collect -S" in line)
    assert line.endswith("+00:00 -t 2026-11-23T15:00:00+00:00 -l /srv/ha.log -E '/srv/a b.log' x-node02")


def problem_of(login, command="true"):
    """Run a command on a node whose login runs the shell command `login`."""
    text = assemble_program(CollectionScope(0, 0, 0), {"query": (Item("answer", command),)}, ["phase query"])
    return Conversation(ssh.Access(command=f"sh -c '{login}'"), "node02", lambda _: None).run(text)


def test_a_missing_tar_is_named(tmp_path):
    assert problem_of(f"PATH={tmp_path} exec /bin/sh -s") == "tar is not installed; install it there"


def test_the_words_of_a_login_script_do_not_hide_the_error():
    assert problem_of("echo Welcome; echo sudo: a password is required >&2; exit 1").startswith("sudo requires")


@pytest.mark.long
def test_an_exported_timeout_for_idle_shells_ends_no_collection():
    assert problem_of("TMOUT=1 exec bash --posix -s", "sleep 2") is None


def test_that_timeout_does_not_end_the_wait_for_a_turn_at_sudo(tmp_path):
    (tmp_path / "sudo").symlink_to("/bin/echo")
    login = '(sleep 0.5; echo) | PATH=$1 TMOUT=0.1 "$BASH" --posix -c "$0"'
    done = subprocess.run(["bash", "-c", login, SCRIPT, tmp_path], capture_output=True, text=True, check=False)
    assert done.stdout.startswith("-S -p ")


def test_the_askpass_script_avoids_a_file_system_that_runs_nothing(tmp_path, monkeypatch):
    monkeypatch.setenv("TMPDIR", str(tmp_path.parent))
    monkeypatch.delenv("XDG_RUNTIME_DIR", raising=False)
    monkeypatch.setenv("HOME", str(tmp_path))
    real = os.statvfs
    noexec = SimpleNamespace(f_flag=os.ST_NOEXEC)
    monkeypatch.setattr(os, "statvfs", lambda path: noexec if path == str(tmp_path.parent) else real(path))
    assert ssh_password.askpass_place() == str(tmp_path)


def test_a_login_script_that_merges_the_outputs_is_named_at_once():
    access = ssh.Access(command="""sh -c 'for last; do :; done; exec 2>&1; eval "$last"' -""")
    access = replace(access, sudo=True, sudo_password=SudoPassword("secret"))
    assert "exec 2>&1" in Conversation(access, "node02", lambda _: None).run("")


@pytest.mark.parametrize("shell", ["sh", "bash"])
def test_a_shell_under_noexec_is_named(shell):
    library = Path("/usr/libexec/sudo/sudo_noexec.so")
    if not library.exists():
        pytest.skip("needs Debian's sudo")
    assert "!noexec" in problem_of(f"LD_PRELOAD={library} exec {shell} -s")


# A node that is named "key" needs no password, "other" has another one, and "off" does not answer.
ASKING_SSH = """#!/bin/sh
options=$*
while [ "$1" != -- ]; do shift; done
case "$2 $options" in
key*) exec /bin/sh -s ;;
off*) echo "ssh: connect to host $2 port 22: No route to host" >&2; exit 255 ;;
*BatchMode=no*)
    echo "$2" >>"${0%/*}/tries"
    [ "$("$SSH_ASKPASS" Password:)" = right ] && [ "$2" != other ] && exec /bin/sh -s ;;
esac
echo "ann@$2: Permission denied (publickey,password)." >&2
exit 255
"""


@pytest.fixture
def log_in(tmp_path):
    """Return a function that logs in to each list of nodes at once; it gives the problems, and who got the password."""
    (tmp_path / "ssh").write_text(ASKING_SSH)
    (tmp_path / "ssh").chmod(0o755)
    text = assemble_program(CollectionScope(0, 0, 0), {"query": (Item("answer", "true"),)}, ["phase query"])

    def run(typed, *rounds):
        password = ssh_password.SshPassword(ssh_password.askpass_environment(typed, str(tmp_path)))
        access = ssh.Access(command=str(tmp_path / "ssh"), user="ann", ssh_password=password)
        problems = {}
        with ThreadPoolExecutor() as pool:
            for nodes in rounds:
                results = pool.map(lambda node: Conversation(access, node, lambda _: None).run(text), nodes)
                problems |= zip(nodes, results, strict=True)
        return problems, (tmp_path / "tries").read_text().split()

    return run


def test_a_mistyped_ssh_password_goes_to_one_node(log_in):
    nodes = ["elm", "oak", "yew"]
    problems, [tried] = log_in("mistyped", ["key1", "off"], nodes, [*nodes, "key2"])
    assert problems.pop(tried).startswith("the password was refused")
    assert problems.pop("off").startswith("it does not answer")
    assert problems.pop("key1") is problems.pop("key2") is None
    assert [f"not tried here: {tried} refused it" in problem for problem in problems.values()] == [True, True]


def test_an_accepted_ssh_password_goes_to_all_nodes_but_only_once_to_one_that_refuses_it(log_in):
    problems, tries = log_in("right", ["elm"], ["other"], ["oak", "yew", "other"])
    assert [node for node, problem in problems.items() if problem] == ["other"]
    assert sorted(tries) == ["elm", "oak", "other", "yew"]


def test_the_forwardings_of_the_configuration_are_not_set_up(tmp_path):
    (tmp_path / "config").write_text("LocalForward 8080 localhost:80\n")
    program, *arguments = ssh.ssh_argv(ssh.Access(config=str(tmp_path / "config")), "node02")
    settings = subprocess.run([program, "-G", *arguments], capture_output=True, text=True, check=True).stdout
    assert "localforward 8080" not in settings


def test_the_advice_for_a_remote_command_in_the_configuration_works(tmp_path):
    (tmp_path / "config").write_text("RemoteCommand tmux\nProxyCommand false\n")
    access = ssh.Access(config=str(tmp_path / "config"))
    options = shlex.split(Conversation(access, "node02", lambda _: None).run("").partition(" add -X ")[2])
    assert "closed the connection" in Conversation(replace(access, options=options), "node02", lambda _: None).run("")


def test_a_sudo_that_hangs_loses_its_turn(monkeypatch):
    password = SudoPassword("secret")
    assert password.take_turn("node01")
    assert not password.take_turn("node02")
    later = time.monotonic() + 60
    monkeypatch.setattr(time, "monotonic", lambda: later)
    assert password.take_turn("node02")
    password.end_turn("node01")
    assert not password.take_turn("node03")

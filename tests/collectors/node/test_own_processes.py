"""The lists of processes leave out those of every collection on the node."""

import subprocess

import pytest

from tests.collectors.collecting import ALL_SHELLS
from tests.collectors.node.fake_node import Node

PS = "ps axwwf -o pid,ppid,args"


@pytest.fixture
def waiting_shell():
    """Start a `sh -s` with a child that has a word among its arguments; return the IDs of both."""
    shells = []

    def start(word):
        shell = subprocess.Popen(["/bin/sh", "-s"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        shells.append(shell)
        shell.stdin.write(f"sh -c 'echo $$; read -r _' {word}\n")
        shell.stdin.flush()
        return shell.pid, int(shell.stdout.readline())

    yield start
    for shell in shells:
        shell.communicate()


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_ps_lists_no_process_of_this_or_another_collection(tmp_path, waiting_shell, shell):
    collector, stranger = waiting_shell("of-collection")[0], waiting_shell("of-stranger")[1]
    (tmp_path / f"ha-report.{collector}.abcdef").mkdir()
    (tmp_path / f"ha-report.{stranger}.stale").mkdir()
    rows = Node(tmp_path).run(f"echo $$; env {PS} | without_own_rows", shell).splitlines()
    listed = {row.split()[column] for row in rows[1:] for column in (0, 1)}
    assert str(stranger) in listed
    assert listed.isdisjoint({rows[0], str(collector)})


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_systemctl_lists_no_process_of_a_collection(tmp_path, waiting_shell, shell):
    (collector, child), (_, stranger) = waiting_shell("a"), waiting_shell("b")
    (tmp_path / f"ha-report.{collector}.abcdef").mkdir()
    kept = f"* pacemaker.service\n     CGroup: /system.slice/pacemaker.service\n             |- {stranger} shop\n"
    ours = f"             |-{collector} /bin/sh -s\n             `-{child} awk secret = origin\n"
    node = Node(tmp_path)
    assert node.run(f"without_own_processes <{node.write('status', kept + ours)}", shell) == kept


@pytest.mark.parametrize("command", ["collect", "status", "audit", "watch gather --keep 5"])
def test_ha_report_and_its_children_are_omitted_but_their_parent_shells_stay(tmp_path, command):
    kept = "PID PPID COMMAND\n9000001 1 tmux new ha-report status\n"
    ours = f"9000002 9000001 /usr/bin/python3 /usr/bin/ha-report {command}\n9000003 9000002 ssh node02\n"
    node = Node(tmp_path)
    assert node.run(f"without_own_rows <{node.write('ps', kept + ours)}") == kept


@pytest.mark.long
@pytest.mark.parametrize("awk", ["mawk", "original-awk", "busybox awk", None])
def test_top_loses_the_same_rows_with_any_awk_or_none(tmp_path, waiting_shell, awk):
    (collector, child), (listed, later) = waiting_shell("a"), waiting_shell("b")
    (tmp_path / f"ha-report.{collector}.abcdef").mkdir()
    kept = f"$ ps\nPID PPID COMMAND\n{listed} 1 sh\n\n$ top\nPID USER\n{listed} root\n{later} root\n"
    alert = kept.replace("COMMAND\n", "COMMAND\n9000002 1 /bin/sh /var/lib/ha-report/alert\n")
    node = Node(tmp_path)
    rows = node.write("rows", f"{alert}{child} root\n9000001 ended\n")
    node.write("bin/awk", f'#!/bin/sh\nexec {awk} "$@"\n', 0o755)
    choice = f"PATH={tmp_path}/bin:$PATH" if awk else "have() { false; }"
    assert node.run(f"{choice}; without_own_rows <{rows}") == kept

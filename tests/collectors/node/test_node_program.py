"""The program that runs on a node: it collects what is asked for, ends in time, and leaves nothing, in every shell."""

import os
import signal
import subprocess
import time
from pathlib import Path

import pytest

from collectors.node import collected_items, ssh
from collectors.node.item import Item
from collectors.node.program import CollectionScope, assemble_program, program
from tests.collectors.collecting import ALL_SHELLS, ALL_SHELLS_IN_CI, left_of, nothing_is_left, start, statuses

pytestmark = pytest.mark.bulk

NOW = int(time.time())


def window_of(begin, end, **more):
    """Return a window that is asked for now: node.sh takes an old question for a wrong clock."""
    return CollectionScope(begin, end, int(time.time()), **more)


def taking(*rows, window=None):
    return assemble_program(window or window_of(NOW - 3600, NOW + 60), {"test": rows}, ["phase test"])


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_stdout_stderr_and_exit_status_arrive_separately(shell, run):
    came, _ = run(shell, taking(Item("a.txt", "echo out; echo err >&2; exit 3"), Item("b.txt", "no-such-program")))
    assert came["out", "a.txt"] == b"out\n"
    assert came["err", "a.txt"] == "err\n"
    assert statuses(came) == {"a.txt": "3", "b.txt": "127"}


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_a_hanging_command_times_out_and_its_children_are_killed(shell, run):
    hanging = Item("hang.txt", "echo begun; (trap '' TERM; sleep 300) & sleep 300 | cat", limit_s=1)
    came, seconds = run(shell, taking(hanging, Item("next.txt", "echo next")))
    assert statuses(came) == {"hang.txt": "timed-out", "next.txt": "0"}
    assert came["out", "hang.txt"] == b"begun\n"
    assert seconds < 300


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_everything_stops_when_the_caller_disconnects(shell, env):
    """Ctrl-C, kill -9 of ssh, a broken line: on the node standard input ends."""
    with start(shell, taking(Item("hang.txt", "sleep 300 | sleep 300", limit_s=300)), env) as process:
        process.stdout.readline()
        deadline = time.monotonic() + 120
        while len(left_of(env)) < 5 and time.monotonic() < deadline:
            time.sleep(0.05)
        process.stdin.close()
        process.wait(120)
    assert nothing_is_left(env)


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGHUP])
@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_a_signal_stops_everything(shell, number, env):
    with start(shell, taking(Item("hang.txt", "sleep 300", limit_s=300)), env) as process:
        process.stdout.readline()
        time.sleep(0.3)
        process.send_signal(number)
        assert process.wait(120) == 128 + signal.SIGTERM
    assert nothing_is_left(env)


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_requested_logs_are_trimmed_to_the_window(shell, tmp_path, run):
    log = tmp_path / "my cluster.log"
    now = int(time.time())  # a log whose end is long ago would seem to have a slow clock
    stamps = [now - 7200 + 10 * number for number in range(720)]
    log.write_text("".join(f"{time.strftime('%b %d %H:%M:%S', time.localtime(at))} node01 crmd: x\n" for at in stamps))
    window = window_of(now - 3600, now - 1800, ha_logs=(str(log),), extra_logs=(str(tmp_path / "not-there"),))
    came, _ = run(shell, program(window, only={"logs"}))
    assert len(came["out", "my_cluster.log"].splitlines()) == sum(window.begin_s <= at <= window.end_s for at in stamps)
    assert statuses(came)["not-there"] == "127"


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_rotated_logs_are_collected_and_compressed_ones_stay_unchanged(shell, tmp_path, run):
    line = time.strftime("%b %d %H:%M:%S", time.localtime(NOW - 600)) + " node01 crmd: x\n"
    for name in ("messages", "messages.1", "messages.2", "messages.3"):
        (tmp_path / name).write_text(line)
    subprocess.run(["gzip", tmp_path / "messages.2"], check=True)
    os.utime(tmp_path / "messages.3", (NOW - 9000, NOW - 9000))  # ended before the window
    window = window_of(NOW - 3600, NOW, ha_logs=(str(tmp_path / "messages"),))
    came, _ = run(shell, program(window, only={"logs"}))
    ours = {name for (kind, name) in came if kind == "out" and name.startswith("messages")}
    assert {"messages", "messages.1", "messages.2.gz"} <= ours
    assert came["out", "messages.2.gz"] == (tmp_path / "messages.2.gz").read_bytes()
    assert "messages.3" not in ours


def test_a_pipe_among_the_logs_does_not_hold_it_up(tmp_path, run):
    os.mkfifo(tmp_path / "pipe")
    window = window_of(NOW - 3600, NOW, extra_logs=(str(tmp_path / "pipe"),))
    came, _ = run(
        ["dash"], program(window, only={"logs"})
    )  # who opens it waits for a writer until the connection is given up
    assert ("out", "pipe") not in came
    assert "timed-out" not in statuses(came).values()


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_a_directory_s_files_in_the_window_are_sent_newest_first(shell, tmp_path, run):
    source = tmp_path / "pengine"
    source.mkdir()
    for number in range(6):
        (source / f"pe-input-{number}.bz2").write_bytes(bytes([number]))
        os.utime(source / f"pe-input-{number}.bz2", (NOW - 1000 * number, NOW - 1000 * number))
    (source / "pe-input.last").write_text("3")
    window = window_of(NOW - 3600, NOW + 60)
    came, _ = run(
        shell, assemble_program(window, {}, [f"{{ folder pengine {source} 3; send_folder_status; }} | compress"])
    )
    names = [name for (kind, name) in came if kind == "out"]
    assert names == [f"pengine/pe-input-{number}.bz2" for number in range(3)]
    assert statuses(came)["pengine/"] == "truncated"
    assert run.times["pengine/pe-input-1.bz2"] == NOW - 1000


@pytest.mark.parametrize("shell", ALL_SHELLS_IN_CI)
@pytest.mark.long
@pytest.mark.usefixtures("no_pcs")
def test_all_items_run_on_a_machine_outside_any_cluster(shell, run):
    """This one: whatever is not there is reported as missing, and nothing breaks."""
    came, _ = run(shell, program(window_of(NOW - 600, NOW, quick=True)))
    by_item = statuses(came)
    expected = {item.file for rows in collected_items.PHASES.values() for item in rows if not item.slow}
    assert expected <= by_item.keys()
    assert by_item["hosts"] == "0"


@pytest.mark.sweeps
@pytest.mark.shellcheck
def test_shellcheck_finds_nothing_in_the_whole_program(tmp_path):
    path = tmp_path / "program.sh"
    path.write_text(program(CollectionScope(0, 1, 0, wait_s=60)))
    # SC2317, unreachable: functions that are called by name.
    done = subprocess.run(
        ["shellcheck", "-S", "warning", "-e", "SC2317", path], check=False, capture_output=True, text=True
    )
    assert done.returncode == 0, done.stdout


def test_a_node_that_never_reads_the_program_does_not_hold_us_up(tmp_path):
    session = ssh.Session(["sleep", "300"], {}, (tmp_path / "errors").open("w+b"))
    session.feed("#" * 2_000_000)
    assert session.end()[0] == -signal.SIGTERM


def test_files_of_the_bundle_are_named_once():
    names = [item.file for rows in collected_items.PHASES.values() for item in rows]
    assert len(names) == len(set(names))


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_traces_are_found_where_the_cib_says(shell, tmp_path, run):
    traces = tmp_path / "my traces"
    (traces / "IPaddr2").mkdir(parents=True)
    trace = traces / "IPaddr2/vip.start.0"
    trace.write_text("+ ip addr add")
    os.utime(trace, (NOW, NOW))  # the window was fixed when the tests began
    cib = tmp_path / "cib.xml"
    nvpair = f'  <nvpair name="trace_dir" value="{traces}" id="a"/>\n'
    cib.write_text(f'<cib>\n{nvpair}{nvpair}  <nvpair name="trace_ra" value="1"/>\n</cib>\n')
    flow = [f"{{ traces_elsewhere {tmp_path}/none.xml {cib}; send_folder_status; }} | compress"]
    came, _ = run(shell, assemble_program(window_of(NOW - 3600, NOW + 60), {}, flow))
    assert came["out", "trace_ra/IPaddr2/vip.start.0"] == b"+ ip addr add"
    assert statuses(came) == {"trace_ra/": "0"}


@pytest.mark.parametrize("grep", ["", "have() { false; }\n"], ids=["with grep", "without grep"])
@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_logs_are_found_through_the_syslog_configuration(shell, grep, tmp_path):
    settings = tmp_path / "rsyslog.conf"
    settings.write_text(
        "# local7.* /var/log/not-this\n$ModLoad imuxsock\n*.*;auth,authpriv.none\t-/var/log/syslog\n"
        "local5.info /var/log/my-cluster.log\nmail.* -/var/log/mail.log\nauth.* /var/log/auth.log\n*.emerg :omusrmsg:*\n"
    )
    ends = f"\n{grep}syslog_files {tmp_path}/none {settings}\n"
    script = assemble_program(window_of(0, NOW), {}, []).replace("\nmain\n", ends)
    said = subprocess.run([*shell, "-s"], input=script, capture_output=True, text=True, check=True)
    assert said.stdout.split() == ["/var/log/syslog", "/var/log/my-cluster.log"]


def test_a_big_log_takes_no_memory_on_the_node(tmp_path, run):
    """A quarter of a gigabyte of yesterday, the window at its end, and half of that for any process.

    What malloc reserves for each thread of zstd, and does not use, is left out: it alone may be as much.
    """
    log = tmp_path / "big.log"
    yesterday, now = (time.strftime("%b %d %H:%M:%S", time.localtime(at)) for at in (NOW - 86400, NOW))
    with log.open("w") as file:
        for _ in range(256):
            file.write(f"{yesterday} node01 crmd: info: something\n" * ((1 << 20) // 45))
        file.write(f"{now} node01 crmd: info: the end\n")
    window = window_of(NOW - 600, NOW + 60, extra_logs=(str(log),))
    text = assemble_program(window, {}, ["logs"]).replace("found_paths=$(log_paths)", "found_paths=$extra_logs")
    came, _ = run(["sh", "-c", "ulimit -v 128000; export MALLOC_ARENA_MAX=1; exec sh -s", "sh"], text)
    assert came["out", "big.log"].endswith(b"the end\n")
    assert len(came["out", "big.log"]) < 1 << 18


def test_a_node_without_disk_space_says_so(env):
    places = "/dev/shm /run /tmp /var/tmp"  # noqa: S108 - what stands in the program
    text = assemble_program(window_of(0, NOW), {}, ["phase none"]).replace(places, "").replace('"$HOME"', "/proc")
    done = subprocess.run(
        ["sh", "-s"], input=text, capture_output=True, text=True, check=False, env=env | {"TMPDIR": "/proc"}
    )
    assert done.returncode == 73
    assert "no room" in done.stderr


CRM_MON = "#!/bin/sh\necho 'Current DC: node02 (version 2.1.5) - partition with quorum'\n"


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_an_item_with_a_missing_prerequisite_never_runs(shell, run):
    came, _ = run(
        shell,
        taking(
            Item("without.txt", "echo ran", needs="no-such-program /no/such/file*"),
            Item("program.txt", "echo ran", needs="no-such-program sh"),
            Item("file.txt", "echo ran", needs="/no/such/file /etc/passw*"),
        ),
    )
    assert statuses(came) == {"without.txt": "127", "program.txt": "0", "file.txt": "0"}
    assert ("out", "without.txt") not in came


@pytest.mark.parametrize("shell", ALL_SHELLS)
@pytest.mark.parametrize(
    ("nodes", "here", "speaks"),
    [
        (("node01",), "node01", True),
        (("node01", "node02"), "node02", True),
        (("node01", "node02"), "node01", False),
        (("node01", "node03"), "node01", True),  # the DC is not asked
    ],
)
def test_cluster_wide_items_are_collected_from_the_dc_if_it_is_asked(shell, nodes, here, speaks, tmp_path, env):
    for name, text in {"crm_mon": CRM_MON, "uname": f"#!/bin/sh\necho {here}\n"}.items():
        (tmp_path / name).write_text(text)
        (tmp_path / name).chmod(0o755)
    script = assemble_program(window_of(0, NOW, nodes=nodes), {}, [])
    script = script.replace(
        "\nmain\n",
        "\nwork=$TMPDIR box=$TMPDIR lane=0 this_node=$(uname -n)\nif (on_dc 2>/dev/null); then echo yes; else echo no; fi\n",
    )
    path = {"PATH": f"{tmp_path}:{env['PATH']}"}
    done = subprocess.run([*shell, "-s"], input=script, capture_output=True, text=True, check=True, env=env | path)
    assert done.stdout == ("yes\n" if speaks else "no\n")


FAMILY = """
(sleep 9 & (sleep 9 & sleep 9; :) & wait) &
top=$!
n=0; while [ $n -lt 200 ] && family=" $top " && family_by_parents && set -- $family && [ $# -lt 5 ]; do n=$((n + 1)); done
echo $family
family=" $top "; family_by_children; echo $family
kill_family $top
"""


@pytest.mark.skipif(not list(Path("/proc/self/task").glob("*/children")), reason="the kernel does not name children")
@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_the_kernel_s_list_of_children_gives_the_same_tree_as_the_parent_ids(shell):
    functions = Path(collected_items.__file__).with_name("processes.sh").read_text()
    done = subprocess.run([*shell, "-c", functions + FAMILY], capture_output=True, text=True, check=False)
    by_parents, by_children = (line.split() for line in done.stdout.splitlines())
    assert len(by_parents) == 5
    assert sorted(by_children) == sorted(by_parents)

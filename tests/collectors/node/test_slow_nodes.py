"""A node that is slow, or on which something hangs, still gives what matters most."""

import os
import signal
import sys
import time

import pytest

from collectors import retry_merge
from collectors.node import collected_items, stream
from collectors.node.collected_items import Item
from collectors.node.program import CollectionScope, assemble_program, program
from ha_report.files import bundle_format
from ha_report.files.bundle_format import ItemRecord, NodeRecord
from tests.collectors.collecting import ALL_SHELLS, nodes_of, start, statuses

pytestmark = pytest.mark.bulk

ROWS = {item.file: item for rows in collected_items.PHASES.values() for item in rows}
HANGS = "exec sleep 600"
# Works for three seconds, and says so.
WORKS = f"{sys.executable} -c 'import time\nend = time.time() + 3\nwhile time.time() < end: pass\nprint(\"done\")'"
FAST = "measure_pace() { pace=1; }"  # whatever else this machine is doing


def window(**more):
    now = int(time.time())
    return CollectionScope(now - 3600, now + 60, now, **more)


def taking(*rows, before=FAST, **more):
    return assemble_program(window(**more), {"test": rows}, [before, "phase test"])


def install(folder, **programs):
    """Put programs into `folder`, and return the line that has a node find them."""
    folder.mkdir(exist_ok=True)
    for name, text in programs.items():
        (folder / name).write_text(f"#!/bin/sh\n{text}\n")
        (folder / name).chmod(0o755)
    return f"{FAST}; PATH={folder}:$PATH"


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_a_busy_command_gets_a_bounded_extension(shell, run):
    came, _ = run(shell, taking(Item("slow.txt", WORKS, limit_s=1), Item("loop.txt", "while :; do :; done", limit_s=1)))
    assert statuses(came) == {"slow.txt": "0", "loop.txt": "timed-out"}
    assert came["out", "slow.txt"] == b"done\n"


@pytest.mark.parametrize(
    ("settings", "status"),
    [({}, "timed-out"), ({"before": "measure_pace() { pace=30; }"}, "0"), ({"item_timeout_s": 300}, "0")],
    ids=["as it is", "on a slow node", "with --item-timeout"],
)
@pytest.mark.long
def test_a_command_that_waits_gets_more_time_on_a_slow_node_and_on_request(settings, status, run):
    came, _ = run(["dash"], taking(Item("a.txt", "sleep 8", limit_s=1), **settings))
    assert statuses(came) == {"a.txt": status}


def test_a_wait_that_an_earlier_signal_interrupts_loses_no_item(run):
    # The first call in each shell returns at once, as bash does for a signal whose trap has already run.
    wait = 'wait() { [ $((waits += 1)) = 1 ] || { command wait "$@"; return; }; return 138; }'
    came, _ = run(["bash"], taking(Item("a.txt", "sleep 1; echo done"), before=f"{FAST}; lanes=1; {wait}"))
    assert (statuses(came), came["out", "a.txt"]) == ({"a.txt": "0"}, b"done\n")


def test_node_speed_is_measured_by_process_start_time(run):
    came, _ = run(["dash"], taking(Item("a.txt", "cat() { sleep 0.1; }; measure_pace; echo $pace"), before=":"))
    assert came["out", "a.txt"] == b"6\n"


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_df_on_a_dead_mount_loses_only_its_own_output(shell, run, tmp_path):
    df = f'case $* in *-l) echo "local $1" ;; *) {HANGS} ;; esac'
    before = install(tmp_path / "bin", df=df, pvs=HANGS, vgs="echo VG data", lvs="true")
    came, _ = run(shell, taking(ROWS["disks.txt"]._replace(limit_s=2), before=before))
    text = came["out", "disks.txt"].decode()
    assert all(part in text for part in ("local -h", "local -i", "$ cat /proc/mounts\n", " /proc proc ", "VG data"))
    assert statuses(came) == {"disks.txt": "timed-out"}
    assert [line.split(" after ")[0] for line in came["err", "disks.txt"].splitlines()] == [
        "df was stopped", "pvs was stopped",
    ]  # fmt: skip


def test_the_cib_on_disk_comes_if_cibadmin_hangs(run, tmp_path):
    (tmp_path / "cib.xml").write_text("<cib/>")
    row = ROWS["cib.xml"]
    row = row._replace(limit_s=1, command=row.command.replace(collected_items.CIB_ON_DISK, f"{tmp_path}/cib.xml"))
    came, _ = run(["dash"], taking(row, before=install(tmp_path / "bin", cibadmin=HANGS)))
    assert (came["out", "cib.xml"], statuses(came)) == (b"<cib/>", {"cib.xml": "timed-out"})


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_what_is_finished_is_sent_while_an_item_hangs_and_the_node_says_what_it_waits_for(shell, env):
    with start(shell, taking(Item("hang.txt", HANGS, limit_s=600), Item("cib.xml", "echo cib")), env) as process:
        wire = stream.PipeReader(process.stdout.fileno())
        greeting, begun = stream.read_greeting(wire, 120)
        first = next(stream.stream_members(stream.Frames(wire, greeting.compressor, begun, 120)))
        assert first.name == "cib.xml"
        assert b"ha-report-waits: hang.txt\n" in process.stderr


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_nothing_remains_of_an_agent_that_leaves_a_daemon_or_hangs(shell, run):
    """`run` looks for what is left by its environment, which `as_account` would clear."""
    daemon = "/bin/sh -c 'setsid sleep 600 & echo \"<action name=a>\"'"
    asks = f"own_id=1; expect_strays; meta_data {daemon}; meta_data sleep 600; end_strays"
    came, _ = run(shell, taking(Item("agents.txt", asks), item_timeout_s=4))
    assert came["out", "agents.txt"] == b"  <action name=a>\n"
    assert statuses(came) == {"agents.txt": "timed-out"}


def long_log(path):
    at = time.strftime("%b %d %H:%M:%S", time.localtime(time.time() - 60))
    path.write_text("".join(f"{at} node01 crmd: info: line {number}\n" for number in range(9000)))
    return path.read_bytes()


def of_log(log, between):
    """Return a program that sends a log in small pieces, and does something after the first."""
    flow = ['piece_bytes=10000; log_paths() { echo "$extra_logs"; }', "logs", between, "older_logs"]
    return assemble_program(window(extra_logs=(str(log),)), {}, flow)


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_a_long_log_comes_whole_though_it_is_rotated_meanwhile(shell, run, tmp_path):
    log = tmp_path / "a.log"
    text = long_log(log)
    came, _ = run(shell, of_log(log, f"mv {log} {log}.1; echo new >{log}"))
    assert (came["out", "a.log"], statuses(came)["a.log"]) == (text, "0")


def test_a_log_truncated_during_collection_keeps_its_newest_lines(run, tmp_path):
    log = tmp_path / "a.log"
    text = long_log(log)
    came, _ = run(["dash"], of_log(log, f": >{log}"))
    assert (came["out", "a.log"], statuses(came)["a.log"]) == (text[-10000:].partition(b"\n")[2], "truncated")


@pytest.mark.parametrize(("only", "status"), [(None, "skipped"), ({"verify.txt"}, "0")], ids=["unasked", "by name"])
def test_what_a_report_rarely_needs_is_skipped_on_a_slow_node(only, status, run, tmp_path, monkeypatch):
    monkeypatch.setattr(collected_items, "PHASES", {"journal": (), "extras": (ROWS["verify.txt"],)})
    before = install(tmp_path / "bin", dpkg="echo changed", **{"dpkg-query": "echo 'ii sbd'"})
    text = program(window(), only).replace("phases() {\n", f"phases() {{\n{before}; items_took=$slow_after\n")
    came, _ = run(["dash"], text)
    assert statuses(came)["verify.txt"] == status
    assert came.get(("err", "verify.txt"), "").strip() == (bundle_format.SPARED if status == "skipped" else "")


def test_what_was_skipped_on_a_slow_node_is_a_note_and_no_failure():
    node = NodeRecord("node01", "complete", items=[ItemRecord("verify.txt", "skipped", problem=bundle_format.SPARED)])
    manifest = bundle_format.Manifest("1", None, None, None, None, nodes=[node])
    assert manifest.missing() == []
    assert manifest.skipped_item_messages()[0].startswith("node01: skipped verify.txt, as the node is slow")
    assert node.items_to_retry() == node.items


def test_a_retry_that_gets_less_of_a_log_keeps_what_came_first(tmp_path):
    records = []
    for folder, text in (("bundle", "older\nnewest\n"), ("came", "newest\n")):
        (tmp_path / folder / "a").mkdir(parents=True)
        (tmp_path / folder / "a/journal.log").write_text(text)
        records.append([NodeRecord("a", "partial", items=[ItemRecord("journal.log", "timed-out", bytes=len(text))])])
    [record] = retry_merge.merge_retry(*records, tmp_path / "came", tmp_path / "bundle")
    assert ((tmp_path / "bundle/a/journal.log").read_text(), record.items[0].bytes) == ("older\nnewest\n", 13)


def test_a_slow_login_does_not_cost_the_start_of_the_window(run):
    now = int(time.time())
    late = CollectionScope(now - 3600, now - 70, now - 70, login_s=600)
    came, _ = run(["dash"], assemble_program(late, {"test": (Item("a.txt", "echo $from"),)}, ["phase test"]))
    assert int(came["out", "a.txt"]) == late.begin_s


@pytest.mark.parametrize("is_open", [True, False])
def test_a_window_that_ends_now_has_what_was_logged_while_the_status_was_taken(is_open, run, tmp_path):
    log = tmp_path / "a.log"
    before = install(tmp_path / "bin", crm_mon=f"sleep 2; date '+%Y-%m-%dT%H:%M:%S%z node01 failed' >>{log}")
    now = int(time.time())
    asked = CollectionScope(now - 3600, now, now, extra_logs=(str(log),), is_open=is_open)
    text = program(asked, {"crm_mon.txt", "logs"}).replace("phases() {\n", f"phases() {{\n{before}\n")
    came, _ = run(["dash"], text.replace("found_paths=$(log_paths)", "found_paths=$extra_logs"))
    assert (b"failed" in came.get(("out", "a.log"), b"")) == is_open


@pytest.mark.sweeps
def test_a_slow_login_is_waited_for_and_a_node_that_is_off_is_not(collect):
    done = collect("-n", "late busy off", "-d", "--no-report", "x")
    states = {name: node["state"] for name, node in nodes_of(collect.here / "x").items()}
    assert states == {"late": "complete", "busy": "complete", "off": "unreachable"}
    assert "late: waiting for the login" in done.stderr
    assert "off: not collected: it does not answer; if it is only slow, raise --ssh-timeout" in done.stderr
    assert (collect.fake / "arguments").read_text().count("-- off ") == 1


@pytest.mark.sweeps
def test_a_node_that_falls_silent_has_given_the_status_and_the_newest_lines(collect):
    """It freezes when it is asked for what comes after these."""
    log = collect.fake / "big.log"
    log.write_bytes(long_log(log) * 8)
    install(collect.fake / "bin", crm_verify='kill -s STOP -- "-$(cat "$FAKE/session")"')
    script = collect.fake / "bin/ssh"
    # As with ssh, what ends here is not the program on the node.
    node = """*) setsid -w sh -c 'echo $$ >"$FAKE/session"; eval "$0"' "$*" ;;"""
    script.write_text(script.read_text().replace('\n*) exec sh -c "$*" ;;', f"\n{node}"))
    try:
        done = collect("-n", "node01", "--ssh-timeout", "1", "-E", log, "-d", "--no-report", "x")
    finally:
        os.killpg(int((collect.fake / "session").read_text()), signal.SIGCONT)
    assert done.returncode == 3
    assert "after 15 s without progress (see --ssh-timeout)" in done.stderr
    assert "node01: only the newest lines came of big.log" in done.stderr
    came = (collect.here / "x/node01/big.log").read_bytes()
    assert len(came) > 2_000_000
    assert log.read_bytes().endswith(b"\n" + came)
    assert {"RUNNING", "STOPPED"} & {path.name for path in (collect.here / "x/node01").iterdir()}


@pytest.mark.sweeps
def test_an_item_that_timed_out_names_the_option_that_gives_it_more_time(collect):
    install(collect.fake / "bin", dmesg=HANGS)
    done = collect("-n", "node01", "--item-timeout", "3", "-d", "--no-report", "x")
    assert done.returncode == 3
    assert "dmesg.txt took too long (see --item-timeout)" in done.stderr
    assert "ha-report collect --retry x --item-timeout 18" in done.stderr


@pytest.mark.long
def test_paths_that_come_slowly_are_all_looked_at(run):
    slowly = "for name in 1 2 3 4 5 6 7 8; do sleep 1; echo /absent$name; done | statuses"
    came, _ = run(["dash"], taking(ROWS["paths.txt"]._replace(command=slowly), item_timeout_s=3))
    assert (came["out", "paths.txt"].count(b"missing"), statuses(came)) == (8, {"paths.txt": "0"})


@pytest.mark.long
def test_a_source_of_paths_that_hangs_loses_only_its_own(run):
    before = f"{FAST}; paths_of_failures() {{ {HANGS}; }}; configuration_paths() {{ echo /absent; }}"
    came, _ = run(["dash"], taking(ROWS["paths.txt"], before=before, item_timeout_s=2))
    assert b"missing\t/absent\n" in came["out", "paths.txt"]
    assert statuses(came) == {"paths.txt": "timed-out"}

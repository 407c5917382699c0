"""The part of a log that is in the window, found on the node by seeking, in every shell that a node may have."""

import os
import random
import shutil
import subprocess
from datetime import UTC, datetime, timedelta, timezone

import pytest

from tests.collectors.collecting import ALL_SHELLS
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

NAMES = ("gaps", "safe_reading", "periods", "window", "cut", "scan", "vendor_traces")
SCRIPTS = "; ".join(f". {ROOT}/collectors/node/{name}.sh" for name in NAMES)
WAYS = {
    "read through": "",
    "by seeking": "scanned_blocks=4",
    "without awk": "have() { false; }",
    "mawk": "",
    "original-awk": "",
    "busybox": "",
}
END = datetime(2026, 11, 23, 12, 0, tzinfo=UTC)
FORMATS = {
    "syslog": lambda t: f"{t:%b} {t.day:2d} {t:%H:%M:%S} node01 pacemaker-controld[1]: notice: a state",
    "pacemaker 2": lambda t: (
        f"{t:%b %d %H:%M:%S}.{t.microsecond // 1000:03d} node01 pacemaker-execd [1] (log_op) info: x"
    ),
    "rsyslog": lambda t: f"{t.isoformat(timespec='microseconds')} node01 crmd[1]: notice: x",
    "zulu": lambda t: f"{t:%Y-%m-%dT%H:%M:%S}Z node01 crmd[1]: notice: x",
    "other zone": lambda t: f"{t.astimezone(timezone(timedelta(hours=9))).isoformat()} node01 crmd[1]: notice: x",
    "heartbeat": lambda t: f"node01 crmd: [1]: {t:%Y/%m/%d_%H:%M:%S} info: do_state_transition: x",
    "a blank for the T": lambda t: f"[1] {t:%Y-%m-%d %H:%M:%S}.5 node01 x",
    "a blank before the hour": lambda t: f"{t:%Y-%m-%d} {t.hour:2d}:{t:%M:%S} 0 [Note] x",
    "apt": lambda t: f"Start-Date: {t:%Y-%m-%d  %H:%M:%S}",
    "auditd": lambda t: f"type=AVC msg=audit({t.timestamp():.3f}:7): x",
}


@pytest.fixture(params=[pytest.param(way, marks=() if way == "by seeking" else pytest.mark.long) for way in WAYS])
def cut(tmp_path, request):
    """Return a function that gives what of some lines is sent for a window, and whether that was all."""
    if program := shutil.which(request.param):
        (tmp_path / "awk").symlink_to(program)

    def part(shell, lines, begin, end, *, zone="UTC", cap=1 << 30, changed=END):
        log = tmp_path / "log"
        log.write_text("".join(line + "\n" for line in lines))
        script = (
            f"export LC_ALL=C; PATH={tmp_path}:$PATH from={int(begin.timestamp())} to={int(end.timestamp())}\n"
            f"{SCRIPTS}; have() {{ true; }}; {WAYS[request.param]}\n"
            f"reach {log}; local_zone $to; cut_file {log.stat().st_size} {int(changed.timestamp())}\n"
            f"limit_ranges {cap} 0; echo $?; print_ranges"
        )
        done = subprocess.run(
            [*shell, "-c", script], check=True, capture_output=True, text=True, env=os.environ | {"TZ": zone}
        )
        assert done.stderr == ""
        was_cut, *kept = done.stdout.splitlines()
        return kept, was_cut == "1"

    return part


def times(count, step_s=7):
    return [END - timedelta(seconds=step_s * (count - 1 - number)) for number in range(count)]


def within(moments, begin, end):
    return [moment for moment in moments if begin <= moment.replace(microsecond=0) <= end]


@pytest.mark.in_turns
@pytest.mark.parametrize("shell", ALL_SHELLS)
@pytest.mark.parametrize("line", FORMATS.values(), ids=FORMATS)
def test_exactly_the_lines_of_the_window_are_sent(cut, shell, line):
    moments = times(3000)
    begin, end = END - timedelta(hours=3), END - timedelta(hours=2)
    got, _ = cut(shell, map(line, moments), begin, end)
    assert got == list(map(line, within(moments, begin, end)))


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_lines_without_a_year_are_in_the_year_of_the_last_change(cut, shell):
    """The log of a cluster that failed on New Year's Eve."""
    end = datetime(2027, 1, 1, 0, 30, tzinfo=UTC)
    moments = [end - timedelta(seconds=20 * number) for number in reversed(range(1000))]
    begin = datetime(2026, 12, 31, 23, 50, tzinfo=UTC)
    until = datetime(2027, 1, 1, 0, 10, tzinfo=UTC)
    got, _ = cut(shell, map(FORMATS["syslog"], moments), begin, until, changed=end)
    assert got == list(map(FORMATS["syslog"], within(moments, begin, until)))


@pytest.mark.parametrize("shell", ALL_SHELLS)
@pytest.mark.parametrize(("zone", "hours"), [("JST-9", 9), ("EST5", -5), ("IST-5:30", 5.5)])
def test_times_without_a_zone_are_in_that_of_the_node(cut, shell, zone, hours):
    local = timezone(timedelta(hours=hours))
    moments = times(1000)
    begin, end = END - timedelta(hours=1), END - timedelta(minutes=30)
    got, _ = cut(shell, (FORMATS["syslog"](t.astimezone(local)) for t in moments), begin, end, zone=zone)
    assert got == [FORMATS["syslog"](t.astimezone(local)) for t in within(moments, begin, end)]


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_undated_lines_stay_with_the_previous_line(cut, shell):
    """A trace of many lines; blanks and backslashes count as they are."""
    chance = random.Random(1)  # noqa: S311 - not for secrets
    lines, wanted = [], []
    begin, end = END - timedelta(hours=2), END - timedelta(hours=1)
    for moment in times(2000):
        entry = [FORMATS["syslog"](moment), *["   \\ at no time\t" + "x" * chance.randrange(300)] * chance.randrange(4)]
        lines += entry
        if moment < begin:
            earlier = entry
        wanted += entry if begin <= moment <= end else []
    got, _ = cut(shell, lines, begin, end)
    assert got[-len(wanted) :] == wanted
    assert got[: -len(wanted)] == (earlier if len(earlier) > 1 else [])  # its trace may be of the window


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_a_long_part_without_times_loses_nothing_of_the_window(cut, shell):
    moments = times(600)
    lines = list(map(FORMATS["syslog"], moments))
    lines[300:300] = ["a dump " + "y" * 60] * 3000
    begin, end = moments[310], moments[-1]
    got, _ = cut(shell, lines, begin, end)
    assert got[-290:] == lines[-290:]


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_a_log_outside_the_window_gives_nothing(cut, shell):
    lines = list(map(FORMATS["syslog"], times(3000)))
    day = timedelta(days=1)
    assert cut(shell, lines, END - 3 * day, END - 2 * day)[0] == []
    assert cut(shell, lines, END + timedelta(seconds=1), END + day)[0] == []


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_a_log_without_any_time_is_sent_whole(cut, shell):
    lines = [f"line {number}" for number in range(2000)]
    assert cut(shell, lines, END - timedelta(hours=1), END) == (lines, False)


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_an_overlong_window_keeps_its_end_with_a_note(cut, shell):
    lines = list(map(FORMATS["syslog"], times(3000)))
    got, was_cut = cut(shell, lines, END - timedelta(days=1), END, cap=10_000)
    assert was_cut
    assert sum(len(line) + 1 for line in got) == 10_000
    assert got[-50:] == lines[-50:]


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_an_empty_log_is_no_error(cut, shell):
    assert cut(shell, [], END - timedelta(hours=1), END) == ([], False)


def test_a_line_of_a_log_runs_no_command(cut, tmp_path):
    """bash evaluates the index of an array in $((...))."""
    line = f"2026-11-23T11:at[$(touch {tmp_path}/ran)]:00 2026-11-23T11:00:00 node01 x"
    assert cut(["bash", "--posix"], [line], END - timedelta(hours=2), END) == ([line], False)
    assert not (tmp_path / "ran").exists()

"""What a log gives does not depend on the number of parts in which it is read, nor on the processes."""

import dataclasses
import gzip
import sys
from datetime import UTC

import pytest

from ha_report.cluster.model.core import InputFile
from parsers.logs import log_file, parallel
from parsers.logs.parallel import Log, read_logs
from parsers.logs.timestamps_and_year_rollover import LineTime
from parsers.logs.window import LogSection
from parsers.read import ReadOptions, read
from tests.parsers.logs.generated_logs import make

pytestmark = pytest.mark.long

ASKED = "node02 crmd: [1]: info: do_lrm_rsc_op: Performing key=13:3:8:4863814a op=p:1_monitor_5000 )"
ANSWERED = "node02 crmd: [1]: info: process_lrm_event: LRM operation p:1_monitor_5000 (call=8, rc={}, cib-update=7, confirmed=false) x"
NOON = LineTime(0, absolute=True, dated=True)
NOISE = "node02 cron[7]: nothing\n"


@pytest.fixture(autouse=True)
def small_parts(monkeypatch):
    monkeypatch.setattr(parallel, "_PART_SIZE", 1 << 14)
    monkeypatch.setattr(parallel, "_MIN_SIZE", 0)
    monkeypatch.setattr(parallel, "may_fork", lambda: sys.platform == "linux")  # also where another test left a thread
    monkeypatch.setattr(parallel, "PROBED_SIZE", 0)
    monkeypatch.setattr(log_file, "PROBED_SIZE", 0)


def reading_of(path, jobs):
    [reading] = read_logs([Log(path, InputFile("log"), None)], jobs)
    return reading


def content(log):
    """Return everything in a parsed log that must not depend on how the file was read."""
    differing = ("formats", "line_offsets", "clock", "unrequested")
    columns = {name: value for name, value in vars(log).items() if name not in differing}
    headers = [dataclasses.astuple(header) for header in log.headers]
    return columns | {"headers": headers, "clock": (log.clock.offsets, log.clock.latest_us)}


@pytest.mark.parametrize("layout", ["detail", "syslog", "syslog-iso"])
@pytest.mark.parametrize("jobs", [2, 5])
def test_reading_in_parts_gives_the_same_result(tmp_path, layout, jobs):
    path = tmp_path / "log"
    make(layout, 300_000, path, **({} if layout == "detail" else {"cluster_lines": 500}))
    alone, in_parts = reading_of(path, 1), reading_of(path, jobs)
    assert len(alone.times) > 100
    assert content(in_parts) == content(alone)


@pytest.mark.parametrize("rc", [0, 1, 8])
@pytest.mark.parametrize("expected", [0, 8])
def test_requests_from_an_earlier_part_are_known(tmp_path, rc, expected):
    """A promoted instance answers 8; the target stands in a line that may be megabytes before."""
    path = tmp_path / "log"
    asked, answered = ASKED.replace(":8:", f":{expected}:"), ANSWERED.format(rc)
    path.write_text("".join(f"Nov 23 03:04:01 {text}\n" for text in (asked, *[NOISE.strip()] * 3000, answered)))
    assert reading_of(path, 4).records == reading_of(path, 1).records
    assert bool(reading_of(path, 4).records) == (rc != expected)


@pytest.mark.parametrize("year", ["", "2026 "])
def test_a_new_year_in_an_earlier_part_is_known(tmp_path, year):
    path = tmp_path / "log"
    days = ["Dec 30 10:00:00", "Dec 31 23:59:59", "Jan  1 00:00:01", "Jan  5 10:00:00"]
    lines = [f"{day[:7]}{year}{day[7:]} {text}" for day in days for text in [NOISE] * 900 + [ANSWERED.format(1) + "\n"]]
    path.write_text("".join(lines))
    alone, in_parts = reading_of(path, 1), reading_of(path, 6)
    assert content(in_parts) == content(alone)
    assert (alone.last.time_us > alone.first.time_us) == (not year)


def test_lines_of_all_parts_can_be_quoted(tmp_path):
    path = tmp_path / "log"
    make("detail", 3_000_000, path)
    places = reading_of(path, 3).line_offsets
    lines = path.read_bytes().splitlines()
    for begin, before in places.checkpoints:
        assert path.read_bytes()[begin:].splitlines()[:1] == lines[before : before + 1]
    assert len(places.checkpoints) > 3
    assert places.checkpoints == reading_of(path, 1).line_offsets.checkpoints


@pytest.mark.parametrize("jobs", [1, 4])
@pytest.mark.parametrize("cut", [0, 1000])
def test_it_is_known_where_the_lines_of_events_begin(tmp_path, jobs, cut):
    path = tmp_path / "log"
    make("syslog", 300_000, path, cluster_lines=500)
    written = path.read_bytes()
    begin = written.index(b"\n", cut) + 1 if cut else 0
    whole = Log(path, InputFile("log"), LogSection(begin, len(written), NOON, NOON, None) if cut else None)
    [reading] = read_logs([whole], jobs)
    places, lines = reading.all_line_offsets(), written.split(b"\n")
    assert len(places.begins) > 100
    assert [written[begin:].partition(b"\n")[0] for begin in places.begins] == [
        lines[line - 1] for line in places.lines
    ]
    assert all(
        places.before(line) == (begin, line - 1) for line, begin in zip(places.lines, places.begins, strict=True)
    )


def test_files_are_read_in_processes_of_their_own_and_stay_in_order(tmp_path):
    for number in range(5):
        make("syslog", 40_000, tmp_path / f"log{number}", cluster_lines=40, seed=number)
        (tmp_path / f"packed{number}.gz").write_bytes(gzip.compress((tmp_path / f"log{number}").read_bytes()))
    alone, in_parts = (read([(tmp_path, "")], None, UTC, ReadOptions(jobs=jobs)) for jobs in (1, 3))
    assert in_parts.events == alone.events
    assert in_parts.records == alone.records
    assert in_parts.inputs == alone.inputs
    assert len({event.file for event in alone.events}) == 10


def test_a_worker_process_reports_a_damaged_file(tmp_path):
    make("syslog", 900_000, tmp_path / "log", cluster_lines=40)
    whole = gzip.compress((tmp_path / "log").read_bytes())
    (tmp_path / "log.gz").write_bytes(whole[: len(whole) // 2])
    readings = read([(tmp_path, "")], None, UTC, ReadOptions(jobs=3))
    assert {entry.path: bool(entry.skipped) for entry in readings.inputs} == {"log": False, "log.gz": True}
    assert readings.inputs[1].events > 5

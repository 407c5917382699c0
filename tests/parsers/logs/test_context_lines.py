"""What is kept of a compressed log is what stands there, wherever its blocks end."""

import gzip
from datetime import UTC
from itertools import pairwise

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ha_report.cluster.quotes import NEARBY_LINES
from ha_report.files.kept_lines import KeptLines
from ha_report.reading.build import build
from parsers.logs.context_lines import CONTEXT_LINES, ContextRecorder
from parsers.read import read
from tests.parsers.logs.generated_logs import make

pytestmark = pytest.mark.bulk


def blocks_of(lines, ends, newline_at_the_end):
    """Return the lines in blocks, each of whole lines."""
    cuts = [0, *sorted(ends), len(lines)]
    blocks = ["".join(f"{line}\n" for line in lines[begin:end]).encode() for begin, end in pairwise(cuts)]
    return blocks if newline_at_the_end else [*blocks[:-1], blocks[-1].removesuffix(b"\n")]


def kept_of(lines, kept):
    """Return the lines that are kept, by their numbers."""
    found = ((number, kept.lines(number, number)) for number in range(1, len(lines) + 1))
    return {number: line[0] for number, line in found if line is not None}


@pytest.mark.parametrize("tail", [9, 1 << 15])
@given(st.data())
def test_events_and_the_lines_around_them_are_kept(tail, data):
    lines = data.draw(st.lists(st.text("ab ", max_size=4), min_size=1, max_size=30))
    ends = data.draw(st.sets(st.integers(0, len(lines))))
    events = data.draw(st.dictionaries(st.integers(1, len(lines)), st.integers(0, 12)))
    blocks = blocks_of(lines, ends, data.draw(st.booleans()))
    begins = [sum(len(line) + 1 for line in lines[:number]) for number in range(len(lines))]
    kept, size, line, cached_lines = KeptLines(), 0, 0, {}
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("parsers.logs.context_lines._TAIL_BYTES", tail)
        patch.setattr("ha_report.files.kept_lines._CHUNK_BYTES", 5)
        recorder = ContextRecorder(kept, 1 << 20)
        for block in recorder.watch(blocks):
            while line < len(lines) and begins[line] < size + len(block):
                line += 1
                if line in events:
                    cached_lines[line] = max(begins[line - 1] - (size and max(size - tail, 0)), 0)
                    recorder.note(line, begins[line - 1], events[line])
            size += len(block)
    events = {
        event: reach for event, reach in events.items() if event <= line
    }  # an empty last line without its newline is none
    near = {number for event, reach in events.items() for number in range(event - reach, event + reach + 1)}
    expected = {number: lines[number - 1].encode() for number in near & set(range(1, line + 1))}
    found = kept_of(lines, kept)
    assert found.items() <= expected.items()
    assert found.keys() >= events.keys() | {
        other for event in events for other in range(event, event + events[event] + 1) if other <= line
    }
    assert found == expected or tail == 9


def test_overlong_lines_keep_only_their_beginning(monkeypatch):
    for module in ("ha_report.files.kept_lines", "parsers.logs.context_lines"):
        monkeypatch.setattr(f"{module}.MAX_KEPT_LINE_BYTES", 4)
    monkeypatch.setattr("parsers.logs.context_lines._TAIL_BYTES", 8)
    kept = KeptLines()
    recorder = ContextRecorder(kept, 1000)
    for line, _ in enumerate(recorder.watch([b"0123456789abcdef\n", b"event\n"]), 1):
        if line == 2:
            recorder.note(2, 17)
    assert kept_of(range(2), kept) == {2: b"even"}


def test_no_more_is_kept_than_there_is_room_for():
    kept = KeptLines()
    recorder = ContextRecorder(kept, 50)
    for number, _ in enumerate(recorder.watch([b"0123456789\n" * 100] * 3)):
        for line in range(1, 101, 10):
            recorder.note(line + number * 100, (line - 1 + number * 100) * 11)
    assert 5 <= len(kept_of(range(300), kept)) <= 70


def test_when_most_of_the_room_is_taken_only_what_is_quoted_is_kept():
    kept = KeptLines()
    recorder = ContextRecorder(kept, 3000)
    for number, _ in enumerate(recorder.watch([b"0123456789\n" * 1000] * 3)):
        recorder.note(500 + number * 1000, (499 + number * 1000) * 11, 100)
    assert sorted(kept_of(range(3000), kept)) == [
        *range(400, 601), *range(1500 - CONTEXT_LINES, 1501 + CONTEXT_LINES), *range(2500 - CONTEXT_LINES, 2501 + CONTEXT_LINES)
    ]  # fmt: skip


@pytest.mark.parametrize("layout", ["syslog", "detail"])
def test_the_context_of_an_event_in_a_compressed_log_needs_no_second_read(tmp_path, layout):
    make(layout, 3_000_000, tmp_path / "log", **({} if layout == "detail" else {"cluster_lines": 300}))
    (tmp_path / "log.gz").write_bytes(gzip.compress((tmp_path / "log").read_bytes(), 1))
    plain, packed = (build([name], read([(tmp_path / name, name)], UTC, UTC)) for name in ("log", "log.gz"))
    (tmp_path / "log.gz").unlink()
    events = [event.line for event in packed.event_rows]
    assert len(events) > 100
    for line in events[:: len(events) // 60]:
        first, last = max(line - CONTEXT_LINES, 1), line + CONTEXT_LINES
        expected = [quoted.text for quoted in plain.quotes.line_range("log", first, last) if quoted.text]
        assert [quoted.text for quoted in packed.quotes.line_range("log.gz", first, last)] == expected
    requests = [row.line for row in packed.event_rows if (row.kind, row.operation) == ("operation-requested", "start")]
    assert packed.quotes.is_cached("log.gz", requests[-1] - NEARBY_LINES, requests[-1] + NEARBY_LINES)


def kept_around(blocks, events, most_bytes):
    """Return the lines that are kept of blocks of lines; `events` has the reach of each by its line."""
    kept, lines = KeptLines(), []
    recorder = ContextRecorder(kept, most_bytes)
    for block in recorder.watch(b"".join(block) for block in blocks):
        for line in block.splitlines(keepends=True):
            if len(lines) + 1 in events:
                recorder.note(len(lines) + 1, sum(map(len, lines)), events[len(lines) + 1])
            lines.append(line)
    return kept_of(lines, kept)


@pytest.mark.parametrize(("most_bytes", "later"), [(1000, range(20, 41)), (210, range(27, 34)), (140, ())])
def test_fewer_lines_are_kept_in_the_last_third_of_the_room_and_none_when_it_is_used_up(most_bytes, later):
    block = [b"ten bytes\n"] * 25
    assert list(kept_around([block, block], {4: 10, 30: 10}, most_bytes)) == [*range(1, 15), *later]


def test_a_long_line_and_a_last_one_without_newline_are_kept_whole():
    lines = [b"x" * 500, b"quiet", b"the end"]
    block = [lines[0] + b"\n", lines[1] + b"\n", lines[2]]
    assert kept_around([block], {1: 0, 3: 0}, 10_000) == {1: lines[0], 3: lines[2]}

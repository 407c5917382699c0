"""A compressed log is unpacked once if its text fits into the temporary directory, and reads the same if not."""

from datetime import UTC

import pytest

from ha_report.cluster.model.core import Source
from ha_report.logs.reader.positions import lines_from
from parsers.logs import unpacked_copy
from parsers.logs.unpacked_copy import UnpackedCopy
from parsers.read import ReadOptions, read
from tests.support.cluster_data import data_of
from tests.support.timed_logs import failed, line, logs, started, write

pytestmark = pytest.mark.bulk

NAME = "syslog.1.gz"
ROWS = [*started(0), *(line(second, f"shop[7]: order {second**3}") for second in range(5, 40_000)), failed(40_000)]


def text_at(data, number):
    [found] = lines_from(data, Source(NAME, number), 0)
    assert found == data.quotes.evidence(Source(NAME, number))
    return found.text


def test_any_line_is_read_from_a_private_copy_that_is_removed_at_the_end(tmp_path):
    with logs(tmp_path, {NAME: [*ROWS[:9], "x" * (5 << 20), *ROWS[10:]]}) as data:
        (tmp_path / NAME).unlink()
        copy = data.quotes.path_of(NAME)
        assert [text_at(data, number) for number in (11, 20_001, len(ROWS))] == [ROWS[10], ROWS[20_000], ROWS[-1]]
        assert copy.parent.parent.stat().st_mode & 0o077 == 0
    assert not copy.exists()


def test_a_log_that_outgrows_its_room_is_unpacked_again(tmp_path, monkeypatch):
    monkeypatch.setattr(unpacked_copy, "MAX_TOTAL_BYTES", 2 << 20)
    with logs(tmp_path, {NAME: ROWS}) as data:
        assert data.quotes.path_of(NAME) == tmp_path / NAME
        assert text_at(data, 20_001) == ROWS[20_000]


@pytest.mark.parametrize(("scratch", "room"), [("scratch", 2 << 20), ("missing/scratch", 1 << 30)])
def test_a_copy_that_fails_leaves_nothing_behind_and_loses_no_event(tmp_path, monkeypatch, scratch, room):
    monkeypatch.setattr(unpacked_copy, "MAX_TOTAL_BYTES", room)
    path = write(tmp_path, {NAME: ROWS}) / NAME
    readings = read([(path, NAME)], UTC, UTC, ReadOptions(scratch=tmp_path / scratch))
    assert (readings.events[-1].line, readings.inputs[0].skipped) == (len(ROWS), None)
    assert [file for file in tmp_path.rglob("*") if file.is_file()] == [path]


def test_the_copy_of_a_truncated_log_has_the_lines_before_the_damage(tmp_path):
    path = write(tmp_path, {NAME: ROWS}) / NAME
    path.write_bytes(path.read_bytes()[:-5000])
    with data_of(tmp_path, UTC) as data:
        path.unlink()
        assert data.inputs[0].skipped
        assert text_at(data, 20_001) == ROWS[20_000]


def test_a_repeated_task_replaces_the_partial_copy(tmp_path):
    path, blocks = tmp_path / "copy", [b"first\n", b"second\n"]
    next(UnpackedCopy(path, 100).watch(blocks))
    assert list(UnpackedCopy(path, 100).watch(blocks)) == blocks
    assert path.read_bytes() == b"".join(blocks)

"""The times of single lines show when a log begins and ends, and where it is silent."""

from contextlib import ExitStack

import pytest

from ha_report.cluster.model.core import InputFile
from ha_report.common.times import SECOND
from parsers.logs.log_file import read_blocks, read_log
from parsers.logs.parsed_log import ParsedLog
from parsers.logs.time_probes import Prober

WIDTH = 64  # bytes of a line
NO_TIME = b"\ta line without a time\n"


def lines_at(*minutes, program="cron"):
    starts = (f"Nov 23 {minute // 60:02}:{minute % 60:02}:00 node01 {program}[7]: " for minute in minutes)
    return "".join(start.ljust(WIDTH - 1, "x") + "\n" for start in starts).encode()


def minute_of(moment):
    return moment and moment.time_us // (60 * SECOND) % 1440


def log_of(*blocks, **options):
    log = ParsedLog(InputFile("log"))
    read_blocks(blocks, log, **options)
    return log


def times_of(log):
    return minute_of(log.first), [minute_of(sample) for sample in log.samples], minute_of(log.last)


@pytest.fixture
def prober_of(tmp_path):
    with ExitStack() as stack:

        def prober(data):
            (tmp_path / "log").write_bytes(data)
            return Prober(stack.enter_context((tmp_path / "log").open("rb")).fileno())

        yield prober


@pytest.mark.parametrize(
    ("blocks", "times"),
    [
        pytest.param([lines_at(1, 2, 3)], (1, [2, 3], 3), id="each line once"),
        pytest.param([lines_at(1) + NO_TIME + lines_at(3) + NO_TIME], (1, [3], 3), id="lines without a time"),
        pytest.param([lines_at(1, 2) + NO_TIME * 300], (1, [2], 2), id="a long end without a time"),
        pytest.param([NO_TIME, lines_at(1, 2, 3)], (None, [2, 3], 3), id="a first block without a time"),
        pytest.param([NO_TIME], (None, [], None), id="no time at all"),
    ],
)
def test_a_short_log_has_a_first_time_samples_and_a_last_time(blocks, times):
    assert times_of(log_of(*blocks)) == times


def test_of_a_log_that_is_probed_later_only_the_first_and_the_last_time_are_read():
    assert times_of(log_of(lines_at(1, 2), lines_at(3, 4), NO_TIME, probed=True)) == (1, [], 4)


@pytest.mark.parametrize(
    ("part", "times"), [(None, (1, [2, 3, 4], 4)), (slice(WIDTH, 3 * WIDTH), (2, [], 3))], ids=["whole", "part"]
)
def test_a_small_file_is_sampled_but_a_part_is_not(tmp_path, part, times):
    (tmp_path / "log").write_bytes(lines_at(1, 2, 3, 4))
    log = ParsedLog(InputFile("log"))
    read_log(tmp_path / "log", log, part)
    assert times_of(log) == times


def test_the_places_of_lines_count_from_the_beginning_of_the_file():
    log = log_of(lines_at(1)[1:] + lines_at(1) * 4100, probed=True)
    assert log.line_offsets.checkpoints == [(0, 0), (4097 * WIDTH - 1, 4097)]


def test_only_daemons_of_the_cluster_count_as_the_programs_of_a_log():
    assert log_of(lines_at(1) + lines_at(2, program="crmd") + lines_at(3, program="sshd")).programs == {"crmd"}


def test_an_empty_first_line_hides_no_time_from_a_probe(prober_of):
    probe = prober_of(b"\n" + lines_at(1, 2)).probe_after(0)
    assert (probe.offset, minute_of(probe.moment)) == (1, 1)


@pytest.mark.parametrize("filler", [NO_TIME * 20_000, b"x" * 500_000 + b"\n"], ids=["a stack trace", "a long line"])
def test_a_probe_skips_undated_lines(prober_of, filler):
    probe = prober_of(lines_at(1) + filler + lines_at(2)).probe_after(1)
    assert (probe.offset, minute_of(probe.moment)) == (WIDTH + len(filler), 2)


@pytest.mark.parametrize(("unknown", "minute"), [(10, 2), (100, None)])
def test_a_probe_gives_up_on_times_in_an_unknown_format(prober_of, unknown, minute):
    probe = prober_of(b"31-Aug-2026 21:47:20.000 SEVERE [main] failed\n" * unknown + lines_at(2)).probe_after(0)
    assert minute_of(probe and probe.moment) == minute


def test_the_last_time_before_a_place_is_that_of_the_nearest_line_with_one(prober_of):
    data = lines_at(1, 2) + NO_TIME
    assert minute_of(prober_of(data + lines_at(3)).last_before(len(data))) == 2


def test_probes_of_a_range_are_of_lines_that_begin_in_it(prober_of):
    prober = prober_of(lines_at(0, 1, 2, 3))
    assert [probe.offset // WIDTH for probe in prober.probes_every(WIDTH, 0, 3 * WIDTH)] == [0, 2]
    assert [probe.offset // WIDTH for probe in prober.probes_every(WIDTH, 0, 4 * WIDTH)] == [0, 2, 3]


@pytest.mark.parametrize(
    ("data", "lines"),
    [
        pytest.param(lines_at(*[0] * 70, *[59] * 59), [], id="less than an hour"),
        pytest.param(lines_at(*[0] * 70, *[60] * 59), [65, 82, 97], id="an hour"),
        pytest.param(lines_at(0) + NO_TIME * 200 + lines_at(60), [], id="no time between them"),
    ],
)
def test_between_two_probes_more_are_made_only_towards_a_long_silence(prober_of, data, lines):
    prober = prober_of(data)
    low, high = prober.probe_after(0), prober.probe_after(len(data) - WIDTH - 1)
    assert [probe.offset // WIDTH for probe in prober.probes_between(low, high)] == lines

"""What holds for any input: nothing makes the reading raise, and damage changes only what it touches."""

import contextlib
import tempfile
from pathlib import Path

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from ha_report import demo
from ha_report.errors import UserError
from ha_report.reading.read_sources import read_cluster_data
from parsers.logs.line_headers import LineReader
from parsers.text.plain_text import without_terminal_codes

SLOW = settings(max_examples=40, suppress_health_check=list(HealthCheck))
PIECES = [
    b"Nov 23 02:01:35.575 node02 pacemaker-controld  [96] (log_executor_event) \tnotice: ", b"Result of start operation for r_ip on ",
    b"node02: error ([findif] failed) | call=6 key=r_ip_start_0 rc=1", b"<cib>", b"<!DOCTYPE x [<!ENTITY a 'b'>]>", b"Failed Actions:\n",
    b"* r_ip_start_0 on node02 'unknown error' (1): call=6, status=complete", b"\n", b"\0", b"\xff", b"\x1b[31m", b"Online: [ node01 ]",
    b'{"__REALTIME_TIMESTAMP"', b"__CURSOR=\n__REALTIME_TIMESTAMP=1\n", b"LRM operation r_start_0 (call=99999999999999999999, rc=1, x) e",
    b"Feb 30 99:99:99 ", b"\x1f\x8b", b"BZh9", b"\xfd7zXZ\x00", b"\x28\xb5\x2f\xfd", b"PING 1.2.3.4", b"primitive a b \\\n",
]  # fmt: skip


def read(*sources):
    with read_cluster_data([str(source) for source in sources], None, lambda _: None) as (data, _):
        return data


def failures(data):
    """Return the failed operations less their sources, whose lines move when files do."""
    return [failure._replace(sources=()) for failure in data.failed_operations]


@SLOW
@given(st.lists(st.one_of(st.binary(max_size=60), st.sampled_from(PIECES)), max_size=12))
def test_no_file_of_any_bytes_makes_the_reading_raise(pieces):
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "file").write_bytes(b"".join(pieces))
        with contextlib.suppress(UserError):  # that nothing could be read is an answer
            read(folder)


@given(st.text())
def test_no_line_makes_a_line_reader_raise(text):
    assert LineReader().read(without_terminal_codes(text)).message is not None


def lines_of(sample, node):
    path = next(demo.path(sample).joinpath(node).glob("pacemaker.log"), None) or demo.path(sample) / node / "ha-log"
    return path.read_bytes().splitlines(keepends=True)


@pytest.fixture(scope="module", params=[("nic", "node02"), ("heartbeat", "node01")], ids=["2.1", "1.0"])
def log(request):
    return lines_of(*request.param)


@pytest.fixture(scope="module")
def whole(log):
    """What is read of the log as it is."""
    return found(log)


def found(*logs):
    with tempfile.TemporaryDirectory() as folder:
        for number, lines in enumerate(logs):
            Path(folder, f"log-{number}").write_bytes(b"".join(lines))
        return read(folder)


@pytest.mark.in_turns
@SLOW
@given(st.data())
@pytest.mark.long
def test_an_inserted_line_changes_no_failure(log, whole, data):
    place = data.draw(st.integers(0, len(log)))
    line = data.draw(
        st.sampled_from([b"\n", b"\xff\xfe\n", b"Nov 23 02:01:35 node02 cron[1]: x\n", b"\0" * 300 + b"\n"])
    )
    assert failures(found([*log[:place], line, *log[place:]])) == failures(whole)


@pytest.mark.sweeps
@SLOW
@given(st.data())
def test_a_damaged_or_lost_line_affects_only_its_own_event(log, whole, data):
    place = data.draw(st.integers(0, len(log) - 1))
    instead = data.draw(st.sampled_from([[], [log[place][: len(log[place]) // 2] + b"\n"], [b"#" + log[place]]]))
    quoted = {(source.file, source.line) for failure in whole.failed_operations for source in failure.sources}
    left = failures(found([*log[:place], *instead, *log[place + 1 :]]))
    if ("log-0", place + 1) in quoted:
        assert abs(len(left) - len(failures(whole))) <= 1
    else:
        assert [(failure.resource, failure.operation, failure.call, failure.rc) for failure in left] == [
            (failure.resource, failure.operation, failure.call, failure.rc) for failure in failures(whole)
        ]


@pytest.mark.sweeps
@SLOW
@given(st.data())
def test_a_log_split_anywhere_gives_the_same_failures(log, whole, data):
    place = data.draw(st.integers(0, len(log)))
    assert failures(found(log[:place], log[place:])) == failures(whole)


def summary(data):
    """Return all that a report shows of the cluster data, but for the order of its inputs."""
    state = (data.cluster, data.nodes, data.resources, data.fail_counts, data.attributes)
    events = [event._replace(text="") for event in data.event_rows]
    return data.failed_operations, state, data.window_us, events


@pytest.fixture(scope="module")
def in_order():
    """Return the files of a sample, and all that a report shows of them."""
    files = sorted(path for path in demo.path("nic").rglob("*") if path.is_file() and path.name != "README.md")
    return files, summary(read(*files))


@settings(SLOW, max_examples=10)
@given(st.randoms())
@pytest.mark.long
def test_files_in_any_order_give_the_same_report(in_order, random):
    files, first = in_order
    shuffled = random.sample(files, len(files))
    assert summary(read(*shuffled)) == first


def test_concatenated_logs_give_the_same_result_as_separate_ones():
    one, two = lines_of("nic", "node01"), lines_of("nic", "node02")
    assert failures(found(one + two)) == failures(found(one, two))

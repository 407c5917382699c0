"""One log becomes events and operation records."""

import pytest

from ha_report.cluster.model.core import InputFile
from parsers.logs.log_file import read_log
from parsers.logs.parsed_log import ParsedLog
from tests.parsers.logs.naive_events import naive_events

RESULT = "Result of start operation for r_ip on node02: error ([findif] failed) | call=6 key=r_ip_start_0 rc=1"
DETAIL = f"Nov 23 02:01:35.575 node02 pacemaker-controld  [96] (log_executor_event) \tnotice: {RESULT}\n"


@pytest.fixture
def read(tmp_path):
    def reading_of(text):
        path = tmp_path / "log"
        path.write_bytes(text.encode() if isinstance(text, str) else text)
        reading = ParsedLog(InputFile("node02/log"))
        read_log(path, reading)
        return reading

    return reading_of


def test_a_result_line_is_an_event_and_a_record(read):
    reading = read("noise\n" + DETAIL)
    [event] = naive_events(reading)
    assert (event.kind, event.resource, event.rc, event.line) == ("operation-result", "r_ip", 1, 2)
    [(index, record, _)] = reading.records
    assert (index, record.call, record.exit_reason, record.reported_by) == (0, 6, "[findif] failed", "controller")


def test_a_result_that_is_ok_is_an_event_but_no_record(read):
    reading = read(DETAIL.replace("error ([findif] failed)", "ok").replace("rc=1", "rc=0"))
    assert [event.rc for event in naive_events(reading)] == [0]
    assert reading.records == []


def test_the_first_and_the_last_time_of_a_file_are_those_of_any_line(read):
    reading = read("Nov 23 01:00:00 node02 cron[1]: x\n" + DETAIL + "no time\nNov 23 03:00:00 node02 cron[1]: x\n")
    assert reading.last[0] - reading.first[0] == 2 * 3600 * 1_000_000


def test_one_line_is_first_and_last(read):
    reading = read(DETAIL)
    assert reading.first == reading.last


def test_an_unknown_daemon_line_is_counted_and_shown(read):
    reading = read("Nov 23 02:01:35 node02 pacemaker-controld[96]:  notice: Result of nothing that is known\n")
    assert reading.input.undecoded_count == 1
    assert reading.input.undecoded[0].text == "Result of nothing that is known"


def test_an_unknown_daemon_error_is_kept(read):
    reading = read("Nov 23 02:01:35 node02 pacemaker-controld[96]:  error: The moon is full\n")
    assert [(event.kind, event.level) for event in naive_events(reading)] == [("unexplained", "error")]


def test_another_program_s_error_is_ignored(read):
    assert naive_events(read("Nov 23 02:01:35 node02 backup[96]:  error: tape torn\n")) == []


def test_an_agents_error_names_its_resource(read):
    [event] = naive_events(read("Nov 23 02:01:35  IPaddr2(r_ip)[158]:    ERROR: [findif] failed\n"))
    assert (event.kind, event.program, event.resource) == ("agent-error", "IPaddr2", "r_ip")


def test_the_host_name_separates_a_node_name_with_dashes_from_the_resource(read):
    reading = read(
        "Nov 23 02:01:35 db-2 pacemaker-controld  [912] (process_lrm_event) \tnotice: "
        r"db-2-mysql_start_0:18 [ ocf-exit-reason:Setup problem\n ]" + "\n"
    )
    assert [(event.node, event.resource, event.call) for event in naive_events(reading)] == [("db-2", "mysql", 18)]


def test_a_monitor_with_the_expected_result_is_not_a_failure(read):
    """A promoted instance answers 8; the target stands in the transition key of the line before."""
    asked = "crmd: [1]: info: do_lrm_rsc_op: Performing key=13:3:8:4863814a op=p:1_monitor_5000 )"
    answered = "crmd: [1]: info: process_lrm_event: LRM operation p:1_monitor_5000 (call=8, rc={}, cib-update=7, confirmed=false) x"
    for rc, failures in ((8, 0), (0, 1), (7, 1)):
        reading = read("".join(f"Nov 23 03:04:01 n {text}\n" for text in (asked, answered.format(rc))))
        assert len(reading.records) == failures


@pytest.mark.parametrize("damage", [b"\xff\xfe", b"\0" * 4096, b"\x1b[32m"])
def test_binary_bytes_hide_no_event(read, damage):
    assert [event.kind for event in naive_events(read(damage + b"\n" + damage + DETAIL.encode()))] == [
        "operation-result"
    ]


def test_corosync_2_writes_no_time_into_its_own_log_and_pacemakers_next_line_gives_it(read):
    log = read(
        "[434] node01 corosyncnotice  [TOTEM ] A new membership (10.0.0.1:507) was formed. Members left: 2\n"
        "[434] node01 corosyncwarning [MAIN  ] Totem is unable to form a cluster because of an operating system fault\n"
        "Dec 20 15:24:09 [501] node01       crmd:   notice: peer_update:    Node node02 state is now lost | nodeid=2\n"
    )
    left, fault, lost = naive_events(log)
    assert left.time_us == lost.time_us is not None
    assert fault.time_us is None  # nothing answers to that, so the next line may be from much later
    assert {event.program for event in (left, fault)} == {"corosync"}


@pytest.mark.parametrize(
    ("message", "is_event"),
    [
        ("debug: r_ip_monitor_5000[250] exited with status 0", False),
        ("debug: r_ip monitor (call 11, PID 250) exited with status 0 (execution time 63ms)", False),
        (
            "debug: finished - rsc:r_ip action:monitor call_id:11 pid:250 exit-code:0 exec-time:63ms queue-time:0ms",
            False,
        ),
        (
            "debug: finished - rsc:r_ip action:monitor call_id:11 pid:250 exit-code:0 exec-time:9063ms queue-time:0ms",
            True,
        ),
        ("debug: r_ip monitor (call 11, PID 250) exited with status 0 (execution time 9.063s)", True),
        ("debug: r_ip monitor (call 11, PID 250) exited with status 7 (execution time 63ms)", True),
        ("debug: r_ip_monitor_5000[250] exited with status 7", True),
        ("debug: r_ip_start_0[250] exited with status 0", True),
        ("info: r_ip monitor (call 11, PID 250) exited with status 0 (execution time 63ms)", True),
    ],
)
def test_a_quick_good_monitor_in_a_debug_log_is_no_event(read, message, is_event):
    log = read(f"Nov 23 02:01:35.047 node01 pacemaker-execd     [92] (log_finished) \t{message}")
    assert (len(naive_events(log)), log.input.undecoded_count) == (is_event, 0)

"""The parts of a log are joined to what reading it at once gives."""

import pytest

from ha_report.cluster.model.core import InputFile
from parsers.logs.event_limit import trim_events
from parsers.logs.log_file import read_blocks, read_log
from parsers.logs.parallel import Log, join, read_logs
from parsers.logs.parsed_log import ParsedLog
from parsers.logs.timestamps_and_year_rollover import LineTime
from parsers.logs.window import LogSection

ERROR = "Nov 23 02:01:{:02} node02 crmd[1]:   error: The moon is full\n"
CRMD = "Nov 23 03:04:01 node02 crmd: [1]: info: "
REQUEST = CRMD + "do_lrm_rsc_op: Performing key=13:3:8:4863814a op=p:1_monitor_5000 )\n"
RESULT = CRMD + "process_lrm_event: LRM operation {} (call=8, rc={}, cib-update=7, confirmed=false) x\n"


def part_of(text):
    part = ParsedLog(InputFile("log"), unrequested=[])
    read_blocks([text.encode()], part)
    return part


def errors(*seconds):
    return "".join(map(ERROR.format, seconds))


def test_a_joined_log_has_the_times_of_both_parts():
    whole, part = part_of(errors(1, 2)), part_of(errors(3, 4))
    first, last, samples = whole.first, part.last, whole.samples + part.samples
    join(whole, part)
    assert (whole.first, whole.last, whole.samples) == (first, last, samples)
    assert whole.lines == [1, 2, 3, 4]


def test_events_that_were_left_out_of_any_part_are_counted():
    whole, part = part_of(errors(1, 2)), part_of(errors(3, 4, 5))
    trim_events([whole], 1)
    trim_events([part], 1)
    join(whole, part)
    assert whole.left_out == {"unexplained": 3}


@pytest.mark.parametrize("damaged", [0, 1])
def test_damage_in_any_part_is_that_of_the_log(damaged):
    parts = [part_of(errors(1)), part_of(errors(2))]
    parts[damaged].input.skipped = "not read to its end: Input/output error"
    join(*parts)
    assert parts[0].input.skipped == "not read to its end: Input/output error"


def test_a_result_that_fails_by_the_request_in_an_earlier_part_keeps_its_place_among_the_failures():
    whole = part_of(REQUEST)
    join(whole, part_of(RESULT.format("p:1_monitor_5000", 0) + RESULT.format("r_ip_start_0", 1)))
    assert [(record.source.line, record.rc, record.expected_rc) for _, record, _ in whole.records] == [
        (2, 0, 8),
        (3, 1, None),
    ]


def test_a_small_log_is_read_at_once(tmp_path):
    path = tmp_path / "log"
    path.write_text(errors(1, 2, 3))
    at_once = ParsedLog(InputFile("log"))
    read_log(path, at_once)
    assert list(read_logs([Log(path, InputFile("log"))], 1)) == [at_once]


def test_of_a_section_only_its_lines_are_read_and_they_keep_their_numbers(tmp_path):
    path = tmp_path / "log"
    path.write_text(errors(1, 2, 3, 4))
    width, moment = len(errors(1)), LineTime(0, absolute=True, dated=True)
    [log] = read_logs([Log(path, InputFile("log"), LogSection(width, 3 * width, moment, moment, None))], 1)
    assert log.lines == [2, 3]

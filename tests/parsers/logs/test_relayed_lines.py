"""Lines that a relay or a log viewer has passed on keep their host, program and message."""

import pytest

from parsers.logs.line_headers import LineReader
from parsers.text.forms.log_columns import Columns, row_entry

TIME = "2026-05-04T10:00:00Z"


def fields(line):
    read = LineReader().read(line)
    return read.host, read.program, read.message


@pytest.mark.parametrize(
    "data",
    [
        "-",
        '[meta sequenceId="4"]',
        '[timeQuality tzKnown="1"][meta sequenceId="4"]',
        r'[origin note="a\] b"][meta x="\\"]',
    ],
)
@pytest.mark.parametrize("mark", ["", "\ufeff"])
def test_structured_data_is_no_part_of_the_message(data, mark):
    line = f"<29>1 {TIME} red corosync 80 - {data} {mark}[QUORUM] Members[1]: 1"
    assert fields(line) == ("red", "corosync", "[QUORUM] Members[1]: 1")


@pytest.mark.parametrize("host", ["red/192.0.2.1", "red/red", "red/relay/192.0.2.9", "s_local@red", "src@red/relay"])
def test_a_chain_of_hosts_stands_for_the_first(host):
    assert fields(f"May  4 10:00:00 {host} shop[7]: failed") == ("red", "shop", "failed")


@pytest.mark.parametrize(
    ("source", "message", "expected"),
    [
        ("red", "red shop[7]: failed", ("red", "shop", "failed")),
        ("red.example.com", "red sudo: failed", ("red", "sudo", "failed")),
        ("192.0.2.1", "red shop[7]: failed", ("red", "shop", "failed")),
        ("red", "Starting shop[7]: failed", ("red", None, "Starting shop[7]: failed")),
        ("192.0.2.1", "Starting shop: failed", ("192.0.2.1", None, "Starting shop: failed")),
    ],
)
def test_a_header_in_the_message_of_an_export_is_read(source, message, expected):
    entry = row_entry(1, [message, TIME, source], Columns(message=0, time=1, host=2, program=None, pid=None))
    assert fields(f"{TIME} {entry[3]}{entry[1]}") == expected

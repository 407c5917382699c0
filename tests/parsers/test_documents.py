"""Texts of several documents are read piece by piece, and neither many pieces nor long lines hold up the reading."""

from datetime import UTC

import pytest

from parsers import documents
from parsers.documents import MAX_STATUS_LINE, read_document
from tests.support.growth import grows_evenly

pytestmark = pytest.mark.bulk

SNAPSHOT = """\
Stack: corosync
Current DC: node01 (version 2.1.5-a3f44794f94) - partition with quorum
Last updated: Mon Nov 23 02:01:35 2026
2 nodes configured
1 resource instance configured
Online: [ node01 node02 ]

Full list of resources:

r_ip\t(ocf::heartbeat:IPaddr2):\t Started node02
what nobody knows"""
SECTION = f"#==[ Command ]======================================#\n# /usr/sbin/crm_mon -r -1\n{SNAPSHOT}\n\n"


def document_of(text):
    return read_document(text.encode(), None, "crm.txt", UTC)


def test_each_section_is_a_document_whose_lines_are_those_of_the_file():
    document = document_of("#==[ Verification ]=#\n" + SECTION * 3)
    assert [node.name for snapshot in document.snapshots for node in snapshot.nodes] == ["node01", "node02"] * 3
    assert [source.line for source in document.undecoded] == [14, 28, 42]
    assert document.damage is None


def test_too_many_sections_give_a_note_on_where_reading_stopped(monkeypatch):
    monkeypatch.setattr(documents, "_MAX_PADDING_LINES", 30)
    document = document_of(SECTION * 10)
    assert len(document.snapshots) == 2
    assert document.damage == "it has too many sections; the unread part begins on line 29"


@pytest.mark.sweeps
def test_reading_a_file_of_only_sections_is_bounded():
    assert document_of("#==[ x ]=#\n" * 200_000).damage


@pytest.mark.parametrize(
    "line",
    ["Stack: corosync (Pacemaker", "Stack: corosync (Pacemaker (", "Online: [", "\t* Online: [ [", "  * r_ip 'x"],
)
@pytest.mark.parametrize("filler", ["a", " ", "[", "a-", "(a", "1:", "='", "Current DC: "])
def test_an_endless_line_is_read_quickly(line, filler):
    def read(size):
        assert len(document_of(f"{SNAPSHOT}\n\n{line}{filler * (size // len(filler))}").snapshots) == 1

    assert grows_evenly(read, 20_000)


def test_empty_lines_cost_next_to_nothing():
    assert len(document_of(SNAPSHOT + "\n" * 1000).snapshots) == 1
    assert grows_evenly(lambda size: document_of(SNAPSHOT + "\n" * size), 10_000)


def test_a_truncated_setting_is_not_taken_for_complete():
    name = "x" * MAX_STATUS_LINE
    [configuration] = document_of(f"primitive r_ip IPaddr2 params ip={name}24 nic=eth0\n").facts
    assert configuration.resources[0].parameters == {"ip": f"{name}24", "nic": "eth0"}


def test_a_line_of_usual_length_is_read_whole():
    nodes = " ".join(f"node{number:03}" for number in range(900))
    document = document_of(SNAPSHOT.replace("node01 node02", nodes))
    assert len(nodes) < MAX_STATUS_LINE
    assert len(document.snapshots[0].nodes) == 900

"""Surroundings of proofs in files that are really there: two nodes, a few seconds."""

import gzip

import pytest

from ha_report.cluster.model.core import Evidence, InputFile
from ha_report.cluster.quotes import LineOffsets, Quotes
from ha_report.views import context_lines
from ha_report.views.context_lines import LONGEST_NEIGHBOUR, MAX_QUOTED_LINES, line_contexts
from tests.reports.sample_data import BEGIN_US, cluster_data, event

LOGS = {
    "node01/pacemaker.log": [
        "Nov 23 02:01:30.000 node01 controld: quiet",
        "Nov 23 02:01:35.100 node01 controld: Initiating start",
        "Nov 23 02:01:35.600 node01 controld: Event failed",
        "Nov 23 02:01:50.000 node01 controld: idle",
    ],
    "node02/pacemaker.log": [
        "Nov 23 02:01:34.900 node02 based: before",
        "",
        "Nov 23 02:01:35  IPaddr2(r_ip)[158]: ERROR: Unable to find nic",
        "Nov 23 02:01:35.575 node02 controld: Result of start",
        "Nov 23 02:01:36.000 node02 based: behind",
    ],
    "node02/ip_route.txt": ["192.168.100.0/24 dev eth0", "default via 192.168.100.1"],
}
HOUR = 3_600_000_000  # microseconds
KNOWN = {("node01", 2): 35.1, ("node01", 3): 35.6, ("node02", 4): 35.575}


@pytest.fixture
def logs(tmp_path):
    """Cluster data whose files can be read again."""
    paths = {}
    for name, lines in LOGS.items():
        path = tmp_path / name
        path.parent.mkdir(exist_ok=True)
        path.write_text("\n".join(lines) + "\n")
        paths[name] = path
    events = [
        event(second, "x", writer=node, node=node, file=f"{node}/pacemaker.log", line=line)
        for (node, line), second in KNOWN.items()
    ]
    inputs = [InputFile(name, name[:6], "x", 900, len(lines)) for name, lines in LOGS.items()]
    return cluster_data(sorted(events, key=lambda entry: entry.time_us), inputs=inputs, quotes=Quotes(paths))


def evidence(file, line):
    return Evidence(file, line, LOGS[file][line - 1])


RESULT = evidence("node02/pacemaker.log", 4)


def context(logs, line):
    return line_contexts(logs, [line])[line]


def test_the_lines_of_all_nodes_are_in_one_order_of_time(logs):
    found = context(logs, RESULT)
    assert [(line.node, line.line.line) for line in found.lines] == [
        ("node02", 1), ("node02", 3), ("node01", 2), ("node02", 4), ("node01", 3), ("node02", 5),
    ]  # fmt: skip


def test_only_proof_lines_are_quoted(logs):
    found = context(logs, RESULT)
    quoted = [line.line for line in found.lines if line.quoted]
    assert quoted == [RESULT]


def test_a_line_that_is_no_event_has_its_time_corrected_as_the_known_line_has(logs):
    """The clock of node02 is an hour ahead of what its lines are corrected to."""
    logs.event_rows = [
        event._replace(time_us=event.time_us - HOUR) if event.writer == "node02" else event for event in logs.event_rows
    ]
    found = context(logs, evidence("node02/pacemaker.log", 5))
    assert (found.node, found.time.timestamp() * 1_000_000) == ("node02", BEGIN_US - HOUR + 36_000_000)


def test_a_line_of_a_file_that_is_no_log_has_only_its_neighbours(logs):
    found = context(logs, evidence("node02/ip_route.txt", 1))
    assert (found.time, [(line.line.line, line.quoted) for line in found.lines]) == (None, [(1, True), (2, False)])


def test_an_unreadable_file_gives_no_context(logs):
    logs.quotes = Quotes({})
    assert line_contexts(logs, [RESULT]) == {}


def test_a_proof_of_a_hundred_moments_keeps_its_size(tmp_path):
    lines = [f"Nov 23 02:{number // 60:02}:{number % 60:02} node01 crmd: {number} {'x' * 900}" for number in range(900)]
    (tmp_path / "log").write_text("\n".join(lines) + "\n")
    events = [event(60 * 9 + number, "x", file="log", line=number + 1) for number in range(900)]
    many = cluster_data(
        events, inputs=[InputFile("log", "node01", "x", 900_000, 900)], quotes=Quotes({"log": tmp_path / "log"})
    )
    proof = tuple(Evidence("log", line, lines[line - 1]) for line in range(1, 900, 9))
    found = line_contexts(many, proof)
    assert tuple(found) == proof[:MAX_QUOTED_LINES]
    line = [line for around in found.values() for line in around.lines]
    assert max(len(entry.line.text) for entry in line if not entry.quoted) <= LONGEST_NEIGHBOUR + 2


def test_compressed_logs_are_quoted_as_plain_ones_are(logs, tmp_path):
    proofs = [RESULT, evidence("node01/pacemaker.log", 2), evidence("node02/ip_route.txt", 1)]
    plain = line_contexts(logs, proofs)
    paths = {name: tmp_path / f"{name}.gz" for name in LOGS}
    for name, path in paths.items():
        path.write_bytes(gzip.compress((tmp_path / name).read_bytes()))
    logs.quotes = Quotes(paths)
    assert line_contexts(logs, proofs) == plain


@pytest.mark.parametrize(("passed", "lines"), [([(800 * 50, 800)], 7), ([], 0)])
def test_separate_reads_are_limited_by_a_budget(tmp_path, monkeypatch, passed, lines):
    """Of a log of 900 lines a tenth may be read: enough where reading may begin at line 801."""
    monkeypatch.setattr(context_lines, "MAX_SCANNED_BYTES", 90 * 50)
    logs = [f"Nov 23 02:{number // 60:02}:{number % 60:02} node01 crmd: {number}".ljust(49) for number in range(900)]
    (tmp_path / "log").write_text("\n".join(logs) + "\n")
    proof = (Evidence("log", 850, logs[849]),)
    entry = cluster_data(
        [event(849, "x", file="log", line=850)],
        inputs=[InputFile("log", "node01", "x", 900 * 50, 900)],
        quotes=Quotes({"log": tmp_path / "log"}, {"log": LineOffsets(passed)}),
    )
    assert sum(len(found.lines) for found in line_contexts(entry, proof).values()) == lines

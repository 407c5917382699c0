"""The whole input is read, and a limit that takes effect is told."""

import gzip
import json

import pytest
from click.testing import CliRunner

from ha_report.cluster.model.core import CLUSTER_STOPPED
from ha_report.commands.main import main
from ha_report.diagnosis.engine import findings_of
from ha_report.logs.reader import node_messages
from ha_report.reading.read_sources import read_cluster_data
from parsers import documents
from parsers.logs import output_anchors
from parsers.recognise import MANIFEST, TEXT_SIGNATURES
from parsers.text import later_outputs
from tests.support.timed_logs import CONTROLLER, failed, line, logs, started, write

STATUS = """Current DC: node01 - partition with quorum
Online: [ node01 ]

 web (ocf::heartbeat:nginx): Stopped

Failed Actions:
* web_start_0 on node01 'unknown error' (1): call=7, status=complete, exitreason='licence has expired'
"""
CHATTER = "".join(f"{line(second, f'cron[3]: run {second}')}\n" for second in range(2000))
DISK_FULL = "shop[5]: ERROR: cannot write /srv/shop/journal: No space left on device"


def run(*words):
    return CliRunner().invoke(main, [*map(str, words)], catch_exceptions=False).stdout


def screen(*words):
    return " ".join(run(*words).split())


@pytest.mark.parametrize(
    "content",
    [(CHATTER + STATUS).encode(), (CHATTER + STATUS + CHATTER).encode(), gzip.compress((CHATTER + STATUS).encode())],
    ids=["at the end", "in the middle", "compressed"],
)
def test_a_status_below_a_long_log_is_read(tmp_path, content):
    (tmp_path / "paste").write_bytes(content)
    report = screen("show", tmp_path / "paste")
    assert "licence has expired" in report
    assert "paste:2007" in report


def test_a_status_inside_a_log_too_large_for_a_paste_is_read(tmp_path, monkeypatch):
    monkeypatch.setattr(later_outputs, "_may_be_paste", lambda _path: False)
    (tmp_path / "log").write_text(CHATTER + STATUS + CHATTER)
    assert "licence has expired" in screen("show", tmp_path / "log")


def test_a_status_beyond_what_is_read_of_a_document_is_told_and_forbids_an_all_clear(tmp_path, monkeypatch):
    monkeypatch.setattr(later_outputs, "_may_be_paste", lambda _path: False)
    monkeypatch.setattr(documents, "MAX_DOCUMENT_BYTES", 1 << 20)
    (tmp_path / "log").write_text("\n".join([*started(0), CHATTER * 10, STATUS]))
    done = CliRunner().invoke(main, ["show", str(tmp_path / "log")])
    assert (done.exit_code, "split it" in done.stdout) == (3, True)
    assert "no failure" not in done.stdout.lower()


ADDRESSES = """2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc fq_codel state UP
    inet 192.0.2.11/24 brd 192.0.2.255 scope global eth0
"""
PING = """PING 192.0.2.1 (192.0.2.1) 56(84) bytes of data.

--- 192.0.2.1 ping statistics ---
3 packets transmitted, 0 received, 100% packet loss, time 2031ms
"""


@pytest.mark.parametrize("pack", [bytes, gzip.compress], ids=["plain", "compressed"])
@pytest.mark.parametrize("output", [ADDRESSES, PING], ids=["ip", "ping"])
def test_another_output_is_read_alike_inside_a_log_too_large_for_a_paste(tmp_path, monkeypatch, output, pack):
    def networks():
        with read_cluster_data([str(tmp_path / "log")], None, lambda _line: None) as (data, _problems):
            return repr(data.facts)

    (tmp_path / "log").write_bytes(pack("\n".join([*started(0), CHATTER + output + CHATTER]).encode()))
    of_a_paste = networks()
    monkeypatch.setattr(later_outputs, "_may_be_paste", lambda _path: False)
    assert "192.0.2.1" in of_a_paste
    assert networks() == of_a_paste


@pytest.mark.parametrize(("text", "is_told"), [(PING, True), (line(9, "watch[4]: 64 bytes: icmp_seq=1 ttl=64"), False)])
def test_an_output_beyond_what_is_read_of_a_document_is_told_unless_it_was_logged(tmp_path, monkeypatch, text, is_told):
    monkeypatch.setattr(later_outputs, "_may_be_paste", lambda _path: False)
    monkeypatch.setattr(documents, "MAX_DOCUMENT_BYTES", 1 << 20)
    (tmp_path / "log").write_text("\n".join([*started(0), CHATTER * 10, text]))
    assert ("split it" in screen("show", tmp_path / "log")) == is_told


def test_the_scanner_notices_each_format_that_people_paste():
    fuller_examples = {
        "ha.cf": "deadtime 10",
        "versions": "resource-agents-4.10.0-34.el9.x86_64",
        "units": "   Loaded: loaded (/usr/lib/systemd/system/pacemaker.service; enabled)",
        "firewalld-zones": "  icmp-block-inversion: no",
        "members": "    Nodeid      Votes Name",
    }
    missed = set()
    for row in TEXT_SIGNATURES:
        example = fuller_examples.get(row.format, row.example)
        has_anchor = any(anchor in example.encode() for anchor in output_anchors.ANCHORS)
        if not (has_anchor and output_anchors.is_output_line(example)):
            missed.add(row.format)
    assert missed == {CLUSTER_STOPPED, MANIFEST, "hosts"}  # these count only as files of their own


def test_stack_traces_below_the_beginning_are_no_outputs():
    text = CHATTER + "\tat shop.Main.run(Main.java:7)\n" * 9000
    assert len(later_outputs.text_to_recognise(text)) == later_outputs.HEAD_BYTES


def loud_log(tmp_path, requests):
    rows = [*started(0), line(95, DISK_FULL), *(line(97, f"shop[5]: served {text}") for text in requests), failed(100)]
    return write(tmp_path, {"node01/syslog": rows})


def test_an_error_before_many_ordinary_lines_is_found(tmp_path):
    report = screen("show", loud_log(tmp_path, range(2000)))
    assert "No space left on device" in report
    assert "were searched" not in report


def test_a_search_that_ends_at_its_limit_is_told_and_claims_no_absence(tmp_path, monkeypatch):
    monkeypatch.setattr(node_messages, "MAX_MESSAGES", 10)
    folder = loud_log(tmp_path, (f"page {letter * 3}" for letter in "ghijklmnopqrstuvwxyz"))
    assert "Only the last lines of node01/syslog before the failure were searched" in screen("show", folder)
    assert "Searches for clues" not in screen("show", folder)
    report = screen("show", "--all", folder)
    assert "Searches for clues skipped some lines of node01/syslog" in report
    assert "found no reason" not in report


def crashes(count, lines_before):
    """Return hourly failures of shop, each with the lines that `lines_before` gives for its number."""
    rows = started(0)
    for number in range(1, count + 1):
        second = number * 3600
        rows += [line(second - 3, text) for text in lines_before(number)]
        rows += [failed(second), line(second + 1, f"{CONTROLLER} Result of stop operation for shop on node01: ok")]
        rows += started(second + 2)
    return {"node01/syslog": rows}


def test_a_failure_with_another_error_is_not_one_of_its_series(tmp_path):
    files = crashes(8, lambda number: [DISK_FULL if number == 4 else "shop[5]: ERROR: out of memory"])
    run("analyze", write(tmp_path / "in", files), "-o", tmp_path / "out", "--logs", "none")
    findings = json.loads((tmp_path / "out/report.json").read_text())["findings"]
    [fourth] = [finding for finding in findings if "T04:00:00" in (finding["time"] or "")]
    assert "No space left" in json.dumps(fourth)
    assert "are the same" not in json.dumps(fourth)


def test_the_trigger_of_the_first_of_many_failures_is_found(tmp_path):
    command = "sudo: mara : TTY=pts/0 ; PWD=/ ; USER=root ; COMMAND=/usr/bin/rm /srv/shop/shop.conf"
    error = "shop[5]: ERROR: cannot open /srv/shop/shop.conf: No such file or directory"
    files = crashes(45, lambda number: [command, error] if number == 1 else [])
    with logs(tmp_path, files) as data:
        first = min(findings_of(data), key=lambda finding: finding.time)
        assert any("mara ran sudo rm" in part.sentence for part in first.wording.parts)


@pytest.mark.parametrize("stray_second", [30, 30_000], ids=["early", "late"])
@pytest.mark.parametrize("per_second", [1, 100], ids=["quiet", "busy"])
def test_lines_prints_a_line_that_is_far_out_of_order(tmp_path, stray_second, per_second):
    rows = [line(600 + number / per_second, f"app[3]: request {number}") for number in range(4000)]
    rows.insert(1500, line(stray_second + 1, "app[3]: held back"))
    folder = write(tmp_path, {"node01/syslog": [*started(0), *rows]})
    begin, end = (line(second, "")[:19] for second in (stray_second, stray_second + 10))
    printed = [json.loads(row) for row in run("lines", folder, "--format", "json", "-f", begin, "-t", end).splitlines()]
    assert ["held back" in json.dumps(row) for row in printed] == [True]


@pytest.mark.parametrize("name", ["syslog", "syslog.1.gz"])
def test_lines_marks_where_it_cuts_a_line_and_prints_the_next(tmp_path, name):
    rows = [*started(0), line(5, "app[3]: " + "word " * 700_000), line(6, "app[3]: next"), failed(9)]
    printed = run("lines", write(tmp_path, {f"node01/{name}": rows}), "--no-redact")
    assert "[ha-report has cut this line here]" in printed
    assert "next" in printed[-600:]

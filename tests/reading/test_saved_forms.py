"""A log and a status give the same first finding in whatever form people save and paste them: each is made of one sample here."""

import csv
import io
import json
import re
import textwrap
from datetime import UTC

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.reading.read_sources import read_cluster_data
from parsers.text.dates import MONTHS as MONTH_NUMBERS
from parsers.text.dates import latest_date, month_number
from tests.reading.saved_forms import LOG, OF_BOTH, STATUS

pytestmark = pytest.mark.bulk

ENTRIES = [re.fullmatch(r"\w+ \d+ (\S+) (\S+) ([^\s\[]+)\[(\d+)\]:\s*(.*)", line).groups() for line in LOG.splitlines()]


def rows(delimiter, names, entries):
    output = io.StringIO()
    csv.writer(output, delimiter=delimiter).writerows([*([names] if names else []), *entries])
    return output.getvalue()


def objects(**names):
    """Return the log entries as objects with these names for time, host, program, process id and message."""
    return [
        {names[key]: value for key, value in zip(names, entry, strict=False)}
        for entry in (
            (f"2026-11-23T{time}Z", host, program, pid, message) for time, host, program, pid, message in ENTRIES
        )
    ]


OF_LOGS = {
    "mail that breaks lines but no paths": lambda text: "\n".join(
        part
        for line in f"Nov 23 02:01:30 node02 app[1]: /{'x' * 150}\n{text}".splitlines()
        for part in textwrap.wrap(line, 76, break_long_words=False)
    ),
    # Log viewers
    "spreadsheet with names of columns in German": lambda _: rows(
        ";", ["Zeit", "Rechner", "Programm", "Meldung"],
        [(f"23.11.2026 {time}", host, f"{program}[{pid}]", message) for time, host, program, pid, message in ENTRIES]),
    "table without names of columns": lambda _: rows(
        "\t", None, [(f"2026-11-23 {time}", "daemon.notice", host, f"{program}[{pid}]: {message}")
                     for time, host, program, pid, message in ENTRIES]),
    "Azure Monitor": lambda _: rows(
        ",", ["TimeGenerated [UTC]", "Computer", "SyslogMessage", "ProcessName", "ProcessID"],
        [(f"11/23/2026, {time[1:]}.041 AM", host, message, program, pid) for time, host, program, pid, message in ENTRIES]),
    "database client": lambda _: "+------+\n| time | host | program | message |\n+------+\n" + "".join(
        f"| 2026-11-23 {time} | {host} | {program} | {message} |\n" for time, host, program, _, message in ENTRIES) + "+------+\n",
    "Elasticsearch": lambda _: json.dumps({"took": 3, "hits": {"total": 8, "hits": [
        {"_index": "x", "_source": entry} for entry in objects(time="@timestamp", host="host", program="program", pid="pid", message="message")]}}),
    "Google Cloud": lambda _: json.dumps([
        {"jsonPayload": entry, "timestamp": entry["when"], "labels": {}}
        for entry in objects(time="when", host="host", program="ident", pid="pid", message="message")], indent=2),
    "Loki": lambda text: json.dumps({"status": "success", "data": {"result": [
        {"stream": {"job": "syslog"}, "values": [["1795399295000000000", line] for line in text.splitlines()]}]}}),
    "keys and values": lambda _: "".join(
        f"time=2026-11-23T{time}Z host={host} program={program} pid={pid} msg={json.dumps(message)}\n"
        for time, host, program, pid, message in ENTRIES),
    "table with several columns of text": lambda _: rows(
        ",", ["Level", "Log", "Time", "Host", "Event"],
        [("Info", "System", f"2026/11/23 {time}", host, f"{program}[{pid}]: {message}") for time, host, program, pid, message in ENTRIES]),
    # Journals and small systems
    "systemctl status, cut at the width": lambda text: "".join(
        f"{line if len(line) < 124 else line[:123] + '…'}\n" for line in text.splitlines()),
    "journalctl -o json as one array": lambda _: json.dumps([
        {"__REALTIME_TIMESTAMP": f"179539929{time[-1]}000000", "_HOSTNAME": host, "SYSLOG_IDENTIFIER": program, "_PID": pid, "MESSAGE": message}
        for time, host, program, pid, message in ENTRIES]),
    "journalctl -o short-full in German": lambda text: text.replace("Nov 23 02:01:35", "Mo 2026-11-23 02:01:35 UTC").replace(
        "Nov 23 02:01:36", "Mo 2026-11-23 02:01:36 UTC"),
    "logread of OpenWrt": lambda _: "".join(
        f"Mon Nov 23 {time} 2026 daemon.notice {program}[{pid}]: {message}\n" for time, _, program, pid, message in ENTRIES),
    "dates of the United States": lambda text: text.replace("Nov 23", "11/23/2026"),
    "dates of a web server": lambda text: re.sub(r"Nov 23 (\S+)", r"[23/Nov/2026:\1 +0000]", text),
}  # fmt: skip
# Short names of November by glibc's strftime, where they are not "Nov".
MONTHS = ("ноя", "11월", "lis", "Kas", "marras", "Νοε", "лис", "พ.ย.", "Thg 11", "lapkr.", "11月")


def first_finding(folder, text):
    """Return rule, node and resource of the first finding on a saved text, and the second of the failure."""
    path = folder / "saved"
    path.write_bytes(text if isinstance(text, bytes) else text.encode())
    with read_cluster_data([str(path)], UTC, lambda _: None, jobs=1) as (data, problems):
        first = findings_of(data)[0]
        assert problems == []
        return first.rule, first.node, first.resource, str(first.time)[5:19]


EXPECTED = ("ipaddr2-no-route", "node02", "r_ip", "11-23 02:01:36")


@pytest.mark.parametrize("text", [LOG, STATUS], ids=["log", "status"])
@pytest.mark.parametrize("form", OF_BOTH)
def test_a_saved_text_gives_the_same_result_as_the_clean_one(tmp_path, form, text):
    assert first_finding(tmp_path, OF_BOTH[form](text)) == first_finding(tmp_path, text) == EXPECTED


@pytest.mark.parametrize("form", OF_LOGS)
def test_a_saved_log_gives_the_same_result_as_the_clean_one(tmp_path, form):
    assert first_finding(tmp_path, OF_LOGS[form](LOG)) == EXPECTED


@pytest.mark.parametrize("month", MONTHS)
def test_a_log_is_dated_in_the_language_of_the_system(tmp_path, month):
    assert first_finding(tmp_path, LOG.replace("Nov", month)) == EXPECTED


def test_a_status_reformatted_as_an_office_list_is_read(tmp_path):
    assert first_finding(tmp_path, re.sub(r"(?m)^( *)\*", r"\1o", STATUS)) == EXPECTED


CODE_PAGES = ("cp1252", "cp1250", "iso8859_2", "iso8859_9")


@pytest.mark.parametrize(
    ("month", "encoding", "remark", "number"),
    [
        ("août", "cp1252", "", 8),
        ("août", "cp1252", "Fichier non trouvé", 8),
        ("paź", "iso8859_2", "", 10),
        ("paź", "iso8859_2", "Brak dostępu", 10),
        ("paź", "cp1250", "", 10),
        ("Şub", "iso8859_9", "", 2),
        ("Ağu", "iso8859_9", "", 8),
        ("nóv", "cp1252", "", 11),
    ],
)
def test_a_log_in_a_code_page_is_dated(tmp_path, month, encoding, remark, number):
    log = f"{LOG}Nov 23 02:01:37 node02 backup[7]: {remark}\n".replace("Nov", month)
    assert first_finding(tmp_path, log.encode(encoding)) == (*EXPECTED[:3], f"{number:02}-23 02:01:36")


@pytest.mark.parametrize("written", CODE_PAGES)
@pytest.mark.parametrize("read", ["utf-8", "cp1250", "cp1252", "cp1254"])
def test_no_misread_month_is_taken_for_another(written, read):
    names = [name for name in MONTH_NUMBERS if name.encode(written, "replace").decode(written) == name]
    found = [month_number(name.encode(written).decode(read, "replace")) for name in names]
    assert found == [MONTH_NUMBERS[name] for name in names]


@pytest.mark.parametrize("word", ["\ufffd\ufffd\ufffd", "f\ufffdr", "für"])
def test_another_foreign_word_is_no_month(word):
    assert month_number(word) is None


def test_the_output_of_date_is_read_in_an_undetected_code_page():
    assert latest_date("jeu. 20 ao\ufffdt 2020 02:01:35 UTC") == latest_date("2020-08-20 02:01:35")

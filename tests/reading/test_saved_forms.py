"""A log and a status give the same first finding in whatever form people save and paste them: each is made of one sample here."""

import binascii
import csv
import gzip
import io
import json
import quopri
import re
import textwrap
from datetime import timezone
from email.message import EmailMessage
from html import escape

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.reading import read_incident

LOG = """\
Nov 23 02:01:35 node02 pacemaker-controld[96]:  notice: Requesting local execution of probe operation for r_ip on node02
Nov 23 02:01:35 node02 IPaddr2(r_ip)[126]: ERROR: Unable to find nic or netmask.
Nov 23 02:01:35 node02 pacemaker-controld[96]:  notice: Result of probe operation for r_ip on node02: not running
Nov 23 02:01:35 node02 pacemaker-controld[96]:  notice: Requesting local execution of start operation for r_ip on node02
Nov 23 02:01:36 node02 IPaddr2(r_ip)[158]: ERROR: Unable to find nic or netmask.
Nov 23 02:01:36 node02 IPaddr2(r_ip)[158]: ERROR: [findif] failed
Nov 23 02:01:36 node02 pacemaker-controld[96]:  notice: Result of start operation for r_ip on node02: error ([findif] failed)
Nov 23 02:01:36 node02 pacemaker-attrd[94]:  notice: Setting fail-count-r_ip#start_0[node02]: (unset) -> INFINITY
"""
STATUS = """\
Cluster Summary:
  * Stack: corosync
  * Current DC: node01 (version 2.1.5-a3f44794f94) - partition with quorum
  * Last updated: Mon Nov 23 02:01:39 2026
  * 2 nodes configured
  * 1 resource instance configured

Node List:
  * Online: [ node01 node02 ]

Active Resources:
  * r_ip\t(ocf:heartbeat:IPaddr2):\t Started node01

Failed Resource Actions:
  * r_ip start on node02 returned 'error' ([findif] failed) at Mon Nov 23 02:01:36 2026 after 56ms
"""
ENTRIES = [re.fullmatch(r"\w+ \d+ (\S+) (\S+) ([^\s\[]+)\[(\d+)\]:\s*(.*)", line).groups() for line in LOG.splitlines()]


def each_line(change):
    """Return what changes each line, with its number."""
    return lambda text: "".join(f"{change(number, line)}\n" for number, line in enumerate(text.splitlines(), 1))


def mail_with(text, **attachment):
    message = EmailMessage()
    message["From"], message["Subject"] = "admin@example.com", "cluster"
    message.set_content("See the attached file.\n")
    message.add_attachment(text, **attachment)
    return message.as_bytes()


def uuencoded(text):
    data = text.encode()
    lines = b"".join(binascii.b2a_uu(data[begin : begin + 45]) for begin in range(0, len(data), 45))
    return b"begin 644 ha-log\n" + lines + b"`\nend\n"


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


RECORDING = '{"version": 2, "width": 200, "height": 50, "timestamp": 1795399000}\n'
OF_BOTH = {
    # Encodings
    "UTF-8 read as Windows-1252": lambda text: text.replace("  ", "Â\xa0 "),
    "UTF-16 that is cut off": lambda text: text.encode("utf-16")[:-1],
    "Cyrillic before it, in KOI8-R": lambda text: f"Кластер не запускается, вот журнал\n{text}".encode("koi8_r"),
    # Mail and tickets
    "attached to a mail": lambda text: mail_with(text.encode(), maintype="application", subtype="octet-stream", filename="ha-log"),
    "attached and compressed": lambda text: mail_with(
        gzip.compress(text.encode()), maintype="application", subtype="gzip", filename="ha-log.gz"
    ),
    "uuencoded": uuencoded,
    "escaped twice": lambda text: escape(escape(text)),
    "ticket as XML": lambda text: f"<?xml version='1.0'?><item><title>Bug</title><description>{escape(text)}</description></item>",
    "Jira": lambda text: f"h3. Log\n{{noformat}}\n{text}{{noformat}}\n",
    "quoted with initials": each_line(lambda _, line: f"AB> {line}"),
    "list in a chat": each_line(lambda _, line: f"• {line}"),
    "source of a mail without its header": lambda text: quopri.encodestring(text.encode()),
    "document of an office program as XML": lambda text: "<?xml version='1.0'?><w:document><w:body>" + "".join(
        f"<w:p><w:r><w:t>{escape(line)}</w:t></w:r></w:p>" for line in text.splitlines()) + "</w:body></w:document>",
    "NULs of a crash between lines": lambda text: text.replace("\n", "\n" + "\0" * 5000, 1),
    "line separators of Unicode": lambda text: text.replace("\n", "\u2028"),
    # Terminals
    "colours without their escape character": lambda text: text.replace("r_ip", "[01;31m[Kr_ip[m[K"),
    "colours as a program prints them": lambda text: text.replace("r_ip", "\\033[31mr_ip\\033[0m"),
    "asciinema": lambda text: RECORDING + "".join(
        json.dumps([begin / 100, "o", text.replace("\n", "\r\n")[begin : begin + 100]]) + "\n"
        for begin in range(0, len(text) + text.count("\n"), 100)
    ),
    "lines in a box": each_line(lambda number, line: f"{number:>4}   │ {line}"),
    # Tools that read several files or hosts
    "GNU parallel --tag": each_line(lambda _, line: f"node02\t{line}"),
    "kubectl logs --prefix": each_line(lambda _, line: f"[pod/node-1/ha] {line}"),
    "findstr /n on a path of Windows": each_line(lambda number, line: f"C:\\My files\\ha-log:{number}:{line}"),
    "a patch": lambda text: "--- /dev/null\n+++ b/ha-log\n@@ -0,0 +1,9 @@\n" + each_line(lambda _, line: f"+{line}")(text),
    "Ansible": lambda text: "ok: [node02] => " + json.dumps({"changed": True, "stdout": text, "stdout_lines": text.splitlines()}, indent=4),
    "one line with escaped newlines": lambda text: text.replace("\n", "\\n"),
}  # fmt: skip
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
    with read_incident([str(path)], timezone.utc, lambda _: None, jobs=1) as (incident, problems):
        first = findings_of(incident)[0]
        assert problems == []
        return first.rule, first.node, first.resource, str(first.time)[5:19]


EXPECTED = ("ipaddr2-no-route", "node02", "r_ip", "11-23 02:01:36")


@pytest.mark.parametrize("text", [LOG, STATUS], ids=["log", "status"])
@pytest.mark.parametrize("form", OF_BOTH)
def test_a_saved_text_gives_what_the_clean_one_gives(tmp_path, form, text):
    assert first_finding(tmp_path, OF_BOTH[form](text)) == first_finding(tmp_path, text) == EXPECTED


@pytest.mark.parametrize("form", OF_LOGS)
def test_a_saved_log_gives_what_the_clean_one_gives(tmp_path, form):
    assert first_finding(tmp_path, OF_LOGS[form](LOG)) == EXPECTED


@pytest.mark.parametrize("month", MONTHS)
def test_a_log_is_dated_in_the_language_of_the_system(tmp_path, month):
    assert first_finding(tmp_path, LOG.replace("Nov", month)) == EXPECTED


def test_a_status_that_an_office_program_listed_is_read(tmp_path):
    assert first_finding(tmp_path, re.sub(r"(?m)^( *)\*", r"\1o", STATUS)) == EXPECTED

"""A log, a status and a CIB are read alike, whatever program or person saved them: each form is made of the same text here."""

import csv
import io
import json
import quopri
import re
import textwrap
from base64 import encodebytes
from email.message import EmailMessage
from html import escape

import pytest

from parsers.text.file_head import read_head
from parsers.text.forms.wrapped import looks_wrapped
from parsers.text.restored_text import restore
from tests.parsers.text.saved_texts import CIB, ENTRIES, LOG, STATUS


def each_line(change):
    """Return what changes each line, with its number."""
    return lambda text: "".join(
        f"{change(number, line)}\n" for number, line in enumerate(text.splitlines(), 1)
    ).encode()


def mail(text, subtype="plain", encoding="base64", page=None):
    message = EmailMessage()
    message["From"], message["Subject"] = "admin@example.com", "cluster"
    message.set_content(text, subtype=subtype, cte=encoding)
    if page:
        message.add_alternative(page, subtype="html")
    return message.as_bytes()


def page(text):
    return f"<!DOCTYPE html><html><head><title>Bug 7</title><style>p {{}}</style></head><body><pre>{escape(text)}</pre></body></html>"


def journal_fields():
    for number, (time, program, pid, message) in enumerate(ENTRIES):
        yield {
            "__CURSOR": f"s=1;i={number}", "__REALTIME_TIMESTAMP": f"1795399295{time[20:26]}", "_HOSTNAME": "node02", "PRIORITY": "5",
            "SYSLOG_IDENTIFIER": program, "_PID": pid, "MESSAGE": message,
        }  # fmt: skip


def export(*, binary):
    lines = []
    for fields in journal_fields():
        for name, value in fields.items():
            data = value.encode()
            is_binary = binary and name == "MESSAGE"
            lines.append(
                name.encode() + (b"\n" + len(data).to_bytes(8, "little") if is_binary else b"=") + data + b"\n"
            )
        lines.append(b"\n")
    return b"".join(lines)


def table(delimiter, names, rows):
    output = io.StringIO()
    csv.writer(output, delimiter=delimiter).writerows([names, *rows])
    return output.getvalue().encode()


def rtf(text):
    plain = re.sub(r"([\\{}])", r"\\\1", text).replace("'", "\\'92").replace("\n", "\\par\r\n")
    return ("{\\rtf1\\ansi\\ansicpg1252{\\fonttbl{\\f0 Courier;}}{\\*\\generator X;}\\f0\\fs20 " + plain + "}").encode()


def wrapped(width, **options):
    return lambda text: "\n".join(
        "\n".join(textwrap.wrap(line, width, drop_whitespace=False, **options)) for line in text.splitlines()
    ).encode()


FORMS = {
    "UTF-16 without a mark": lambda text: text.encode("utf-16-be"),
    "UTF-32": lambda text: text.encode("utf-32"),
    "UTF-8 with a mark": lambda text: text.encode("utf-8-sig"),
    "NULs of copytruncate": lambda text: b"\0" * 200_000 + text.encode(),
    "Mac line ends": lambda text: text.replace("\n", "\r").encode(),
    "colours of grep": lambda text: text.replace("r_ip", "\x1b[01;31m\x1b[Kr_ip\x1b[m\x1b[K").encode(),
    "typed and corrected": lambda text: text.replace("node02", "nodf\be02").encode(),
    "drawn over a spinner": each_line(lambda _, line: f"|\r/\r-\r{line}" if line else line),
    "base64 mail": mail,
    "quoted-printable mail": lambda text: mail(text, encoding="quoted-printable"),
    "mail with a page beside the text": lambda text: mail(text, page=page("other text")),
    "mail that is only a page": lambda text: mail(page(text), "html"),
    "rich text": rtf,
    "page of a ticket": lambda text: page(text).encode(),
    "escaped": lambda text: escape(text).encode(),
    "kubectl logs --timestamps": each_line(lambda _, line: f"2026-11-23T11:00:00.123456789Z {line}"),
    "docker compose logs": each_line(lambda _, line: f"node-1  | {line}"),
    "ts": each_line(lambda _, line: f"Nov 23 11:00:00 {line}"),
    "narrow non-breaking spaces": lambda text: text.replace(" ", "\u202f").encode(),
}
OF_DOCUMENTS = {  # in logs, the reader of each line passes over such prefixes
    "grep -n": each_line(lambda number, line: f"{number}:{line}"),
    "grep -H": each_line(lambda _, line: f"report/status.txt:{line}"),
}
OF_LOGS = {
    "mail, 72 columns": wrapped(72, break_long_words=False),
    "mail with soft breaks": lambda text: text.replace("]: ", "]: \n").encode(),
    "terminal, 100 columns": lambda text: "\n".join(
        line[begin : begin + 100] for line in text.splitlines() for begin in range(0, len(line), 100)
    ).encode(),
    "journalctl -o json-pretty": lambda _: "\n".join(json.dumps(entry, indent=8) for entry in journal_fields()).encode(),
    "journalctl -o json-seq": lambda _: "".join(f"\x1e{json.dumps(entry)}\n" for entry in journal_fields()).encode(),
    "journalctl -o json-sse": lambda _: "".join(f"data: {json.dumps(entry)}\n\n" for entry in journal_fields()).encode(),
    "journalctl -o export": lambda _: export(binary=False),
    "journalctl -o export, binary": lambda _: export(binary=True),
    "Graylog": lambda _: table(";", ["timestamp", "source", "application_name", "process_id", "message"],
                               [(time, "node02", *rest) for time, *rest in ENTRIES]),
    "Splunk": lambda text: table(",", ["_time", "host", "_raw"], [("x", "h", line) for line in text.splitlines()]),
    "Docker": lambda text: "".join(
        json.dumps({"log": line, "stream": "stdout", "time": "2026-11-23T11:00:00Z"}) + "\n" for line in text.splitlines()).encode(),
}  # fmt: skip

CUT_OUT = """\
<snip>
64 bytes from 192.168.200.200: icmp_seq=14 ttl=64 time=0.151 ms
64 bytes from 192.168.200.200: icmp_seq=15 ttl=64 time=0.163 ms
64 bytes from 192.168.200.200: icmp_seq=16 ttl=64 time=0.214 ms
<snip>
"""


def words(text):
    return [line.split() for line in text.splitlines() if line.strip()]


@pytest.fixture
def restored(tmp_path):
    """Return a function that gives the text of a file and, for each line, the line of the file on which it begins."""

    def read(data):
        path = tmp_path / "saved"
        path.write_bytes(data)
        found = restore(path, read_head(path)[0], tmp_path / "text")
        if found is None:
            return data.decode(), None
        text = found.path.read_text()
        return text, [found.lines.original(line) for line in range(1, text.count("\n") + 1)]

    return read


@pytest.mark.parametrize("text", [LOG, STATUS, CIB], ids=["log", "status", "CIB"])
@pytest.mark.parametrize("form", FORMS)
def test_a_text_is_the_same_in_every_form(restored, form, text):
    assert words(restored(FORMS[form](text))[0]) == words(text)


@pytest.mark.parametrize("text", [STATUS, CIB], ids=["status", "CIB"])
@pytest.mark.parametrize("form", OF_DOCUMENTS)
def test_a_document_is_the_same_in_every_form(restored, form, text):
    assert words(restored(OF_DOCUMENTS[form](text))[0]) == words(text)


@pytest.mark.parametrize("form", OF_LOGS)
def test_a_log_is_the_same_in_every_form(restored, form):
    assert words(restored(OF_LOGS[form](LOG))[0]) == words(LOG)


@pytest.mark.parametrize("text", [LOG, STATUS, CIB, LOG.replace("\n", "\r\n"), LOG + "\x00" * 50 + "\n" + LOG, CUT_OUT])
def test_plain_text_is_read_where_it_is(restored, text):
    assert restored(text.encode()) == (text, None)


def test_lines_point_to_the_original_file(restored):
    data = (
        b"Subject: x\nContent-Type: text/plain\nContent-Transfer-Encoding: quoted-printable\n\n"
        + quopri.encodestring(LOG.encode())
    )
    text, originals = restored(data)
    file_lines = data.decode().split("\n")
    assert [file_lines[line - 1][:26] for line in originals] == [line[:26] for line in text.splitlines()]


def test_each_element_of_a_one_line_document_has_its_own_line(restored):
    text, originals = restored(CIB.replace("\n", "").replace("<resources>", "<resources>" + "<group/>" * 1000).encode())
    assert len(originals) == text.count("\n") > 1000
    assert set(originals) == {1}


def test_an_answered_mail_has_no_quote_inside_a_joined_line(restored):
    text = textwrap.indent(LOG.replace("]: ", "]: \n"), "> ")
    assert ">" not in restored(text.encode())[0].replace("<up>", "").replace("> 2026", "").replace("->", "")


def test_a_path_with_numbers_is_no_line_of_grep(restored):
    text = LOG.replace("]: ", "]: /dev/shm/qb-cib-3309-3314-10-header: ")
    assert restored(text.replace("]: /", "]: \n/").encode())[0] == text


def test_a_code_block_loses_its_indentation_and_keeps_that_of_its_lines(restored):
    assert restored(textwrap.indent(STATUS, "    ").encode())[0] == STATUS


def test_base64_outside_a_mail_stays_as_it_is(restored):
    data = encodebytes(LOG.encode())
    assert restored(data) == (data.decode(), None)


def test_lines_that_are_broken_at_no_one_width_look_wrapped():
    def broken(text, *widths):
        return "".join(
            f"{line[:width]}\n{line[width:]}\n" for line, width in zip(text.splitlines(), widths, strict=False)
        )

    assert looks_wrapped(broken(LOG, 97, 91, 82, 88))
    assert not looks_wrapped(broken(LOG, 90, 90, 90, 90))  # these are joined
    assert not looks_wrapped(LOG)


def test_a_list_with_markdown_escapes_is_plain_text(restored):
    text = "Node List:\n  \\* Online: \\[ node01 node02 \\]\n  \\* r\\_ip (ocf::heartbeat:IPaddr2): Started node01\n  \\* r\\_web: Stopped\n"
    assert restored(text.encode())[0] == text.replace("\\", "")

"""A log and a status, and the forms in which people save them."""

import binascii
import gzip
import json
import quopri
from email.message import EmailMessage
from html import escape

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

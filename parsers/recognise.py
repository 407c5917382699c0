"""Recognises the format of a file by its content.

Rows are tried in order.  A new text format needs a row here, and its reader in readers_by_format.py.
"""

import re
from collections.abc import Container
from functools import lru_cache
from typing import NamedTuple

from ha_report.cluster.model.core import CLUSTER_STOPPED, SCHEDULER_INPUT
from ha_report.common.safe_regex import lazy_compile

CLUSTER_CONF = "cluster.conf"
MANIFEST = "manifest"  # of ha-report's own bundles
HEAD_BYTES = 1 << 16  # bytes at the beginning of a file that are searched; see also text/later_outputs.py
MAX_PASTE_BYTES = 16 << 20  # what people paste or print into a file is smaller

# A crash, or a log that was cut while a program wrote it, leaves NULs between lines.
_NUL_RUN = lazy_compile(rb"\n\0{64,}")
_CONTROL_BYTES = bytes([*range(0x01, 0x08), *range(0x0E, 0x1B), *range(0x1C, 0x20)])
_MAX_CONTROL_RATIO = 0.02  # share of control characters up to which a file is text: a crash may leave NULs in a log


class FormatSignature(NamedTuple):
    """A format that a regex recognises in the first 64 KiB of a file; ^ matches at each line.

    Every match contains one of `words`.  Most files contain none, and the regex takes a hundred times as long.
    """

    format: str
    regex: str
    example: str
    words: tuple[str, ...]

    def is_in(self, head: str) -> bool:
        """Return whether the beginning of a file has this format."""
        return any(map(head.__contains__, self.words)) and re.search(self.regex, head, re.MULTILINE) is not None


XML_SIGNATURES = (
    FormatSignature(
        "crm_mon-xml",
        r"<(?:crm_mon|pacemaker-result)\b",
        '<crm_mon version="1.1.24">',
        ("<crm_mon", "<pacemaker-result"),
    ),
    FormatSignature("cib", r"<cib\b", '<cib validate-with="pacemaker-1.2" epoch="7">', ("<cib",)),
    FormatSignature(
        CLUSTER_CONF, r"<cluster\s[^>]*\bconfig_version=", '<cluster config_version="8" name="alpha">', ("<cluster",)
    ),
    FormatSignature("html", r"(?i)<!doctype html|<html\b", "<html><head><title>Cluster status</title>", ("<",)),
)

# What status commands print where no cluster runs.  Sources: Pacemaker's tools/crm_mon.c, pcs/cluster.py of pcs.
_NOT_RUNNING = (
    r"^(?!.{300})(?:.*: )?(?:Error: )?cluster is not (?:currently running|available) on this node|^(?:.{0,80}: )?Connection to cluster failed: (?!Permission denied)"
    r"|^(?:.{0,80}: )?(?:Could not connect to the CIB|Signon to CIB failed): (?!Permission denied)|<error>[^<]*cluster is not available on this node"
)
# A timestamp, PID or routine log level, none of which occurs in the errors of status commands.
_LOG_MARKER = lazy_compile(r"\d\d:\d\d:\d\d|\[\d+\]:|\b(?:info|notice): ")

_LSOF_ROW = r"\S+ +\d{1,9} .{0,99}?(?:cwd|rtd|txt|mem|DEL|\d{1,9}[a-zA-Z]{0,2}) +(?:REG|DIR|BLK|CHR) "
_FUSER_HEAD = r" *USER +PID +ACCESS +COMMAND"
PS_HEAD = r" *(?:[A-Z%:+]{1,9} +){0,20}PID +(?!ACCESS)(?:[A-Z%:+]{1,9} +){0,20}(?:COMMAND|CMD)"
TTY, _STATE = r"(?:\?|pts/\d+|tty\w+)", r"[DRSTtWXZI][<NLsl+]*"
# Rows of `ps aux`, `ps -ef` and `ps ax`, which grep leaves without their heading.
PS_ROW = (
    rf"(?:\S+ +\d+ +\d+\.\d +\d+\.\d +\d+ +\d+ +{TTY} +{_STATE} +\S+ +\d+:\d\d"
    rf"|\S+ +\d+ +\d+ +\d+ +\w+(?::\d\d)? +{TTY} +(?:\d+-)?\d\d:\d\d:\d\d"
    rf"| *\d+ +{TTY} +{_STATE} +\d+:\d\d) +\S"
)
PS_TREE = r"(?:systemd|init)(?:\(\d+\))?(?:─┬─|-\+-)"
_PS_CALL = r"[^\n]{0,255}[#$] *(?:sudo +)?(?:pstree\b|pgrep +-\w*[al])"
# "Link encap" of the older ifconfig, in its languages.
IFCONFIG_HEADS = (
    "Link encap", "Protokoll", "Lien encap", "Encapsulamento do Link", "Zapouzdření", "kapseldus", "Länkenkaps", "リンク方法",
)  # fmt: skip
TEXT_SIGNATURES = (
    FormatSignature("ip-addr", r"^\d+: [^\s:]+: <[A-Z][A-Z0-9_,-]*>", "2: eth0: <BROADCAST,UP,LOWER_UP> mtu 1500", (": <",)),
    FormatSignature("ifconfig", rf"^\S+ +(?:{'|'.join(IFCONFIG_HEADS)}):|^\S+: flags=\d+<", "eth0      Link encap:Ethernet  HWaddr 52:54:00:1A:2B:00", (*(f" {head}:" for head in IFCONFIG_HEADS), ": flags=")),
    FormatSignature("ip-neigh", r"^[0-9a-f.:]+ dev \S+ (?:lladdr \S+ )?(?:[A-Z]+|router [A-Z]+) *$", "192.168.100.102 dev eth0 lladdr 9a:0c:31:5b:1a:02 REACHABLE", (" dev ",)),
    FormatSignature("ip-route", r"^(?:default|\d+\.\d+\.\d+\.\d+(?:/\d+)?) (?:via \S+ )?dev \S+", "192.168.100.0/24 dev eth0 proto kernel", ("dev ",)),
    FormatSignature("ping", r"^PING \S+ .*bytes of data|icmp_(?:seq|req)=\d+ ttl=", "PING 192.168.0.1 (192.168.0.1) 56(84) bytes of data.", ("PING ", "icmp_")),
    FormatSignature("corosync.conf", r"^[ \t]*(?:totem|nodelist|quorum) *\{", "totem {", ("{",)),
    FormatSignature("ha.cf", r"^(?:keepalive|deadtime|initdead|udpport) +\d|^crm (?:yes|respawn|on)", "keepalive 1", ("keepalive ", "deadtime ", "initdead ", "udpport ", "crm ")),
    FormatSignature("crm-configure", r"^(?:primitive|property|rsc_defaults|location|colocation|order|group|clone|ms)\b.*(?:\\$|=|:)|^[ \t]+primitive \S+ (?:[\w-]+:)+[\w-]+", "primitive r_ip IPaddr2 \\", ("primitive", "property", "rsc_defaults", "location", "order", "group", "clone", "ms")),
    FormatSignature("pcs-config", r"^Cluster Name:|^ ?Resource: \S+ \(class=|^(?:Location|Ordering|Colocation|Ticket) Constraints:|^Cluster Properties:", "Cluster Name: alpha", ("Cluster Name:", "Resource: ", " Constraints:", "Cluster Properties:")),
    FormatSignature("quorum", r"^[ \t]*(?:(?:Q|Voteq)uorum information *$|Quorum provider:|(?:Highest expected|Total votes): +\d|Qdevice-net information *$)", "Quorum information", ("uorum ", "Highest expected:", "Total votes:", "Qdevice-net ")),
    FormatSignature("cfgtool", r"^Printing (?:ring|link) status|^Local node ID \d+", "Local node ID 1, transport knet", ("Printing ", "Local node ID ")),
    FormatSignature("cl_status", r"^Heartbeat is running on this machine", "Heartbeat is running on this machine.", ("Heartbeat is running",)),
    FormatSignature(CLUSTER_STOPPED, _NOT_RUNNING, "Error: cluster is not currently running on this node", ("cluster is not ", "to cluster failed: ", "to the CIB", "to CIB failed")),
    FormatSignature("versions", r"^(?:ii +)?(?:pacemaker|corosync|heartbeat|resource-agents|cluster-glue)[\w.:-]*(?:[\t =:]+|-)\d", "corosync\t3.1.7-1+deb12u2", ("pacemaker", "corosync", "heartbeat", "resource-agents", "cluster-glue")),
    FormatSignature("hana-attributes", r"^[ \t]*(?:Hosts +.*\b(?:roles|sync_state)|Host +clone_state|Site +(?:\w+ +){0,12}sr(?:Hook|Poll))\b", "Hosts  clone_state lpa_ha1_lpt roles site sync_state", ("Hosts ", "clone_state", " srHook", " srPoll")),
    FormatSignature("sbd-slots", r"^\d{1,3}[ \t]+\S+[ \t]+(?:clear|reset|off|crashdump)(?:[ \t]+\S+)?[ \t]*$|^Timeout \(msgwait\) +:|^/dev/watchdog\d+ identity: ", "0\tnode01\tclear", ("(msgwait)", " identity: ", "clear", "reset", " off", "\toff", "crashdump")),
    FormatSignature("drbd", r"^ *\d+: cs:[A-Z]\w+|^ *\d+:\S+[ \t]+[A-Z]\w+[ \t]+(?:Primary|Secondary)/|^exists resource name:\S+ role:|^[^\s:]+ (?:node-id:\d+ )?role:(?:Primary|Secondary|Unknown)\b", " 0: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----", (": cs:", " role:", "ary/")),
    FormatSignature("units", r"^\W{0,3}(?:x )?(?i:corosync|pacemaker|sbd|heartbeat|pcsd|booth)[\w@.-]*\.service(?: - .*)?\n\s+Loaded: |\A\$ systemctl .*\nSystem has not been booted with systemd", "● pacemaker.service - Pacemaker High Availability Cluster Manager\n   Loaded: loaded", ("Loaded: ", "not been booted")),
    FormatSignature("sockets", r"^Netid +State +|^Active Internet connections", "Netid State  Recv-Q Send-Q   Local Address:Port", ("Netid ", "Active Internet")),
    FormatSignature("open-files", rf"^(?:{_LSOF_ROW}|{_FUSER_HEAD} *$)", "bash    6127 root cwd   DIR  254,3     4096 1048617 /srv/data", (" REG ", " DIR ", " BLK ", " CHR ", "ACCESS ")),
    FormatSignature("processes", rf"^(?:{PS_HEAD} *$|{PS_ROW}|{PS_TREE}|{_PS_CALL})", "UID        PID  PPID  C STIME TTY          TIME CMD", ("PID ", " ? ", " pts/", " tty", "─┬─", "-+-", "pstree", "pgrep ")),
    FormatSignature("firewall", r"^table (?:ip6?|inet) \S+ \{|^-A (?:INPUT|OUTPUT) |^:INPUT (?:ACCEPT|DROP) \[|^Chain INPUT \(policy \w+ \d", "table inet filter {", ("table i", "-A INPUT ", "-A OUTPUT ", ":INPUT ", "Chain INPUT ")),
    FormatSignature("firewalld-zones", r"^\S+ \((?:default, )?active\)\n +target: ", "public (active)\n  target: default", ("active)",)),
    FormatSignature("disks", r"^Filesystem +\S.* (?:Use|IUse|Capacity)% +Mounted on", "Filesystem      Size  Used Avail Use% Mounted on", ("Mounted on",)),
    FormatSignature("members", r"^ *Nodeid +(?:Votes +)?(?:Qdevice +)?Name$|^runtime\.(?:totem\.pg\.mrp\.srp\.)?members\.\d+\.|[#$] *crm_node +(?:-p|--partition)\b|^\d+ [\w.-]+ (?:member|lost)$", "Nodeid      Votes Name", ("Nodeid ", "runtime.", "crm_node ", " member", " lost")),
    FormatSignature("sbd-settings", r"^[ \t]*(?:export +)?SBD_[A-Z_]+=", "SBD_STARTMODE=always", ("SBD_",)),
    FormatSignature("drbd.conf", r'^(?:resource +"?[\w.-]+"?|common)\s*\{', "resource r0 {", ("resource ", "common")),
    FormatSignature(MANIFEST, r'^\{? *"schema": "ha-report-(?:bundle|cut)/', ' "schema": "ha-report-bundle/1",', ('"ha-report-',)),
    FormatSignature("hosts", r"^(?:127\.0\.0\.1|::1)\s+\S*localhost", "127.0.0.1\tlocalhost", ("localhost",)),
)  # fmt: skip


# supportconfig's: "#==[ Command ]======================================#", then "# /usr/sbin/crm_mon -r -1"
HEADING = lazy_compile(r"^#==\[ .* \]=+#$", re.MULTILINE)
NON_CLUSTER_FORMATS = ("hosts", "html")  # they say nothing of a cluster by themselves
_JSON = lazy_compile(r"\s*(?:\{\s*(?:\}|\"[^\"\n]*\"\s*:)|\[[\s\[]*[{\"\]])")
_ROUTINE_INPUT = lazy_compile(r"pe-input-\d{1,9}\.bz2")
_OWN_REPORT = lazy_compile(rb'\s*\{\s*"schema"\s*:\s*"ha-report/')
_OWN_PAGE = b'<meta name="generator" content="ha-report '
OWN_FILES = ("index.html", "report.json", "report.md", "postmortem.md", "events.csv")


# First bytes of files that people attach instead of text, what they are, and what to do.  Source: file(1), magic/Magdir.
_UNPACK_ADVICE = "unpack it, and pass the directory"
_PROVIDE_TEXT = "provide the text itself, copied from its source"
_UNSUPPORTED_TYPES = (
    (b"7z\xbc\xaf\x27\x1c", f"a 7z archive: {_UNPACK_ADVICE}"),
    (b"Rar!\x1a\x07", f"a RAR archive: {_UNPACK_ADVICE}"),
    (b"MSCF\0\0\0\0", f"a CAB archive: {_UNPACK_ADVICE}"),
    (b"%PDF-", "a PDF document: save its text as a file, and pass that (pdftotext -layout)"),
    (b"\x89PNG\r\n", f"an image (PNG): {_PROVIDE_TEXT}"),
    (b"\xff\xd8\xff", f"an image (JPEG): {_PROVIDE_TEXT}"),
    (b"GIF8", f"an image (GIF): {_PROVIDE_TEXT}"),
    (b"BM", f"an image (BMP): {_PROVIDE_TEXT}"),
    (b"II*\0", f"an image (TIFF): {_PROVIDE_TEXT}"),
    (b"MM\0*", f"an image (TIFF): {_PROVIDE_TEXT}"),
    (b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1", "a Word, Excel or Outlook document: save it as plain text, and pass that"),
    (b"SQLite format 3\0", "an SQLite database: it contains no cluster log"),
)
_OFFICE_MEMBERS = (
    b"[Content_Types].xml",
    b"mimetypeapplication/vnd.oasis",
)  # the first members of an office document's zip archive


def describe_unsupported(head: bytes) -> str | None:
    """Describe a known but unsupported file type, with advice for the user; None for any other file."""
    if head.startswith(b"PK\x03\x04") and head[30:].startswith(_OFFICE_MEMBERS):
        return "an office document (such as Word): save it as plain text, and pass that"
    if head[8:12] == b"WEBP" or head[4:12] in (b"ftypheic", b"ftypavif"):
        return f"an image: {_PROVIDE_TEXT}"
    description = next((kind for magic, kind in _UNSUPPORTED_TYPES if head.startswith(magic)), None)
    may_be_text = b"\0" not in head and not head.startswith(b"%PDF-")  # a text, too, can begin with "BM"
    return None if may_be_text else description


def is_cluster_stopped(head: str) -> bool:
    """Return whether a text or XML output only reports that no cluster runs on the node.

    "Permission denied" does not count, since the cluster may be running.
    """
    if not formats_in(head, (CLUSTER_STOPPED,)):
        return False
    return not _LOG_MARKER.search(head) and text_format(head) == CLUSTER_STOPPED


def is_json(head: str) -> bool:
    """Return whether a document is JSON; a journal in JSON is recognised earlier."""
    return _JSON.match(head) is not None


def is_own_report(head: bytes) -> bool:
    """Return whether this is the report.json or the page of a report of ha-report."""
    return _OWN_PAGE in head or _OWN_REPORT.match(head) is not None


def is_routine_input_name(name: str) -> bool:
    """Say whether `name` is what the scheduler calls an input that caused neither a warning nor an error."""
    return _ROUTINE_INPUT.fullmatch(name) is not None


def is_saved_scheduler_input(name: str, head: bytes) -> bool:
    """Say whether the file `name`, which begins with `head`, is a scheduler input that no mail or terminal has changed."""
    if not (SCHEDULER_INPUT.match(name) and head.startswith(b"<cib ") and head.isascii()):
        return False
    has_whole_lines = head.count(b"\n") == head.count(b">\n")
    has_more = bool(head.partition(b"</cib>")[2].strip())
    return has_whole_lines and not has_more and not any(byte in head for byte in b"\0\b\r\x1b")


def is_binary(head: bytes) -> bool:
    """Return whether `head` is not text."""
    text = _NUL_RUN.sub(b"\n", head) if b"\0" in head else head
    controls = len(text) - len(text.translate(None, _CONTROL_BYTES))
    return controls > len(text) * _MAX_CONTROL_RATIO or text.count(b"\0") > len(text) // 2


def xml_format(head: str) -> str | None:
    """Return the format of an XML or HTML document; None for any other text."""
    start = head.lstrip("\ufeff \t\r\n")
    if not start.startswith("<"):
        return None
    return _first_matching_format(XML_SIGNATURES, start)


@lru_cache(maxsize=256)  # called before the logs are read, and again after them
def text_format(head: str) -> str | None:
    """Return the format of a text that is neither a log nor a snapshot; None if no row matches."""
    return _first_matching_format(TEXT_SIGNATURES, head)


def formats_in(head: str, formats: Container[str]) -> list[str]:
    """Return which of `formats` occur in a text; people paste several outputs and logs into one file."""
    return [row.format for row in TEXT_SIGNATURES if row.format in formats and row.is_in(head)]


def is_document(head: str, known_format: str | None) -> bool:
    """Return whether a file with this beginning and format contains a document other than a snapshot."""
    has_signature = any(row.format == known_format for row in (*XML_SIGNATURES, *TEXT_SIGNATURES))
    return (has_signature and known_format != "html") or has_sections(head)


def has_sections(head: str) -> bool:
    """Return whether a file consists of sections, like those of supportconfig."""
    return "#==[ " in head and HEADING.search(head) is not None


def _first_matching_format(rows: tuple[FormatSignature, ...], head: str) -> str | None:
    return next((row.format for row in rows if row.is_in(head)), None)

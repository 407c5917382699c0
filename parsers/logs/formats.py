"""The line formats of cluster logs: the layout of time, host, program, PID and level before the message.

Sources: rsyslog's traditional and RFC 5424 templates; journalctl's short outputs; cluster-glue lib/clplumbing/cl_log.c
(ha-log); Pacemaker lib/common/logging.c (detail log of 1.1 and 2.0); corosync exec/logsys.c; `ha_log()` in
resource-agents' ocf-shellfuncs (agents that append to the file themselves, without a host).
"""

import re
from typing import NamedTuple

from ha_report.common.safe_regex import lazy_compile

YEARS = range(1970, 2200)  # other years indicate a damaged line


class LogTimestamp(NamedTuple):
    """A time as it is written in a line."""

    year: int  # 0: missing
    month: int
    day: int
    second: int  # of the day
    microsecond: int
    offset_s: int | None  # seconds east of UTC; None: missing


class LogLine(NamedTuple):
    """The fields of a log line."""

    stamp: LogTimestamp | None
    host: str | None
    program: str | None  # "crmd", "pacemaker-controld", "IPaddr2", ...
    instance: str | None  # the resource in "IPaddr2(r_ip)"
    level: str | None  # one of "crit", "error", "warning", "notice", "info", "debug"
    message: str
    format: str  # name of the row that matched
    pid: int | None = None


class LineFormat:
    """A log line format.  The previous line's format is tried first, then all formats in order.

    `before`, `stamp` and `after` are regexes of the text before the time, of the time to the second, and of the rest from
    the zone to the message; their group names are LogLine fields.  `marker` is a text in every such line.
    """

    def __init__(
        self, name: str, *, after: str, example: str, before: str = "", stamp: str = "", marker: str = ""
    ) -> None:
        self.name, self.example, self.marker, self.has_time = name, example, marker, bool(stamp)
        # Formats share the time regex, and `after` is compiled only once a line's time has matched.
        fraction = _FRACTION if stamp else "(?P<fraction>)"
        self.time = lazy_compile(f"(?P<before>{before})(?P<second>{_without_group_names(stamp)}){fraction}")
        self.after = lazy_compile(after)


def _without_group_names(regex: str) -> str:
    return re.sub(r"\(\?P<\w+>", "(?:", regex)


_HMS = r"(?P<hms>\d\d:\d\d:\d\d)"
_FRACTION = r"(?:[.,](?P<fraction>\d{1,9}))?"
# Months as C's strftime %b writes them in the locale of a service: "Dec", "Dez", "déc.", "12月", "ธ.ค.", "Thg 12".
# The last alternative has bytes of a code page that could not be detected.
_MONTH = r"[^\W\d_]{3,6}\.?|\d{1,2}[月월]|[ก-์]{1,3}\.[ก-ฮ]\.|Th(?:g )?\d{1,2}|[A-Za-z\ufffd\udc80-\udcff]{3,5}\.?"
_BSD = rf"(?P<mon>{_MONTH}) *(?P<day>\d{{1,2}})[日일]? (?:(?P<year>\d{{4}}) )?{_HMS}"
_ISO = rf"(?P<year>\d{{4}})-(?P<month>\d\d)-(?P<day>\d\d)[T ]{_HMS}"
_GLUE = rf"(?P<year>\d{{4}})/(?P<month>\d\d)/(?P<day>\d\d)_{_HMS}"
STAMPS = (_BSD, _ISO, _GLUE)
_ZONE = r" ?(?P<zone>Z|UTC|[+-]\d\d:?\d\d)?"
_LEVEL = r"(?P<level>(?i:emerg|alert|crit|error|err|warning|warn|notice|info|debug|trace))"
# As in "crmd[129]:  notice: text", "crmd: [129]: info: text", "IPaddr2(vip)[3495]: ERROR: text" or "corosync[1]:   [TOTEM ] text".
_TAG = (
    # Some versions of Python name a fence agent "/fence_azure_arm" in syslog.
    # systemd logs as "(name)" until it runs the program of a unit.
    r"(?:/(?=fence_))?(?P<program>[^\s\[\]():]+|\([^\s()]+\)(?=\[\d+\]:))(?:\((?P<instance>[^()\s]+)\))?(?:\[(?P<pid>\w*)\])?:,?"
    r"(?:\s*\[\d*\]:)?(?:\s*<\d+>)?(?:\s*" + _LEVEL + r"\s*:)?(?P<message>.*)"
)
_STRUCTURED_DATA = r"(?:-|(?:\[(?:[^\]\\]|\\.)*\])+)"  # of RFC 5424: elements in brackets, in which "\]" is no end

# The agent and its resource.  Since resource-agents 4.1 they appear after the time and one or two blanks; in older
# versions, and still in the debug log, before the time (heartbeat/ocf-shellfuncs.in).
_AGENT = r"(?P<program>[\w.-]+)\((?P<instance>[^()\s]+)\)\[(?P<pid>\d+)\]:\s+"
_AGENT_MESSAGE = rf"{_LEVEL}:(?P<message>.*)"

# What is left of a header that somebody shortened.  Without a date, prose such as "Starting corosync: done" looks the
# same, so a program counts only with a process ID or a level, or if it is the kernel or systemd.
_TIME_OF_DAY = r"(?:\d\d:\d\d:\d\d(?:[.,]\d{1,9})?Z? +)?"
_HOST = r"(?:(?!(?i:emerg|alert|crit|error|err|warning|warn|notice|info|debug) )(?!\d+ )(?P<host>[A-Za-z0-9][\w.-]{0,80}) +)?"
_TAG_LOOKAHEAD = r"(?=/?[A-Za-z][\w./-]{0,60}(?:\([^()\s]{1,80}\))?(?:\[\d+\]:|: \[\d+\]:)|(?:kernel|systemd): |(?:pacemaker[a-z-]*|crmd|pengine|lrmd|stonith-ng): +[a-z]+: )"

# Before a message of no known format: "pgsql(r_db): text", "Error: node02: text".  Prose can look the same, so it makes no event.
# A path of a device or a file, or a script with the number of its line, is a part of the message.
REST_OF_HEADER = lazy_compile(
    rf"(?:[A-Z]{{3,5}} \[\d+\] )?(?:{_LEVEL}:\s+)?(?:(?!/\S+: (?:line )?\d+: |\d+: |/dev/|\S*/(?:var|run|tmp)/|{_without_group_names(_LEVEL)}:)"
    r"(?P<program>[\w./-]+)(?:\((?P<instance>[^()\s]+)\))?(?:\[\d+\])?:\s+)?(?P<message>\S.*)"
)

FORMATS = (
    LineFormat(
        name="pacemaker-2",
        marker="] (",
        stamp=_BSD,
        after=rf" (?P<host>\S+) (?P<program>[\w-]+) *\[(?P<pid>\d+)\] \([^)]*\)\s+{_LEVEL}:(?P<message>.*)",
        example="Nov 23 02:01:35.575 node02 pacemaker-controld  [96] (log_executor_event) \tnotice: Result of start operation",
    ),
    LineFormat(
        name="pacemaker-1.1",
        marker="] ",
        stamp=_BSD,
        after=rf" \[(?P<pid>\d+)\] (?P<host>\S+) +(?P<program>[\w-]+): +{_LEVEL}:(?P<message>.*)",
        example="Nov 23 02:48:42 [95] node02       crmd:   notice: process_lrm_event:\tResult of start operation",
    ),
    LineFormat(
        name="corosync",
        marker="] ",
        stamp=_BSD,
        after=rf" \[(?P<pid>\d+)\] (?P<host>\S+) (?P<program>corosync) ?{_LEVEL} +(?P<message>\[.*)",
        example="Nov 23 02:05:03 [840] node01 corosync notice  [TOTEM ] Initializing transport (UDP/IP Multicast).",
    ),
    LineFormat(
        name="corosync-2",  # its own log file, unless "timestamp: on" is set: no time, and no blank before the level
        marker="] ",
        after=rf"\s*\[(?P<pid>\d+)\] (?P<host>\S+) (?P<program>corosync) ?{_LEVEL} +(?P<message>\[.*)",
        example="[840] node01 corosyncwarning [MAIN  ] Totem is unable to form a cluster",
    ),
    LineFormat(
        name="corosync-1",
        marker=" [",
        stamp=_BSD,
        after=r" (?P<program>corosync|openais) (?P<message>\[.*)",
        example="Nov 23 02:05:03 corosync [TOTEM ] Invalid packet data",
    ),
    LineFormat(
        name="ha-log",
        marker="_",
        before=r"(?P<program>[\w/.-]+)(?:\[(?P<pid>\d+)\])?(?:\[\d+\])?:\s+",  # Heartbeat 1 writes no pid
        stamp=_GLUE,
        after=rf" {_LEVEL}:(?P<message>.*)",
        example="crmd[1234]: 2009/07/06_21:45:18 info: msg",
    ),
    LineFormat(
        name="agent",
        marker=")[",
        stamp=_BSD,
        after=rf"  ?{_AGENT}{_AGENT_MESSAGE}",
        example="Nov 23 02:01:35  IPaddr2(r_ip)[158]:    ERROR: Unable to find nic or netmask.",
    ),
    LineFormat(
        name="agent",
        marker=")[",
        stamp=_GLUE,
        after=rf"  ?{_AGENT}{_AGENT_MESSAGE}",
        example="2026/11/23_02:01:35  IPaddr2(r_ip)[158]:    ERROR: Unable to find nic or netmask.",
    ),
    LineFormat(
        name="agent",
        marker=")[",
        before=_AGENT,
        stamp=_GLUE,
        after=rf"\s+{_AGENT_MESSAGE}",
        example="IPaddr2(VIP)[16985]:    2024/09/07_15:44:19 ERROR: Unable to find nic or netmask.",
    ),
    LineFormat(
        name="agent",
        marker=")[",
        before=_AGENT,
        stamp=_BSD,
        after=rf"\s+{_AGENT_MESSAGE}",
        example="pgsqlms(pgsqld)[31639]: Mar 09 15:05:40  ERROR: node1 is the best candidate to promote, aborting current promotion",
    ),
    LineFormat(
        name="ha-log-stonith",
        marker="_",
        before=rf"(?P<program>[\w/.-]+)\[(?P<pid>\d+)\]:\s+{_LEVEL}: ",
        stamp=_GLUE,
        after=r"\s(?P<message>.*)",
        example="external/labpower[622]:\tERROR: 2026/11/23_03:03:41\t labpower: cannot connect to the power switch",
    ),
    LineFormat(
        name="syslog-rfc5424",
        marker=">1 ",
        before=r"<\d{1,3}>1 ",
        stamp=_ISO,
        after=rf"{_ZONE} (?P<host>\S+) (?P<program>\S+) (?P<pid>\S+) \S+ {_STRUCTURED_DATA} ?\ufeff?(?:\s*{_LEVEL}\s*:)?(?P<message>.*)",
        example="<29>1 2026-11-23T02:05:04.250118+08:00 node01 pacemaker-controld 912 - -  warning: Quorum lost",
    ),
    LineFormat(
        name="syslog-iso",
        stamp=_ISO,
        after=rf"{_ZONE} (?P<host>[^\s:]+) {_TAG}",
        example="2026-11-23T02:07:12.604217+08:00 node01 pacemaker-controld[912]:  notice: Peer node02 was terminated",
    ),
    LineFormat(
        name="syslog-iso",  # a template with commas between priority, facility, host, tag and message
        marker=":, ",
        stamp=_ISO,
        after=rf"{_ZONE}, (?:[a-z0-9.]{{1,16}}, ){{0,2}}(?P<host>[^\s:,]+), {_TAG}",
        example="2026-11-23T02:07:12.604217+08:00, notice, daemon, node01, pacemaker-controld[912]:,  notice: Quorum lost",
    ),
    LineFormat(
        name="journal-short-full",
        before=r"[^\W\d_]{1,4}\.? ",  # the day of the week, in the user's locale
        stamp=_ISO,
        after=rf" (?P<zone>[A-Z]{{3,5}}|[+-]\d\d(?:\d\d)?) (?P<host>[^\s:]+) {_TAG}",
        example="Mon 2026-11-23 02:05:03 UTC node01 corosync[840]:   [QUORUM] Members[1]: 1",
    ),
    LineFormat(
        name="qdevice",  # what corosync-qdevice and corosync-qnetd print when they run in the foreground
        stamp=_BSD,
        after=r" (?P<level>crit|error|warning|notice|info|debug) +(?![\w.-]+\[\d+\]:|kernel:)(?P<message>.*)",
        example="Nov 23 02:01:35 error   Algorithm returned error code. Sending error reply.",
    ),
    LineFormat(
        name="syslog-bsd",
        before=r"(?:<\d{1,3}>)?",
        stamp=_BSD,
        after=rf" (?P<host>[^\s:\[][^\s:]*) {_TAG}",
        example="Nov 23 02:59:03 node02 crmd: [129]: info: process_lrm_event: LRM operation r_ip_start_0",
    ),
    LineFormat(
        name="agent",  # copied without time and host
        marker=")",
        after=rf"\s*(?P<program>[\w.-]+)\((?P<instance>[^()\s]+)\)(?:\[(?P<pid>\d+)\])?:\s+{_AGENT_MESSAGE}",
        example="drbd(p_drbd)[4872]: ERROR: r0: Exit code 20",
    ),
    LineFormat(
        name="headless",  # copied without its first columns
        marker=":",
        after=r"(?P<program>pacemaker[a-z-]*|crmd|pengine|lrmd|attrd|cib|stonith-ng|stonithd|corosync[a-z-]*|heartbeat|sbd|boothd?)(?:\[(?P<pid>\w*)\])?:"
        r"(?:\s*\[\d*\]:)?(?:\s*" + _LEVEL + r"\s*:)?(?P<message>.*)",
        example="pacemaker-schedulerd[8995]:  warning: Unexpected result (error) was recorded",
    ),
    LineFormat(
        name="headless",  # copied without its date
        marker=":",
        after=rf"\s{{0,8}}{_TIME_OF_DAY}{_HOST}{_TAG_LOOKAHEAD}{_TAG}",
        example="02:01:35 node01 pacemaker-controld[95]:  warning: Quorum lost",
    ),
    LineFormat(
        name="headless",  # the last columns of pacemaker.log
        marker="_",
        after=rf"\s{{0,8}}(?:(?P<program>pacemaker[a-z-]*) *\[(?P<pid>\d+)\] )?\([a-z]+_[\w@.:]{{1,80}}\)\s+{_LEVEL}:(?P<message>.*)",
        example="(pcmk__ipc_connect) \terror: Could not connect to the controller",
    ),
    LineFormat(
        name="hostless",  # journalctl --no-hostname, or the host was cut out
        stamp=_BSD,
        after=rf" +{_TAG_LOOKAHEAD}{_TAG}",
        example="Nov 23 02:01:35 pacemaker-controld[95]:  warning: Quorum lost",
    ),
    LineFormat(
        name="hostless",
        stamp=_ISO,
        after=rf"{_ZONE} +{_TAG_LOOKAHEAD}{_TAG}",
        example="2026-11-23T02:01:35+01:00 corosync[80]:   [QUORUM] Members[1]: 1",
    ),
    LineFormat(
        name="dated",  # a time, and after it no known field
        stamp=_BSD,
        after=r" (?P<message>.*)",
        example="Nov 23 02:59:03 node02 last message repeated 2 times",
    ),
    LineFormat(
        name="dated",
        stamp=_ISO,
        after=r"(?: ?(?P<zone>(?<! )Z|[+-][01]\d:?(?:00|30|45))\b)?\S* (?P<message>.*)",
        example="2026-11-23T02:59:03+01:00 node02 last message repeated 2 times",
    ),
)

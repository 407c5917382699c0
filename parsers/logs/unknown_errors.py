"""Classifies errors and warnings that match no message pattern, so that the diagnosis can still use them.

Levels are those of syslog(3).  Some programs log no level: corosync writes a subsystem name instead (exec/logsys.c:
"[TOTEM ] "), and corosync-qdevice, corosync-qnetd and booth write only the text.  Their lines are classified by
keywords.
"""

import re
from collections.abc import Callable, Iterable
from fnmatch import fnmatchcase
from functools import cache

from ha_report.common.literal_search import Match, text_finder
from ha_report.common.safe_regex import lazy_compile
from ha_report.knowledge.base import active_site, decisive_words
from parsers.logs import listed_failures
from parsers.logs.line_headers import LineHeader

DAEMONS = frozenset(
    "crmd pengine tengine lrmd attrd cib stonithd stonith-ng ccm heartbeat pacemakerd pacemaker_remoted pacemaker-remoted"
    " pacemaker-controld pacemaker-schedulerd pacemaker-execd pacemaker-attrd pacemaker-based pacemaker-fenced"
    " corosync corosync-qdevice corosync-qnetd openais dlm_controld sbd boothd boothd-site boothd-arbitrator pcsd pcs crm crmsh stonith"
    " fenced fence_manual cman aisexec gfs_controld groupd ccsd qdiskd rgmanager clurgmgrd".split()
)

ERROR_LEVELS = ("error", "crit")  # as parsers.logs.line_headers names them; emerg and alert are crit there

# Literals that make a line worth parsing.
ANCHORS = (
    *(f"{level}:".encode() for level in ("WARNING", "ERROR", "CRIT", "EMERG", "ALERT", "error", "crit", "emerg", "alert")),
    *(f"[{subsystem}]".encode() for subsystem in ("TOTEM ", "KNET  ", "MAIN  ", "QUORUM", "VOTEQ ", "CMAP  ", "CFG   ", "QB    ")),
    b"corosync-qdevice[", b"corosync-qnetd[", b"boothd", b" sbd[", b"dlm_controld[", b"qdiskd[", b"rgmanager[",
    b"clurgmgrd", b" fenced[", b"parse error", b"parser error",
    *(words.encode() for words in (*decisive_words(), *listed_failures.ANCHORS)),
    b" fence_", b"/fence_", b"; COMMAND=",
    *(f"{end_of_pid} [ ".encode() for end_of_pid in "0123456789]"),  # see `device_output`
)  # fmt: skip

# At debug level the executor logs every monitor run.  Runs that succeeded within a second are ignored.
ROUTINE_MONITOR = lazy_compile(
    rb"debug: +(?:\w+:\s+)?(?:\S+_monitor_[1-9]\d*\[\d+\] exited with status 0\b"
    rb"|\S+ monitor \(call \d+, PID \d+\) exited with status 0 \(execution time (?:\d{1,3}ms|0s)"
    rb"|finished - rsc:\S+ action:monitor call_id:\d+ pid:\d+ exit-code:0 exec-time:\d{1,3}ms)"
)

_MAX_SEARCHED_LENGTH = 2048  # characters of a message, for a site's symptoms
AGENT_EVENT_KINDS = ("agent-error", "process-signalled")  # kinds of events that are about the resource in the header
FENCE_AGENT_PREFIX = "fence_"  # they write to syslog without a level (lib/fencing.py of fence-agents)
_STONITH_PLUGIN_PREFIX = "external/"
_FENCERS = ("stonith-ng", "pacemaker-fenced")
# "DEVICE:PID [ text ]" of log_operation(), and "DEVICE[PID] [ text ]" of log_async_result(), in fenced_commands.c.
_DEVICE_OUTPUT = lazy_compile(r"\s*(?P<device>[\w.-]+)[:\[]\d+\]? \[ (?P<text>.*?)(?: \])?$")
_PROGRAMS_WITHOUT_LEVEL = frozenset(
    "corosync corosync-qdevice corosync-qnetd dlm_controld boothd boothd-site boothd-arbitrator booth sbd"
    " fenced cman aisexec openais gfs_controld groupd ccsd qdiskd rgmanager clurgmgrd".split()
)
# Message prefixes of corosync and Pacemaker, which survive when a line is pasted without its header.
_SUBSYSTEM = lazy_compile(
    r"^\s*(?:(?:emerg|alert|crit|error|warning|notice|info|debug)\s+)?\[[A-Z]{2,6} *\] |^\s*pars(?:e|er) error"
)
_LEVEL = lazy_compile(
    r"^\s*(?:\d{4}/\d\d/\d\d_\d\d:\d\d:\d\d\s+)?(?:ERROR|CRIT|EMERG|ALERT|error|crit|emerg|alert|err):\s"
    r"|^\s*\[main\] crit: "  # pmxcfs
)
_ERROR_KEYWORDS = lazy_compile(
    r"err(?:or|no)\b|fail|can(?:not|'?t)\b|could ?n[o']t|could only|unable|\bnot?\b|\bnone\b|n't\b|invalid|illegal|refus|reject|denied|missing"
    r"|too (?:long|short|old|many|few|big|small)|drop|ignor|discard|retransmit|exiting|unexpected|timed? ?out|timeout|expired"
    r"|\bdown\b|\blost\b|corrupt|mismatch|differ|unknown|conflict|duplicate|already|denying|outdated|latency"
    r"|wait for fencing|fence result \d+ pid \d+ result (?!0 )|killed|abort|requires|distrusted|unhealthy|unclean|offline|requested a|revok"
    r"|incorrect|unsupported|misconfig|\bbad\b|\bmust\b|has to be|has been disabled|twice|evict|undead|older than|closed connection"
    r"|changed since|short io|rebooting|to localhost|together with|works only|returned [1-9]|interface \[(?:127\.|::1\])",
    re.IGNORECASE,
)
_AGENTS = frozenset(
    # Agents of 1.0, whose lines in syslog do not name their resource; the common ones of resource-agents 3.9.
    "IPaddr2 IPaddr IPsrcaddr IPv6addr Filesystem LVM Route apache pgsql mysql oracle db2 nfsserver exportfs iSCSITarget"
    " iSCSILogicalUnit VirtualDomain Xen drbd ping pingd diskd Dummy Stateful SendArp MailTo Raid1 tomcat postfix named"
    " haproxy nginx rabbitmq-cluster galera redis SAPInstance SAPDatabase SAPHana SAPHanaTopology VIPcheck sfex".split()
)
# Agents in Python, whose lines in syslog never name their resource (heartbeat/ocf.py of resource-agents).
_PYTHON_AGENTS = frozenset(
    "azure-events azure-events-az azure-sap-zone gcp-pd-move ibm-cloud-vpc-cr-vip ibm-cloud-vpc-move-fip"
    " ibm-cloud-vpc-move-par powervs-move-ip powervs-subnet".split()
)


def kind_of(header: LineHeader, message: str) -> str | None:
    """Return the event kind of a line that no pattern matches; None if it is harmless or not from the cluster."""
    kind = _built_in_kind(header, message)
    if kind in (None, "agent-warning"):
        return _site_symptom_kind(header, message) or kind
    return kind


def _site_symptom_kind(header: LineHeader, message: str) -> str | None:
    """Return the kind of a line that one of the site's own symptoms matches, whatever its level."""
    for row in active_site().symptoms:
        matches_agent = any(_is_agent(header, agent.rpartition(":")[2]) for agent in row.agents)
        matches_daemon = row.programs and header.program in (None, *row.programs)
        if (matches_agent or matches_daemon) and row.search(message[:_MAX_SEARCHED_LENGTH]):
            return "agent-error" if matches_agent else "daemon-warning"
    return None


def _is_agent(header: LineHeader, name: str) -> bool:
    """Return whether an agent wrote a line; a name with * counts only for lines that name a resource."""
    return header.program == name or bool(header.instance and fnmatchcase(header.program or "", name))


def _is_fence_agent(program: str | None) -> bool:
    return program is not None and program.startswith(FENCE_AGENT_PREFIX)


def _built_in_kind(header: LineHeader, message: str) -> str | None:
    if header.program is None and message.startswith("# "):  # a comment in a configuration file
        return None
    if _is_fence_agent(header.program) and _ERROR_KEYWORDS.search(message):
        return "agent-error"
    if header.level in ERROR_LEVELS:
        return _error_kind(header)
    if header.level == "warning" and (header.instance or header.program in _PYTHON_AGENTS):
        return "agent-warning"
    if _has_error_keywords(header, message) or _has_decisive_words(header, message):
        return "daemon-warning"
    return None


def device_output(header: LineHeader, message: str) -> re.Match[str] | None:
    """Match what a fence agent printed, as the fencer logs it under the device's name.  Only the program tells that."""
    return _DEVICE_OUTPUT.match(message) if header.program in _FENCERS and header.level != "debug" else None


def is_logged_by_fence_agent(header: LineHeader, kind: str) -> bool:
    """Return whether a fence agent's output was logged by the agent itself, rather than pasted from a terminal."""
    return kind == "fence-agent-output" and _is_fence_agent(header.program)


def _error_kind(header: LineHeader) -> str | None:
    if header.instance or header.format in ("agent", "ha-log-stonith"):
        return "agent-error"
    if header.program in DAEMONS or (header.program is None and header.format in ("qdevice", "headless")):
        return "unexplained"
    if header.format == "ha-log" or header.program in _AGENTS | _PYTHON_AGENTS:
        return "agent-error"
    if header.program and header.program.startswith(_STONITH_PLUGIN_PREFIX):
        return "agent-error"
    return None


def _has_error_keywords(header: LineHeader, message: str) -> bool:
    """Return whether a line without a reliable level, or without a header, contains error keywords."""
    if header.program is None:
        return _LEVEL.match(message) is not None or (
            _SUBSYSTEM.match(message) is not None and _ERROR_KEYWORDS.search(message) is not None
        )
    return (
        header.program in _PROGRAMS_WITHOUT_LEVEL
        and header.level != "debug"
        and _ERROR_KEYWORDS.search(message) is not None
    )


def _has_decisive_words(header: LineHeader, message: str) -> bool:
    is_relevant_program = (
        header.program in (None, "systemd", "kernel", "dlm_stonith", "watchdog-mux", "pve-ha-crm", "fence_kdump")
        or header.program in DAEMONS
    )
    return is_relevant_program and any(_decisive_word_finder()(message))


@cache
def _decisive_word_finder() -> Callable[[str], Iterable[Match]]:
    return text_finder(decisive_words())

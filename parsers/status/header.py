"""Reads the first lines of crm_mon's output: stack, DC, version, quorum, and time."""

import re
from datetime import tzinfo
from typing import NamedTuple

from ha_report.cluster.model.core import ClusterFacts, LastEdit
from ha_report.cluster.software_versions import parse_version
from ha_report.common.safe_regex import lazy_compile
from parsers.status.printed_times import read_time

_ORIGIN = lazy_compile(r"(?: by (?P<user>\S+))?(?: via (?P<program>\S+))?(?: on (?P<node>\S+))?$")
# The names after "via" if the cluster itself wrote the CIB.  2.1.7 to 3.0.1 repeat the user there.
_OWN_PROGRAMS = ("crmd", "attrd", "cib", "pacemaker-controld", "pacemaker-attrd", "pacemaker-based", "hacluster")
_SECOND_FIELD = "Last change:"  # 1.1.14 and 1.1.15 print it behind "Last updated"
_FIELD = lazy_compile(
    r"(?P<name>Stack|Current DC|Version|Last updated|Last change|Cluster name|Using the original execution date of)\s?:(?P<value>(?:\s+.*)?)"
)
# Pacemaker 3.0 adds pacemakerd's state to the stack.  In "classic openais (with plugin)" the brackets belong to the name.
_DAEMON_STATE = lazy_compile(
    r" \((?:Pacemaker|Initializing|Waiting|Invalid|Remote|unknown)[^()]*(?:\([^()]*\)[^()]*)?\)$"
)
_DC_VERSION = lazy_compile(r"\(version ([^()]+)\)")

_IGNORED_LINE = lazy_compile(
    r"=====+|Last change:.*|Status of pacemakerd:.*"
    r"|\d+ nodes?(?: and \d+ resources?(?: instances?)?)? configured\b.*|\d+ (?:of \d+ )?resources?(?: instances?)? (?:configured|DISABLED)\b.*"
    r"|\*\*\* .*|Resource management is DISABLED.*|The cluster (?:will|has|is)\b.*|No (?:active |inactive )?resources"
    r"|WARNING: .*|No stonith devices and stonith-enabled is not false|(?:Ok|Warning): ?\d.*|CLUSTER (?:OK|WARN).*",
    re.IGNORECASE,
)
_DISABLED_COUNT = lazy_compile(r"\b(\d{1,5}) (?:resources? )?DISABLED")
_RESOURCE_COUNT = lazy_compile(r"(?<!of )\b(\d{1,5}) resources?(?: instances?)? configured", re.IGNORECASE)
_NODE_COUNT = lazy_compile(r"(\d{1,5}) nodes?\b", re.IGNORECASE)
_FIRST_LINE = lazy_compile(
    r"=====+|Last updated:|Stack:|Cluster Summary:|Current cluster status:|Cluster name:|Status of pacemakerd:"
)


class _Edit(NamedTuple):
    time_us: int
    user: str | None
    program: str | None
    node: str | None


class StatusHeader:
    """The fields of the header that were read so far."""

    name: str | None = None
    stack: str | None = None
    dc: str | None = None
    quorum: bool | None = None
    version: str | None = None
    time_us: int | None = None
    own_change_us: int | None = None  # the last change of the configuration, if the cluster itself made it
    edit: _Edit | None = None  # the last change, if somebody else made it
    instances: int | None = None  # the number of configured resource instances
    has_old_count: bool | None = None  # it has the wording of Pacemaker 1.0 and early 1.1
    disabled_instances: int | None = None
    node_count: int | None = None

    def facts(self) -> ClusterFacts:
        """Return the facts about the cluster as a whole."""
        versions = {"pacemaker": self.version} if self.version else {}
        return ClusterFacts(self.name, self.stack, self.dc, self.quorum, versions)

    @property
    def counts_members(self) -> bool:
        """Whether `instances` is known to count each member of a group or clone.  Early versions count these as one."""
        return not self.has_old_count or parse_version(self.version or "") >= (1, 1, 10)

    def complete_from(self, other: StatusHeader) -> None:
        """Take over the fields that only another header has."""
        for name, value in vars(other).items():
            if getattr(self, name) is None:
                setattr(self, name, value)

    def last_edit(self) -> LastEdit | None:
        """Return the last change of the configuration, if the header dates a change by a user."""
        if self.edit is None or self.time_us is None:
            return None
        return LastEdit(self.time_us - self.edit.time_us, self.edit.user, self.edit.program, self.edit.node)

    def take(self, bare: str, zone: tzinfo) -> bool:
        """Read `bare`, a line without indentation and bullet, and return whether that line belongs to the header."""
        match = _FIELD.fullmatch(bare)
        if match is None:
            self._read_counts(bare)
            return _IGNORED_LINE.fullmatch(bare) is not None
        value = match["value"].strip()
        if match["name"] == "Current DC":
            self._read_dc(value)
        elif match["name"] in ("Last updated", "Using the original execution date of"):
            self.time_us = read_time(value, zone)
            if _SECOND_FIELD in value:
                self.take(value[value.index(_SECOND_FIELD) :], zone)
        elif match["name"] == "Last change":
            self._read_last_change(value, zone)
        elif match["name"] == "Stack" and value:
            self.stack = _DAEMON_STATE.sub("", value)
        elif match["name"] == "Version" and value[:1].isdigit():
            self.version = value
        elif match["name"] == "Cluster name" and value:
            self.name = value
        return True

    def _read_last_change(self, value: str, zone: tzinfo) -> None:
        """Read the `value` of "Last change": a time, followed by "by USER via PROGRAM on NODE" or a part of that."""
        time_us, origin = read_time(value, zone), _ORIGIN.search(value)
        if time_us is None or origin is None or not (origin["user"] or origin["program"]):
            return
        user, program = origin["user"], origin["program"]
        if user in ("hacluster", None) and (program or user) in _OWN_PROGRAMS:
            self.own_change_us = time_us
        else:
            self.edit = _Edit(time_us, user, None if program == user else program, origin["node"])

    def _read_counts(self, bare: str) -> None:
        if "onfigured" in bare:  # cheaper than the regexes, as is the test below
            if counted := _RESOURCE_COUNT.search(bare):
                self.instances = int(counted[1])
                self.has_old_count = "Resources configured" in bare
            if counted := _NODE_COUNT.match(bare):
                self.node_count = int(counted[1])
        if "DISABLED" in bare:
            counted = _DISABLED_COUNT.search(bare)
            if counted:
                self.disabled_instances = int(counted[1])

    def _read_dc(self, value: str) -> None:
        name = value.partition(" ")[0]
        self.dc = None if name in ("", "NONE") else name
        if match := _DC_VERSION.search(value):
            self.version = None if match[1] == "unknown" else match[1]
        if match := re.search(r"partition (with|WITHOUT)(?: quorum|$)", value):
            self.quorum = match[1] == "with"


def begins_snapshot(bare: str) -> bool:
    """Say whether the line `bare` appears only at the top of an output, and so begins a new snapshot."""
    return _FIRST_LINE.match(bare) is not None

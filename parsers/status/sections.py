"""The sections and headings of crm_mon's output (tools/crm_mon.c, lib/pengine/pe_output.c; pcs adds some)."""

import re
from enum import Enum, auto

from ha_report.common.safe_regex import lazy_compile


class StatusSection(Enum):
    """The subject of the lines below a heading."""

    HEADER = auto()
    NODES = auto()
    RESOURCES = auto()
    ATTRIBUTES = auto()
    HISTORY = auto()
    FAILED = auto()
    FENCING = auto()
    WARNINGS = auto()  # of pcs: sentences, up to the next blank line
    OTHER = auto()  # bans, tickets, daemons: not kept in the snapshot
    FORECAST = auto()  # not the current state: what crm_simulate plans and expects, or `pcs config`


_HEADINGS = {
    StatusSection.HEADER: ("cluster summary", "current cluster status", "cluster status"),
    StatusSection.NODES: ("node list", "pacemaker nodes", "pacemaker remote nodes"),
    StatusSection.RESOURCES: (
        "full list of resources", "active resources", "inactive resources", "resource list", "list of resources",
    ),
    StatusSection.ATTRIBUTES: ("node attributes",),
    StatusSection.HISTORY: ("migration summary", "operations"),
    StatusSection.FAILED: ("failed actions", "failed resource actions", "failed operations"),
    StatusSection.FENCING: (
        "failed fencing actions", "pending fencing actions", "fencing history", "fencing actions", "failed stonith actions",
        "pending stonith actions", "stonith history",
    ),
    StatusSection.WARNINGS: ("warnings", "warning"),
    StatusSection.OTHER: (
        "negative location constraints", "tickets", "daemon status", "pcsd status", "quorum", "sbd status",
        "config options", "cluster options", "corosync nodes", "membership information",
    ),
    StatusSection.FORECAST: (
        "transition summary", "executing cluster transition", "revised cluster status", "performing requested modifications",
        "allocation scores and utilization information", "allocation scores", "utilization information", "assignment scores",
        "performing requested modifications and injections",
    ),
}  # fmt: skip
_SECTION_OF = {heading: section for section, headings in _HEADINGS.items() for heading in headings}
HEADINGS = tuple(_SECTION_OF)  # in lower case
_HEADING = lazy_compile(r"([A-Za-z][A-Za-z ]+?) ?:")

# Lines of crm_mon or pcs that the snapshot does not keep.
_IGNORED_LINES = {
    StatusSection.OTHER: lazy_compile(
        r"[\w.@-]+: +(?:active|inactive|failed|unknown|online|offline|activating|deactivating)\b.*"
        r"|\S+\s+prevents \S+ from running .*on .*|\S+\s+(?:granted|revoked)\b.*|(?:Fencing of failed nodes|STONITH of failed nodes|Cluster is"
        r"|No quorum policy|Resource management|Fencing|Stop all resources)\b.*",
        re.IGNORECASE,
    ),
    StatusSection.FENCING: lazy_compile(
        r"(?:reboot|off|on|list|status|monitor|'?\w+'?) of \S+ (?:failed|successful|pending|by |for |last |is ).*"
        r"|(?:last-failed|last-successful|completed)='.*|Node \S+ last fenced at: .*|.*\bfenced\b.*|(?:delegate|client|origin)=.*"
        r"|\d+ events? found"
    ),
}


def section_of(bare: str) -> StatusSection | None:
    """Return the section that a heading begins; None for any other line."""
    match = _HEADING.fullmatch(bare)
    return _SECTION_OF.get(match[1].lower()) if match else None


def is_ignored_line(section: StatusSection | None, bare: str) -> bool:
    """Say whether the line `bare` is expected in `section`, but ignored."""
    pattern = _IGNORED_LINES.get(section) if section else None
    return pattern is not None and pattern.fullmatch(bare) is not None

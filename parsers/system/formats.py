"""The formats of files on a node's system, and their readers.

Few of them can be told by their content.  The layout of a bundle names them, or the first line that the collector writes.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence

from ha_report.files.safe_regex import when_used
from ha_report.incident.system_facts import SystemFacts
from parsers.system import (
    boots,
    package_logs,
    paths,
    resource_needs,
    security,
    service_files,
    sudo_lines,
    tables,
    unit_settings,
)
from parsers.system.local_times import NodeTime

_Reader = Callable[[Sequence[str], str, NodeTime], SystemFacts]


def _timeless(reader: Callable[[Sequence[str], str], SystemFacts]) -> _Reader:
    return lambda lines, file, _: reader(lines, file)


def _no_facts(*_: object) -> SystemFacts:
    return SystemFacts()


PACKAGE_LOG = "system-package-log"
UNITS = "system-units"
TITLE = b"# ha-report: "  # and the name of the format, in the first line of a file that our collector wrote
SYSTEM_READERS: dict[str, _Reader] = {
    PACKAGE_LOG: package_logs.read,
    "system-sudo-log": sudo_lines.read,
    "system-sudo": sudo_lines.read,
    "system-boots": boots.listed,
    "system-crash": boots.panics,
    "system-paths": _timeless(paths.read),
    "system-listing": _timeless(paths.read_listing),
    "system-passwd": _timeless(resource_needs.passwd_and_group),
    "system-accounts": _timeless(resource_needs.accounts),
    "system-needs": _timeless(resource_needs.needs),
    "system-agents": _timeless(resource_needs.agents),
    "system-service-config": _timeless(service_files.configurations),
    "system-copied-config": _timeless(service_files.copied_configuration),
    "system-data-folders": _timeless(service_files.data_folders),
    "system-fstab": _timeless(tables.fstab),
    "system-mounts": _timeless(tables.mounts),
    "system-sysctl": _timeless(tables.sysctls),
    "system-lvm": _timeless(tables.lvm_settings),
    "system-unit-files": _timeless(tables.unit_files),
    UNITS: _timeless(unit_settings.read),
    "system-security": _timeless(security.modes),
    "system-denials": _timeless(security.denials),
    # These make no events, whatever their lines say.
    **{f"system-{name}": _no_facts for name in ("bonds", "sar", "jobs")},
}
_FIRST_LINE = when_used(rf"# ha-report: (?P<name>[a-z-]+)$|{package_logs.FIRST_LINE}")


def system_format(head: str) -> str | None:
    """Return the format that the first line of a text shows, if it is one of these."""
    match = _FIRST_LINE.match(head[:500].lstrip().partition("\n")[0].rstrip())
    name = match and (f"system-{match['name']}" if match["name"] else PACKAGE_LOG)
    return name if name in SYSTEM_READERS else None

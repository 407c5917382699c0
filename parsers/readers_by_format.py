"""The reader of each format of a text.  Readers are named, and loaded at their first use: a bundle needs few of them."""

from collections.abc import Callable, Sequence
from importlib import import_module
from typing import Any

from ha_report.files.safe_regex import when_used
from ha_report.incident.model.configuration import MachineFacts
from parsers.bundle_layouts import UNITS
from parsers.recognise import TEXTS, formats_in

PACKAGE_LOG = "system-package-log"
TITLE = b"# ha-report: "  # and the name of the format, in the first line of a file that our collector wrote
READERS = {row.format: row.reader for row in TEXTS}
# Of files on a node's system.  Few can be told by their content: the layout of a bundle names them, or their TITLE.
SYSTEM_READERS = {
    PACKAGE_LOG: "system.package_logs.read",
    "system-sudo-log": "system.sudo_lines.read",
    "system-sudo": "system.sudo_lines.read",
    "system-boots": "system.boots.listed",
    "system-crash": "system.boots.panics",
    "system-paths": "system.paths.read",
    "system-listing": "system.paths.read_listing",
    "system-passwd": "system.resource_needs.passwd_and_group",
    "system-accounts": "system.resource_needs.accounts",
    "system-needs": "system.resource_needs.needs",
    "system-agents": "system.resource_needs.agents",
    "system-service-config": "system.service_files.configurations",
    "system-copied-config": "system.service_files.copied_configuration",
    "system-data-folders": "system.service_files.data_folders",
    "system-fstab": "system.tables.fstab",
    "system-mounts": "system.tables.mounts",
    "system-sysctl": "system.tables.sysctls",
    "system-lvm": "system.tables.lvm_settings",
    "system-unit-files": "system.tables.unit_files",
    UNITS: "system.unit_settings.read",
    "system-security": "system.security.modes",
    "system-denials": "system.security.denials",
    # These have no reader, and make no events, whatever their lines say.
    **dict.fromkeys(("system-bonds", "system-sar", "system-culprits", "system-jobs"), ""),
}
# The readers of these also take the node's time.
WITH_TIMES = (PACKAGE_LOG, "system-sudo-log", "system-sudo", "system-boots", "system-crash", "system-denials")
# These outputs also count where they stand in a log, or below an output of another format.
_PASTED = ("drbd", "open-files", "processes", "sbd-settings", "units")

_TIME = r"\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d"
# The title, or how the log of a package manager begins.
_FIRST_LINE = when_used(
    r"# ha-report: (?P<name>[a-z-]+)$"
    rf"|{_TIME} (?:startup (?:archives|packages) |status [a-z-]+ \S+ \S+$|(?:install|upgrade|remove|purge|configure|trigproc) \S+ \S+ \S+$)"
    rf"|Start-Date: \d{{4}}-|{_TIME}\S* (?:INFO --- logging initialized|SUBDEBUG (?:Installed|Upgraded?|Erase): )"
    rf"|[A-Z][a-z]{{2}} \d\d \d\d:\d\d:\d\d (?:Installed|Updated|Erased): \S+$|{_TIME}\|(?:command|install|remove|radd|patch) *\|"
)


def reader_of(text_format: str) -> Callable[..., Any]:
    """Return the function that makes facts, or a snapshot, of the lines of a text and the name of its file."""
    module, _, function = (READERS.get(text_format) or SYSTEM_READERS[text_format]).rpartition(".")
    reader: Callable[..., Any] = getattr(import_module(f"parsers.{module}"), function)
    return reader


def system_format(head: str) -> str | None:
    """Return the format that the first line of a text shows, if it is one of a node's system."""
    match = _FIRST_LINE.match(head[:500].lstrip().partition("\n")[0].rstrip())
    name = match and (f"system-{match['name']}" if match["name"] else PACKAGE_LOG)
    return name if name in SYSTEM_READERS else None


def pasted_outputs(lines: Sequence[str], head: str, file: str, known_format: str | None = None) -> list[MachineFacts]:
    """Return the facts of outputs that stand in a text of another format, such as `known_format`."""
    found = [reader_of(name)(lines, file) for name in formats_in(head, _PASTED) if name != known_format]
    return [facts for facts in found if any(facts)]

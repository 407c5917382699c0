"""Maps each text format to its reader.  Readers are imported on first use, since a bundle needs few of them."""

from collections.abc import Callable, Sequence
from importlib import import_module
from typing import Any

from ha_report.cluster.model.configuration import Configuration, MachineFacts, StackFacts
from ha_report.common.safe_regex import lazy_compile
from parsers.bundle_layouts import UNITS
from parsers.recognise import TEXT_SIGNATURES, formats_in
from parsers.system.sar_signatures import is_sar_text

PACKAGE_LOG = "system-package-log"
SAR = "system-sar"
TITLE = b"# ha-report: "  # followed by the format's name, in the first line of our collector's files
READERS = {row.format: row.reader for row in TEXT_SIGNATURES}
# Formats of operating system files.  Most are identified by the bundle layout or their TITLE, not by their content.
SYSTEM_READERS = {
    PACKAGE_LOG: "system.package_logs.read",
    "system-sudo-log": "system.sudo_lines.read",
    "system-sudo": "system.sudo_lines.read",
    "system-boots": "system.boots.listed",
    "system-crash": "system.boots.panics",
    "system-paths": "system.paths.read",
    "system-listing": "system.paths.read_listing",
    "system-release": "membership.versions.read_release",
    "system-passwd": "system.resource_needs.passwd_and_group",
    "system-accounts": "system.resource_needs.accounts",
    "system-needs": "system.resource_needs.needs",
    "system-listeners": "system.listeners.read",
    "system-agents": "system.resource_needs.agents",
    "system-service-config": "system.service_files.configurations",
    "system-copied-config": "system.service_files.copied_configuration",
    "system-sap-settings": "system.sap_settings.read",
    "system-copied-sap-settings": "system.sap_settings.read_copy",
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
    "system-vendor-traces": "",
    "system-recorder": "",
    "system-database-layout": "",
    "system-databases": "",
    "system-address-look": "",
    "system-address-tries": "",
    "system-pending": "",
    **dict.fromkeys(("system-bonds", SAR, "system-culprits", "system-jobs", "system-last-starts"), ""),
}
# Formats with samples of measures; see ha_report/cluster/model/metrics.py.
METRIC_READERS = {
    SAR: "system.sar.read_samples",
    "system-recorder": "system.recorder_samples.read_samples",
}
# The readers of these also take the node's time.
FORMATS_WITH_TIMES = (PACKAGE_LOG, "system-sudo-log", "system-sudo", "system-boots", "system-crash", "system-denials")
# These outputs are also read when pasted into a log or below another output.
_PASTED_FORMATS = ("cfgtool", "drbd", "open-files", "processes", "quorum", "sbd-settings", "units")

_TIME = r"\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d"
# The title, or how the log of a package manager begins.
_FIRST_LINE = lazy_compile(
    r"# ha-report: (?P<name>[a-z-]+)$"
    rf"|{_TIME} (?:startup (?:archives|packages) |status [a-z-]+ \S+ \S+$|(?:install|upgrade|remove|purge|configure|trigproc) \S+ \S+ \S+$)"
    rf"|Start-Date: \d{{4}}-|{_TIME}\S* (?:INFO --- logging initialized|SUBDEBUG (?:Installed|Upgraded?|Erase): )"
    rf"|[A-Z][a-z]{{2}} \d\d \d\d:\d\d:\d\d (?:Installed|Updated|Erased): \S+$|{_TIME}\|(?:command|install|remove|radd|patch) *\|"
)


def reader_of(text_format: str) -> Callable[..., Any]:
    """Return the reader of a format: a function from lines and a file name to facts or a snapshot."""
    module, _, function = (READERS.get(text_format) or SYSTEM_READERS[text_format]).rpartition(".")
    reader: Callable[..., Any] = getattr(import_module(f"parsers.{module}"), function)
    return reader


def read_as(lines: Sequence[str], file: str, text_format: str) -> Any:
    """Return what the reader of `text_format` finds in all `lines` of `file`."""
    return reader_of(text_format)(lines, file)


def system_format(head: str) -> str | None:
    """Return the operating system format that a text's first line indicates, if any."""
    if is_sar_text(head):
        return SAR
    match = _FIRST_LINE.match(head[:500].lstrip().partition("\n")[0].rstrip())
    if match is None:
        return None
    name = f"system-{match['name']}" if match["name"] else PACKAGE_LOG
    return name if name in SYSTEM_READERS else None


def pasted_outputs(
    lines: Sequence[str],
    head: str,
    file: str,
    known_format: str | None = None,
    read: Callable[[str], Any] | None = None,
) -> list[MachineFacts | StackFacts | Configuration]:
    """Return the facts in command outputs that were pasted into a text of another format, `known_format`.

    A session has its own way to `read` a format.
    """
    # A reader reads all its formats in one pass, so each runs once.  That of `known_format` has run already.
    format_by_reader = {READERS[name]: name for name in formats_in(head, _PASTED_FORMATS)}
    if known_format in READERS:
        format_by_reader.pop(READERS[known_format], None)
    outputs = []
    for name in format_by_reader.values():
        facts = read(name) if read else read_as(lines, file, name)
        if isinstance(facts, StackFacts) or any(facts):
            outputs.append(facts)
    return [*outputs, *_typed_configuration(lines, head, file)]


def _typed_configuration(lines: Sequence[str], head: str, file: str) -> list[Configuration]:
    if "pcs resource create " not in head and "crm configure primitive " not in head:
        return []
    from parsers.configuration import typed_commands  # noqa: PLC0415 - few texts have such commands

    configuration = typed_commands.read(lines, file)
    return [configuration] if configuration.resources else []

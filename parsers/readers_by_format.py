"""Maps each text format to its reader.  Readers are imported on first use, since a bundle needs few of them."""

from collections.abc import Callable, Sequence
from typing import Any

from ha_report.cluster.model.configuration import Configuration, MachineFacts, StackFacts
from ha_report.cluster.model.core import CLUSTER_STOPPED
from ha_report.common.safe_regex import lazy_compile
from parsers.bundle_layouts import UNITS
from parsers.recognise import MANIFEST, formats_in
from parsers.system.sar_signatures import is_sar_text
lazy from parsers.configuration import text as configuration_text
lazy from parsers.configuration import typed_commands
lazy from parsers.machine import disks, drbd, manifest, open_files, processes, sbd, sockets, units
lazy from parsers.machine.firewall import listings as firewall_listings
lazy from parsers.machine.firewall import zones as firewall_zones
lazy from parsers.membership import reader as membership
lazy from parsers.membership import versions
lazy from parsers.network import reader as network
lazy from parsers.status import hana
lazy from parsers.system import (
    boots,
    listeners,
    package_logs,
    paths,
    recorder_samples,
    resource_needs,
    sap_settings,
    sar,
    security,
    service_files,
    sudo_lines,
    tables,
    unit_settings,
)

# A table that held the readers themselves would import them all.
type LazyReader = Callable[[], Callable[..., Any]]

PACKAGE_LOG = "system-package-log"
SAR = "system-sar"
TITLE = b"# ha-report: "  # followed by the format's name, in the first line of our collector's files
# Formats that one reader reads in a single pass share an entry.
READERS: dict[str, LazyReader] = {
    **dict.fromkeys(("ip-addr", "ifconfig", "ip-neigh", "ip-route", "ping"), lambda: network.read),
    **dict.fromkeys(
        ("corosync.conf", "ha.cf", "quorum", "cfgtool", "cl_status", CLUSTER_STOPPED, "members"),
        lambda: membership.read,
    ),
    **dict.fromkeys(("crm-configure", "pcs-config"), lambda: configuration_text.read),
    "versions": lambda: versions.read,
    "hana-attributes": lambda: hana.read,
    "sbd-slots": lambda: sbd.read_slots,
    "drbd": lambda: drbd.read_state,
    "units": lambda: units.read,
    "sockets": lambda: sockets.read,
    "open-files": lambda: open_files.read,
    "processes": lambda: processes.read,
    "firewall": lambda: firewall_listings.read,
    "firewalld-zones": lambda: firewall_zones.read,
    "disks": lambda: disks.read,
    "sbd-settings": lambda: sbd.read_settings,
    "drbd.conf": lambda: drbd.read_conf,
    MANIFEST: lambda: manifest.read,
    "hosts": lambda: tables.hosts,
}
# Formats of operating system files.  Most are identified by the bundle layout or their TITLE, not by their content.
SYSTEM_READERS: dict[str, LazyReader | None] = {
    PACKAGE_LOG: lambda: package_logs.read,
    "system-sudo-log": lambda: sudo_lines.read,
    "system-sudo": lambda: sudo_lines.read,
    "system-boots": lambda: boots.listed,
    "system-crash": lambda: boots.panics,
    "system-paths": lambda: paths.read,
    "system-listing": lambda: paths.read_listing,
    "system-release": lambda: versions.read_release,
    "system-passwd": lambda: resource_needs.passwd_and_group,
    "system-accounts": lambda: resource_needs.accounts,
    "system-needs": lambda: resource_needs.needs,
    "system-listeners": lambda: listeners.read,
    "system-agents": lambda: resource_needs.agents,
    "system-service-config": lambda: service_files.configurations,
    "system-copied-config": lambda: service_files.copied_configuration,
    "system-sap-settings": lambda: sap_settings.read,
    "system-copied-sap-settings": lambda: sap_settings.read_copy,
    "system-data-folders": lambda: service_files.data_folders,
    "system-fstab": lambda: tables.fstab,
    "system-mounts": lambda: tables.mounts,
    "system-sysctl": lambda: tables.sysctls,
    "system-lvm": lambda: tables.lvm_settings,
    "system-unit-files": lambda: tables.unit_files,
    UNITS: lambda: unit_settings.read,
    "system-security": lambda: security.modes,
    "system-denials": lambda: security.denials,
    # These have no reader, and make no events, whatever their lines say.
    "system-vendor-traces": None,
    "system-recorder": None,
    "system-database-layout": None,
    "system-databases": None,
    "system-address-look": None,
    "system-address-tries": None,
    "system-pending": None,
    **dict.fromkeys(("system-bonds", SAR, "system-culprits", "system-jobs", "system-last-starts"), None),
}
# Formats with samples of measures; see ha_report/cluster/model/metrics.py.
METRIC_READERS: dict[str, LazyReader] = {
    SAR: lambda: sar.read_samples,
    "system-recorder": lambda: recorder_samples.read_samples,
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
    lazy_reader = SYSTEM_READERS.get(text_format) or READERS[text_format]
    return lazy_reader()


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
    configuration = typed_commands.read(lines, file)
    return [configuration] if configuration.resources else []

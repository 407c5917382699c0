"""The options of `collect`; short options match those of hb_report and crm report where they mean the same."""

import re
from datetime import tzinfo
from pathlib import Path
from typing import NamedTuple

import click

from collectors.node import collected_items
from collectors.node.machine_items import SERVICE_CONFIG
from collectors.node.program import ITEM_TIMEOUT_S
from ha_report.commands.collect_old_options import old_options
from ha_report.commands.help_groups import in_group
from ha_report.commands.login_options import LOGIN_FIELDS, Login, login_options
from ha_report.commands.options import (
    ANY_PATH,
    check_secret_patterns,
    combined,
    language,
    logs,
    note_months,
    quiet,
    timezone,
    try_addresses,
)

WAIT_S = 60


class CollectOptions(NamedTuple):
    """The parsed command line of `collect`."""

    dest: Path | None
    begin: str
    end: str
    zone: tzinfo | None
    nodes: tuple[str, ...]
    from_node: str | None
    single: bool
    cluster: str | None
    user: str | None
    ssh_options: tuple[str, ...]
    ssh_config: str | None
    ssh_command: str
    ssh_timeout: int
    item_timeout: int
    sudo: bool
    ask_password: bool
    ask_sudo_password: bool
    ha_logs: tuple[str, ...]
    extra_logs: tuple[str, ...]
    log_limit: int
    node_limit: int
    service_config: str
    vendor_traces: bool
    ask_databases: bool
    try_addresses: bool
    quick: bool
    wait: int | None
    secrets: tuple[str, ...]
    sanitize: bool
    anonymize: bool
    compress: bool
    ending: str
    force: bool
    retry: Path | None
    report: bool
    language: str
    logs: str
    dry_run: bool
    verbose: int
    quiet: bool

    @property
    def login(self) -> Login:
        """The options for ssh."""
        return Login(**{name: getattr(self, name) for name in LOGIN_FIELDS})

    @property
    def archive(self) -> str | None:
        """The archive's compression suffix, such as "xz"; None if no archive is wanted."""
        return self.ending if self.compress else None


def list_items(context: click.Context, _: click.Parameter, wanted: bool) -> None:
    """Print the table of items."""
    if not wanted:
        return

    for phase, rows in collected_items.PHASES.items():
        for row in rows:
            slow = ", not with -Q" if row.slow else ""
            click.echo(f"{row.file}  ({phase}, limit {row.limit_s} s{slow})\n    {row.command}")
            click.echo(f"    touches: {row.touches}")
        if phase == "logs":
            click.echo(
                "logs  (those named in corosync.conf, ha.cf, logd.cf and sysconfig, and the usual ones; cut to the window)"
            )
        if phase == "folders":
            for folder in collected_items.FOLDERS:
                click.echo(
                    f"{folder.name}/  (files changed in the window, the newest {folder.max_files})\n    {folder.path}"
                )
    context.exit()


_times = in_group(
    "Time window",
    click.option("-f", "--from", "--since", "begin", callback=note_months, default="12H", show_default=True, metavar="TIME",
                 help='Start of the window: 14:00, 2pm, "2007/9/5 12:30", yesterday, "1 hour ago", 2d, 75H, 10min, ISO 8601.'),
    click.option("-t", "--to", "--until", "end", callback=note_months, default="now", show_default=True, metavar="TIME", help="End of the window."),
    timezone("yours"),
    click.option("--wait", is_flag=False, flag_value=WAIT_S, type=click.IntRange(1, 3600), metavar="[SECONDS]",
                 help=f"First wait up to this long for the cluster to become idle. [default: {WAIT_S}]"),
)  # fmt: skip
_nodes = in_group(
    "Which nodes",
    click.option("-n", "--nodes", "nodes", multiple=True, metavar='"NODE ..."',
                 help="Collect from these nodes; can be repeated. [default: all nodes of the cluster]"),
    click.option("-S", "--single-node", "single", is_flag=True, help="Collect from this machine only, without ssh."),
    click.option("--retry", type=click.Path(path_type=Path, exists=True, file_okay=False), metavar="BUNDLE",
                 help="Collect what is missing from BUNDLE, and add it."),
)  # fmt: skip


def _split_paths(_context: click.Context, _option: click.Parameter, values: tuple[str, ...]) -> tuple[str, ...]:
    """Return the paths in `values`.  As in hb_report, blanks separate several; here only before a slash."""
    return tuple(path for value in values for path in re.split(r"\s+(?=/)", value.strip()))


_contents = in_group(
    "What to collect",
    click.option("-l", "--ha-log", "ha_logs", type=ANY_PATH, multiple=True, metavar="FILE", help="The cluster's log file, if it is not found automatically."),
    click.option("-E", "--extra-log", "extra_logs", type=ANY_PATH, multiple=True, callback=_split_paths, metavar="FILE", help="Absolute path of an additional log file to collect; can be repeated, or list several."),
    click.option("--service-config", type=click.Choice(list(SERVICE_CONFIG)), default="failed", show_default=True,
                 help="Which service configuration files to collect: the world-readable ones of failed resources and replicated"
                 " databases, those of all resources, protected files too, or none. Keys are never collected."),
    click.option("--vendor-traces/--no-vendor-traces", default=True,
                 help="Collect the traces of SAP, HANA, Oracle and Db2 for resources that failed (the default). They can hold business data."),
    click.option("--ask-databases/--no-ask-databases", default=True,
                 help="Ask PostgreSQL, Redis and Galera for their status with a read-only query (the default)."),
    try_addresses,
    click.option("-Q", "--quick", is_flag=True, help="Skip slow items: package verification, backtraces, blackbox."),
    click.option("--list-items", is_flag=True, is_eager=True, expose_value=False, callback=list_items,
                 help="Print what is collected from a node, and exit."),
    click.option("--dry-run", is_flag=True, help="Print the nodes and the program that would run on them, and exit."),
)  # fmt: skip
_privacy = in_group(
    "Secrets and names",
    click.option("-p", "--secret", "secrets", multiple=True, callback=check_secret_patterns, metavar="PATTERN",
                 help="Also mask the values of names that match PATTERN; can be repeated. Always masked: passw.*, secret, token, ..."),
    click.option("-s", "--redact/--no-redact", "--sanitize/--no-sanitize", "sanitize", default=True,
                 help="Mask secrets before anything is written. [default: yes]"),
    click.option("--anonymize", is_flag=True,
                 help="Replace hosts, users, IP and MAC addresses with pseudonyms, and list them in DEST.map.json."),
)  # fmt: skip
_output = in_group(
    "Output",
    click.option("-Z", "--force", is_flag=True, help="Replace an existing bundle in DEST."),
    click.option("-d", "--no-compress", "compress", flag_value=False, default=True, help="Write only the directory, without an archive."),
    click.option("--archive", "ending", type=click.Choice(["xz", "gz", "zst"]), default="xz", show_default=True,
                 help="Compression format."),
    click.option("--cluster", metavar="NAME", help="Name of the cluster in the bundle. [default: as configured]"),
    click.option("--no-report", "report", flag_value=False, default=True, help="Collect only; do not write a report."),
    language,
    logs,
    click.option("-v", "--verbose", count=True, help="Print each item as it arrives."),
    quiet,
)  # fmt: skip
_limits = in_group(
    "Limits",
    click.option("--log-limit", default=200, show_default=True, type=click.IntRange(1), metavar="MB",
                 help="Collect at most this much from the end of each log and its rotated files."),
    click.option("--node-limit", default=4096, show_default=True, type=click.IntRange(1), metavar="MB",
                 help="Collect at most this much from each node, uncompressed."),
    click.option("--item-timeout", default=ITEM_TIMEOUT_S, show_default=True, type=click.IntRange(1, 3600), metavar="SECONDS",
                 help="Abort a command that hangs on a node for this long; the limits in --list-items scale with it."),
)  # fmt: skip
options = combined(
    click.argument("dest", required=False, type=click.Path(path_type=Path)),
    _times,
    _nodes,
    login_options,
    _contents,
    _privacy,
    _output,
    _limits,
    old_options,
)

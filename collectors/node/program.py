"""Puts together the program that runs on a node: settings, the .sh files, and what collected_items.py names."""

import re
import shlex
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from collectors.node import collected_items
from collectors.node.collected_items import Folder
from collectors.node.item import Item
from collectors.node.machine_items import UNIT_SETTINGS
from ha_report.files import sudo_arguments
from ha_report.files.bundle_format import ADDRESS_TRIES_FILE, WAIT_FILE
from ha_report.files.service_log_paths import SERVICE_LOG_PATHS
from ha_report.files.vendor_traces import TRACE_PLACES

HERE = Path(__file__).parent
SCRIPTS = (
    "gaps.sh",
    "sending.sh",
    "safe_reading.sh",
    "periods.sh",
    "window.sh",
    "cut.sh",
    "scan.sh",
    "log_places.sh",
    "rotated.sh",
    "folders.sh",
    "logs.sh",
    "journal.sh",
    "read_only.sh",
    "earlier_lines.sh",
    "service_logs.sh",
    "resources.sh",
    "unit_properties.sh",
    "remembered.sh",
    "mounts.sh",
    "paths.sh",
    "path_statuses.sh",
    "status_batches.sh",
    "failures.sh",
    "changes.sh",
    "units.sh",
    "machine.sh",
    "service_files.sh",
    "service_config.sh",
    "vendor_traces.sh",
    "sap_settings.sh",
    "last_starts.sh",
    "culprits.sh",
    "pending.sh",
    "databases.sh",
    "database_kinds.sh",
    "database_layout.sh",
    "database_slots.sh",
    "needs.sh",
    "needs_of_processes.sh",
    "needs_in_text.sh",
    "needs_in_files.sh",
    "need_tests.sh",
    "processes.sh",
    "own_processes.sh",
    "listeners.sh",
    "local_space.sh",
    "time_limits.sh",
    "node.sh",
)
HEADER = "#!/bin/sh\n# shellcheck disable=SC3043  # dash, bash and busybox have `local`"
_SCRIPTS_IN_BLOCK = 8
CAP_BYTES = 200 << 20
ITEM_TIMEOUT_S = 10  # the limits of the items are written for this
# Commands that need no further pipe: they have their own, or only cat and date write their output.
_NEEDS_NO_PIPE = re.compile(r"^(?:copy|copy_all|marker) |&& date \|\| exit 127$|\bpiped |\| titled [\w-]+$")


@dataclass(frozen=True)
class CollectionScope:
    """What to collect: the period, and how much."""

    begin_s: int  # seconds since 1970, by the clock of the machine that collects
    end_s: int
    asked_s: int  # the time now, by the same clock
    ha_logs: tuple[str, ...] = ()
    extra_logs: tuple[str, ...] = ()
    quick: bool = False
    nodes: tuple[str, ...] = ()  # all nodes that are collected from; output that is the same on all comes from the DC
    wait_s: int = 0  # maximum wait for a running transition to finish
    cap_bytes: int = CAP_BYTES  # of one log and its rotated files
    service_config: str = "failed"  # a key of machine_items.SERVICE_CONFIG
    vendor_traces: bool = True
    ask_databases: bool = False
    item_timeout_s: int = ITEM_TIMEOUT_S  # all limits grow with it
    login_s: int = 0  # maximum delay between `asked_s` and the program's start
    is_open: bool = False  # the window ends when each node has recorded the cluster status
    unconcerned: frozenset[str] = frozenset()  # resources whose agents, units and files are not examined
    periods: tuple[tuple[int, int], ...] = ()  # the sorted, disjoint parts that are read, with both ends; empty: all
    log_periods: tuple[tuple[int, int], ...] = ()  # the same for journal.log and the phase `logs`; empty: `periods`


def program(window: CollectionScope, only: Collection[str] | None = None, key: str = "") -> str:
    """Return the program for a node; `only` names the items to collect, None means all.

    "logs" and the name of any log stand for all logs, and "NAME/" for a directory.  What is named is collected even
    from a slow node.  Files get checksums only with a `key`.
    """
    phases = {name: _selected_items(rows, window.quick, only) for name, rows in collected_items.PHASES.items()}
    if window.wait_s:
        phases = {"wait": (wait_item(window.wait_s),), **phases}
    folders = [folder for folder in collected_items.FOLDERS if only is None or f"{folder.name}/" in only]
    logs = only is None or any(name not in (*collected_items.ITEMS, WAIT_FILE) and "/" not in name for name in only)
    commands = _phase_commands(phases, folders, logs=logs)
    if window.is_open and "phase status" in commands:
        commands.insert(commands.index("phase status") + 1, "end_window_now")
    if only is not None:
        commands = ["patient=yes", *commands]
    return assemble_program(window, phases, commands, key)


def follow_up_program(
    window: CollectionScope,
    paths: Collection[str],
    key: str,
    need_tests: Collection[str] = (),
    logs: Collection[str] = (),
) -> str:
    """Return the program that looks at the paths and logs which other nodes have named, and runs `need_tests`."""
    quoted_paths = shlex.quote("\n".join(paths))
    quoted_logs = shlex.quote("\n".join(logs))
    rows = [collected_items.PATHS_OF_OTHERS] if paths else []
    if logs:
        rows.append(collected_items.LOGS_OF_OTHERS)
    if need_tests:
        calls = "\n".join(["note_mounts", *need_tests, "echo end - tests"])
        command = f"{{ {calls}; }} 2>/dev/null | as_need_lines"
        rows.append(collected_items.ITEMS[collected_items.SERVICE_NEEDS]._replace(command=command))
    commands = [f"paths_of_others={quoted_paths} logs_of_others={quoted_logs}", "phase paths"]
    return assemble_program(window, {"paths": tuple(rows)}, commands, key)


def discovery_program() -> str:
    """Return the program that finds out which nodes the cluster has."""
    return assemble_program(CollectionScope(0, 0, 0), {"discovery": collected_items.DISCOVERY}, ["phase discovery"])


def wait_item(seconds: int) -> Item:
    """Return the item that lets a running transition finish: with crm_resource --wait, or by asking the DC for its state."""
    return Item(
        WAIT_FILE,
        f"if crm_resource --help-all 2>&1 | grep -q -e '--wait'; then crm_resource --wait --timeout={seconds};\n"
        f"else n=0; while [ $n -lt {seconds} ]; do crmadmin -S \"$(crmadmin -D | sed 's/.*: //')\" | grep -q S_IDLE && exit 0;"
        " n=$((n + 1)); sleep 1; done; exit 124; fi",
        limit_s=seconds + 5,
    )


def _selected_items(rows: tuple[Item, ...], quick: bool, only: Collection[str] | None) -> tuple[Item, ...]:
    return tuple(row for row in rows if not (quick and row.slow) and (only is None or row.file in only))


def _phase_commands(phases: dict[str, tuple[Item, ...]], folders: list[Folder], *, logs: bool) -> list[str]:
    """Return the lines that run the phases in order."""
    journal = bool(phases["journal"])
    special: dict[str, list[str]] = {"journal": [], "logs": [], "folders": [], "older": []}
    if journal:
        special["journal"].append("journal")
        special["older"].append("older_journal")
    if logs:
        special["logs"].append("logs")
        special["older"].append("older_logs")
    if folders:
        special["folders"].append(_folders_command(folders))
    lines = []
    for name, rows in phases.items():
        if name in special:
            lines += special[name]
        elif rows:
            lines.append(f"phase {name}")
    return lines


def _folders_command(folders: list[Folder]) -> str:
    """Return the line that sends the directories."""
    calls = [f"folder {folder.name} {shlex.quote(folder.path)} {folder.max_files};" for folder in folders]
    if any(folder.name == collected_items.TRACES for folder in folders):
        calls.append(f"traces_elsewhere {collected_items.CIB_ON_DISK};")
    return "{ " + " ".join(calls) + " send_folder_status; } | compress"


def assemble_program(
    window: CollectionScope, phases: dict[str, tuple[Item, ...]], commands: list[str], key: str = ""
) -> str:
    """Return the program that runs the lines of `commands`, in which `phase NAME` takes the items of that phase."""
    files = shlex.quote(" ".join(row.file for rows in phases.values() for row in rows))
    parts = [
        HEADER,
        _shell_variables(window, key),
        f"item_files={files}",
        usual_logs_function(),
        _trace_places_function(),
    ]
    parts += map(_script_text, SCRIPTS)
    if "trial" in phases:
        parts.append(_script_text("fence_trial.sh"))
    if ADDRESS_TRIES_FILE in files:
        parts.append(_script_text("address_tries.sh"))
    number = 0
    for name, rows in phases.items():
        if name == "journal":
            parts += [f"journal_entries() {{\n{row.command}\n}}" for row in rows]
            continue
        item_calls = []
        for row in rows:
            number += 1
            parts.append(_item_function(f"take_{number}", row))
            item_calls.append(f"    item {row.file} {row.limit_s} take_{number} {row.needs}".rstrip())
        if rows:
            parts.append("\n".join([f"items_{name}() {{", *item_calls, "}"]))
    parts.append("\n".join(["phases() {", *(f"    {line}" for line in commands or [":"]), "}", "main"]))
    return "\n\n".join(parts) + "\n"


def with_block_reads(text: str) -> str:
    """Return a program for standard input, with lines that let bash read the scripts in blocks.

    bash reads a pipe byte by byte, which takes five times as long as the parsing.  dd takes exactly its block; if it
    lacks the option, it takes nothing, and the shell reads on.  Larger blocks would make each fork of the shell slower.
    """
    for first in range(0, len(SCRIPTS), _SCRIPTS_IN_BLOCK):
        block = "\n\n".join(map(_script_text, SCRIPTS[first : first + _SCRIPTS_IN_BLOCK]))
        read = f"dd bs={len(block.encode())} count=1 iflag=fullblock 2>/dev/null"
        text = text.replace(block, f'[ -z "${{BASH_VERSINFO-}}" ] || eval "$({read})"\n{block}', 1)
    return text


def _item_function(name: str, row: Item) -> str:
    """Return the shell function of an item; `piped` in gaps.sh says why its output goes through a pipe."""
    if _NEEDS_NO_PIPE.search(row.command):
        return f"{name}() {{\n{row.command}\n}}"
    return f"{name}_text() {{\n{row.command}\n}}\n{name}() {{ piped {name}_text; }}"


def usual_logs_function() -> str:
    """Return the shell function `usual_logs`, which prints the log globs for the service type $1."""
    cases = []
    for row in SERVICE_LOG_PATHS:
        command = f"echo {shlex.quote(' '.join(row.globs))}"
        if any(glob.startswith("/usr/sap/") for glob in row.globs):
            command = f'[ -z "${{with_traces-}}" ] || {command}'
        cases.append(f"    {' | '.join(row.services)}) {command} ;;")
    return "\n".join(["usual_logs() {", "    case $1 in", *cases, "    esac", "}"])


def _trace_places_function() -> str:
    """Return the shell function `trace_places`, which prints the globs of traces for the type of agent $1."""
    cases = []
    for place in TRACE_PLACES:
        globs = " ".join(f'"{folder}/{name}"' for name in place.names for folder in place.folders)
        cases.append(f"    case $1 in {' | '.join(place.agents)}) one_per_line {globs} ;; esac")
    return "\n".join(["trace_places() {", *cases, "}"])


def shell_spans(periods: Iterable[tuple[int, int]]) -> str:
    """Return periods as one word of the shell, in the form of periods.sh."""
    return shlex.quote(" ".join(f"{first}:{last}" for first, last in periods))


def _shell_variables(window: CollectionScope, key: str) -> str:
    with_traces = "yes" if window.vendor_traces else ""
    with_databases = "yes" if window.ask_databases else ""
    lines = (
        f"from={window.begin_s} to={window.end_s} asked={window.asked_s} cap={window.cap_bytes}",
        f"periods={shell_spans(window.periods)} log_periods={shell_spans(window.log_periods)}",
        f"item_timeout={window.item_timeout_s} login_s={window.login_s}",
        f"service_config={shlex.quote(window.service_config)} unit_settings={','.join(UNIT_SETTINGS)}",
        f"with_traces={with_traces} with_databases={with_databases}",
        f"nodes={shlex.quote(' '.join(window.nodes))}",
        f"unconcerned={shlex.quote(' '.join(sorted(window.unconcerned)))}",
        f"ha_logs={shlex.quote(chr(10).join(window.ha_logs))}",
        f"extra_logs={shlex.quote(chr(10).join(window.extra_logs))}",
        f"checksum_key={shlex.quote(key)} cib_on_disk={shlex.quote(collected_items.CIB_ON_DISK)}",
        f"sudo_with_arguments={shlex.quote(' '.join(sudo_arguments.PROGRAMS_WITH_SAFE_ARGUMENTS))}",
        f"sudo_subcommands={shlex.quote(' '.join(sorted(sudo_arguments.SUBCOMMANDS)))}",
        f"sudo_on_files={shlex.quote(' '.join(sudo_arguments.FILE_UTILITIES))}",
    )
    return "\n".join(lines)


@cache
def _script_text(name: str) -> str:
    """Return the text of a .sh file without its lines of comment."""
    return re.sub(r"(?m)^ *#(?! shellcheck ).*\n", "", (HERE / name).read_text("utf-8")).strip()

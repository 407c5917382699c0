"""Puts together the program that runs on a node: settings, the .sh files, and what collected_items.py names."""

from __future__ import annotations

import re
import shlex
from collections.abc import Collection
from dataclasses import dataclass
from pathlib import Path

from collectors.node import collected_items
from collectors.node.collected_items import Folder, Item
from ha_report.files import sudo_programs

HERE = Path(__file__).parent
SCRIPTS = (
    "rights.sh",
    "window.sh",
    "folders.sh",
    "logs.sh",
    "journal.sh",
    "read_only.sh",
    "service_logs.sh",
    "resources.sh",
    "paths.sh",
    "failures.sh",
    "changes.sh",
    "processes.sh",
    "node.sh",
)
# Phases that begin before all others: the line that begins them, and the one that sends them.
EARLY = {"long": ("early long", "late long"), "journal": ("early_journal", "late_journal")}
CAP_BYTES = 200 << 20


@dataclass(frozen=True)
class Window:
    """What to collect: the period, and how much."""

    begin_s: int  # seconds since 1970, by the clock of the machine that collects
    end_s: int
    asked_s: int  # the time now, by the same clock
    ha_logs: tuple[str, ...] = ()
    extra_logs: tuple[str, ...] = ()
    quick: bool = False
    nodes: tuple[str, ...] = ()  # all nodes that are collected from; output that is the same on all comes from the DC
    wait_s: int = 0  # wait at most so long for a running transition to finish
    cap_bytes: int = CAP_BYTES  # of one log


def program(window: Window, only: Collection[str] | None = None, key: str = "") -> str:
    """Return the program for a node; `only` names the items to collect, None means all.

    "logs" stands for all logs, and "NAME/" for a folder.  Files get checksums only with a `key`.
    """
    phases = {name: _chosen(rows, window.quick, only) for name, rows in collected_items.PHASES.items()}
    if window.wait_s:
        phases = {"wait": (waiting(window.wait_s),), **phases}
    folders = [folder for folder in collected_items.FOLDERS if only is None or f"{folder.name}/" in only]
    logs = only is None or "logs" in only
    return assembled(window, phases, _flow(phases, folders, logs=logs), key)


def for_paths(window: Window, paths: Collection[str], key: str) -> str:
    """Return the program that looks at paths which other nodes have named."""
    listed = shlex.quote("\n".join(paths))
    row = collected_items.PATHS_OF_OTHERS
    return assembled(window, {"paths": (row,)}, [f"paths_of_others={listed}", "phase paths"], key)


def discovery() -> str:
    """Return the program that finds out which nodes the cluster has."""
    return assembled(Window(0, 0, 0), {"discovery": collected_items.DISCOVERY}, ["phase discovery"])


def waiting(seconds: int) -> Item:
    """Return the item that lets a running transition finish: with crm_resource --wait, or by asking the DC for its state."""
    return Item(
        "wait.txt",
        f"if crm_resource --help-all 2>&1 | grep -q -e '--wait'; then crm_resource --wait --timeout={seconds};\n"
        f"else n=0; while [ $n -lt {seconds} ]; do crmadmin -S \"$(crmadmin -D | sed 's/.*: //')\" | grep -q S_IDLE && exit 0;"
        " n=$((n + 1)); sleep 1; done; exit 124; fi",
        limit_s=seconds + 5,
    )


def _chosen(rows: tuple[Item, ...], quick: bool, only: Collection[str] | None) -> tuple[Item, ...]:
    return tuple(row for row in rows if not (quick and row.slow) and (only is None or row.file in only))


def _flow(phases: dict[str, tuple[Item, ...]], folders: list[Folder], *, logs: bool) -> list[str]:
    """Return the lines that run the phases in their order; what takes long begins first, and is sent in its place."""
    lines = [EARLY[name][0] for name in EARLY if phases.get(name)]
    for name, rows in phases.items():
        if name == "logs" and logs:
            lines.append("logs | compress")
        elif name == "folders" and folders:
            lines.append(_folders(folders))
        elif rows:
            lines.append(EARLY[name][1] if name in EARLY else f"phase {name}")
    return lines


def _folders(folders: list[Folder]) -> str:
    """Return the line that sends the folders."""
    calls = [f"folder {folder.name} {shlex.quote(folder.path)} {folder.most};" for folder in folders]
    if any(folder.name == collected_items.TRACES for folder in folders):
        calls.append(f"traces_elsewhere {collected_items.CIB_ON_DISK};")
    return "{ " + " ".join(calls) + " send_folder_status; } | compress"


def assembled(window: Window, phases: dict[str, tuple[Item, ...]], flow: list[str], key: str = "") -> str:
    """Return the program that runs the lines of `flow`, in which `phase NAME` takes the items of that phase."""
    parts = ["#!/bin/sh", *_settings(window, key), *map(_text, SCRIPTS)]
    number = 0
    for name, rows in phases.items():
        if name == "journal":
            parts += [f"journal_entries() {{\nany_there {row.needs} || return 127\n{row.command}\n}}" for row in rows]
            continue
        listed = []
        for row in rows:
            number += 1
            parts.append(f"take_{number}() {{\n{row.command}\n}}")
            listed.append(f"    item {row.file} {row.limit_s} take_{number} {row.needs}".rstrip())
        if rows:
            parts.append("\n".join([f"items_{name}() {{", *listed, "}"]))
    parts.append("\n".join(["phases() {", *(f"    {line}" for line in flow or [":"]), "}", "main"]))
    return "\n\n".join(parts) + "\n"


def _settings(window: Window, key: str) -> list[str]:
    return [
        "\n".join(
            [
                f"from={window.begin_s} to={window.end_s} asked={window.asked_s} cap={window.cap_bytes}",
                f"nodes={shlex.quote(' '.join(window.nodes))}",
                f"ha_logs={shlex.quote(chr(10).join(window.ha_logs))}",
                f"extra_logs={shlex.quote(chr(10).join(window.extra_logs))}",
                f"checksum_key={shlex.quote(key)} cib_on_disk={shlex.quote(collected_items.CIB_ON_DISK)}",
                f"sudo_with_arguments={shlex.quote(' '.join(sudo_programs.WITH_ARGUMENTS))}",
                f"sudo_on_files={shlex.quote(' '.join(sudo_programs.ON_FILES))}",
            ]
        )
    ]


def _text(name: str) -> str:
    """Return the text of a .sh file without its lines of comment."""
    return re.sub(r"(?m)^ *#(?! shellcheck ).*\n", "", (HERE / name).read_text("utf-8")).strip()

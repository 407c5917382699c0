"""Writes description.txt, a bug report template like that of hb_report and crm report."""

import getpass
import os
import re

from collectors.node.machine_items import SERVICE_CONFIG
from ha_report.files.bundle_format import Manifest
from ha_report.files.vendor_traces import TRACES_FILE

TEMPLATE = """\
Please edit this template and describe the issue/problem you
encountered. Then, post to your bug tracker, or send it to whoever
is to help you, together with the archive of this directory.

Date: {date}
By: ha-report {version}, as {user}@{host}
Subject: [short problem description]
Severity: [choose one] enhancement minor normal major critical blocking

Detailed description:
---
[...]
---

What was collected
  window:  {begin} to {end}
  cluster: {cluster}
{nodes}
  configuration files of services: {service_config}
{traces}{missing}"""


def description(manifest: Manifest) -> str:
    """Return the text of description.txt."""
    missing = [*manifest.missing(), *manifest.gap_messages(essential=False)]
    return TEMPLATE.format(
        date=f"{manifest.created:%a %b %d %H:%M:%S %Z %Y}",
        version=manifest.version,
        user=_user(),
        host=os.uname().nodename,
        begin=manifest.begin.isoformat(sep=" ", timespec="seconds"),
        end=manifest.end.isoformat(sep=" ", timespec="seconds"),
        cluster=manifest.cluster or "unnamed",
        nodes="\n".join(f"  node:    {node.name}, {node.state}" for node in manifest.nodes),
        service_config=_service_config_note(manifest),
        traces=_traces_note(manifest),
        missing="".join(f"  missing: {line}\n" for line in missing),
    )


def is_filled_in(text: str) -> bool:
    """Return whether description.txt is more than the blank form and the indented list of what was collected."""
    form = TEMPLATE.partition("  window:")[0]
    blank = ".*".join(map(re.escape, re.split(r"\{\w+\}", form)))
    return not re.fullmatch(rf"{blank}(?:  .*\n)*", text)


def _service_config_note(manifest: Manifest) -> str:
    choice = manifest.asked.get("service_config", "none")
    if choice == "none":
        return SERVICE_CONFIG[choice]
    secrets = "masked" if manifest.asked.get("sanitize", True) else "NOT masked"
    return (
        f"{SERVICE_CONFIG[choice]}.\n    They are in NODE/service_config.txt, without comments and key files; secrets are {secrets}."
        "\n    Read them before you share the bundle; `--service-config none` leaves them out."
    )


def _traces_note(manifest: Manifest) -> str:
    if not any(item.name == TRACES_FILE and item.bytes for node in manifest.nodes for item in node.items):
        return ""
    return (
        f"  traces of SAP or of a database: in NODE/{TRACES_FILE}. They can hold business data, which is not masked.\n"
        "    Read them before you share the bundle; `--no-vendor-traces` leaves them out.\n"
    )


def _user() -> str:
    try:
        return getpass.getuser()
    except KeyError, OSError:  # a container's user without a name
        return str(os.getuid())

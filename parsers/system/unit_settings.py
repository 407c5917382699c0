"""Reads how services are set up, from `systemctl show`: a paragraph for each unit, with a line for each property.

Sources: systemctl(1), systemd.exec(5), systemd.service(5).
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import groupby

from ha_report.files.safe_regex import when_used
from ha_report.incident.model import Source
from ha_report.incident.system_facts import Setting, SystemFacts

# Not the state, nor the limits that systemd derives from the size of the memory (TasksMax, LimitNPROC, LimitMEMLOCK).
_SETTING = when_used(
    r"(Id|LoadState|DropInPaths|User|Group|Type|Restart|Timeout(?:Start|Stop)USec|Limit(?:NOFILE|AS|FSIZE)|Memory(?:Max|High|Limit)"
    r"|Protect(?:System|Home)|Private(?:Tmp|Devices|Network)|(?:ReadOnly|ReadWrite|Inaccessible)(?:Paths|Directories))=(.*)"
)


def read(lines: Sequence[str], file: str) -> SystemFacts:
    """Return the settings of each service that is installed, named as in "nginx.service Restart"."""
    found: list[Setting] = []
    for _, paragraph in groupby(enumerate(lines, start=1), key=lambda row: not row[1]):
        matches = ((_SETTING.fullmatch(line), number) for number, line in paragraph)
        settings = {match[1]: (match[2], Source(file, number)) for match, number in matches if match}
        (unit, _), (state, _) = (settings.pop(name, ("", None)) for name in ("Id", "LoadState"))
        if unit.endswith(".service") and state == "loaded":
            found += [Setting(f"{unit} {name}", value or "-", source) for name, (value, source) in settings.items()]
    return SystemFacts(unit_settings=tuple(found))

"""Reads how services are set up: `systemctl show`, with a paragraph for each unit, and the files of units.

Sources: systemctl(1), systemd.syntax(7), systemd.exec(5), systemd.service(5).
"""

from collections.abc import Iterator, Sequence
from itertools import groupby

from ha_report.files.safe_regex import when_used
from ha_report.incident.model import Source
from ha_report.incident.system_facts import Setting, SystemFacts, UnitSetting

# Those that should be equal on all nodes: not the state, nor the limits that systemd derives from the size of the memory.
_COMPARED = when_used(
    r"DropInPaths|User|Group|Type|Restart|Timeout(?:Start|Stop)USec|Limit(?:NOFILE|AS|FSIZE)|Memory(?:Max|High|Limit)"
    r"|Protect(?:System|Home)|Private(?:Tmp|Devices|Network)|(?:ReadOnly|ReadWrite|Inaccessible)(?:Paths|Directories)"
)
_FURTHER = (
    r"Id|LoadState|LoadError|ActiveState|FragmentPath|Condition(?:Result|Timestamp)|Requi(?:res|site)|BindsTo|PartOf|After"
    r"|Conflicts|DynamicUser|(?:Working|Root|State|Runtime|Logs|Cache)Directory|PIDFile|EnvironmentFiles?|SyslogIdentifier"
    r"|Exec(?:Condition|StartPre|Start|StartPost|Stop)|(?:Watchdog|RuntimeMax)USec|LimitNOFILESoft|AmbientCapabilities"
)
_PROPERTY = when_used(rf"({_COMPARED.pattern}|{_FURTHER})=(.*)")
_ASSIGNMENT = when_used(r"\s*([A-Z]\w*)\s*=\s*(.*)")
_DROP_IN = when_used(r"/etc/systemd/system/[^/]+\.d/[^/]+\.conf$")
_HEADING = "==> "  # and the path, before each file that our collector prints
_LONGEST = 4096  # characters of a line


def read(lines: Sequence[str], file: str) -> SystemFacts:
    """Return the properties of each unit, named as in "nginx.service Restart", and the assignments in their files."""
    if drop_in := _DROP_IN.search(f"/{file}"):
        return SystemFacts(unit_lines=tuple(_assignments(lines, file, 0, drop_in[0])))
    end = next((number for number, line in enumerate(lines) if line.startswith(_HEADING)), len(lines))
    compared: list[Setting] = []
    properties: list[Setting] = []
    for _, paragraph in groupby(enumerate(lines[:end], start=1), key=lambda row: not row[1]):
        matches = ((_PROPERTY.match(line, 0, _LONGEST), number) for number, line in paragraph)
        rows = [Setting(match[1], match[2], Source(file, number)) for match, number in matches if match]
        values = {row.name: row.value for row in rows}
        unit = values.get("Id", "")
        properties += [row._replace(name=f"{unit} {row.name}") for row in rows if unit and row.value]
        if unit.endswith(".service") and values.get("LoadState") == "loaded":
            same = (row for row in rows if _COMPARED.fullmatch(row.name))
            compared += [Setting(f"{unit} {row.name}", row.value or "-", row.source) for row in same]
    return SystemFacts(
        unit_settings=tuple(compared),
        unit_properties=tuple(properties),
        unit_lines=tuple(_assignments(lines, file, end, "")),
    )


def _assignments(lines: Sequence[str], file: str, begin: int, path: str) -> Iterator[UnitSetting]:
    """Yield the assignments from the line `begin` on; a backslash continues one in the next line."""
    text, first = "", 0
    for number, line in enumerate(lines[begin:], start=begin + 1):
        if line.startswith(_HEADING):
            path, text = line.removeprefix(_HEADING).strip(), ""
            continue
        text, first = f"{text}{line.strip()}"[:_LONGEST], first if text else number
        if text.endswith("\\"):
            text = f"{text[:-1].rstrip()} "
            continue
        if match := _ASSIGNMENT.match(text):
            yield UnitSetting(match[1], match[2], Source(file, first), path)
        text = ""

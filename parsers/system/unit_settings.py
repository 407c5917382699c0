"""Reads how services are set up: `systemctl show`, with a paragraph for each unit, and the files of units.

Sources: systemctl(1), systemd.syntax(7), systemd.exec(5), systemd.service(5).
"""

from collections.abc import Iterator, Sequence
from itertools import groupby

from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import Setting, SystemFacts, UnitSetting
from ha_report.common.safe_regex import lazy_compile

# Properties that should be equal on all nodes; this excludes the state, and limits derived from the memory size.
_COMPARED_PROPERTY = lazy_compile(
    r"DropInPaths|User|Group|Type|Restart|Timeout(?:Start|Stop)USec|Limit(?:NOFILE|AS|FSIZE)|Memory(?:Max|High|Limit)"
    r"|Protect(?:System|Home)|Private(?:Tmp|Devices|Network)|(?:ReadOnly|ReadWrite|Inaccessible)(?:Paths|Directories)"
)
_OTHER_PROPERTIES = (
    r"Id|Description|LoadState|LoadError|ActiveState|FragmentPath|Condition(?:Result|Timestamp)|Requi(?:res|site)|BindsTo|PartOf|After"
    r"|SubState|Conflicts|DynamicUser|(?:Working|Root|State|Runtime|Logs|Cache)Directory|PIDFile|EnvironmentFiles?|SyslogIdentifier"
    r"|Exec(?:Condition|StartPre|Start|StartPost|Stop)|(?:Watchdog|RuntimeMax)USec|LimitNOFILESoft|AmbientCapabilities"
)
_PROPERTY = lazy_compile(rf"({_COMPARED_PROPERTY.pattern}|{_OTHER_PROPERTIES})=(.*)")
_ASSIGNMENT = lazy_compile(r"\s*([A-Z]\w*)\s*=\s*(.*)")
_UNIT_FILE = lazy_compile(
    r"/(?:etc|run|(?:usr/)?lib)/systemd/(?:system|generator)[\w.]*/(?:[^/\s]+\.d/[^/]+\.conf|[^/\s]+\.service)$"
)
_PACEMAKER_DROP_IN = lazy_compile(r"/run/systemd/system/[^/]+/50-pacemaker\.conf")
_SECTION = "#==[ "  # of supportconfig
_HEADING = "==> "  # and the path, before each file that our collector prints
_MAX_LENGTH = 4096  # characters of a line


def read(lines: Sequence[str], file: str) -> SystemFacts:
    """Return the properties of each unit, named as in "nginx.service Restart", and the assignments in their files."""
    if unit_path := _UNIT_FILE.search(f"/{file}"):
        return SystemFacts(unit_lines=tuple(_assignments(lines, file, unit_path[0])))
    end = next((number for number, line in enumerate(lines) if line.startswith(_HEADING)), len(lines))
    compared: list[Setting] = []
    properties: list[Setting] = []
    for _, paragraph in groupby(enumerate(lines[:end], start=1), key=lambda row: not row[1]):
        matches = ((_PROPERTY.match(line, 0, _MAX_LENGTH), number) for number, line in paragraph)
        rows = [Setting(match[1], match[2], Source(file, number)) for match, number in matches if match]
        values = {row.name: row.value for row in rows}
        unit = values.get("Id", "")
        properties += [row._replace(name=f"{unit} {row.name}") for row in rows if unit and row.value]
        if unit.endswith(".service") and values.get("LoadState") == "loaded":
            comparable = (row for row in rows if _COMPARED_PROPERTY.fullmatch(row.name))
            compared += [Setting(f"{unit} {row.name}", _compared_value(row), row.source) for row in comparable]
    return SystemFacts(
        unit_settings=tuple(compared),
        unit_properties=tuple(properties),
        unit_lines=tuple(_assignments(lines, file, "")),
    )


def _compared_value(row: Setting) -> str:
    """Return a value without the drop-in that Pacemaker adds on the node where the unit runs."""
    words = (word for word in row.value.split() if not _PACEMAKER_DROP_IN.fullmatch(word))
    return " ".join(words) or "-"


def _lines_of_units(lines: Sequence[str], path: str) -> Iterator[tuple[str, int, str]]:
    """Yield path, number and text of the lines of unit files; `path` is empty if headings name them.

    `systemctl cat` and supportconfig name a file in a comment, and repeat it for each alias of its unit.
    """
    has_headings, seen = not path, set[str]()
    for number, line in enumerate(lines, start=1):
        if has_headings and (line.startswith(_HEADING) or (line.startswith("# /") and _UNIT_FILE.match(line, 2))):
            heading_path = line.partition(" ")[2].strip()
            path = "" if heading_path in seen else heading_path
            seen.add(heading_path)
        elif line.startswith(_SECTION):
            path = ""
        elif path and not line.startswith(("#", ";")):
            yield path, number, line


def _assignments(lines: Sequence[str], file: str, unit_path: str) -> Iterator[UnitSetting]:
    """Yield the assignments in unit files; a backslash continues one in the next line."""
    text, first, last_path = "", 0, ""
    for path, number, line in _lines_of_units(lines, unit_path):
        if path != last_path:
            text, last_path = "", path
        if not text:
            first = number
        text = f"{text}{line.strip()}"[:_MAX_LENGTH]
        if text.endswith("\\"):
            text = f"{text[:-1].rstrip()} "
            continue
        if match := _ASSIGNMENT.match(text):
            yield UnitSetting(match[1], match[2], Source(file, first), path)
        text = ""

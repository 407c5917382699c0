"""Looks up the settings of a systemd unit on a node, and the file that sets each.

Sources: systemd.unit(5) on the order of drop-ins; systemd.syntax(7) on assignments that reset a list.
"""

import posixpath
from collections import defaultdict
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import TRUE
from ha_report.cluster.model.node_system import Setting, UnitSetting
from ha_report.cluster.nodes.node_system import system_of
from ha_report.common.safe_regex import lazy_compile

PACEMAKER_DROP_IN = "/50-pacemaker.conf"  # the drop-in that a unit has while the cluster runs it
MANAGED_DIRECTORIES = {
    "RuntimeDirectory": "/run",
    "StateDirectory": "/var/lib",
    "CacheDirectory": "/var/cache",
    "LogsDirectory": "/var/log",
    "ConfigurationDirectory": "/etc",
}
_UNIT_FOLDERS = ("/etc", "/run", "/usr/lib", "/lib")  # the first that has a unit counts
_UNIT_SUFFIXES = (".service", ".socket", ".mount", ".timer", ".path")
_DEFAULT_VALUES = ("no", "0", "infinity")
_EXEC_PROPERTY = lazy_compile(r"\{ path=.*? ; argv\[\]=(.*?) ; ignore_errors=(yes|no)")
_FILE_PROPERTY = lazy_compile(r"(.*) \(ignore_errors=(yes|no)\)")
_OUTPUT_PATH = lazy_compile(r"(?:> ?| (?:-out|-keyout|--output)[ =])(/[\w./@+-]+)")
_COMMAND_SETTINGS = ("ExecCondition", "ExecStartPre", "ExecStart", "ExecStartPost", "ExecStop", "ExecStopPost")
_PRIVILEGED = lazy_compile(r"[-@:]*(?:\+|!(?!!))")  # the prefixes of systemd.service(5)
_PREPARES = lazy_compile(r"\b(?:mkdir|touch|chown|chgrp|chmod|setfacl)\b")
_PATH = lazy_compile(r"/[\w./@+-]+")
_COMMAND_END = lazy_compile(r"""[;&|"']""")
_PROGRAMS_WITH_TARGET = ("cp", "install", "ln", "mv", "rsync", "tee")
_JOB_MESSAGE = lazy_compile(
    r"(?P<verb>Start(?:ing|ed)|Stopp(?:ing|ed)|Finished|Failed to start|Dependency failed for) (?P<description>.{1,200}?)\.{1,3}"
)
_CLUSTER_CONTROLLED = "Cluster Controlled "  # and the agent: the description in Pacemaker's drop-in
_USER_MANAGER = lazy_compile(r"User Manager for UID (\d+)")
_UNITS_OF_CLUSTER = {
    "Pacemaker High Availability Cluster Manager": "pacemaker.service",
    "Corosync Cluster Engine": "corosync.service",
    "Shared-storage based fencing daemon": "sbd.service",
}
_PROPERTY_BY_SETTING = {"EnvironmentFile": "EnvironmentFiles", "LimitNOFILE": "LimitNOFILESoft"}


class Unit(NamedTuple):
    """A unit on one node; it is empty if the files do not have it."""

    name: str
    properties: Mapping[str, Sequence[Setting]]
    lines: tuple[UnitSetting, ...] = ()  # of its files, in the order in which systemd reads them
    is_whole: bool = False  # the unit file itself is among them, not only drop-ins

    @property
    def managed_directories(self) -> list[str]:
        """The directories that systemd creates for it."""
        return [
            f"{MANAGED_DIRECTORIES[setting.name]}/{name}"
            for setting in self.all(*MANAGED_DIRECTORIES)
            for name in setting.value.split()
        ]

    @property
    def prepared_paths(self) -> list[str]:
        """The paths that its ExecStartPre= commands write: the targets of copies, links and redirections."""
        paths = []
        for setting in self.all("ExecStartPre"):
            paths += _OUTPUT_PATH.findall(setting.value)
            for command in _COMMAND_END.split(setting.value):
                words = command.split()
                if words and words[0].lstrip("+-!").rpartition("/")[2] in _PROGRAMS_WITH_TARGET:
                    paths.append(words[-1])
        return paths

    def is_used_only_as_root(self, path: str) -> bool:
        """Say whether all commands that name a path ignore User=, and none of them prepares it for the service."""
        start_only = self.get("PermissionsStartOnly")
        are_helpers_root = start_only is not None and start_only.value.lower() in TRUE
        naming = [each for each in self.all(*_COMMAND_SETTINGS) if path in _PATH.findall(each.value)]
        if not naming or path in self.prepared_paths or any(_PREPARES.search(each.value) for each in naming):
            return False
        return all(_PRIVILEGED.match(each.value) or (are_helpers_root and each.name != "ExecStart") for each in naming)

    def get_property(self, name: str) -> Setting | None:
        """Return a property of `systemctl show`."""
        return next(reversed(self.properties.get(name, ())), None)

    def words(self, *names: str) -> list[str]:
        """Return the words of properties that are lists."""
        return [word.strip('"') for name in names if (row := self.get_property(name)) for word in row.value.split()]

    def all(self, *names: str) -> list[UnitSetting]:
        """Return all effective assignments of the list settings `names`."""
        return [*self._assignments(name) for name in names]

    def get(self, *names: str) -> UnitSetting | None:
        """Return the effective assignment of the first of `names` that is set."""
        return next((assignments[-1] for name in names if (assignments := self._assignments(name))), None)

    def _assignments(self, name: str) -> list[UnitSetting]:
        in_files: list[UnitSetting] = []
        for line in self.lines:
            if line.name == name:
                in_files = [*in_files, line] if line.value else []
        has_specifier = any("%" in line.value for line in in_files)
        if (in_files or self.is_whole) and not has_specifier:
            return in_files
        rows = self.properties.get(_PROPERTY_BY_SETTING.get(name, "")) or self.properties.get(
            name.replace("Sec", "USec"), ()
        )
        path = in_files[-1].path if in_files else None
        in_properties = [UnitSetting(name, _in_unit_file_syntax(row.value), row.source, path) for row in rows]
        return [setting for setting in in_properties if setting.value not in _DEFAULT_VALUES] or in_files


def _in_unit_file_syntax(value: str) -> str:
    match = _EXEC_PROPERTY.match(value) or _FILE_PROPERTY.fullmatch(value)
    if not match:
        return value
    return f"-{match[1]}" if match[2] == "yes" else match[1]


def unit_name(agent: str | None) -> str | None:
    """Return the unit that an agent of the class systemd or service stands for."""
    if agent is None:
        return None
    standard, _, name = agent.partition(":")
    if standard not in ("systemd", "service") or not name:
        return None
    return name if name.endswith(_UNIT_SUFFIXES) else f"{name}.service"


@per_cluster
def unit_on(data: ClusterData, node: str, name: str) -> Unit:
    """Return the settings of a unit on a node."""
    unit = Unit(name, _properties_by_unit(data, node).get(name, {}))
    files = _lines_by_file(data, node)
    unit_files, drop_ins = unit.words("FragmentPath"), unit.words("DropInPaths")
    if not unit_files:  # systemd unloads a unit that is stopped, and sos then has only its files
        unit_files = [path for folder in _UNIT_FOLDERS if (path := f"{folder}/systemd/system/{name}") in files][:1]
        drop_ins = sorted((path for path in files if f"/{name}.d/" in path), key=posixpath.basename)
    unit_files = [path if path in files else f"/usr{path}" for path in unit_files]  # /lib is a link
    lines = tuple(line for path in (*unit_files, *drop_ins) for line in files.get(path, ()))
    return unit._replace(lines=lines, is_whole=any(path in files for path in unit_files))


@per_cluster
def _properties_by_unit(data: ClusterData, node: str) -> dict[str, dict[str, list[Setting]]]:
    by_unit: dict[str, dict[str, list[Setting]]] = defaultdict(dict)
    for key, rows in grouped(system_of(data, node).unit_properties, lambda row: row.name).items():
        unit, _, name = key.partition(" ")
        by_unit[unit][name] = _last_collected(rows)
    return by_unit


@per_cluster
def _lines_by_file(data: ClusterData, node: str) -> dict[str, list[UnitSetting]]:
    by_path = grouped(system_of(data, node).unit_lines, lambda line: line.path)
    return {path: _last_collected(lines) for path, lines in by_path.items() if path}


def with_unit_name(data: ClusterData, node: str, message: str) -> str:
    """Add the unit's name to systemd's message about a job: older versions log only the description."""
    job = _JOB_MESSAGE.fullmatch(message)
    if job is None or (unit := unit_described_as(data, node, job["description"])) is None:
        return message
    return f"{job['verb']} {unit} - {message[job.start('description') :]}"


def unit_described_as(data: ClusterData, node: str, description: str) -> str | None:
    """Return the only unit of a node that has a description, by its settings or because the description is well known."""
    if units := _units_by_description(data, node).get(description):
        return min(units) if len(units) == 1 else None
    if description.startswith(_CLUSTER_CONTROLLED):
        return unit_name(f"systemd:{description.removeprefix(_CLUSTER_CONTROLLED)}")
    if user := _USER_MANAGER.fullmatch(description):
        return f"user@{user[1]}.service"
    return _UNITS_OF_CLUSTER.get(description)


@per_cluster
def _units_by_description(data: ClusterData, node: str) -> dict[str, set[str]]:
    units: dict[str, set[str]] = defaultdict(set)
    for unit, properties in _properties_by_unit(data, node).items():
        for row in properties.get("Description", ()):
            units[row.value].add(unit)
    for line in system_of(data, node).unit_lines:
        if line.name == "Description" and line.path and line.path.endswith(_UNIT_SUFFIXES):
            units[line.value].add(posixpath.basename(line.path))
    return units


def _last_collected[Row: (Setting, UnitSetting)](rows: list[Row]) -> list[Row]:
    """Return the rows of the last file: they replace those of an earlier collection."""
    return [row for row in rows if row.source.file == rows[-1].source.file]


def paths_in(setting: UnitSetting, *, also_optional: bool = False) -> list[str]:
    """Return the paths in a setting; for a command, its program.  A leading dash marks a path as optional."""
    words = setting.value.split()[: 1 if setting.name.startswith("Exec") else None]
    needed = (word.strip("\"'") for word in words if also_optional or not word.startswith("-"))
    plain = (word.lstrip("-+!@:|") for word in needed)
    # A path can follow a mode or a name, as in append:/var/log/a, or precede its target in a sandbox.
    paths = (word.partition(":")[0 if word.startswith("/") else 2] for word in plain)
    return [posixpath.normpath(path) for path in paths if path.startswith("/") and not {"%", "*"} & {*path}]


def programs_of_unit(data: ClusterData, agent: str | None, operation: str | None = None) -> set[str]:
    """Return the names under which the processes of a unit write to the journal, on any node."""
    if (name := unit_name(agent)) is None:
        return set()
    units = [unit_on(data, node, name) for node in {file.node for file in data.facts if file.node}]
    settings = ["ExecStartPre", "ExecStart"]
    if operation == "stop":
        settings += ["ExecStop", "ExecStopPost"]
    commands = (path for unit in units for line in unit.all(*settings) for path in paths_in(line))
    return {
        *map(posixpath.basename, commands),
        *(line.value for unit in units for line in unit.all("SyslogIdentifier")),
    }


def optional_commands(data: ClusterData, node: str | None, agent: str | None) -> set[str]:
    """Return the programs whose failure a unit ignores, by the prefix "-" of systemd.service(5)."""
    unit = unit_name(agent)
    if unit is None or node is None:
        return set()
    settings = unit_on(data, node, unit).all("ExecStartPre", "ExecStart", "ExecStartPost")
    optional, needed = set[str](), set[str]()
    for setting in settings:
        programs = optional if setting.value.startswith("-") and setting.name != "ExecStart" else needed
        programs.add(posixpath.basename(setting.value.partition(" ")[0]))
    return optional - needed

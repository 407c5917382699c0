"""Recognises the messages of a resource: those of its agent, of its service, and of systemd about its unit."""

import re
from dataclasses import dataclass
from functools import cached_property, lru_cache

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_of, configured_resources, is_promotable, parameters_of
from ha_report.cluster.model.core import base_name
from ha_report.cluster.nodes.service_config_differences import config_files
from ha_report.cluster.nodes.service_needs import needs_of
from ha_report.cluster.nodes.unit_setup import unit_name
from ha_report.cluster.service_names import matches_program_name, service_names
from ha_report.common.safe_regex import lazy_compile
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.files.service_log_paths import log_path_regex
from ha_report.files.vendor_traces import is_trace_of, is_vendor_trace, place_of
from ha_report.logs.reader.line_times import SERVICE_LOGS_FILE
from ha_report.logs.reader.merged_logs import log_reader, nodes_of
from ha_report.logs.reader.message import UNIT, LogMessage, is_outside_cluster

_TAG = lazy_compile(r"(?m)^\S.{12,100}? ([^\s\[]+)\[\d+\]: ")
_LOG_PATH = lazy_compile(r"/var/log/[\w.@+~/-]+")
_ROTATION = lazy_compile(r"(?:[.-]\d{1,10}){1,4}(?:\.[gx]z)?$")
_HELPERS = frozenset(("systemd", "sudo", "su", "runuser"))  # they write for any unit


@dataclass(eq=False, repr=False)
class Voice:
    """The names under which a resource logs."""

    data: ClusterData
    resource: str
    agent: str | None
    names: frozenset[str]

    @cached_property
    def unit(self) -> str | None:
        """Its unit of systemd."""
        return unit_name(self.agent)

    @cached_property
    def _tags(self) -> set[str]:
        return _tags_by_unit(self.data).get(self.unit, set())

    @cached_property
    def _lower_names(self) -> set[str]:
        names = filter(None, (self.resource, self.unit, *self.names, *self._tags))
        return {name.lower() for name in names} or {""}  # without a name, any line may be its own

    def may_have_written(self, line: str) -> bool:
        """Say quickly whether a line is worth parsing."""
        return any(map(line.lower().__contains__, self._lower_names)) and is_outside_cluster(line)

    def wrote(self, message: LogMessage) -> bool:
        """Say whether a message is the resource's own."""
        if message.resource:
            return base_name(message.resource) == self.resource
        if not message.program or message.is_from_cluster:
            return False
        if message.origin and UNIT.fullmatch(message.origin) and self.unit:
            return message.origin == self.unit
        if message.origin and is_vendor_trace(message.origin):
            return self.has_log(message.origin)
        if message.origin and self.has_log(message.origin):
            return True
        # systemd logs as "(name)" until it runs the program.
        if (message.program == "systemd" or message.program[0] == "(") and (unit := _first_unit(message.text)):
            return self.is_own_unit(unit)
        return message.program in self._tags or _has_one_of_names(message.program, self.names)

    def shares_tag(self, message: LogMessage) -> bool:
        """Say whether only its tag, such as "sh", makes a message the resource's, and other units use that tag too."""
        others = (tags for unit, tags in _tags_by_unit(self.data).items() if unit != self.unit)
        return message.origin is None and any(message.program in tags for tags in others)

    def has_log(self, path: str) -> bool:
        """Say whether the service writes to a log, or did before it was rotated."""
        return _has_log(self.data, self, path) or _has_log(self.data, self, _ROTATION.sub("", path))

    def is_own_unit(self, unit: str) -> bool:
        """Say whether a unit is the resource's, or is named after its service."""
        if self.unit:
            return unit == self.unit or unit.startswith(self.unit.replace(".service", "@"))
        # systemd names the unit of an init script after the script, whatever the resource is called.
        is_init_script = self.agent is not None and self.agent.startswith("lsb:")
        names = service_names(self.data, "", self.agent) if is_init_script else self.names
        return matches_program_name(unit.lower(), names)


@lru_cache(maxsize=16)  # each voice is asked about the same message
def _first_unit(text: str) -> str | None:
    unit = UNIT.search(text)
    return unit[0] if unit else None


@lru_cache(maxsize=1024)
def _has_one_of_names(program: str, names: frozenset[str]) -> bool:
    spellings = program.strip("()").lower(), program.rpartition("/")[2].lower()
    return any(matches_program_name(spelling, names) for spelling in spellings)


def voice_of(data: ClusterData, trouble: Trouble) -> Voice:
    """Return the voice of what a trouble is about."""
    return _voice(data, trouble.resource, trouble.agent, trouble.speakers)


def voice_of_resource(data: ClusterData, resource: str) -> Voice:
    """Return the voice of any resource."""
    agent = agent_of(data, resource)
    return _voice(data, resource, agent, service_names(data, resource, agent))


@per_cluster
def all_voices(data: ClusterData) -> list[Voice]:
    """Return the voices of the configured resources."""
    return [voice_of_resource(data, resource.id) for resource in configured_resources(data) if resource.agent]


def writer_of(data: ClusterData, message: LogMessage) -> str | None:
    """Return the first of the configured resources whose own a message is."""
    key = message.resource, message.program, message.origin, _first_unit(message.text)  # all that `Voice.wrote` reads
    writers = _writers(data)
    if key not in writers:
        writers[key] = next((voice.resource for voice in all_voices(data) if voice.wrote(message)), None)
    return writers[key]


@per_cluster
def _writers(_data: ClusterData) -> dict[tuple[str | None, ...], str | None]:
    return {}


@per_cluster
def _voice(data: ClusterData, resource: str, agent: str | None, names: frozenset[str]) -> Voice:
    return Voice(data, resource, agent, names)


@per_cluster
def _has_log(data: ClusterData, voice: Voice, path: str) -> bool:
    if not voice.resource or UNIT.fullmatch(path):
        return False
    for node in nodes_of(data):
        trouble = Trouble(TroubleKind.OPERATION, voice.resource, node, agent=voice.agent, speakers=voice.names)
        named = {need.path for need in needs_of(data, node, voice.resource).paths("writes", "names")}
        is_in_folder = is_promotable(data, voice.resource) and path.rpartition("/")[0] in named - {"/var/log"}
        if path in named or is_in_folder or _is_log_of(data, trouble, "/" + path.lstrip("/")):
            return True
    return False


@per_cluster
def _tags_by_unit(data: ClusterData) -> dict[str | None, set[str]]:
    """Return the programs whose lines `systemctl status` shows for each unit."""
    tags: dict[str | None, set[str]] = {}
    excerpts = [log.open() for log in log_reader(data).logs.values() if log.name.endswith(SERVICE_LOGS_FILE)]
    for log in excerpts:
        for numbers, origin in log.sections:
            if origin and UNIT.fullmatch(origin):
                programs = set(_TAG.findall("\n".join(log.file.lines(numbers))))
                tags.setdefault(origin, set()).update(programs - _HELPERS)
    return tags


def service_name(trouble: Trouble) -> str:
    """Return the type of a trouble's agent, without the instance and suffix of a unit."""
    return re.sub(r"@.*|\.service$", "", trouble.agent_type)


def _is_log_of(data: ClusterData, trouble: Trouble, path: str) -> bool:
    """Say whether a log is where the failed service usually writes, is named after it, or is in its parameters or output."""
    place = place_of(path)
    if place and trouble.resource and trouble.agent_type in place.agents:
        parameters = parameters_of(data, trouble.resource)
        return not parameters or is_trace_of(trouble.agent_type, parameters, path)
    service = service_name(trouble)
    usual_path = log_path_regex(service) or (service and rf"/log/{re.escape(service)}[/.]")
    configured = (value for value in dict(parameters_of(data, trouble.resource) or {}).values() if value[:1] == "/")
    is_expected_path = bool(usual_path and re.search(usual_path, path)) or any(map(path.endswith, configured))
    has_service_name = any(
        matches_program_name(part, trouble.speakers) for part in path.partition("/log/")[2].split("/") if part
    )
    return (
        is_expected_path
        or has_service_name
        or (trouble.resource, path) in _logs_in_output(data)
        or _is_named_in_config(data, trouble, path)
    )


def _is_named_in_config(data: ClusterData, trouble: Trouble, log: str) -> bool:
    """Say whether one of the service's configuration files mentions the path `log`."""
    if trouble.node is None:
        return False
    values = (parameters_of(data, trouble.resource) or {}).values()
    return any(
        any(path in value for value in values)
        or any(matches_program_name(part, trouble.speakers) for part in path.split("/"))
        for path in _configs_naming(data, trouble.node, log)
    )


@per_cluster
def _configs_naming(data: ClusterData, node: str, log: str) -> list[str]:
    return [path for path, file in config_files(data, node).items() if any(log in line.text for line in file.lines)]


@per_cluster
def _logs_in_output(data: ClusterData) -> frozenset[tuple[str | None, str]]:
    """Return the log paths that events mention, each with the event's resource."""
    texts = {(event.resource, event.text) for event in data.event_rows if event.resource and "/log/" in event.text}
    return frozenset((resource, path.rstrip(".")) for resource, text in texts for path in _LOG_PATH.findall(text))

"""The paths and names that a service uses, by its unit, parameters and configuration, or that it names in its messages."""

import posixpath
from collections.abc import Iterable
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_type, parameters_of
from ha_report.cluster.nodes.node_paths import statuses_of
from ha_report.cluster.nodes.service_config_differences import config_files
from ha_report.cluster.nodes.service_needs import needs_by_resource, needs_of
from ha_report.cluster.service_names import matches_program_name
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import without_wording
from ha_report.copies.postgresql_layout import settings_files
from ha_report.evidence.voice import Voice
from ha_report.files.needed_paths import PATH_KINDS, with_parents
from ha_report.logs.reader.merged_logs import nodes_of
from ha_report.logs.reader.message import LogMessage

_PATH = lazy_compile(r"(?<![\w/])/[\w./@+-]{0,300}\w")
_PID = lazy_compile(r"\[(\d{3,8})\]: ")
_WORD = lazy_compile(r"\w(?:[\w.@-]{0,100}\w)?")
_NAMES_OF_ANYTHING = frozenset("root true false yes no on off 0 1 localhost 127.0.0.1".split())
_KINDS_WITH_PATH = (*PATH_KINDS, "optional", "digest", "made", "makes")
_KINDS_WITH_NAME = ("user", "group", "account", "host", "peer", "binds", "port", "unresolved")
# Such a resource is named after a service, but uses none of its files.
AGENT_WITHOUT_PROGRAM = lazy_compile(r"IP(?:src)?addr|Route|Filesystem|LVM|symlink")
_NETWORK = lazy_compile(
    r"(?i)firewall|ip6?tables|\bnft|\bufw\b|network|netplan|nmcli|wicked|dhc(?:p|lient)|\bif(?:up|down|config)\b|ethtool"
    r"|\b(?:ip|tc|links?|routes?|vlan|mtu|bond\d*|carrier|interface|switch)\b"
)


class UsedThings(NamedTuple):
    """What a service has to do with."""

    paths: frozenset[str]
    names: frozenset[str]  # of its resource, unit, programs, processes, accounts, hosts and ports
    said: frozenset[str]  # the words and paths in its messages

    @property
    def with_folders(self) -> set[str]:
        """Its paths, and the directories above them."""
        return {*with_parents(path) for path in self.paths}

    def is_named_in(self, text: str) -> bool:
        """Say whether a text has one of its paths or names."""
        text = without_wording(text)
        return not (self.paths.isdisjoint(_PATH.findall(text)) and self.names.isdisjoint(_WORD.findall(text.lower())))


def concerns_network(text: str) -> bool:
    """Say whether a text names a part of the network, or a tool that changes it."""
    return _NETWORK.search(text) is not None


def used_things(
    data: ClusterData, voice: Voice, messages: Iterable[str] = (), logged: Iterable[LogMessage] = ()
) -> UsedThings:
    """Return what a service uses on any node or names in `messages`, and the ids of its processes among `logged`."""
    paths, names = _configured_things(data, voice)
    own_lines = (each.lines[0].text for each in logged if each.program != "systemd" and voice.wrote(each))
    names |= {pid[1] for line in own_lines if (pid := _PID.search(line))}
    text = "\n".join(messages)
    said_paths = frozenset(map(posixpath.normpath, _PATH.findall(text)))
    folders = (part for path in said_paths for part in with_parents(path))
    return UsedThings(paths | said_paths, names, frozenset((*_WORD.findall(text), *folders)))


@per_cluster
def _configured_things(data: ClusterData, voice: Voice) -> tuple[frozenset[str], frozenset[str]]:
    if not voice.resource:
        return frozenset(), frozenset()
    values = [value for name, value in (parameters_of(data, voice.resource) or {}).items() if name != "cidr_netmask"]
    agent = AGENT_WITHOUT_PROGRAM.match(agent_type(voice.agent) or "")
    programs = frozenset({agent[0].lower()}) if agent else voice.names
    paths = {*_PATH.findall(" ".join(values)), *settings_files(data, voice.resource)}
    names = {voice.resource, *(() if agent else voice.names), *filter(None, [voice.unit]), *values}
    for node in nodes_of(data):
        needs = needs_of(data, node, voice.resource)
        for row in needs.rows(*_KINDS_WITH_PATH, "certificate", "key"):
            paths.update(_PATH.findall(row.thing))
        for need in needs.named(*_KINDS_WITH_NAME):
            names.update(_WORD.findall(need.name))
        for path in {*statuses_of(data, node), *config_files(data, node)} - _paths_of_others(data, node, voice):
            if any(matches_program_name(part, programs) for part in path.split("/")[2:]):
                paths.add(path)
    return frozenset(paths), frozenset(name.lower() for name in names) - _NAMES_OF_ANYTHING


def _paths_of_others(data: ClusterData, node: str | None, voice: Voice) -> set[str]:
    """Return the paths that other resources are known to use.  A similar name does not make them this one's."""
    by_resource = needs_by_resource(data, node) if node else {}
    others = (needs for resource, needs in by_resource.items() if resource != voice.resource)
    return {need.path for needs in others for need in needs.paths(*_KINDS_WITH_PATH)}

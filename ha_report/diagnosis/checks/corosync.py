"""Checks of corosync and of quorum."""

from collections import defaultdict
from collections.abc import Mapping
from typing import Any

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.corosync import corosync_files, corosync_settings, has_quorum_device
from ha_report.cluster.config.lookups import corosync_node_list, properties_of, property_source
from ha_report.cluster.model.node_system import Setting
from ha_report.cluster.nodes.fence_devices import fencing_is_off
from ha_report.cluster.nodes.link_status import link_statuses
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import (
    COROSYNC_FILES,
    QUORUM,
    cluster_daemons,
    require_quorum,
    show_links,
    turn_on_fencing,
)
from ha_report.diagnosis.advice.tools_and_versions import is_heartbeat, is_suse
from ha_report.diagnosis.checks.cluster import (
    TWO_NODES,
    corosync_number,
    corosync_source,
    format_values_by_node,
    full_nodes,
    is_configuration_complete,
    needs_configuration,
    node_count,
    resources_with_agent,
    token_ms,
)
from ha_report.diagnosis.checks.verdicts import (
    NO_CIB,
    PASSED,
    MissingInput,
    UnmetCondition,
    Verdicts,
    Violation,
    Words,
    check,
    failing_if,
)
from ha_report.history.last_state import is_node_up
from ha_report.knowledge.checks import check_texts
from ha_report.results.step import Step

_SHARED_PREFIXES = ("totem.", "quorum.", "nodelist.")
_NODE_SETTING = lazy_compile(r"nodelist\.node\.(\d+)\.(.+)")
# Keys that can only come from corosync.conf; corosync adds others at run time.
_FILE_ONLY_KEY = lazy_compile(r"totem\.(?:token|consensus)|quorum\.(?:two_node|auto_tie_breaker)|nodelist\..*_addr")

_MAX_SETTINGS = 3  # differing settings that are reported


def _needs_corosync(data: ClusterData) -> UnmetCondition:
    if corosync_settings(data):
        return None
    return [] if is_heartbeat(data) else [MissingInput("corosync.conf")]


def _comparable_settings(settings: Mapping[str, Setting]) -> dict[str, Setting]:
    """Return the settings that must match on all nodes.

    Node entries are keyed by id, since their order is irrelevant.
    """
    shared_settings = {}
    for name, setting in settings.items():
        if node := _NODE_SETTING.fullmatch(name):
            keys = (settings.get(f"nodelist.node.{node[1]}.{key}") for key in ("nodeid", "ring0_addr"))
            shared_settings[f"nodelist.node[{next((key.value for key in keys if key), node[1])}].{node[2]}"] = setting
        elif name.startswith(_SHARED_PREFIXES) and not name.startswith("totem.interface.") and name != "totem.nodeid":
            shared_settings[name] = setting
    return shared_settings


def _value(setting: Setting | None) -> str:
    return setting.value if setting else Phrase("not set")


@check("corosync-same-files", _needs_corosync)
def _check_same_files(data: ClusterData) -> Verdicts:
    files = {
        node: _comparable_settings(settings) for node, settings in corosync_files(data, "settings").items() if node
    }
    if len(files) >= min(TWO_NODES, node_count(data)):
        yield PASSED
    else:
        yield MissingInput("corosync.conf")
    names = dict.fromkeys(name for settings in files.values() for name in settings)
    different = [name for name in names if len({_value(settings.get(name)) for settings in files.values()}) > 1]
    for name in different[:_MAX_SETTINGS]:
        sources = [settings[name].source for settings in files.values() if name in settings]
        values = format_values_by_node({node: _value(settings.get(name)) for node, settings in files.items()})
        yield Violation("differ", sources, [COROSYNC_FILES], setting=name, values=values)


@check("corosync-loaded", _needs_corosync)
def _check_loaded(data: ClusterData) -> Verdicts:
    dumps = {node: settings for node, settings in corosync_files(data, "loaded").items() if "totem.version" in settings}
    files = corosync_files(data, "settings")
    if dumps.keys() & files.keys():
        yield PASSED
    else:
        yield MissingInput("corosync.dump" if files else "corosync.conf")
    for node in (node for node in dumps if node in files):
        file, running = _comparable_settings(files[node]), _comparable_settings(dumps[node])
        names = [*file, *(name for name in running if name not in file and _FILE_ONLY_KEY.fullmatch(name))]
        different = [name for name in names if _value(file.get(name)) != _value(running.get(name))]
        for name in different[:_MAX_SETTINGS]:
            sources = [settings[name].source for settings in (file, running) if name in settings]
            words: Words = {"written": _value(file.get(name)), "running": _value(running.get(name))}
            yield Violation("differs", sources, node=node, setting=name, **words)


@check("token", _needs_corosync)
def _check_token(data: ClusterData) -> Verdicts:
    guide = _vendor_guide(data, check_texts("corosync")["token"].values["guides"])
    token = token_ms(data)
    if guide is None:
        return
    if token is None:
        yield MissingInput("corosync.dump")
    elif token >= guide["token"]:
        yield PASSED
    else:
        source = corosync_source(data, "runtime.config.totem.token", "totem.token", "totem.version")
        words = {name: guide[name] for name in ("vendor", "platform", "date")}
        yield Violation(
            "guide", [source], [cluster_daemons.COROSYNC_TIMES], token=token, advised=guide["token"], **words
        )


def _vendor_guide(data: ClusterData, guides: list[dict[str, Any]]) -> dict[str, Any] | None:
    """Return the vendor guide for this platform.

    Clouds are recognized by their agents; a guide without agents is SUSE's.
    """
    for guide in guides:
        if guide["agents"] and resources_with_agent(data, *guide["agents"]):
            return guide
        if not guide["agents"] and is_suse(data):
            return guide
    return None


@check("consensus", _needs_corosync)
def _check_consensus(data: ClusterData) -> Verdicts:
    consensus, token = corosync_number(data, "totem.consensus"), token_ms(data)
    if consensus is not None and token is None:
        yield MissingInput("corosync.dump")
    elif consensus is None or token is None or consensus >= token * 6 // 5:
        yield PASSED
    else:
        kind = "below-token" if consensus < token and node_count(data) > TWO_NODES else "short"
        yield Violation(
            kind,
            [corosync_source(data, name) for name in ("totem.consensus", "totem.token")],
            [cluster_daemons.COROSYNC_TIMES],
            consensus=consensus,
            token=token,
        )


@check("links")
def _check_links(data: ClusterData) -> Verdicts:
    statuses = list(link_statuses(data))
    if statuses:
        yield PASSED
    else:
        yield MissingInput("cl_status.txt" if is_heartbeat(data) else "corosync_status.txt")
    down = defaultdict(list)
    for status in statuses:
        if status.peer is None or is_node_up(data, status.peer):  # all links to a node are down while that node is
            for link in status.down:
                down[status.node, link.name].append(link.source)
    for (node, name), sources in down.items():
        yield Violation("down", sources, [show_links(data).on(node)], node=node, link=name)


def _has_votequorum(data: ClusterData) -> bool:
    provider = corosync_settings(data).get("quorum.provider")
    return provider is not None and provider.value == "corosync_votequorum"


@check("two-node", _needs_corosync)
def _check_two_node(data: ClusterData) -> Verdicts:
    count, has_two_node = node_count(data), corosync_number(data, "quorum.two_node")
    sources = [corosync_source(data, "quorum.two_node", "quorum.provider")]
    steps = [cluster_daemons.COROSYNC_QUORUM]
    flags = Step.run(Phrase("After a restart of corosync, this must show the flag 2Node or Qdevice:"), QUORUM)
    if not _has_votequorum(data) or not count:
        return
    if has_two_node and has_quorum_device(data):
        yield Violation("with-device", sources, steps)
    elif has_two_node and count > TWO_NODES:
        yield Violation("more-nodes", sources, steps, nodes=count)
    elif has_two_node and corosync_number(data, "quorum.auto_tie_breaker"):
        sources.append(corosync_source(data, "quorum.auto_tie_breaker"))
        yield Violation("with-tie-breaker", sources, steps, verify=[flags])
    elif count == TWO_NODES and not has_two_node and not has_quorum_device(data):
        if properties_of(data).get("no-quorum-policy") == "ignore":
            return
        has_default_votes = corosync_number(data, "quorum.expected_votes") in (None, TWO_NODES)
        yield Violation(
            "unset",
            sources,
            steps,
            at_most=failing_if(has_default_votes and is_configuration_complete(data)),
            verify=[flags],
        )
    elif count == TWO_NODES:
        yield PASSED


@check("even-nodes", _needs_corosync)
def _check_even_nodes(data: ClusterData) -> Verdicts:
    count = node_count(data)
    if count <= TWO_NODES or not _has_votequorum(data):
        return
    votes = sum(member.votes if member.votes is not None else 1 for member in corosync_node_list(data)) or count
    if votes % 2 or has_quorum_device(data) or corosync_number(data, "quorum.auto_tie_breaker"):
        yield PASSED
    else:
        yield Violation("even", [corosync_source(data, "quorum.provider")], votes=votes)


@check("quorum-policy", needs_configuration)
def _check_quorum_policy(data: ClusterData) -> Verdicts:
    has_more_than_two = len(full_nodes(data)) > TWO_NODES
    if properties_of(data).get("no-quorum-policy") != "ignore":
        yield PASSED if is_configuration_complete(data) else NO_CIB
    elif has_more_than_two or fencing_is_off(data):
        steps = tuple(require_quorum(data)) or turn_on_fencing(data)
        sources = [property_source(data, "no-quorum-policy")]
        kind = "more-nodes" if has_more_than_two else "two-nodes"
        yield Violation(kind, sources, steps)
    else:
        yield PASSED  # fencing decides which of the two nodes survives

"""Finds the rules, and imports only the modules whose subject occurs in the cluster data."""

from collections.abc import Callable, Iterable, Mapping
from functools import cache
from importlib import import_module
from itertools import chain
from pathlib import Path

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import machine_facts
from ha_report.cluster.event_lookups import events_of
from ha_report.cluster.nodes.drbd_status import drbd_statuses
from ha_report.cluster.nodes.fence_devices import fence_devices
from ha_report.cluster.service_names import has_hana
from ha_report.copies.replicated import replicated_resources
from ha_report.diagnosis.messages.daemon_problems import daemon_problems
from ha_report.diagnosis.rule_definition import Rule
from ha_report.facts.episodes import episodes
from ha_report.facts.of_daemons import notice_facts
from ha_report.facts.of_stalls import hangs
from ha_report.history.conflicting_memberships import separated_nodes
from ha_report.history.last_state import cluster_nodes
from ha_report.history.nodes.daemon_deaths import corosync_stops_under_pacemaker, daemon_deaths
from ha_report.history.nodes.fence_agent_messages import fence_agent_messages
from ha_report.history.nodes.fencing import fencings
from ha_report.history.nodes.leftover_nodes import leftover_nodes
from ha_report.history.nodes.partitions import partitions
from ha_report.history.nodes.reboot_causes import boot_ends
from ha_report.history.nodes.sbd_slots import uncleared_slots
from ha_report.history.operations.address_failures import monitor_found_stopped
from ha_report.history.operations.folded_failures import failures
from ha_report.history.operations.found_running import found_running
from ha_report.history.operations.haresources import failed_scripts
from ha_report.history.remaining_effects import outside_cluster
from ha_report.logs.reader.line_times import SERVICE_LOGS_FILE
from ha_report.results.finding import Depth

# By module: what all its rules need in order to find anything.  A module that is not listed is always loaded.
NEEDS: Mapping[str, Callable[[ClusterData], object]] = {
    "daemons.daemon_errors": daemon_problems,
    "daemons.daemons_died": lambda data: daemon_deaths(data) or events_of(data, "process-signalled"),
    "daemons.unresponsive_daemons": machine_facts,
    "fencing.crossed_plugs": fence_devices,
    "fencing.fenced_alive": notice_facts,
    "fencing.fencing_failed": lambda data: (
        fencings(data)
        or fence_agent_messages(data)
        or events_of(data, "unfencing-failed", "drbd-handler-broken")
        or any(failure.is_fence_device for failure in failures(data))
    ),
    "fencing.recorded_fencings": lambda data: fencings(data) or uncleared_slots(data),
    "messages.running_services": lambda data: any(file.path.endswith(SERVICE_LOGS_FILE) for file in data.inputs),
    "network.cluster_network_setup": lambda data: separated_nodes(data) or _shows_absent_node(data),
    "network.split_brain": lambda data: partitions(data) or separated_nodes(data),
    "nodes.full_disks": machine_facts,
    "nodes.hung_machines": lambda data: hangs(data) or events_of(data, "kernel-bug"),
    "nodes.leftover_nodes": lambda data: data.strangers or leftover_nodes(data),
    "nodes.lost_nodes": lambda data: episodes(data) or _shows_absent_node(data),
    "nodes.node_shutdowns": lambda data: episodes(data) or corosync_stops_under_pacemaker(data),
    "nodes.reboots": lambda data: boot_ends(data) or any(outside_cluster(data, node) for node in cluster_nodes(data)),
    "nodes.remote_connections": lambda data: any(failure.is_remote_connection for failure in failures(data)),
    "operations.agent_setup_errors": failures,
    "operations.failed_operations": failures,
    "operations.haresources": failed_scripts,
    "operations.silent_agents": failures,
    "operations.started_outside": lambda data: any(found_running(data)),
    "operations.stopped_services": lambda data: any(map(monitor_found_stopped, failures(data))),
    "operations.timeouts": lambda data: any(failure.timed_out for failure in failures(data)),
    "replication.drbd_connections": drbd_statuses,
    "replication.drbd_copies": lambda data: (
        drbd_statuses(data) or events_of(data, "drbd-peer-disk", "drbd-suspended", "drbd-quorum")
    ),
    "replication.sap_hana": has_hana,
    "replication.stale_replicas": replicated_resources,
}


@cache
def all_rules() -> tuple[Rule, ...]:
    """Return the rules of all modules below `rules/`."""
    return _rules_in(rule_modules())


def rules_for(data: ClusterData) -> tuple[Rule, ...]:
    """Return the rules that may find something in the data."""
    return _rules_in(name for name in rule_modules() if name not in NEEDS or NEEDS[name](data))


@cache
def rule_modules() -> tuple[str, ...]:
    """Return the modules that declare rules; their helpers are left to them."""
    files = sorted(Path(__file__).with_name("rules").glob("*/*.py"))
    return tuple(f"{file.parent.name}.{file.stem}" for file in files if b"\n@rule(" in file.read_bytes())


def _shows_absent_node(data: ClusterData) -> bool:
    nodes = chain(data.nodes, *(snapshot.unjoined_nodes or snapshot.nodes for snapshot in data.snapshots))
    return any(node.is_offline or node.is_unclean or node.lowercase_state == "pending" for node in nodes)


def _rules_in(modules: Iterable[str]) -> tuple[Rule, ...]:
    """Return the rules by id.  The earlier rule wins a tie, so general rules and advice come last."""
    loaded = (import_module(f"ha_report.diagnosis.rules.{name}") for name in modules)
    declared = (value for module in loaded for value in vars(module).values() if isinstance(value, Rule))
    return tuple(sorted(dict.fromkeys(declared), key=lambda rule: (rule.depth is Depth.ADVICE, rule.general, rule.id)))

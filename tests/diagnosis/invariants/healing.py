"""Adds to a case the recovery of everything: links come up, nodes join, failures are cleaned up, a status shows all running."""

import re
from datetime import datetime, timedelta
from itertools import count
from xml.sax.saxutils import quoteattr

from ha_report.cluster.config.lookups import agent_of, multi_node_resources
from ha_report.cluster.event_lookups import events_of
from ha_report.cluster.model.core import PROMOTED, UNPROMOTED, base_name
from ha_report.cluster.nodes.drbd_status import drbd_connections
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import PingLoss
from ha_report.history.last_state import cluster_nodes, is_node_up
from ha_report.history.nodes.fencing import fencings
from ha_report.history.nodes.node_views import last_views
from ha_report.history.operations.folded_failures import failures
from ha_report.history.periods import history_of

PAUSE, STEP = timedelta(minutes=20), timedelta(seconds=2)
JOIN = (
    ("corosync", "  [MAIN  ] Corosync Cluster Engine 3.1.7 starting up"),
    ("pacemakerd", "notice: Starting Pacemaker 2.1.5"),
    ("pacemaker-controld", "notice: State transition S_PENDING -> S_NOT_DC"),
)
DRBD_CONNECTED = "{device} role:Secondary\n  disk:UpToDate\n  peer role:Secondary\n    peer-disk:UpToDate\n"
LINK_REPAIRS = {
    r"link: (host: \d+ link: \d+) is down": r"  [KNET  ] rx: \1 is up",
    r"Marking ringid (\d+) .*FAULTY": r"  [TOTEM ] Automatically recovered ring \1",
    r"(Link \S+) dead": r"info: \1 up.",
}


def recovery_of(data):
    """Return the files of the recovery by their names; none if the case has no time or no node to which they can refer."""
    times_us = [data.window_us[1] or 0, *(failure.time_us or 0 for failure in failures(data))]
    times_us += [event.time_us or 0 for snapshot in data.snapshots for event in snapshot.fencings]
    apart = (view.node for view in last_views(data))  # nodes that never met list only themselves
    nodes = list(dict.fromkeys((*cluster_nodes(data), *apart, *(fencing.node for fencing in fencings(data)))))
    if not max(times_us) or not nodes or any(None in (each.time_us, each.node) for each in failures(data)):
        return {}
    begin = datetime.fromtimestamp(max(times_us) // 1_000_000, data.zone) + PAUSE
    clock = (begin + STEP * number for number in count())
    places = _places(data, nodes)
    restarts = (line for name in places for line in _restart(data, name, places, nodes))
    lines = (*dict.fromkeys(_repaired_links(data)), *_joins(data, nodes), *_answered_pings(data), *restarts)
    log = "".join(f"{next(clock).isoformat()} {node} {program}[77]: {text}\n" for node, program, text in lines)
    return {
        "recovery.log": log,
        "recovered.xml": _status(data, nodes, places, next(clock) + timedelta(minutes=1)),
        **_drbd_statuses(data),
    }


def _drbd_statuses(data):
    """Return a healthy replacement for each collected status of DRBD: it has no time, so no later file supersedes it."""
    return {
        connection.source.file: DRBD_CONNECTED.format(device=connection.device)
        for _, connection in drbd_connections(data)
        if connection.source.file in data.collected
    }


def _places(data, nodes):
    """Return the role of each resource on each node that is to run it."""
    history, places = history_of(data), {}
    names = {*history.periods, *(base_name(row.id) for row in data.resources)}
    names |= {failure.resource for failure in failures(data)}  # one that the scheduler only repeats has no period
    for name in sorted(names):
        roles = {period.role for periods in history.periods.get(name, {}).values() for period in periods}
        is_clone = name in multi_node_resources(data)
        places[name] = dict.fromkeys(nodes if is_clone else nodes[:1], "Started")
        if roles & {*PROMOTED, *UNPROMOTED}:
            places[name] = dict.fromkeys(nodes, "Unpromoted") | {nodes[0]: "Promoted"}
    return places


def _repaired_links(data):
    """Yield that each broken link is up.  A status cannot show that: one link of several keeps the nodes together."""
    for event in events_of(data, "link-state"):
        for down, up in LINK_REPAIRS.items():
            if event.writer and (found := re.search(down, event.text)):
                yield event.writer, event.program, found.expand(up)


def _answered_pings(data):
    for loss in facts_of(data, FactKind.PING_LOST):
        if loss.lasts and (host := loss.specifics_as(PingLoss).host):
            yield loss.node, "heartbeat", f"info: Link {host}:{host} up."
        elif loss.lasts:
            yield (
                loss.node,
                "pacemaker-attrd",
                f"notice: Setting {loss.specifics_as(PingLoss).attribute}[{loss.node}]: 0 -> 1000",
            )


def _joins(data, nodes):
    for node in nodes:
        if not is_node_up(data, node):
            yield from ((node, program, text) for program, text in JOIN)
            yield from ((other, "pacemaker-controld", f"notice: Node {node} state is now member") for other in nodes)


def _restart(data, name, places, nodes):
    """Yield the lines of a resource: it is stopped, cleaned up, tried on each node where it failed, and started."""

    def done(operation, node):
        return node, "pacemaker-controld", f"notice: Result of {operation} operation for {name} on {node}: ok"

    yield from (done("stop", node) for node in nodes)
    for failure in (each for each in failures(data) if each.resource == name):
        attribute = f"fail-count-{name}#{failure.operation}_0[{failure.node}]"
        yield failure.node, "pacemaker-attrd", f"notice: Setting {attribute}: 1 -> (unset)"
        yield from (done("start", failure.node), done("stop", failure.node))
    yield from (done("start", node) for node in places[name])
    yield from (done("promote", node) for node, role in places[name].items() if role == "Promoted")


def _status(data, nodes, places, time):
    members = "".join(
        f'<node name={quoteattr(node)} id="{number}" online="true" type="member"/>\n'
        for number, node in enumerate(nodes, 1)
    )
    resources = "".join(
        f"<resource id={quoteattr(name)} resource_agent={quoteattr(agent_of(data, name) or '')} role={quoteattr(role)}"
        f' active="true" managed="true" failed="false" nodes_running_on="1"><node name={quoteattr(node)}/></resource>\n'
        for name, roles in places.items()
        for node, role in roles.items()
    )
    return (
        '<pacemaker-result api-version="2.25" request="crm_mon --output-as=xml">\n<summary>\n'
        f'<current_dc present="true" name={quoteattr(nodes[0])} with_quorum="true"/>\n'
        f'<last_update time="{time:%a %b %e %H:%M:%S %Y}"/>\n</summary>\n'
        f"<nodes>\n{members}</nodes>\n<resources>\n{resources}</resources>\n"
        '<status code="0" message="OK"/>\n</pacemaker-result>\n'
    )

"""Prints the model of a cluster as `crm_mon -1r` of Pacemaker 1.0, 1.1 and 2.1 would."""

from tests.transcripts.drawn.cluster import CLONE, GROUP, INSTANCE, MEMBERS, SINGLE

VERSIONS = ("1.0", "1.1", "2.1")
AGENTS = {
    "vip": "heartbeat:IPaddr2",
    "web": "heartbeat:apache",
    SINGLE: "heartbeat:postfix",
    INSTANCE: "pacemaker:Stateful",
}
HEADERS = {
    "1.0": """\
============
Last updated: {time}
Stack: openais
Current DC: {dc} - partition with quorum
Version: 1.0.13-a83fae5
{count} Nodes configured, {count} expected votes
{tops} Resources configured.
============
""",
    "1.1": """\
Stack: corosync
Current DC: {dc} (version 1.1.23-1.el7-9acf116022) - partition with quorum
Last updated: {time}

{count} nodes configured
{instances} resource instances configured
""",
    "2.1": """\
Cluster Summary:
  * Stack: corosync
  * Current DC: {dc} (version 2.1.5-a3f44794f94) - partition with quorum
  * Last updated: {time}
  * {count} nodes configured
  * {instances} resource instances configured
""",
}
MAINTENANCE = """\
              *** Resource management is DISABLED ***
  The cluster will not attempt to start, stop or recover services
"""
HEADINGS = {
    "1.0": ("", "Full list of resources:\n\n", "Failed actions:"),
    "1.1": ("", "Full list of resources:\n\n", "Failed Resource Actions:"),
    "2.1": ("Node List:\n", "Full List of Resources:\n", "Failed Resource Actions:"),
}
FAILURES = {
    "1.0": "    {key} (node={node}, call=17, rc={rc}, status=complete): {result}",
    "1.1": "* {key} on {node} '{result}' ({rc}): call=17, status=complete, exitreason='',\n"
    "    last-rc-change='{time}', queued=0ms, exec=31ms",
    "2.1": "  * {key} on {node} '{result}' ({rc}): call=17, status='complete', last-rc-change='{time}', queued=0ms, exec=31ms",
}


def status_of(cluster, version, time):
    """Return the status at a time."""
    count, tops = len(cluster.nodes), len(cluster.tops) + cluster.has_fencing
    instances = 3 + count * cluster.has_clone + cluster.has_fencing
    parts = [
        HEADERS[version].format(time=time.ctime(), dc=cluster.members[0], count=count, tops=tops, instances=instances)
    ]
    if cluster.maintenance and version != "1.0":
        parts.append(MAINTENANCE)
    nodes, resources, failures = HEADINGS[version]
    bullet = "  * " if version == "2.1" else ""
    parts.append(nodes + "".join(f"{bullet}{line}\n" for line in node_lines(cluster, version)))
    indents = ("  * ", "    * ") if version == "2.1" else (" ", "     ")
    parts.append(resources + "".join(f"{indents[depth]}{line}\n" for depth, line in resource_lines(cluster, version)))
    if cluster.failures:
        parts.append("\n".join((failures, *failure_lines(cluster, version), "")))
    return "\n".join(parts)


def node_lines(cluster, version):
    for node in cluster.nodes:
        is_occupied = version != "1.0" and any(node in nodes for nodes in cluster.places.values())
        if node in cluster.unclean:
            yield f"Node {node}: UNCLEAN (offline)"
        elif node in cluster.standby and node in cluster.offline:
            yield f"Node {node}: OFFLINE (standby)"
        elif node in cluster.standby:
            yield f"Node {node}: standby{' (with active resources)' * is_occupied}"
    for label, nodes in (("Online", cluster.members), ("OFFLINE", sorted(cluster.offline))):
        if listed := [node for node in nodes if node not in cluster.standby]:
            yield f"{label}: [ {' '.join(listed)} ]"


def resource_lines(cluster, version):
    """Yield the depth and the text of each line."""
    colon = ":" if version == "2.1" else ""
    if cluster.has_fencing:
        usable = [node for node in cluster.members if node not in cluster.standby]
        state = f"Started {usable[0]}" if usable else "Stopped"
        yield 0, f"fence\t(stonith:fence_xvm):\t{state}{flags_of(cluster, version, 'fence')}"
    yield 0, f"Resource Group: {GROUP}{flags_of(cluster, version, GROUP) if colon else ''}{colon}"
    yield from ((1, primitive_line(cluster, version, name)) for name in MEMBERS)
    yield 0, primitive_line(cluster, version, SINGLE)
    if cluster.has_clone:
        title = {
            "1.0": "Master/Slave Set: {}",
            "1.1": "Master/Slave Set: {} [{}]",
            "2.1": "Clone Set: {} [{}] (promotable)",
        }
        flags = flags_of(cluster, version, CLONE) if colon else " (unmanaged)" * cluster.maintenance
        yield 0, f"{title[version].format(CLONE, INSTANCE)}{flags}{colon}".replace("(promotable) (", "(promotable, ")
        yield from ((1, line) for line in instance_lines(cluster, version))


def flags_of(cluster, version, name, *more):
    flags = [
        *more,
        *["disabled"] * (version != "1.0" and cluster.is_disabled(name)),
        *["unmanaged"] * (cluster.maintenance or name in cluster.unmanaged),
    ]
    return f" ({', '.join(flags)})" if flags else ""


def row_of(version, name, state, suffix=""):
    return f"{name}{suffix}\t(ocf{':' if version == '2.1' else '::'}{AGENTS[name]}):\t{state}"


def primitive_line(cluster, version, name):
    if node := cluster.blocked_on(name):
        flags = flags_of(cluster, version, name, "blocked")
        return row_of(
            version, name, f"Started {node} (unmanaged) FAILED" if version == "1.0" else f"FAILED {node}{flags}"
        )
    nodes = cluster.places[name]
    unclean = ["UNCLEAN"] * (version != "1.0" and not cluster.unclean.isdisjoint(nodes))
    return row_of(
        version, name, (f"Started {nodes[0]}" if nodes else "Stopped") + flags_of(cluster, version, name, *unclean)
    )


def instance_lines(cluster, version):
    """Yield the instances of the clone: by role, unless they are unmanaged or on a lost node."""
    first, other = ("Promoted", "Unpromoted") if version == "2.1" else ("Master", "Slave")
    nodes, listed = cluster.places[INSTANCE], {}
    for number, node in enumerate(nodes):
        role, unclean = other if number else first, ["UNCLEAN"] * (version != "1.0" and node in cluster.unclean)
        if cluster.maintenance or unclean:
            state = f"{role} {node}{flags_of(cluster, version, INSTANCE, *unclean)}"
            yield row_of(version, INSTANCE, state, f":{number}" if version == "1.0" else "")
        else:
            listed.setdefault(role if version == "2.1" else f"{role}s", []).append(node)
    stopped = [node for node in cluster.nodes if node not in nodes]
    if version == "1.0":
        stopped = [f"{INSTANCE}:{number}" for number in range(len(nodes), len(cluster.nodes))]
    label = "Stopped (disabled)" if version != "1.0" and cluster.is_disabled(INSTANCE) else "Stopped"
    yield from (f"{role}: [ {' '.join(each)} ]" for role, each in (listed | {label: stopped}).items() if each)


def failure_lines(cluster, version):
    for (name, node), (task, time) in cluster.failures.items():
        instance = f"{name}:0" if (version, name) == ("1.0", INSTANCE) else name
        key = f"{instance}_{task}_{10000 if task == 'monitor' else 0}"
        rc, result = (7, "not running") if task == "monitor" else (1, "error" if version == "2.1" else "unknown error")
        yield FAILURES[version].format(key=key, node=node, rc=rc, result=result, time=time.ctime())

"""Where the cluster puts resources, by what its configuration says.

The expected nodes are those of crm_simulate 2.1.5 on the same CIBs, except in SINCE_CHANGED.  With an empty group, it
plans these starts and then fails to simulate them.
"""

import pytest

from tests.placement.cibs import APP, cib, decided, primitive, settings, state
from tests.placement.elements import (
    DB,
    DISABLED_DB,
    ban,
    bundle,
    colocate,
    element,
    group,
    needs,
    node_rule,
    order,
    replica,
    runs,
    with_capacities,
    with_remote,
    with_tags,
)
from tests.placement.situations import REMOTE, TWO, clone, location, members, promotable, promoted

IP, FS = primitive("ip"), primitive("fs")
DISABLED_FS = primitive("fs", target_role="Stopped")
DB_ON_NODE02 = location("node02", "INFINITY", "db")
UNIQUE = {"globally_unique": "true", "clone_node_max": "2"}

COLOCATIONS = {
    "a resource that avoids a stopped one keeps its preferences": (
        cib(APP + DISABLED_DB, colocate("app", "db", "-INFINITY") + location("node03", 100)), "app node03",
    ),
    "a colocation of two tags is ignored": (
        with_tags(cib(APP + DISABLED_DB, colocate("web", "data")), web=["app"], data=["db"]), "app node01",
    ),
    "the members of a set that is not sequential do not need each other": (
        cib(APP + DISABLED_DB, element("rsc_colocation", members("db", "app", sequential="false"), id="s", score="INFINITY")),
        "app node01",
    ),
    "nothing can be bound to a group whose members run apart": (
        cib(group(IP, FS, collocated="false") + APP, colocate("app", "g")), "app node03, fs node02, ip node01",
    ),
    "an empty group binds nothing": (cib(APP + group(), colocate("app", "g")), "app node01"),
    "groups that need each other go to one node": (
        cib(group(IP) + group(FS, name="h"), colocate("g", "h") + colocate("h", "g") + location("node02", 5, "h")),
        "fs node02, ip node02",
    ),
    "a running container follows what runs in it": (
        cib(primitive("vm") + primitive("app", container="vm"), ban("node01"), [runs("node01", "vm", "app")]),
        "app node02, vm node02",
    ),
    "the container of a group is that of its members": (
        cib(primitive("vm", migration_threshold="2") + group(APP, container="vm"), states=[runs("node01", "vm", "app", **{"fail-count-app#start_0": "1"})]),
        "app node01, vm node01",
    ),
    "a container does not follow what is not managed": (
        cib(primitive("vm") + primitive("app", container="vm", is_managed="false"), states=[runs("node02", "app")]),
        "app node02, vm node01",
    ),
    "a resource does not wait for one that it only prefers": (
        cib(TWO + DISABLED_FS, colocate("app", "db", 100) + order("fs", "db")), "app node01",
    ),
    "a resource waits for one that it needs": (cib(TWO + DISABLED_FS, colocate("app", "db") + order("fs", "db")), ""),
    "a resource waits for a clone that it needs, also if an instance has no node": (
        cib(APP + clone(DB) + DISABLED_FS, colocate("app", "c") + order("fs", "c"), standby="node03"), "",
    ),
}  # fmt: skip

ORDERS = {
    "a member of a group waits for the one before it, also on another node": (
        cib(group(IP, APP, collocated="false") + DISABLED_DB, order("db", "ip")), "",
    ),
    "a start after a stop makes no loop": (
        cib(TWO, order("db", "app") + order("app", "db", first_action="stop", then_action="start")), "app node01, db node02",
    ),
    "a loop does not stop what runs": (
        cib(TWO, order("db", "app") + order("app", "db"), [runs("node01", "app"), runs("node02", "db")]),
        "app node01, db node02",
    ),
    "a group without order makes no loop": (cib(group(IP, APP, ordered="false"), order("app", "ip")), "app node01, ip node01"),
    "clone-min only counts for a clone": (
        cib(APP + primitive("db", clone_min="2"), order("db", "app")), "app node01, db node02",
    ),
    "nothing is waiting for an empty group": (cib(APP + group(), order("g", "app")), "app node01"),
}  # fmt: skip


def by_pattern(attribute):
    """Return a cluster in which an attribute of node03 has the score, and the constraint names it in this way."""
    rule = element("rule", element("expression", id="e", attribute="#uname", operation="defined"), id="r", score_attribute=attribute)  # fmt: skip
    constraint = element("rsc_location", rule, id="l", rsc_pattern="^a(.*)")
    return cib(constraints=constraint, states=[state("node03", **{"for-pp": "10"})])


LOCATIONS = {
    "a constraint with a set is only for this set": (
        cib(TWO, element("rsc_location", members("db"), id="l", rsc="app", node="node01", score="-INFINITY")),
        "app node01, db node02",
    ),
    "a tag may name a resource that does not exist": (
        with_tags(cib(constraints=ban("node01", "web")), web=["app", "gone"]), "app node02",
    ),
    "a reference to a rule that does not exist bans nothing": (
        cib(constraints=element("rsc_location", element("rule", id_ref="gone"), id="l", rsc="app")), "app node01",
    ),
    "a ticket constraint without a ticket is ignored": (cib(constraints='<rsc_ticket id="t" rsc="app"/>'), "app node01"),
    "what a pattern matched names the attribute with the score": (by_pattern("for-%1"), "app node03"),
    "a part that the pattern does not have is empty": (by_pattern("for-%1%2"), "app node03"),
    "without a pattern, a percent sign is part of the name": (
        cib(constraints=element("rsc_location", node_rule("eq", "1", "load%1", score="5"), id="l", rsc="app"), states=[state("node03", **{"load%1": "1"})]),
        "app node03",
    ),
    "a ban of what runs in a clone is for the clone": (
        cib(clone(APP), ban("node01"), [runs("node01", "app")]), "app node02, app node03",
    ),
    "a node cannot give itself another kind in rules": (
        cib(constraints=element("rsc_location", node_rule("eq", "remote", "#kind", score="5"), id="l", rsc="app")).replace(
            'uname="node02">', 'uname="node02">' + settings({"#kind": "remote"}, "instance_attributes")
        ),
        "app node01",
    ),
    "the health of nodes counts only with a strategy": (cib(states=[state("node01", **{"#health-disk": "red"})]), "app node01"),
    "the health of a node may be a number": (
        cib(states=[state("node03", **{"#health-disk": "20"})], node_health_strategy="progressive"), "app node03",
    ),
}  # fmt: skip


def target_role(role, *inner, name="s", **attributes):
    return element("meta_attributes", *inner, element("nvpair", id=role, name="target-role", value=role), id=name, **attributes)  # fmt: skip


SETTINGS = {
    "the resource with the higher priority chooses first": (cib(APP + primitive("db", priority="1")), "app node02, db node01"),
    "of two sets of settings, the higher score counts": (
        cib(primitive("app", target_role("Stopped", score="9"), target_role("Started", name="t", score="1"))), "",
    ),
    "a resource may refer to the settings of another one": (
        cib(primitive("app", target_role("Stopped")) + primitive("db", element("meta_attributes", id_ref="s"))), "",
    ),
    "a setting without a value sets nothing": (
        cib(primitive("app", target_role("Stopped", element("nvpair", id="n", name="target-role")))), "",
    ),
    "an attribute of the element is a setting, as in old CIBs": (cib(APP.replace(" class", ' target-role="Stopped" class')), ""),
    "an opt-in cluster does not connect to a remote node by itself": (cib(REMOTE, symmetric_cluster="false"), ""),
    "a remote node is no better than a cluster node": (with_remote(), "app node02, remote1 node01, st node03"),
    "a connection in a group makes no node": (cib(group(REMOTE)), "remote1 node01"),
}  # fmt: skip

CAPACITIES = {
    "capacity counts only with a strategy": (with_capacities(cib(needs("app", 4)), 1, 4, 4), "app node01"),
    "a group that fits nowhere begins on the largest node": (
        with_capacities(cib(group(needs("ip", 2), needs("app", 3)), placement_strategy="utilization"), 2, 4, 3), "ip node02",
    ),
    "a resource leaves room for the whole group that needs it": (
        with_capacities(cib(needs("db", 1) + group(needs("ip", 1), needs("app", 1)), colocate("g", "db"), placement_strategy="utilization"), 2, 3, 2),
        "app node02, db node02, ip node02",
    ),
    "of a group that runs apart, only the first member needs room": (
        with_capacities(cib(needs("db", 1) + group(needs("ip", 1), needs("app", 9), collocated="false"), colocate("g", "db"), placement_strategy="utilization"), 1, 2, 1),
        "db node02, ip node02",
    ),
    "an empty group needs no room": (
        cib(APP + group(collocated="false"), colocate("g", "app"), placement_strategy="utilization"), "app node01",
    ),
    "a resource leaves a node that an opt-in cluster does not allow": (
        cib(APP, location("node03", 0), [runs("node01", "app")], symmetric_cluster="false", placement_strategy="balanced"),
        "app node03",
    ),
}  # fmt: skip


def scores(*values):
    """Return nodes on which an instance runs with these promotion scores."""
    return [promoted(f"node0{number}", value) for number, value in enumerate(values, 1)]


FIRST, SECOND = "app node01 promoted, app node02", "app node01, app node02 promoted"
PAIR = promotable(clone_max="2")
PROMOTABLE_DB = clone(DB, promotable="true", clone_max="1").replace('id="c"', 'id="d"')
ON_ONE_NODE = [runs("node01", "app:0", "app:1", **{"master-app:0": "5", "master-app:1": "5"})]
INSTANCES = {
    "a promotion score of 0 suffices, and what needs the promoted instance then decides": (
        cib(PAIR + IP, colocate("ip", "c", with_rsc_role="Promoted") + location("node02", 100, "ip"), scores(0, 0)),
        f"{SECOND}, ip node02",
    ),
    "with promotion scores of 0, the better node decides": (cib(PAIR, location("node02", 50, "c"), scores(0, 0)), SECOND),
    "of two clones that a resource prefers, the promotable one chooses first": (
        cib(APP + clone(IP, clone_max="1") + PROMOTABLE_DB, colocate("app", "c", 5) + colocate("app", "d", 9) + location("node02", 1, "d")),
        "app node02, db node02, ip node02",
    ),
    "of equal instances, that with the lowest number is promoted": (
        cib(PAIR, location("node01", 5, "c", role="Promoted"), scores(5, 10)), FIRST,
    ),
    "an instance is not promoted beside what wants it unpromoted": (
        cib(PAIR + DB, colocate("c", "db", 100, rsc_role="Unpromoted") + DB_ON_NODE02, scores(5, 10)), f"{FIRST}, db node02",
    ),
    "nothing is promoted without the promoted instance that it needs": (
        cib(
            PAIR + PROMOTABLE_DB,
            colocate("c", "d", rsc_role="Promoted", with_rsc_role="Promoted"), scores(5, 10),
        ),
        "app node01, app node02, db node01",
    ),
    "master-max is the old name of promoted-max": (
        cib(promotable(clone_max="2", master_max="2"), states=scores(5, 10)), "app node01 promoted, app node02 promoted",
    ),
    "a node has one promoted instance": (
        cib(promotable(clone_max="2", promoted_max="2", **UNIQUE), states=ON_ONE_NODE), "app node01, app node01 promoted",
    ),
    "master-node-max allows it more": (
        cib(promotable(clone_max="2", promoted_max="2", master_node_max="2", **UNIQUE), states=ON_ONE_NODE),
        "app node01 promoted, app node01 promoted",
    ),
    "instances without stickiness spread over the nodes": (
        cib(clone(APP, clone_max="3", resource_stickiness="0", **UNIQUE), states=[runs("node01", "app:0", "app:1"), runs("node02", "app:2")]),
        "app node01, app node02, app node03",
    ),
    "the replicas of a bundle have consecutive addresses": (
        cib(bundle(replicas="2", address="192.0.2.254")),
        "b-ip-192.0.2.254 node01, b-ip-192.0.3.1 node02, b-podman-0 node01, b-podman-1 node02",
    ),
    "the id of an address has dots for the colons of IPv6": (
        cib(bundle(address="2001:db8::1")), "b-ip-2001.db8..1 node01, b-podman-0 node01",
    ),
    "a container that runs gets the last node before one that does not": (
        cib(bundle(replicas="2"), ban("node03", "b"), [runs("node01", "b-podman-1")], standby="node01"), "b-podman-1 node02",
    ),
    "a bundle without a container runs nothing": (cib(APP + '<bundle id="b"/>'), "app node01"),
    "nothing else runs inside a bundle, also if the CIB lists that as a node": (
        cib(DB + bundle(APP), location("b-0", 100, "db"), replica(0, "node01")).replace("</nodes>", '<node id="b-0" uname="b-0" type="remote"/></nodes>'),
        "app b-0, b-0 node01, b-podman-0 node01, db node01",
    ),
    "masters is the old name of a bundle's promoted-max": (
        cib(bundle(APP, masters="1"), states=replica(0, "node01", **{"master-app": "5"})),
        "app b-0 promoted, b-0 node01, b-podman-0 node01",
    ),
    "the promotion score of a bundle may be an attribute of its host": (
        cib(bundle(primitive("app", container_attribute_target="host"), promoted_max="1"), states=replica(0, "node01", host={"master-app": "5"})),
        "app b-0 promoted, b-0 node01, b-podman-0 node01",
    ),
}  # fmt: skip

# Pacemaker 2.1.5 decides otherwise here.  These follow the sources of Pacemaker 3.
SINCE_CHANGED = {
    "a colocation with an unknown role is ignored": (
        cib(APP + DISABLED_DB, colocate("app", "db", with_rsc_role="Leader")), "app node01",
    ),
    "a ban with an unknown role is ignored": (cib(constraints=ban("node01", role="Leader")), "app node01"),
    "settings whose rule does not exist do not count": (
        cib(primitive("app", target_role("Stopped", element("rule", id_ref="gone")))), "app node01",
    ),
    "a rule without conditions is met": (
        cib(primitive("app", target_role("Stopped", element("rule", id="r", boolean_op="or")))), "",
    ),
    "a wish to be promoted beside a resource costs other nodes nothing": (
        cib(PAIR + DB, colocate("c", "db", 3, rsc_role="Promoted") + DB_ON_NODE02, scores(10, 5)), f"{FIRST}, db node02",
    ),
}  # fmt: skip

CASES = COLOCATIONS | ORDERS | LOCATIONS | SETTINGS | CAPACITIES | INSTANCES | SINCE_CHANGED


@pytest.mark.parametrize("name", CASES)
def test_resources_go_where_pacemaker_puts_them(name):
    text, expected = CASES[name]
    assert decided(text) == expected

"""What the results of operations in the histories of nodes mean for where resources go."""

import hashlib

import pytest

from ha_report.placement.cib.elements import ImplicitElement
from ha_report.placement.cib.operations import OnFail, compare_age, on_fail_of, valid_on_fail
from tests.placement.cibs import (
    APP,
    FENCE_DEVICE,
    LOST,
    ONLINE,
    cib,
    decided,
    history,
    operation,
    primitive,
    settings,
    situation,
    started,
    state,
)
from tests.placement.elements import (
    NOON,
    ban,
    element,
    failed_monitor,
    later,
    operations,
    ran,
    remote_state,
    runs,
    with_remote,
    with_section,
)
from tests.placement.situations import REMOTE, clone, location, migrating, on_fail

START, STOP = operation("app", "start"), operation("app", "stop", call=3)
FAILED = failed_monitor("app")
LAST_FAILURE = FAILED[1].replace('id="app_monitor"', 'id="app_last_failure_0"')
COUNTED = {"fail-count-app#monitor_10000": "INFINITY", "last-failure-app#monitor_10000": NOON}
EXPIRES = primitive("app", failure_timeout="60s")
NOT_INSTALLED = ran("node01", "app", operation("app", "start", rc=5), STOP)
ON_REMOTE = location("remote1", 100)


def blocked_until(interval):
    """Return a cluster of Pacemaker 1.0, whose results have no key, where a monitor succeeds after one failed."""
    good = operation("app", "monitor", call=3, interval=interval).replace("app_monitor", f"app_monitor_{interval}", 1)
    results = (START, FAILED[1].replace("app_monitor", "app_monitor_10000", 1), good)
    text = cib(on_fail("monitor", "block", "10s"), ban("node01"), [ran("node01", "app", *results)])
    return text.replace("operation_key=", "comment=")


def failed_with(address):
    """Return a cluster in which app failed with an address, of which only the sum for restarts is recorded."""
    digest = hashlib.md5(f' <parameters ip="{address}"/>\n'.encode(), usedforsecurity=False).hexdigest()
    failure = LAST_FAILURE.replace(" id=", f' op-force-restart=" ip " op-restart-digest="{digest}" id=')
    app = primitive("app", settings({"ip": "192.0.2.1", "comment": "new"}, "instance_attributes"))
    return cib(app, states=[ran("node01", "app", failure, STOP, **COUNTED)])


def locked(seconds):
    """Return a cluster some time after node02 was shut down with app."""
    stopped = history("app", STOP).replace("<lrm_resource ", f'<lrm_resource shutdown-lock="{NOON}" ')
    down = state("node02", 'in_ccm="false" crmd="offline" join="down" expected="down"', stopped)
    return later(cib(states=[down], shutdown_lock="true", shutdown_lock_limit="60s"), seconds)


def removed_from_vm(attributes):
    """Return a cluster in which a resource failed that is no longer configured."""
    old = history("old", operation("old", "stop")).replace("<lrm_resource ", f"<lrm_resource {attributes} ")
    node = state("node01", ONLINE, started("vm"), old, **{"fail-count-old#monitor_10000": "1"})
    return cib(primitive("vm", migration_threshold="1"), states=[node])


CASES = {
    "migration-threshold=0 keeps a resource whatever its failures": (
        cib(primitive("app", migration_threshold="0"), states=[runs("node01", "app", **COUNTED)]), "app node01",
    ),
    "a failure counts until its timeout": (later(cib(EXPIRES, states=[NOT_INSTALLED]), 59), "app node02"),
    "a failure expires with its timeout": (later(cib(EXPIRES, states=[NOT_INSTALLED]), 60), "app node01"),
    "a probe that missed the agent expires, too": (
        later(cib(EXPIRES, states=[ran("node01", "app", operation("app", "monitor", rc=5, expected=7))]), 61), "app node01",
    ),
    "on-fail=block of another operation does not keep a failure from expiring": (
        later(cib(primitive("app", operations({"name": "stop", "interval": "0", "on_fail": "block"}), failure_timeout="60s"), states=[ran("node01", "app", LAST_FAILURE, STOP, **COUNTED)]), 61),
        "app node01",
    ),
    "reconnect_interval only lets failures of a connection expire": (
        later(cib(primitive("app", settings({"reconnect_interval": "60"}, "instance_attributes")), states=[state("node01", **COUNTED)]), 61),
        "app node02",
    ),
    "a failure counts while the parameters for a restart are the same": (failed_with("192.0.2.1"), "app node02"),
    "a failure is forgotten when a parameter for a restart changes": (failed_with("192.0.2.2"), "app node01"),
    "on-fail=standby lasts after the stop": (
        cib(on_fail("monitor", "standby", "10s"), states=[ran("node01", "app", *FAILED, STOP)]), "app node02",
    ),
    "on-fail=stop stops all instances of a clone": (
        cib(clone(on_fail("monitor", "stop", "10s")), states=[ran("node01", "app", *FAILED), runs("node02", "app")]), "",
    ),
    "the success of another monitor does not end a block": (blocked_until(20000), "app node01"),
    "a cancelled monitor is no failure": (
        cib(on_fail("monitor", "stop", "10s"), states=[ran("node02", "app", START, operation("app", "monitor", rc=1, status=1, call=2, interval=10000))]),
        "app node02",
    ),
    "a result without an id counts": (cib(states=[runs("node02", "app")]).replace(' id="app_start"', ""), "app node02"),
    "a pending start whose failure is recorded says nothing": (
        cib(states=[ran("node02", "app", operation("app", "start", rc=1).replace('"app_start"', '"app_last_failure_0"'), STOP, operation("app", "start", rc=193, status=-1, call=-1))]),
        "app node01",
    ),
    "multiple-active does not concern what runs once": (
        cib(primitive("app", multiple_active="stop_only"), states=[runs("node02", "app")]), "app node02",
    ),
    "what needs no fencing does not count as running on a lost node": (
        cib(primitive("app", multiple_active="stop_only", requires="quorum") + FENCE_DEVICE, states=[state("node01", LOST, started("app")), runs("node03", "app")], stonith_enabled="true"),
        "app node03, st node02",
    ),
    "what needs no fencing does not count as running on a node that is about to be fenced": (
        cib(primitive("app", multiple_active="stop_only", requires="quorum") + FENCE_DEVICE, states=[runs("node01", "app", terminate="true"), runs("node03", "app")], stonith_enabled="true"),
        "app node03, st node02",
    ),
    "a shutdown lock lasts up to its limit": (locked(60), ""),
    "a shutdown lock ends after its limit": (locked(61), "app node01"),
    "failures of a removed resource count for its container": (removed_from_vm('container="vm"'), "vm node02"),
    "failures of another removed resource do not": (removed_from_vm(""), "vm node01"),
    "the state of a node is found by its id alone": (
        cib(states=[runs("node02", "app")]).replace('<node_state id="2" uname="node02"', '<node_state id="2"'), "app node02",
    ),
    "Pacemaker 2.1.7 writes since when a node is a member": (
        cib(states=[state("node02", f'in_ccm="{NOON}" crmd="{NOON}" join="member" expected="member"', started("app"))]), "app node02",
    ),
    "the connection to a remote node that shuts down is stopped": (
        with_remote(remote=remote_state("remote1", shutdown=NOON)), "app node01, st node02",
    ),
    "a connection that failed is started again": (
        with_remote(*failed_monitor("remote1", 1), constraints=ON_REMOTE), "app remote1, remote1 node01, st node02",
    ),
    "a remote node whose connection is not managed gets nothing": (
        with_remote(connection=REMOTE.replace("/>", f'>{settings({"is_managed": "false"})}</primitive>'), constraints=ON_REMOTE),
        "app node02, remote1 node01, st node03",
    ),
}  # fmt: skip


@pytest.mark.parametrize("name", CASES)
def test_resources_go_where_their_history_allows(name):
    text, expected = CASES[name]
    assert decided(text) == expected


def with_failed_connection(connection=REMOTE, fencing="true", **more):
    return with_remote(*failed_monitor("remote1", 1), connection=connection, stonith_enabled=fencing, **more)


EXPIRING_REMOTE = REMOTE.replace("/>", f">{settings({'failure_timeout': '60s'})}</primitive>")
TICKET = '<rsc_ticket id="t" rsc="app" ticket="east" loss-policy="fence"/>'
NEVER_SEEN = cib(APP + FENCE_DEVICE, stonith_enabled="true", startup_fencing="?").replace(state("node03"), "")
FENCED = {
    "a connection failed": (with_failed_connection(), {"remote1": "connection-lost"}),
    "a connection failed, without fencing": (with_failed_connection(fencing="false"), {}),
    "a connection failed, and its node was fenced": (with_failed_connection(remote=remote_state("remote1", how='node_fenced="1"')), {}),
    "the failure of a connection expired": (later(with_failed_connection(EXPIRING_REMOTE), 61), {}),
    "a ticket was lost, without fencing": (cib(APP, TICKET, [runs("node02", "app")]), {}),
    "a node was never seen": (NEVER_SEEN.replace('"?"', '"true"'), {"node03": None}),
    "a node was never seen, without startup-fencing": (NEVER_SEEN.replace('"?"', '"false"'), {}),
    "a controller is gone": (cib(states=[state("node02", ONLINE.replace("online", "offline"))]), {"node02": "process-gone"}),
    "a controller was stopped": (cib(states=[state("node02", 'in_ccm="true" crmd="offline" expected="down"')]), {}),
}  # fmt: skip


@pytest.mark.parametrize("name", FENCED)
def test_these_nodes_are_unclean(name):
    text, expected = FENCED[name]
    assert {node.name: node.unclean_reason for node in situation(text).cluster.nodes if node.unclean} == expected


@pytest.mark.parametrize(
    ("results", "nodes"),
    [
        ((), ["node01"]),
        ((operation("app", "monitor", rc=7, expected=7),), ["node01", "node02"]),
        ((operation("app", "migrate_from", rc=1, status=4),), ["node01", "node02"]),
        ((operation("app", "migrate_from"),), ["node02"]),
    ],
    ids=["not probed", "probed", "failed", "arrived"],
)
def test_after_a_migration_the_history_of_the_target_says_where_a_resource_may_be(results, nodes):
    app = situation(migrating(*results)).cluster.resource("app")
    assert sorted(node.name for node in app.active_on) == nodes


def result(name, call, transition=1, controller="a", time=NOON, action=1):
    magic = f"0:0;{action}:{transition}:0:{controller}"
    return ImplicitElement(
        "lrm_rsc_op", {"id": name, "call-id": str(call), "transition-magic": magic, "last-rc-change": str(time)}, 1
    )


@pytest.mark.parametrize(
    ("first", "second", "on_a_node", "across_nodes"),
    [
        ({"call": 2}, {"call": 1}, 1, 0),
        ({"call": 2}, {"call": 2}, 0, 0),
        ({"call": 0, "time": NOON + 1}, {"call": 5}, -1, 1),
        ({"call": -1}, {"call": 5}, 1, 1),
        ({"call": -1}, {"call": 5, "transition": 2}, -1, -1),
        ({"call": -1}, {"call": 5, "transition": 2, "controller": "b"}, 1, 1),
        ({"call": -1}, {"call": 5, "action": -1}, 1, 1),
    ],
    ids=[
        "higher number",
        "same",
        "later",
        "pending",
        "pending in an older transition",
        "pending for another DC",
        "negative action",
    ],
)
def test_results_are_ordered_by_number_time_and_transition(first, second, on_a_node, across_nodes):
    pair = result("first", **first), result("second", **second)
    assert (compare_age(*pair), compare_age(*pair, same_node=False)) == (on_a_node, across_nodes)
    assert (compare_age(*pair[::-1]), compare_age(*pair[::-1], same_node=False)) == (-on_a_node, -across_nodes)


def monitor(interval="10s", **more):
    return {"name": "monitor", "interval": interval, **more}


def from_template(**more):
    """Return a resource that has a monitor of its own, and whose template has one with on-fail=block."""
    template = element("template", operations(monitor(on_fail="block")), id="t", type="Dummy", **{"class": "ocf"})
    return cib(template + element("primitive", operations(monitor("20s", **more)), id="app", template="t"))


def by_default(**expression):
    """Return a cluster in which some operations have on-fail=block by default."""
    rule = element("rule", element("op_expression", id="e", **expression), id="r")
    defaults = element("meta_attributes", rule, element("nvpair", id="n", name="on-fail", value="block"), id="d")
    return with_section(cib(), element("op_defaults", defaults))


def promoted_monitor(interval, value):
    return cib(primitive("app", operations(monitor(interval, role="Promoted", on_fail=value))))


@pytest.mark.parametrize(
    ("text", "task", "interval_ms", "expected"),
    [
        pytest.param(from_template(role="Promoted"), "monitor", 10000, OnFail.BLOCK, id="of a template"),
        pytest.param(from_template(role="Unpromoted"), "monitor", 10000, OnFail.RESTART, id="replaced"),
        pytest.param(by_default(name="monitor"), "monitor", 10000, OnFail.BLOCK, id="default by name"),
        pytest.param(by_default(name="monitor"), "start", 0, OnFail.RESTART, id="default for another name"),
        pytest.param(by_default(name="monitor", interval="10s"), "monitor", 10000, OnFail.BLOCK, id="default by interval"),
        pytest.param(by_default(name="monitor", interval="20s"), "monitor", 10000, OnFail.RESTART, id="default for another interval"),
        pytest.param(promoted_monitor("10s", "demote"), "monitor", 10000, OnFail.DEMOTE, id="demote after a monitor"),
        pytest.param(promoted_monitor("0", "demote"), "monitor", 0, OnFail.RESTART, id="no demote after a probe"),
        pytest.param(promoted_monitor("10s", "block"), "demote", 0, OnFail.BLOCK, id="a demote is like the monitor"),
        pytest.param(promoted_monitor("10s", "demote"), "demote", 0, OnFail.RESTART, id="no demote after a demote"),
    ],
)  # fmt: skip
def test_on_fail_comes_from_operations_templates_and_defaults(text, task, interval_ms, expected):
    moment = situation(text).cluster
    assert on_fail_of(moment, moment.resource("app"), task, interval_ms) == expected


@pytest.mark.parametrize(
    ("task", "own", "enabled", "version", "expected"),
    [
        ("stop", "stop", "true", (2, 0, 4), "stop"),
        ("stop", "stop", "true", (2, 0, 5), None),
        ("stop", "stop", "true", (), None),
        ("stop", "standby", "true", (1, 1, 23), None),
        ("demote", "", "true", (1, 1, 9), "fence"),
        ("demote", "", "true", (1, 1, 8), None),
        ("demote", "", "false", (2, 1, 5), None),
    ],
)
def test_on_fail_is_as_the_version_takes_it(task, own, enabled, version, expected):
    monitor = {"name": "monitor", "role": "Master", "interval": "5s", "on-fail": "fence", "enabled": enabled}
    assert valid_on_fail(task, {"on-fail": own}, [monitor], version) == expected

"""An answer has all reasons that hold, in their order, and no other."""

import pytest

from ha_report.placement.held_back import is_held_back
from tests.placement.cibs import (
    APP,
    FENCE_DEVICE,
    answers,
    cib,
    operation,
    primitive,
    situation,
    state,
)
from tests.placement.elements import (
    DB,
    ban,
    bundle,
    colocate,
    element,
    failed_monitor,
    group,
    needs,
    node_rule,
    order,
    ran,
    replica,
    runs,
    with_capacities,
)
from tests.placement.situations import PROMOTED, REMOTE, TWO, clone, location, members, on_fail, promotable, promoted

IP = primitive("ip")
DB_ON_NODE02 = location("node02", "INFINITY", "db")
SITES = [state("node01", site="east"), state("node02", site="east"), state("node03", site="west")]
AT_ONE_SITE = colocate("app", "db", node_attribute="site")
HARD_ERROR = ran("node02", "app", operation("app", "start", rc=5), operation("app", "stop", call=2))
HARD_ERROR_TEXT = "app failed on node02 with an error that the cluster does not retry there (not installed)"
NO_SCORE = "The agent of app has not set a promotion score for {} (attribute master-app), so the cluster does not promote it there"
HIGHER_SCORE = "{} is limited to 1 promoted instance, and {} has the higher promotion score"
NO_TICKET = "c needs the ticket east, which is not active at this site"
SCORES = [promoted("node01", "0"), promoted("node02", "10", PROMOTED)]
PROMOTED_BUNDLE = cib(
    bundle(APP, replicas="2", promoted_max="1"),
    states=[*replica(0, "node01", **{"master-app": "5"}), *replica(1, "node02", PROMOTED, **{"master-app": "10"})],
)


def ticket(**more):
    return element("rsc_ticket", id="t", rsc="c", ticket="east", **more)


# A CIB, the resource and the node that are asked for, and the reasons.
CASES = {
    "a loop of constraints": (
        cib(TWO, order("db", "app") + order("app", "db")), "app", "node01",
        ["app and db wait for each other, because their order constraints form a loop (app-then-db and db-then-app)"],
    ),
    "a loop with a set": (
        cib(TWO, element("rsc_order", members("db", "app"), id="set") + order("app", "db")), "app", "node01",
        ["app and db wait for each other, because their order constraints form a loop (app-then-db and set)"],
    ),
    "a loop with the order of a group": (
        cib(group(IP, APP), order("app", "ip")), "ip", "node01",
        ["ip and app wait for each other, because their order constraints form a loop (app-then-ip)"],
    ),
    "standby also keeps away what the resource needs": (
        cib(TWO, colocate("app", "db"), standby="node02"), "app", "node02", ["node02 is in standby"],
    ),
    "the other resource has a reason of its own": (
        cib(TWO, colocate("app", "db") + ban("node02", "db")), "app", "node02",
        ["app has to run with db, which is assigned to node01"],
    ),
    "the other resource is on a guest node": (
        cib(primitive("vm", remote_node="guest1") + TWO, colocate("app", "db") + location("guest1", 100, "db")), "app", "node02",
        ["app has to run with db, which is assigned to guest1"],
    ),
    "the other resource is at the same site": (
        cib(TWO, AT_ONE_SITE + ban("node02"), SITES), "app", "node02", ["The constraint no-app-on-node02 bans app from node02"],
    ),
    "what needs the resource could run at that site": (
        cib(TWO, AT_ONE_SITE + ban("node02", "db"), SITES), "db", "node02", ["The constraint no-db-on-node02 bans db from node02"],
    ),
    "what needs the resource only prefers another node of the site": (
        cib(TWO, AT_ONE_SITE + ban("node02", "db") + location("node01", 5), SITES), "db", "node02",
        ["The constraint no-db-on-node02 bans db from node02"],
    ),
    "apart from the promoted instance": (
        cib(promotable() + IP, colocate("ip", "c", "-INFINITY", with_rsc_role="Promoted"), SCORES), "ip", "node02",
        ["ip must not run on node02, where c is promoted"],
    ),
    "apart from the promoted instance, and banned beside another one": (
        cib(promotable() + IP, colocate("ip", "c", "-INFINITY", with_rsc_role="Promoted") + ban("node01", "ip"), SCORES), "ip", "node01",
        ["The constraint no-ip-on-node01 bans ip from node01"],
    ),
    "an instance failed there": (cib(clone(APP), states=[runs("node01", "app"), HARD_ERROR]), "app", "node02", [HARD_ERROR_TEXT]),
    "it failed on another node": (
        cib(APP, ban("node03"), [HARD_ERROR]), "app", "node03", ["The constraint no-app-on-node03 bans app from node03"],
    ),
    "another instance is not configured": (
        cib(clone(APP), states=[runs("node01", "app"), ran("node02", "app", *failed_monitor("app", 6))]), "app", "node01",
        ["app reported a configuration error, so the cluster does not start it on any node"],
    ),
    "another instance is left alone": (
        cib(clone(on_fail("monitor", "block", "10s")), states=[runs("node01", "app"), ran("node02", "app", *failed_monitor("app"))]),
        "app", "node01", [],
    ),
    "the capacity just suffices": (
        with_capacities(cib(needs("app", 4), placement_strategy="utilization"), 4, 4), "app", "node02",
        ["Both nodes have the same score for app. The cluster chose node01, the first by name"],
    ),
    "a guest node is stopped": (
        cib(APP + primitive("vm", remote_node="guest1", target_role="Stopped")), "app", "guest1",
        ["guest1 is offline: vm, in which it runs, is stopped"],
    ),
    "a remote node is not connected": (
        cib(APP + REMOTE, stop_all_resources="true"), "app", "remote1",
        ["The cluster stops all resources (stop-all-resources=true)", "remote1 is offline: the cluster has no connection to it"],
    ),
    "a remote node has no connection resource": (
        cib().replace("</nodes>", '<node id="remote1" uname="remote1" type="remote"/></nodes>'), "app", "remote1",
        ["remote1 is offline"],
    ),
    "the strongest preference comes first": (
        cib(primitive("app", resource_stickiness="10"), location("node02", 50), [runs("node02", "app")]), "app", "node01",
        ["The constraint on-node02 prefers node02 for app (score 50)", "app runs on node02, and its resource-stickiness of 10 keeps it there"],
    ),
    "what is the same for both nodes is no preference": (
        cib(APP, location("node02", 50) + location("node01", 0) + element("rsc_location", node_rule("ne", "node03", score="7"), id="l", rsc="app"), [runs("node02", "app")]),
        "app", "node01", ["The constraint on-node02 prefers node02 for app (score 50)"],
    ),
    "only negative scores speak against a node": (
        cib(TWO + IP, DB_ON_NODE02 + location("node02", 0) + location("node03", 5, "ip") + colocate("app", "db", -10) + colocate("app", "ip", -1) + ban("node03") + ban("node02", "ip") + location("node01", 9)),
        "app", "node02", ["app avoids the node of db (score -10)"],
    ),
    "a promotion score of 0 is one, and a ban of another node is none": (
        cib(promotable(), element("rsc_location", node_rule("eq", "node03", score="-INFINITY", role="Promoted"), id="l", rsc="c"), SCORES),
        "app", "node01", [HIGHER_SCORE.format("c", "node02")],
    ),
    "an instance in a bundle is not promoted": (PROMOTED_BUNDLE, "app", "node01", [HIGHER_SCORE.format("b-master", "b-1")]),
    "it is no longer configured": (cib(DB, states=[runs("node02", "app")]), "app", "node02", ["app is no longer configured"]),
    "its group is disabled": (cib(group(APP, target_role="Stopped")), "app", "node01", ["g is disabled (target-role=Stopped)"]),
    "it is disabled in a group that is not": (
        cib(group("\n", primitive("app", target_role="Stopped"), target_role="Started")), "app", "node01",
        ["app is disabled (target-role=Stopped)"],
    ),
    "maintenance mode is why it is not managed": (
        cib(primitive("app", is_managed="false"), maintenance_mode="true"), "app", "node01",
        ["The whole cluster is in maintenance mode: it starts and stops nothing"],
    ),
    "a ticket for the promotion stops all": (
        cib(promotable(), ticket(rsc_role="Promoted", loss_policy="stop")), "app", "node01", [NO_TICKET],
    ),
    "a ticket for the promotion does not keep it from running": (
        cib(promotable(), ticket(rsc_role="Promoted"), standby="node01"), "app", "node01", ["node01 is in standby"],
    ),
    "a group has the reasons of all members": (
        cib(group(IP, primitive("app", target_role="Stopped")), states=[runs("node01", "ip")]), "g", "node01",
        ["app is disabled (target-role=Stopped)"],
    ),
}  # fmt: skip


@pytest.mark.parametrize("name", CASES)
def test_the_answer_has_these_reasons(name):
    text, resource, node, expected = CASES[name]
    assert [str(reason.text) for reason in answers(text, resource)[node].reasons] == expected


@pytest.mark.parametrize("attribute", ["shutdown", "maintenance", "standby"])
def test_the_line_of_a_node_attribute_proves_its_reason(attribute):
    text = cib(states=[state("node02", **{attribute: "1"})]).replace("><", ">\n<")
    (reason,) = answers(text)["node02"].reasons
    assert text.splitlines()[reason.line - 1] == f'<nvpair id="{attribute}" name="{attribute}" value="1"/>'


@pytest.mark.parametrize(
    ("text", "name", "roles"),
    [
        (PROMOTED_BUNDLE, "b", {"node01": "Unpromoted", "node02": "Promoted"}),
        (PROMOTED_BUNDLE, "app", {"node01": "Unpromoted", "node02": "Promoted"}),
        (PROMOTED_BUNDLE, "b-podman-1", {"node02": "Promoted"}),
        (cib(clone(APP) + DB, states=[runs("node01", "app"), runs("node02", "db")]), "app", {"node01": None}),
        (cib(clone(APP) + DB, states=[runs("node01", "app"), runs("node02", "db")]), "db", {"node02": None}),
    ],
    ids=["bundle", "inside a bundle", "container", "in a clone", "beside a clone"],
)
def test_a_name_stands_for_what_runs_on_these_nodes(text, name, roles):
    found = answers(text, name).values()
    assert {answer.node: answer.role for answer in found if answer.verdict.value == "runs"} == roles


def test_an_empty_group_has_no_answers():
    assert answers(cib(group()), "g") == {}


def test_nodes_are_in_the_order_of_their_numbers_and_need_an_id():
    text = cib().replace("node01", "node10").replace("</nodes>", '<node uname="node04"/></nodes>')
    assert list(answers(text)) == ["node02", "node03", "node10"]


def test_what_only_runs_on_a_node_that_has_to_be_fenced_is_held_back():
    text = cib(APP + FENCE_DEVICE, states=[runs("node02", "app", terminate="true")], stonith_enabled="true")
    moment = situation(text).cluster
    assert is_held_back(moment, [moment.resource("app")])

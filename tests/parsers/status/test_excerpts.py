"""Several statuses in one paste: where they are split, which is the present, and which remain the views of other nodes."""

from datetime import UTC

import pytest

from parsers.status.text import read_all


def statuses(*lines):
    return read_all(lines, "paste.txt", UTC)


def places(status):
    return [(state.id, state.node) for state in status.resources]


def runs(resource, node):
    return f"  * {resource}\t(systemd:{resource}):\t Started {node}"


def view(online, offline="", clock="10:00:00"):
    return (
        "Stack: corosync",
        f"Last updated: Mon May  4 {clock} 2026",
        f"Online: [ {online} ]",
        f"OFFLINE: [ {offline} ]",
    )


@pytest.mark.parametrize(
    "between", [["[root@red ~]# crm_mon -1 | tail"], ["", "And a minute later", ""], ["After:"], [""]]
)
def test_a_resource_that_is_listed_again_elsewhere_has_moved(between):
    [present] = statuses(runs("web", "red"), *between, runs("web", "blue"))
    assert places(present) == [("web", "blue")]


def test_a_list_that_begins_again_needs_nothing_in_between():
    [present] = statuses(runs("web", "red"), runs("db", "red"), runs("web", "blue"), runs("db", "blue"))
    assert places(present) == [("web", "blue"), ("db", "blue")]


def test_a_clone_that_is_listed_again_has_only_its_later_instances():
    heading = "  * Clone Set: web-clone [web]:"
    [present] = statuses(heading, "    * Started: [ red blue ]", heading, "    * Started: [ blue ]")
    assert places(present) == [("web", "blue")]


@pytest.mark.parametrize(
    "lines",
    [
        [runs("web", "red"), runs("web", "blue")],
        ["* Clone Set: c [g]:", *(line for number, node in enumerate(("red", "blue")) for line in (f"  * Resource Group: g:{number}:", "  " + runs("web", node), "  " + runs("db", node)))],
        [line for node in ("red", "blue") for line in (f"* Node {node}: online:", runs("web", ""), runs("db", ""))],
    ],
    ids=["instances after grep", "cloned group", "grouped by node"],
)  # fmt: skip
def test_the_lines_of_one_status_for_several_nodes_stay_together(lines):
    [present] = statuses(*lines)
    assert [node for name, node in places(present) if name == "web"] == ["red", "blue"]


def test_outputs_that_agree_add_to_each_other():
    [present] = statuses(*view("red blue"), runs("web", "red"), "[root@red ~]# pcs resource", runs("web", "red"), runs("db", "blue"))  # fmt: skip
    assert places(present) == [("web", "red"), ("db", "blue")]
    assert [node.name for node in present.nodes] == ["red", "blue"]
    assert present.time_us is not None


def test_nodes_that_are_listed_again_below_the_resources_begin_a_new_status():
    [present] = statuses("Online: [ red blue ]", runs("web", "red"), "Online: [ blue ]", "OFFLINE: [ red ]")
    assert ([node.name for node in present.nodes if node.is_offline], places(present)) == (["red"], [])


def test_a_rule_below_a_status_does_not_replace_it():
    [present] = statuses(*view("red"), runs("web", "red"), "==========")
    assert places(present) == [("web", "red")]


def test_the_latest_status_by_its_own_time_is_the_present():
    [present] = statuses(
        *view("red blue", clock="10:05:00"), runs("web", "blue"), *view("red blue"), runs("web", "red")
    )
    assert places(present) == [("web", "blue")]


@pytest.mark.parametrize("origin", ["[root@{} ~]# crm_mon -1", "On {}:", "### {} ###", "{}:"])
def test_nodes_that_do_not_see_each_other_keep_their_views(origin):
    red = origin.format("red"), *view("red", "blue"), runs("web", "red")
    blue = origin.format("blue"), *view("blue", "red"), runs("web", "blue")
    found = [(status.host, places(status)) for status in statuses(*red, "", *blue)]
    assert found == [("red", [("web", "red")]), ("blue", [("web", "blue")])]


def test_a_node_that_has_not_joined_does_not_outdate_its_peer():
    found = statuses("On red:", *view("red", "blue"), "", "On blue:", *view("", "red blue"))
    assert [status.host for status in found] == ["red", "blue"]


@pytest.mark.parametrize(
    ("before", "after"), [(("red blue", ""), ("blue", "red")), (("red", "blue"), ("red blue", ""))]
)
def test_nodes_that_were_or_are_together_share_one_status(before, after):
    assert [status.host for status in statuses("On red:", *view(*before), "", "On blue:", *view(*after))] == ["blue"]


@pytest.mark.parametrize("caption", ["After rebooting red:", "On Monday:"])
def test_other_captions_name_no_host(caption):
    assert statuses(caption, *view("red blue"))[0].host is None

"""What the manifest of a bundle says is missing, and worth asking for again."""

import json
from datetime import UTC, datetime

import pytest

from ha_report.files import bundle_format
from ha_report.files.bundle_format import ItemRecord, Manifest, NodeRecord

NOW = datetime(2026, 11, 23, tzinfo=UTC)
DENIED, NOT_CONNECTED = "Permission denied", "Transport endpoint is not connected"


def manifest(*nodes, **asked):
    return Manifest("1", "shop", NOW, NOW, NOW, asked, list(nodes))


def node(*items, name="node01", user_id=1000):
    return NodeRecord(name, "complete", user_id=user_id, items=list(items))


def failed(name, problem=DENIED, size=0):
    return ItemRecord(name, "failed", 1, size, problem=problem)


@pytest.mark.parametrize(
    ("item", "user_id", "lacks"),
    [
        (ItemRecord("cib.xml", "ok", 0, 9), 1000, False),
        (ItemRecord("cib.xml", "truncated", None, 9), 1000, False),
        (ItemRecord("cib.xml", "timed-out"), 1000, True),
        (ItemRecord("cib.xml", "skipped"), 1000, True),
        (ItemRecord("cib.xml", "failed"), 1000, True),
        (failed("cib.xml", "No such file"), 1000, False),
        (failed("cib.xml"), 1000, True),
        (failed("cib.xml", size=9), 1000, False),
        (failed("cib.xml"), 0, False),
    ],
)
def test_an_item_is_asked_for_again_if_it_never_came_or_needs_root(item, user_id, lacks):
    assert node(item, user_id=user_id).items_to_retry() == [item] * lacks


@pytest.mark.parametrize(("size", "refused"), [(29, ["crm_mon.txt"]), (0, [])])
def test_a_tool_that_cannot_connect_needs_root_only_where_the_cluster_runs(size, refused):
    items = (
        ItemRecord("RUNNING", "ok", 0, size),
        ItemRecord("time.txt", "ok", 0, 9),
        failed("crm_mon.txt", NOT_CONNECTED),
    )
    assert [item.name for item in node(*items).denied_items()] == refused


@pytest.mark.parametrize(("more", "ending"), [([], ""), (["sbd.txt"], " and 1 more")])
def test_the_six_most_important_root_only_items_are_named(more, ending):
    names = ["booth.txt", "cib.xml", "cores.txt", "crm_mon.txt", "dmesg.txt", "logs", *more]
    assert manifest(node(*map(failed, names))).missing() == [
        f"node01: only root may read cib.xml, crm_mon.txt, logs, booth.txt, cores.txt, dmesg.txt{ending}"
    ]


def test_a_node_that_sent_nothing_is_named_with_the_reason():
    assert manifest(NodeRecord("node02", problem="it is down")).missing() == ["node02: not collected: it is down"]


@pytest.mark.parametrize("option", ["ha_logs", "extra_logs"])
@pytest.mark.parametrize(
    ("statuses", "missing"),
    [(["missing", "missing"], ["/srv/app.log is on no node"]), (["missing", "ok"], []), ([], [])],
)
def test_a_log_that_was_named_is_missed_only_if_no_node_has_it(option, statuses, missing):
    nodes = [node(ItemRecord("app.log", status, command="/srv/app.log")) for status in statuses]
    assert manifest(*nodes, **{option: ["/srv/app.log"]}).missing() == missing


@pytest.mark.parametrize(
    ("statuses", "is_told"),
    [
        ({"app.log": "empty"}, True),
        ({"app.log": "empty", "app.log.1": "empty", "other.log": "ok"}, True),
        ({"app.log": "empty", "app.log.1": "ok"}, False),
        ({"app.log": "empty", "app.log-20260504.gz": "timed-out"}, False),
        ({"app.log": "ok", "other.log": "empty"}, False),
        ({"app.log": "missing"}, False),
    ],
)
def test_a_named_log_without_a_line_in_the_window_is_mentioned(statuses, is_told):
    items = [ItemRecord(name, status, command=f"/srv/{name}") for name, status in statuses.items()]
    messages = manifest(node(*items), ha_logs=["/srv/app.log"]).empty_log_messages()
    expected = ["node01: /srv/app.log is not in the bundle, as it has no lines"] if is_told else []
    assert [message.partition(" from ")[0] for message in messages] == expected


@pytest.mark.parametrize(("other", "is_told"), [("other.log", True), ("app.log.1", False)])
def test_a_named_log_that_a_node_did_not_open_is_mentioned(other, is_told):
    items = [ItemRecord(other, "ok", command=f"/srv/{other}")]
    messages = manifest(node(*items), ha_logs=["/srv/app.log"]).empty_log_messages()
    expected = ["node01: /srv/app.log was not read: it has no lines"] if is_told else []
    assert [message.partition(" from ")[0] for message in messages] == expected


def test_fields_of_a_later_version_are_ignored(tmp_path):
    written = manifest(node(failed("cib.xml")))
    content = written.as_json()
    content["nodes"][0]["colour"] = content["nodes"][0]["items"][0]["colour"] = "blue"
    (tmp_path / "manifest.json").write_text(json.dumps(content))
    assert bundle_format.load(tmp_path) == written


@pytest.mark.parametrize(("configuration", "gaps"), [("ha.cf", []), ("corosync.conf", ["crm_node.txt"])])
def test_an_empty_list_of_nodes_is_no_gap_on_heartbeat(configuration, gaps):
    empty = ItemRecord(
        "crm_node.txt", "failed", exit_status=0, command="crm_node -l", gap="its command printed nothing"
    )
    node = NodeRecord("red", items=[empty, ItemRecord(configuration, "ok", bytes=200)])
    assert [item.name for item in node.gaps(essential=False)] == gaps

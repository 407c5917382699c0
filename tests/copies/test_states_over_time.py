"""The state of a copy follows its witnesses, and is no more certain than they are."""

import pytest

from ha_report.copies.copy_sentences import copy_label, gap_clause
from ha_report.copies.gaps import lasting_gaps, repaired_us, replication_gaps
from ha_report.copies.model import CopyState
from ha_report.copies.network_changes import network_change_before
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.setbacks import setbacks_of
from ha_report.copies.states import caught_up_us, copy_at, is_unconfirmed_since_gap, only_current_copy, refused_copies
from tests.copies.lost_replica import BROKEN, FOLLOWING, HEALTHY, LOST, SYNC
from tests.copies.replicated_clusters import STARTS, cluster, data_status
from tests.support.timed_logs import at, line, logs
from tests.vendors.vendor_clusters import result, sudo

BACK = data_status(900, "DISCONNECT", SYNC)
SWITCH = [result(600, "demote", "db"), result(602, "stop", "db"), result(700, "promote", "db", "node02")]
RESTART = [result(600, "stop", "db", "node02"), result(700, "start", "db", "node02")]


def test_a_promoted_copy_is_the_primary_whatever_it_was_as_a_replica(tmp_path):
    with logs(tmp_path, cluster("pgsql", "Stopped Promoted", log=[*LOST, *SWITCH])) as data:
        states = [copy_at(data, "db", "node02", at(second)).state for second in (100, 400, 800)]
    assert states == [CopyState.IN_SYNC, CopyState.STALE, CopyState.PRIMARY]


@pytest.mark.parametrize(
    ("after", "until", "second"), [(0, 1000, 900), (0, 800, 30), (100, 800, None), (950, 1800, None)]
)
def test_a_copy_has_caught_up_only_when_it_came_into_sync(tmp_path, after, until, second):
    with logs(tmp_path, cluster("pgsql", attributes=HEALTHY, log=[*LOST, BACK])) as data:
        assert caught_up_us(data, "db", "node02", at(after), at(until)) == (second and at(second))


@pytest.mark.parametrize(
    ("later", "roles", "attributes", "words"),
    [
        ([], "Promoted Unpromoted", BROKEN, "is out of sync (DISCONNECT)"),
        (RESTART[:1], "Promoted Stopped", BROKEN, "is out of sync (DISCONNECT)"),
        ([BACK], "Promoted Unpromoted", HEALTHY, "was out of sync (DISCONNECT) from 00:05:00 to 00:15:00"),
        ([], "Promoted Unpromoted", HEALTHY, "was out of sync (DISCONNECT)"),
        (SWITCH, "Stopped Promoted", None, "was out of sync (DISCONNECT)"),
        (
            [BACK, data_status(1200, SYNC, "DISCONNECT")],
            "Promoted Unpromoted",
            BROKEN,
            "was out of sync (DISCONNECT) from 00:05:00 to 00:15:00",
        ),
    ],
)
def test_a_gap_is_in_the_present_tense_only_while_the_copy_is_still_behind(tmp_path, later, roles, attributes, words):
    with logs(tmp_path, cluster("pgsql", roles, attributes, [*LOST, *later])) as data:
        assert gap_clause(data, replication_gaps(data)[0]) == f"db on node02 {words}"


@pytest.mark.parametrize(("log", "label"), [(LOST, "DISCONNECT since 00:05:00"), (STARTS, "DISCONNECT")])
def test_a_state_has_a_beginning_only_if_a_line_shows_it(tmp_path, log, label):
    with logs(tmp_path, cluster("pgsql", attributes=BROKEN, log=log)) as data:
        assert copy_label(data, copy_at(data, "db", "node02")) == label


@pytest.mark.parametrize(
    ("later", "roles", "attributes", "lasts", "repaired"),
    [
        ([], "Promoted Unpromoted", BROKEN, True, None),
        (RESTART[:1], "Promoted Stopped", BROKEN, False, None),
        ([BACK], "Promoted Unpromoted", HEALTHY, False, 900),
        ([*RESTART, data_status(710, "DISCONNECT", SYNC)], "Promoted Unpromoted", HEALTHY, False, 710),
    ],
)
def test_a_stop_ends_a_gap_but_does_not_repair_the_copy(tmp_path, later, roles, attributes, lasts, repaired):
    with logs(tmp_path, cluster("pgsql", roles, attributes, [*LOST, *later])) as data:
        [gap] = replication_gaps(data)
        assert lasting_gaps(data, "db") == ([gap] if lasts else [])
        assert lasting_gaps(data, "web") == []
        assert repaired_us(data, gap) == (repaired and at(repaired))


@pytest.mark.parametrize(("third", "spares"), [(SYNC, ("node03",)), ("DISCONNECT", ()), ("CATCHUP|ASYNC", ())])
def test_only_a_replica_in_sync_is_a_spare(tmp_path, third, spares):
    attributes = {"db-data-status": f"LATEST DISCONNECT {third}"}
    with logs(tmp_path, cluster("pgsql", "Promoted Unpromoted Unpromoted", attributes)) as data:
        assert [gap.spares for gap in replication_gaps(data) if gap.copy.node == "node02"] == [spares]


def after_silence(*lines):
    """Return a cluster whose logs break off for hours after node02 has lost its primary."""
    files = cluster("pgsql", "Stopped Promoted")
    del files["crm_mon.txt"]
    switch = [result(30600, "demote", "db"), result(30602, "stop", "db"), result(30700, "promote", "db", "node02")]
    restarts = [result(30000, "probe", "db", outcome="promoted"), result(30000, "probe", "db", "node02")]
    return files | {"messages": sorted(LOST), "pacemaker.log": sorted([*restarts, *lines, *switch])}


@pytest.mark.parametrize("is_confirmed", [True, False])
def test_a_copy_that_was_stale_before_a_gap_in_the_logs_may_have_caught_up(tmp_path, is_confirmed):
    lines = [data_status(30100, "DISCONNECT", "CATCHUP|ASYNC")] if is_confirmed else []
    with logs(tmp_path, after_silence(*lines)) as data:
        copy = copy_at(data, "db", "node02", at(30500))
        assert is_unconfirmed_since_gap(data, "db", copy, at(30500)) is not is_confirmed
        assert [setback.node for setback in setbacks_of(data, "db")] == (["node02"] if is_confirmed else [])


def test_a_promotion_after_a_gap_in_the_logs_confirms_the_state_of_a_copy(tmp_path):
    with logs(tmp_path, after_silence()) as data:
        assert not is_unconfirmed_since_gap(data, "db", copy_at(data, "db", "node02", at(30700)), at(30700))


@pytest.mark.parametrize(
    ("roles", "states", "only", "refused"),
    [
        ("Stopped Unpromoted", "LATEST DISCONNECT", "node01", ["node02"]),
        ("Stopped Unpromoted", "LATEST CATCHUP|ASYNC", "node01", []),
        ("Stopped Unpromoted", f"LATEST {SYNC}", None, []),
        ("Stopped Unpromoted", "DISCONNECT DISCONNECT", None, ["node02"]),
        ("Stopped Stopped", "LATEST DISCONNECT", "node01", []),
        ("Promoted Unpromoted", "LATEST DISCONNECT", "node01", []),
        ("Stopped Unpromoted Unpromoted", f"LATEST DISCONNECT {SYNC}", None, []),
        ("Stopped Unpromoted Unpromoted", "LATEST DISCONNECT", None, ["node02"]),
    ],
)
def test_one_copy_is_the_only_current_one_if_all_others_are_behind(tmp_path, roles, states, only, refused):
    with logs(tmp_path, cluster("pgsql", roles, {"db-data-status": states})) as data:
        assert only_current_copy(data, "db") == only
        assert [copy.node for copy in refused_copies(data, "db")] == refused


@pytest.mark.parametrize(
    ("event", "is_quoted"),
    [
        (line(290, "kernel: e1000e: eth1 NIC Link is Down"), True),
        (sudo(290, "root", "/usr/sbin/iptables -A INPUT -p tcp --dport 5432 -j DROP"), True),
        (line(290, "kernel: e1000e: eth1 NIC Link is Up"), False),
        (sudo(290, "root", "/usr/sbin/iptables -L"), False),
        (line(290, "shop[5]: the link is down"), False),
        (line(100, "kernel: e1000e: eth1 NIC Link is Down"), False),
        (line(310, "kernel: e1000e: eth1 NIC Link is Down"), False),
    ],
)
def test_only_a_change_of_the_network_just_before_a_gap_is_quoted(tmp_path, event, is_quoted):
    with logs(tmp_path, cluster("pgsql", attributes=BROKEN, log=[*LOST, event])) as data:
        assert bool(network_change_before(data, copy_at(data, "db", "node02"))) is is_quoted


def test_no_change_of_the_network_is_blamed_for_a_gap_without_a_known_beginning(tmp_path):
    log = [*STARTS, line(1790, "kernel: e1000e: eth1 NIC Link is Down")]
    with logs(tmp_path, cluster("pgsql", attributes=BROKEN, log=log)) as data:
        assert network_change_before(data, copy_at(data, "db", "node02")) is None


@pytest.mark.parametrize(
    ("attributes", "state"),
    [
        ({"db-data-status": "LATEST DISCONNECT"}, CopyState.STALE),
        ({"db-last-committed": "9 7"}, CopyState.STALE),
        ({"db-load": "9 7"}, None),
    ],
)
def test_a_status_alone_shows_the_agent_by_its_attributes(tmp_path, attributes, state):
    files = {"crm_mon.txt": cluster("any", "Unpromoted Unpromoted", attributes)["crm_mon.txt"]}
    with logs(tmp_path, files) as data:
        assert ("db" in replicated_resources(data)) is bool(state)
        assert copy_at(data, "db", "node02").state is (state or CopyState.UNKNOWN)


@pytest.mark.parametrize(
    ("agent", "node", "answer", "state"),
    [
        ("pgsql", "node01", "replica streaming sync NODE02", CopyState.IN_SYNC),
        ("pgsql", "node01", "replica catchup async node02", CopyState.CATCHING_UP),
        ("pgsql", "node01", "replica streaming async backup", CopyState.UNKNOWN),
        ("pgsql", "node01", "replica startup async node02", CopyState.UNKNOWN),
        ("redis", "node02", "master_link_status up", CopyState.IN_SYNC),
        ("redis", "node02", "master_link_status down", CopyState.STALE),
        ("redis", "node02", "master_link_status down\nmaster_sync_in_progress 1", CopyState.CATCHING_UP),
    ],
)
def test_a_server_is_a_witness_even_if_the_status_shows_no_attributes(tmp_path, agent, node, answer, state):
    files = cluster(agent)
    files[f"{node}/databases.txt"] = ["# ha-report: databases", *["==> db kind", answer] * 2]
    files["crm_mon.txt"] = files["crm_mon.txt"][: files["crm_mon.txt"].index("\nNode Attributes:")]
    with logs(tmp_path, files) as data:
        assert copy_at(data, "db", "node02").state is state


def test_an_attribute_of_another_resource_says_nothing_of_a_copy(tmp_path):
    with logs(tmp_path, cluster("pgsqlms", attributes={"master-db2": "1001 -1000"})) as data:
        assert copy_at(data, "db", "node02").state is CopyState.UNKNOWN


@pytest.mark.parametrize(
    ("roles", "scores", "state"),
    [
        ("Promoted Unpromoted", "10000", CopyState.STALE),
        ("Promoted Unpromoted", "10000 8000", CopyState.IN_SYNC),
        ("Promoted Unpromoted", "", CopyState.UNKNOWN),
        ("Promoted Stopped", "10000", CopyState.UNKNOWN),
        ("Unpromoted Unpromoted", "8000", CopyState.UNKNOWN),
    ],
)
def test_a_db2_standby_without_a_score_is_stale_only_beside_a_primary_with_one(tmp_path, roles, scores, state):
    with logs(tmp_path, cluster("db2", roles, {"master-db": scores})) as data:
        assert copy_at(data, "db", "node02").state is state


@pytest.mark.parametrize(
    ("roles", "positions", "stale"),
    [
        ("Unpromoted Unpromoted", "9 7", ["node02"]),
        ("Unpromoted Unpromoted", "7 7", []),
        ("Unpromoted Unpromoted", "9 -1", []),
        ("Unpromoted Unpromoted", "9 18446744073709551615", []),
        ("Promoted Promoted", "9 7", []),
    ],
)
def test_a_galera_member_is_behind_by_its_last_commit_only_while_none_serves(tmp_path, roles, positions, stale):
    with logs(tmp_path, cluster("galera", roles, {"db-last-committed": positions})) as data:
        assert [node for node in ("node01", "node02") if copy_at(data, "db", node).counts_as_broken] == stale


@pytest.mark.parametrize(
    ("log", "roles", "attributes", "is_gap"),
    [
        ([*LOST, data_status(400, "DISCONNECT", SYNC)], "Promoted Unpromoted", HEALTHY, True),
        ([*LOST, data_status(310, "DISCONNECT", SYNC)], "Promoted Unpromoted", HEALTHY, False),
        (
            [*STARTS, data_status(21, "(null)", "DISCONNECT"), data_status(100, "DISCONNECT", SYNC)],
            "Promoted Unpromoted",
            HEALTHY,
            False,
        ),
        (
            [*STARTS, data_status(21, "(null)", "DISCONNECT"), data_status(400, "DISCONNECT", SYNC)],
            "Promoted Unpromoted",
            HEALTHY,
            True,
        ),
        (
            [*FOLLOWING, data_status(40, SYNC, "DISCONNECT"), data_status(100, "DISCONNECT", SYNC)],
            "Promoted Unpromoted",
            HEALTHY,
            True,
        ),
        ([*FOLLOWING, data_status(590, SYNC, "DISCONNECT"), *SWITCH[:2]], "Stopped Unpromoted", BROKEN, True),
    ],
)
def test_a_start_and_a_brief_lapse_are_no_gaps_unless_the_primary_ends_in_it(tmp_path, log, roles, attributes, is_gap):
    with logs(tmp_path, cluster("pgsql", roles, attributes, log)) as data:
        assert len(replication_gaps(data)) == is_gap


def test_a_gap_that_ended_with_a_stop_is_past_if_the_copy_was_in_sync_since(tmp_path):
    log = [*LOST, *RESTART, data_status(710, "DISCONNECT", SYNC), data_status(1200, SYNC, "DISCONNECT")]
    with logs(tmp_path, cluster("pgsql", attributes=BROKEN, log=log)) as data:
        assert [gap_clause(data, gap).split()[3] for gap in replication_gaps(data)] == ["was", "is"]


def test_gaps_of_several_replicas_are_in_order_of_time(tmp_path):
    third = [data_status(30, "DISCONNECT", SYNC), data_status(200, SYNC, "DISCONNECT")]
    log = [*LOST, result(10, "start", "db", "node03"), *(row.replace("on node02", "on node03") for row in third)]
    with logs(tmp_path, cluster("pgsql", "Promoted Unpromoted Unpromoted", log=log)) as data:
        assert [(gap.copy.node, gap.begin_us) for gap in replication_gaps(data)] == [
            ("node03", at(200)),
            ("node02", at(300)),
        ]


@pytest.mark.parametrize(("agent", "refused"), [("pgsqlms", ["node02"]), ("mysql", [])])
def test_only_some_agents_refuse_to_promote_a_stale_copy(tmp_path, agent, refused):
    with logs(tmp_path, cluster(agent, "Stopped Unpromoted", {"master-db": "1001 -1000", "readable": "1 0"})) as data:
        assert copy_at(data, "db", "node02").state is CopyState.STALE
        assert [copy.node for copy in refused_copies(data, "db")] == refused


@pytest.mark.parametrize(("resource", "is_stale"), [("db", True), ("other", False)])
def test_a_complaint_of_an_agent_is_about_its_own_resource(tmp_path, resource, is_stale):
    said = line(1790, f"mariadb({resource})[5]: ERROR: MariaDB Slave SQL threads currently not running.", "node02")
    with logs(tmp_path, cluster("mariadb", log=[*STARTS, said])) as data:
        assert copy_at(data, "db", "node02").counts_as_broken is is_stale


@pytest.mark.parametrize(
    ("roles", "has_second", "stale"),
    [
        ("Promoted Unpromoted", False, ["node02"]),
        ("Promoted Unpromoted Unpromoted", False, []),
        ("Promoted Unpromoted", True, []),
    ],
)
def test_a_log_without_node_counts_only_if_one_replica_can_have_written_it(tmp_path, roles, has_second, stale):
    files = cluster("redis", roles)
    files["redis.log"] = [
        f"7:S 23 Nov 2026 00:29:4{n}.100 # Error condition on socket for SYNC: refused" for n in range(5)
    ]
    files["cib.txt"] += ["primitive kv ocf:heartbeat:redis", "clone kv-clone kv meta promotable=true"] * has_second
    with logs(tmp_path, files) as data:
        assert [node.name for node in data.nodes if copy_at(data, "db", node.name).counts_as_broken] == stale

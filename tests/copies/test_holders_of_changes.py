"""A promotion is said to have lost writes, and a node to still have them, only if the order of events shows that."""

import pytest

from ha_report.copies.setbacks import SetbackKind, endangered_copies, setbacks_of
from tests.copies.lost_replica import LOST, SYNC
from tests.copies.replicated_clusters import CRASH, STARTS, cluster, data_status
from tests.support.timed_logs import at, line, logs
from tests.vendors.vendor_clusters import result

DEMOTE, STOP, PROMOTE = result(600, "demote", "db"), result(602, "stop", "db"), result(700, "promote", "db", "node02")
AWAY = [result(100, "stop", "db", "node02"), result(690, "start", "db", "node02")]


def setbacks(folder, files):
    with logs(folder, files) as data:
        return setbacks_of(data, "db")


@pytest.mark.parametrize(
    ("agent", "is_former_running", "is_setback"),
    [
        ("pgsql", False, True),
        ("pgsql", True, False),
        ("drbd", False, True),
        ("drbd", True, False),
        ("mariadb", True, True),
    ],
)
def test_a_copy_that_was_away_loses_no_writes_if_its_agent_could_compare_it(
    tmp_path, agent, is_former_running, is_setback
):
    log = [*STARTS, *AWAY, DEMOTE, *([] if is_former_running else [STOP]), PROMOTE]
    found = setbacks(
        tmp_path, cluster(agent, "Unpromoted Promoted" if is_former_running else "Stopped Promoted", log=log)
    )
    assert [(each.holders, each.since_us <= at(100)) for each in found] == [(("node01",), True)] * is_setback


def test_a_second_primary_beside_a_running_one_is_no_setback(tmp_path):
    assert setbacks(tmp_path, cluster("drbd", "Promoted Promoted", log=[*STARTS, *AWAY, PROMOTE])) == []


def test_nothing_is_concluded_from_a_takeover_beyond_a_gap_in_the_logs(tmp_path):
    later = [result(30690, "start", "db", "node02"), result(30700, "promote", "db", "node02")]
    files = cluster("redis", log=[*STARTS, AWAY[0], DEMOTE, STOP]) | {"pacemaker.log": later}
    del files["crm_mon.txt"]
    assert setbacks(tmp_path, files) == []


@pytest.mark.parametrize(("third", "holders"), [(SYNC, ("node01", "node03")), ("CATCHUP|ASYNC", ("node01",))])
def test_a_replica_holds_the_lost_writes_only_if_it_was_in_sync(tmp_path, third, holders):
    own = [result(10, "start", "db", "node03"), data_status(40, "DISCONNECT", third).replace("on node02", "on node03")]
    [setback] = setbacks(
        tmp_path, cluster("pgsql", "Stopped Promoted Unpromoted", log=[*LOST, *own, DEMOTE, STOP, PROMOTE])
    )
    assert (setback.holders, setback.since_us) == (holders, at(300))


@pytest.mark.parametrize(
    ("agent", "started", "is_endangered"),
    [("redis", "node01", False), ("redis", "node03", True), ("mariadb", "node01", True)],
)
def test_only_redis_has_replaced_its_data_once_it_has_started(tmp_path, agent, started, is_endangered):
    roles = "Unpromoted Promoted Stopped" if started == "node01" else "Stopped Promoted Unpromoted"
    log = [*STARTS, *AWAY, DEMOTE, STOP, PROMOTE, result(900, "start", "db", started)]
    with logs(tmp_path, cluster(agent, roles, log=log)) as data:
        assert endangered_copies(data) == [("db", "node01")] * is_endangered


RESTART = [result(610, "start", "db"), result(612, "promote", "db")]


@pytest.mark.parametrize(
    ("log", "is_setback"),
    [
        ([*CRASH, *RESTART], True),
        ([DEMOTE, STOP, *RESTART], False),
        ([DEMOTE, STOP, result(600, "monitor", "web", outcome="error"), *RESTART], False),
        ([DEMOTE, STOP, result(600, "monitor", "db", "node02", "error"), *RESTART], False),
        ([result(599, "monitor", "db", outcome="error"), DEMOTE, RESTART[1]], False),
    ],
)
def test_redis_goes_back_to_a_snapshot_only_if_it_crashed_and_was_restarted(tmp_path, log, is_setback):
    found = setbacks(tmp_path, cluster("redis", log=[*STARTS, *log]))
    assert [each.kind for each in found] == [SetbackKind.SNAPSHOT] * is_setback


@pytest.mark.parametrize(
    ("left", "is_first_back", "positions", "is_setback"),
    [
        (100, False, {}, True),
        (100, True, {}, False),
        (600, False, {}, False),
        (600, False, {"node01": 90, "node02": 50}, True),
        (100, False, {"node01": 50, "node02": 90}, False),
        (600, False, {"node01": 90, "node02": -1}, False),
        (600, False, {"node01": 90}, False),
    ],
)
def test_galera_loses_writes_only_by_a_bootstrap_from_a_member_that_was_behind(
    tmp_path, left, is_first_back, positions, is_setback
):
    own = ((25, "promote"), (left, "demote"), (left + 2, "stop"), (690, "start"))
    log = [*STARTS, DEMOTE, STOP, PROMOTE, *(result(second, operation, "db", "node02") for second, operation in own)]
    log += [result(680, "start", "db")] * is_first_back
    log += (
        line(691, f"pacemaker-attrd[5]: notice: Setting db-last-committed[{node}]: (unset) -> {position}")
        for node, position in positions.items()
    )
    found = setbacks(
        tmp_path, cluster("galera", "Unpromoted Promoted" if is_first_back else "Stopped Promoted", log=log)
    )
    assert [(each.kind, each.holders) for each in found] == [(SetbackKind.BOOTSTRAP, ("node01",))] * is_setback

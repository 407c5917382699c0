"""What is said of copies follows the times and nodes of the events, and lists them in the same order in every run."""

import pytest

from ha_report.copies.hana_replication import hana_databases, sites_at
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.setbacks import SetbackKind, setbacks_of
from ha_report.copies.waiting_commits import waiting_commits
from tests.copies.lost_replica import LOST
from tests.copies.replicated_clusters import CRASH, STARTS, cluster
from tests.support.timed_logs import at, line, logs
from tests.vendors.vendor_clusters import result


def test_replicated_resources_are_listed_by_name(tmp_path):
    files, names = cluster("redis"), ["web", "auth", "queue", "cache", "mail", "jobs", "stock"]
    for name in names:
        files["cib.txt"] += [f"primitive {name} ocf:heartbeat:redis", f"clone {name}-clone {name} meta promotable=true"]
    with logs(tmp_path, files) as data:
        assert list(replicated_resources(data)) == sorted(["db", *names])


def test_the_replicas_that_are_ahead_of_a_restarted_redis_are_listed_by_name(tmp_path):
    replicas = tuple(f"node0{number}" for number in range(2, 9))
    log = [result(10, "start", "db"), result(20, "promote", "db"), *CRASH]
    log += [result(610, "start", "db"), result(612, "promote", "db")]
    log += (result(10, "start", "db", node) for node in replicas)
    files = cluster("redis", "Promoted" + " Unpromoted" * len(replicas), log=log)
    for node in replicas:
        files[f"{node}/redis.log"] = [line(30, "redis-server[7]: MASTER <-> REPLICA sync: Finished with success", node)]
    with logs(tmp_path, files) as data:
        [setback] = setbacks_of(data, "db")
    assert (setback.kind, setback.holders) == (SetbackKind.SNAPSHOT, replicas)


def test_the_sync_states_of_a_hana_site_follow_each_other_as_they_were_logged(tmp_path):
    changes = dict(zip(range(100, 900, 100), ["SFAIL", "SOK"] * 4, strict=True))
    log = [
        line(second, f"pacemaker-attrd[5]: notice: Setting hana_ha1_sync_state[node02]: (unset) -> {state}")
        for second, state in changes.items()
    ]
    attributes = {"hana_ha1_roles": "4:P:master1::worker: 4:S:master1::worker:", "hana_ha1_sync_state": "PRIM SOK"}
    with logs(tmp_path, cluster("SAPHana", attributes=attributes, log=log, parameters="SID=HA1")) as data:
        [database] = hana_databases(data)
        sites = [site for second in changes for site in sites_at(data, database, at(second + 1))]
    assert [site.sync.text for site in sites if site.node == "node02"] == list(changes.values())


@pytest.mark.parametrize(("stopped", "is_setback"), [(300, True), (500, False)])
def test_a_replica_missed_writes_only_if_it_stopped_while_the_primary_certainly_served(tmp_path, stopped, is_setback):
    """The primary may have been dead for a whole interval when its monitor failed."""
    away = [result(stopped, "stop", "db", "node02"), result(690, "start", "db", "node02")]
    files = cluster("mariadb", "Stopped Promoted", log=[*STARTS, *away, *CRASH, result(700, "promote", "db", "node02")])
    files["cib.txt"] = [row.replace("interval=10", "interval=200") for row in files["cib.txt"]]
    with logs(tmp_path, files) as data:
        assert [setback.holders for setback in setbacks_of(data, "db")] == [("node01",)] * is_setback


@pytest.mark.parametrize(("stopped", "has_waited"), [("node02", False), ("node03", True)])
def test_only_an_orderly_stop_of_the_synchronous_standby_itself_spares_commits_the_wait(tmp_path, stopped, has_waited):
    log = [*LOST, result(10, "start", "db", "node03"), result(295, "stop", "db", stopped)]
    roles = "Promoted Stopped Unpromoted" if stopped == "node02" else "Promoted Unpromoted Stopped"
    files = cluster("pgsql", roles, log=log)
    files["cib.txt"] = [row.replace("interval=10", "interval=10 role=Promoted") for row in files["cib.txt"]]
    with logs(tmp_path, files) as data:
        waits = [(lapse.node, lapse.end.earliest_us) for lapse in waiting_commits(data)]
    assert waits == [("node01", at(300))] * has_waited


def test_a_status_that_does_not_name_the_node_of_the_primary_hides_no_lost_writes(tmp_path):
    switch = [result(600, "demote", "db"), result(602, "stop", "db"), result(700, "promote", "db", "node02")]
    files = cluster("pgsql", "Stopped Promoted", log=[*LOST, *switch])
    unnamed = "db\t(ocf:heartbeat:pgsql):\t Promoted"
    files["crm_mon.txt"] = [row.replace("Promoted: [ node02 ]", unnamed) for row in files["crm_mon.txt"]]
    with logs(tmp_path, files) as data:
        assert [(setback.node, setback.holders) for setback in setbacks_of(data, "db")] == [("node02", ("node01",))]

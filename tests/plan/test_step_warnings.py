"""A step says what it leads to, also where no command shows that: by hand, to a failed instance, or to the data."""

import re

import pytest

from ha_report.diagnosis.advice import start_cluster
from ha_report.knowledge.row_steps import RowStep
from ha_report.plan.outcomes import with_outcomes
from ha_report.results.step import Step
from reports.findings.remedy_steps import EFFECTS, numbered
from tests.audit.clusters import bundle, cib, running, service
from tests.copies.replicated_clusters import CRASH, STARTS, cluster, data_status, output
from tests.placement.cibs import OFFLINE, ONLINE, history, operation, state
from tests.support.all_cases import FIELD, OWN, each_case
from tests.support.cluster_data import data_of
from tests.support.outputs import printed, unwrapped
from tests.vendors.vendor_clusters import result

ORDERS_CHANGE = re.compile(
    r"(?:^|[.:] |^On [^,.]+, |, (?:and|or) )"
    r"(?i:add|correct|copy|create|delete|disable|end|fix|free|give|install|kill|raise|remove|repair|replace|restore|set"
    r"|start|stop|undo) (?!DEVICE|the logs|it time)"  # these change nothing on a node
)


def mislabelled(plan):
    """Return the sentences that order a change, although their only label is "reads only"."""
    choices = (choice for step in numbered(plan) for choice in step.choices)
    harmless = (each for each in choices if {command.effect_label for command in each.commands} == {EFFECTS["reads"]})
    return [choice.sentence for choice in harmless if ORDERS_CHANGE.search(choice.sentence)]


@each_case([*OWN, *FIELD])
@pytest.mark.long
def test_no_step_that_orders_a_change_is_said_to_read_only(case):
    assert case.data is None or mislabelled(case.report.answer.plan) == []


@pytest.mark.parametrize(
    ("sentence", "is_change"),
    [
        ("On {node}, stop the process that has the port. This shows the process:", True),
        ("Check which disk failed, and repair or replace it:", True),
        ("Check the cable, switch port and VLAN:", False),
        ("Make sure that the nodes can reach each other:", False),
        ("Do not delete the lock. Check who holds it:", False),
    ],
)
def test_the_sentence_of_a_symptom_tells_whether_its_step_changes_something(sentence, is_change):
    assert RowStep(sentence).asks_for_change is is_change


@pytest.mark.parametrize("rc", [1, 0])
def test_the_end_of_a_maintenance_warns_that_a_failed_instance_will_be_stopped(tmp_path, rc):
    monitor = operation("app", "monitor", rc=rc, call=2, interval=10000)
    states = [state("node01", ONLINE, history("app", operation("app", "start"), monitor))]
    text = cib(service() + service("db"), states=states, maintenance_mode="true")
    screen = unwrapped(printed("why", bundle(tmp_path, text), "db"))
    assert "maintenance" in screen
    assert ("will stop what is left of app on node01" in screen) is bool(rc)


@pytest.mark.parametrize(("score", "moves"), [(50, False), (500, True)])
def test_the_start_of_a_node_says_whether_a_service_moves_back(tmp_path, score, moves):
    home = f'<rsc_location id="home" rsc="app" node="node02" score="{score}"/>'
    bundle(tmp_path, cib(constraints=home, states=[running("app", "st"), state("node02", OFFLINE)]))
    with data_of(tmp_path) as data:
        [start] = with_outcomes(data, (Step.run("Start it:", start_cluster(data).on("node02")),))
    assert ("no service moves back" in start.outcome.sentence) is not moves
    assert {command.effect for command in start.commands} == {"interrupts" if moves else "changes"}


@pytest.mark.parametrize(
    ("mode", "end", "is_warned"), [("ASYNC", CRASH, True), ("SYNC", CRASH, False), ("ASYNC", CRASH[1:], False)]
)
def test_a_takeover_after_a_failure_says_that_an_asynchronous_replica_may_lack_writes(tmp_path, mode, end, is_warned):
    log = [*STARTS, data_status(30, "DISCONNECT", f"STREAMING|{mode}"), *end, result(606, "promote", "db", "node02")]
    files = cluster("pgsql", "Stopped Promoted", {"db-data-status": "DISCONNECT LATEST"}, log)
    text = output(tmp_path, files, "show", "--all")
    assert ("asynchronous replica, so the last writes on node01 may be lost" in text) is is_warned


@pytest.mark.parametrize("mode", ["ASYNC", "SYNC"])
def test_the_fencing_of_a_primary_warns_that_an_asynchronous_replica_may_lack_writes(tmp_path, mode):
    files = cluster("pgsql", "OFFLINE Unpromoted", {"db-data-status": f"LATEST STREAMING|{mode}"}, STARTS)
    files["crm_mon.txt"] = [row.replace("node01: OFFLINE", "node01: UNCLEAN (offline)") for row in files["crm_mon.txt"]]
    text = output(tmp_path, files, "show", "--all")
    assert "stonith_admin --confirm node01" in text
    assert ("asynchronously, so the last writes on node01 may be lost" in text) is (mode == "ASYNC")


def drbd(protocol):
    files = cluster("drbd", "OFFLINE Unpromoted", log=STARTS, parameters="drbd_resource=r0")
    files["cib.txt"] = [row.replace("heartbeat", "linbit") for row in files["cib.txt"]]
    return files | {"drbd.conf": ["resource r0 {", f"  net {{ protocol {protocol}; }}", "}"]}


def hana(mode):
    attributes = {"hana_ha1_sync_state": "PRIM SOK", "hana_ha1_srmode": f"{mode} {mode}"}
    return cluster("SAPHana", "OFFLINE Unpromoted", attributes, STARTS, parameters="SID=HA1 InstanceNumber=03")


@pytest.mark.parametrize(
    ("files", "is_warned"),
    [
        (cluster("redis", "OFFLINE Unpromoted", log=STARTS), True),
        (drbd("A"), True),
        (drbd("C"), False),
        (hana("async"), True),
        (hana("syncmem"), False),
    ],
    ids=["Redis", "DRBD protocol A", "DRBD protocol C", "HANA async", "HANA syncmem"],
)
def test_the_warning_of_lost_writes_follows_the_mode_of_each_kind_of_replication(tmp_path, files, is_warned):
    status = [row.replace("node01: OFFLINE", "node01: UNCLEAN (offline)") for row in files["crm_mon.txt"]]
    text = output(tmp_path, files | {"crm_mon.txt": status}, "show", "--all")
    assert "stonith_admin --confirm node01" in text
    assert ("asynchronously, so the last writes on node01 may be lost" in text) is is_warned

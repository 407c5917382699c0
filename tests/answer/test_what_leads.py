"""What is wrong now leads, while the records of an incident keep its first fault."""

import json
from datetime import timedelta

import pytest

from ha_report.history.operations.folded_failures import failures
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.choice import chosen_incident
from reports.exports import verdict_json
from tests.incidents.pacemaker_lines import idle, result, said
from tests.incidents.small_cluster import cluster, fenced, lost, recovery
from tests.support.all_cases import Diagnosed
from tests.support.outputs import form_row, postmortem, printed, screen
from tests.support.timed_logs import MIDNIGHT, line, logs

pytestmark = pytest.mark.bulk


def failed_start(second, name, reason, node="blue"):
    return [result(second, "start", f"error ({reason})", name, node), result(second + 1, "stop", name=name, node=node)]


RED_IS_SEEN = [said(second, "State transition S_PENDING -> S_NOT_DC", node="red") for second in (0, 900)]
REPAIRED_DISK = [
    idle(500),
    result(598, "stop"),
    result(599, "stop", name="disk"),
    *RED_IS_SEEN,
    *failed_start(600, "disk", "the label is wrong"),
    result(700, "start", name="disk"),
]
BROKEN_SHOP = [
    *failed_start(702, "shop", "the licence has expired"),
    *failed_start(705, "shop", "the licence has expired", "red"),
]


def test_what_keeps_a_service_down_leads_and_the_records_keep_the_first_fault(tmp_path):
    with cluster(tmp_path, *REPAIRED_DISK, *BROKEN_SHOP) as data:
        case = Diagnosed(tmp_path, data)
        report, verdict = case.report, json.loads(verdict_json.render(case.report))
    assert report.headline.finding.resource == verdict["keeps_down"]["resource"] == "shop"
    assert "How it began: disk could not start" in screen(case)
    assert report.findings[0].resource == "shop"
    assert report.findings[report.main_incident.finding].resource == verdict["cause"]["resource"] == "disk"
    for text in (verdict["headline"], report.main_incident.title):
        assert text.startswith("disk could not start")
    assert case.report.main_incident.cause in form_row(postmortem(case), "Cause")
    assert "Also blocking: shop could not start" in report.main_incident.title


CLEAN_UP = said(620, "Removing resource mail from executor for 7")
BRIEF_RUN = [result(622, "start", name="mail"), result(638, "stop", name="mail")]


@pytest.mark.parametrize(
    ("between", "reason", "counts"),
    [
        ([CLEAN_UP], "the licence has expired", [1, 1]),
        ([CLEAN_UP, *BRIEF_RUN], "the label is wrong", [1, 1]),
        ([CLEAN_UP], "the label is wrong", [2]),
    ],
    ids=["another error", "it ran", "in vain"],
)
def test_a_start_that_fails_after_a_repair_has_its_own_cause(tmp_path, between, reason, counts):
    log = [result(598, "stop", name="mail"), *failed_start(600, "mail", "the label is wrong"), *between]
    log += [idle(500), result(1, "probe", "not running", "mail", "red"), *RED_IS_SEEN]
    with cluster(tmp_path, *log, *failed_start(640, "mail", reason)) as data:
        assert [failure.count for failure in failures(data)] == counts
        assert reason in Diagnosed(tmp_path, data).report.headline.sentence


def test_a_fault_after_which_the_service_ran_again_is_not_how_its_outage_began(tmp_path):
    relapse = [line for node in ("blue", "red") for line in failed_start(708, "shop", "the licence has expired", node)]
    with cluster(tmp_path, *REPAIRED_DISK, result(701, "start"), result(706, "stop"), *relapse) as data:
        assert [incident.troubles[0].resource for incident in incidents_of(data)] == ["disk", "shop"]
        assert "disk could not start" not in screen(Diagnosed(tmp_path, data))


def test_once_the_service_is_back_the_first_fault_leads(tmp_path):
    with cluster(tmp_path, *REPAIRED_DISK, *BROKEN_SHOP, result(800, "start")) as data:
        answer = Diagnosed(tmp_path, data).report.answer
    assert (answer.headline.finding.resource, answer.keeps_down) == ("disk", None)


@pytest.mark.parametrize("name", ["shop", "disk"])
def test_after_a_repaired_start_a_failed_monitor_is_a_new_incident(tmp_path, name):
    with cluster(tmp_path, *REPAIRED_DISK, result(701, "start"), *recovery(730, name)) as data:
        assert len(incidents_of(data)) == 2


@pytest.mark.parametrize(("time", "number"), [("00:10:05", 1), ("00:10:19", 2), ("00:05", 1)])
def test_a_time_chooses_the_covering_incident_that_begins_nearest(tmp_path, time, number):
    with cluster(tmp_path, *recovery(600, "shop")[:2], *recovery(618, "mail")[:2], idle(900)) as data:
        assert chosen_incident(data, time).number == number


@pytest.mark.parametrize("is_fenced", [True, False])
@pytest.mark.parametrize("others", [[], [result(5, "start", name="far", node="red")]], ids=["idle", "never seen again"])
def test_losses_with_a_return_between_them_are_separate_and_the_latest_leads(tmp_path, is_fenced, others):
    log = list(others)
    for second in (600, 800):
        log += [*lost(second, "red", "blue"), said(second + 20, "Node red state is now member"), idle(second + 25)]
        log += [fenced(second + 5, "red", "blue")] * is_fenced
    with cluster(tmp_path, *log, settings=["primitive far ocf:heartbeat:Dummy"] * len(others)) as data:
        report = Diagnosed(tmp_path, data).report
    assert (report.incident_count, report.answer.incident) == (2, 2)


@pytest.mark.parametrize(
    ("meta", "demoted", "words"),
    [
        ("", 700, "db was promoted on both blue and red"),
        ("", None, "db is promoted on both blue and red"),
        ("", 590, None),
        (" meta master-max=2", 700, None),
    ],
)
def test_two_promoted_instances_are_told_whatever_the_report_is_about(tmp_path, meta, demoted, words):
    log = [result(1, "start", name="db", node=node) for node in ("blue", "red")]
    log += [result(2, "promote", name="db"), result(600, "promote", name="db", node="red"), *recovery(900)]
    log += [result(demoted, "demote", name="db")] if demoted else []
    with cluster(tmp_path, *log, settings=["primitive db ocf:pacemaker:Stateful", f"ms ms_db db{meta}"]) as data:
        for text in (screen(Diagnosed(tmp_path, data)), printed("list", tmp_path)):
            assert words in text if words else "promoted on both" not in text


def status_of(node, other, quorum, where):
    return [
        "Cluster Summary:",
        f"  * Current DC: {node} (version 2.1.5) - partition {quorum} quorum",
        f"  * Last updated: {MIDNIGHT + timedelta(seconds=1000):%a %b %d %T %Y}",
        "Node List:",
        f"  * Online: [ {node} ]",
        f"  * OFFLINE: [ {other} ]",
        "Full List of Resources:",
        f"  * shop\t(ocf:heartbeat:Dummy):\t {where}",
    ]


@pytest.mark.parametrize(
    ("started", "on_red", "is_split"), [(992, "Stopped", False), (900, "Stopped", True), (992, "Started red", True)]
)
def test_a_node_that_has_just_started_is_no_second_cluster_until_it_acts(tmp_path, started, on_red, is_split):
    files = {
        "blue/crm_mon.txt": status_of("blue", "red", "with", "Started blue"),
        "red/crm_mon.txt": status_of("red", "blue", "WITHOUT", on_red),
        "red/messages": [line(started, "corosync[5]: [MAIN  ] Corosync Cluster Engine 3.1.8 starting up", "red")],
    }
    with logs(tmp_path, files) as data:
        assert Diagnosed(tmp_path, data).report.state.members.is_split is is_split

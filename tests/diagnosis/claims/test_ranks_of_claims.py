"""Claims that still matter at the end of the files, although their node or their resource had come back."""

from datetime import timedelta

import pytest

from ha_report.diagnosis.claims.ranking import OutageRelevance, Urgency, ranks_of
from ha_report.diagnosis.engine import rules
from ha_report.facts.of_failures import failure_ids
from ha_report.history.operations.folded_failures import failures
from ha_report.incidents.all_incidents import incidents_of
from ha_report.results.finding import Claim, ClaimLinks, Finding, Topic
from tests.incidents.pacemaker_lines import idle, result
from tests.incidents.small_cluster import recovery
from tests.support.timed_logs import CONTROLLER, MIDNIGHT, line, logs, started

STOPPED = ["Online: [ node01 node02 ]", "", "Full List of Resources:", "  * shop\t(ocf:heartbeat:Dummy):\t Stopped"]
KEEPS_SHOP_DOWN = Claim(outages=("shop",))


def rank_of(data, finding):
    return ranks_of(data, {0: finding}, {rule.id: rule for rule in rules()})[0]


@pytest.mark.parametrize(("has_failed_to_start", "is_over"), [(True, True), (False, False)])
def test_a_loss_ends_with_the_node_s_return_only_if_a_failed_start_explains_what_is_still_down(
    tmp_path, has_failed_to_start, is_over
):
    log = {"messages": started(100, result="error")} if has_failed_to_start else {}
    loss = Finding("node-lost", node="node02", claim=Claim(Topic.LOST_NODE, resources=("shop",)))
    with logs(tmp_path, {"crm_mon.txt": STOPPED} | log) as data:
        assert (rank_of(data, loss).outage is OutageRelevance.OVER) is is_over


@pytest.fixture
def stopped_again(tmp_path):
    """Cluster data in which shop was started, and then stopped by the shutdown of its node."""
    log = [
        *started(100),
        line(200, "pacemaker-schedulerd[9]:  notice: Scheduling shutdown of node node01"),
        line(
            200, "pacemaker-schedulerd[9]:  notice: Actions: Stop       shop     ( node01 )  due to node availability"
        ),
        line(201, f"{CONTROLLER} Result of stop operation for shop on node01: ok"),
    ]
    with logs(tmp_path, {"messages": log, "crm_mon.txt": STOPPED}) as data:
        yield data


@pytest.mark.parametrize(
    ("topic", "outages", "is_over"),
    [(Topic.FAULT, ("shop",), True), (Topic.HELD_BACK, (), True), (Topic.HELD_BACK, ("shop",), False)],
)
def test_a_later_run_ends_a_claim_unless_that_holds_the_resource_back_now(stopped_again, topic, outages, is_over):
    finding = Finding("start-refused", resource="shop", time=MIDNIGHT, claim=Claim(topic, outages=outages))
    assert (rank_of(stopped_again, finding).outage is OutageRelevance.OVER) is is_over


def test_an_error_lasts_while_what_it_stopped_is_down(stopped_again):
    finding = Finding("start-failed", resource="shop", time=MIDNIGHT + timedelta(seconds=100))
    assert rank_of(stopped_again, finding).urgency is Urgency.ERROR_IS_OVER
    assert rank_of(stopped_again, finding._replace(claim=KEEPS_SHOP_DOWN)).urgency is Urgency.ERROR_LASTS


def test_an_error_from_before_the_logs_is_outdated_unless_it_keeps_a_resource_down(stopped_again):
    old = Finding("disk-full", time=MIDNIGHT - timedelta(days=30))
    assert rank_of(stopped_again, old).urgency is Urgency.OUTDATED
    assert rank_of(stopped_again, old._replace(claim=KEEPS_SHOP_DOWN)).urgency is Urgency.ERROR_LASTS


def test_a_clean_up_lets_a_resource_try_again_but_does_not_repair_a_fencing(tmp_path):
    erased = line(200, "pacemaker-controld[90]:  info: Removing resource shop from executor for tengine")
    with logs(tmp_path, {"messages": [*started(100, result="error"), erased], "crm_mon.txt": STOPPED}) as data:
        claim = KEEPS_SHOP_DOWN._replace(failures=failure_ids(data, failures(data)))
        of_resource, of_fencing = Finding("start-failed", resource="shop"), Finding("fencing-failed")
        assert rank_of(data, of_resource._replace(claim=claim)).outage is OutageRelevance.MAY_KEEP_ONE_DOWN
        assert rank_of(data, of_fencing._replace(claim=claim)).outage is OutageRelevance.KEEPS_ONE_DOWN


def test_a_fault_that_keeps_one_service_down_is_not_past_because_another_recovered_from_it(tmp_path):
    log = [*recovery(600, "shop")[:2], *recovery(3000, "mail"), *recovery(6000, "web")[:2]]
    running = [result(0, "start", name=name) for name in ("shop", "mail", "web")]
    roles = {"shop": "Stopped", "mail": "Started blue", "web": "Stopped"}
    status = ["Online: [ blue ]", "Full List of Resources:"]
    status += [f"  * {name}\t(ocf:heartbeat:Dummy):\t {role}" for name, role in roles.items()]
    configuration = ["node 1: blue", *(f"primitive {name} ocf:heartbeat:Dummy" for name in roles)]
    files = {"messages": [*running, *log, idle(7000)], "crm_mon.txt": status, "crm_configure.txt": configuration}
    with logs(tmp_path, files) as data:
        assert [incident.lasts for incident in incidents_of(data)] == [True, False, True]
        full_disk = Finding("disk-full", claim=KEEPS_SHOP_DOWN._replace(links=ClaimLinks(incidents=(1, 2))))
        assert rank_of(data, full_disk).outage is OutageRelevance.KEEPS_ONE_DOWN


@pytest.mark.parametrize(("also_affected", "is_over"), [((), True), (("web",), False)])
def test_in_a_failure_list_a_resource_that_runs_does_not_end_a_fault_that_stopped_another(
    tmp_path, also_affected, is_over
):
    failure_list = [
        "Failed Resource Actions:",
        "  * db_monitor_10000 on node01 'promoted' (8): call=9, status='complete'",
        "  * web_start_0 on node01 'error' (1): call=12, status='complete'",
    ]
    finding = Finding("monitor-failed", resource="db", node="node01", claim=Claim(resources=also_affected))
    with logs(tmp_path, {"status.txt": failure_list}) as data:
        assert (rank_of(data, finding).outage is OutageRelevance.OVER) is is_over

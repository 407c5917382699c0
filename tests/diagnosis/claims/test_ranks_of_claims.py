"""Claims that still matter at the end of the files, although their node or their resource had come back."""

from datetime import timedelta

import pytest

from ha_report.diagnosis.claims.ranking import OutageRelevance, Urgency, ranks_of
from ha_report.diagnosis.engine import rules
from ha_report.facts.of_failures import failure_ids
from ha_report.history.operations.folded_failures import failures
from ha_report.results.finding import Claim, Finding, Topic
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

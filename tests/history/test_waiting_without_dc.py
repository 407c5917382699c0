"""A node that waits for all members has no quorum, although its status says nothing of that until there is a DC."""

import pytest

from ha_report.history.nodes.partitions import is_blocked_by_lost_quorum
from ha_report.incidents.account.link_conditions import CONDITIONS
from tests.support.cluster_data import data_of, errors, findings_of
from tests.support.edited_bundles import append_to, unpacked_bundle
from tests.support.outputs import printed, unwrapped


@pytest.fixture
def bundle(tmp_path):
    return unpacked_bundle("machines/sbd-disk-lost", tmp_path)


def is_blocked(bundle):
    with data_of(bundle) as data:
        return is_blocked_by_lost_quorum(data)


def test_the_wait_for_a_stopped_node_is_the_cause_and_no_service_is_left_out(bundle):
    state, _, rest = unwrapped(printed("show", bundle)).partition("the cluster is waiting until it has seen node2")
    assert "g-db and fs-nfs" in state
    assert "sbd had lost its disk" in rest
    assert "Start the cluster on node2" in rest
    assert "cause not known" not in rest
    assert "To get the spare back" not in rest


def test_the_cluster_is_not_called_blocked_if_the_other_node_may_be_running(bundle):
    (bundle / "node2/crm_mon.txt").unlink()
    assert not is_blocked(bundle)


def test_a_wait_that_has_ended_blocks_nothing(bundle):
    append_to(
        bundle / "node1/journal.log",
        "2026-12-26T18:11:25.000000+0000 node1 pacemaker-controld[338]:  notice: Quorum acquired",
    )
    assert not is_blocked(bundle)


def test_only_the_reset_of_the_waiting_node_is_the_cause_of_the_wait(bundle):
    with data_of(bundle) as data:
        wait, reset = errors(findings_of(data))
        assert wait.links.caused_by == reset.number
        assert not CONDITIONS["left_its_node_waiting"](data, reset._replace(node="node2"), wait)

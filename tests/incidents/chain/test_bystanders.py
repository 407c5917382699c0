"""What people did near an incident is neither its trigger nor its repair, unless it could have had that effect."""

import pytest

from tests.incidents.pacemaker_lines import said
from tests.reports.postmortem.shop_cluster import (
    bundle,
    failed_restart,
    operation,
    postmortem,
    power_loss,
    sudo,
)
from tests.support.outputs import form_row

CLEANED_UP = said(1060, "Removing resource shop from executor for crm_resource on node01", node="node01")


@pytest.mark.parametrize(
    ("command", "is_blamed"),
    [("systemctl start pacemaker", False), ("service corosync start", False), ("systemctl start firewalld", True)],
)
def test_starting_the_cluster_is_not_blamed_for_the_loss_of_a_node(tmp_path, command, is_blamed):
    folder = bundle(tmp_path, sudo(999, command, "node01"), *power_loss(1000), *operation(1007, "start", "node02"))
    assert ("just before" in form_row(postmortem(folder), "Cause")) == is_blamed


@pytest.mark.parametrize(("back", "is_repair"), [(1010, False), (1061, True)])
def test_a_cleanup_after_the_cluster_has_restarted_the_service_is_no_repair(tmp_path, back, is_repair):
    failure = operation(1000, "monitor", "node01", "not running")[1], *operation(1002, "stop", "node01")
    text = postmortem(bundle(tmp_path, *failure, CLEANED_UP, *operation(back, "start", "node01")))
    assert "cleaned up" in text
    assert ("cleaned up" in form_row(text, "Repair")) == is_repair


@pytest.mark.parametrize("is_back", [False, True])
def test_a_cleanup_after_which_the_service_stays_down_is_no_repair(tmp_path, is_back):
    start = operation(1061, "start", "node01") if is_back else ()
    text = postmortem(bundle(tmp_path, *failed_restart(1000), CLEANED_UP, *start))
    assert "cleaned up" in text
    assert ("cleaned up" in form_row(text, "Repair")) == is_back

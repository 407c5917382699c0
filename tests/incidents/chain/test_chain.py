"""An incident's chain has what set it off, the fault, and what made it last."""

import pytest

from ha_report import demo
from ha_report.incidents.chain.model import ChainRole
from tests.reports.postmortem.shop_cluster import (
    CONFIGURATION,
    bundle,
    chain_in,
    failed_restart,
    logged,
    operation,
    power_loss,
    sudo,
    title,
)
from tests.support.outputs import printed, unwrapped, wide_list
from tests.support.timed_logs import line

WITH_DEVICE = [*CONFIGURATION, "primitive switch stonith:fence_apc"]
DEVICE_FAILED = operation(990, "monitor", "node02", "error", resource="switch")[1]
NOT_FENCED = logged(1004, "Peer node01 was not terminated (reboot) by node02 on behalf of pacemaker-controld.9: Error")
FENCED = logged(1195, "Peer node01 was terminated (reboot) by node02 on behalf of pacemaker-controld.9: OK")


def test_the_sample_has_the_change_the_standby_and_the_failed_start():
    change, standby, fault = chain_in(demo.path("outage")).links
    assert [change.role, standby.role, fault.role] == [ChainRole.TRIGGER, ChainRole.TRIGGER, ChainRole.FAULT]
    assert "/var/lib/shop" in change.text
    assert standby.text == "oncall put node01 in standby, which sent g_shop to node02"
    assert (change.sources != standby.sources, fault.confidence) == (True, "certain")
    assert any("Permission denied" in line.text for line in fault.proof)


def test_a_command_that_only_its_time_connects_with_a_crash_is_no_link(tmp_path):
    log = sudo(995, "pcs resource ban wiki node01"), *power_loss(1000), *operation(1007, "start", "node02")
    assert chain_in(bundle(tmp_path, *log)).of_role(ChainRole.TRIGGER) == []


def test_a_lost_node_is_the_fault_although_a_fence_device_failed_first(tmp_path):
    log = DEVICE_FAILED, *power_loss(1000)[:2], NOT_FENCED, FENCED, *operation(1200, "start", "node02")
    folder = bundle(tmp_path, *log, configuration=WITH_DEVICE)
    chain = chain_in(folder)
    assert chain.lost_node == "node01"
    assert any("fencing of node01" in link.text for link in chain.of_role(ChainRole.OBSTACLE))
    assert "Then: The fence device" not in unwrapped(printed("show", folder))


def test_a_fence_device_is_the_fault_if_nothing_else_fails(tmp_path):
    assert "switch" in chain_in(bundle(tmp_path, DEVICE_FAILED, configuration=WITH_DEVICE)).fault.text


def test_the_list_gives_each_further_link_a_line_of_its_own(tmp_path):
    log = sudo(500, "pcs node standby node02"), *power_loss(1000), sudo(1198, "pcs node unstandby node02")
    lines = wide_list(bundle(tmp_path, *log, *operation(1200, "start", "node02"))).splitlines()
    assert "Why it lasted: node02 was still in standby" in map(str.strip, lines)


@pytest.mark.parametrize(
    ("words", "is_in_title"), [("licence has expired", True), ("licence has expired; " * 5, False)]
)
def test_a_title_quotes_the_program_only_if_that_fits(tmp_path, words, is_in_title):
    text = title(bundle(tmp_path, line(1002, f"shop[4]: ERROR: {words}"), *failed_restart(1000)))
    assert "start on node01" in text
    assert ("licence" in text) is is_in_title


def test_a_title_names_one_of_many_services(tmp_path):
    names = ("wiki", "mail", "billing")
    configuration = [*CONFIGURATION, *(f"primitive {name} ocf:heartbeat:Dummy" for name in names)]
    log = [*operation(10, "start", "node01", resource=name) for name in names]
    log += [*operation(1200, "start", "node02", resource=name) for name in ("shop", *names)]
    seen = line(995, "corosync[3]:  [TOTEM ] Token has not been received in 2250 ms", "node02")
    lost = line(996, "corosync[3]:  [TOTEM ] A processor failed, forming new configuration.", "node02")
    text = title(bundle(tmp_path, *log, seen, lost, *power_loss(1000), configuration=configuration))
    assert " and other services down" in text
    assert "node01" in text


def test_a_long_command_gives_way_to_the_name_of_the_file_that_it_changed(tmp_path):
    edit = "install -m 640 /var/tmp/deployments/2026-11-23/release-candidate/shop.conf /etc/shop.conf"
    repair = sudo(1190, "vi /etc/shop.conf", "node01"), sudo(1198, "pcs resource cleanup shop")
    log = sudo(990, edit, "node01"), *failed_restart(1000), *repair, *operation(1200, "start", "node01")
    assert title(bundle(tmp_path, *log)).endswith("after /etc/shop.conf was changed")

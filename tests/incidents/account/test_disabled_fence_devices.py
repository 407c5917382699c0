"""The edit that disabled a fence device is the origin of a failed fencing only if it left the node without a device."""

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.incidents.account.circumstances import HindranceKind
from tests.support.cluster_data import data_of
from tests.support.excerpts import line, lost, scheduler, start
from tests.support.outputs_agree import full_report

CONFIGURATION = """\
node 1: red
node 2: blue
primitive web ocf:heartbeat:Dummy op monitor interval=10s
primitive fence-red stonith:fence_ipmilan params pcmk_host_list=red
primitive fence-blue stonith:fence_ipmilan params pcmk_host_list=blue
"""
REFUSAL = "error: Operation 'reboot' targeting blue by red for pacemaker-controld.8@red: No such device"


def disabling(second, device):
    path = f"/cib/configuration/resources/primitive[@id='{device}']/meta_attributes[@id='{device}-meta_attributes']"
    pair = f'<nvpair id="{device}-meta_attributes-target-role" name="target-role" value="Stopped"/>'
    texts = "Diff: --- 0.5.0 2", "Diff: +++ 0.6.0 (null)", "+  /cib:  @epoch=6", f"++ {path}:  {pair}"
    return "".join(line(second, "red", "pacemaker-based", f"info: {text}") for text in texts)


@pytest.mark.parametrize(("device", "is_origin"), [("fence-blue", True), ("fence-red", False)])
def test_only_the_device_of_the_lost_node_counts(tmp_path, device, is_origin):
    log = start(1, node="blue") + disabling(100, device) + lost(900, "blue")
    log += scheduler(901, "Scheduling Node blue for STONITH") + line(902, "red", "pacemaker-fenced", REFUSAL)
    (tmp_path / "messages").write_text(log)
    (tmp_path / "crm.txt").write_text(CONFIGURATION)
    with data_of(tmp_path) as data:
        [hindrance] = full_report(data, findings_of(data)).incidents[-1].circumstances.hindrances
    assert hindrance.kind is HindranceKind.FAILED_FENCING
    assert (hindrance.origin is not None) is is_origin

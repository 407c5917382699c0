"""A later log outdates the settings of a status, in the facts and in the last state alike."""

import pytest

from ha_report.common.times import SECOND
from ha_report.facts.model import FactKind
from ha_report.history.final_status import members_of
from ha_report.history.settings.folds import periods_of
from ha_report.history.settings.model import Kind, SettingKey
from ha_report.incidents.present_state import present_state
from tests.support.scheduler_inputs import BEGIN_S, node, primitive, scheduler_input, write_inputs
from tests.support.timed_logs import CONTROLLER, at, line, logs, started

SCHEDULER = "pacemaker-schedulerd[91]:  warning:"
STATUS = [
    "Current DC: node01 (version 2.1.5-a3f44794f94) - partition with quorum",
    "Last updated: Mon Nov 23 00:01:00 2026",
    "Node node02: standby",
    "Online: [ node01 ]",
    "Full List of Resources:",
    " shop (ocf:heartbeat:Dummy): Started node01",
]
FAIL_COUNT = ["Migration Summary:", "* Node node02:", "   shop: migration-threshold=1 fail-count=1"]
BOOT = "kernel: Linux version 6.1.0-18-amd64 (debian-kernel@lists.debian.org) #1 SMP"
REBOOT = [
    line(1000, "pacemakerd[80]:  notice: Shutting down Pacemaker", "node02"),
    line(1005, "pacemakerd[80]:  notice: Shutdown complete", "node02"),
    line(1060, BOOT, "node02"),
    line(1070, "pacemakerd[80]:  notice: Starting Pacemaker 2.1.5", "node02"),
    line(1090, f"{CONTROLLER} State transition S_PENDING -> S_NOT_DC", "node02"),
]


@pytest.mark.parametrize(("node", "standby"), [("node02", ()), ("node01", ("node02",))])
def test_a_start_on_a_node_ends_its_standby(tmp_path, node, standby):
    with logs(tmp_path, {"crm_mon.txt": STATUS, "messages": started(3000, node)}) as data:
        assert members_of(data).standby == standby
        assert tuple(each.name for each in data.nodes if each.is_in_standby) == standby
        assert tuple(fact.node for fact in present_state(data).facts(FactKind.STANDBY)) == standby


@pytest.mark.parametrize(("later", "lasts"), [(REBOOT, False), (started(1000), True)], ids=["reboot", "none"])
def test_a_reboot_ends_the_fail_count_of_a_status(tmp_path, later, lasts):
    with logs(tmp_path, {"crm_mon.txt": [*STATUS, *FAIL_COUNT], "messages": later}) as data:
        assert bool(data.fail_counts) is lasts
        assert bool(present_state(data).facts(FactKind.BANNED)) is lasts


@pytest.mark.parametrize(("later", "lasts"), [(REBOOT, False), ([], True)], ids=["reboot", "none"])
def test_a_reboot_ends_a_ban_and_its_clean_up_without_a_status(tmp_path, later, lasts):
    ban = line(12, f"{SCHEDULER} Forcing shop away from node02 after 1000000 failures (max=1000000)")
    with logs(tmp_path, {"messages": [*started(10, "node02", "error"), ban, *started(20), *later]}) as data:
        assert bool(present_state(data).facts(FactKind.BANNED)) is lasts
        assert bool(present_state(data).settings.keys_on(Kind.FAILURE)) is lasts


def test_a_scheduler_input_from_earlier_in_the_same_second_does_not_end_a_standby(tmp_path):
    online = scheduler_input(primitive("shop"), node("red"), node("blue"), after_s=at(100) // SECOND - BEGIN_S)
    pair = '<nvpair id="nodes-1-standby" name="standby" value="on"/>'
    attributes = f'<instance_attributes id="nodes-1">{pair}</instance_attributes>'
    online = online.replace(b'<node id="red"', b'<node id="1"').replace(b'state id="red"', b'state id="1"')
    in_standby = online.replace(b'uname="red"/>', f'uname="red">{attributes}</node>'.encode())
    write_inputs(tmp_path / "pengine", [online, in_standby])
    path = "/cib/configuration/nodes/node[@id='1']/instance_attributes[@id='nodes-1']"
    diff = ["Diff: --- 0.2.0 2", "Diff: +++ 0.3.0 (null)", "+  /cib:  @epoch=3", f"++ {path}:  {pair}"]
    edit = [line(100, f"cib[88]:  info: cib_perform_op: {text}", "red") for text in diff]
    confirmed = line(100, "pengine[89]:  info: unpack_status: Node red is in standby-mode", "red")
    with logs(tmp_path, {"messages": [*edit, confirmed]}) as data:
        (period,) = periods_of(data, SettingKey(Kind.STANDBY, node="red"))
        assert (period.begin.earliest_us, period.end) == (at(100), None)

"""Beside a present trouble, the state does not list the outages of earlier days."""

import pytest

from tests.plan.typed_outages import stopped, sudo
from tests.support.outputs import printed
from tests.support.timed_logs import CONTROLLER, line, write

HOUR = 3600


def started(second, node):
    return line(second, f"{CONTROLLER} Result of start operation for shop on {node}: ok", node)


@pytest.mark.parametrize(("day", "is_listed"), [("Mon Nov 23", True), ("Thu Nov 26", False)])
def test_planned_work_is_listed_beside_a_node_that_is_down_only_for_a_day(tmp_path, day, is_listed):
    move = sudo(HOUR, "pcs resource move shop node02"), *stopped(HOUR + 1), started(HOUR + 5, "node02")
    status = [
        "Current DC: node02 (version 2.1.5) - partition with quorum",
        f"Last updated: {day} 09:00:00 2026",
        "Online: [ node01 node02 ]",
        "OFFLINE: [ node03 ]",
        " shop\t(ocf:heartbeat:Dummy):\t Started node02",
    ]
    screen = printed("show", write(tmp_path, {"messages": [started(60, "node01"), *move], "crm_mon.txt": status}))
    assert ("Interrupted on request" in screen) is is_listed

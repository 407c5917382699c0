"""Beside a present trouble, the state does not list the outages of earlier days."""

import pytest

from tests.plan.typed_outages import stopped, sudo
from tests.support.outputs import printed
from tests.support.timed_logs import CONTROLLER, line, write

HOUR = 3600


def started(second, node):
    return line(second, f"{CONTROLLER} Result of start operation for shop on {node}: ok", node)


@pytest.mark.parametrize(("days", "day", "is_listed"), [(0, "Mon Nov 23", True), (3, "Thu Nov 26", False)])
def test_planned_work_is_listed_beside_a_node_that_is_down_only_for_a_day(tmp_path, days, day, is_listed):
    move = [sudo(HOUR, "pcs node standby node01"), *stopped(HOUR + 1), started(HOUR + 5, "node02")]
    leave = "Scheduling shutdown of node node03", "Node node03 state is now lost"
    left = [line(days * 24 * HOUR + 8 * HOUR + n, f"{CONTROLLER} {text}", "node02") for n, text in enumerate(leave)]
    status = [
        "Current DC: node02 (version 2.1.5) - partition with quorum",
        f"Last updated: {day} 09:00:00 2026",
        "Online: [ node01 node02 ]",
        "OFFLINE: [ node03 ]",
        " shop\t(ocf:heartbeat:Dummy):\t Started node02",
    ]
    screen = printed(
        "show", write(tmp_path, {"messages": [started(60, "node01"), *move, *left], "crm_mon.txt": status})
    )
    assert ("Interrupted on request" in screen) is is_listed

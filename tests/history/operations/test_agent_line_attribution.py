"""Agents' lines and the operations that they belong to."""

import pytest

from tests.history.operations.agent_lines import ERROR, SECOND, of_agent, run


def test_the_pid_identifies_the_operation():
    assert of_agent(run(3, "start", value="212"), run(4, "stop", value="300"), ERROR | {"pid": 212, "line": 9}) == (
        "r_ip",
        "start",
        3,
    )


def test_without_a_pid_the_operation_started_last_before_the_line_counts():
    assert of_agent(run(3, "start"), run(7, "stop"), ERROR | {"pid": 212, "line": 5}) == ("r_ip", "start", 3)


def test_another_agents_operation_is_not_taken():
    assert of_agent(run(3, "start", resource="r_fs"), ERROR | {"line": 5}) == (None, None, None)


def test_another_nodes_operation_is_not_taken():
    assert of_agent(run(3, "start", node="n2", value="212"), ERROR | {"pid": 212, "line": 5}) == (None, None, None)


def test_a_line_that_names_its_resource_keeps_it():
    assert of_agent(run(3, "start", value="212"), ERROR | {"resource": "r_ip2", "pid": 212, "line": 5}) == (
        "r_ip2",
        None,
        None,
    )


@pytest.mark.parametrize("hours", [2, -2])
def test_a_pid_met_again_hours_later_is_another_process(hours):
    late = {"time_us": (100 + hours * 3600) * SECOND}
    assert of_agent(run(3, "start", value="212"), ERROR | {"pid": 212, "line": 5} | late) == (None, None, None)

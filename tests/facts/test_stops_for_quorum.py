"""Whose logs can show that a service, once stopped for lack of quorum, ran nowhere else."""

import pytest

from ha_report.facts.model import FactKind
from ha_report.facts.of_outages import _has_only_minority_as_witness, outages
from tests.incidents.pacemaker_lines import plan, result, said
from tests.support.timed_logs import at, logs

NODES = ["blue", "red", "green", "grey", "pink"]


@pytest.mark.parametrize(("logged", "is_minority"), [(1, True), (2, True), (3, False)])
def test_the_logs_must_be_those_of_most_nodes(tmp_path, logged, is_minority):
    files = {
        "crm_configure.txt": [*(f"node {node}" for node in NODES), "primitive shop ocf:heartbeat:Dummy"],
        "blue/messages": [
            result(0, "start"),
            *(said(599, f"Node {node} state is now lost") for node in NODES[2:]),
            plan(600, "Stop    shop ( blue )  due to no quorum"),
            result(601, "stop"),
            result(700, "start"),
        ],
    }
    for node in NODES[1:logged]:
        files[f"{node}/messages"] = [
            said(second, "State transition S_NOT_DC -> S_PENDING", node=node) for second in (0, 590, 620, 700)
        ]
    with logs(tmp_path, files) as data:
        [outage] = outages(data, FactKind.UNSEEN)
        assert _has_only_minority_as_witness(data, outage, at(601)) is is_minority

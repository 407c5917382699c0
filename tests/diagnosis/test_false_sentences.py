"""Inputs on which a plan could be reported as a move, a request as a fencing, or one node's trouble as another's."""

import pytest

from ha_report.diagnosis.findings.title import LONGEST_HEADLINE
from tests.support.cluster_data import diagnosed

pytestmark = [pytest.mark.long, pytest.mark.field]


@pytest.mark.parametrize(
    ("case", "true", "false"),
    [
        ("samples/false-sentences/later-link-of-another-node.log", "came up again", "no link left"),
        ("samples/false-sentences/plan-told-as-move.log", "r_fs has been down", "r_fs moved"),
        ("samples/false-sentences/request-told-as-fencing.log", "The fencing of node02 failed", "node02 was fenced"),
        ("samples/false-sentences/restart-told-as-move.log", "db started again on node02", "db moved"),
        ("samples/false-sentences/later-link-of-another-node.log", "up again between 02:00:00", "01:59:50"),
        (
            "whole/crmreport-corosync-restart-not-fenced/in",
            "was stopped at 06:43:55 while Pacemaker was running, and the fence",
            "until it is repaired",
        ),
        ("recorded/05/in", "db is banned from node02", "cannot open its link"),
        ("recorded/06/in", "on node02: health check", "node03: health check"),
        ("recorded/10/in", "node03 went silent at about 12:39:06", "after it crashed"),
        ("recorded/16/in", "node01 and node02 lost contact", "was cut off"),
        ("recorded/19/in", "node01 was fenced", "Split brain"),
        ("recorded/20/in", "node02 was rebooted cleanly", "node01 kept running"),
        ("recorded/21/in", "Link 0 between", "went down twice"),
    ],
)
def test_the_findings_say_what_happened(field, case, true, false):
    findings = diagnosed(field / case)
    text = " ".join(f"{finding.title}. {finding.cause}" for finding in findings)
    assert true in text
    assert false not in text
    assert max(len(finding.title) for finding in findings) <= LONGEST_HEADLINE

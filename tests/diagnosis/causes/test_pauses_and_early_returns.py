"""A pause that outlasts its timeout, and a fenced node that is back before the notice of its fencing."""

import pytest

from ha_report.diagnosis.advice import start_cluster
from ha_report.diagnosis.advice.adapt_to_cluster import for_this_cluster
from ha_report.diagnosis.engine import findings_of
from ha_report.results.step import Step
from tests.support.timed_logs import CONTROLLER, line, logs, started

FENCER = "pacemaker-fenced[88]:  notice:"
COROSYNC_START = "corosync[53]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up"


def finding_of(folder, rule, rows):
    with logs(folder, {"syslog": sorted(rows)}) as data:
        return next(finding for finding in findings_of(data) if finding.rule == rule)


def timed_out_stop(folder, *messages):
    rows = [
        *started(0),
        line(100, f"{CONTROLLER} Requesting local execution of stop operation for shop on node01"),
        *(line(101 + index, f"shop[701]: {message}") for index, message in enumerate(messages)),
        line(120, f"{CONTROLLER} Result of stop operation for shop on node01: Timed Out after 20s"),
    ]
    return finding_of(folder, "operation-timeout", rows)


@pytest.mark.parametrize("message", ["draining sessions for 45s", "Sleeping 45 seconds before shutdown..."])
def test_a_pause_that_outlasts_the_timeout_is_the_cause(tmp_path, message):
    finding = timed_out_stop(tmp_path, message)
    assert "pauses for 45 s, but times out after 20 s" in finding.title
    assert any("Raise the stop timeout of shop to 90 s" in step for step in finding.remedy)


@pytest.mark.parametrize(
    "messages",
    [
        ["draining sessions for 5s"],
        ["waiting up to 45s"],
        ["worker: sleeping 60s"],
        ["Waiting 30 seconds..."],
        ["waiting 45s for the database"],
        ["draining sessions for 45s", "no sessions are left"],
    ],
)
def test_a_short_pause_a_limit_or_a_pause_that_ended_is_no_cause(tmp_path, messages):
    finding = timed_out_stop(tmp_path, *messages)
    assert "pauses" not in finding.title
    assert not any("Raise the stop timeout" in step for step in finding.remedy)


@pytest.mark.parametrize(("corosync_start", "is_back"), [(104, True), (50, False)])
def test_a_start_of_corosync_after_the_request_shows_an_early_return(tmp_path, corosync_start, is_back):
    result = "Operation 'reboot' targeting node01 by node02 for pacemaker-controld.90@node02: OK"
    rows = [
        line(100, f"{CONTROLLER} Requesting fencing (reboot) of node node01", "node02"),
        line(corosync_start, COROSYNC_START),
        line(110, f"{FENCER} {result}", "node02"),
        line(110.1, "pacemaker-controld[78]:  crit: We were allegedly just fenced by node02 for node02!"),
    ]
    finding = finding_of(tmp_path, "fenced-alive", rows)
    assert ("was back before its fencing was confirmed" in finding.title) == is_back
    assert any("fence_scsi" in step for step in finding.remedy) != is_back


@pytest.mark.parametrize(
    ("message", "command"),
    [
        ("pacemaker: Starting Pacemaker Cluster Manager", "service corosync start"),
        ("systemd[1]: Started Pacemaker High Availability Cluster Manager.", "systemctl start"),
    ],
)
def test_the_cluster_is_started_the_way_that_the_log_shows(tmp_path, message, command):
    with logs(tmp_path, {"syslog": [line(0, COROSYNC_START), line(1, message), *started(9)]}) as data:
        (step,) = for_this_cluster(data, [Step.run("Start the cluster:", start_cluster(data))])
    assert step.commands[0].text.startswith(command)

"""Pacemaker does not stop its resources when it loses corosync."""

from ha_report.history.model import State
from ha_report.history.periods import history_of
from ha_report.incidents.resource_downtime import downtime_rows

STARTED = "May  4 10:00:00 red crmd[905]: notice: Result of start operation for web on red: 0 (ok)\n"
COROSYNC_STOPS = (
    "May  4 10:10:00 red corosync[800]: [MAIN  ] Node was shut down by a signal\n"
    "May  4 10:10:00 red corosync[800]: [MAIN  ] Corosync Cluster Engine exiting normally\n"
)
PACEMAKER_NOTICES = "May  4 10:10:00 red pacemakerd[900]: error: Connection to the CPG API failed: Library error (2)\n"
RESTARTED = "May  4 10:10:02 red corosync[1800]: [MAIN  ] Corosync Cluster Engine 3.1.7 starting up\n"
FOUND_RUNNING = "May  4 10:10:05 red crmd[1905]: notice: Result of probe operation for web on red: 0 (ok)\n"


def states_of_web(data):
    return [period.state for period in history_of(data).periods["web"]["red"]]


def test_a_resource_that_outlives_corosync_was_not_down(read):
    data = read(STARTED, COROSYNC_STOPS, PACEMAKER_NOTICES, RESTARTED, FOUND_RUNNING)
    assert states_of_web(data) == [State.RUNNING, State.POSSIBLY_RUNNING, State.RUNNING]
    assert downtime_rows(data) == []


def test_an_orderly_shutdown_stops_resources(read):
    assert states_of_web(read(STARTED, COROSYNC_STOPS)) == [State.RUNNING, State.STOPPED]

"""node02's log alone: it was away while shop ran on node01, and later takes over from that node."""

from tests.reports.postmortem.shop_cluster import logged, operation, planned, postmortem
from tests.support.outputs import form_row, only_line, printed, unwrapped, wide_list
from tests.support.timed_logs import line, write


def started_on_node01(second, resource="shop"):
    return [
        *planned(second, f"Start      {resource}     (  node01 )"),
        logged(second, f"Initiating start operation {resource}_start_0 on node01"),
        logged(second + 1, f"Initiating monitor operation {resource}_monitor_10000 on node01"),
        logged(second + 2, f"Transition {second} (Complete=2, Pending=0, Fired=0, Skipped=0, Incomplete=0): Complete"),
    ]


AWAY_AND_BACK = [
    logged(1, "Node node01 state is now member"),
    logged(1, "Node node02 state is now member"),
    logged(2, "State transition S_INTEGRATION -> S_IDLE"),
    *started_on_node01(10),
    line(298, "corosync[53]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up", "node02"),
    line(300, "pacemakerd[81]:  notice: Starting Pacemaker 2.1.5", "node02"),
    logged(301, "Node node02 state is now member"),
    logged(302, "Quorum acquired"),
    logged(302, "Node node01 state is now member"),
    logged(303, "State transition S_PENDING -> S_NOT_DC"),
]
FENCED = logged(1040, "Peer node01 was terminated (reboot) by node02 on behalf of pacemaker-controld.9: OK")
FAILED_LATER = [
    *operation(2000, "monitor", "node02", "not running"),
    *operation(2002, "stop", "node02"),
    *operation(2004, "start", "node02"),
]


def takeover(folder, decision, *log):
    lines = [
        *AWAY_AND_BACK,
        logged(1000, "Node node01 state is now lost"),
        logged(1001, "Cluster node node01 will be fenced: peer is no longer part of the cluster", "schedulerd"),
        *planned(1001, decision),
        FENCED,
        *operation(1041, "start", "node02"),
        *log,
        logged(5000, "State transition S_TRANSITION_ENGINE -> S_IDLE"),
    ]
    return write(folder, {"messages": sorted(lines, key=lambda text: text.split()[0])})


MOVE = "Move       shop     ( node01 -> node02 )"


def test_a_service_that_the_scheduler_takes_off_a_lost_node_was_down(tmp_path):
    assert "shop was down for" in form_row(postmortem(takeover(tmp_path, MOVE)), "Impact")


def test_a_service_that_the_scheduler_only_starts_did_not_move_off_the_lost_node(tmp_path):
    assert "moved from node01" not in postmortem(takeover(tmp_path, "Start      shop     (  node02 )"))


def test_a_later_failure_is_an_incident_of_its_own(tmp_path):
    folder = takeover(tmp_path, MOVE, *FAILED_LATER)
    listing = wide_list(folder)
    loss, failure = only_line(listing, "node01 was lost"), only_line(listing, "no longer running")
    assert loss != failure
    assert " shop " in loss


def test_a_device_that_was_never_tried_is_not_suspected(tmp_path):
    no_device = (
        "Peer node01 was not terminated (reboot) by the cluster on behalf of pacemaker-controld.9: No fence device"
    )
    text = unwrapped(printed("show", "--all", takeover(tmp_path, MOVE, logged(1002, no_device))))
    assert "no fence device was available" in text
    assert "credentials" not in text

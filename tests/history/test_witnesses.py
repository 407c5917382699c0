"""Silence is no evidence: a state needs a log or a status that could have shown it."""

import pytest

from ha_report.answer.healthy_headline import down_and_disabled_resources
from ha_report.diagnosis.engine import findings_of
from ha_report.diagnosis.reason_chain.origins import with_origins
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.final_status import members_of
from ha_report.history.last_state import is_node_up
from ha_report.history.operations.folded_failures import failures
from ha_report.history.remaining_effects import may_still_run
from ha_report.incidents.present_state import present_state
from ha_report.incidents.segments.model import Served, clipped
from ha_report.incidents.segments.of_resources import resource_segments
from ha_report.placement.reasons.reason import Reason
from ha_report.views.build_summary import build_summary
from ha_report.wording.statements import describe_end
from tests.support.excerpts import (
    at,
    back,
    controller,
    corosync,
    fenced,
    line,
    lost,
    result,
    row,
    scheduler,
    seconds,
    stack_started,
    stack_stopped,
    start,
    status,
    stop,
)

WAITING = "[VOTEQ ] Waiting for all cluster members. Current votes: 1 expected_votes: 2"
IDLE = "State transition S_TRANSITION_ENGINE -> S_IDLE"


def request(second, operation, node="blue"):
    return controller(second, "red", f"Initiating {operation} operation web_{operation}_0 on {node}")


def transition_ends(second):
    counts = "Complete=3, Pending=0, Fired=0, Skipped=0, Incomplete=0, Source=/var/lib/pacemaker/pengine/pe-input-3.bz2"
    return controller(second, "red", f"Transition 3 ({counts}): Complete")


def noise(second, node):
    return line(second, node, "backup", "done")


def lone_start(second):
    """Return the lines in which red starts without quorum, elects itself, and finds web stopped."""
    return (
        stack_started(second, "red")
        + corosync(second + 1, "red", WAITING)
        + back(second + 2, "red", "red")
        + scheduler(second + 5, "Node blue is unclean but cannot be fenced")
        + result(second + 5.2, "probe", 7)
        + controller(second + 5.4, "red", IDLE)
    )


def quorum_with_blue(second):
    return controller(second, "red", "Quorum acquired") + back(second, "blue")


def served_at(data, second):
    [segment] = clipped(resource_segments(data, "web"), (at(second), at(second) + 1))
    return segment.served


@pytest.mark.parametrize(
    ("files", "is_covered"), [({}, False), ({"status.txt": status(row("web", "Started red"), second=120)}, True)]
)
def test_a_log_covers_the_time_after_its_last_line_only_if_a_status_was_taken_with_it(read, files, is_covered):
    assert coverage_of(read(start(0), files=files)).covers("red", at(0), at(100)) is is_covered


@pytest.mark.parametrize(("last_second", "is_down"), [(11, None), (300, True)])
def test_a_stop_lasts_only_while_the_log_of_its_node_goes_on(read, last_second, is_down):
    red = start(0) + stop(10) + noise(last_second, "red")
    blue = result(0, "probe", 7, node="blue") + noise(300, "blue")
    assert present_state(read(files={"red/messages": red, "blue/messages": blue})).is_down("web") is is_down


def test_the_dc_shows_a_restart_soon_after_the_log_of_its_node_has_ended(read):
    red = request(0, "start") + transition_ends(0.5) + request(6, "stop") + request(6.2, "start") + transition_ends(6.5)
    data = read(files={"red/messages": red, "blue/messages": start(0.4, node="blue")})
    assert present_state(data).location("web").running == ("blue",)
    assert len(facts_of(data, FactKind.RAN)) == 2


def test_the_dc_shows_that_a_probe_found_a_resource_running(read):
    found = "Transition 2 action 9 (web_monitor_0 on blue): expected 'not running' but got 'ok'"
    data = read(controller(0, "red", found), transition_ends(1))
    assert present_state(data).location("web").running == ("blue",)


@pytest.mark.parametrize(("last_second", "is_down"), [(21, False), (60, None)])
def test_a_resource_is_not_known_to_run_long_after_the_request_for_its_stop(read, last_second, is_down):
    data = read(request(0, "start"), transition_ends(1), request(20, "stop"), noise(last_second, "red"))
    assert present_state(data).is_down("web") is is_down
    assert down_and_disabled_resources(data) == ([], [])


def test_a_probe_on_the_only_node_with_a_log_does_not_show_a_resource_down(read):
    assert down_and_disabled_resources(read(back(0, "blue"), result(1, "probe", 7))) == ([], [])


@pytest.mark.parametrize(
    ("nodes", "is_down"),
    [
        ("Node blue: UNCLEAN (offline)\nOnline: [ red ]", None),
        ("Online: [ red ]\nOFFLINE: [ blue ]", True),
        ("Node blue: UNCLEAN (offline)\nOnline: [ red ]\nOFFLINE: [ green ]", True),
    ],
    ids=["the unseen node may have quorum", "it has left", "it cannot have quorum"],
)
def test_a_node_without_quorum_does_not_see_what_the_others_run(read, nodes, is_down):
    shown = status(row("web", "Stopped"), nodes=nodes).replace("with quorum", "WITHOUT quorum")
    data = read(files={"status.txt": shown})
    assert present_state(data).is_down("web") is is_down
    assert [outage.name for outage in present_state(data).outages] == ["web"]
    assert any("web" in finding.title and "no quorum" in finding.title for finding in findings_of(data))


def test_a_peer_that_a_starting_node_meets_a_moment_later_is_online(read):
    data = read(lone_start(100), quorum_with_blue(105.6))
    assert is_node_up(data, "blue") is True
    assert present_state(data).is_down("web") is None


@pytest.mark.parametrize(("has_other_log", "lost_nodes"), [(True, ["red"]), (False, ["blue", "green"])])
def test_the_side_with_quorum_overrules_what_a_cut_off_node_thinks_of_its_peers(read, has_other_log, lost_nodes):
    red = controller(10, "red", "Quorum lost") + lost(10, "blue") + lost(10, "green")
    red += scheduler(12, "Node green is unclean because the node is no longer part of the cluster") + stop(12)
    files = {"red/messages": red}
    if has_other_log:
        files["blue/messages"] = lost(10, "red", "blue") + fenced(20, "red", by="blue") + start(21, node="blue")
    assert [node.name for node in members_of(read(files=files)).down] == lost_nodes


@pytest.mark.parametrize(
    ("later", "sentence"),
    [
        (lone_start(100) + noise(400, "red"), "red came back alone"),
        (lone_start(100) + quorum_with_blue(110), "red rejoined the cluster"),
        (stack_started(100, "red") + controller(120, "red", IDLE), "red came back at"),
    ],
    ids=["no quorum", "it meets a peer", "nothing shows its peers"],
)
def test_a_node_has_rejoined_only_if_it_met_another(read, later, sentence):
    data = read(back(0, "blue"), start(1), stop(49), stack_stopped(50, "red"), later)
    [absence] = [fact for fact in facts_of(data, FactKind.ABSENT) if fact.node == "red"]
    assert describe_end([absence]).text.startswith(sentence)


@pytest.mark.parametrize(("restart", "is_split_brain"), [("", True), (lone_start(100), False)])
def test_a_dc_that_was_waiting_for_quorum_makes_no_split_brain(read, restart, is_split_brain):
    second_dc = controller(110, "red", "Another DC detected: blue (op=noop)")
    data = read(start(0), lost(50, "blue"), restart, quorum_with_blue(110), second_dc)
    assert any(finding.rule == "split-brain" for finding in findings_of(data)) is is_split_brain


@pytest.mark.parametrize(("loss", "sides"), [("", (("blue",), ("red",))), (lost(3590, "blue"), ())])
def test_a_node_that_nobody_saw_leave_after_its_own_status_is_up(read, loss, sides):
    files = {
        "red/messages": start(0, "db") + loss,
        "blue/messages": stop(0, node="blue"),
        "red/crm_mon.txt": status(row("web", "Stopped"), nodes="Online: [ red ]\nOFFLINE: [ blue ]"),
        "blue/crm_mon.txt": status(second=3580, nodes="Node red: UNCLEAN (online)\nOnline: [ blue ]"),
    }
    data = read(files=files)
    assert tuple(sorted(members_of(data).sides)) == sides
    obstacle = with_origins(data, Reason("node-offline", "blue is offline", node="blue"))
    assert obstacle.text == ("blue runs apart from the others" if sides else "blue is offline")


def test_the_services_of_a_frozen_node_may_have_ended_with_the_freeze(read):
    paused = "[MAIN  ] Corosync main process was not scheduled for 56000.0 ms (threshold is 800.0 ms)."
    boot = line(115, "red", "kernel", "Linux version 6.1.0-13-amd64 (debian-kernel@lists.debian.org) #1 SMP")
    data = read(back(0, "blue"), start(1), corosync(100, "red", paused), controller(110, "red", IDLE), boot)
    [run] = facts_of(data, FactKind.RAN)
    assert seconds(run.end.earliest_us) == 44


def test_a_resource_is_not_known_to_serve_between_a_failed_monitor_and_a_good_one(read):
    data = read(start(0), result(100, "monitor", 1), result(160, "monitor"), noise(300, "red"))
    assert [served_at(data, second) for second in (50, 130, 200)] == [Served.YES, Served.UNKNOWN, Served.YES]


def test_a_probe_does_not_show_that_a_resource_ran_before(read):
    data = read(controller(0, "red", IDLE), result(100, "probe"), noise(300, "red"))
    assert [served_at(data, second) for second in (50, 200)] == [Served.UNKNOWN, Served.YES]


@pytest.mark.parametrize(("changed_second", "down_by"), [(90, 100), (150, 200)])
def test_a_failed_start_dates_an_outage_unless_the_configuration_has_changed_since(read, changed_second, down_by):
    updated = status(row("web", "Stopped"), second=changed_second).split("Last updated: ")[1].partition("\n")[0]
    change = f"\nLast change: {updated} by root via cibadmin on blue\n\nOnline"
    shown = status(row("web", "Stopped"), second=200, dc="blue").replace("\n\nOnline", change)
    files = {"red/messages": start(0) + stop(10) + result(100, "start", 1) + stop(101), "red/crm_mon.txt": shown}
    [outage] = present_state(read(files=files)).facts(FactKind.DOWN)
    assert int(seconds(outage.begin.latest_us)) == down_by


@pytest.mark.parametrize(("operation", "is_own_fault"), [("stop", False), ("start", True)])
def test_the_fencing_of_a_peer_after_its_failed_stop_is_no_second_fault(read, operation, is_own_fault):
    count = f"notice: Setting fail-count-web#{operation}_0[blue]: (unset) -> INFINITY"
    data = read(start(0, "db"), line(100, "red", "pacemaker-attrd", count), fenced(108, "blue"), lost(112, "blue"))
    assert any(finding.rule == "node-lost" for finding in findings_of(data)) is is_own_fault


@pytest.mark.parametrize(("is_ordered", "is_own_fault"), [(True, False), (False, True)])
def test_the_reset_of_a_node_that_was_to_be_fenced_is_no_second_fault(read, is_ordered, is_own_fault):
    order = scheduler(100.1, "Cluster node red will be fenced: web failed there")
    order += controller(100.2, "red", "Requesting fencing (reboot) of node red")
    boot = line(110, "red", "kernel", "Linux version 6.1.0-13-amd64 (debian-kernel@lists.debian.org) #1 SMP")
    data = read(back(0, "blue"), start(1), result(100, "stop", 1), order if is_ordered else "", boot)
    assert any(finding.rule == "node-rebooted" for finding in findings_of(data)) is is_own_fault


def test_a_node_that_never_got_quorum_waits_for_the_peer_that_it_cannot_see(read):
    blocked = scheduler(105, "Fencing and resource management disabled due to lack of quorum")
    data = read(scheduler(0, "On loss of quorum: Ignore"), quorum_with_blue(0), start(1), lone_start(100), blocked)
    assert present_state(data).is_down("web") is None
    assert any("waiting until it has seen" in finding.title for finding in findings_of(data))


@pytest.mark.parametrize(("node", "kind"), [("red", FactKind.DOWN), ("blue", FactKind.UNSEEN)])
def test_a_peer_that_only_a_fail_count_names_may_have_run_the_resource(read, node, kind):
    count = line(5, "red", "pacemaker-attrd", f"notice: Setting fail-count-db#monitor_10000[{node}]: (unset) -> 1")
    data = read(start(0), count, stop(10), start(600))
    assert [fact.kind for fact in facts_of(data, FactKind.DOWN, FactKind.UNSEEN) if fact.resource == "web"] == [kind]


@pytest.mark.parametrize(("fencing", "may_run"), [("", True), (fenced(108, "blue") + lost(112, "blue"), False)])
def test_a_resource_that_failed_to_stop_does_not_outlive_the_fencing_of_its_node(read, fencing, may_run):
    count = line(100, "red", "pacemaker-attrd", "notice: Setting fail-count-web#stop_0[blue]: (unset) -> INFINITY")
    data = read(back(0, "blue"), start(1, "db"), count, fencing)
    assert may_still_run(data, failures(data)[0]) is may_run


@pytest.mark.parametrize(("state", "is_said"), [(IDLE, True), ("State transition S_PENDING -> S_NOT_DC", False)])
def test_only_the_log_of_the_dc_shows_that_the_cluster_recorded_no_failure(read, state, is_said):
    data = read(back(0, "blue"), controller(1, "red", state), start(2), noise(600, "red"))
    texts = [each.full_text for each in build_summary(data, findings_of(data), version="1").state_lines]
    assert any("recorded no failure" in text for text in texts) is is_said


def test_a_resource_may_have_recovered_unseen_between_its_failure_and_the_loss_of_its_node(read):
    failure = "Unexpected result (not running) was recorded for monitor of web on blue at May  4 10:01:40 2026"
    token = corosync(125, "red", "[TOTEM ] A processor failed, forming new configuration: token timed out (3000ms)")
    data = read(back(0, "blue"), start(1, "db"), token, lost(128, "blue"), scheduler(129, failure), start(150))
    downtime = [each for each in resource_segments(data, "web") if each.served is Served.NO]
    assert downtime
    assert all(seconds(each.begin_us) >= 125 for each in downtime)

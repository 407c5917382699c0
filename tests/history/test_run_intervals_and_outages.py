"""Where resources ran and when that was in doubt, and the state of the services at the end."""

import pytest

from ha_report.cluster.cluster_data import Readings
from ha_report.cluster.model.core import NodeState, ResourceState, Snapshot
from ha_report.common.times import SECOND
from ha_report.history.last_state import is_node_up
from ha_report.history.operations.old_records import may_be_recovered
from ha_report.history.run_intervals import all_run_intervals, concurrent_runs, possibly_running_periods
from ha_report.incidents.present_state import present_state
from ha_report.incidents.resource_downtime import downtime_rows
from ha_report.incidents.service_state import service_state
from ha_report.reading.build import build
from reports.exports.report_json import state_entry
from tests.support.excerpts import (
    cib,
    controller,
    fenced,
    line,
    lost,
    rejoined,
    result,
    row,
    scheduler,
    seconds,
    split,
    stack_started,
    stack_stopped,
    start,
    status,
    stop,
)

PRIMITIVES = "primitive ip ocf:heartbeat:IPaddr2\nprimitive web ocf:heartbeat:apache\n"
GROUP = f"{PRIMITIVES}group site ip web\n"


def stays(log):
    return [(stay.resource, stay.node, seconds(stay.begin_us), seconds(stay.end_us)) for stay in all_run_intervals(log)]


def troubles(log):
    return [(outage.name, outage.trouble) for outage in service_state(log).outages]


@pytest.mark.parametrize(
    ("instances", "node", "outage"),
    [
        ([{"role": "Started"}], "online", False),
        ([{"role": "Stopped"}], "online", True),
        ([{"role": "Started", "failed": True}], "online", True),
        ([{"role": "Started", "blocked": True}], "online", True),
        ([{"role": "Unpromoted"}], "online", True),
        ([{"role": "Unpromoted"}, {"role": "Promoted"}], "online", False),
        ([{"role": "Started"}], "OFFLINE", True),
    ],
)
def test_outages_cover_stopped_failed_blocked_unpromoted_and_offline(instances, node, outage):
    resources = [ResourceState("db", **instance) for instance in instances]
    shown = Snapshot("crm_mon.txt", "crm_mon-text", nodes=[NodeState("red", node)], resources=resources)
    assert present_state(build([], Readings(snapshots=[shown]))).has_outage is outage


def test_stays_are_in_order_of_their_begin_and_a_loss_ends_only_those_before_it(read):
    log = read(start(0, "db"), start(10, node="blue"), lost(20, "blue"), start(500, "ip", "blue"))
    # blue's own log goes on, so it was only cut off, and ran web until it started something anew.
    assert stays(log) == [("db", "red", 0, None), ("web", "blue", 10, 500), ("ip", "blue", 500, None)]


def test_a_stay_lasts_from_status_to_status_whatever_a_cib_without_a_status_has(read):
    shown = {f"{second}.txt": status(row("web", "Started red"), second=second) for second in (0, 600)}
    saved = cib(300, resources='<primitive id="web" class="ocf" provider="heartbeat" type="apache"/>')
    assert stays(read(files=shown | {"cib.xml": saved})) == [("web", "red", 0, None)]


def test_the_gaps_of_all_resources_are_in_order_of_time(read):
    log = read(start(0), start(1, "db"), stop(10, "db"), start(20, "db"), stop(30), start(40))
    assert [(gap.resource, seconds(gap.begin_us)) for gap in downtime_rows(log)] == [("db", 10), ("web", 30)]


def test_a_start_at_the_instant_of_the_stop_makes_no_gap_or_overlap(read):
    log = read(start(0), stop(10), start(10, node="blue"))
    assert (downtime_rows(log), concurrent_runs(log)) == ([], ())


def test_a_short_run_on_a_second_node_is_an_overlap_without_a_gap(read):
    log = read(start(0), start(10, node="blue"), stop(20, node="blue"))
    assert [(first.node, second.node) for first, second in concurrent_runs(log)] == [("red", "blue")]
    assert downtime_rows(log) == []


@pytest.mark.parametrize(
    ("after", "doubts"),
    [
        pytest.param([], [(10, None)], id="nothing"),
        pytest.param([stop(40)], [(10, 40)], id="a stop"),
        pytest.param([stop(10.5)], [], id="a stop at once"),
        pytest.param([fenced(40, "red", by="blue")], [(10, 40)], id="fencing"),
        pytest.param([fenced(9, "red", by="blue"), stop(40)], [(10, 40)], id="fencing before"),
        pytest.param([result(20, "stop", 1), stop(40)], [(10, 40)], id="another failure"),
    ],
)
def test_a_failed_start_leaves_a_doubt_until_something_later_settles_it(read, after, doubts):
    found = possibly_running_periods(read(result(10, "start", 1), *after))
    assert [(seconds(stay.begin_us), seconds(stay.end_us)) for stay in found] == doubts


REPEAT = scheduler(100, "Processing failed op monitor for web on red: not running (7)")


@pytest.mark.parametrize(
    ("beside", "recovered"),
    [
        ("Actions: Recover    db    ( red )", True),
        ("Actions: Recover    web    ( red )", False),
        ("Forcing web away from blue after 1000000 failures (max=1)", True),
        ("Forcing web away from red after 1000000 failures (max=1)", False),
        ("Resource web cannot run anywhere", False),
    ],
)
def test_a_failure_that_the_scheduler_only_repeats_may_be_over_unless_it_acts_on_it(read, beside, recovered):
    log = read(REPEAT, scheduler(100, beside))
    [failed] = log.failed_operations
    assert may_be_recovered(log, failed) is recovered


@pytest.mark.parametrize(("second", "recovered"), [(30, False), (600, True)])
def test_a_failure_that_a_status_lists_long_afterwards_may_be_over(read, second, recovered):
    failed = (
        "\nFailed Resource Actions:\n* web_monitor_10000 on red 'not running' (7): call=9, status=complete,"
        " exitreason='', last-rc-change='Mon May  4 10:00:00 2026', queued=0ms, exec=0ms\n"
    )
    data = read(files={"status.txt": status(second=second) + failed})
    assert may_be_recovered(data, data.failed_operations[0]) is recovered


def test_the_proofs_are_those_of_where_it_runs_may_run_and_is_stopped(read):
    places = present_state(read(stop(0, node="green"), result(10, "start", 1, node="blue"), start(20))).location("web")
    assert (places.running, places.possibly, places.stopped) == (("red",), ("blue",), ("green",))
    assert [source.line for source in places.sources] == [3, 2, 1]


@pytest.mark.parametrize(
    ("after", "possibly", "stopped"),
    [
        pytest.param([lost(10, "blue")], ("blue",), (), id="lost"),
        pytest.param([controller(5, "blue", "Requesting shutdown"), lost(10, "blue")], (), ("blue",), id="shut down"),
        pytest.param([stack_stopped(10, "blue")], (), ("blue",), id="stopped"),
        pytest.param([stack_started(10, "blue")], ("blue",), (), id="restarted without a stop"),
    ],
)
def test_only_an_orderly_end_of_a_node_proves_that_its_resources_stopped(read, after, possibly, stopped):
    places = present_state(read(start(0, node="blue"), *after)).location("web")
    assert (places.running, places.possibly, places.stopped) == ((), possibly, stopped)


def test_a_notification_or_a_cancelled_monitor_does_not_change_where_a_resource_runs(read):
    cancelled = controller(20, "red", "Result of monitor operation for web on red: Cancelled")
    assert present_state(read(start(0), result(10, "notify"), cancelled)).location("web").running == ("red",)


def test_what_a_node_in_maintenance_shows_may_run(read):
    shown = status(row("web", "Started red"), nodes="Node red: maintenance\nOnline: [ blue ]")
    assert present_state(read(files={"status.txt": shown})).location("web").possibly == ("red",)


@pytest.mark.parametrize(
    ("lines", "down"),
    [
        pytest.param([], None, id="the only node that is known"),
        pytest.param([lost(20, "blue")], True, id="the other node is offline"),
        pytest.param([start(20, "db", "blue")], None, id="the other node is online"),
        pytest.param([stop(20, node="blue")], True, id="it stopped on both"),
    ],
)
def test_a_stop_on_one_node_means_down_only_if_no_other_can_run_it(read, lines, down):
    assert present_state(read(start(0), stop(10), *lines)).is_down("web") is down


def test_a_host_that_heartbeat_pings_is_no_place_for_a_resource(read):
    ping = line(0, "red", "heartbeat", "info: Status update for node 192.0.2.254: status ping")
    assert present_state(read(ping, start(10), start(20, "db", "blue"))).location("web").unknown == ("blue",)


def test_a_configuration_without_nodes_does_not_make_all_nodes_known(read):
    assert not present_state(read(stop(0), files={"crm.txt": GROUP})).location("web").every_node_known


@pytest.mark.parametrize(("second", "is_up"), [(0, None), (100, False)])
def test_a_lost_node_is_down_for_sure_if_it_was_fenced_since(read, second, is_up):
    assert is_node_up(read(fenced(second, "blue"), lost(100, "blue")), "blue") is is_up


def test_a_line_without_a_time_does_not_undo_the_end_of_a_cluster(read):
    untimed = "red pacemaker-controld[8]: notice: Result of start operation for web on red: 0 (ok)\n"
    assert is_node_up(read(stack_stopped(0, "red"), files={"red/paste.txt": untimed}), "red") is False


def test_outages_are_in_order_of_their_begin_and_those_without_one_last_by_name(read):
    shown = status(*(row(name, "Stopped") for name in ("e", "d", "c", "b", "a", "web", "ip")))
    log = read(start(0), start(1, "ip"), stop(10), stop(20, "ip"), files={"status.txt": shown})
    assert [name for name, _ in troubles(log)] == ["web", "ip", "a", "b", "c", "d", "e"]


def test_stopped_fence_devices_and_disabled_resources_are_listed_apart_by_name(read):
    devices, disabled = [f"st{number}" for number in range(5)], [f"app{number}" for number in range(5)]
    rows = [row(name, "Stopped", "stonith:fence_apc") for name in devices] + [row(name, "Stopped") for name in disabled]
    rows += [row("web", "Stopped"), row("guest", "Stopped", "ocf::pacemaker:remote")]
    configuration = "".join(f"primitive {name} apache meta target-role=Stopped\n" for name in disabled)
    state = service_state(read(files={"status.txt": status(*rows), "crm.txt": configuration}))
    assert (state.fence_devices_down, state.disabled) == (tuple(devices), tuple(disabled))
    assert [outage.name for outage in state.outages] == ["web"]
    assert state_entry(state)["fence_devices_down"] == list(devices)


@pytest.mark.parametrize(("state", "found"), [("Started red", []), ("Started [ blue red ]", [("web", "runs twice")])])
def test_a_plain_resource_on_two_nodes_runs_twice(read, state, found):
    assert troubles(read(files={"status.txt": status(row("web", state)), "crm.txt": GROUP})) == found


@pytest.mark.parametrize(
    ("first", "found"),
    [("Master red", []), ("Slave red", [("db", "not promoted")]), ("FAILED Master red", [("db", "unsure")])],
)
def test_a_promotable_clone_needs_a_healthy_promoted_instance(read, first, found):
    rows = [f"    {row('db', state, 'ocf::heartbeat:pgsql')}" for state in (first, "Slave blue")]
    log = read(files={"status.txt": status(" Master/Slave Set: ms_db [db]\n", *rows)})
    assert troubles(log) == found
    assert present_state(log).impaired == {name for name, _ in found}


@pytest.mark.parametrize(
    ("configuration", "names"),
    [(GROUP, ["site"]), (f"{PRIMITIVES}group site web\n", ["ip", "web"])],
    ids=["of two", "of one"],
)
def test_a_group_of_several_stands_for_its_members_if_all_are_down(read, configuration, names):
    log = read(files={"status.txt": status(row("ip", "Stopped"), row("web", "Stopped")), "crm.txt": configuration})
    assert [name for name, _ in troubles(log)] == names


def recoveries(log):
    return [(recovery.name, recovery.longest_us / SECOND) for recovery in service_state(log).recoveries]


def test_the_longest_interruption_comes_first_and_equal_ones_by_name(read):
    gaps = [("web", 10, 20), ("db", 30, 40), ("ip", 50, 90)]
    lines = [start(0, name) + stop(begin, name) + start(end, name) for name, begin, end in gaps]
    assert recoveries(read(*lines)) == [("ip", 40), ("db", 10), ("web", 10)]


def test_a_group_was_interrupted_for_as_long_as_any_member_was_down(read):
    lines = start(0), start(0, "ip"), stop(10), start(20), stop(20, "ip"), start(35, "ip")
    assert recoveries(read(*lines, files={"crm.txt": GROUP})) == [("site", 25)]


def test_a_partition_that_healed_is_no_split(read):
    assert not service_state(read(split(0), rejoined(100))).members.is_split


@pytest.mark.parametrize(("viewers", "is_split"), [(["red", "blue"], True), (["red"], False)])
def test_a_partition_without_an_end_is_a_split_while_both_sides_are_known_to_be_up(read, viewers, is_split):
    shown = {f"{node}.txt": status(nodes=f"Online: [ {node} ]", dc=node) for node in viewers}
    assert service_state(read(split(0), files=shown)).members.is_split is is_split

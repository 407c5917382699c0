"""What the history makes of logs, statuses and CIBs, and what the first line then says."""

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.history.final_status import last_status
from ha_report.history.last_state import is_node_up
from ha_report.history.nodes.departures import departures
from ha_report.history.operations.folded_failures import failures as failures_of
from ha_report.history.periods import history_of
from ha_report.history.remaining_effects import is_cleaned_up
from ha_report.history.run_intervals import concurrent_runs
from ha_report.incidents.present_state import present_state
from ha_report.incidents.resource_downtime import downtime_rows
from ha_report.incidents.service_state import service_state
from ha_report.incidents.story.build_story import fact_steps
from ha_report.placement.moves import moves
from ha_report.views.build_report import build_report
from reports.exports import report_json
from tests.support.cluster_data import DATA, copied, data_of
from tests.support.excerpts import (
    agent,
    at,
    back,
    cib,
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

WEB = '<primitive id="web" class="ocf" provider="heartbeat" type="apache"/>'
GROUP = "primitive ip ocf:heartbeat:IPaddr2\nprimitive web ocf:heartbeat:apache\ngroup site ip web\n"
UP = 'in_ccm="true" crmd="online" join="member" expected="member"'
ENDED = "Transition 3 (Complete=5, Pending=0, Fired=0, Skipped=0, Incomplete=0, Source=pe-input-3.bz2): Complete"


def report_on(data):
    return build_report(data, findings_of(data), version="0")


def first_line(data):
    return [part.short_text for part in report_on(data).state_lines]


def gaps(data):
    return [(gap.resource, seconds(gap.begin_us), seconds(gap.end_us)) for gap in downtime_rows(data)]


def requested(second, operation, node="blue", interval=0):
    return controller(second, "red", f"Initiating {operation} operation web_{operation}_{interval} on {node}")


def change(second, text):
    return line(second, "red", "pacemaker-based", f"info: {text}")


def target_role(second, role):
    path = "/cib/configuration/resources/primitive[@id='web']/meta_attributes[@id='web-meta_attributes']"
    return change(second, f"+  {path}/nvpair[@id='web-meta_attributes-target-role']:  @value={role}")


def with_history(operation, rc=0, second=10, expected=0):
    """Return a CIB in which web has one operation on red."""
    entry = (
        f'<lrm_rsc_op id="web_last_0" operation="{operation}" call-id="5" rc-code="{rc}" op-status="0" interval="0"'
        f' transition-key="1:1:{expected}:x" last-rc-change="{at(second) // 1_000_000}"/>'
    )
    red = f'<lrm><lrm_resources><lrm_resource id="web">{entry}</lrm_resource></lrm_resources></lrm>'
    states = f'<node_state id="1" uname="red" {UP}>{red}</node_state><node_state id="2" uname="blue" {UP}/>'
    return cib(100, resources=WEB).replace("<status/>", f"<status>{states}</status>")


def test_a_cib_shows_where_a_resource_runs_and_since_when(read):
    data = read(files={"cib.xml": with_history("start")})
    assert seconds(history_of(data).last("web")["red"].begin_us) == 10
    assert first_line(data)[0] == "Nothing is down"


def test_a_cib_shows_that_a_resource_was_down_by_its_own_time(read):
    assert first_line(read(files={"cib.xml": with_history("stop")}))[0] == "Down now: web, since 10:01:40 or earlier"


def test_a_cib_without_a_status_has_nothing_down_and_no_node_lost(read):
    assert first_line(read(files={"cib.xml": cib(0, resources=WEB)}))[0] == "Current state not known"


@pytest.mark.parametrize(("rc", "failures"), [(5, 0), (2, 0), (1, 1)])
def test_a_probe_in_a_cib_has_failed_only_if_pacemaker_lists_it(read, rc, failures):
    assert len(read(files={"cib.xml": with_history("monitor", rc, expected=7)}).failed_operations) == failures


@pytest.mark.parametrize(
    ("after", "running", "possibly"),
    [
        pytest.param([controller(12, "red", "Action web_start_0 (7) confirmed on blue (rc=0)")], ("blue",), (), id="confirmed"),
        pytest.param([controller(12, "red", ENDED)], ("blue",), (), id="the transition ended"),
        pytest.param([requested(12, "monitor", interval=10000)], ("blue",), (), id="its monitor was requested"),
        pytest.param([requested(12, "stop")], (), (), id="a stop was requested"),
        pytest.param([], (), ("blue",), id="the log ends"),
    ],
)  # fmt: skip
def test_a_start_counts_if_the_dc_shows_that_it_succeeded(read, after, running, possibly):
    places = present_state(read(start(0), stop(10), requested(11, "start"), *after)).location("web")
    assert (places.running, places.possibly) == (running, possibly)


def test_a_resource_is_down_since_the_loss_of_the_node_on_which_only_the_dc_saw_it_start(read):
    moved = start(0), stop(10), requested(11, "start"), controller(12, "red", ENDED)
    assert gaps(read(*moved, lost(50, "blue"), fenced(55, "blue"))) == [("web", 10, 12), ("web", 50, None)]


@pytest.mark.parametrize(("second", "down"), [(11, False), (60, True)], ids=["in its second", "later"])
def test_a_status_undoes_a_start_only_if_it_is_later(read, second, down):
    assert (
        present_state(read(start(10.5), files={"s.txt": status(row("web", "Stopped"), second=second)})).is_down("web")
        is down
    )


def test_a_log_that_goes_on_after_a_status_changes_the_list_of_resources(read):
    data = read(stop(100), start(101, node="blue"), files={"s.txt": status(row("web", "Started red"), second=0)})
    assert [(state.role, state.node) for state in data.resources] == [("Started", "blue")]


def test_a_start_of_corosync_without_a_time_does_not_unsettle_a_status(read):
    dump = "red corosync[8]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up\n"
    data = read(start(0), files={"s.txt": status(row("web", "Started red")), "red/blackbox.txt": dump})
    assert present_state(data).location("web").running == ("red",)


HOURS = 8 * 3600


@pytest.mark.parametrize(
    ("blue", "last"),
    [
        pytest.param([stack_started(HOURS + 100, "blue"), start(HOURS + 111, node="blue"), stop(200, node="blue")], "red", id="ahead"),
        pytest.param([result(0, "monitor", 7, node="blue"), stack_started(-HOURS, "blue"), start(11 - HOURS, node="blue"), stop(200, node="blue")], "red", id="behind"),
    ],
)  # fmt: skip
def test_a_clock_that_is_wrong_after_a_boot_makes_nothing_run_twice(read, blue, last):
    red = start(0), lost(20, "blue"), back(100, "blue"), stop(110), start(201)
    data = read(files={"red/messages": "".join(red), "blue/messages": "".join(blue), "crm.txt": GROUP})
    assert (concurrent_runs(data), present_state(data).location("web").running) == ((), (last,))


@pytest.mark.parametrize(("ring", "boot", "twice"), [("1.2c", 80, 0), ("2.28", 80, 1), ("1.2c", 1, 1)])
def test_the_same_membership_shows_that_a_clock_is_seconds_behind_after_a_boot(read, ring, boot, twice):
    formed = "[TOTEM ] A new membership ({}) was formed. Members joined: 2"
    red = start(0), lost(20, "blue"), corosync(100, "red", formed.format("1.2c")), back(100, "blue"), stop(103)
    blue = stack_started(boot, "blue"), corosync(83, "blue", formed.format(ring)), start(86, node="blue")
    data = read(files={"red/messages": "".join(red), "blue/messages": "".join(blue), "crm.txt": GROUP})
    assert (len(concurrent_runs(data)), present_state(data).location("web").running) == (twice, ("blue",))
    assert sum(" moved " in step.sentence for step in fact_steps(data)) == 1 - twice


def test_what_target_role_stopped_was_not_down(read):
    data = read(start(0), target_role(9, "Stopped"), stop(10), target_role(500, "Started"), start(501))
    assert gaps(data) == []
    assert history_of(data).periods["web"]["red"][1].cause.value == "request"


def test_what_does_not_start_after_it_was_enabled_is_down_since_then(read):
    lines = (
        start(0),
        target_role(9, "Stopped"),
        stop(10),
        target_role(500, "Started"),
        result(501, "start", 1),
        stop(502),
    )
    assert (
        first_line(read(*lines, files={"s.txt": status(row("web", "Stopped"))}))[0]
        == "Down now: web, since some time between 10:08:20 and 11:00:00"
    )


def test_a_deleted_resource_is_not_down_and_needs_no_remedy(read):
    deleted = change(30, "-- /cib/configuration/resources/primitive[@id='web']")
    report = report_on(read(result(10, "start", 1), stop(11), stop(11, node="blue"), deleted))
    assert report.state.outages == ()
    assert "web was deleted" in [link.statement.text for link in report.answer.events]
    assert not any(step.startswith("$") for step in report.findings[0].remedy)


def test_an_interruption_by_a_standby_is_one_on_request(read):
    lines = start(0), scheduler(9, "Node red is in standby-mode"), stop(10), start(12, node="blue")
    assert "Interrupted on request: web, for 2 s around 10:00:10" in first_line(read(*lines))


def test_a_long_gap_in_the_log_of_one_node_is_no_downtime(read):
    assert (
        gaps(read(start(0), stop(10), start(5000), files={"s.txt": status(row("web", "Started red"), second=6000)}))
        == []
    )


def test_the_outage_of_a_group_lasts_while_a_member_is_down(read):
    lines = (
        start(0, "ip"),
        start(1),
        stop(10),
        stop(11, "ip"),
        start(13, "ip", "blue"),
        result(14, "start", 1, node="blue"),
    )
    shown = status(row("ip", "Started blue"), row("web", "Stopped"), second=30)
    report = report_on(read(*lines, stop(15, node="blue"), files={"s.txt": shown, "crm.txt": GROUP}))
    [site] = report.timeline.resources
    assert [(bar.state, bar.end) for bar in site.bars][-1] == ("down", report.timeline.end)
    assert [(outage.name, outage.group) for outage in report.state.outages] == [("web", "site")]
    assert report.state.recoveries == ()


@pytest.mark.parametrize(
    ("more", "part"),
    [
        ("", "Degraded: webs (on 1 of 3 nodes)"),
        (" meta clone-max=1", "Nothing is down"),
        ("\nlocation l webs -inf: blue", "Nothing is down"),
    ],
)
def test_a_clone_is_degraded_unless_its_configuration_explains_the_missing_instances(read, more, part):
    clone = " Clone Set: webs [web]\n     Started: [ red ]\n     Stopped: [ blue green ]\n"
    files = {"s.txt": status(clone, nodes="Online: [ blue green red ]"), "crm.txt": f"{GROUP}clone webs web{more}\n"}
    files["crm.txt"] = files["crm.txt"].replace("group site ip web\n", "")
    assert first_line(read(files=files))[0] == part


@pytest.mark.parametrize(("end", "is_flapping"), [(70, True), (3600, False)])
def test_a_resource_that_fails_again_and_again_is_flapping_until_that_ends(read, end, is_flapping):
    rounds = [result(second, "monitor", 7) + start(second + 1) for second in (15, 30, 45, 60)]
    data = read(start(0), *rounds, files={"s.txt": status(row("web", "Started red"), second=end)})
    assert (first_line(data)[0] == "Flapping: web (fails every 15 s)") is is_flapping


def test_nodes_are_counted_from_the_membership_and_not_from_the_logs_at_hand(read):
    assert "3 of 3 nodes online" in first_line(read(corosync(0, "red", "[QUORUM] Members[3]: 1 2 3")))
    assert not any("nodes" in part for part in first_line(read(start(0))))


def test_a_short_and_a_long_name_are_one_node(read):
    shown = status(row("web", "Started red.example.com"), nodes="Online: [ red.example.com ]", dc="red.example.com")
    data = read(start(0), files={"s.txt": shown})
    assert list(history_of(data).nodes) == list(present_state(data).location("web").running) == ["red.example.com"]


def test_a_node_that_was_fenced_during_its_shutdown_was_not_shut_down_cleanly(read):
    shutdown = controller(0, "blue", "Requesting shutdown"), result(5, "stop", 1, node="blue")
    decision = scheduler(6, "Cluster node blue will be fenced: web failed there")
    assert [left.kind for left in departures(read(*shutdown, decision, lost(10, "blue"), fenced(11, "blue")))] == [
        "fenced"
    ]


def test_each_node_has_its_own_time_of_shutdown(read):
    request = controller(0, "red", "Creating shutdown request for blue")
    data = read(request, stack_stopped(5, "blue"), lost(6, "blue"), stack_stopped(90, "red"))
    assert first_line(data)[0] == "Node down: blue since 10:00:05, red since 10:01:30"


def test_what_a_node_knew_of_others_before_it_was_down_no_longer_holds(read):
    data = read(start(0), lost(10, "blue"), stack_stopped(20, "red"), stack_started(9000, "red"), start(9010))
    assert is_node_up(data, "blue") is None
    assert not any("blue" in part for part in first_line(data))


CANNOT_BIND = corosync(0, "red", "[TOTEM ] Unable to bind the socket to receive multicast packets: Address in use (98)")
JOINED = corosync(1, "red", "[TOTEM ] A new membership (1.5) was formed. Members joined: 1")
EMPTY = line(100, "red", "pacemaker-based", "warning: Continuing with an empty configuration.")


@pytest.mark.parametrize(
    ("after", "severities"),
    [
        pytest.param([], ["error"], id="nothing"),
        pytest.param([JOINED], [], id="the same process joined at once"),
        pytest.param([EMPTY, start(200)], ["notice"], id="a set-up that was finished"),
        pytest.param([start(200)], ["error"], id="a start in a cluster that was set up long ago"),
    ],
)
def test_a_daemon_error_is_ignored_if_it_continued_or_was_being_set_up(read, after, severities):
    assert [
        found.severity for found in findings_of(read(CANNOT_BIND, *after)) if found.rule == "daemon-error"
    ] == severities


def test_a_node_that_is_back_does_not_lead_while_a_service_is_down(read):
    lines = (
        start(0, node="blue"),
        lost(10, "blue"),
        fenced(12, "blue"),
        result(13, "start", 1),
        stop(14),
        back(40, "blue"),
    )
    findings = findings_of(read(*lines, files={"s.txt": status(row("web", "Stopped"), second=60)}))
    assert [(found.resource, found.node) for found in findings[:2]] == [("web", "red"), (None, "blue")]


def test_a_failure_that_was_recovered_from_ranks_below_the_loss_that_keeps_the_resource_down(read):
    recovered = start(0, node="blue"), result(5, "monitor", 7, node="blue"), start(6, node="blue")
    shown = status(row("web", "Stopped"), second=60, nodes="Online: [ red ]\nOFFLINE: [ blue ]")
    findings = findings_of(read(*recovered, lost(30, "blue"), fenced(32, "blue"), files={"s.txt": shown}))
    errors = [found for found in findings if found.severity == "error"]
    assert (errors[0].rule, errors[-1].rule) == ("node-lost", "service-died")
    assert "started again on blue" in errors[-1].cause


def test_an_error_of_an_agent_is_no_failure_without_a_result_or_with_a_good_one(read):
    error = agent(5, "ERROR: Cannot write /run/web.pid: Permission denied")
    [found] = findings_of(read(error))
    assert found.title.startswith("web reported an error on red")
    assert "ha-report found no result of the operation in these files." in found.cause
    assert not [found for found in findings_of(read(error, start(6))) if found.severity == "error"]


def test_why_has_the_moves_of_which_the_dcs_log_is_missing(read):
    [move] = moves(read(start(0), stop(10), start(12, node="blue")), "web")
    assert (move.before, move.after, seconds(move.time_us)) == ("red", "blue", 10)


def test_report_json_lists_a_left_over_node_but_does_not_count_it():
    with copied(DATA / "node-left-over/positive") as folder, data_of(folder) as data:
        written = report_json.document_without_events(build_report(data, [], version="0"))
    assert [node["roles"] for node in written["nodes"] if node["state"] == "offline"] == [["left over"]]
    assert written["state"]["nodes"] == len(written["nodes"]) - 1


@pytest.mark.parametrize(("failed", "down"), [([], []), ([result(25, "start", 1), stop(26)], [("web", 20, 60)])])
def test_a_resource_that_is_enabled_again_is_down_only_if_a_start_fails(read, failed, down):
    toggled = target_role(9, "Stopped"), stop(10), target_role(20, "Started")
    assert gaps(read(start(0), *toggled, *failed, start(60))) == down


def test_the_outage_of_a_group_begins_with_a_stop_on_request_that_a_failure_prolongs(read):
    ran = start(0, "ip"), start(1), scheduler(9, "Scheduling Node red for shutdown"), stop(10)
    cut_short = result(30, "monitor", 7, "ip"), stop(31, "ip"), start(40, "ip", "blue"), start(50, node="blue")
    [recovery] = service_state(read(*ran, *cut_short, files={"crm.txt": GROUP})).recoveries
    assert (recovery.name, recovery.longest_us, recovery.is_requested) == ("site", at(50) - at(10), False)


@pytest.mark.parametrize(("later", "is_gone"), [([], False), ([fenced(20, "red", by="blue")], True)])
def test_a_fencing_erases_the_failures_of_its_node(read, later, is_gone):
    data = read(start(0), result(10, "stop", 1), *later)
    assert is_cleaned_up(data, failures_of(data)[0]) is is_gone


@pytest.mark.parametrize(("second", "shown"), [(101, "red"), (1000, "blue")])
def test_of_two_partitions_the_lists_follow_the_quorate_one(read, second, shown):
    quorate = status(row("web", "Started red"), second=100, nodes="Online: [ red ]\nOFFLINE: [ blue ]")
    alone = status(row("web", "Stopped"), second=second, nodes="Online: [ blue ]\nOFFLINE: [ red ]", dc="blue")
    files = {"red/crm_mon.txt": quorate, "blue/crm_mon.txt": alone.replace("with quorum", "WITHOUT quorum")}
    assert last_status(read(files=files)).snapshot.cluster.dc == shown

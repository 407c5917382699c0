"""The states, failovers and ping nodes in the log of Heartbeat without Pacemaker."""

import pytest

from ha_report.cluster.event_lookups import events_of
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.diagnosis.engine import findings_of
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.history.model import State
from ha_report.history.nodes.departures import departures
from ha_report.history.periods import history_of
from tests.support.excerpts import line, seconds


def heartbeat(second, node, text):
    return line(second, node, "heartbeat", f"info: {text}")


def ipfail(second, node, text):
    return line(second, node, "ipfail", f"info: {text}")


def script(second, node, words):
    return line(second, node, "ResourceManager", f"info: Running /etc/ha.d/resource.d/{words}")


def returned(second, node, name):
    return line(second, node, "ResourceManager", f"ERROR: Return code 1 from /etc/ha.d/resource.d/{name}")


def done(second, node):
    return heartbeat(second, node, "mach_down takeover complete.")


def last_period(data, resource="mail", node="red"):
    return history_of(data).last(resource).get(node)


RED_IS_DEAD = heartbeat(100, "blue", "node red: is dead")
RED_WAS_IDLE = heartbeat(100, "blue", "Dead node red gave up resources.")
MORE = "Telling other node that we have more visible ping nodes."


@pytest.mark.parametrize(
    ("words", "name"),
    [
        ("IPaddr2 192.0.2.7/24/eth0", "IPaddr2_192.0.2.7"),
        ("Filesystem /dev/drbd0 /srv ext4", "Filesystem_/dev/drbd0"),
        ("IPv6addr 2001:db8:0:0:0:0:0:7/64", "IPv6addr_2001_db8_0_0_0_0_0_7"),
        ("portblock tcp 25 192.0.2.7 block", "portblock_tcp_25_192.0.2.7_block"),
    ],
)
def test_a_resource_is_named_after_its_script_and_what_that_acts_on(read, words, name):
    assert list(history_of(read(script(0, "red", f"{words} start"))).periods) == [name]


@pytest.mark.parametrize(
    ("after", "state", "second"),
    [
        pytest.param("", State.POSSIBLY_RUNNING, 0, id="the log ends"),
        pytest.param(done(9, "red"), State.RUNNING, 9, id="the takeover ends"),
        pytest.param(script(4, "red", "web start"), State.RUNNING, 4, id="the next script runs"),
        pytest.param(heartbeat(90, "red", "Link blue:eth0 up."), State.RUNNING, 0, id="the log goes on"),
        pytest.param(returned(2, "red", "mail") + done(9, "red"), State.POSSIBLY_RUNNING, 2, id="it fails"),
    ],
)
def test_a_start_has_worked_if_heartbeat_goes_on_without_an_error(read, after, state, second):
    period = last_period(read(script(0, "red", "mail start"), after))
    assert (period.state, seconds(period.begin_us)) == (state, second)


@pytest.mark.parametrize(
    ("first_second", "before", "which", "cause"),
    [
        pytest.param(0, "", "all", PeriodCause.REQUEST, id="hb_standby"),
        pytest.param(0, ipfail(95, "blue", MORE), "all", PeriodCause.PLACEMENT, id="ipfail"),
        pytest.param(0, "", "foreign", PeriodCause.PLACEMENT, id="auto_failback"),
        pytest.param(99, "", "all", None, id="the log begins too late"),
    ],
)
def test_a_handover_is_a_request_unless_heartbeat_may_have_decided_on_it(read, first_second, before, which, cause):
    data = read(
        script(first_second, "red", "mail start"),
        before,
        heartbeat(100, "red", f"red wants to go standby [{which}]"),
        script(101, "red", "mail stop"),
        heartbeat(102, "blue", f"standby: acquire [{which}] resources from red"),
    )
    assert (last_period(data).state, last_period(data).cause) == (State.STOPPED, cause)


@pytest.mark.parametrize(
    ("before", "is_lost_with_red"),
    [
        pytest.param(RED_IS_DEAD, True, id="it held resources"),
        pytest.param(RED_IS_DEAD + RED_WAS_IDLE, False, id="it held none"),
        pytest.param(
            script(0, "blue", "mail start") + done(1, "blue") + RED_IS_DEAD, False, id="it ran on the survivor"
        ),
        pytest.param(
            heartbeat(0, "blue", "Configuration validated. Starting heartbeat 3.0.6") + RED_IS_DEAD,
            False,
            id="it was never seen",
        ),
    ],
)
def test_what_a_takeover_starts_was_on_the_dead_node(read, before, is_lost_with_red):
    data = read(before, script(101, "blue", "mail start"), done(102, "blue"))
    assert (last_period(data) is not None) == is_lost_with_red


@pytest.mark.parametrize(("before", "kind"), [(done(71, "blue"), "shutdown"), ("", "lost")])
def test_an_idle_node_was_shut_down_only_if_the_takeover_came_before_its_death(read, before, kind):
    assert [each.kind for each in departures(read(before, RED_IS_DEAD, RED_WAS_IDLE))] == [kind]


@pytest.mark.parametrize("host", ["192.0.2.1", "router"])
def test_a_ping_node_is_no_member_and_has_no_cluster_link(read, host):
    data = read(
        heartbeat(10, "red", f"node {host}: is dead"),
        heartbeat(10, "red", f"Link {host}:{host} dead."),
        heartbeat(50, "red", f"Link {host}:{host} up."),
    )
    [loss] = facts_of(data, FactKind.PING_LOST, FactKind.LINK_DOWN, FactKind.ABSENT)
    assert (loss.kind, loss.node) == (FactKind.PING_LOST, "red")
    assert (seconds(loss.time_us), seconds(loss.end.latest_us)) == (10, 50)


@pytest.mark.parametrize("link", ["blue:eth1", "red:red"])
def test_a_link_to_a_peer_or_to_the_node_itself_names_no_ping_node(read, link):
    data = read(heartbeat(10, "red", f"Link {link} dead."))
    assert [event.kind for event in events_of(data, "link-state", "ping-node")] == ["link-state"]


@pytest.mark.parametrize(
    ("counts", "titles"),
    [
        (ipfail(0, "blue", MORE), ["hand over to blue"]),
        (ipfail(0, "red", "Giving up because we were told that we have less ping nodes."), ["to the other node"]),
        (ipfail(0, "blue", MORE) + ipfail(2, "blue", "Ping node count is balanced."), []),
    ],
)
def test_the_comparison_of_ipfail_explains_a_handover(read, counts, titles):
    data = read(counts, heartbeat(6, "blue", "red wants to go standby [all]"))
    findings = [finding for finding in findings_of(data) if finding.rule == "network-link-lost"]
    for finding, words in zip(findings, titles, strict=True):
        assert (finding.node, words in finding.title) == ("red", True)


def test_a_dispatch_that_is_late_by_milliseconds_is_no_pause(read):
    text = "WARN: G_SIG_dispatch: Dispatch function for SIGCHLD took too long to execute: 140 ms (> 30 ms)"
    assert not [each for each in findings_of(read(line(0, "red", "heartbeat", text))) if "frozen" in each.title]

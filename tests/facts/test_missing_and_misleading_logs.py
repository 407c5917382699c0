"""What the facts say of times in which a log is missing, and of lines that only look like a fencing or a loss."""

import pytest

from ha_report.cluster.model.state_causes import Onset
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import FencingError
from tests.support.excerpts import back, controller, fenced, line, lost, result, row, seconds, start, status, stop

FOLLOWS = controller(0, "red", "State transition S_PENDING -> S_NOT_DC")
LEADS = controller(0, "red", "State transition S_ELECTION -> S_INTEGRATION")


def fact_spans(data, *kinds):
    return [
        (fact.kind.value, seconds(fact.begin.latest_us), fact.end and seconds(fact.end.earliest_us))
        for fact in facts_of(data, *kinds)
    ]


@pytest.mark.parametrize(
    ("role", "restart", "kind"),
    [(FOLLOWS, 40, "unseen"), (LEADS, 40, "down"), (FOLLOWS, 12, "down")],
    ids=["it may have run on blue", "the DC would show that", "no time for that"],
)
def test_one_log_shows_an_outage_only_if_no_other_node_can_have_run_the_resource(read, role, restart, kind):
    data = read(role, back(0, "blue"), start(1), stop(10), start(restart))
    assert fact_spans(data, FactKind.DOWN, FactKind.UNSEEN) == [(kind, 10, restart)]


def test_a_run_does_not_extend_through_hours_without_a_log(read):
    data = read(FOLLOWS, start(1), files={"crm_mon.txt": status(row("web", "Started red"), second=9000)})
    assert fact_spans(data, FactKind.RAN) == [("ran", 1, 601), ("ran", 9000, None)]


@pytest.mark.parametrize(("action", "count"), [("on", 0), ("off", 1)])
def test_unfencing_is_no_fencing(read, action, count):
    done = f"notice: Operation '{action}' targeting blue by blue for pacemaker-controld.8@red: OK"
    lines = line(5, "red", "pacemaker-fenced", done), controller(5, "red", "Fence operation 2 for blue succeeded")
    data = read(back(0, "blue"), *lines)
    assert len(facts_of(data, FactKind.FENCED)) == len(facts_of(data, FactKind.ABSENT)) == count


def test_a_remote_node_is_away_from_the_failure_of_its_connection(read):
    connects = back(1, "far"), start(1, "far"), lost(1.1, "far")
    data = read(LEADS, *connects, result(20, "monitor", 1, "far"), lost(30, "far"), back(40, "far"))
    assert fact_spans(data, FactKind.ABSENT) == [("absent", 20, 40)]


@pytest.mark.parametrize(("fencing", "splits"), [([], 1), ([fenced(25, "blue", by="red")], 0)])
def test_a_second_dc_shows_a_split_unless_the_node_was_reset(read, fencing, splits):
    second_dc = controller(40, "red", "Another DC detected: blue (op=noop)")
    data = read(LEADS, back(1, "blue"), lost(20, "blue"), *fencing, back(40, "blue"), second_dc)
    assert len(facts_of(data, FactKind.SPLIT)) == splits


def fencer(second, text):
    return line(second, "red", "pacemaker-fenced", f"notice: {text}")


@pytest.mark.parametrize(
    ("text", "kind", "error"),
    [
        ("Received manual confirmation that blue has been fenced", FactKind.FENCING_CONFIRMED, None),
        (
            "Peer's 'reboot' action targeting blue for client crmd.8 timed out",
            FactKind.FENCING_FAILED,
            FencingError.TIMED_OUT,
        ),
        (
            "Failing action 'reboot' targeting blue originating from client crmd.8@green: Originator is dead",
            FactKind.FENCING_FAILED,
            FencingError.ERROR,
        ),
    ],
)
def test_the_fencer_alone_shows_how_a_fencing_ended(read, text, kind, error):
    data = read(LEADS, back(1, "blue"), lost(20, "blue"), fencer(30, text))
    [fact] = facts_of(data, FactKind.FENCED, FactKind.FENCING_FAILED, FactKind.FENCING_CONFIRMED)
    assert (fact.kind, fact.node, fact.specifics, fact.others) == (kind, "blue", error, ())


def test_a_remote_node_that_asked_to_leave_is_away_from_the_stop_of_its_connection(read):
    asks = controller(20, "red", "far requested shutdown of its remote connection")
    data = read(LEADS, back(1, "far"), start(1, "far"), asks, stop(23, "far"))
    assert fact_spans(data, FactKind.ABSENT) == [("absent", 23, None)]
    assert facts_of(data, FactKind.ABSENT)[0].onset is Onset.REQUEST

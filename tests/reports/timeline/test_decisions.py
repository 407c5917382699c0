from reports.content.report_data import Bar, Lane
from reports.timeline.svg import Connection, connections
from tests.reports.sample_data import cluster_data, event
from tests.reports.timeline.timelines import second, start, stop, timeline_of


def planned(number, operation, places):
    text = f"Actions: {operation} r_ip ( {places} )"
    return event(number, text, kind="action-planned", resource="r_ip", operation=operation, value=places)


def decisions(*events):
    """Return the decisions about r_ip, which starts on node01 in the second second."""
    made = timeline_of(cluster_data([event(0, "x", kind="controller-state"), *events, event(60, "x", kind="quorum")]))
    marks = [mark for lane in (*made.resources, *made.quiet_lanes) for mark in lane.marks]
    return [
        (dict(mark.words)["how"], dict(mark.words)["places"], mark.time) for mark in marks if mark.kind == "decided"
    ]


def test_a_plan_is_a_decision_unless_the_resource_starts_for_the_first_time():
    events = (
        planned(1, "Start", "node01"),
        start(2, "node01"),
        planned(10, "Move", "Started node01 -> node02"),
        stop(11, "node01"),
    )
    assert decisions(*events) == [("Move", "node01 → node02", second(10))]


def test_a_plan_that_the_scheduler_repeats_is_one_decision():
    events = [start(2, "node01"), *(planned(number, "Recover", "node01") for number in (10, 12, 14))]
    assert [time for _, _, time in decisions(*events)] == [second(10)]


def bar(begin, end, state, on=None):
    return Bar(second(begin), second(end), state, on)


LOST = Lane("node01", "node", (bar(0, 10, "online"), bar(10, 60, "lost")), departures=((second(10), ("a", "c")),))
CALM = Lane("node02", "node", (bar(0, 60, "online"),))
MOVED = Lane("a", "resource", (bar(0, 10, "started", "node01"), bar(10, 12, "down"), bar(12, 60, "started", "node02")))
STAYED = Lane("b", "resource", (bar(0, 60, "started", "node02"),))


def test_a_line_leads_from_a_lost_node_to_each_resource_that_it_ran():
    last = MOVED._replace(name="c")
    parts = connections([LOST, CALM], [MOVED, STAYED, last, STAYED._replace(name="d")])
    through = Connection(second(10), continues=True)
    assert parts == {
        id(LOST): [through._replace(begins=True)],
        id(CALM): [through],
        id(MOVED): [through._replace(points_here=True)],
        id(STAYED): [through],
        id(last): [Connection(second(10), points_here=True)],
    }


def test_no_line_leads_from_a_node_that_ran_nothing():
    assert connections([LOST, CALM], [STAYED]) == {}


def test_a_change_of_role_names_only_its_node():
    events = (start(2, "node01"), planned(10, "Promote", "Unpromoted -> Promoted node01"))
    assert decisions(*events) == [("Promote", "node01", second(10))]


def test_the_plans_for_a_resource_that_never_ran_or_failed_are_no_decisions():
    assert decisions(planned(1, "Start", "node01"), start(5, "node01", resource="other")) == []

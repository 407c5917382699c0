"""The timeline of one incident: its period, its lanes and its pins."""

from ha_report.common.time_bounds import Bounds, at
from ha_report.common.times import microseconds
from ha_report.facts.model import Fact, FactKind
from ha_report.incidents.account.model import AccountLink, LinkRole
from ha_report.wording.statements import Statement
from reports.content.report_data import Lane, Timeline
from reports.incident_list.model import IncidentEntry, ServiceDowntime
from reports.timeline.incident_chart import MAX_LANES, incident_chart
from tests.reports.timeline.timelines import bar, second


def moment(number):
    return at(microseconds(second(number)))


OUTAGE = Fact(FactKind.DOWN, moment(1000), moment(1100), "web", id="down-1")
OLD_ABSENCE = Fact(FactKind.ABSENT, moment(0), Bounds(moment(0).time_us, moment(1050).time_us), id="absent-1")
FAULT = AccountLink(LinkRole.FAULT, moment(1000), Statement("web failed", (OUTAGE.id,), ()))
WEB = Lane("web", "resource", (bar(0, 1000), bar(1000, 1100, "down"), bar(1100, 9000)))
LOST = Lane("red", "node", (bar(0, 1000, "online"), bar(1000, 9000, "lost")))


def chart_of(nodes=(), resources=(WEB,), events=(FAULT,), outage=OUTAGE, as_of_us=None):
    timeline = Timeline(second(0), second(9000), None, {}, nodes, resources, (), (), ())
    end_us, downtimes = outage.end and outage.end.time_us, (ServiceDowntime("web", Bounds()),)
    entry = IncidentEntry(1, outage.begin, end_us, outage.lasts, downtimes, "", "web failed", None, (outage.id,))
    return incident_chart(timeline, entry, events, {outage.id: outage, OLD_ABSENCE.id: OLD_ABSENCE}, as_of_us)


def names(chart):
    return [lane.name for lane in chart.lanes]


def test_a_node_that_only_became_the_dc_and_the_resource_of_another_incident_have_no_lane():
    elected = Lane("blue", "node", (bar(0, 1010, "online"), bar(1010, 9000, "online")._replace(is_dc=True)))
    assert names(chart_of((LOST, elected), (WEB._replace(name="mail"), WEB))) == ["red", "web"]


def test_a_node_that_may_have_returned_long_before_is_not_drawn_as_fenced():
    bars = bar(0, 1050, "fenced")._replace(facts=(OLD_ABSENCE.id,)), bar(1050, 9000, "online")
    assert names(chart_of([Lane("blue", "node", bars)])) == ["web"]


def test_of_too_many_lanes_the_service_stays_and_the_rest_are_counted():
    chart = chart_of([LOST._replace(name=f"node{number}") for number in range(MAX_LANES + 2)])
    assert (len(chart.lanes), names(chart)[-1], chart.lanes_left_out) == (MAX_LANES, "web", 3)


def test_a_distant_trigger_is_at_the_edge_and_a_near_one_in_the_period():
    triggers = [FAULT._replace(role=LinkRole.TRIGGER, time=moment(number)) for number in (10, 950)]
    distant, near, _ = chart_of(events=(*triggers, FAULT)).pins
    assert (distant.x, distant.is_in_period, near.is_in_period) == (0, False, True)


def test_hours_of_a_lasting_outage_do_not_squeeze_its_beginning():
    ban = FAULT._replace(role=LinkRole.OBSTACLE, time=Bounds(), holds=True)
    chart = chart_of(events=(FAULT, ban, ban), outage=OUTAGE._replace(end=None))
    assert second(1000) < chart.layout.timeline.end < second(1100)
    assert [pin.head_x for pin in chart.pins][1:] == [92, 100]


def test_an_incident_that_ended_before_the_timeline_has_no_chart():
    assert chart_of(events=(), outage=OUTAGE._replace(begin=moment(-90), end=moment(-50))) is None


def test_what_still_holds_is_pinned_at_the_time_of_the_reported_state():
    ban = FAULT._replace(role=LinkRole.OBSTACLE, time=Bounds(), holds=True)
    chart = chart_of(events=(FAULT, ban), outage=OUTAGE._replace(end=None), as_of_us=moment(1020).time_us)
    assert chart.pins[-1].x == round(chart.layout.x_percent(second(1020)), 3)


def test_a_pin_is_at_the_time_of_its_event():
    chart = chart_of()
    [pin], [lane] = chart.pins, chart.lanes
    assert f"{pin.x:.3f}%" == chart.layout.box(lane.bars[1]).x


def test_a_group_that_is_partly_down_shows_its_members():
    web, vip = WEB._replace(bars=(bar(0, 1000), bar(1000, 9000, "down"))), Lane("vip", "resource", (bar(0, 9000),))
    partly, wholly = (Lane("g", "group", web.bars, members=(each, web)) for each in (vip, vip._replace(bars=web.bars)))
    assert names(chart_of(resources=(partly,))) == ["vip", "web"]
    assert names(chart_of(resources=(wholly,))) == ["g"]

"""What the segments say of small clusters, and what the totals and charts make of them."""

import csv
import json
from datetime import datetime

import pytest

from ha_report.cluster.cluster_data import Window
from ha_report.common.time_bounds import Bounds
from ha_report.common.times import SECOND, microseconds
from ha_report.diagnosis.engine import findings_of
from ha_report.facts.lapse import Lapse
from ha_report.incidents import lapses, resource_downtime
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.segments.model import Segment, Served, Why, clipped, downtime_of, overlay
from ha_report.incidents.segments.of_resources import resource_segments, run_segments
from ha_report.reading.build import build
from ha_report.views.incident_list.availability import availability_of
from ha_report.views.incident_list.overview import overview_of
from ha_report.views.timeline.build_timeline import build_timeline
from reports.html.overview import overview_of as overview_layout_of
from reports.html.page import render
from tests.incidents.pacemaker_lines import idle, result, said
from tests.incidents.small_cluster import cluster, edit, links_of, recovery, standby
from tests.support.all_cases import each_case, staged
from tests.support.outputs import only_line, printed, unwrapped
from tests.support.outputs_agree import full_report
from tests.support.timed_logs import at

pytestmark = pytest.mark.bulk

NEWS = "primitive news ocf:heartbeat:Dummy op monitor interval=15s"
ADDED = '++ /cib/configuration/resources:  <primitive id="news" class="ocf" provider="heartbeat" type="Dummy"/>'
MAINTENANCE = (
    "+  /cib/configuration/crm_config/cluster_property_set[@id='cib-bootstrap-options']"
    "/nvpair[@id='cib-bootstrap-options-maintenance-mode']:  @value="
)


def totals_of(data, service):
    return next(row for row in overview_of(data, data.asked).services if row.service == service)


def bars_of(data, name):
    timeline = build_timeline(data, [], None, for_terminal=False)
    [lane] = (lane for lane in timeline.lanes if lane.name == name)
    return [(bar.state, round((microseconds(bar.begin) - at(0)) / SECOND)) for bar in lane.bars]


def test_the_first_claim_on_a_time_holds():
    down, up = (
        Segment(*span, served, Why.OUTAGE, "web") for span, served in (((3, 5), Served.NO), ((0, 9), Served.YES))
    )
    segments = overlay([down, down._replace(end_us=7, served=Served.UNKNOWN), up])
    assert [(*each.span, each.served.value) for each in segments] == [
        (0, 3, "yes"), (3, 5, "no"), (5, 7, "unknown"), (7, 9, "yes")
    ]  # fmt: skip
    assert downtime_of(segments) == (2, 4)
    assert downtime_of(clipped(segments, (4, 6))) == (1, 2)


def test_a_failure_is_unknown_from_the_last_good_monitor_and_certain_from_the_failed_one(tmp_path):
    with cluster(tmp_path, *recovery(600), idle(900)) as data:
        segments = clipped(resource_segments(data, "mail"), (at(1), at(900)))
    assert [(each.served.value, each.node) for each in segments] == [
        ("yes", "blue"), ("unknown", "blue"), ("no", "blue"), ("yes", "blue")
    ]  # fmt: skip
    assert segments[2].span == (at(600), at(602))


def test_the_time_before_a_service_was_created_is_no_uptime(tmp_path):
    created = *edit(799, ADDED), result(800, "start", name="news")
    outage = (
        result(850, "monitor", "error", "news"),
        result(851, "stop", name="news"),
        result(875, "start", name="news"),
    )
    with cluster(tmp_path, *created, *outage, idle(900), settings=[NEWS]) as data:
        news = totals_of(data, "news")
    assert news.in_service.length_us == 100 * SECOND
    assert news.in_service.most == pytest.approx(75)
    assert news.spans[0].kind == "unused"


def test_a_service_that_never_got_past_its_first_start_was_never_available(tmp_path):
    failed = result(830, "start", "error", "news"), result(831, "stop", name="news")
    with cluster(tmp_path, *edit(800, ADDED), *failed, idle(840), settings=[NEWS]) as data:
        assert totals_of(data, "news").in_service[1:] == (0, 0)


@pytest.mark.parametrize(("ending", "observed_s"), [((), 300), (edit(600, MAINTENANCE + "false"), 900)])
def test_maintenance_is_observed_only_if_the_service_was_well_afterwards(tmp_path, ending, observed_s):
    with cluster(tmp_path, *edit(300, MAINTENANCE + "true"), *ending, idle(900)) as data:
        mail = totals_of(data, "mail")
    assert mail.observed.length_us / SECOND == pytest.approx(observed_s, abs=1)
    assert mail.in_service.least == pytest.approx(100 * observed_s / 900, abs=1)


def test_totals_leave_out_an_outage_after_their_period(tmp_path):
    with cluster(tmp_path, *recovery(300), *recovery(600), idle(900)) as data:
        [mail] = (row for row in availability_of(data, (at(0), at(500))) if row.service == "mail")
    assert (mail.incidents, mail.listed.downtime.earliest_us) == (1, 2 * SECOND)


def test_members_that_arrive_minutes_apart_are_not_dated_together(tmp_path):
    stops = result(301, "stop", name="shop"), result(302, "stop", name="disk")
    starts = result(303, "start", name="disk", node="red"), result(600, "start", name="shop", node="red")
    failure = result(300, "monitor", "error", "shop")
    with cluster(tmp_path, failure, *stops, *starts, idle(900)) as data:
        [move] = (link for link in links_of(data) if "moved" in link.statement.text)
    assert (move.statement.text, move.time.time_us) == ("shop moved from blue to red", at(600))
    assert "store" in move.brief


def test_the_timeline_tells_planned_work_from_a_failure_and_its_uncertain_beginning(tmp_path):
    move = *standby(600, "blue"), result(601, "stop", name="mail"), result(606, "start", name="mail", node="red")
    with cluster(tmp_path, *recovery(300), *move, idle(900)) as data:
        states = [state for state, _ in bars_of(data, "mail")]
    assert states == ["started", "maybe", "down", "started", "planned", "started"]


def test_a_clone_shows_when_it_may_not_have_been_promoted_and_when_it_was_not(tmp_path):
    settings = ["primitive db ocf:pacemaker:Stateful op monitor interval=10s", "clone db-clone db meta promotable=true"]
    begun = result(1, "start", name="db"), result(1, "start", name="db", node="red"), result(2, "promote", name="db")
    failover = (
        result(300, "monitor", "error", "db"),
        result(301, "demote", name="db"),
        result(320, "promote", "ok", "db", "red"),
    )
    with cluster(
        tmp_path,
        *begun,
        *failover,
        idle(900),
        said(900, "State transition S_NOT_DC -> S_NOT_DC", node="red"),
        settings=settings,
    ) as data:
        assert bars_of(data, "db-clone")[1:] == [
            ("promoted", 2),
            ("maybe", 289),
            ("not-promoted", 300),
            ("promoted", 320),
        ]


@pytest.fixture
def refusals(tmp_path, monkeypatch):
    """A cluster whose mail failed its clients until a monitor noticed, and may have done so again later."""
    found = [
        Lapse("mail", Bounds(at(190), at(200)), Bounds(at(302), at(302)), True, "mail refused its clients", "blue"),
        Lapse("mail", Bounds(at(500), at(500)), Bounds(at(560), at(560)), False, "mail logged refusals", "blue"),
        Lapse("mail", Bounds(at(300), at(300)), Bounds(at(302), at(302)), True, "mail was restarting", "blue"),
    ]
    monkeypatch.setattr(lapses, "_FINDERS", (lambda _data: found,))
    with cluster(tmp_path, *recovery(300), idle(900)) as data:
        yield data


def downtime_spans(data):
    return [(row.begin_us, row.end_us) for row in resource_downtime.downtime_rows(data)]


def test_the_downtime_table_leaves_out_what_the_cluster_did_not_notice(refusals):
    assert downtime_spans(refusals) == [(at(300), at(302))]


@pytest.mark.parametrize(("kept", "expected"), [((1, 900), [(600, 602)]), ((601, 900), [(601, 602)]), ((700, 900), [])])
def test_the_downtime_table_has_only_what_the_segments_have(tmp_path, monkeypatch, kept, expected):
    period = tuple(map(at, kept))
    monkeypatch.setattr(resource_downtime, "run_segments", lambda *args: clipped(run_segments(*args), period))
    with cluster(tmp_path, *recovery(600), idle(900)) as data:
        assert downtime_spans(data) == [(at(begin), at(end)) for begin, end in expected]


def test_an_outage_that_the_cluster_did_not_notice_has_a_row_and_counts_once(refusals, tmp_path):
    listing = json.loads(printed("list", tmp_path, "--format", "json"))
    assert [(row["certain"], *row["seconds"].values()) for row in listing["unnoticed"]] == [
        (True, 100, 110),
        (False, 0, 60),
    ]
    assert listing["services"][0]["seconds"] == {"least": 102, "most": 172}
    assert "mail may have been down: mail logged refusals" in unwrapped(printed("list", tmp_path))
    rows = list(csv.DictReader(printed("list", tmp_path, "--format", "csv").splitlines()))
    assert {row["kind"] for row in rows} <= {"incident", "planned", "total", "replication", "note"}  # as released
    assert [(row["unnoticed"], row["downtime_most_s"]) for row in rows if row["unnoticed"]] == [
        ("certain", "110"),
        ("possible", "60"),
    ]
    assert [bar for bar in bars_of(refusals, "mail") if bar[0] != "started"] == [
        ("maybe", 190), ("unserved", 200), ("down", 300), ("maybe", 500)
    ]  # fmt: skip
    page = render(full_report(refusals, findings_of(refusals)))
    assert "running, but failing its clients" in page
    assert "mail refused its clients" in page


@pytest.mark.parametrize(
    ("begin", "end", "option", "least_s", "text"),
    [
        ((840, 840), None, (), 60, "60 s so far"),
        ((-300, 900), None, (), 0, "not over"),
        ((-300, 840), None, (), 60, "at least 60 s so far"),
        ((200, 200), (360, 360), ("--from", "2026-11-23 00:05"), 60, "at least 60 s"),
        ((240, 240), (400, 400), ("--to", "2026-11-23 00:05"), 60, "at least 60 s"),
    ],
)
def test_an_unnoticed_outage_that_may_reach_beyond_the_period_has_no_upper_bound(
    tmp_path, monkeypatch, begin, end, option, least_s, text
):
    lapse = Lapse("mail", Bounds(*map(at, begin)), end and Bounds(*map(at, end)), True, "mail was cut off", "blue")
    monkeypatch.setattr(lapses, "_FINDERS", (lambda _data: [lapse],))
    with cluster(tmp_path, idle(900)):
        [row] = json.loads(printed("list", tmp_path, "--format", "json", *option))["unnoticed"]
        assert f"mail {text} mail was cut off" in unwrapped(printed("list", tmp_path, *option))
    assert row["seconds"] == {"least": pytest.approx(least_s, abs=1), "most": None}
    assert microseconds(datetime.fromisoformat(row["begin"]["earliest"])) == at(begin[0])


def test_the_text_says_how_long_a_service_was_observed(tmp_path):
    away = result(900, "stop", name="mail"), result(2000, "start", name="mail")
    with cluster(tmp_path, *recovery(600), *away):
        text = printed("list", tmp_path)
    assert only_line(text[text.index("Totals") :], "mail").endswith("15 min")
    assert "Availability leaves out up to 18.3 min" in unwrapped(text)


@staged("disk-full-failover")
def test_the_timeline_has_no_outage_from_before_the_period(case):
    later = build(case.data.sources, case.readings, Window(incidents_of(case.data)[-1].end_us + SECOND, None))
    timeline = build_timeline(later, [], None, for_terminal=False)
    assert incidents_of(later) == []
    assert microseconds(timeline.begin) >= later.asked.begin_us
    assert [bar for lane in timeline.resources for bar in lane.bars if bar.state == "down"] == []


@each_case(["busy_night/14-node-lost-fence-broken"])
def test_the_legend_of_the_overview_explains_the_colours_of_nodes(case):
    assert {"offline", "standby"} <= set(overview_layout_of(case.report, case.report.timeline).legend_kinds)


@each_case(["field/healthy/firewalld-reload-with-trusted-link"])
def test_a_new_service_that_became_unreachable_at_an_unknown_time_may_have_been_available(case):
    [row] = case.report.overview.services
    assert (row.observed.least, row.observed.most) == (0, 100)

"""A sustained run of refused clients may have been an outage.  What a healthy server logs, too, is none."""

import re

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.incidents.lapses import lapses_of
from ha_report.knowledge.base import refusals
from tests.evidence.unnoticed.database_bundles import LOGS, START, bundle, logged, reading, seconds_of
from tests.support.each_row import for_each
from tests.support.outputs import printed, unwrapped
from tests.support.outputs_agree import full_report

READY = logged("LOG:  database system is ready to accept connections", START)
NO_ENTRY = 'FATAL:  no pg_hba.conf entry for host "192.0.2.7", user "shop", database "shop", no encryption'
NO_SLOT = "FATAL:  sorry, too many clients already"
STRANGER = NO_ENTRY.replace("192.0.2.7", "192.0.2.99")
BAD_LOGIN = 'FATAL:  password authentication failed for user "{}"'
RUN = range(400, 461)


def lapses(folder, server_log, end=900, **options):
    with reading(bundle(folder, end, server_log, **options)) as data:
        return [(seconds_of(each.begin), seconds_of(each.end), each.is_certain) for each in lapses_of(data)]


@pytest.mark.parametrize("row", refusals(), ids=lambda row: row.id)
def test_each_refusal_is_a_finding_with_a_step_while_it_lasts(tmp_path, row):
    agent = next(name for name in LOGS if row.services[0].startswith(name))
    server_log = [*READY, *logged(row.example, *RUN)]
    with reading(bundle(tmp_path, 460, server_log, agent=agent, answer=["connections 5", "result answered"])) as data:
        [finding] = [each for each in findings_of(data) if each.claim.at_end.is_live_warning]
        assert (finding.rule, finding.node) == ("clients-refused", "node01")
        assert "{" not in finding.title + finding.remedy[0]
        assert [(each.end, each.is_certain) for each in lapses_of(data)] == [(None, False)]


@for_each(refusals())
def test_the_example_of_a_refusal_has_an_anchor_and_is_not_exempt(row):
    assert any(anchor in row.example for anchor in row.anchors)
    assert not (row.unless and re.search(row.unless, row.example))


def test_a_lasting_run_is_no_all_clear(tmp_path):
    screen = unwrapped(printed("show", bundle(tmp_path, 460, [*READY, *logged(NO_ENTRY, *RUN)])))
    assert screen.startswith("Running, but may not work: shop on node01")
    assert "shop from 192.0.2.7 not admitted by pg_hba.conf" in screen


def test_the_list_tells_a_lasting_run_once(tmp_path):
    listing = unwrapped(printed("list", bundle(tmp_path, 460, [*READY, *logged(NO_ENTRY, *RUN)])))
    assert "at most 61 s so far shop may have been down" in listing
    assert listing.count("pg_hba.conf") == 1


def report_with_look(folder, refusal, *answer):
    with reading(bundle(folder, 460, [*READY, *logged(refusal, *RUN)], answer=answer)) as data:
        return full_report(data, findings_of(data))


def test_refusals_for_lack_of_slots_date_the_outage_of_waiting_commits(tmp_path):
    report = report_with_look(tmp_path, NO_SLOT, "waiting_commit 7 1")
    [row] = report.overview.unnoticed
    assert "commits waited" in row.cause
    assert report.postmortem.form[0].contents.startswith("shop has been down for 60 s to 6 min so far")


def test_waiting_commits_do_not_explain_other_refusals(tmp_path):
    refusals, commits = report_with_look(tmp_path, NO_ENTRY, "waiting_commit 7 1").overview.unnoticed
    assert "pg_hba.conf" in refusals.cause
    assert not refusals.is_certain
    assert seconds_of(refusals.begin) == (399, 400)
    assert seconds_of(commits.begin) == (102, 460)  # they may have begun to wait during the refusals


@pytest.mark.parametrize(
    ("answer", "impact"),
    [
        (["waiting_commit 7 1"], "shop has been down for at most 6 min so far"),
        (["suspended 8 server"], "shop may have been down for at most 6 min so far"),
        ([], "shop may have been down for at most 61 s so far"),
    ],
)
def test_the_impact_covers_all_lasting_faults_of_the_service(tmp_path, answer, impact):
    assert report_with_look(tmp_path, NO_ENTRY, *answer).postmortem.form[0].contents.startswith(impact)


def test_the_postmortem_has_the_row_of_its_service_even_if_that_rests_on_other_lines(tmp_path):
    with reading(bundle(tmp_path, 460, [*READY, *logged(NO_SLOT, *RUN)], answer=["suspended 8 server"])) as data:
        report = full_report(data, [each for each in findings_of(data) if each.rule == "service-not-serving"])
    [row] = report.overview.unnoticed
    assert "suspended" in report.headline.text
    assert "refusing clients" in row.cause
    assert report.postmortem.form[0].contents.startswith("shop may have been down")


def test_a_run_that_has_stopped_is_over_at_once(tmp_path):
    screen = unwrapped(printed("show", bundle(tmp_path, 470, [*READY, *logged(NO_ENTRY, *RUN)])))
    assert "may not work" not in screen
    assert "kept refusing clients" in screen
    assert "resolved by 00:07:41" in screen


def test_a_run_is_bounded_by_its_pace(tmp_path):
    assert lapses(tmp_path, [*READY, *logged(NO_ENTRY, *RUN[::5])]) == [((395, 400), (460, 465), False)]


def test_a_client_that_is_always_refused_hides_no_run_of_another(tmp_path):
    server_log = [*READY, *logged(STRANGER, *range(START, 900, 3)), *logged(NO_ENTRY, *RUN)]
    assert lapses(tmp_path, server_log) == [((399, 400), (460, 461), False)]


HEALTHY = {
    "all the time": logged(NO_ENTRY, *range(START, 901, 2)),
    "once a minute": logged(NO_ENTRY, *range(START, 900, 60)),
    "now and then, and in a run": logged(NO_ENTRY, 150, 270, *RUN, 700),
    "one short burst": logged(NO_ENTRY, *range(400, 410)),
    "ever new accounts": [(second, BAD_LOGIN.format(second)) for second in range(START, 901, 5)],
    "the replication account": logged(BAD_LOGIN.format("copier"), *RUN),
    "no such account": [
        *logged(BAD_LOGIN.format("admin"), *RUN),
        *logged('DETAIL:  Role "admin" does not exist.', *RUN),
    ],
    "the same account gets in": [*logged(NO_ENTRY, *RUN), *logged("LOG:  connection authorized: user=shop db", 430)],
    "before the cluster started it": logged(NO_ENTRY, *range(10, 70)),
}


@pytest.mark.parametrize("name", HEALTHY)
def test_refusals_of_a_healthy_server_are_no_outage(tmp_path, name):
    assert lapses(tmp_path, [*READY, *HEALTHY[name]]) == []


@pytest.mark.parametrize(("connections", "expected"), [(0, [((START, 700), None, False)]), (12, [])])
def test_a_run_that_fills_the_last_lines_counts_if_no_client_is_connected(tmp_path, connections, expected):
    answer = [f"connections {connections}", "result answered"]
    assert lapses(tmp_path, logged(NO_ENTRY, *range(700, 901)), answer=answer) == expected


def test_a_run_may_go_on_in_the_gap_after_its_bundle(tmp_path):
    first = bundle(tmp_path / "first", 460, [*READY, *logged(NO_ENTRY, *RUN)])
    second = bundle(tmp_path / "second", 2000, logged("LOG:  checkpoint starting: time", 1500), since=1400)
    with reading(first, second) as data:
        assert [seconds_of(each.end) for each in lapses_of(data)] == [(460, 1500)]


def test_a_lack_of_slots_may_have_begun_with_clients_that_hung(tmp_path):
    server_log = [*READY, *logged("FATAL:  sorry, too many clients already", *RUN)]
    assert lapses(tmp_path, server_log) == [((None, 400), (460, 461), False)]

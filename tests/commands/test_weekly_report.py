"""`list` as a weekly report: availability, and the same content in every format and width."""

import csv
import json
from itertools import pairwise

import pytest

from ha_report.common.time_bounds import Bounds
from ha_report.common.times import SECOND
from ha_report.views.incident_list.overview import overview_of
from reports.incident_list.availability_texts import decimals_for, percent_text
from reports.incident_list.entry_texts import compact_length_text
from reports.incident_list.model import Overview, ServiceAvailability, ServiceSpan, Share
from reports.terminal.style import display_width
from tests.incidents.pacemaker_lines import idle, result
from tests.incidents.small_cluster import cluster, recovery
from tests.support.outputs import only_line, printed, unwrapped
from tests.support.timed_logs import write

pytestmark = pytest.mark.bulk

MORNING = "sample:morning"


def csv_rows(source):
    return list(csv.DictReader(printed("list", source, "--format", "csv").splitlines()))


@pytest.mark.parametrize(
    ("least", "most", "text"),
    [
        (100, 100, "100%"),
        (83.4, 87.2, "83–88%"),
        (95.04, 99.96, "95.0–100.0%"),
        (99.9123, 99.9456, "99.91–99.95%"),
        (99.99999999, 99.99999999, "99.999999%"),
        (60.5, 100, "60–100%"),
        (0, 0, "0%"),
        (None, 95.01, "at most 95.1%"),
        (None, 100, "not known"),
        (0, 100, "not known"),
    ],
)
def test_rounding_never_hides_an_outage(least, most, text):
    share = Share(SECOND, least, most)
    assert percent_text(share, decimals_for([share])) == text


def test_all_services_have_one_precision():
    shares = [Share(SECOND, *bounds) for bounds in ((18.26, 84.1), (99.95, 99.95), (100, 100))]
    assert [percent_text(share, decimals_for(shares)) for share in shares] == ["18.26–84.10%", "99.95%", "100%"]


@pytest.mark.parametrize(("least", "most", "text"), [(72, 80, "72–80 s"), (67, 180, "67 s–3 min"), (5, 5, "5 s")])
def test_a_compact_range_has_each_unit_once(least, most, text):
    assert compact_length_text(Bounds(least * SECOND, most * SECOND)) == text


def test_time_that_no_log_shows_is_neither_available_nor_down(tmp_path):
    away = result(900, "stop", name="mail"), result(2000, "start", name="mail")
    with cluster(tmp_path, *recovery(600), *away) as data:
        mail = next(row for row in overview_of(data, data.asked).services if row.service == "mail")
    assert mail.in_service.least < 100 * 900 / 2000 < 99 < mail.in_service.most
    assert mail.observed.length_us <= 901 * SECOND
    assert mail.observed.least > 95
    assert sum(span.end_us - span.begin_us for span in mail.spans if span.kind == "unseen") >= 1099 * SECOND
    assert all(before.end_us <= after.begin_us for before, after in pairwise(mail.spans))


def test_a_service_that_never_ran_has_no_availability(tmp_path):
    spare = "primitive spare ocf:heartbeat:Dummy meta target-role=Stopped"
    with cluster(tmp_path, idle(0), *recovery(600), idle(900), settings=[spare]):
        totals = {row["service"]: row["availability_least"] for row in csv_rows(tmp_path) if row["kind"] == "total"}
    assert totals.keys() == {"mail", "store"}
    assert float(totals["mail"]) < float(totals["store"]) == 100


@pytest.mark.parametrize(("kind", "is_listed"), [("planned", False), ("unseen", True)])
def test_a_gap_in_the_logs_gives_a_disabled_service_no_availability(kind, is_listed):
    spans = ServiceSpan(0, 40, "unseen"), ServiceSpan(40, 100, kind)
    row = ServiceAvailability("spare", 0, Bounds(), Bounds(), Share(100, 60, 100), Share(60, 100, 100), None, 40, spans)
    assert bool(Overview((0, 100), (row,)).used_services) == is_listed


@pytest.mark.parametrize(("columns", "language"), [("", "en"), ("45", "en"), ("150", "en"), ("60", "ja")])
def test_the_list_fits_the_terminal_and_loses_nothing(monkeypatch, columns, language):
    monkeypatch.setenv("COLUMNS", columns)
    *lines, _command = printed("list", MORNING, "--lang", language).splitlines()
    assert max(map(display_width, lines)) <= int(columns or 80)
    assert all(word in "".join(lines) for word in ("SIGSEGV", "2.6", "oncall", "54–60%"))


def test_markdown_has_the_cells_of_the_terminal():
    markdown, text = printed("list", MORNING, "--format", "markdown"), unwrapped(printed("list", MORNING))
    cells = [cell for words in ("By hand", "%") for cell in only_line(markdown, words).strip("| ").split(" | ")]
    assert "SIGSEGV" in cells[4]
    assert cells[5].startswith("By hand: oncall")
    sentences = [sentence for cell in cells for sentence in cell.split(". ")]  # the terminal gives each a line
    assert [sentence for sentence in sentences if sentence not in text] == []


def test_csv_has_the_figures_of_the_json():
    listing, rows = json.loads(printed("list", MORNING, "--format", "json")), csv_rows(MORNING)
    assert [row["kind"] for row in rows] == ["incident", "incident", "planned", "planned", "total"]
    for row, incident, by in zip(rows, listing["incidents"], ("cluster", "hand"), strict=False):
        assert row["recovered_by"] == incident["recovery"]["by"] == by
        assert float(row["downtime_most_s"]) == pytest.approx(incident["services"][0]["seconds"]["most"])
    assert float(rows[-1]["availability_least"]) == pytest.approx(listing["services"][0]["availability"]["least"])


def test_log_text_stays_text_and_secrets_stay_masked(tmp_path):
    write(tmp_path, {"messages": [result(9, "start", 'error (bad "a|b", <i>;=1+1 password=hunter2secret)')]})
    description, markdown = csv_rows(tmp_path)[0]["description"], printed("list", tmp_path, "--format", "markdown")
    assert """bad "a|b", <i>;'=1+1""" in description
    assert r'"a\|b", \<i\>' in markdown
    assert "hunter2secret" not in description + markdown

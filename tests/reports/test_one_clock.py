"""Every output shows a time with the offset that it had, and an export says if the zone is a guess."""

import csv
import html
import json
import re
from datetime import UTC, datetime

import pytest

from ha_report import load
from ha_report.cluster.clocks.changing_zone import ChangingZone
from ha_report.common.times import named_zone
from reports.text.local_times import in_zone
from reports.timeline.layout import ticks
from tests.support.outputs import printed, unwrapped

pytestmark = pytest.mark.bulk

RESULT = "oak pacemaker-controld[9]: notice: Result of {} operation for web on oak: {}"
STARTED, FAILED = RESULT.format("start", "ok"), RESULT.format("monitor", "not running")
IDLE = "oak pacemaker-controld[9]: notice: State transition S_IDLE -> S_POLICY_ENGINE"


def log_of(folder, *lines):
    (folder / "messages").write_text("".join(f"{time} {text}\n" for time, text in lines))
    return folder / "messages"


def test_a_failure_before_the_end_of_summer_time_keeps_its_offset(tmp_path):
    log = log_of(
        tmp_path,
        ("2026-10-25T01:10:00+02:00", STARTED),
        ("2026-10-25T01:30:00+02:00", FAILED),
        ("2026-10-25T01:30:09+02:00", STARTED),
        ("2026-10-25T08:00:00+01:00", IDLE),
    )
    printed("analyze", log, "-o", tmp_path / "report")
    assert "2026-10-25 01:30:00 (UTC+02:00)" in (tmp_path / "report/postmortem.md").read_text()
    page = (tmp_path / "report/index.html").read_text()
    shown = re.findall(r'<time datetime="2026-10-24T23:30:00\+00:00">(?:2026-10-25 )?([\d:]+)<', page)
    assert set(shown) == {"01:30:00"}
    change_ms = datetime(2026, 10, 25, 1, tzinfo=UTC).timestamp() * 1000
    assert json.loads(html.unescape(re.search(r'data-earlier-offsets="(.*?)"', page)[1])) == [[change_ms, 7_200_000]]


def test_the_ticks_of_an_axis_follow_the_change():
    period = datetime(2026, 10, 24, 23, tzinfo=UTC), datetime(2026, 10, 25, 2, tzinfo=UTC)
    begin, end = in_zone(period, ChangingZone(named_zone("Europe/Berlin"), period[1]))
    assert end - begin == period[1] - period[0]
    assert [tick.label for tick in ticks(begin, end, most=4)] == ["01:00", "02:00", "02:00", "03:00"]


@pytest.mark.parametrize("command", [["show"], ["show", "--trace"], ["list"], ["lines"], ["why"], ["diff", "messages"]])
def test_every_command_uses_the_clock_of_the_log(command, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    log = log_of(
        tmp_path,
        ("2026-05-04T10:20:11+09:00", RESULT.format("start", "error")),
        ("2026-05-04T10:20:12+09:00", RESULT.format("stop", "ok")),
    )
    text = unwrapped(printed(*command, log))
    assert "10:20:1" in text
    assert "01:20:1" not in text


@pytest.fixture(params=[True, False], ids=["guessed", "given"])
def is_guessed(request):
    return request.param


@pytest.fixture
def arguments(tmp_path, is_guessed):
    log = log_of(tmp_path, ("May  4 10:00:00", STARTED), ("May  4 10:01:00", FAILED), ("May  4 10:02:00", STARTED))
    return [log] if is_guessed else [log, "--timezone", "Asia/Tokyo"]


@pytest.mark.parametrize(
    ("command", "form"),
    [("list", "csv"), ("list", "json"), ("show", "json"), ("show", "prometheus"), ("lines", "json"), ("why", "json")],
)
def test_an_export_says_if_the_zone_is_a_guess(command, form, arguments, is_guessed):
    text = printed(command, *arguments, "--format", form)
    assert bool(re.search("zone_guessed|time zone is a guess", text)) is is_guessed


def test_so_do_the_files_of_a_report_and_the_dataframes(arguments, is_guessed, tmp_path):
    printed("analyze", *arguments, "-o", tmp_path / "report")
    notes = json.loads((tmp_path / "report/report.json").read_text())["notes"]
    assert any("time zone is a guess" in note for note in notes) is is_guessed
    rows = csv.DictReader((tmp_path / "report/events.csv").read_text().splitlines())
    assert {row.get("zone_guessed") for row in rows} == {"yes" if is_guessed else None}
    assert load(arguments[0], timezone=None if is_guessed else "Asia/Tokyo").zone_guessed is is_guessed

"""The scorers of the labelled cases notice each kind of miss."""

import pytest
from click.testing import CliRunner

from benchmarks.field import causes, forms, texts
from benchmarks.field.__main__ import main
from benchmarks.field.cases import Output, Program
from ha_report import demo

pytestmark = pytest.mark.bulk

REPORT = {
    "findings": [
        {"severity": "error", "confidence": "certain", "title": "web failed", "cause": "Full.", "remedy": ["$ df"]},
        {"severity": "error", "confidence": "likely", "title": "red was lost"},
        {"severity": "notice", "confidence": "certain", "title": "short timeouts"},
    ],
    "state": {"outages": [{"resource": "web"}], "nodes_down": [{"node": "red", "lost": True}]},
}


@pytest.mark.parametrize(
    ("label", "result"),
    [
        ({"first": ["web", "full"], "also": ["lost"], "down": ["web"], "up": ["we"], "not_lost": ["blue"]}, "right"),
        ({"first": ["lost"]}, "missed"),
        ({"also": ["timeouts"]}, "missed"),
        ({"down": ["db"]}, "missed"),
        ({"never": ["df"]}, "wrong"),
        ({"up": ["web"]}, "wrong"),
        ({"not_lost": ["red"]}, "wrong"),
        ({"quiet": True}, "wrong"),
        ({"known": False}, "wrong"),
    ],
)
def test_each_key_of_a_label_counts(label, result):
    assert causes.judge(causes.Label("A full disk", **label), REPORT).result == result


@pytest.mark.parametrize(
    ("lines", "result"),
    [
        ("must web is down\nnever db\nstatus 0 2", "right"),
        ("must db", "missed"),
        ("status 0", "missed"),
        ("never is down", "wrong"),
    ],
)
def test_each_line_of_an_expected_text_counts(lines, result):
    assert texts.judge(f"run show\n{lines}", lambda _words: Output("web is\n  down", "", 2)).result == result


@pytest.mark.parametrize(
    ("expected", "result"),
    [("ipaddr2-no-route node02", "right"), ("stop-failed node02", "missed"), ("message pdf", "missed")],
)
def test_a_form_must_give_its_finding(expected, result):
    assert forms.score(Program(), demo.path("nic"), expected).result == result


def test_silence_is_never_right():
    assert causes.judge(causes.Label("Nothing failed", quiet=True), None).result == "missed"
    assert texts.judge("run show\nnever down", lambda _words: Output("", "", 0)).result == "missed"


def test_without_the_outside_data_the_command_says_what_it_leaves_out(monkeypatch, tmp_path):
    monkeypatch.setattr("benchmarks.field.__main__.OUTSIDE", tmp_path / "absent")
    result = CliRunner().invoke(main, ["small/cib-alone"], catch_exceptions=False)
    assert "That leaves out all incidents of other people's clusters" in result.stderr


def test_the_command_prints_the_totals_of_each_folder():
    printed = CliRunner().invoke(main, ["small/cib-alone", "audit/cloned-btrfs"], catch_exceptions=False).stdout
    rows = [" ".join(line.split()) for line in printed.splitlines()]
    assert rows[1:] == ["small 1 1 0 0", "text:audit 1 1 0 0", "all 2 2 0 0"]

"""The roles and the order of links, and that the outputs tell the same account."""

import json

from click.testing import CliRunner

from ha_report import demo
from ha_report.commands.main import main
from reports.postmortem.as_markdown import render
from tests.reports.postmortem.web_cluster import report_of
from tests.support.paths import ROOT

MORNING = demo.path("morning")
EARLY_RETURN = ROOT / "tests/data/units/back-before-the-token"


def run(*arguments):
    return CliRunner().invoke(main, [*map(str, arguments)], catch_exceptions=False).stdout


def roles_and_kinds(row):
    return [(link["role"], link["facts"][0].rpartition("-")[0]) for link in row["account"]]


def test_a_crash_a_forgotten_ban_and_a_move_have_their_roles():
    listed = json.loads(run("list", MORNING, "--format", "json"))
    crash, stranded = map(roles_and_kinds, listed["incidents"])
    assert crash[:3] == [("fault", "absent"), ("response", "fenced"), ("response", "moved")]
    assert stranded == [
        ("fault", "failed"), ("obstacle", "changed"), ("obstacle", "banned"),
        ("repair", "changed"), ("response", "moved"), ("repair", "cleaned-up"),
    ]  # fmt: skip
    assert roles_and_kinds(listed["planned"][-1]) == [("trigger", "changed"), ("response", "moved")]


def test_the_postmortem_tells_each_link_once_and_ends_with_prevention():
    text = render(report_of(MORNING))
    for words in ("banned g_shop", "allowed g_shop", "moved from node01", "cleaned up"):
        assert text.count(words) == 1, words
    assert "ban" in text.rpartition("## To prevent a repeat")[2]


def test_the_headline_tells_the_fault_and_a_pager_what_is_wrong_now():
    shown = " ".join(run("show", EARLY_RETURN).split())
    assert shown.index("spool could not stop") < shown.index("was back before its fencing") < shown.index(" 1. ")
    assert "spool could not stop" in json.loads(run("list", EARLY_RETURN, "--format", "json"))["incidents"][-1]["title"]
    assert "was back before" in json.loads(run("show", EARLY_RETURN, "--format", "json"))["headline"]


def test_the_trigger_of_a_failed_restart_is_the_order_to_start():
    listed = json.loads(run("list", ROOT / "tests/data/field/live/recorded-share-hangs/in", "--format", "json"))
    assert "to start portal" in listed["incidents"][-1]["account"][0]["text"]

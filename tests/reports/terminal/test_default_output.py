"""What `show` prints by default: the deciding line once, all steps, and a word on what was not read."""

import re

import pytest

from ha_report.cluster.model.core import Evidence, InputFile
from ha_report.common.translation import Phrase
from ha_report.results.claim import Claim, Topic
from ha_report.results.command import Command
from ha_report.results.finding_wording import Aspect, Gist, Part
from ha_report.results.step import Step
from ha_report.views.build_report import build_without_timeline
from reports.findings.remedy_steps import StepCommand, numbered
from reports.findings.step_layout import without_repeated_sentences
from reports.terminal import default_view
from reports.terminal.style import Terminal
from tests.reports.sample_data import NO_ROUTE, VERSION, cluster_data, nic_none, quiet
from tests.support.all_cases import each_case
from tests.support.finding_numbers import with_numbers
from tests.support.outputs import printed, screen, unwrapped

WORDS = "could not bind the socket"
LINE = Evidence("node02/syslog", 138, f"Nov 23 02:01:35 node02 shop[7]: {WORDS}")
PARTS = (
    Part(Aspect.CAUSE, "The port is taken."),
    Part(Aspect.SAID, f"shop said: {WORDS}.", (LINE,), "shop", WORDS),
    Part(Aspect.CHANGED, "The package stunnel4 was installed."),
)
FINDING = NO_ROUTE._replace(evidence=(LINE,)).reworded(parts=PARTS)


def shown(*findings, made=None):
    report = build_without_timeline(made or nic_none(), with_numbers(findings), version=VERSION)
    return "\n".join(default_view.lines(report, Terminal()))


@pytest.mark.parametrize(
    ("gist", "place_count"),
    [(Gist("shop could not start", quotation=PARTS[1]), 1), (Gist(f"shop: {WORDS}", told_messages=(WORDS,)), 0)],
)
def test_the_deciding_line_is_told_once_and_no_place_stands_alone(gist, place_count):
    text = shown(FINDING.reworded(title=f"shop could not start: {WORDS}", gist=gist))
    assert (text.count(WORDS), text.count("node02/syslog:138")) == (1, place_count)


def test_a_long_remedy_keeps_all_its_steps():
    steps = [Step.run(f"Look at disk {number}:", Command(f"ls /disk{number}", "system")) for number in range(20)]
    text = shown(FINDING._replace(steps=tuple(steps), checks=()))
    assert text.count("$ ls ") == 20
    assert "stunnel4" in text


def test_the_last_check_is_left_to_all_unless_no_step_changes_anything():
    check = Step.run("Ping it:", Command("ping vip", "system"))
    assert "ping vip" not in shown(FINDING._replace(checks=(check,)))
    assert "ping vip" in shown(FINDING._replace(steps=(Step("Repair the cable."),), checks=(check,)), made=quiet())


@pytest.mark.parametrize("warns_of_data", [False, True])
def test_a_general_explanation_stays_only_if_it_warns_of_data(warns_of_data):
    lesson = Part(Aspect.CAUSE, Phrase("Importing a pool twice destroys it."), is_details=True)
    text = shown(
        FINDING._replace(symptom="pool-in-use").reworded(parts=(lesson,), gist=Gist(warns_of_data=warns_of_data))
    )
    assert ("destroys it" in text) is warns_of_data


@pytest.mark.parametrize(("over_us", "is_named"), [(None, True), (1, False)])
def test_another_error_is_named_while_it_lasts(over_us, is_named):
    other = NO_ROUTE._replace(claim=Claim(over_us=over_us)).reworded(title="db cannot start")
    assert ("db cannot start" in shown(FINDING, other)) is is_named


@pytest.mark.parametrize(("outages", "listed"), [("abcdefgh", 8), ("aaaaaaaa", 4)])
def test_the_cause_of_each_outage_is_listed_and_displaces_no_step(outages, listed):
    others = [
        NO_ROUTE._replace(claim=Claim(outages=(name,))).reworded(title=f"disk {number} is broken")
        for number, name in enumerate(outages)
    ]
    text = shown(FINDING, *others)
    assert text.count("is broken") == listed  # the headline, and three more unless each explains another outage
    assert text.count("$ ") == shown(FINDING, *others[:3]).count("$ ")


def test_what_was_not_read_is_named_unless_nothing_is_lost():
    inputs = [InputFile("core", skipped="binary"), InputFile("copy", skipped="the same file as ha-log")]
    text = shown(made=cluster_data(inputs=inputs))
    assert [line for line in text.splitlines() if line.startswith("!")] == ["! core: skipped, binary"]


def test_a_missing_log_is_named_below_the_finding():
    gap = NO_ROUTE._replace(severity="notice", claim=Claim(Topic.MISSING_DATA)).reworded(title="node02 has no log")
    assert "! node02 has no log" in shown(FINDING, gap)


@pytest.mark.parametrize("warns_of_data", [False, True])
def test_a_further_trouble_without_steps_is_named_if_it_warns_of_data(warns_of_data):
    gist = Gist(warns_of_data=warns_of_data)
    other = NO_ROUTE._replace(steps=(), claim=Claim()).reworded(title="the mirror is stale", gist=gist)
    assert ("the mirror is stale" in shown(FINDING, other)) is warns_of_data


SITE_ROW = """\
[[symptom]]
id = "mirrord-peer-lost"
programs = ["mirrord"]
regex = 'giving up on peer'
down = "fault"
confidence = "certain"
title = "mirrord on {node} no longer copies orders"
cause = "A failover would lose the latest orders."
remedy = ["Look at its peer:", { command = "mirrorctl peers", effect = "reads" }]
examples = ["Nov 23 02:01:35 node01 mirrord[412]: giving up on peer node02"]
"""


@pytest.mark.parametrize(("key", "is_kept"), [("", True), ("warns_of_data = false", False)])
def test_the_cause_of_a_site_stays_unless_it_is_said_to_warn_of_nothing(tmp_path, key, is_kept):
    (tmp_path / "site").mkdir()
    (tmp_path / "site/mirrord.toml").write_text(SITE_ROW + key)
    (tmp_path / "messages").write_text("Nov 23 02:01:35 node01 mirrord[412]: giving up on peer node02\n")
    text = printed("show", "--knowledge", tmp_path / "site", tmp_path / "messages")
    assert "no longer copies orders" in text
    assert ("would lose the latest orders" in text) is is_kept


@pytest.mark.parametrize(("effect", "count"), [("changes", 1), ("destroys", 3)])
def test_successive_steps_have_their_sentence_once_unless_they_are_risky(effect, count):
    commands = [StepCommand(f"reset {node}", effect, None, None) for node in "abc"]
    [step] = numbered([Step("Reset it:")])
    plan = [step._replace(number=number, commands=(each,)) for number, each in enumerate(commands, 1)]
    sentences = [each.choices[0].sentence for each in without_repeated_sentences(plan)]
    assert sentences == ["Reset it:"] * count + ["As in step 1:"] * (3 - count)


@each_case(["field/lingering/health-stays-red"])
def test_the_same_repair_for_three_nodes_is_explained_once(case):
    text = screen(case)
    assert (text.count("Fix what sysinfo reported"), text.count("attrd_updater --delete")) == (1, 3)


def test_a_time_without_counts_continues_the_all_clear(tmp_path):
    (tmp_path / "paste.txt").write_text(
        "  * mail\t(systemd:postfix):\t Started elm\n\nFailed Resource Actions:\n"
        "  * mail_monitor_30000 on ash 'not running' (7): call=31, status='complete',"
        " last-rc-change='Tue Jun  9 10:04:00 2026', queued=0ms, exec=0ms\n"
    )
    text = unwrapped(printed("show", tmp_path / "paste.txt"))
    assert text.startswith("Nothing is down, as of 2026-06-09 10:04:00. Client access")


def test_the_source_of_a_paste_and_its_caveat_are_sentences_that_stand_together(tmp_path):
    line = "Nov 23 02:01:35 red pacemaker-controld[9]:  notice: Result of start operation for web on red: error\n"
    (tmp_path / "messages").write_text(line)
    assert re.search(r"\nFrom logs up to .*\nThe year is a guess\n", printed("show", tmp_path / "messages"))

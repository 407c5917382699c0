"""The remedy as numbered steps: each command with its machine and its effect."""

from dataclasses import replace

import pytest

from ha_report.diagnosis import advice
from ha_report.knowledge.actions import Place
from ha_report.results.command import Command
from ha_report.results.step import Purpose, Step, StepKind
from ha_report.views.build_report import build_report
from reports.findings.plan_references import advice_of
from reports.findings.remedy_steps import (
    group_under_headings,
    numbered,
)
from reports.html.page import render
from reports.text.language import language_of
from tests.reports.sample_data import NO_ROUTE, VERSION, nic_none
from tests.support.finding_numbers import with_numbers

LOOK = Command("df -h", "system")
CRM, PCS = Command("crm resource param x", "crm"), Command("pcs resource update x", "pcs")


def laid_out(command, sentence="Do:"):
    [step] = numbered([Step.run(sentence, command)])
    return step.commands[0]


@pytest.mark.parametrize(
    ("command", "expected"),
    [
        (LOOK.on("node01"), ("on node01", "reads only")),
        (LOOK.on(["node01", "node03"]), ("on node01 and node03", "reads only")),
        (LOOK.on(Place.EACH_NODE).with_effect("changes"), ("on each node", "makes changes")),
        (LOOK.on(Place.ANY_NODE).with_effect("powers off"), ("on any online node", "powers a node off")),
        (LOOK.on(Place.ANOTHER_NODE), ("on another node", "reads only")),
        (LOOK.on(Place.QUORUM_SERVER), ("on the quorum server", "reads only")),
        (LOOK.on(Place.HOST_AND_GUESTS), ("on the host and each guest", "reads only")),
        (LOOK.on(Place.UNKNOWN), ("reads only",)),
        (LOOK, ("reads only",)),
        (replace(LOOK, effect="side effects", side_effect="reads; may wait"), ("reads; may wait",)),
        (replace(LOOK, effect="interrupts", side_effect="reads; may wait"), ("interrupts a service",)),
    ],
)
def test_a_command_names_its_own_machine_and_effect_whatever_its_sentence_says(command, expected):
    labels = laid_out(command, "On node02, and then on each node:").labels
    assert tuple(map(language_of("en").text, labels)) == expected


@pytest.mark.parametrize(
    ("code", "label"),
    [
        ("en", "on node01, reads only"),
        pytest.param("ja", "実行ノード: node01（参照のみ）", marks=pytest.mark.translations),
    ],
)
def test_each_language_joins_machine_and_effect_its_own_way(code, label):
    assert [language_of(code).text(mark) for mark in laid_out(LOOK.on("node01")).inline_labels] == [label]


def test_a_finding_shows_only_the_first_check_that_says_what_it_must_show():
    checks = Step.run("", CRM), Step.run("It must be free:", LOOK), Step.run("It must be set:", PCS)
    [step] = numbered(advice_of(NO_ROUTE._replace(steps=(), checks=checks)))
    assert (step.heading, step.sentence, step.commands[0].text) == ("Verify", "It must be free:", "df -h")


def test_a_workaround_follows_the_saving_of_data_and_precedes_the_repair():
    steps = Step("Save.", purpose=Purpose.PROTECT), Step("Repair.", purpose=Purpose.RESTORE)
    finding = NO_ROUTE._replace(steps=(*steps, Step("Bypass.", kind=StepKind.WORKAROUND)), checks=())
    assert [(step.heading, step.sentence) for step in numbered(advice_of(finding))] == [
        ("First, protect the data", "Save."),
        ("To restore the service", "Bypass."),
        ("To fix the cause", "Repair."),
    ]


@pytest.mark.parametrize(
    ("text", "blanks"),
    [
        ("ip address add ADDRESS/PREFIX dev INTERFACE", ("ADDRESS", "PREFIX", "INTERFACE")),
        ("pcs resource update db SID=SID", ("SID",)),
        ("su - SIDadm", ("SID",)),
        ("cat PGDATA/PG_VERSION", ("PGDATA",)),
        ("ls DEVICE DEVICES", ("DEVICE", "DEVICES")),
        ("PATH=/sbin crm_resource --resource DISK --node NAME", ()),
    ],
)
def test_a_blank_is_marked_and_makes_its_command_a_comment(text, blanks):
    found = laid_out(Command(text, "system", blanks=blanks))
    assert tuple(found.pieces[1::2]) == blanks
    assert "".join(found.pieces) == text
    assert found.paste_safe_text == (f"# {text}" if blanks else text)
    assert any(mark.startswith("replace ") for mark in found.labels) == bool(blanks)


def test_only_commands_of_crm_and_pcs_that_stand_together_are_alternatives():
    steps = numbered([Step.run("Either:", CRM, PCS, LOOK), Step.run("Only:", CRM)])
    assert [[command.shell for command in step.commands] for step in steps] == [["crm", "pcs", None], [None]]


def test_one_switch_chooses_between_crm_and_pcs():
    both = (Step("Repair it.").or_else(Step.run("Set it:", CRM, PCS)),)
    page = render(build_report(nic_none(), with_numbers([NO_ROUTE._replace(steps=both)] * 2), version=VERSION))
    assert page.count('name="shell"') == 2
    assert page.count('class="command for-crm"') == page.count('class="command for-pcs"') > 0
    alone = render(build_report(nic_none(), [NO_ROUTE._replace(steps=(Step.run("Set it:", CRM),))], version=VERSION))
    assert 'name="shell"' not in alone
    assert "for-crm" not in alone[alone.index("<main") : alone.index("</main")]


@pytest.mark.parametrize(
    ("kinds", "expected"),
    [
        (
            "restore repair restore verify",
            {"To restore the service": 1, "To fix the cause": 1, "Further steps": 1, "Verify": 1},
        ),
        (
            "repair restore repair restore repair verify",
            {"To fix the cause": 1, "To restore the service": 1, "Further steps": 3, "Verify": 1},
        ),
    ],
)
def test_no_heading_repeats_and_no_step_moves(kinds, expected):
    steps = numbered(Step("Do this.", purpose=Purpose(kind)) for kind in kinds.split())
    assert [(heading, len(run)) for heading, run in group_under_headings(steps)] == list(expected.items())
    assert [step for _, run in group_under_headings(steps) for step in run] == steps


@pytest.mark.parametrize(
    ("kinds", "heading"),
    [
        ((), "To clean up"),
        ((StepKind.SEARCH,), "To find the cause"),
        ((StepKind.SEARCH, StepKind.TASK), "To fix the cause"),
    ],
)
def test_the_heading_promises_a_fix_only_if_a_step_is_one(kinds, heading):
    clean_up = advice.clean_up_step(advice.cleanup(nic_none(), "r_ip", "node02")).with_purpose(Purpose.REPAIR)
    steps = *(Step("Do it.", kind=kind) for kind in kinds), clean_up
    assert {step.heading for step in numbered(steps)} == {heading}


def test_lifting_a_ban_is_a_fix():
    [step] = numbered([Step.run("Lift the ban:", advice.clear_bans(nic_none(), "r_ip"))])
    assert step.heading == "To fix the cause"


@pytest.mark.parametrize(("examined", "heading"), [("node02", "To clean up"), ("r_ip", "To find the cause")])
def test_a_clean_up_is_no_part_of_the_search_for_another_cause(examined, heading):
    search = replace(Step.search("Look:", LOOK), purpose=Purpose.REPAIR, subject=examined)
    clean_up = advice.clean_up_step(advice.cleanup(nic_none(), "r_ip", "node02"))
    steps = numbered([search, replace(clean_up, purpose=Purpose.REPAIR, subject="r_ip")])
    assert [step.heading for step in steps] == ["To find the cause", heading]

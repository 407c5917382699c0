"""Each output presents the data of a plan: headings, machines, blanks, alternatives, outcomes and the closing line."""

import json
import re
from dataclasses import replace

import jsonschema
import pytest

from ha_report.knowledge.actions import Action, Place, Verb
from ha_report.results.command import Command
from ha_report.results.step import Outcome, Purpose, Step, Transition
from ha_report.views.build_report import build_report
from reports.exports import report_json, verdict_json
from reports.findings.remedy_steps import numbered
from reports.html import page
from reports.html.command_boxes import command_boxes
from reports.markdown import ticket
from reports.terminal import brief_view, default_view, full_view
from reports.terminal.step_lines import plan_lines
from reports.terminal.style import Terminal
from tests.reports.exports.schema import closed
from tests.reports.sample_data import NO_ROUTE, VERSION, nic_none
from tests.support.paths import ROOT

SET_ADDRESS = Command(
    "pcs resource update vip ip=ADDRESS",
    "pcs",
    Action(Verb.SET_PARAMETER, "vip", name="ip", value="ADDRESS"),
    "changes",
    blanks=("ADDRESS",),
)
LINK_UP = Command("ip link set eth1 up", "system", Action(Verb.CHANGE_MACHINE), "changes").on("node02")
CHOICE = Step(
    "Bring the interface up:",
    (LINK_UP,),
    purpose=Purpose.RESTORE,
    subject="shop",
    outcome=Outcome("The cluster then starts vip.", (Transition("start", "vip", ("node02",)),)),
).or_else(Step.run("Correct the address:", SET_ADDRESS.on(Place.ANY_NODE)))
PLAN = CHOICE, Step("Watch the link.", purpose=Purpose.PREVENT)
CLOSING = "Then run ha-report status again."
TEXTS = {
    "brief": lambda report: "\n".join(brief_view.lines(report, Terminal(width=200, is_live=True))),
    "default": lambda report: "\n".join(default_view.lines(report, Terminal(width=200, is_live=True))),
    "all": lambda report: "\n".join(full_view.lines(report, colour=False, is_live=True)),
    "markdown": ticket.render,
    "page": lambda report: re.sub(r"(?s)<template.*?</template>|<script.*?</script>|<[^>]*>", "", page.render(report)),
}
each_text = pytest.mark.parametrize("text_of", TEXTS.values(), ids=TEXTS)


def report_with(*plan):
    report = build_report(nic_none(), [NO_ROUTE], version=VERSION)
    block = report.answer.blocks[0]._replace(steps=plan)
    return replace(report, answer=report.answer._replace(plan=plan, blocks=(block,)))


@each_text
def test_the_outcome_and_the_alternative_stand_inside_their_step(text_of):
    text = text_of(report_with(*PLAN))
    parts = (
        "To restore shop",
        "Bring the interface up",
        "ip link set eth1 up",
        "The cluster then starts vip.",
        "Correct the address",
        "replace ADDRESS first",
        "pcs resource update vip",
        "To prevent a repeat",
        "Watch the link.",
        CLOSING,
    )
    places = [text.index(part) for part in parts]
    assert places == sorted(places)


@each_text
@pytest.mark.parametrize("plan", [(), (Step("Repair it."), Step("Ping it.", purpose=Purpose.VERIFY))])
def test_a_plan_that_is_empty_or_has_a_check_has_no_closing_line(text_of, plan):
    assert CLOSING not in text_of(report_with(*plan))


def test_each_service_has_its_heading():
    plan = (Step("Do it.", purpose=Purpose.RESTORE, subject=name) for name in ("db", "db", "web"))
    assert re.findall("To restore .*", TEXTS["all"](report_with(*plan))) == ["To restore db", "To restore web"]


def test_a_heading_with_long_and_hostile_names_is_wrapped_and_stays_text():
    step = Step("Do it.", purpose=Purpose.RESTORE, subject="web\x1b[2J, " * 30)
    lines = list(plan_lines(numbered([step]), Terminal(width=80)))
    assert all(line.isprintable() and len(line) <= 80 for line in lines)


@pytest.mark.parametrize(("render", "name"), [(report_json.render, "report"), (verdict_json.render, "verdict")])
def test_programs_get_the_plan_as_data(render, name):
    document = json.loads(render(report_with(*PLAN)))
    jsonschema.validate(document, closed((ROOT / f"docs/{name}.schema.json").read_text()))
    choice, by_hand = document["plan"]
    assert (by_hand["number"], by_hand["purpose"], by_hand["commands"], by_hand["outcome"]) == (2, "prevent", [], None)
    assert [(command["nodes"], command["place"]) for command in choice["commands"]] == [(["node02"], None)]
    assert choice["outcome"]["transitions"] == [{"kind": "start", "resource": "vip", "nodes": ["node02"]}]
    assert choice["alternatives"][0]["commands"] == [
        {
            "command": "# pcs resource update vip ip=ADDRESS",
            "script": None,
            "placeholders": ["ADDRESS"],
            "tool": "pcs",
            "shell": None,
            "nodes": [],
            "place": "any node",
            "effect": "changes",
            "effect_is_certain": True,
            "action": {"verb": "set parameter", "resource": "vip", "node": None, "name": "ip", "value": "ADDRESS"},
        }
    ]


def test_a_terminal_sends_only_those_back_to_status_who_came_from_it():
    assert CLOSING not in "\n".join(default_view.lines(report_with(*PLAN), Terminal()))


@pytest.mark.parametrize(("effect", "colour"), [("changes", "2"), ("interrupts", "1;33"), ("destroys", "1;31")])
def test_a_command_is_bold_and_only_a_risky_label_has_a_colour(effect, colour):
    steps = numbered([Step.run("Do it:", LINK_UP.with_effect(effect))])
    *_, label, command = plan_lines(steps, Terminal(colour=True))
    assert label.startswith(f"  1. Do it  \x1b[{colour}m[on node02, ")
    assert command == f"     $ \x1b[1m{LINK_UP.text}\x1b[0m"


def test_commands_for_one_machine_share_a_box_with_their_worst_effect_unless_one_is_drastic():
    effects = {"look": "reads", "stop": "interrupts", "start": "changes", "wipe": "destroys"}
    commands = [Command(text, "system", effect=effect).on("node02") for text, effect in effects.items()]
    [step] = numbered([Step.run("Do it:", Command("ask", "system").on("node01"), *commands)])
    boxes = [(box.whole.text.split(), box.whole.effect) for box in command_boxes(step.commands)]
    assert boxes == [(["ask"], "reads"), (["look", "stop", "start"], "interrupts"), (["wipe"], "destroys")]

"""Two laws of the answer, on every stored case and without exceptions.  They need no labels."""

import json
import re

import pytest

from ha_report.cluster.config.lookups import primitives_in
from ha_report.common.translation import without_colon
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import SHELLS, Verb
from ha_report.results.step import Purpose, StepKind, lines_of
from reports.exports import verdict_json
from reports.findings.block_parts import full_headline
from reports.findings.labelled_parts import short_title
from reports.markdown import ticket
from reports.markdown.finding import prose
from reports.terminal import brief_view, default_view, full_view
from reports.terminal.style import Terminal
from reports.text.control_characters import one_line
from reports.text.language import ENGLISH
from tests.support.all_cases import FOLDERS, OWN, STAGED, each_case, sampled_cases

pytestmark = pytest.mark.bulk

START_OF_TITLE = 60  # characters; a row or a short screen may leave out the middle of a long quotation


def squeezed(*lines):
    return re.sub(r"\s", "", "".join(lines))


def one_fault(case):
    """The records of an incident name the fault of its account, and all screens have one headline."""
    report = case.report.in_local_time
    for each in (report, *map(report.on_tab, report.tabs)):
        entry, sentence = each.main_incident, each.answer.from_first_fault.headline.sentence
        if entry is None:
            continue
        fault = next(link for link in entry.account if link.role.value == "fault")
        if (fault.title or entry.full_title) != sentence or entry.full_title != sentence:
            yield f"the headline is {sentence!r}, the account has {fault.title!r}, and the list {entry.full_title!r}"
    if report.main_incident is None:
        return
    yield from missing_headlines(report)
    verdict, first = json.loads(verdict_json.render(report)), report.answer.from_first_fault.headline
    if verdict["headline"] != short_title(first.sentence):
        yield "the verdict lacks the first fault"
    cause = verdict["cause"]
    if first.finding and not first.sentence.startswith(cause["title"][:START_OF_TITLE]):
        yield f"the verdict's cause is {cause['title']!r}"
    if f"# {prose(report.answer.heading(report.headline.text), ENGLISH)}" not in ticket.render(report):
        yield "report.md lacks the headline"


def missing_headlines(report):
    headline = report.headline
    with_failure = full_headline(headline.finding) if headline.finding else headline.text
    outputs = {
        "show": (default_view.lines(report, Terminal()), [block.headline.text for block in report.answer.blocks]),
        "show --brief": (brief_view.lines(report, Terminal()), [report.answer.headline.text[:START_OF_TITLE]]),
        "show --all": (full_view.lines(report, colour=False), [with_failure]),
    }
    for name, (lines, texts) in outputs.items():
        yield from (f"{name} lacks {text!r}" for text in texts if squeezed(one_line(text)) not in squeezed(*lines))


def restoring_steps(case):
    """The default screen has restoring steps for each service that findings can restore: theirs, or a way around."""
    report, known = case.report.in_local_time, {}
    for finding in report.findings:
        for name in finding.claim.outages if (way := steps_that_restore(finding)) else ():
            known.setdefault(name, []).append(way)
    for width in (80, 200):
        screen = without_marks("".join(default_view.lines(report, Terminal(width=width))))
        shown = [step for step in report.answer.plan if is_on_screen(step, screen)]
        if any(step.purpose is Purpose.RESTORE and step not in shown for step in report.answer.plan):
            yield from [] if report.headline.is_healthy else [f"at {width} columns, a step that restores is left out"]
        transitions = [each for step in shown if step.outcome for each in step.outcome.transitions]
        started = {
            name for each in transitions if each.kind != "stop" for name in primitives_in(case.data, each.resource)
        }
        started.update(name for step in shown if only_opens_node(step) for name in step.restores)
        for name, ways in known.items():
            is_shown = name in started or any(all(is_done_by(step, shown) for step in way) for way in ways)
            if present_state(case.data).is_down(name) and not is_shown:
                yield f"at {width} columns, no steps restore {name}: {[lines_of(way) for way in ways]}"


def only_opens_node(step):
    verbs = {action.verb for action in step.actions}
    return bool(verbs) and verbs <= {Verb.CLEAR_BANS, Verb.SET_NODE_ATTRIBUTE, Verb.DELETE_TRANSIENT_ATTRIBUTE}


def steps_that_restore(finding):
    """Return a workaround, or else the last step that restores a service and those before it that change anything."""
    if workaround := [step for step in finding.steps if step.kind is StepKind.WORKAROUND]:
        return workaround
    ends = [index for index, step in enumerate(finding.steps) if step.purpose is Purpose.RESTORE]
    if not ends:
        return []
    return [*(step for step in finding.steps[: ends[-1]] if step.actions), finding.steps[ends[-1]]]


def is_on_screen(step, screen):
    """A step may point to its message, provided that this stands above it."""
    if step.quoted:
        above, pointer, _ = screen.rpartition(without_marks(step.below({step.quoted.words}).sentence))
        if pointer and without_marks(one_line(step.quoted.words)).lower() in above.lower():
            return True
    if step.alternatives and without_marks("--all has the commands") in screen:
        return is_printed(without_colon(step.sentence), screen)
    if not step.commands:
        return is_printed(step.sentence, screen)
    in_pacemaker_s_form = [each.neutral_text if each.tool in SHELLS else each.text for each in step.commands]
    spellings = [command.text for command in step.commands], in_pacemaker_s_form
    return any(all(text and is_printed(text, screen) for text in texts) for texts in spellings)


def is_printed(text, screen):
    return without_marks(one_line(text)) in screen


def is_done_by(step, plan):
    """One step for several nodes, or a clean-up on all of them, stands for those on each."""
    plan = [*plan, *(original for each in plan if each.actions or not step.actions for original in each.stands_for)]
    if step.is_clean_up:
        actions = {action for each in plan for action in each.actions}
        return all({action, action._replace(node=None)} & actions for action in step.actions)
    changes = {command.line for command in step.commands if not command.action.only_reads}
    return (changes or {step.full_sentence}) <= set(lines_of(plan))


def without_marks(text):
    """Remove the wrapping, and what marks a placeholder."""
    return re.sub(r"[\s<>#]", "", text)


@each_case(dict.fromkeys([*OWN, *FOLDERS]))
def test_all_outputs_name_one_fault_and_the_screen_has_the_restoring_steps(case):
    if case.data:
        assert [*one_fault(case), *restoring_steps(case)] == []


@pytest.mark.long
@sampled_cases(STAGED)
def test_both_laws_hold_on_the_bundles_from_the_lab(case):
    assert [*one_fault(case), *restoring_steps(case)] == []


@each_case(["field/machines/unit-sandbox--collect"])
def test_the_answer_has_the_cause_on_each_node(case):
    titles = " ".join(finding.title for finding in case.report.answer.findings)
    assert "AppArmor" in titles
    assert "ProtectSystem" in titles

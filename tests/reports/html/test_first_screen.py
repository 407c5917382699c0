"""The first screen of the page lays out the answer, and tells each part of it once."""

from dataclasses import replace

import pytest

from ha_report import demo
from ha_report.cluster.model.core import Evidence
from ha_report.common.translation import Phrase
from ha_report.incidents.account.model import LinkRole, Tie
from ha_report.results.claim import Claim
from ha_report.results.step import Step
from reports.html.page import render
from reports.html.panels import panels_of
from reports.html.top_bar import top_bar
from reports.incident_list.account_rows import event_rows
from reports.summary.answer_data import RelatedTrouble, StateLine
from reports.summary.summary_data import Proof
from tests.history.changes.logged_changes import sudo
from tests.reports.html.page_text import of_class, text_lines, tree_of
from tests.support.all_cases import Diagnosed, each_case
from tests.support.cluster_data import data_of
from tests.support.excerpts import result, start, stop
from tests.support.finding_numbers import with_numbers
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

OBSTRUCTED = "field/live/cli-ban-then-node-dies"
HEALTHY = "field/live/control-healthy-switchover"


def verdict_of(report):
    return tree_of(render(report)).find(".//article")


def with_answer(report, **parts):
    answer = report.answer._replace(**parts)
    block = answer.blocks[0]._replace(related_troubles=answer.related_troubles)
    return replace(report, answer=answer._replace(blocks=(block,)), tabs=())


def first_panel(report):
    return panels_of(report, None)[0]


def texts_in(element, name):
    return [" ".join(text_lines(each)) for each in of_class(element, name)]


@each_case([HEALTHY])
def test_the_top_bar_has_the_tone_of_its_worst_line(case):
    answer, doubt = case.report.answer, StateLine("doubtful", "May be down", "web")
    assert top_bar(answer).tone == "good"
    assert top_bar(answer._replace(state_lines=(*answer.state_lines, doubt))).tone == "doubtful"


@each_case([OBSTRUCTED])
def test_what_is_wrong_is_told_once_above_the_headline_and_the_cluster_has_all_else(case):
    tree = tree_of(render(with_answer(case.report)))
    above = " ".join(texts_in(tree, "alerts") + texts_in(tree, "lead"))
    assert [above.count(line.full_text) for line in case.report.state_lines if line.kind == "bad"] == [1, 1]
    rest = " ".join(texts_in(tree, "counts") + texts_in(tree, "state-lines"))
    assert {rest.count(line.full_text) for line in case.report.state_lines + case.report.answer.risk_lines} == {1}


@each_case([HEALTHY])
def test_a_warning_on_data_leads_and_nothing_is_ticked_off(case):
    html = render(with_answer(case.report, data_warnings=("Data was lost.",)))
    assert [pill.get("class") for pill in of_class(tree_of(html), "pill")] == ["pill is-bad", "pill is-plain"]
    assert texts_in(tree_of(html), "alerts") == ["Data was lost."]
    assert '<li class="good"' not in html


@each_case([OBSTRUCTED])
def test_each_event_of_the_answer_has_a_sentence_and_a_pin(case):
    verdict, rows = verdict_of(with_answer(case.report, related_troubles=())), event_rows(case.report)
    numbered = [each for each in verdict.iter("li") if each.get("data-event")]
    assert [text for each in numbered for text in texts_in(each, "what")] == [row.text for row in rows]
    assert {pin.get("data-event") for pin in of_class(verdict, "pin")} == set(texts_in(verdict, "event-number"))


@each_case([OBSTRUCTED])
def test_a_trouble_that_explains_an_event_is_told_in_its_place(case):
    blocks = tuple(block._replace(node_lines=None) for block in case.report.answer.blocks)  # they would tell it
    verdict, [related] = verdict_of(with_answer(case.report, blocks=blocks)), case.report.answer.related_troubles
    assert related.finding.title in texts_in(verdict, "what")
    assert of_class(verdict, "related-troubles") == []


@each_case([OBSTRUCTED])
def test_a_fencing_gets_no_tick(case):
    story = tree_of(render(case.report)).find(".//section[@id='story']")
    assert any("was fenced" in text for text in texts_in(story, "notice"))


@each_case([OBSTRUCTED])
def test_an_event_that_only_its_time_connects_is_not_drawn_as_a_repair(case):
    repair = case.report.answer.events[-1]._replace(role=LinkRole.REPAIR)
    events = repair._replace(tie=Tie.TIME), repair._replace(tie=Tie.OBJECT)
    assert [line.role for line in first_panel(with_answer(case.report, events=events)).events] == ["bare", "repair"]


@each_case([OBSTRUCTED])
def test_one_box_has_the_steps_on_the_fault_and_on_the_obstacle(case):
    [box] = of_class(verdict_of(with_answer(case.report)), "remedy")
    assert len(box.findall(".//li")) == len(case.report.answer.plan)
    assert "--clear" in "".join(box.itertext())


@each_case([OBSTRUCTED])
def test_the_further_troubles_of_the_screen_are_named_and_the_rest_are_counted(case):
    error = case.report.headline.finding._replace(claim=Claim(), severity="error", steps=(Step("Repair it."),))
    copies = [error.reworded(title=f"trouble {number}") for number in range(7)]
    copies[1] = copies[1]._replace(severity="notice")
    troubles = with_numbers(copies, first=1000)
    report = with_answer(
        case.report,
        events=(),
        related_troubles=(RelatedTrouble("Then", troubles[0]),),
        other_troubles=tuple(troubles[1:]),
    )
    [listed] = of_class(verdict_of(report), "related-troubles")
    *named, rest = text_lines(listed, left_out={"tag", "soft"})
    assert named == ["Then: trouble 0", *(f"Also found: trouble {number}" for number in (2, 3, 4))]
    assert rest == "2 more findings"


@each_case([HEALTHY])
def test_a_healthy_page_names_the_planned_work_and_does_not_say_that_there_is_nothing_to_do(case):
    verdict = verdict_of(case.report)
    assert any("standby" in text for text in texts_in(verdict, "separate"))
    assert "Nothing to do" not in "".join(verdict.itertext())
    assert of_class(verdict, "deciding") == []


@each_case(["field/live/flapping-failure-timeout", "field/live/var-full", "field/live/nginx-bad-config"])
def test_no_part_of_the_explanation_is_both_shown_and_folded(case):
    screen = first_panel(case.report)
    parts = [part for group in (*screen.explanation.first, *screen.explanation.rest) for part in group.parts]
    parts = [screen.reason, *(part.sentence for part in parts)]
    assert any(parts)
    assert [parts.count(part) for part in parts] == [1] * len(parts)


def test_a_command_that_is_an_event_is_not_repeated_beside_the_steps():
    path = ROOT / "tests/data/incidents/disk-full-spare-banned/in"
    with data_of(path) as data:
        report = Diagnosed(path, data).report

    def mentions(screen):
        return ["vreni ran" in each.text for each in (*screen.events, *screen.explanation.first)].count(True)

    assert mentions(first_panel(report)) == mentions(first_panel(with_answer(report, events=()))) == 1


@each_case(["field/desk/hana-sfail-no-takeover"])
def test_what_keeps_a_service_down_comes_with_its_reason(case):
    assert "eth2 on node01 has no carrier" in texts_in(verdict_of(case.report), "incident")[0]
    assert "fault" in texts_in(verdict_of(case.report), "role")


@pytest.fixture(scope="module")
def outage():
    with data_of(demo.path("outage")) as data:
        return Diagnosed(demo.path("outage"), data).report


def test_a_long_message_in_an_event_is_shortened_to_one_line_and_keeps_its_error(outage):
    title = Phrase("web failed: {why}", why=f"cannot open {'one more file, ' * 20}: Permission denied")
    event = outage.answer.events[0]._replace(title=title, claim=None)
    [line] = first_panel(with_answer(outage, events=(event,))).events
    assert len(line.text) <= 160
    assert line.text.endswith("Permission denied")


def test_a_logged_element_without_content_is_not_the_deciding_line():
    empty = Evidence("pacemaker.log", 1, 'info: ++ /cib/configuration:  <meta_attributes id="a"/>')
    setting = Evidence("pacemaker.log", 2, 'info: ++ <nvpair id="b" name="standby" value="on"/>')
    assert Proof((empty, setting), (), ()).deciding == (setting,)
    assert Proof((empty,), (), ("meta_attributes",)).below_headline == ()


def test_a_long_line_of_the_cib_is_not_quoted_below_the_headline():
    record = Evidence("cib.xml", 1, f'<lrm_rsc_op exit-reason="inactive" transition-key="{"0" * 300}"/>')
    assert Proof((record,), (), ("inactive",)).below_headline == ()


def test_a_doubt_that_a_block_states_is_the_state_of_the_top_bar_and_no_alert(outage):
    doubt = StateLine("doubtful", "May be down", "web", names=("web",))
    block = outage.answer.blocks[0]._replace(state=doubt, services=())
    top = top_bar(outage.answer._replace(state_lines=(doubt,), blocks=(block,)))
    assert (top.tone, top.label, top.alerts) == ("doubtful", "May be down", [])


def test_a_report_on_a_past_outage_still_says_that_the_service_is_down_now(outage):
    [block] = outage.answer.blocks
    past = block._replace(state=block.state._replace(kind="plain", label="Was down"), services=())
    assert top_bar(outage.answer._replace(blocks=(past,))).alerts == [block.state]


@each_case(["field/night/04-wrong-key"])
def test_a_remark_on_another_node_follows_the_sentence_that_it_refers_to(case):
    assert "different public keys. The same is true of node01." in "".join(verdict_of(case.report).itertext())


@each_case(["field/night/12-maintenance"])
def test_a_maintenance_has_the_sentence_of_the_screen(case):
    [lead] = of_class(verdict_of(case.report), "lead")
    assert "(mira): nothing is monitored or recovered" in "".join(lead.find(".//h1").itertext())
    assert of_class(lead, "reason") == []


@each_case([OBSTRUCTED])
def test_the_choices_of_a_step_are_lettered(case):
    step = Step("If it is a typo, correct it.").or_else(Step("If it is right, connect the node."))
    report = with_answer(case.report, plan=(step,))
    report = replace(report, answer=report.answer._replace(blocks=(report.answer.blocks[0]._replace(steps=(step,)),)))
    choices = texts_in(verdict_of(report), "alternative")
    assert choices == ["a. If it is a typo, correct it.", "b. If it is right, connect the node."]


def test_a_job_before_the_failure_is_a_row_among_the_events_and_takes_no_number(tmp_path):
    (tmp_path / "messages").write_text(
        "Jan  7 02:01:35 oak systemd[1]: Starting billing.service - Billing API...\n"
        "Jan  7 02:01:35 oak systemd[1]: Started billing.service - Billing API.\n"
        "Jan  7 02:01:37 oak pacemaker-controld[96]:  notice: Result of start operation for billing on oak: error\n"
    )
    with data_of(tmp_path) as data:
        report = Diagnosed(tmp_path, data).report
    assert [event.number for event in first_panel(report).events][:2] == [None, 1]


def test_a_persons_command_is_a_numbered_event(tmp_path):
    log = start(0) + sudo(90, "systemctl stop web") + result(100, "monitor", 7) + stop(101) + start(102)
    (tmp_path / "messages").write_text(log)
    with data_of(tmp_path) as data:
        report = Diagnosed(tmp_path, data).report
    assert [event.number for event in first_panel(report).events][:2] == [1, 2]
    assert "systemctl stop web" in texts_in(verdict_of(report), "what")[0]

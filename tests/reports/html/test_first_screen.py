"""The first screen of the page lays out the answer, and tells each part of it once."""

from dataclasses import replace

import pytest

from ha_report import demo
from ha_report.cluster.model.core import Evidence
from ha_report.common.translation import Phrase
from ha_report.incidents.account.model import LinkRole, Tie
from ha_report.results.finding import Aspect, Part
from reports.html.first_screen import banner_of, first_screen
from reports.html.page import render
from reports.incident_list.account_rows import event_rows
from reports.summary.answer_data import RelatedTrouble, StateLine
from reports.summary.summary_data import Proof
from tests.reports.html.page_text import of_class, text_lines, tree_of
from tests.support.all_cases import Diagnosed, each_case
from tests.support.cluster_data import data_of
from tests.support.paths import ROOT

OBSTRUCTED = "field/live/cli-ban-then-node-dies"
HEALTHY = "field/live/control-healthy-switchover"


def verdict_of(report):
    return tree_of(render(report)).find(".//section[@id='verdict']")


def with_answer(report, **parts):
    return replace(report, answer=report.answer._replace(**parts), tabs=())


def texts_in(element, name):
    return [" ".join(text_lines(each)) for each in of_class(element, name)]


@each_case([OBSTRUCTED])
def test_one_banner_has_every_state_line_and_the_warnings_on_data(case):
    report = with_answer(case.report, data_warnings=("Only node02 has the current data.",))
    [banner] = texts_in(verdict_of(report), "answer")
    lines = [line.full_text for line in (*report.state_lines, *report.answer.risk_lines)]
    assert [banner.count(text) for text in (*lines, *report.answer.data_warnings)] == [1] * (len(lines) + 1)


@each_case([HEALTHY])
def test_the_banner_has_the_tone_of_its_worst_line(case):
    answer, doubt = case.report.answer, StateLine("doubtful", "May be down", "web")
    assert banner_of(answer).tone == "good"
    assert banner_of(answer._replace(state_lines=(*answer.state_lines, doubt))).tone == "doubtful"
    assert banner_of(answer._replace(state_lines=(doubt,), data_warnings=("Data was lost.",))).tone == "bad"


@each_case([OBSTRUCTED])
def test_each_event_of_the_answer_has_a_sentence_and_a_pin(case):
    verdict, rows = verdict_of(with_answer(case.report, related_troubles=())), event_rows(case.report)
    assert texts_in(verdict, "what") == [row.text for row in rows]
    assert {pin.get("data-event") for pin in of_class(verdict, "pin")} == set(texts_in(verdict, "event-number"))


@each_case([OBSTRUCTED])
def test_a_trouble_that_explains_an_event_is_told_in_its_place(case):
    verdict, [related] = verdict_of(with_answer(case.report)), case.report.answer.related_troubles
    assert related.finding.title in texts_in(verdict, "what")
    assert of_class(verdict, "related-troubles") == []


@each_case([OBSTRUCTED])
def test_the_reason_of_a_trouble_is_not_also_found_on_its_node(case):
    [related], why = case.report.answer.related_troubles, Phrase("the login failed")
    told = related.finding._replace(title=Phrase("db failed: {why}", why=why))
    same = told._replace(title=Phrase("db runs, but {why}", why=why), claim=told.claim._replace(outages=()))
    elsewhere = same._replace(node="node09")
    report = with_answer(
        case.report, related_troubles=(RelatedTrouble("Then", told),), other_troubles=(same, elsewhere)
    )
    assert first_screen(report).other_troubles == [elsewhere]


@each_case([HEALTHY])
def test_a_loss_of_data_leads_the_banner_and_nothing_is_ticked_off(case):
    report = with_answer(case.report, data_warnings=("Data was lost.",))
    assert banner_of(report.answer).main[0].text == "Data was lost."
    assert "good" not in {line.kind for line in banner_of(report.answer).main}
    assert '<li class="good"' not in render(report)


@each_case([OBSTRUCTED])
def test_a_fencing_gets_no_tick(case):
    story = tree_of(render(case.report)).find(".//section[@id='story']")
    assert any("was fenced" in text for text in texts_in(story, "notice"))


@each_case([OBSTRUCTED])
def test_an_event_that_only_its_time_connects_is_not_drawn_as_a_repair(case):
    repair = case.report.answer.events[0]._replace(role=LinkRole.REPAIR)
    events = repair._replace(tie=Tie.TIME), repair._replace(tie=Tie.OBJECT)
    assert [line.tone for line in first_screen(with_answer(case.report, events=events)).events] == ["bare", "repair"]


@each_case([OBSTRUCTED])
def test_one_box_has_the_steps_on_the_fault_and_on_the_obstacle(case):
    [box] = of_class(verdict_of(with_answer(case.report)), "remedy")
    assert len(box.findall(".//li")) == len(case.report.answer.plan)
    assert "--clear" in "".join(box.itertext())


@each_case([OBSTRUCTED])
def test_three_further_troubles_are_named_and_the_rest_are_counted(case):
    troubles = [case.report.headline.finding._replace(title=f"trouble {number}") for number in range(5)]
    report = with_answer(
        case.report,
        events=(),
        related_troubles=(RelatedTrouble("Then", troubles[0]),),
        other_troubles=tuple(troubles[1:]),
    )
    [listed] = of_class(verdict_of(report), "related-troubles")
    *named, rest = text_lines(listed, left_out={"tag"})
    assert named == ["Then: trouble 0", "Also found: trouble 1", "Also found: trouble 2"]
    assert rest == "2 more findings"


@each_case([HEALTHY])
def test_a_healthy_page_names_the_planned_work_and_does_not_say_that_there_is_nothing_to_do(case):
    verdict = verdict_of(case.report)
    assert any("standby" in text for text in texts_in(verdict, "bare"))
    assert "Nothing to do" not in "".join(verdict.itertext())
    assert of_class(verdict, "proof") == []


@each_case(["field/live/flapping-failure-timeout", "field/live/var-full", "field/live/nginx-bad-config"])
def test_no_part_of_the_explanation_is_both_shown_and_folded(case):
    screen = first_screen(case.report)
    parts = [part for group in (*screen.explanation, *screen.folded_explanation) for part in group.parts]
    assert parts
    assert [parts.count(part) for part in parts] == [1] * len(parts)


def test_a_command_that_is_an_event_is_not_repeated_beside_the_steps():
    path = ROOT / "tests/data/incidents/disk-full-spare-banned/in"
    with data_of(path) as data:
        report = Diagnosed(path, data).report

    def mentions(screen):
        return ["vreni ran" in each.text for each in (*screen.events, *screen.explanation)].count(True)

    assert mentions(first_screen(report)) == mentions(first_screen(with_answer(report, events=()))) == 1


@each_case(["field/desk/hana-sfail-no-takeover"])
def test_what_keeps_a_service_down_comes_with_its_reason(case):
    assert "eth2 on node01 has no carrier" in texts_in(verdict_of(case.report), "explanation")[0]
    assert "How it began" in texts_in(verdict_of(case.report), "links")[0]


@pytest.fixture(scope="module")
def outage():
    with data_of(demo.path("outage")) as data:
        return Diagnosed(demo.path("outage"), data).report


def test_a_long_message_in_an_event_is_shortened_to_one_line_and_keeps_its_error(outage):
    title = Phrase("web failed: {why}", why=f"cannot open {'one more file, ' * 20}: Permission denied")
    event = outage.answer.events[0]._replace(title=title, claim=None)
    [line] = first_screen(with_answer(outage, events=(event,))).events
    assert len(line.text) <= 160
    assert line.text.endswith("Permission denied")


def test_a_cause_that_restates_the_headline_is_folded(outage):
    headline, why = outage.headline, Phrase("the certificate web.crt does not match the key web.key")
    parts = Part(Aspect.CAUSE, f"On red, {why}."), Part(Aspect.CAUSE, "The key is older.")
    headline = headline._replace(
        sentence=Phrase("web failed: {why}", why=why), finding=headline.finding._replace(parts=parts)
    )
    assert first_screen(with_answer(outage, headline=headline)).explanation[0].parts == parts[1:]


def explanation_with(report, parts, **answer):
    headline = report.headline._replace(finding=report.headline.finding._replace(parts=parts, observed=None))
    return first_screen(with_answer(report, headline=headline, **answer)).explanation


def test_an_agent_and_a_program_of_the_same_name_share_a_label(outage):
    parts = tuple(Part(Aspect.SAID, name, speaker=name, words=f"{name} gave up") for name in ("Squid", "squid"))
    assert explanation_with(outage, parts)[0].parts == parts


def test_a_trouble_with_its_own_line_is_not_named_again_in_the_cause(outage):
    related = RelatedTrouble("Then", outage.headline.finding._replace(title="red is outside"))
    parts = Part(Aspect.CAUSE, "Related finding: red is outside."), Part(Aspect.CAUSE, "The key is older.")
    assert explanation_with(outage, parts, related_troubles=(related,))[0].parts == parts[1:]


def test_a_logged_element_without_content_is_not_the_deciding_line():
    empty = Evidence("pacemaker.log", 1, 'info: ++ /cib/configuration:  <meta_attributes id="a"/>')
    setting = Evidence("pacemaker.log", 2, 'info: ++ <nvpair id="b" name="standby" value="on"/>')
    assert Proof((empty, setting), (), ()).deciding == (setting,)
    assert Proof((empty,), (), ("meta_attributes",)).below_headline == ()


def test_a_long_line_of_the_cib_is_not_quoted_below_the_headline():
    record = Evidence("cib.xml", 1, f'<lrm_rsc_op exit-reason="inactive" transition-key="{"0" * 300}"/>')
    assert Proof((record,), (), ("inactive",)).below_headline == ()

"""The law of the postmortem's summary, on every stored case.  It needs no labels."""

import re
from dataclasses import replace

import pytest

from ha_report.wording.times import for_how_long, length_text
from reports.postmortem.plain_english import for_readers
from reports.text.language import ENGLISH
from tests.support.all_cases import FOLDERS, OWN, STAGED, each_case, sampled_cases

NEW_SENTENCE = re.compile(r"[a-z0-9)]\. [A-Z]")
LOG_MARKERS = re.compile(r"\w\[\d+\]:|\b(?:ERROR|WARNING|FATAL|CRIT):|\b(?:logged|said): |#012|\\n|error:[0-9A-F]{8}")
LONG_MESSAGE = 5  # words; a shorter one may be a name, or our own words for the same


def flaws(report):
    """Yield how a summary fails to be three plain sentences whose impact is that of the list."""
    [(heading, [summary, *_]), *_] = for_readers(report.postmortem, ENGLISH).sections
    assert heading == "Summary"
    if summary.kind != "summary":  # nothing went wrong
        assert report.main_incident is None
        return
    (impact, _, _), (cause, _, cause_question), (ending, _, question) = summary.rows
    if not (impact and (cause or cause_question) and (ending or question)):
        yield f"a sentence is missing: {summary.rows}"
    messages = {part.words for finding in report.findings for part in finding.parts if part.words}
    for sentence in filter(None, (impact, cause, ending)):
        if NEW_SENTENCE.search(sentence):
            yield f"more than one sentence: {sentence}"
        has_message = any(each in values_of(sentence) for each in messages if len(each.split()) >= LONG_MESSAGE)
        if has_message or LOG_MARKERS.search(sentence):
            yield f"text from a log: {sentence}"
    if entry := report.main_incident:
        yield from differences(impact, ending, entry)


def values_of(text):
    """Return what a phrase has besides our templates, which may agree with a program's words."""
    if not hasattr(text, "template"):
        return str(text)
    shown = (word for name, word in text.words.items() if re.search(rf"\{{{name}[|}}]", text.template))
    return "\n".join(map(values_of, (*shown, *text.parts)))


def differences(impact, ending, entry):
    if not entry.downtimes:
        if re.search("was down|went down", impact):
            yield f"the list has no downtime: {impact}"
        return
    service, length = entry.downtimes[0]
    if service not in impact:
        yield f"the list has {service}: {impact}"
    if entry.so_far and ending:
        yield f"the list has the service still down: {ending}"
    is_measured = "may have gone down" not in impact and (not entry.so_far or (entry.so_far.earliest_us or 0) >= 1e6)
    figure = length_text(entry.so_far._replace(latest_us=None)) if entry.so_far else for_how_long(length)
    if is_measured and figure not in impact:
        yield f"the list has {figure}: {impact}"


def all_flaws(case):
    report = case.report
    postmortems = [(report, report.postmortem), *((report.on_tab(tab), tab.postmortem) for tab in report.tabs)]
    return [flaw for each, postmortem in postmortems for flaw in flaws(replace(each, postmortem=postmortem))]


@each_case(dict.fromkeys([*OWN, *FOLDERS]))
def test_the_summary_is_three_plain_sentences_with_the_impact_of_the_list(case):
    if case.data:
        assert all_flaws(case) == []


@pytest.mark.long
@sampled_cases(STAGED)
def test_the_law_holds_on_the_bundles_from_the_lab(case):
    assert all_flaws(case) == []

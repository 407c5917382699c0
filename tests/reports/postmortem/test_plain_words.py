"""The postmortem's own words: the past tense, quotations left out, dates, terms and safeguards."""

import calendar

import pytest

from ha_report.common.translation import Phrase, translated, without_lead_in
from ha_report.results.finding import Finding, Gist
from ha_report.views.postmortem.blocks import retold, retold_clause
from ha_report.views.postmortem.follow_ups import SAFEGUARDS
from ha_report.views.postmortem.impact import MONTHS
from ha_report.views.postmortem.own_words import has_place_for, own_words, tells_cause
from ha_report.views.postmortem.terms import TERMS, explanations_for
from reports.postmortem.plain_english import PLAIN_CLAUSES, PLAIN_WORDS, plain
from tests.support.paths import ROOT


@pytest.mark.parametrize(
    ("template", "past"),
    [
        ("{path} is full, so it cannot start", "/srv/is was full, so it could not start"),
        ("{path} does not match, and has no key", "/srv/is did not match, and had no key"),
        ("only {path} may still have it", "only /srv/is may still have it"),
        ("the needs of {path} are unusual: is-managed=false", "the needs of /srv/is were unusual: is-managed=false"),
        ("why {path} fails is not known", "why /srv/is failed is not known"),
    ],
)
def test_only_the_verbs_of_a_template_are_put_into_the_past(template, past):
    assert plain(retold(Phrase(template, path="/srv/is"))) == past


def test_a_quotation_and_an_unmarked_text_keep_their_tense():
    assert plain(retold(Phrase('it says "{words}"', words="disk is full"))) == 'it says "disk is full"'
    assert plain(Phrase("{path} is full", path="/srv")) == "/srv is full"


def test_a_clause_begins_in_lower_case_unless_with_a_name():
    assert plain(retold_clause(Phrase("The disk is full"))) == "the disk was full"
    assert plain(retold_clause(Phrase("{name} is full", name="The-Disk"))) == "The-Disk was full"


def test_each_wording_that_is_replaced_still_exists():
    files = [path for pattern in ("*.py", "*.toml") for path in (ROOT / "ha_report").rglob(pattern)]
    sources = "".join(path.read_text() for path in files)
    assert [words for words in (*PLAIN_WORDS, *PLAIN_CLAUSES) if words not in sources] == []


def test_a_message_at_the_end_of_a_cause_is_left_out():
    title = Phrase("{device} could not be mounted: {words}", device="sdb", words="wrong type of file system or option")
    assert own_words(Finding(title=title)) == "sdb could not be mounted"


def test_a_cause_that_cannot_do_without_its_message_gives_way_to_the_failure():
    title = Phrase('it says "{words}" and exits', words="the licence of this site has ended")
    finding = Finding(title=title, gist=Gist(title, failure="web could not start"))
    assert (own_words(finding), tells_cause(finding)) == ("web could not start", False)


def test_a_value_that_a_sentence_does_not_show_is_no_quotation():
    title = Phrase("the handshake failed", reason="the key was rejected by the service")
    assert own_words(Finding(title=title)) == title


def test_an_occasion_is_known_by_its_placeholder_and_not_by_the_word_after():
    occasion = Phrase("{where} after {occasion}", where="on node01", occasion="the backup ran")
    assert has_place_for(Phrase("web failed {where}", where=occasion) + ".", "occasion")
    assert not has_place_for(Phrase("it timed out after {seconds} s", seconds="30", occasion="unused"), "occasion")


def test_the_months_are_in_order():
    assert [str(month) for month in MONTHS] == list(calendar.month_name)[1:]


def test_only_the_terms_that_occur_are_explained():
    assert explanations_for("web was down") == []
    text = "Split brain: node01 was fenced, in standby, banned and unmanaged; its agent promoted db without quorum"
    text += ", and a constraint had it probed in a partition with a watchdog"
    assert " ".join(explanations_for(text)) == " ".join(str(explanation) for _, explanation in TERMS)


def test_each_safeguard_is_for_a_symptom_that_exists():
    ids = (ROOT / "tests/data/released_ids.txt").read_text().split()
    proposals = {pattern: str(text) for pattern, text in SAFEGUARDS}
    parts = (part for pattern in proposals for part in pattern.split())
    assert [part for part in parts if not any(part in each for each in ids)] == []


@pytest.mark.parametrize(
    "sentence",
    [Phrase("Open the port:"), Phrase("Open the port. List the rules:"), Phrase.joined(["Open the port.", "See:"])],
)
def test_a_proposal_does_not_introduce_commands(sentence):
    assert without_lead_in(sentence).rstrip(".") == "Open the port"


@pytest.mark.parametrize(
    ("english", "japanese"), [("Open {port}:", "{port}を開く:"), ("Open {port}. See:", "{port}を開く。参照:")]
)
def test_a_shortened_proposal_keeps_its_translation(english, japanese):
    proposal = without_lead_in(Phrase(english, port="80"))
    assert translated(proposal, lambda template, *_: {english: japanese}.get(template)) == "80を開く"

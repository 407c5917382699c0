"""The postmortem's own words: its safeguards, and steps without their commands."""

import pytest

from ha_report.common.translation import Phrase, translated, without_colon, without_lead_in
from ha_report.knowledge.error_classes import Error
from ha_report.plan.prevention import proposals_for
from ha_report.results.claim import Claim, Reasoning
from ha_report.results.finding import Finding


@pytest.mark.parametrize(
    ("defect", "words"),
    [
        (Error.MISSING, "has the files"),
        (Error.LIBRARY, "same software"),
        (Error.DENIED, "permissions"),
        (Error.NO_SPACE, "disk fills up"),
        (Error.KEY, "certificate"),
        (Error.LOGIN, "password"),
        (Error.UNRESOLVED, "host name"),
        (Error.IN_USE, "port"),
        (Error.SYNTAX, "configuration"),
    ],
)
def test_a_declared_defect_has_its_safeguard_unless_the_cause_is_a_guess(defect, words):
    finding = Finding(confidence="likely", claim=Claim(reasoning=Reasoning(defect=defect)))
    [proposal] = proposals_for(finding)
    assert words in proposal
    assert list(proposals_for(finding._replace(confidence="possible"))) == []


def test_a_step_that_its_commands_carry_out_keeps_its_last_sentence_in_any_language():
    step = without_colon(Phrase("It is closed. Open {port}:", port="80"))
    catalogue = {"It is closed. Open {port}:": "閉じています。{port}を開く:"}
    assert step == "It is closed. Open 80"
    assert translated(step, lambda template, *_: catalogue.get(template)) == "閉じています。80を開く"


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
    assert translated(without_colon(proposal), lambda template, *_: {english: japanese}.get(template)) == "80を開く"

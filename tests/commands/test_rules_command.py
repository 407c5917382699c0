"""`ha-report rules` says what the rules say."""

import re

import pytest
from click.testing import CliRunner

from ha_report.commands.rules import rules
from ha_report.diagnosis.engine import rules as every
from ha_report.knowledge.base import daemon_symptoms, patterns, symptoms
from ha_report.knowledge.toml_files import rule_texts
from tests.support.each_row import by_id, for_each

SYMPTOMS = [*symptoms(), *daemon_symptoms()]


def ran(*arguments):
    return CliRunner().invoke(rules, arguments)


def test_all_rules_are_listed_with_a_sentence():
    lines = ran().output.partition("\n\n")[0].splitlines()
    assert [line.split()[0] for line in lines] == sorted(rule.id for rule in every())
    assert all(len(line.split()) > 4 for line in lines)


def test_all_symptoms_are_listed_behind_the_rules():
    lines = ran().output.partition("\n\n")[2].splitlines()[1:]
    assert [line.split()[0] for line in lines] == sorted(row.id for row in SYMPTOMS)
    assert all(len(line.split()) > 3 for line in lines)


@for_each(SYMPTOMS, by_id)
@pytest.mark.long
def test_a_symptom_is_explained_with_its_agents_versions_remedy_and_an_example(row):
    output = ran(row.id).output
    assert output.startswith(f"{row.id}\n")
    assert row.examples[0].expandtabs(1).strip() in output
    assert f"Versions: {row.versions}" in output
    assert not re.search(r"\{[a-z]", output.partition("Pattern: ")[0])


@for_each(every(), by_id)
def test_a_rule_is_explained_with_what_it_looks_at_and_an_example(rule):
    output = ran(rule.id).output
    assert output.startswith(f"{rule.id}\n")
    assert rule_texts()[rule.id]["example"] in output
    assert all(" ".join(source.split()[:3]) in output for source in rule_texts()[rule.id]["looks_at"])


def test_each_rule_has_its_texts_and_each_text_its_rule():
    filled = {name: {key for key, text in texts.items() if text} - {"details"} for name, texts in rule_texts().items()}
    assert filled == {rule.id: {"summary", "looks_at", "example"} for rule in every()}


def test_an_unknown_rule_is_refused():
    result = ran("nosuch")
    assert result.exit_code == 2
    assert "No rule or symptom matches 'nosuch'" in result.output


def test_every_known_message_is_listed_with_its_kind_and_versions():
    lines = ran("--events").output.splitlines()
    assert {f"  {row.kind} ({row.era}): {' '.join(row.example.split())}" for row in patterns()} <= set(lines)


def test_known_messages_are_searched_by_words():
    output = ran("--events", "Result", "of", "operation").output
    assert "operation-result" in output
    assert "no-quorum" not in output
    assert ran("--events", "nosuchword").exit_code == 2

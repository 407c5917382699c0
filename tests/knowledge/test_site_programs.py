"""A site's symptom for a program keeps its cause and remedy when a resource fails, too."""

import pytest

from tests.support.outputs import printed, unwrapped

SYMPTOM = r"""
[[symptom]]
id = "billing-schema-old"
programs = ["billingd"]
regex = 'schema is at version (?P<have>\d+), this build needs (?P<need>\d+)'
title = "The schema of billingd on {node} is at version {have}, not {need}"
cause = "The package was updated without the migration."
remedy = ["Migrate:", { command = "billingctl migrate --to {need}", effect = "changes" }]
examples = ["Jan  7 02:01:35 oak billingd[41]: FATAL: schema is at version 41, this build needs 43"]
"""
OLD_SCHEMA = "FATAL: schema is at version 41, this build needs 43"


@pytest.fixture
def show(tmp_path):
    def show(messages, *options):
        lines = [f"Jan  7 02:01:35 oak {message}\n" for message in messages]
        lines += (
            "Jan  7 02:01:37 oak pacemaker-controld[9]: notice: Result of start operation for billing on oak: error\n"
        )
        (tmp_path / "messages").write_text("".join(lines))
        (tmp_path / "own.toml").write_text(SYMPTOM)
        return unwrapped(printed("show", *options, "--knowledge", tmp_path / "own.toml", tmp_path / "messages"))

    return show


def test_its_remedy_comes_before_the_clean_up(show):
    screen = show([f"billingd[41]: {OLD_SCHEMA}"])
    assert screen.count("The package was updated without the migration.") == 1
    assert screen.index("billingctl migrate --to 43") < screen.index("--cleanup")


def test_it_stays_beside_the_cause_that_the_agent_names(show):
    messages = [f"billingd[41]: {OLD_SCHEMA}", "anything(billing)[40]: ERROR: /run/billing: No space left on device"]
    assert "The package was updated without the migration." in show(messages, "--all")


def test_the_same_words_of_another_program_are_not_its_symptom(show):
    assert "billingctl" not in show([f"billing-export[41]: {OLD_SCHEMA}"], "--all")


def test_its_texts_name_the_node_on_which_the_resource_failed(show):
    assert "The schema of billingd on oak is at version 41" in show([f"billingd[41]: {OLD_SCHEMA}"])

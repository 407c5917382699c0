"""`ha-report rules WORD` searches, and its texts have no raw placeholders."""

import re

from click.testing import CliRunner

from ha_report.commands.main import main


def rules(*words):
    return CliRunner().invoke(main, ["rules", *words])


def names(*words):
    return set(re.findall(r"^([a-z][a-z0-9-]+) {2,}", rules(*words).stdout, re.MULTILINE))


def test_words_are_looked_for_in_names_titles_and_agents():
    assert "filesystem-no-device" in names("Filesystem", "EXIST")
    assert names("filesystem", "exist") < names("filesystem") < names()


def test_a_misspelt_name_gets_the_closest_one():
    done = rules("filesystem-no-devise")
    assert done.exit_code == 2
    assert "Did you mean 'filesystem-no-device'?" in done.stderr


def test_sentences_have_words_and_commands_have_marked_placeholders():
    text = " ".join(rules("filesystem-no-device").stdout.split())
    assert "There is no such block device on the node" in text
    assert "--resource <RESOURCE>" in text
    assert not re.search(r"(?<!<)\b(?:NODE|RESOURCE|DEVICE)\b", text + rules().stdout)

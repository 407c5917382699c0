"""Each command of a session is found, with its host and what it does."""

import pytest

from ha_report.common.command_effects import Effect
from ha_report.knowledge.index import read_data_file
from ha_report.knowledge.typed_commands import meaning_of
from parsers.text.steps import steps_in
from tests.support.each_row import for_each
from tests.transcripts.sessions import look, screen_of

EXAMPLES = [
    (text, row["action"]) for row in read_data_file("typed_commands.toml")["command"] for text in row["examples"]
]


def changes_in(text):
    return [(step.host, step.user, step.command) for step in steps_in(text.split("\n")) if step.is_change]


@for_each(EXAMPLES)
def test_each_example_has_the_action_of_its_row(row):
    command, action = row
    assert meaning_of(*command.split()).effect is Effect(action)


@pytest.mark.parametrize(
    "command",
    [
        "pcs -f copy.xml resource disable web",
        "pcs resource disable web --simulate",
        "reboot --help",
        "kill -0 12",
        "kill %1",
    ],
)
def test_a_rehearsal_or_a_question_changes_nothing(command):
    assert meaning_of(*command.split()) is None


@pytest.mark.parametrize(
    ("line", "host", "user"),
    [
        ("[root@alpha ~]# crm node standby", "alpha", "root"),
        ("ops@alpha:~$ sudo crm node standby  # for the test", "alpha", "ops"),
        ("alpha:~ # crm node standby >/dev/null 2>&1", "alpha", "root"),
        ("alpha# crm node standby && sleep 5", "alpha", None),
        ("[10:21:02] root@alpha:~# time crm node standby", "alpha", "root"),
        ("me@laptop:~$ ssh -o BatchMode=yes root@beta 'sudo crm node standby'", "beta", "root"),
        ("crm(live/beta)node# standby", "beta", None),
        ("> > # crm node standby", None, None),
        ("crm node standby", None, None),
        ("Danach `crm node standby`:", None, None),
    ],
)
def test_a_command_is_found_in_each_form(line, host, user):
    assert changes_in(line) == [(host, user, "crm node standby")]


@pytest.mark.parametrize(
    ("output", "took_effect"),
    [
        ("Warning: this may take long\nError: resource 'wbe' does not exist", False),
        ("\nUsage: pcs resource enable <resource id>", False),
        ("Error: resource 'web' is not running on any node", True),
        ("Error: waiting timeout", True),
        ("\nError: of something else, in the prose", True),
    ],
)
def test_an_error_undoes_a_command_unless_only_the_wait_failed(output, took_effect):
    assert bool(changes_in(f"# pcs resource enable web --wait\n{output}")) is took_effect


def test_the_crm_shell_changes_its_configuration_only_at_a_commit():
    typed = "crm(live)configure# property maintenance-mode=true\n"
    assert changes_in(typed + "crm(live)configure# quit") == []
    assert len(changes_in(typed + "crm(live)configure# commit")) == 1


@pytest.mark.parametrize("question", ["Should I run this?\npcs cluster stop alpha\n", "reboot is what I would try\n"])
def test_a_suggestion_after_the_last_output_was_not_run(tmp_path, question):
    screen = screen_of(tmp_path, look(0), question)
    assert screen.startswith("Nothing is down")
    assert " ran " not in screen

"""A prompt above an output shows the command, and often the host that ran it."""

import pytest

from ha_report.logs.lines.shell_prompt import MAX_PROMPT_LENGTH, Prompt, parse_any_prompt


@pytest.mark.parametrize(
    ("line", "prompt"),
    [
        ("$ ps aux", Prompt(None, "ps aux")),
        ("# ps aux", Prompt(None, "ps aux")),
        ("[root@node01 ~]# lsof /srv", Prompt("node01", "lsof /srv")),
        ("node01:~ # crm_node -p", Prompt("node01", "crm_node -p")),
        ("[root@node01 ~]# ssh node02 ps", Prompt(None, "ssh node02 ps")),
        ("[10:21:02] root@node01:~# crm_mon -1", Prompt("node01", "crm_mon -1")),
        ("(venv) [root@node01 ~]# crm_mon -1", Prompt("node01", "crm_mon -1")),
        ("[root@node01 ~]#crm_mon -1", Prompt("node01", "crm_mon -1")),
        ("ops@node01:~> crm_mon -1", Prompt("node01", "crm_mon -1")),
        ("UID PID CMD", None),
    ],
)
def test_a_prompt_has_its_command_and_the_host_that_answers(line, prompt):
    assert parse_any_prompt(line) == prompt


def test_a_line_that_is_longer_than_anybody_types_is_no_prompt():
    assert parse_any_prompt("# " + "x" * MAX_PROMPT_LENGTH) is None

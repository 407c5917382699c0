"""No name or value from the files is read by the shell as anything but text, whichever command it gets into."""

import re
from dataclasses import replace

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from ha_report.cluster.cluster_data import FileFacts
from ha_report.cluster.model.configuration import StackFacts
from ha_report.diagnosis import advice
from tests.diagnosis.advice.all_commands import as_steps, command_lines, fixed_commands
from tests.diagnosis.advice.clusters import CALLS, HERE, RESOURCES, data_with

# The mark stands on both sides of the shell's characters, so a part of the value that is left unquoted has it.
MARK = "Z&Z"
VALUES = st.text("'\"`$;&|<>(){}[]*?!#~\\ \t\na-", max_size=8).map(lambda text: f"{MARK}{text}{MARK}")
WORST = f"{MARK}'\"$(a)`a`;\\\n{MARK}"
QUOTED = re.compile(r"""'[^']*'|"\$\((?P<substitution>(?:'[^']*'|"'"|[^'"()])*)\)"|(?P<double>"[^"]*")""")
VERBS = ("node_command",)  # their first argument is a word of our own


def is_exposed(command):
    """Say whether a part of a value stands outside single quotes, where the shell would act on it."""
    return MARK in QUOTED.sub(left_to_the_shell, command)


def left_to_the_shell(quoted):
    """Within "$(...)", quoting starts afresh."""
    if quoted["substitution"]:
        return QUOTED.sub(left_to_the_shell, quoted["substitution"])
    return quoted["double"] or ""


def exposed(data, steps):
    """Return such commands, as they are made and as a report has them."""
    lines = command_lines([*steps, *advice.for_this_cluster(data, steps)])
    return [line for line in lines if is_exposed(line)]


def cluster_with(value, pacemaker):
    """Return the usual cluster with `value` in each id, agent, parameter, option and path."""
    resources = tuple(
        replace(
            resource,
            id=resource.id + value,
            agent=resource.agent and resource.agent + value,
            parameters=dict.fromkeys((*resource.parameters, "pgdata", "system_user", "pcmk_host_map", value), value),
            children=tuple(child + value for child in resource.children),
            operations=tuple(replace(op, on_fail=value, role=value, more={value: value}) for op in resource.operations),
        )
        for resource in (*RESOURCES, replace(RESOURCES[0], id="r_unit", agent="systemd:web"))
    )
    data = data_with(pacemaker, None, resources)
    data.facts.append(FileFacts("corosync.conf", None, None, StackFacts(HERE, logfile=value)))
    return data


def test_the_check_finds_a_value_that_is_not_quoted_or_stands_in_other_quotes():
    commands = [f"ls {MARK}", f"sh -c 'ls '{MARK}''", f"echo \"'{MARK}'\"", f"ls '{MARK}'\"'\"'{MARK}'"]
    assert [is_exposed(command) for command in commands] == [True, True, True, False]


def test_the_check_reads_the_quotes_within_a_command_substitution():
    commands = [f'test "$(ls {MARK})"', f"test \"$(ls) '{MARK}'\"", f"test \"$(ls '{MARK}')\""]
    assert [is_exposed(command) for command in commands] == [True, True, False]


@pytest.mark.parametrize("pacemaker", ["1.1.18-3.el6", "3.0.2"])
@settings(max_examples=10, deadline=None)
@example(value=WORST)
@given(value=VALUES)
def test_values_are_quoted_in_cluster_specific_commands(pacemaker, value):
    data, steps = cluster_with(value, pacemaker), []
    ids = {resource.id for resource in RESOURCES} | {"r_unit"}
    for name, calls in (*CALLS.items(), ("diagnostic_steps", [("r_unit", "node01", None)])):
        for call in calls:
            changed = [word + value if isinstance(word, str) else word for word in call]
            only_ids = [
                new if old in ids else old for old, new in zip(call, changed, strict=True) if isinstance(old, str)
            ]
            variants = [[call[0], *changed[1:]] if name in VERBS else changed]
            for arguments in variants + ([only_ids] if len(only_ids) == len(call) else []):
                result = getattr(advice, name)(data, *arguments)
                steps += as_steps(result)
    assert sum(MARK in line for line in command_lines(steps)) > 60
    assert exposed(data, steps) == []


@pytest.mark.parametrize("pacemaker", ["1.1.18-3.el6", "3.0.2"])
@settings(max_examples=5, deadline=None)
@example(value=WORST)
@given(value=VALUES)
def test_values_are_quoted_in_the_commands_of_symptoms(pacemaker, value):
    """The first names are also left out, as later ones stand in for them."""
    data, steps = data_with(pacemaker, None), []
    for command in fixed_commands():
        names = re.findall(r"\{(\w+)", command.template)
        for known in (names[first:] for first in range(len(names))):
            steps += as_steps(command.for_each_disk(dict.fromkeys(known, value)))
    assert sum(MARK in line for line in command_lines(steps)) > 150
    assert exposed(data, steps) == []

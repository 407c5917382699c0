"""No row explains the examples of another row, or the other messages of its programs."""

import re
from fnmatch import fnmatchcase
from functools import cache

import pytest

from ha_report.diagnosis.messages.daemon_problems import symptom_of
from ha_report.diagnosis.symptom_match import symptom_in_messages
from ha_report.knowledge.base import daemon_symptoms, symptoms
from parsers.logs.line_headers import LineReader
from tests.knowledge import installed_messages
from tests.support.cluster_data import SYMPTOMS

ERRORS = ("No such file or directory", "Permission denied", "No such process", "Invalid argument")


def lines_of(name):
    return [line for line in (SYMPTOMS / name).read_text().splitlines() if line and not line.startswith("#")]


def messages():
    writer = None
    for line in lines_of("program-messages.txt"):
        first, rest = line.split(" ", 1)
        if first == "==":
            writer = rest
        else:
            yield pytest.param(writer, rest, None if first == "-" else first, id=f"{writer} {rest}")


def competes(other, row, program):
    """Say whether a row that names a cause is for the writer of an example, and for no more agents than its own row."""
    if row.programs:
        return program in other.programs
    shares_agent = any(fnmatchcase(agent, pattern) for agent in row.agents for pattern in other.agents)
    return shares_agent and other.breadth <= row.breadth


def test_only_the_listed_rows_match_the_examples_of_another():
    found = set()
    for rows in (symptoms(), daemon_symptoms()):
        for row, line in ((each, LineReader().read(example)) for each in rows for example in each.examples):
            matching = (other for other in rows if other is not row and other.search(line.message))
            found |= {
                (row.id, other.id) for other in matching if not other.restates and competes(other, row, line.program)
            }
    assert found == {(row, other) for row, *others in map(str.split, lines_of("overlaps.txt")) for other in others}


@pytest.mark.parametrize(("writer", "form", "expected"), [*messages()])
def test_a_message_of_a_program_gets_only_its_own_row(writer, form, expected):
    for text in {form.replace("%m", error) for error in ERRORS}:
        found = symptom_in_messages(writer, [text]) if ":" in writer else symptom_of(writer, text)
        assert (found and found[0].id) == expected, text


@cache
def explained_messages():
    """Return the agent, the level, the text and the row of each message of an installed agent that has a cause."""
    found = ((*message, symptom_in_messages(message[0], message[2:])) for message in installed_messages.of_agents())
    return [(*message, row.symptom) for *message, row in found if row and not row.symptom.restates]


@pytest.mark.commands
def test_a_row_explains_no_installed_agent_but_its_own():
    assert len(explained_messages()) > 500
    strays = {
        (agent, row.id)
        for agent, _, _, row in explained_messages()
        if not any(fnmatchcase(agent, pattern) for pattern in row.agents)
    }
    assert strays <= set(map(tuple, map(str.split, lines_of("shared-messages.txt"))))


@pytest.mark.commands
def test_no_row_explains_a_message_after_which_its_agent_goes_on():
    goes_on = re.compile(r"continuing|attempting|chowning|ignor(?:ed|ing)|retrying", re.IGNORECASE)
    assert [(row.id, text) for _, _, text, row in explained_messages() if goes_on.search(text)] == []


@pytest.mark.commands
def test_a_certain_title_does_not_choose_between_the_alternatives_of_its_message():
    either = re.compile(r"not (?:exist|found),? or ")
    chosen = {
        row.id
        for _, _, text, row in explained_messages()
        if either.search(text)
        and row.confidence == "certain"
        and not (row.test or re.search(" or |cannot be", row.title))
    }
    assert chosen == set()


@pytest.mark.commands
def test_a_title_names_no_other_daemon_than_the_one_that_has_the_message():
    found = [(program, symptom_of(program, text)) for program, text in installed_messages.of_daemons()]
    titles = {(program, row[0].title) for program, row in found if row}
    assert len(titles) > 40
    subjects = {"corosync": "corosync", "pacemaker_remote": "pacemaker-remoted", "sbd": "sbd", "heartbeat": "heartbeat"}
    assert [each for each in titles if subjects.get(each[1].split()[0], each[0]) != each[0]] == []

"""No row explains the examples of another row, or the other messages of its programs."""

from fnmatch import fnmatchcase

import pytest

from ha_report.diagnosis.investigation.daemon_problems import symptom_of
from ha_report.diagnosis.investigation.symptom_match import symptom_in_messages
from ha_report.knowledge.base import daemon_symptoms, symptoms
from parsers.logs.headers import LineReader
from tests.rules.incidents import SYMPTOMS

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

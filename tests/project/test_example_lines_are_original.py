"""The example lines of the sources are our own."""

import ast
import re

import pytest

from ha_report.knowledge.base import built_in_symptoms, patterns
from tests.mutation.coverage_plugin import PACKAGES
from tests.support.paths import ROOT, SHARED

STRANGERS = ("corpus", "field/incidents", "field/whole")
SHORTEST = 60  # characters; shorter lines are the same in many clusters


def examples():
    yield from (" ".join(row.example.split()) for row in patterns())
    yield from (" ".join(line.split()) for row in built_in_symptoms() for line in row.examples)
    for path in (path for package in PACKAGES for path in (ROOT / package).rglob("*.py")):
        for node in ast.walk(ast.parse(path.read_text())):
            if isinstance(node, ast.keyword) and node.arg == "example" and isinstance(node.value, ast.Constant):
                yield " ".join(str(node.value.value).split())


@pytest.mark.long
@pytest.mark.corpus
@pytest.mark.field
def test_no_example_is_a_line_of_a_strangers_log():
    files = [path for folder in STRANGERS for path in (SHARED / folder).rglob("*") if path.is_file()]
    words = [word for path in files for word in path.read_text(errors="replace").split()]
    theirs, known = " ".join(words), set(words)
    particular = {line for line in examples() if len(line) >= SHORTEST and re.search(r"\d\d", line)}
    assert len(particular) > 100
    possible = (line for line in particular if known.issuperset(line.split()[1:-1]))  # a search through all is slow
    assert sorted(line for line in possible if line in theirs) == []

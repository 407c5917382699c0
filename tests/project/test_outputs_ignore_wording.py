"""The outputs decide by claims and facts: they match none of our sentences, and name no rule or symptom."""

import ast

import pytest

from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

FOLDERS = (
    "reports",
    *(f"ha_report/{name}" for name in ("answer", "assistant", "audit", "commands", "fleet", "placement", "views")),
)
WORDED_FIELDS = {"title", "cause", "sentence", "clause", "template", "rule", "symptom", "skipped"}
STRING_TESTS = {"startswith", "endswith", "find", "partition"}
REGEX_TESTS = {"search", "match", "fullmatch"}


def is_worded(node):
    """Return whether an expression reads a sentence, a value that was filled into one, or the id of a rule."""
    if isinstance(node, ast.Call) and getattr(node.func, "attr", None) in ("lower", "get"):
        return is_worded(node.func.value) or getattr(node.func.value, "attr", None) == "words"
    return getattr(node, "attr", None) in WORDED_FIELDS or getattr(node, "id", None) in ("title", "sentence")


def is_literal_text(node):
    values = (getattr(element, "value", None) for element in getattr(node, "elts", [node]))
    return any(isinstance(value, str) and any(map(str.isalpha, value)) for value in values)


def decisions_by_wording(source):
    for node in ast.walk(ast.parse(source)):
        method = getattr(node.func, "attr", None) if isinstance(node, ast.Call) else None
        if isinstance(node, ast.Compare):
            operands = [node.left, *node.comparators]
        elif method in STRING_TESTS | REGEX_TESTS:
            operands = [node.func.value, *node.args]
        else:
            continue
        if any(map(is_worded, operands)) and (method in REGEX_TESTS or any(map(is_literal_text, operands))):
            yield ast.unparse(node)


def test_no_output_matches_a_sentence_or_names_a_rule():
    paths = (path for folder in FOLDERS for path in (ROOT / folder).rglob("*.py"))
    found = {(path.name, code) for path in paths for code in decisions_by_wording(path.read_text("utf-8"))}
    assert found == set()


@pytest.mark.parametrize(
    "source",
    [
        "'could not start' in finding.title",
        "title.words.get('attempted') == 'could not start'",
        "finding.cause.lower().startswith('the disk')",
        "finding.rule in ('node-lost', 'split-brain')",
        "TIMED_OUT.search(part.sentence)",
    ],
)
def test_a_decision_by_wording_is_found(source):
    assert [*decisions_by_wording(source)] == [source]

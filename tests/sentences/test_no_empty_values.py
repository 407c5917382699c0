"""No sentence of a report has a hole where a value belongs, such as "web failed after  was changed"."""

import re
from dataclasses import is_dataclass

import pytest

from ha_report.common.translation import Phrase
from tests.support.all_cases import FOLDERS, OWN, each_case

pytestmark = pytest.mark.bulk

# A value that is attached to its neighbour brings its own space, and may be left out.
WITHOUT_DEFAULT = re.compile(r"(?<![^ (\"“])\{(\w+)\}(?![\w{])")
WITH_DEFAULT = re.compile(r"\{\w+\|(?:[^{}]|\{[^{}]*\})*\}")


def holes_in(value, seen):
    """Yield the template and the placeholder of each empty value in the phrases of nested data."""
    if id(value) in seen:
        return
    if isinstance(value, Phrase):
        required = WITHOUT_DEFAULT.findall(WITH_DEFAULT.sub("…", value.template or ""))
        yield from ((value.template, name) for name in required if value.words.get(name) == "")
        inner = *value.parts, *(word for name, word in value.words.items() if f"{{{name}" in value.template)
    elif isinstance(value, tuple | list):
        inner = value
    elif is_dataclass(value):
        inner = [getattr(value, name) for name in value.__dataclass_fields__]
    else:
        return
    seen[id(value)] = value
    for each in inner:
        yield from holes_in(each, seen)


@each_case(dict.fromkeys([*OWN, *FOLDERS]))
def test_no_sentence_has_an_empty_value(case):
    if case.data:
        report = case.report
        told = report.findings, report.answer, report.incidents, report.story, report.postmortem, report.tabs
        assert set(holes_in((*told, report.overview), {})) == set()


def test_an_empty_value_is_found_at_any_depth_unless_it_has_a_default():
    inner = Phrase("{name} was changed {when|}", name="", when="")
    assert list(holes_in([Phrase.joined([Phrase("after {change}", change=inner)])], {})) == [(inner.template, "name")]

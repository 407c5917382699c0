"""A plugin that splits the suite into parts by markers.  Each test is in exactly one part."""

import pytest
from hypothesis import is_hypothesis_test

from tests.support.parts import PARTS, part_with


def pytest_addoption(parser):
    parser.addoption("--part", action="append", choices=PARTS, help="run only this part of the suite; may be repeated")


def part_of(item):
    markers = {mark.name for mark in item.iter_markers()}
    if is_hypothesis_test(item.obj):
        markers.add("long")
    return part_with(markers)


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(config, items):
    """Come before Hypothesis, which parses all our modules for constants if it sees one of its tests."""
    if parts := config.getoption("part"):
        others = {item for item in items if part_of(item) not in parts}
        items[:] = [item for item in items if item not in others]
        config.hook.pytest_deselected(items=list(others))

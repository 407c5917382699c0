"""A plugin that splits the suite into parts by markers.  Each test is in exactly one part.

A costly check that CI's sample leaves out is in "sweeps" if the release check's sample has it, and otherwise in "weekly".
"""

import shlex
from collections import defaultdict

import pytest
from hypothesis import is_hypothesis_test

from tests.support.parts import CI_PARTS, PARTS, part_with
from tests.support.sample import LAST_RELEASE, turns_of_parameters

SAMPLE = pytest.StashKey[int]()


def pytest_addoption(parser):
    parser.addoption("--part", action="append", choices=PARTS, help="run only this part of the suite; may be repeated")
    parser.addoption(
        "--sample", type=int, metavar="NUMBER", help="the sample of the costly checks", default=LAST_RELEASE
    )


def pytest_configure(config):
    config.addinivalue_line("markers", "sampled(turns): a costly check of a case, which only some samples have")
    config.addinivalue_line("markers", "in_turns(always): CI takes a tenth of the parameters, and those in `always`")
    config.stash[SAMPLE] = config.getoption("sample")


def pytest_report_header(config):
    return f"sample of the costly checks: {config.stash[SAMPLE]} (repeat it with --sample={config.stash[SAMPLE]})"


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item):
    """Say beside a failure how to repeat it."""
    report = yield
    if report.failed and item.get_closest_marker("sampled"):
        advice = (
            f"Repeat the check:  pytest {shlex.quote(item.nodeid)}\n"
            f"Repeat the sample: make test PARTS={part_of(item)} ARGS=--sample={item.config.stash[SAMPLE]}"
        )
        report.sections.append(("how to repeat it", advice))
    return report


def part_of(item):
    markers = {mark.name for mark in item.iter_markers()}
    if is_hypothesis_test(item.obj):
        markers.add("long")
    return part_with(markers)


def takes_turns(item):
    """Say whether a test is marked `in_turns`, and CI neither leaves it out anyway nor always takes its parameter."""
    mark = item.get_closest_marker("in_turns")
    if mark is None or part_of(item) not in CI_PARTS:
        return False
    always = mark.kwargs.get("always", ())
    return not any(value in always for value in item.callspec.params.values())


def give_turns_to_parameters(items):
    items_by_test = defaultdict(list)
    for item in filter(takes_turns, items):
        items_by_test[item.parent, item.originalname].append(item)
    for its_items in items_by_test.values():
        for item, turns in zip(its_items, turns_of_parameters(len(its_items)), strict=True):
            item.add_marker(turns.mark)


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(config, items):
    """Come before `-m`, and before Hypothesis, which parses all our modules for constants if it sees one of its tests."""
    give_turns_to_parameters(items)
    for item in items:
        for sampled in list(item.iter_markers("sampled")):
            if marker := sampled.args[0].marker_in(config.stash[SAMPLE]):
                item.add_marker(marker)
    if parts := config.getoption("part"):
        others = {item for item in items if part_of(item) not in parts}
        items[:] = [item for item in items if item not in others]
        config.hook.pytest_deselected(items=list(others))

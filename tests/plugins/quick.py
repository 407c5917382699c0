"""A plugin for --quick, which selects the tests of `make test`."""

import pytest
from hypothesis import is_hypothesis_test

from tests.support.paths import ROOT

SLOW_MARKERS = {"long", "cluster", "commands", "browser"}
_LINES = (ROOT / "tests/data/not_quick.txt").read_text().splitlines()
NOT_QUICK = {ROOT / "tests" / line for line in _LINES if line and not line.startswith("#")}


def pytest_addoption(parser):
    parser.addoption("--quick", action="store_true", help="leave out slow tests, and those of tests/data/not_quick.txt")


def pytest_ignore_collect(collection_path, config):
    """Do not even import them.  Whoever names paths or gives -k is looking for certain tests, wherever they are."""
    is_search = config.args_source is pytest.Config.ArgsSource.ARGS or config.getoption("keyword")
    if config.getoption("quick") and not is_search and collection_path in NOT_QUICK:
        return True
    return None


def is_slow(item):
    return is_hypothesis_test(item.obj) or any(mark.name in SLOW_MARKERS for mark in item.iter_markers())


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(config, items):
    """Come before Hypothesis, which parses all our modules for constants if it sees one of its tests."""
    if config.getoption("quick"):
        slow = set(filter(is_slow, items))
        items[:] = [item for item in items if item not in slow]
        config.hook.pytest_deselected(items=list(slow))

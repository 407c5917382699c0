"""A plugin that orders the tests, and shares them out among processes."""

import fcntl
import gc
import os
import sys
import zlib
from collections import Counter, defaultdict

import pytest

from tests.plugins.parts import part_of
from tests.support.durations import file_of, stored_seconds

CASE_GROUPS = 60  # of a few seconds each, so that all processes end at about the same time
BEHIND_CLUSTERS = 4  # niceness
# Two processes share the tests of clusters, which mostly wait.  With more, the clusters would time each other out.
CLUSTER_GROUPS = {"two": "cluster of two", "three": "other clusters"}  # by the fixture that the process keeps
# For a test in a file whose duration is not stored.
CLUSTER_TEST_S = 10
OTHER_TEST_S = 0.02


def pytest_configure(config):
    config.addinivalue_line("markers", "xdist_group: tests that one process runs, where several share the work")


def case_name_of(item):
    """Return the name of the diagnosed case that a test shares with others; it is empty if there is none."""
    return str(item.callspec.params["case"]) if "latest_case" in item.fixturenames else ""


def estimated_seconds(items):
    """Return the seconds of each test: an equal share of what is stored for its file."""
    stored = stored_seconds()
    files = {item: (part_of(item), file_of(item.nodeid)) for item in items}
    counts = Counter(files.values())
    seconds = {}
    for item, file in files.items():
        if file in stored:
            seconds[item] = stored[file] / counts[file]
        else:
            seconds[item] = CLUSTER_TEST_S if item.get_closest_marker("cluster") else OTHER_TEST_S
    return seconds


def groups_of_clusters(items, seconds):
    """Return the group of each test of a cluster.  A file that needs no shared cluster joins the lighter group."""
    groups = {}
    totals = dict.fromkeys(CLUSTER_GROUPS.values(), 0)
    free_files = defaultdict(list)
    for item in items:
        group = given_group(item)
        for fixture, its_group in CLUSTER_GROUPS.items():
            if fixture in item.fixturenames:
                group = group or its_group
        if group:
            groups[item] = group
            totals[group] = totals.get(group, 0) + seconds[item]
        else:
            free_files[item.path].append(item)
    for tests in sorted(free_files.values(), key=lambda tests: -sum(map(seconds.get, tests))):
        lighter = min(CLUSTER_GROUPS.values(), key=totals.get)
        groups |= dict.fromkeys(tests, lighter)
        totals[lighter] += sum(map(seconds.get, tests))
    return groups


def given_group(item):
    mark = item.get_closest_marker("xdist_group")
    return mark.args[0] if mark else None


def group_of(item):
    """Name the tests that one process runs: those of a file share what is costly to make."""
    if group := given_group(item):
        return group
    if name := case_name_of(item):
        return f"diagnosed cases {zlib.crc32(name.encode()) % CASE_GROUPS}"
    if is_build(item):
        return "builds"
    if "chromium" in item.fixturenames:  # each process would start a browser, and write all pages
        return "browser"
    if "sample_name" in item.fixturenames:
        return "sample reports"
    return str(item.path)


def is_build(item):
    return "sources" in item.fixturenames and item.get_closest_marker("long") is not None


def place_in_group(item):
    """Return what sorts the tests of each diagnosed case together.

    A check that is sampled, or that CI leaves out, comes last for its case.  It does not count for the sentence check,
    so it must not be the one that diagnoses the case for the others.
    """
    is_uncounted = any(item.get_closest_marker(marker) for marker in ("sampled", "sweeps"))
    return case_name_of(item), is_uncounted, item.get_closest_marker("long") is None


@pytest.hookimpl(wrapper=True)
def pytest_collection(session):
    """In a fresh checkout, let one process compile all modules while the others wait: that is most of the collection."""
    config = session.config
    if hasattr(config, "workerinput") and hasattr(config, "cache"):
        compiled = config.cache.mkdir("collection") / sys.implementation.cache_tag
        with compiled.with_name("lock").open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            if not compiled.exists():
                compiled.touch()
                return (yield)
    return (yield)


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(items):
    """Begin with the clusters, and go on with the groups that take longest, so that no process ends alone."""
    seconds = estimated_seconds(items)
    clusters = groups_of_clusters([item for item in items if item.get_closest_marker("cluster")], seconds)
    groups = defaultdict(list)
    for item in items:
        group = clusters.get(item) or group_of(item)
        groups[group].append(item)
        if not given_group(item):
            item.add_marker(pytest.mark.xdist_group(group))

    def rank(tests):
        return tests[0] not in clusters, -sum(map(seconds.get, tests))

    items.clear()
    for tests in sorted(groups.values(), key=rank):
        items.extend(sorted(tests, key=place_in_group))


def pytest_collection_finish():
    """Keep the garbage collector from looking through all tests and modules again and again."""
    gc.collect()
    gc.freeze()


def pytest_runtest_setup(item):
    """Let the processes with a cluster go first: its tests cannot be shared out, and its daemons have time limits."""
    shares_work = hasattr(item.config, "workerinput") and item.config.getoption("complete")
    if shares_work and not item.get_closest_marker("cluster"):
        os.nice(max(BEHIND_CLUSTERS - os.nice(0), 0))

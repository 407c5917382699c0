"""A plugin that orders the tests, and shares them out among processes."""

import fcntl
import gc
import os
import sys
import zlib

import pytest

CASE_GROUPS = 60  # of a few seconds each, so that all processes end at about the same time
BEHIND_CLUSTERS = 4  # niceness


def pytest_configure(config):
    config.addinivalue_line("markers", "xdist_group: tests that one process runs, where several share the work")


def case_name_of(item):
    """Return the name of the diagnosed case that a test shares with others; it is empty if there is none."""
    return str(item.callspec.params["case"]) if "latest_case" in item.fixturenames else ""


def group_of(item):
    """Name the tests that one process runs: those of a file share what is costly to make.

    The tests of clusters take as long as all others together, so two processes share them.  With more, the clusters would
    time each other out.
    """
    if item.get_closest_marker("cluster"):
        return "cluster of two" if "two" in item.fixturenames else "other clusters"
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


def turn_of(item):
    """Return what sorts the longest groups to the front, and the tests of each diagnosed case together at the end.

    A sampled check comes last for its case.  It does not count for the sentence check, so it must not be the one that
    diagnoses the case for the others.
    """
    is_sampled = item.get_closest_marker("sampled") is not None
    cluster, long, browser = (item.get_closest_marker(slow) is None for slow in ("cluster", "long", "browser"))
    return case_name_of(item), is_sampled, cluster, not is_build(item), browser, long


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


def pytest_collection_modifyitems(items):
    """Begin with what takes long, so that no process ends alone."""
    for item in items:
        if not item.get_closest_marker("xdist_group"):
            item.add_marker(pytest.mark.xdist_group(group_of(item)))
    items.sort(key=turn_of)


def pytest_collection_finish():
    """Keep the garbage collector from looking through all tests and modules again and again."""
    gc.collect()
    gc.freeze()


def pytest_runtest_setup(item):
    """Let the processes with a cluster go first: its tests cannot be shared out, and its daemons have time limits."""
    shares_work = hasattr(item.config, "workerinput") and item.config.getoption("complete")
    if shares_work and not item.get_closest_marker("cluster"):
        os.nice(max(BEHIND_CLUSTERS - os.nice(0), 0))

"""A plugin for tests/mutation/mutants.py: notes which lines each test runs, or runs only some tests in a given order.

coverage.py records the lines, also in the processes that a test starts.  Each test is one of its contexts.
"""

import json
import os
import resource
from collections import defaultdict
from pathlib import Path

import coverage
import pytest

PACKAGES = ("ha_report", "collectors", "parsers", "reports")
SETTINGS = """
[run]
data_file = {folder}/lines
parallel = true
context = $REACHED_TEST
patch = _exit
disable_warnings = no-data-collected, module-not-measured, couldnt-parse
include = {files}
"""
FAILED = pytest.StashKey[bool]()


def recording(folder, checkout):
    """Return the environment in which pytest records into a folder."""
    files = ", ".join(f"{checkout / package}/*" for package in PACKAGES)
    (folder / "settings").write_text(SETTINGS.format(folder=folder, files=files), encoding="utf-8")
    folder.chmod(0o777)  # some tests run as another user
    return {"COVERAGE_PROCESS_START": str(folder / "settings"), "REACHED": str(folder)}


def recorded(folder, checkout):
    """Return the tests that passed with their seconds, and for each line of each file the numbers of the tests that ran it."""
    rows = (json.loads(line) for path in folder.glob("*.jsonl") for line in path.read_text("utf-8").splitlines())
    seconds = {row["test"]: row["seconds"] for row in rows if not row["failed"]}
    numbers = {test: number for number, test in enumerate(seconds)}
    lines = defaultdict(lambda: defaultdict(list))
    for part in folder.glob("lines.*"):
        data = coverage.CoverageData(str(part))
        data.read()
        for file in data.measured_files():
            tests_of_line = lines[str(Path(file).relative_to(checkout))]
            for line, tests in data.contexts_by_lineno(file).items():
                tests_of_line[str(line)] += [numbers[test] for test in tests if test in numbers]
    return {"seconds": seconds, "lines": lines}


def name_of(item):
    """Return the name of a test, without the group that pytest-xdist adds."""
    return item.nodeid.removesuffix(f"@{item.path}")


def processor_time():
    """Return the seconds that this process and those that it started have computed."""
    usages = map(resource.getrusage, (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN))
    return sum(usage.ru_utime + usage.ru_stime for usage in usages)


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(items):
    """Keep the tests that the file ONLY_TESTS lists, in its order."""
    if "ONLY_TESTS" in os.environ:
        known = {name_of(item): item for item in items}
        names = Path(os.environ["ONLY_TESTS"]).read_text(encoding="utf-8").splitlines()
        items[:] = [known[name] for name in names if name in known]


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item):
    """Run a test in a context of its own, and write down how long it took."""
    if "REACHED" not in os.environ:
        return (yield)
    os.environ["REACHED_TEST"] = name_of(item)
    coverage.Coverage.current().switch_context(name_of(item))
    begin = processor_time()
    try:
        return (yield)
    finally:
        row = {"test": name_of(item), "seconds": processor_time() - begin, "failed": item.stash.get(FAILED, False)}
        with Path(os.environ["REACHED"], f"{os.getpid()}.jsonl").open("a", encoding="utf-8") as rows:
            rows.write(json.dumps(row) + "\n")


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item):
    """Remember whether it failed."""
    report = yield
    item.stash[FAILED] = item.stash.get(FAILED, False) or report.failed
    return report

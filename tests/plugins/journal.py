"""A plugin that notes the outcome and duration of each test as it ends, so that a run can be resumed.

The journal also gives the list of the heaviest files, and the stored durations.
"""

from pathlib import Path

import pytest

from tests.plugins.parts import part_of
from tests.support.durations import JOURNAL, Entry, entries_in, seconds_by_file

HEAVIEST = 20  # files
PASSED = pytest.StashKey[set]()  # the tests that have passed before a resumed run


def pytest_addoption(parser):
    parser.addoption("--journal", type=Path, metavar="DIR", help="note each test's outcome and duration there")
    parser.addoption("--resume", action="store_true", help="leave out the tests that have passed in the journal")


@pytest.hookimpl(tryfirst=True)
def pytest_configure(config):
    """Come before the sentence check, which keeps its record beside the journal."""
    folder = config.getoption("journal")
    if hasattr(config, "workerinput"):
        config.stash[PASSED] = config.workerinput["passed"]
        return
    config.stash[PASSED] = set()
    if folder is None:
        if config.getoption("resume"):
            raise pytest.UsageError("--resume needs --journal; with make, RESUME=1 needs COMPLETE=1")
        return
    folder.mkdir(parents=True, exist_ok=True)
    if config.getoption("resume"):
        config.stash[PASSED] = {entry.test for entry in entries_in(folder) if entry.outcome == "passed"}
    else:
        (folder / JOURNAL).unlink(missing_ok=True)
    config.pluginmanager.register(Journal(folder.resolve()))


@pytest.hookimpl(optionalhook=True)
def pytest_configure_node(node):
    """All workers of pytest-xdist must collect the same tests, even one that starts when the journal has grown."""
    node.workerinput["passed"] = node.config.stash[PASSED]


def pytest_report_header(config):
    passed = config.stash[PASSED]
    return f"resumed: {len(passed)} tests have passed before" if passed else None


def pytest_terminal_summary(terminalreporter, config):
    if passed := config.stash[PASSED]:
        terminalreporter.write_line(
            f"{len(passed)} tests were not run again. If the code has changed, only a run without RESUME checks it."
        )


def pytest_collection_modifyitems(config, items):
    if passed := config.stash[PASSED]:
        config.hook.pytest_deselected(items=[item for item in items if item.nodeid in passed])
        items[:] = [item for item in items if item.nodeid not in passed]


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item, call):
    """Tell the part to the process that writes the journal: it gets only the reports."""
    report = yield
    if call.when == "teardown":
        report.part = part_of(item)
    return report


@pytest.hookimpl(tryfirst=True)
def pytest_sessionfinish(session):
    """It is no error if all tests have passed before."""
    if session.config.stash[PASSED] and session.exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED:
        session.exitstatus = pytest.ExitCode.OK


def outcome_of(reports):
    """Return the outcome of a test's set-up, call and teardown together.  An expected failure has passed."""
    if any(report.failed for report in reports):
        return "failed"
    if any(report.skipped and not hasattr(report, "wasxfail") for report in reports):
        return "skipped"
    return "passed"


class Journal:
    def __init__(self, folder):
        self.folder = folder
        self.reports = {}  # of the tests that have not ended

    def pytest_runtest_logreport(self, report):
        self.reports.setdefault(report.nodeid, []).append(report)
        if report.when != "teardown":
            return
        reports = self.reports.pop(report.nodeid)
        seconds = sum(each.duration for each in reports)
        with (self.folder / JOURNAL).open("a", encoding="utf-8") as file:
            file.write(Entry(outcome_of(reports), seconds, report.part, report.nodeid).line)

    def pytest_terminal_summary(self, terminalreporter):
        seconds = seconds_by_file(entries_in(self.folder))
        terminalreporter.section(f"heaviest files, of {seconds.total():.0f} s in all")
        for (part, file), value in seconds.most_common(HEAVIEST):
            terminalreporter.write_line(f"{value:6.0f} s  {part:8} {file}")

"""All cases by name: the small ones, those of the field, and the lab's captures.

A test that is parametrized with `each_case` gets a diagnosed `Case`.  A plugin runs all tests of a case one after the
other in one process, whichever files they are in, so that the case is read and diagnosed once.
"""

import json
from contextlib import ExitStack, contextmanager
from copy import copy
from dataclasses import replace
from functools import cache, cached_property
from unittest import mock

import pytest

from benchmarks.field.cases import INCLUDED, cases_in
from ha_report.common.times import named_zone
from ha_report.diagnosis.engine import findings_of
from ha_report.errors import UserError
from ha_report.reading.build import build
from ha_report.reading.read_sources import read_cluster_data
from tests.support import small_cases
from tests.support.cluster_data import DATA, copied
from tests.support.exceptions import failed_cases
from tests.support.outputs_agree import full_report
from tests.support.outside import LISTED, outside_cases, outside_files
from tests.support.paths import SHARED, listed_in
from tests.support.sample import LARGE_FOR_CI, turns_of

FIELD = {f"field/{name}": case / "in" for name, case in cases_in(INCLUDED).items()}
FIELD |= {path.parent.relative_to(SHARED).as_posix(): path for path in outside_files("field", "in")}
LAB = {case.relative_to(SHARED).as_posix(): case for case in outside_cases("lab")}
# Bundles from the labs that have a truth, but no label to score.
STAGED = {"/".join(folder.parts[-3:-1]): folder for folder in sorted(DATA.parent.glob("*/*/in"))}
# The other archives of the tests.  The first folder is their kind, as in machines/oom-kill+bundle.tar.xz.
_ARCHIVES = {path.relative_to(DATA.parent).parts: path for path in sorted(DATA.parent.rglob("*.tar.xz"))}
LOOSE = {f"{kind}/{'+'.join(rest)}": path for (kind, *rest), path in _ARCHIVES.items() if "in" not in rest}
QUICK_FOLDERS = ("audit", "live", "small")
HEALTHY = "rules/quiet/healthy"
OWN = [*small_cases.NAMES, HEALTHY]
FOLDERS = FIELD | LAB | {HEALTHY: DATA / "quiet/healthy"}
ABSENT = set(LISTED).difference(FOLDERS)  # without the outside data
LARGE_IN_CI = listed_in("large_cases_in_ci.txt")


def is_left_to_release(name):
    """Say whether a case is too large for CI, which takes a reported fault or a listed case whatever its size."""
    if name in LARGE_IN_CI or name.startswith("field/faults/"):
        return False
    return name not in ABSENT and size_of(name) > LARGE_FOR_CI


def case_parameter(name, *values, marks=()):
    """Return the name of a case as a test's parameter.  `make test` has the small field cases of the quick folders."""
    has_turns = any(mark.name == "sampled" for mark in marks)
    marks = [pytest.mark.cases, *marks]
    if not has_turns and is_left_to_release(name):
        marks += [pytest.mark.sweeps]
    if name in LISTED:
        marks += [pytest.mark.long, getattr(pytest.mark, name.partition("/")[0])]
    elif name.startswith("field/") and name.split("/")[1] not in QUICK_FOLDERS:
        marks += [pytest.mark.long]
    return pytest.param(name, *values, id=name, marks=marks)


def staged(*names):
    """Parametrize a test with the fixture `case`, for bundles of tests/data/incidents."""
    return each_case(f"incidents/{name}" for name in names)


def each_case(names, in_sweeps=lambda _name: False):
    """Parametrize a test with the fixture `case`."""
    parameters = [case_parameter(name, marks=[pytest.mark.sweeps] if in_sweeps(name) else []) for name in names]
    return pytest.mark.parametrize("case", parameters, indirect=True)


@cache
def size_of(name):
    """Return the bytes that a case takes as it is stored."""
    if name in small_cases.PASTES:
        return sum(map(len, small_cases.PASTES[name].files.values()))
    folder = FOLDERS.get(name) or STAGED.get(name) or LOOSE.get(name) or small_cases.FOLDERS[name]
    return sum(path.stat().st_size for path in (folder, *folder.rglob("*")) if path.is_file())


def turns_of_cases(names, *checks, variant=""):
    """Return the turns of the cases in a costly check, which has these names in tests/data/exceptions.txt."""
    return turns_of({name: size_of(name) for name in names}, failed_cases(*checks), variant=variant)


def sampled_cases(names, *checks, always=()):
    """Like `each_case`, for a costly check: CI and the release check each take a sample.

    A case in `always` is in each sample of the release check, and in those of CI unless it `is_left_to_release`.
    """
    turns = turns_of_cases([name for name in names if name not in always], *checks)
    parameters = [case_parameter(name, marks=[turns[name].mark] if name in turns else []) for name in names]
    return pytest.mark.parametrize("case", parameters, indirect=True)


def label_of(name):
    """Return the `expect.json` of a field case; it is empty for a case without one."""
    if name in FIELD and (path := FIELD[name].with_name("expect.json")).exists():
        return json.loads(path.read_text())
    return {}


def zone_of(name):
    options = label_of(name).get("options", [])
    return named_zone(options[options.index("--timezone") + 1]) if "--timezone" in options else None


class Diagnosed:
    """A folder with its data, findings and report.  The data is None if nothing in the folder can be read."""

    def __init__(self, folder, data, problems=()):
        self.folder, self.data, self.problems = folder, data, problems

    @cached_property
    def findings(self):
        return findings_of(self.data) if self.data else []

    @cached_property
    def report(self):
        return full_report(self.data, self.findings)

    @property
    def conclusions(self):
        """The findings without their wording."""
        return [
            (each.rule, each.symptom, each.severity, each.confidence, each.resource, each.node)
            for each in self.findings
        ]


class Case(Diagnosed):
    """A case as it is stored.  Tests share it, so they change only copies of its files."""

    def __init__(self, name, cleanup):
        self.name, self.cleanup = name, cleanup
        folder = cleanup.enter_context(self.copy())
        with mock.patch("ha_report.reading.read_sources.build", self._build):
            read = cleanup.enter_context(self.read(folder))
        super().__init__(folder, read.data, read.problems)

    def _build(self, sources, readings, window):
        """Keep what the parsers have read, so that tests can build cluster data from parts of it."""
        self.readings = replace(readings, snapshots=[copy(snapshot) for snapshot in readings.snapshots])
        return build(sources, readings, window)

    def copy(self):
        """Give the files in a new folder."""
        stored = FOLDERS.get(self.name) or STAGED.get(self.name) or LOOSE.get(self.name)
        return copied(stored) if stored else small_cases.folder_of(self.name)

    @contextmanager
    def read(self, folder):
        """Give the diagnosis of a copy, in the time zone of the case."""
        with ExitStack() as stack:
            reading = read_cluster_data([str(folder)], zone_of(self.name), lambda _line: None)
            try:
                data, problems = stack.enter_context(reading)
            except UserError:
                data, problems = None, ()
            yield Diagnosed(folder, data, problems)


class LatestCase(ExitStack):
    """Keeps a case open until another one is asked for."""

    case = None

    def named(self, name):
        if self.case is None or self.case.name != name:
            self.close()
            self.case = None
            self.case = Case(name, self)
        return self.case

"""Checks all rows of a table in one test, which lists every row that fails.

`parametrize` would make a test of each row, and pytest needs longer for a test than most of these checks do.
"""

import inspect
import textwrap

import pytest


def for_each(rows, name=str):
    """Make a test of a function that checks one row.  If it also takes `tmp_path`, each row gets an empty folder."""

    def as_test(check):
        def test(tmp_path):
            assert rows, "there is nothing to check"
            failures = [f"{name(row)}:\n{error}" for row, error in _failures(check, rows, tmp_path)]
            if failures:
                pytest.fail("\n".join([f"{len(failures)} of {len(rows)} rows fail", *failures]), pytrace=False)

        test.__dict__.update(check.__dict__)  # its markers
        return test

    return as_test


def by_id(row):
    return row.id


def _failures(check, rows, scratch):
    needs_folder = "tmp_path" in inspect.signature(check).parameters
    for number, row in enumerate(rows):
        arguments = {}
        if needs_folder:
            arguments["tmp_path"] = scratch / str(number)
            arguments["tmp_path"].mkdir()
        try:
            check(row, **arguments)
        except Exception:  # noqa: BLE001 - the test fails with all of them
            error = pytest.ExceptionInfo.from_current().getrepr(style="short")
            yield row, textwrap.indent(str(error), "    ")

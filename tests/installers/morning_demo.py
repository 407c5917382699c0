"""The report that every kind of installation has to give on the sample `morning`."""

import json
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory

from ha_report.commands.main import main

MORNING_DEMO = ("demo", "--sample=morning")


def without_version(report):
    return report | {"generator": report["generator"]["name"]}


def report_in(folder):
    return without_version(json.loads((folder / "report.json").read_text()))


@cache
def morning_of_checkout():
    with TemporaryDirectory() as scratch:
        folder = Path(scratch, "morning")
        main([*MORNING_DEMO, "--quiet", str(folder)], standalone_mode=False)
        return report_in(folder)


def check_morning(folder):
    """Check the files that MORNING_DEMO wrote."""
    report, expected = report_in(folder), morning_of_checkout()
    assert report == expected, [key for key in expected if report.get(key) != expected[key]]
    assert "node01 was fenced" in (folder / "index.html").read_text()

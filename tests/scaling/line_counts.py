"""Counts the lines of code that the product runs, which unlike seconds are the same on every machine."""

import sys
from collections import Counter
from contextlib import contextmanager

from ha_report.diagnosis.engine import findings_of
from reports.content.build_report import build_report
from tests.support.incidents import incident_of
from tests.support.paths import ROOT

OURS = tuple(f"{ROOT / name}/" for name in ("ha_report", "parsers", "reports"))
LESS_WHEN_SMALL = ("second_of_day_in", "agent_lines_before_result", "merge_bars", "merge_marks")
READING = ("/parsers/logs/", "/knowledge/", "/return_codes.py")  # equal messages are parsed once


@contextmanager
def lines_run():
    """Give how many lines each of our functions runs; a loop counts once for each turn."""
    counts, before = Counter(), sys.gettrace()

    def count(frame, _event, _value):
        counts[frame.f_code] += 1
        return count

    sys.settrace(lambda frame, _event, _value: count if frame.f_code.co_filename.startswith(OURS) else None)
    try:
        yield counts
    finally:
        sys.settrace(before)


def work_on(folder):
    with lines_run() as counts, incident_of(folder) as incident:
        build_report(incident, findings_of(incident), version="0")
    return counts


def faster_than_linear(few, many, least=1000):
    """Return the functions that run more than nine times as many lines for four times the input.

    What ran less for the smaller input, as it was cached or a small file needs none of it, is left out.
    """
    return {
        code: lines
        for code, lines in many.items()
        if lines > 9 * few[code] + least
        and code.co_name not in LESS_WHEN_SMALL
        and not any(part in code.co_filename for part in READING)
    }

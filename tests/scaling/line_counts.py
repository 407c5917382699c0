"""Counts the lines of code that the product runs, which unlike seconds are the same on every machine."""

import sys
from collections import Counter
from contextlib import contextmanager

from ha_report.diagnosis.engine import findings_of
from ha_report.views.build_report import build_report
from tests.support.cluster_data import data_of
from tests.support.paths import ROOT

OURS = tuple(f"{ROOT / name}/" for name in ("ha_report", "parsers", "reports"))
LESS_WHEN_SMALL = ("second_of_day_in", "agent_lines_before_result", "merge_bars", "merge_marks")
READING = ("/parsers/logs/", "/knowledge/", "/return_codes.py")  # equal messages are parsed once


def is_counted(code):
    """What runs less for a small input, as it is cached or a small file needs none of it, is left out."""
    return (
        code.co_filename.startswith(OURS)
        and code.co_name not in LESS_WHEN_SMALL
        and not any(part in code.co_filename for part in READING)
    )


class Tracer:
    """Counts the lines of one function."""

    def __init__(self, code):
        self.code, self.lines = code, 0
        self.on_line = self.count if is_counted(code) else None

    def count(self, _frame, _event, _value):
        self.lines += 1
        return self.on_line


@contextmanager
def lines_run():
    """Give how many lines each of our functions has run by the end; a loop counts once for each turn."""
    counts, before = Counter(), sys.gettrace()
    tracers = {}  # by identity: the hash of a code object is computed from all its parts every time

    def on_call(frame, _event, _value):
        key = id(frame.f_code)
        if key not in tracers:
            tracers[key] = Tracer(frame.f_code)
        return tracers[key].on_line

    sys.settrace(on_call)
    try:
        yield counts
    finally:
        sys.settrace(before)
        for tracer in tracers.values():
            counts[tracer.code] += tracer.lines


def work_on(folder):
    with lines_run() as counts, data_of(folder) as data:
        build_report(data, findings_of(data), version="0")
    return counts


def faster_than_linear(few, many, least=1000):
    """Return the functions that run more than nine times as many lines for four times the input."""
    return {code: lines for code, lines in many.items() if lines > 9 * few[code] + least}

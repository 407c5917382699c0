"""Lanes of the timeline, for the tests of what they hold and of how they are drawn."""

from datetime import timedelta

from ha_report.views.build_report import build_report
from reports.content.report_data import Bar
from tests.reports.sample_data import BEGIN, VERSION, event, result
from tests.support.finding_numbers import with_numbers


def second(number):
    return BEGIN + timedelta(seconds=number)


def timeline_of(made, *findings):
    return build_report(made, with_numbers(findings), version=VERSION).timeline


def states(lane):
    return [((bar.begin - BEGIN).total_seconds(), bar.state, bar.is_dc) for bar in lane.bars]


def kinds(lane):
    return [mark.kind for mark in lane.marks]


def node(number, value, about, writer, **changes):
    defaults = {"kind": "node-state", "node": about, "writer": writer, "value": value}
    return event(number, f"Node {about} state is now {value}", **(defaults | changes))


def start(number, on, **changes):
    return result(number, on, "start", 0, int(number), **changes)


def stop(number, on, **changes):
    return result(number, on, "stop", 0, int(number), **changes)


def bar(begin, end, state="started"):
    return Bar(second(begin), second(end), state, "node01")

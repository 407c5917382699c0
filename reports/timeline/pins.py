"""Places the numbered pins below the lanes; timeline_pins.js does the same when the view changes."""

from collections.abc import Mapping
from datetime import datetime
from typing import NamedTuple

from reports.timeline.layout import TimelineLayout

_DISTANCE = 32  # pixels on a common screen, which leaves enough on a phone


class Pin(NamedTuple):
    """Where an event or an incident is on a chart."""

    number: int
    time: datetime
    x: float  # of its time, in percent; the nearer edge if that is outside the period
    head_x: float  # of its number, which keeps clear of its neighbours
    is_in_period: bool


def pins_at(times: Mapping[int, datetime], layout: TimelineLayout) -> list[Pin]:
    """Return a pin for each numbered time, from left to right."""
    distance = min(100 * _DISTANCE / layout.width, 100 / max(len(times), 1))
    pins: list[Pin] = []
    for number in sorted(times, key=times.__getitem__):
        exact_x = layout.x_percent(times[number])
        x = min(max(exact_x, 0), 100)
        leftmost = pins[-1].head_x + distance if pins else 0
        rightmost = 100 - distance * (len(times) - len(pins) - 1)
        head_x = min(max(x, leftmost), rightmost)
        pins.append(Pin(number, times[number], round(x, 3), round(head_x, 3), is_in_period=x == exact_x))
    return pins

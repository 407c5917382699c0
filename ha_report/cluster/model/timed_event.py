"""The types of the events that are known to have a time, and perhaps a node or a writer as well.

For annotations only: the lookups of `event_lookups` narrow events to these types without copying them.
"""

from ha_report.cluster.model.core import Event


class TimedEvent(Event):
    """An event that has a time."""

    __slots__ = ()
    time_us: int


class NodeEvent(TimedEvent):
    """An event that has a time, and is about a known node."""

    __slots__ = ()
    node: str


class WriterEvent(TimedEvent):
    """An event that has a time, and is from the log of a known node."""

    __slots__ = ()
    writer: str

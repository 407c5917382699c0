"""Makes a pandas DataFrame of events, for notebooks and for counting very many events.

pandas is slow to load, so it is imported only when a frame is needed.
"""

from collections.abc import Iterable

lazy import pandas as pd

from ha_report.cluster.model.core import Event

_INTEGER_COLUMNS = ("interval_ms", "call", "rc", "line", "pid")
_CATEGORICAL_COLUMNS = ("writer", "node", "program", "level", "kind", "resource", "operation", "status", "file")


def to_frame(events: Iterable[Event]) -> pd.DataFrame:
    """Return one row per event, in the order of `events`.

    Its columns are the fields of Event, with `time` (datetime64[us, UTC]) in place of `time_us`; numbers are Int64.
    """
    # Strings stay in Python's memory: pyarrow, if installed, accepts no bytes that are not text, which lines may have.
    with pd.option_context("mode.string_storage", "python"):
        frame: pd.DataFrame = pd.DataFrame.from_records(list(events), columns=list(Event._fields))
        frame["time_us"] = pd.to_datetime(frame["time_us"].astype("Int64"), unit="us", utc=True)
        frame = frame.rename(columns={"time_us": "time"})
        for name in _INTEGER_COLUMNS:
            frame[name] = frame[name].astype("Int64")
        for name in _CATEGORICAL_COLUMNS:
            frame[name] = frame[name].astype("category")
    return frame

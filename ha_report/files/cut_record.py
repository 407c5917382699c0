"""cut.json, in which `share` records the period to which it has cut the logs of an archive."""

import json
from contextlib import suppress
from datetime import datetime
from pathlib import Path
from typing import NamedTuple

from ha_report.common.times import instant, microseconds
from ha_report.files.destination import write_private

SCHEMA = "ha-report-cut/1"
FILE_NAME = "cut.json"


class LogCut(NamedTuple):
    """The period of which the logs were kept.  None: nothing was left out on that side."""

    begin_us: int | None
    end_us: int | None


def parse_cut(text: str) -> LogCut | None:
    """Return the period in a record; None for any other text."""
    with suppress(ValueError, LookupError, TypeError, OverflowError, RecursionError):
        content = json.loads(text)
        if content["schema"] == SCHEMA:
            times = content["from"], content["to"]
            return LogCut(*(None if time is None else microseconds(datetime.fromisoformat(time)) for time in times))
    return None


def record_cut(folder: Path, cut: LogCut) -> None:
    """Record a cut of the logs below `folder`.  An archive that is shared again keeps the limits of its first cut."""
    path = folder / FILE_NAME
    earlier = parse_cut(path.read_text("utf-8", "replace")) if path.is_file() else None
    cuts = [cut, earlier] if earlier else [cut]
    times_us = {
        "from": max((each.begin_us for each in cuts if each.begin_us), default=None),
        "to": min((each.end_us for each in cuts if each.end_us), default=None),
    }
    times = {key: time_us and instant(time_us).isoformat() for key, time_us in times_us.items()}
    path.unlink(missing_ok=True)
    write_private(path, json.dumps({"schema": SCHEMA, **times}, indent=1) + "\n")

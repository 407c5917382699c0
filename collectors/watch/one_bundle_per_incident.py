"""Decides whether a failure begins an incident, so that each incident gets one bundle; and keeps the last bundles."""

import fcntl
import json
import shutil
from collections.abc import Sequence
from pathlib import Path

from ha_report.files.bundle_format import is_bundle

INCIDENT_WINDOW_S = 600  # failures within this time of an incident's start belong to it
REPEAT_WINDOW_S = 24 * 3600  # the same failure within this time is not a new incident


def begins_incident(state: Path, failure: str, now_s: float) -> bool:
    """Return whether a failure begins an incident, and remember it in the file `state`."""
    with state.open("a+", encoding="utf-8") as file:
        fcntl.flock(file, fcntl.LOCK_EX)  # several fail at the same time
        file.seek(0)
        incident_s, failures = _parse_state(file.read())
        recent_failures = {name: time_s for name, time_s in failures.items() if now_s - time_s < REPEAT_WINDOW_S}
        is_new_incident = failure not in recent_failures and not 0 <= now_s - incident_s < INCIDENT_WINDOW_S
        recent_failures[failure] = now_s
        file.seek(0)
        file.truncate()
        began_s = now_s if is_new_incident else incident_s
        json.dump([began_s, recent_failures], file)
    return is_new_incident


def _parse_state(text: str) -> tuple[float, dict[str, float]]:
    try:
        incident_s, failures = json.loads(text)
        return float(incident_s), {str(name): float(time_s) for name, time_s in failures.items()}
    except ValueError, TypeError, AttributeError:
        return 0.0, {}


def bundles_in(folder: Path) -> Sequence[Path]:
    """Return the bundles in a directory, the oldest first: they are named after their time."""
    if not folder.is_dir():
        return []
    return sorted(path for path in folder.iterdir() if path.is_dir() and is_bundle(path))


def remove_oldest(folder: Path, keep: int) -> None:
    """Remove all bundles in a directory but the last `keep`."""
    for path in bundles_in(folder)[:-keep]:
        shutil.rmtree(path, ignore_errors=True)

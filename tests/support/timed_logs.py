"""Writes system logs about a resource called shop, with times in seconds from midnight."""

import gzip
from datetime import UTC, datetime, timedelta

from ha_report.common.times import microseconds
from tests.support.cluster_data import data_of

MIDNIGHT = datetime(2026, 11, 23, tzinfo=UTC)
CONTROLLER = "pacemaker-controld[90]:  notice:"


def at(second):
    return microseconds(MIDNIGHT + timedelta(seconds=second))


def line(second, text, node="node01"):
    return f"{(MIDNIGHT + timedelta(seconds=second)).isoformat(timespec='microseconds')} {node} {text}"


def started(second, node="node01", result="ok"):
    """Return the request for a start, and its result two seconds later."""
    return [
        line(second, f"{CONTROLLER} Requesting local execution of start operation for shop on {node}", node),
        line(second + 2, f"{CONTROLLER} Result of start operation for shop on {node}: {result}", node),
    ]


def failed(second):
    return line(second, f"{CONTROLLER} Result of monitor operation for shop on node01: error")


def write(folder, files):
    for name, rows in files.items():
        text = "".join(f"{row}\n" for row in rows).encode()
        (folder / name).parent.mkdir(exist_ok=True, parents=True)
        (folder / name).write_bytes(gzip.compress(text) if name.endswith(".gz") else text)
    return folder


def logs(folder, files):
    return data_of(write(folder, files), UTC)

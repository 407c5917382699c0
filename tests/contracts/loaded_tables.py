"""A script that prints what `ha_report.load` gives for some sources, in whichever version is on the path."""

import json
import sys

import ha_report
import ha_report.errors

TABLES = (
    "events failed_operations findings placement downtime inputs facts history node_history incidents changes metrics"
).split()
OF_INCIDENT = ("nodes", "resources", "snapshots", "configuration", "addresses", "versions")


def described(source):
    loaded = ha_report.load(source, timezone="UTC", begin=None, end=None)
    tables = {name: table for name in TABLES if (table := getattr(loaded, name, None)) is not None}
    lines = [line for proof in loaded.findings["evidence"] for line in proof]
    return {
        "types": {
            f"{name}.{column}": str(kind) for name, table in tables.items() for column, kind in table.dtypes.items()
        },
        "empty": [name for name, table in tables.items() if table.empty],
        "names": [
            *(name for name in ("incident", "problems") if hasattr(loaded, name)),
            *(f"incident.{name}" for name in OF_INCIDENT if hasattr(loaded.incident, name)),
            *(f"evidence.{name}" for name in ("file", "line", "text") if lines and hasattr(lines[0], name)),
        ],
    }


if __name__ == "__main__":
    try:
        ha_report.load("no-such-file")
    except ha_report.errors.UserError:
        json.dump([*map(described, sys.argv[1:])], sys.stdout)

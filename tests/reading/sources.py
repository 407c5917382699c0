"""Writes small sources, and reads them."""

import json

from click.testing import CliRunner

from ha_report.commands.show import show
from ha_report.reading.read_sources import read_cluster_data

RESULT = (
    "Nov 23 02:01:35.575 node02 pacemaker-controld  [96] (log_executor_event) \tnotice: Result of start operation for r_ip on"
    " node02: error ([findif] failed) | CIB update 15, graph action confirmed; call=6 key=r_ip_start_0 rc=1\n"
)
AGENT = "Nov 23 02:01:35  IPaddr2(r_ip)[158]:    ERROR: Unable to find nic or netmask.\n"


def read(*sources):
    with read_cluster_data([str(source) for source in sources], None, lambda _: None) as (data, problems):
        return data, problems


def inputs(data):
    return {entry.path: entry for entry in data.inputs}


def write(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)
    return folder


def failed(data):
    return [failure.resource for failure in data.failed_operations]


def shown(*paths):
    """Return the exit status, and all that `show` prints as one line."""
    result = CliRunner().invoke(show, [str(path) for path in paths], catch_exceptions=False)
    return result.exit_code, " ".join(result.output.split())


def manifest(**statuses):
    items = [{"name": name, "status": status, "bytes": 9, "sha256": "0" * 64} for name, status in statuses.items()]
    items.append({"name": "ha.cf", "status": "missing"})
    time = "2026-11-23T02:05:03+00:00"
    content = {
        "schema": "ha-report-bundle/1", "generator": {"version": "0.2.0"}, "created": time, "cluster": None,
        "window": {"from": time, "to": time}, "asked": {}, "nodes": [{"name": "node02", "items": items}],
    }  # fmt: skip
    return {"manifest.json": json.dumps(content, indent=1)}

"""Bundles of a few lines, which are analysed in no time."""

import runpy
from datetime import date

from tests.support.paths import ROOT

RESULT = (
    "2026-10-05T{time}+00:00 {node} pacemaker-controld[96]: notice: Result of {operation} operation for {resource} on"
    " {node}: {result} | call={call} key={resource}_{operation}_0 rc={rc}\n"
)
FAILED_START = {
    "time": "02:01:35", "node": "web1", "resource": "r_db", "operation": "start", "result": "error", "call": 6, "rc": 1,
}  # fmt: skip


def result(**differences):
    """Return the line of a failed start, or of what differs from it."""
    return RESULT.format(**FAILED_START | differences)


def small_bundle(folder, *lines):
    folder.mkdir(parents=True)
    (folder / "pacemaker.log").write_text("".join(lines))
    return folder


DEMO = ROOT / "ha_report/demo/nic"
BENCH = runpy.run_path(str(ROOT / "benchmarks/fleet.py"))


def bundle_in(folder, name, cluster="shop", day=date(2026, 10, 5), nodes=("shop1", "shop2"), capture=DEMO):
    """Write a bundle of the sample incident, for a cluster of its own."""
    dest = folder / name
    BENCH["bundle_of"](capture, dest, cluster, {"node01": nodes[0], "node02": nodes[1]}, day)
    return dest

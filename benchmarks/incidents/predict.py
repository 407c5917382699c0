"""Tests whether `ha-report audit` names a fault that waits on the spare node, before any failover."""

import json
import re
from collections.abc import Sequence
from dataclasses import replace

from benchmarks.incidents import set_up
from benchmarks.incidents.faults import Fault
from benchmarks.incidents.make import break_it, lab_of, undo
from benchmarks.incidents.names import NODES
from benchmarks.incidents.plan import Plan
from tests.lab import live

# Those of the generator's faults that can wait on a node; the others are made in the CIB or to the running service.
ON_THE_SPARE = (
    "file",
    "permission",
    "owner",
    "library",
    "package",
    "syntax",
    "port",
    "space",
    "inodes",
    "name",
    "route",
    "limit",
)


def is_named(fault: Fault, problems: str) -> bool:
    """Say whether an audit names the thing of a fault.  It has no error to quote, so it says what a node has or lacks."""
    return re.search(fault.patterns[0], problems, re.IGNORECASE) is not None


def missed(plan: Plan, rounds: Sequence[Sequence[Fault]]) -> dict[str, str]:
    """Hide the faults of each round together on the spare; return those that the audit did not name, with what it said."""
    lab, found = lab_of(plan), dict[str, str]()
    lab.halab("down")
    try:
        set_up.install(lab, plan)
        set_up.age(lab, plan)
        set_up.start(lab, plan)
        node = live.Lab(str(lab.folder), len(NODES), lab.script)
        for faults in rounds:
            plans = [replace(plan, fault=fault, broken=(plan.passive,), trace="root") for fault in faults]
            for each in plans:
                break_it(lab, each)
            done = node.run_on(plan.active, "audit", "--format", "json")
            problems = [row for row in json.loads(done.stdout)["problems"] if row["check"] == "failover-start"]
            said = " ".join(row["why"] for row in problems)
            found |= {fault.thing: said for fault in faults if not is_named(fault, said)}
            for each in reversed(plans):
                undo(lab, each)
    finally:
        lab.halab("down")
    return found

"""Follows the plans for the CIBs of Pacemaker's own tests, many of which come from real clusters.

python -m tests.plan.scheduler.real_cibs [NAME...]

Each CIB is first left to settle.  Its restoring steps are then carried out with crm and with pcs, up to the first one
that needs a node or a person.
"""

import re
import subprocess
import sys
import tarfile
import tempfile
from functools import cache
from pathlib import Path, PurePath
from xml.etree import ElementTree as ET

from tests.plan.scheduler.judge import plan_for, shells_of
from tests.plan.scheduler.simulated_cluster import Restless, SimulatedCluster
from tests.support.paths import SHARED

ON_A_FILE = re.compile(
    r"crm_(resource|attribute|ticket)|cibadmin|attrd_updater|pcs (resource|constraint|property|node)"
    r"|crm (resource|configure|node)"
)
NEEDS_NODE = {"--force-check", "--force-start", "--validate", "--refresh", "--restart", "edit"}
MAX_BYTES = 300_000


def cibs_in(archive_path):
    with tarfile.open(archive_path) as archive:
        members = (each for each in archive if each.name.endswith(".xml") and each.size < MAX_BYTES)
        return {PurePath(each.name).stem: archive.extractfile(each).read() for each in members}


@cache
def installed_version():
    return subprocess.check_output(["crm_mon", "--version"], text=True).split()[1]


def settled_cluster(text, folder):
    """Give a CIB the installed version, and no fencing without a device.  Return None if Pacemaker cannot settle it."""
    cluster = SimulatedCluster(folder / "cib.xml")
    cluster.path.write_bytes(text)
    try:
        cluster.tool("cibadmin", "--upgrade", "--force")
        cluster.tool("crm_attribute", "--name", "dc-version", "--update", installed_version())
        if b'class="stonith"' not in text:
            cluster.tool("crm_attribute", "--name", "stonith-enabled", "--update", "false")
        cluster.settle()
    except Restless, subprocess.CalledProcessError:
        return None
    with cluster.edit() as cib:  # or else pcs would push its changes in an obsolete format
        cib.set("crm_feature_set", "3.16.1")
    return cluster


def running(cluster):
    """Return the running resources and what contains them, and the name and node of each primitive that serves."""
    status = ET.fromstring(cluster.tool("crm_mon", "--output-as=xml", "--inactive")).find("resources")
    active = [each for each in status.iter("resource") if each.get("active") == "true"]
    holders = {name_of(each) for each in status.iter() if any(inner in active for inner in each.iter("resource"))}
    services = (each for each in active if not each.get("resource_agent").startswith("stonith:"))
    healthy = (each for each in services if each.get("failed") != "true")
    return holders, {(name_of(each), node.get("name")) for each in healthy for node in each.iter("node")}


def name_of(element):
    return element.get("id", "").partition(":")[0]


def runnable_steps(plan, shell):
    """Yield the restoring steps, each with its changing commands."""
    for step in (each for each in plan if each["purpose"] == "restore"):
        changes = [each for each in step["commands"] if each["effect"] != "reads" and each["shell"] in (None, shell)]
        if step["commands"] and not changes:
            continue
        if not changes or not all(map(runs_on_a_file, changes)):
            return
        yield step, changes


def runs_on_a_file(command):
    text = command["command"]
    return not command["placeholders"] and ON_A_FILE.match(text) and NEEDS_NODE.isdisjoint(text.split())


def flaw_of_step(cluster, step, commands):
    (_, serving), ended = running(cluster), set()
    texts = "; ".join(each["command"] for each in commands)
    try:
        for command in commands:
            cluster.run(command["command"], command["nodes"])
            ended |= cluster.settle()
    except subprocess.CalledProcessError as error:
        return f"refused: {texts}: {' '.join(error.stderr.split())[-160:]}"
    except Restless:
        return f"restless: after {texts}"
    transitions = step["outcome"]["transitions"] if step["outcome"] else ()
    if down := {each["resource"] for each in transitions if each["kind"] == "start"} - running(cluster)[0]:
        return f"stays: {', '.join(sorted(down))} after {texts}"
    interrupted = {name for name, _ in ended & serving}
    if interrupted and all(each["effect"] == "changes" for each in commands):
        return f"silent: {', '.join(sorted(interrupted))} after {texts}"
    return None


def verdict_on(cluster, plan):
    """Return "ok", the first flaw, or None if no step can be followed."""
    verdict = None
    for shell in shells_of(plan):
        copy = cluster.copy(cluster.path.with_name(f"{shell}.xml"))
        for step, commands in runnable_steps(plan, shell):
            if flaw := flaw_of_step(copy, step, commands):
                return flaw
            verdict = "ok"
    return verdict


def verdicts_on(cibs):
    for name, text in cibs.items():
        with tempfile.TemporaryDirectory() as folder:
            cluster = settled_cluster(text, Path(folder))
            if cluster and (verdict := verdict_on(cluster, plan_for(cluster.path))):
                yield name, verdict


def main(*names):
    cibs = cibs_in(SHARED / "scheduler/cases.tar.xz")
    verdicts = dict(verdicts_on({name: cibs[name] for name in names or cibs}))
    flaws = [f"{name} {verdict}" for name, verdict in verdicts.items() if verdict != "ok"]
    print(*flaws, f"{len(verdicts) - len(flaws)} passed, {len(flaws)} failed", sep="\n")
    return bool(flaws)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))

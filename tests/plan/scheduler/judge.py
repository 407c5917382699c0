"""Follows the plan for a drawn outage, with crm and with pcs, and asks Pacemaker's scheduler what happens.

python -m tests.plan.scheduler.judge 1-300 [FOLDER]
"""

import subprocess
import sys
import tempfile
from pathlib import Path

from ha_report.diagnosis.engine import findings_of
from reports.exports.report_json import document_without_events
from tests.plan.scheduler.outages import PROMOTABLE, Outage
from tests.plan.scheduler.simulated_cluster import Restless
from tests.support.cluster_data import data_of
from tests.support.outputs_agree import full_report

PLACING_NOTHING = ("read", "show status", "search log", "edit operation", "set parameter", "change machine")


def plan_for(cib):
    with data_of(cib) as data:
        return document_without_events(full_report(data, findings_of(data)))["plan"]


def shells_of(plan):
    has_shells = any(command["shell"] for step in plan for command in step["commands"])
    return ("crm", "pcs") if has_shells else ("pcs",)


def flaws_of(outage, plan):
    return [f"{shell}: {flaw}" for shell in shells_of(plan) for flaw in flaws_with(outage, plan, shell)]


def flaws_with(outage, plan, shell):
    cluster = outage.cluster.copy(outage.cluster.path.with_name(f"{shell}.xml"))
    restoring = [step for step in plan if step["purpose"] == "restore"]
    for part in (restoring, [step for step in plan if step not in restoring]):
        for step in part:
            yield from (f"step {step['number']} {flaw}" for flaw in flaws_of_step(outage, cluster, step, shell))
        if down := outage.down(cluster):
            yield f"{', '.join(down)} is still down"
            return
    if cluster.nodes_of(PROMOTABLE) and not cluster.nodes_of(PROMOTABLE, "promoted"):
        yield f"{PROMOTABLE} is promoted nowhere"


def has_competition(cluster):
    """Say whether a CIB has capacity limits or an anti-colocation."""
    for tag, attributes in cluster.content():
        is_apart = tag == "rsc_colocation" and attributes["score"].startswith("-")
        if is_apart or attributes.get("name") == "placement-strategy":
            return True
    return False


def flaws_of_step(outage, cluster, step, shell):
    before, content, ended = dict(cluster.places), cluster.content(), set()
    commands = [
        each
        for each in step["commands"]
        if each["shell"] in (None, shell) and each["action"]["verb"] not in PLACING_NOTHING
    ]
    for command in commands:
        try:
            cluster.run(command["command"], command["nodes"])
            ended |= cluster.settle()
        except (Restless, subprocess.CalledProcessError, NotImplementedError) as error:
            yield f"fails: {command['command']}: {getattr(error, 'stderr', type(error))}"
            return
    ended = {each for each in ended & before.keys() if each[0] != "fence"}
    interrupted = sorted(name for name, node in ended if name != PROMOTABLE or before[name, node] == "promoted")
    effects = {command["effect"] for command in commands}
    if interrupted and effects == {"changes"}:
        yield f"interrupts {', '.join(interrupted)} without saying so"
    if any(each["effect"] == "interrupts" and each["effect_is_certain"] for each in commands) and not interrupted:
        yield "interrupts nothing, although it says so"
    elif "interrupts" in effects and not (interrupted or has_competition(cluster)):
        yield "may interrupt, although its result can be predicted"
    if commands and cluster.content() == content:
        yield "changes nothing"
    places, named = predicted(outage, before, step)
    if differences := {each for each in places.items() ^ cluster.places.items() if each[0][0] != "fence"}:
        yield f"is predicted wrongly: {sorted(differences)}"
    elif differences := named ^ {name for name, _ in ended}:
        yield f"is wrong about a restart of {sorted(differences)}"


def predicted(outage, before, step):
    """Return the places after a step, and the resources that it stops or demotes somewhere, according to the plan."""
    places, ended = dict(before), set()
    for transition in step["outcome"]["transitions"] if step["outcome"] else ():
        kind = transition["kind"]
        for name in outage.members.get(transition["resource"], [transition["resource"]]):
            instances = [(name, node) for node in transition["nodes"]]
            if kind not in ("start", "promote"):
                ended.add(name)
            if kind == "move":
                places = {key: role for key, role in places.items() if key[0] != name}
            if kind == "stop":
                places = {key: role for key, role in places.items() if key not in instances}
            elif kind != "restart":
                places |= dict.fromkeys(instances, "promoted" if kind == "promote" else "started")
    return places, ended


def main(seeds, keep=None):
    first, _, last = seeds.partition("-")
    numbers, failed = range(int(first), int(last or first) + 1), 0
    with tempfile.TemporaryDirectory() as scratch:
        for seed in numbers:
            folder = Path(keep or scratch).resolve() / str(seed)
            folder.mkdir(parents=True, exist_ok=True)
            outage = Outage(seed, folder)
            if flaws := flaws_of(outage, plan_for(outage.cluster.path)):
                failed += 1
                print(seed, sorted(outage.features), outage.obstacles, outage.forms, *flaws, sep="\n  ")
    print(f"{len(numbers) - failed} passed, {failed} failed")
    return bool(failed)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))

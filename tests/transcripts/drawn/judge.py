"""Compares report.json on a drawn session with the truth, follows its plan, and reports on the longer session.

python -m tests.transcripts.drawn.judge 1-200 [FOLDER]
"""

import sys
import tempfile
from copy import deepcopy
from pathlib import Path

from ha_report.diagnosis.engine import findings_of
from reports.exports.report_json import document_without_events
from tests.support.cluster_data import data_of
from tests.support.outputs_agree import full_report
from tests.transcripts.drawn.cluster import top_of
from tests.transcripts.drawn.session import Session


def report_on(session, path):
    path.write_text(session.text)
    with data_of(path) as data:
        return document_without_events(full_report(data, findings_of(data)))


def flaws_of(seed, folder):
    """Return what is false or useless in the reports on a session, before and after its plan is followed."""
    session = Session(seed)
    report = report_on(session, folder / f"{seed}.txt")
    flaws = [*false_states(session, report), *void_steps(session, report["plan"])]
    if followed := follow(session, report["plan"]):
        later = report_on(session, folder / f"{seed}-followed.txt")
        flaws += (f"then {flaw}" for flaw in (*false_states(session, later), *void_steps(session, later["plan"])))
        flaws += (
            f"then repeats {each['command']}" for each in changes_in(later["plan"]) if each["command"] in followed
        )
    return flaws


def false_states(session, report):
    """Yield the differences from the truth.  After a last command without a status, the state is not judged."""
    if not session.has_last_status:
        return
    cluster, state = session.cluster, report["state"]
    outages = {each["resource"]: each["trouble"] for each in state["outages"]}
    for name in cluster.primitives:
        trouble = outages.get(name) or outages.get(top_of(name))
        is_lost = not cluster.unclean.isdisjoint(cluster.places[name])
        if cluster.runs(name) and not is_lost and trouble in ("down", "not promoted"):
            yield f"{name} is not {trouble}"
        if not cluster.runs(name) and cluster.is_wanted(name) and trouble is None:
            yield f"{name} is down, and no outage"
    yield from (f"{name} is not disabled" for name in state["disabled"] if not is_switched_off(cluster, name))
    in_standby = {node["name"] for node in report["nodes"] if "standby" in (node["state"] or "")}
    if in_standby - cluster.offline != cluster.standby - cluster.offline:
        yield f"in standby are {sorted(cluster.standby)}, not {sorted(in_standby)}"
    if (absent := {each["node"] for each in state["nodes_down"]}) != cluster.offline | cluster.unclean:
        yield f"down are {sorted(cluster.offline | cluster.unclean)}, not {sorted(absent)}"


def is_switched_off(cluster, name):
    return not any(cluster.is_wanted(each) for each in cluster.primitives if name in (each, top_of(each)))


def changes_in(plan):
    """Return the commands of the first choices that change something, for one of crm and pcs."""
    commands = (command for step in plan for command in step["commands"] if command["shell"] != "pcs")
    return [each for each in commands if each["effect"] not in ("reads", "side effects")]


def carry_out(cluster, command):
    """Apply a command; return whether the model knows its action."""
    action = command["action"]
    nodes = command["nodes"] if action["verb"] in ("start node", "stop node") else ()
    results = [cluster.apply(**action | {"node": node}) for node in nodes or [action["node"]]]
    cluster.settle()
    return all(results)


def void_steps(session, plan):
    """Yield each command that changes nothing, and each service that the plan leaves down although it restores it."""
    cluster = deepcopy(session.cluster)
    for command in changes_in(plan):
        before = cluster.settings
        if carry_out(cluster, command) and cluster.settings == before:
            yield f"{command['command']} changes nothing"
    if session.has_last_status:
        down = [name for name in cluster.primitives if cluster.is_wanted(name) and not cluster.runs(name)]
        yield from (f"{name} stays down" for name in down[:1])


def follow(session, plan):
    """Add the commands that the model knows to the session, and the status after them.  Return these commands."""
    followed = []
    for command in changes_in(plan):
        if carry_out(deepcopy(session.cluster), command):
            for node in command["nodes"] or [None]:
                session.type(command["command"].removeprefix("# "), node)
            carry_out(session.cluster, command)
            followed.append(command["command"])
    session.show_status()
    session.has_last_status = True
    return followed


def main(seeds, folder=None):
    first, _, last = seeds.partition("-")
    with tempfile.TemporaryDirectory() as temporary:
        flaws = {seed: flaws_of(seed, Path(folder or temporary)) for seed in range(int(first), int(last or first) + 1)}
    for seed, found in flaws.items():
        if found:
            session = Session(seed)
            sys.stdout.write(f"{seed} ({session.version}: {', '.join(session.moves)}): {'; '.join(found)}\n")
    sys.stdout.write(f"right {sum(not found for found in flaws.values())} of {len(flaws)}\n")


if __name__ == "__main__":
    main(*sys.argv[1:])

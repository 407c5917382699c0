"""Makes a drawn change with the real pcs or crmsh, runs the printed undo, and compares the cluster with the original.

    python -m tests.plan.undo.judge 1-200 [pcs] [crm]

Between the change and its undo, somebody edits the configuration again. That edit has to survive.
"""

import json
import os
import shlex
import subprocess
import sys
import tempfile
from contextlib import contextmanager
from pathlib import Path
from xml.etree import ElementTree as ET

from ha_report.diagnosis.advice.undo.inverse import inverse_of
from ha_report.history.changes.edits import configuration_edits, edit_around
from ha_report.incidents.current_cib import current_cib
from tests.plan.scheduler.simulated_cluster import SimulatedCluster
from tests.plan.undo.drawn_changes import NODES, draw
from tests.support.cluster_data import data_of

BEGIN_S = 1_800_000_000
PACKAGES = {"pcs": "pcs\t0.11.5", "crm": "crmsh\t4.4.1"}
DEFAULTS = {"first-action": "start", "then-action": "start"}


class Shell:
    """The real pcs or crm, in a process that has loaded it."""

    def __init__(self, name, server):
        self.name, self._server = name, server

    def run(self, path, words):
        options = ["-f", str(path)] if self.name == "pcs" else []
        print(json.dumps([[*options, *words], {"CIB_file": str(path)}]), file=self._server.stdin, flush=True)
        status, output = json.loads(self._server.stdout.readline())
        if status:
            raise subprocess.CalledProcessError(status, words, stderr=output)


@contextmanager
def started(name):
    """Give the shell `name`."""
    words = ["/usr/bin/python3", "-I", Path(__file__).with_name("warm_shell.py"), name]
    with tempfile.TemporaryDirectory() as home:
        environment = {**os.environ, "HOME": home, "CIB_shadow_dir": home}
        with subprocess.Popen(
            words, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
        ) as server:
            yield Shell(name, server)


def run(cluster, shell, command):
    for part in command.split(" && "):
        program, *words = shlex.split(part)
        if program == shell.name:
            shell.run(cluster.path, words)
        elif "rsc_defaults" in words:  # crm_attribute looks up the local node, although it needs none for these
            cluster.tool(program, *words, "--node", NODES[0])
        else:
            cluster.tool(program, *words)


def make_change(cluster, shell, command):
    """Force `command` on the configuration alone: the tools would wait for a running resource to stop."""
    with cluster.edit() as cib:
        status = [*cib.find("status")]
        cib.find("status").clear()
    run(cluster, shell, command.replace("crm configure", "crm --force configure"))
    with cluster.edit() as cib:
        cib.find("status").extend(status)


def edit_something_else(cib):
    """Add a meta attribute, a property, a resource and a constraint."""
    for resource in cib.iterfind(".//resources//primitive[@id='web']"):
        meta = resource.find("meta_attributes")
        ET.SubElement(meta, "nvpair", id="later-note", name="note", value="later")
    ET.SubElement(cib.find(".//cluster_property_set"), "nvpair", id="later-limit", name="node-action-limit", value="9")
    unrelated = ET.SubElement(cib.find(".//resources"), "primitive", id="later", type="Dummy", provider="pacemaker")
    unrelated.set("class", "ocf")
    ET.SubElement(cib.find(".//constraints"), "rsc_location", id="later-on-ash", rsc="later", node="ash", score="5")


def meaning(element):
    """Return what `element` says, without the ids of its inner parts, and any order but that of a group's members."""
    has_own_id = element.tag in ("primitive", "group", "node") or element.tag.startswith("rsc_")
    attributes = {key: value for key, value in element.items() if key != "id" or has_own_id}
    inner = [each for each in map(meaning, element) if each[1] or each[2]]
    members = [each for each in inner if (element.tag, each[0]) == ("group", "primitive")]
    others = sorted(each for each in inner if each not in members)
    return element.tag, sorted(attributes.items() - DEFAULTS.items()), others + members


def entries(cib):
    return {
        repr(meaning(entry))
        for section in cib.find("configuration")
        for entry in section
        if len(entry) or len(entry.attrib) > 1
    }


def save(cluster, folder, number):
    """Store the state as the scheduler's input `number`, two minutes after the one before."""
    with cluster.edit() as cib:
        cib.attrib.pop("cib-last-written", None)
        cib.attrib |= {"epoch": str(10 + number), "execution-date": str(BEGIN_S + 120 * number)}
    (folder / "pengine" / f"pe-input-{number}").write_bytes(cluster.path.read_bytes())


def undo_for(folder, shell):
    """Return the commands that undo the first edit in `folder`, and where the rehearsal then has the resources."""
    with data_of(folder) as data:
        changes = configuration_edits(data)
        inverse = inverse_of(data, edit_around(data, [each for each in changes if each.time_us == changes[0].time_us]))
        if inverse is None:
            return [], None
        commands = [each for each in inverse.commands if each.tool in (shell, "pacemaker")]
        state = current_cib(data).after_each([each.action for each in commands])
        return [each.text for each in commands], state and {
            (name, node) for name, nodes in state.places.items() for node in nodes
        }


def flaws_of(seed, shell, scratch, undo_for=undo_for):
    text, change = draw(seed)
    folder = scratch / "files"
    (folder / "pengine").mkdir(parents=True)
    (folder / "versions.txt").write_text(f"pacemaker\t2.1.5\n{PACKAGES[shell.name]}\n")
    cluster = SimulatedCluster(scratch / "cib.xml")
    cluster.path.write_text(text)
    cluster.settle()
    save(cluster, folder, 0)
    expected, places = ET.fromstring(text), set(cluster.places)
    make_change(cluster, shell, getattr(change, shell.name))
    save(cluster, folder, 1)
    with cluster.edit() as cib:
        has_web = cib.find(".//resources//primitive[@id='web']") is not None
        edit_something_else(cib)
    edit_something_else(expected)
    if not has_web:
        expected.find(".//primitive[@id='web']/meta_attributes").remove(expected.find(".//*[@id='later-note']"))
    cluster.settle()
    save(cluster, folder, 2)

    commands, predicted = undo_for(folder, shell.name)
    try:
        for command in commands:
            run(cluster, shell, command)
    except subprocess.CalledProcessError as error:
        return [getattr(change, shell.name), *commands, f"fails: {error.stderr}"]
    cluster.settle()
    flaws = [*differences(cluster, expected, change.new)]
    if moved := set(cluster.places) ^ {*places, ("later", "ash")}:
        flaws.append(f"is placed differently: {sorted(moved)}")
    if predicted != set(cluster.places):
        flaws.append(f"is predicted wrongly: {predicted}")
    return [getattr(change, shell.name), *commands, *flaws] if flaws else []


def differences(cluster, expected, new):
    """Yield how the configuration differs from `expected`.  A `new` resource must remain, disabled and on its own."""
    cib = ET.parse(cluster.path).getroot()
    if new:
        kept = cib.find(f".//resources/primitive[@id='{new}']")
        if kept is None or kept.find(".//nvpair[@name='target-role'][@value='Stopped']") is None:
            yield f"{new} is not kept as a disabled resource"
        else:
            cib.find(".//resources").remove(kept)
    yield from (f"is missing: {each}" for each in entries(expected) - entries(cib))
    yield from (f"is left: {each}" for each in entries(cib) - entries(expected))


def main(seeds, *shells):
    first, _, last = seeds.partition("-")
    numbers, failed = range(int(first), int(last or first) + 1), 0
    for name in shells or PACKAGES:
        with started(name) as shell:
            for seed in numbers:
                with tempfile.TemporaryDirectory() as scratch:
                    if flaws := flaws_of(seed, shell, Path(scratch)):
                        failed += 1
                print(f"{name} {seed}: {'failed' if flaws else 'passed'}", *flaws, sep="\n  ", flush=True)
    print(f"{len(numbers) * len(shells or PACKAGES) - failed} passed, {failed} failed")
    return bool(failed)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))

"""A cluster that consists of a CIB file and Pacemaker's own scheduler.  It shares no code with the product."""

import os
import re
import shlex
import subprocess
from contextlib import contextmanager
from itertools import pairwise
from xml.etree import ElementTree as ET

ONLINE = {"in_ccm": "true", "crmd": "online", "join": "member", "expected": "member"}
OFFLINE = {"in_ccm": "false", "crmd": "offline", "join": "down", "expected": "down"}
OPERATION = re.compile(r"Resource action: ([\w.-]+)\S*\s+(start|stop|promote|demote) on (\S+)")


class Restless(Exception):
    """The scheduler moves resources back and forth without end."""


class SimulatedCluster:
    """`places` has the role of each running primitive, by its name and node."""

    def __init__(self, path, places=(), unknown_to_attrd=()):
        self.path, self.places = path, dict(places)
        self.unknown_to_attrd = set(unknown_to_attrd)  # nodes and names of attributes that are only in the CIB

    def copy(self, path):
        path.write_bytes(self.path.read_bytes())
        return SimulatedCluster(path, self.places, self.unknown_to_attrd)

    def tool(self, *words):
        folder = str(self.path.parent)
        environment = {**os.environ, "CIB_file": str(self.path), "CIB_shadow_dir": folder, "HOME": folder}
        return subprocess.run(
            words, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=True
        ).stdout

    @contextmanager
    def edit(self):
        tree = ET.parse(self.path)
        yield tree.getroot()
        tree.write(self.path)

    def content(self):
        """Return all that the CIB says, without its counters."""
        return [(each.tag, each.attrib) for section in ET.parse(self.path).getroot() for each in section.iter()]

    def simulate(self, *options):
        result = self.path.with_suffix(".new")
        output = self.tool("crm_simulate", "--xml-file", self.path, *options, result)
        result.replace(self.path)
        return output

    def settle(self):
        """Let the scheduler act until it has nothing left to do.  Return the instances that it stopped or demoted."""
        ended = set()
        for _ in range(10):
            operations = OPERATION.findall(self.simulate("--simulate", "--save-output"))
            if not operations:
                return ended
            for name, task, node in operations:
                if task in ("stop", "demote"):
                    ended.add((name, node))
                self.places.pop((name, node), None)
                if task != "stop":
                    self.places[name, node] = "promoted" if task == "promote" else "started"
        raise Restless

    def nodes_of(self, name, role=None):
        return sorted(node for (each, node), held in self.places.items() if each == name and role in (None, held))

    def set_attribute(self, node, name, value):
        """Set a transient attribute, or delete it."""
        self.unknown_to_attrd.discard((node, name))
        with self.edit() as cib:
            parent = cib.find(f".//node_state[@uname='{node}']")
            for tag in ("transient_attributes", "instance_attributes"):
                inner = parent.find(tag)
                parent = ET.SubElement(parent, tag, id=f"{tag}-{node}") if inner is None else inner
            for pair in parent.findall(f"nvpair[@name='{name}']"):
                parent.remove(pair)
            if value is not None:
                ET.SubElement(parent, "nvpair", id=f"{node}-{name}".replace("#", "."), name=name, value=value)

    def update_attrd(self, node, name, value):
        """The attribute manager deletes only the values that it knows."""
        if value is not None or (node, name) not in self.unknown_to_attrd:
            self.set_attribute(node, name, value)

    def set_membership(self, node, state):
        with self.edit() as cib:
            states = cib.findall(".//node_state")
            own = cib.find(f".//node_state[@uname='{node}']")
            own.attrib |= state
            own[:] = []
            online = [each for each in states if each.get("crmd") == "online"]
            cib.set("dc-uuid", online[0].get("id"))
            cib.set("have-quorum", str(int(2 * len(online) >= len(states))))  # two nodes have two_node

    def clean_up(self, resource, node):
        """Forget the failures of a resource's whole group or clone."""
        if resource:  # the tool must know the name, which --locate looks up in the same way
            self.tool("crm_resource", "--locate", "--resource", resource)
        with self.edit() as cib:
            tops = ({part.get("id") for part in top.iter()} for top in cib.find(".//resources"))
            names = {name for top in tops if resource is None or resource in top for name in top}
            derived = (each.get("id") for each in cib.iter("lrm_resource") if resource is None)
            names |= {resource, *derived}  # such as the container of a bundle
            states = (state for state in cib.iter("node_state") if node in (None, state.get("uname")))
            for parent in [parent for state in states for parent in state.iter()]:
                parent[:] = [each for each in parent if failed_resource(each) not in names - {None}]

    def run(self, command, nodes):
        """Run a command by its text.  Those that need a daemon are imitated."""
        for part in command.split(" && "):
            self._run_one(shlex.split(part), nodes)

    def _run_one(self, words, nodes):
        options = dict(pairwise(words))
        match words:
            case ["crm_resource", "--cleanup", *_]:
                self.clean_up(options.get("--resource"), options.get("--node"))
            case ["attrd_updater", *_]:
                self.update_attrd(options["--node"], options["--name"], options.get("--update"))
            case ["systemctl", "start", *_]:
                for node in nodes:
                    self.set_membership(node, ONLINE)
            case ["booth", "grant", ticket]:
                self.tool("crm_ticket", "--ticket", ticket, "--grant", "--force")
            case ["crm", "node", "online", node]:  # crmsh would try to reach the node
                self.tool("crm_attribute", "--node", node, "--name", "standby", "--update", "off")
            case ["pcs", *arguments]:
                self.tool("pcs", "-f", self.path, *arguments)
            case [program, *_] if program.startswith(("crm", "cibadmin")):
                self.tool(*words)
            case _:
                raise NotImplementedError(shlex.join(words))


def failed_resource(element):
    """Return the resource whose failure an element of the status records, without an instance number."""
    if element.tag == "lrm_resource":
        return element.get("id").partition(":")[0] if any(map(is_failure, element)) else None
    count = re.match(r"(?:fail-count|last-failure)-([^#:]+)", element.get("name", ""))
    return count and count[1]


def is_failure(result):
    return result.get("rc-code") not in ("0", "7", "8") or "_last_failure_" in result.get("id")

"""Runs `status` on a broken lab, follows its plan to the letter, and lists what was wrong with it.

The scenario's own repair stands in at the first step that is left to the reader: one that has no command, or a
placeholder, or only reads while the plan has no fix.  A caution is no such step.  If a node is back after the repair,
the driver skips its fencing, as the step says.
"""

import json
import re
import shlex
import subprocess
import sys
import time
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from tests.lab.live import ROOT, SSH_TIMEOUT_S
from tests.lab.plans.cluster import Cluster, until
from tests.lab.plans.interruptions import Service, Watch
from tests.lab.plans.scenario import Scenario
from tests.lab.truth.lab import TIMED_OUT, Result

Entry = dict[str, Any]  # a step or a command of `plan` in the JSON

ANSWERED = (0, 3)  # the exit statuses of `status`; with a node off, its input is incomplete
RECOVERY_S = 60  # after the cluster has come to rest
LOOKING = ("reads", "side effects")
DISRUPTIVE = ("interrupts", "destroys", "powers off")
ENDINGS = ("stop", "move", "restart", "demote")
FIXES = ("change machine", "change cluster", "set parameter", "edit operation")
COULD_NOT_RUN = (64, TIMED_OUT, 126, 127)
MISUSE = re.compile(r"(?im)^usage:|(?:unrecognized|unknown|invalid) option|syntax error|not been booted with systemd")
ASKS_FOR_SIZE = re.compile(r"data on (?P<node>\S+) is not known\. Run (?P<command>du .*) there, and set copy_kb")


def is_runnable(command: Entry) -> bool:
    return not command["placeholders"] and command["place"] != "unknown"


def announces(step: Entry, service: Service) -> bool:
    if not step["outcome"]:
        return any(command["effect"] in DISRUPTIVE for command in step["commands"])
    return any(each["kind"] in ENDINGS and each["resource"] in service.names for each in step["outcome"]["transitions"])


def has_failed(step: Entry, command: Entry, result: Result) -> bool:
    """A command that looks for the cause may show it by its status, as `ls` does with a missing file."""
    if result.status and command["effect"] in LOOKING and step["purpose"] != "verify":
        return result.status in COULD_NOT_RUN or bool(MISUSE.search(result.output))
    return result.status != 0


def is_by_hand(step: Entry, plan: list[Entry]) -> bool:
    """Say whether a step leaves the repair to the reader.  One that only looks does so if the plan has no fix."""
    if step["purpose"] not in ("restore", "rejoin", "repair") or step["kind"] == "caution":
        return False
    changes = [command for command in step["commands"] if command["effect"] not in LOOKING]
    if changes or not step["commands"]:
        return not changes or not all(map(is_runnable, changes))
    commands = (command for each in plan if each["purpose"] == step["purpose"] for command in each["commands"])
    return not any(command["action"]["verb"] in FIXES and is_runnable(command) for command in commands)


@dataclass
class Driver:
    cluster: Cluster
    scenario: Scenario
    shell: str  # "crm" or "pcs", where a step has both
    folder: Path  # gets the bundle, the scripts, status.json and transcript.txt
    is_repaired: bool = False
    done: list[str] = field(default_factory=list)  # each command that was run; of a script, what it printed

    def note(self, text: str) -> None:
        with (self.folder / "transcript.txt").open("a") as out:
            print(time.strftime("%T"), text.rstrip(), file=out)

    def options_to_reach(self, node: str) -> list[str]:
        ssh_config = str(self.cluster.folder / "ssh_config")
        return ["--from-node", node, "--ssh-timeout", str(SSH_TIMEOUT_S), "--ssh-config", ssh_config]

    def ask(self) -> list[Entry]:
        options = self.options_to_reach(self.cluster.member())
        options += ["--format", "json", "--scripts", str(self.folder / "scripts")]
        self.note("$ ha-report status")
        done = subprocess.run(
            [sys.executable, "-m", "tests.lab.plans.ask", self.folder / "bundle", *options],
            cwd=ROOT, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=900, check=False,
        )  # fmt: skip
        assert done.returncode in ANSWERED, done.stderr
        (self.folder / "status.json").write_text(done.stdout)
        verdict = json.loads(done.stdout)
        self.note("\n".join([verdict["summary"], verdict["headline"], done.stderr]))
        return verdict["plan"]

    def flaws_of(self, plan: list[Entry]) -> Iterator[str]:
        yield from self.follow(plan)
        needed = self.scenario.needed_command
        if needed and not any(needed in text for text in self.done):
            yield f"no command has {needed}"
        if not until(lambda: self.scenario.answers(self.cluster), RECOVERY_S):
            yield "the service does not answer after the last step"
        if self.scenario.lost_rows and (lost := self.scenario.lost_rows(self.cluster)):
            yield f"{len(lost)} acknowledged rows are in no copy of the data, from {min(lost)} to {max(lost)}"
        self.note(self.cluster.attempt("status").output)

    def follow(self, plan: list[Entry]) -> Iterator[str]:
        """Take the first choice of each step."""
        for step in plan:
            self.note(f"step {step['number']} ({step['purpose']}): {step['text']}")
            if step["outcome"]:
                self.note(step["outcome"]["text"])
            yield from (f"step {step['number']}: {flaw}" for flaw in self.take(step, by_hand=is_by_hand(step, plan)))

    def take(self, step: Entry, *, by_hand: bool) -> Iterator[str]:
        commands = [each for each in step["commands"] if each["shell"] in (None, self.shell) and is_runnable(each)]
        if any(map(self.fences_online_node, commands)):
            self.note("skipped: the step is for a node that is still offline")
            return
        watch = Watch(self.cluster)
        for command in commands:
            yield from self.run(step, command)
        if any(command["effect"] != "reads" for command in commands):
            if step["purpose"] != "protect":  # these come first, even while the cluster is stuck
                self.cluster.settle()
            for service in watch.interrupted():
                self.note(f"{service.name} was interrupted")
                if not (announces(step, service) or service.name in self.scenario.unreachable):
                    yield f"it interrupted {service.name} without saying so"
        if by_hand and not self.is_repaired:
            self.note("by hand: the scenario's repair")
            self.scenario.repair(self.cluster)
            self.is_repaired = True
            self.cluster.settle()

    def fences_online_node(self, command: Entry) -> bool:
        """After the repair of a device, the cluster may have fenced the node by itself, and the node may be back."""
        if command["action"]["verb"] != "fence" or not self.is_repaired:
            return False
        node = f"nodes/node[@name='{command['action']['node']}'][@online='true'][@unclean='false']"
        return self.cluster.status().find(node) is not None

    def machines_of(self, command: Entry) -> list[str]:
        match command["place"]:
            case "any node":
                return [self.cluster.member()]
            case "another node":
                return [self.cluster.member(but=command["action"]["node"])]
            case "each node":
                return self.cluster.having("true")
        return command["nodes"]

    def run_from_outside(self, text: str, node: str) -> Result:
        """Run a `status` of the plan over ssh, as the nodes do not have ha-report."""
        done = subprocess.run(
            [sys.executable, "-m", "ha_report", *shlex.split(text)[1:], *self.options_to_reach(node)],
            cwd=ROOT, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=900, check=False,
        )  # fmt: skip
        assert done.returncode in ANSWERED, done.stderr
        return Result(0, done.stdout)

    def enter_size(self, node: str, script: str, question: re.Match[str]) -> None:
        """Measure the primary's data, and enter its size in `script` on `node`, as the script's `question` says."""
        size_kb = self.cluster.on(question["node"], question["command"]).split()[0]
        self.note(f"{question['node']}$ {question['command']}\n{size_kb}")
        self.cluster.on(node, f"sed -i 's/^copy_kb=.*/copy_kb={size_kb}/' /root/{script}")

    def run(self, step: Entry, command: Entry) -> Iterator[str]:
        script, machines = command.get("script"), self.machines_of(command)
        text = f"sh /root/{script}" if script else command["command"]
        if not machines:
            yield f"`{text}` has no machine"
        for node in machines:
            if not self.cluster.holds(node, "true"):
                yield f"`{text}` is for {node}, which is not running"
                continue
            if script:
                self.cluster.on(node, f"cat >/root/{script}", stdin=(self.folder / "scripts" / script).read_text())
            if text.startswith("ha-report status"):
                result = self.run_from_outside(text, node)
            else:
                result = self.cluster.attempt("exec", node, "bash", "-c", text, stdin="y\n")  # crm and pcs may ask
            if script and (question := ASKS_FOR_SIZE.search(result.output)):
                self.enter_size(node, script, question)
                result = self.cluster.attempt("exec", node, "bash", "-c", text, stdin="y\n")
            self.done.append(result.output if script else text)
            self.note(f"{node}$ {text}  [{command['effect']}; status {result.status}]\n{result.output[-1000:]}")
            if has_failed(step, command, result):
                yield f"`{text}` ended with status {result.status} on {node}: {result.output.strip()[-300:]}"

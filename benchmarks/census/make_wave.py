"""Starts programs on a fresh lab, gives each a fault, and stores the bundle with what was broken."""

import json
import os
import random
import subprocess
import tempfile
import time
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

from benchmarks.census import hard_faults, lab
from benchmarks.census.faults import Fault, faults_of
from benchmarks.census.program import Program, write
from benchmarks.census.stored import BUNDLE, MANIFEST, NODES, Case, Truth, read_bundle, write_bundle
from benchmarks.census.trim import trimmed

Plan = list[tuple[Program, Fault]]

_CERTIFICATE = """cd /tmp; openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes \
    -subj /CN=localhost -days 900 -keyout tls.key -out tls.crt 2>/dev/null"""
_AGENT_TIMEOUT_S = 30
# Without these two properties, Pacemaker starts one resource at a time on a busy machine.  With more jobs, systemd is so
# busy reloading that Pacemaker 2.1 takes a start that is still queued for a failed one.
_SETTINGS = """<crm_config><cluster_property_set id="cib-bootstrap-options">
<nvpair id="load" name="load-threshold" value="10000%"/><nvpair id="jobs" name="node-action-limit" value="4"/>
</cluster_property_set></crm_config><rsc_defaults><meta_attributes id="defaults">
<nvpair id="threshold" name="migration-threshold" value="1"/></meta_attributes></rsc_defaults>"""


class DisturbedError(Exception):
    """The lab itself broke, so the wave says nothing about its faults."""


@dataclass(frozen=True)
class Scenario:
    """Where the faults of a wave are made, and what happens around them."""

    nodes: tuple[str, ...]
    trigger: str | None  # "standby" or "restart"; None if the faults strike running programs
    is_hard: bool = False  # with faults of servers, a harmless change and harmless errors
    is_old: bool = False  # the good start and the faults precede the bundle's window
    has_repair: bool = False

    def faults(self, program: Program) -> list[Fault]:
        """Return the faults that can be drawn for a program."""
        if self.trigger is None:
            return list(hard_faults.running_faults(program))
        if self.is_hard:
            return [*faults_of(program), *hard_faults.server_faults(program)]
        return faults_of(program)


SCENARIOS = {
    "failover": Scenario(("node02",), "standby"),
    "restart": Scenario(("node01",), "restart"),
    "restart-both": Scenario(NODES, "restart"),
    "running": Scenario(("node01",), None, is_hard=True),
    "old": Scenario(("node02",), "standby", is_hard=True, is_old=True),
    "repair": Scenario(NODES, "restart", is_hard=True, has_repair=True),
}


def draw(programs: Sequence[Program], scenario: Scenario, earlier: Sequence[Truth], seed: str) -> Plan:
    """Give each program a fault that it has not had; the programs and faults that were tried least come first."""
    chance = random.Random(seed)
    tried = {(case.resource, case.fault) for truth in earlier for case in truth.failures + truth.survived}
    uses = Counter(name for pair in tried for name in pair)
    plan = []
    for program in sorted(programs, key=lambda program: (uses[program.name], chance.random())):
        if left := [fault for fault in scenario.faults(program) if (program.name, fault.kind) not in tried]:
            fault = min(left, key=lambda fault: uses[fault.kind] + 2 * chance.random())
            uses[fault.kind] += 1
            plan.append((program, fault))
    return plan


def make_wave(wave: Path, scenario_name: str, plan: Plan, command: Sequence[str]) -> Truth:
    """Carry out a plan on a lab that is up, and store the result."""
    scenario = SCENARIOS[scenario_name]
    _start(plan, scenario)
    if scenario.trigger == "restart":
        _set_role(plan, "Stopped")
    unhealthy = {name for name, _ in lab.failures()}
    plan = [(program, fault) for program, fault in plan if program.name not in unhealthy]
    running = lab.processes_by_unit("node01")
    broken_at = time.time()
    window = _break(plan, scenario)
    failed = _await_failures(plan, scenario)
    with tempfile.TemporaryDirectory() as scratch:
        access = ["-F", f"{os.environ['HALAB_DIR']}/ssh_config", "--from-node", "node01"]
        options = ["--item-timeout", "120", "--ssh-timeout", "120", "--quick", "--quiet", "--no-report"]
        subprocess.run([*command, "collect", *access, *options, *window, f"{scratch}/bundle"], check=True)
        files, times = read_bundle(Path(scratch, "bundle.tar.xz"))
    items = (item for node in json.loads(files[MANIFEST])["nodes"] for item in node["items"])
    if lab.has_fenced() or any(item["status"] == "timed-out" for item in items):
        raise DisturbedError("a node was fenced, or too slow for the collector")
    cases = _cases(plan, scenario.nodes[0], failed, running)
    unhealthy |= {name for name, node in failed if node not in scenario.nodes}
    unhealthy |= _unconfirmed([case for case in cases if case.action], scenario)
    truth = Truth(
        trigger=scenario_name,
        nodes=list(scenario.nodes),
        broken_at=broken_at,
        failures=[case for case in cases if case.action and case.resource not in unhealthy],
        survived=[case for case in cases if not case.action],
        unhealthy=sorted(unhealthy),
    )
    write_bundle(trimmed(files), times, wave / BUNDLE)
    truth.write(wave)
    return truth


def _start(plan: Plan, scenario: Scenario) -> None:
    lab.on("node01", _CERTIFICATE)
    code = [write(path, lab.on("node01", f"cat {path}")) for path in ("/tmp/tls.crt", "/tmp/tls.key")]
    for program, fault in plan:
        code += [program.setup_code(), fault.preparation]
        if scenario.is_hard:
            code.append(hard_faults.usual_error(program))
    backdating = f"find {hard_faults.UNITS} -type f -exec touch -d '30 days ago 12:00' {{}} +"
    for node in NODES:
        lab.on(node, hard_faults.ADMINISTRATOR, *code, backdating, "systemctl daemon-reload")
    resources = "".join(_primitive(program, fault) for program, fault in plan)
    homes = "".join(
        f'<rsc_location id="{program.name}-home" rsc="{program.name}" node="node01" score="50"/>' for program, _ in plan
    )
    lab.configure(f"{_SETTINGS}<resources>{resources}</resources><constraints>{homes}</constraints>")
    lab.await_ports("node01", (program for program, _ in plan))
    time.sleep(6 if scenario.trigger else _AGENT_TIMEOUT_S)  # one monitor


def _primitive(program: Program, fault: Fault) -> str:
    name, agent, timeout_s = program.name, 'class="systemd"', 100
    if fault.needs_agent:
        agent, timeout_s = 'class="ocf" provider="site"', _AGENT_TIMEOUT_S
    return f"""<primitive id="{name}" {agent} type="{program.unit}"><operations>
        <op id="{name}-monitor" name="monitor" interval="5s" timeout="{timeout_s}s"/>
        <op id="{name}-start" name="start" interval="0" timeout="100s"/>
        <op id="{name}-stop" name="stop" interval="0" timeout="100s" on-fail="block"/></operations></primitive>"""


def _set_role(plan: Plan, role: str) -> None:
    resources = "".join(
        f'<primitive id="{program.name}"><meta_attributes id="{program.name}-meta">'
        f'<nvpair id="{program.name}-role" name="target-role" value="{role}"/></meta_attributes></primitive>'
        for program, _ in plan
    )
    lab.configure(f"<resources>{resources}</resources>")


def _break(plan: Plan, scenario: Scenario) -> list[str]:
    """Make the faults and what distracts from them; return the options for the bundle's window."""
    faults = [fault.code for _, fault in plan]
    distractions = []
    if scenario.is_hard:
        distractions = [hard_faults.harmless_change(program, fault) for program, fault in plan]
        distractions.append(hard_faults.UNRELATED_ERRORS)
    if not scenario.is_old:
        _change(scenario, [*distractions, "systemctl daemon-reload", *faults])
        return []
    _change(scenario, faults)
    time.sleep(3)
    begin = datetime.now(UTC).isoformat(timespec="seconds")
    _change(scenario, distractions)
    return ["--from", begin]


def _change(scenario: Scenario, code: Sequence[str]) -> None:
    for node in scenario.nodes:
        lab.on(node, *code, "systemctl daemon-reload")


def _await_failures(plan: Plan, scenario: Scenario) -> dict[tuple[str, str], str]:
    if scenario.trigger == "standby":
        lab.on("node01", "crm_standby -N node01 -v on")
    elif scenario.trigger == "restart":
        _set_role(plan, "Started")
    else:
        time.sleep(_AGENT_TIMEOUT_S)
    if scenario.has_repair:
        lab.final_failures()
        _change(scenario, [hard_faults.futile_repair(program) for program, _ in plan])
        lab.on("node01", f"{hard_faults.SUDO} crm_resource --cleanup")
    lab.settle()
    lab.await_ports(scenario.nodes[0], (program for program, _ in plan))
    return lab.final_failures()


def _cases(
    plan: Plan, broken_node: str, failed: dict[tuple[str, str], str], running: dict[str, set[int]]
) -> list[Case]:
    processes = {node: lab.processes_by_unit(node) for node in NODES}
    for unit, pids in running.items():
        processes["node01"].setdefault(unit, set()).update(pids)
    return [
        Case(
            resource=program.name,
            unit=program.unit,
            language=program.language,
            fault=fault.kind,
            told=fault.told,
            culprits=fault.culprits,
            action=failed.get((program.name, broken_node)),
            helper=fault.helper,
            processes={
                node: sorted([*units.get(program.unit, ()), *units.get(fault.helper, ())])
                for node, units in processes.items()
            },
        )
        for program, fault in plan
    ]


def _unconfirmed(cases: Sequence[Case], scenario: Scenario) -> set[str]:
    """Return the resources whose failure may be due to load: they start at a second try, or the wrong action failed."""
    if scenario.trigger is None:
        return {case.resource for case in cases if case.action != "monitor"}
    failing = lab.failing_again(scenario.nodes[0], [case.unit for case in cases])
    return {case.resource for case in cases if case.unit not in failing}

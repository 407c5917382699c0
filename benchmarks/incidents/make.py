"""Makes an incident, checks that it went as planned, and gathers it; and tests whether it is cured."""

import shlex
import shutil
import sys
import time
from contextlib import suppress
from datetime import datetime, timezone
from pathlib import Path

from benchmarks.incidents import set_up
from benchmarks.incidents.lab import HALAB, UNITLAB, Lab, LabError, State, run
from benchmarks.incidents.names import NODES
from benchmarks.incidents.plan import Plan
from benchmarks.incidents.truth import Truth


def lab_of(plan: Plan) -> Lab:
    """Return the lab in which an incident is made."""
    return Lab(Path(f"/run/halab-{plan.name}"), UNITLAB if plan.systemd else HALAB)


def _with_admin(lab: Lab, plan: Plan, node: str, script: str) -> None:
    """Run a script in which `admin COMMAND` is the administrator's command through sudo."""
    account = plan.names.administrator
    function = f'admin() (cd /home/{account}; setpriv --reuid {account} --regid {account} --init-groups sudo "$@")'
    lab.shell(node, f"{function}\n{script}")


def break_it(lab: Lab, plan: Plan) -> None:
    """Make the fault.  Its command may fail, as dd does on a full disk: what counts is that the service fails."""
    if fault := plan.fault:
        for node in [plan.active] if fault.cluster_wide else plan.broken:
            command = f"admin {fault.command}" if plan.trace == "sudo" else fault.command
            _with_admin(lab, plan, node, f"{fault.before}\n{command} || true")


def undo(lab: Lab, plan: Plan) -> None:
    """Repair what was broken."""
    if fault := plan.fault:
        for node in [plan.active] if fault.cluster_wide else plan.broken:
            lab.shell(node, fault.undo)


def _crm(lab: Lab, plan: Plan, command: str) -> None:
    _with_admin(lab, plan, plan.active, f"admin crm {command}")


def _provoke(lab: Lab, plan: Plan) -> None:
    resource = plan.names.resource
    in_a_pause = plan.fault and plan.fault.needs_stop and plan.active in plan.broken
    if in_a_pause:
        _crm(lab, plan, f"resource stop {resource}")
        lab.settled()
    if plan.trace != "old":
        break_it(lab, plan)
        time.sleep(2)
    if plan.trigger == "restart":
        _crm(lab, plan, f"resource {'start' if in_a_pause else 'restart'} {resource}")
    elif plan.trigger == "standby":
        _crm(lab, plan, f"node standby {plan.active}")
    elif plan.trigger == "move":
        _crm(lab, plan, f"resource move {plan.names.group} {plan.passive}")


def _outcome(lab: Lab, plan: Plan) -> State:
    """Return the state at the end, if the service failed where it is broken and nothing else did."""
    resource = plan.names.resource
    if plan.fault:
        lab.until("the service fails", lambda state: resource in state.failed)
    state, before = lab.settled(), None
    while state != before:  # a failed monitor is followed by another start
        time.sleep(2)
        state, before = lab.settled(), state
    runs_broken = state.running[resource] in plan.broken and plan.fault_name != "stopped"
    elsewhere = state.failed.keys() - {resource} or set(state.failed.get(resource, ())) - set(plan.broken)
    if elsewhere or runs_broken or not state.online or not (plan.fault or all(state.running.values())):
        raise LabError(f"it did not go as planned: {state}")
    return state


def _truth(plan: Plan, state: State) -> Truth:
    fault = plan.fault
    return Truth(
        seed=plan.seed,
        service=plan.service_name,
        fault=plan.fault_name,
        agent=plan.service.agent,
        resource=plan.names.resource,
        group=plan.names.group,
        thing=fault.thing if fault else "nothing is broken",
        patterns=list(fault.patterns) if fault else [],
        command=fault.command if fault else "",
        undo=fault.undo if fault else "",
        broken=list(plan.broken),
        trigger=plan.trigger,
        trace=plan.trace,
        noise=[noise.kind for noise in plan.noise],
        decoys=[noise.decoy for noise in plan.noise if noise.decoy],
        failed=state.failed | {noise.fails: [plan.active] for noise in plan.noise if noise.fails},
        running=state.running,
        systemd=plan.systemd,
    )


def _happen(lab: Lab, plan: Plan) -> tuple[datetime, State]:
    """Return when the set-up was done, and the state after the incident."""
    set_up.install(lab, plan)
    if plan.trace == "old":
        break_it(lab, plan)
    set_up.age(lab, plan)
    set_up.start(lab, plan)
    time.sleep(1)
    begin = datetime.now(timezone.utc)
    for noise in plan.noise:
        for node in NODES if noise.everywhere else [plan.active]:
            _with_admin(lab, plan, node, noise.script)
    time.sleep(3)
    _provoke(lab, plan)
    return begin, _outcome(lab, plan)


def make(plan: Plan, folder: Path, *, keep: bool = False, prove: bool = False) -> Truth:
    """Write `bundle/` and `truth.json` to a folder.  With `prove`, undoing the fault must then cure the service."""
    lab = lab_of(plan)
    lab.halab("down")
    shutil.rmtree(folder, ignore_errors=True)
    try:
        begin, state = _happen(lab, plan)
        folder.mkdir(parents=True)
        source = [
            "-F",
            lab.folder / "ssh_config",
            "--from-node",
            NODES[0],
            "--from",
            begin.isoformat(timespec="seconds"),
        ]
        run(sys.executable, "-m", "ha_report", "collect", *source, "--no-report", "--no-compress", folder / "bundle")
        if prove:
            undo(lab, plan)
            if still := still_broken(lab, plan):
                raise LabError(f"undoing the fault does not cure {' and '.join(still)}")
        truth = _truth(plan, state)
        truth.write(folder)
        return truth
    finally:
        if not keep:
            lab.halab("down")


def answers(lab: Lab, plan: Plan) -> bool:
    """Say whether the cluster runs the service, and a client can connect to its address."""
    with suppress(LabError):
        connect = shlex.quote(f": </dev/tcp/{plan.names.address}/{plan.names.port}")
        lab.shell("ws", f"ip neighbour flush all; timeout 5 bash -c {connect}")
        return bool(lab.settled().running.get(plan.names.resource))
    return False


def still_broken(lab: Lab, plan: Plan) -> list[str]:
    """Return the broken nodes on which the service still does not work, however it was repaired.

    To find out, it ends any standby, cleans up, and moves the service to each of them.
    """
    names, still = plan.names, []
    for node in plan.broken:
        lab.shell(
            node,
            f"""
            crm_attribute --node {node} --name standby --delete
            crm_resource --resource {names.group} --clear
            crm_resource --resource {names.group} --ban --node {NODES[1 - NODES.index(node)]}
            crm_resource --cleanup
            """,
        )
        lab.settled()
        time.sleep(2)  # for the first monitor
        state = lab.settled()
        if state.failed or state.running.get(names.resource) != node or not answers(lab, plan):
            still.append(node)
    lab.shell(plan.active, f"crm_resource --resource {names.group} --clear")
    return still

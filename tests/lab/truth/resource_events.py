"""Ordinary events of resources: they fail, and an administrator moves, stops or cleans them up."""

from collections.abc import Iterator
from contextlib import contextmanager

from tests.lab.truth.configuration import MONITOR_S
from tests.lab.truth.plan import ADDRESS
from tests.lab.truth.stage import Stage

REASONS = {
    "start": ["cannot open the spool directory", "queue index is damaged", "licence check failed"],
    "stop": ["a job is still open"],
    "monitor": ["health check gave no answer"],
}
PARENTS = {"vip": "g_shop", "shop": "g_shop", "batch": "batch", "db": "db-clone"}


def kill(stage: Stage, service: str = "", node: str = "") -> None:
    service = service or stage.dice.choice(["vip", "shop", "shop", "batch", "db"])
    node = node or stage.host(service)
    code = f"ip addr del {ADDRESS}/24 dev eth1" if service == "vip" else f"kill -9 $(pidof {service}d)"
    stage.on(node, f"kill {service} {node}", code)
    stage.undo[f"cleanup {service}"] = lambda: clean_up(stage, service)
    stage.busy_for(MONITOR_S + 1)


def clean_up(stage: Stage, service: str = "") -> None:
    stage.admin(f"cleanup {service or 'all'}", "crm_resource --cleanup" + (f" -r {service}" if service else ""))


def damage(stage: Stage, service: str, node: str, action: str) -> None:
    """Make an action of a service fail on a node, until that is repaired."""
    flag = f"/var/lib/worker/{service}.{action}"
    breaks, repairs = f"echo {stage.dice.choice(REASONS[action])} >{flag}", f"rm -f {flag}"
    if service == "shop":
        breaks, repairs = "rm -f /etc/shop/env", "echo PORT=8080 >/etc/shop/env"
    stage.on(node, f"break {service} {node} {action}", breaks)

    def repair() -> None:
        stage.on(node, f"repair {service} {node} {action}", repairs)
        if stage.dice.random() < 0.7:
            stage.pause(1, 2)
            clean_up(stage, service)

    stage.undo[f"repair {service} {node} {action}"] = repair
    stage.busy_for(MONITOR_S + 1)


@contextmanager
def hanging(stage: Stage, service: str, action: str) -> Iterator[None]:
    """Make an action of a service wait on all nodes until the block ends, which must be before its timeout."""
    flag = f"/var/lib/worker/{service}.{action}.hangs"
    for node in stage.plan.nodes:
        stage.on(node, f"hang {service} {node} {action}", f"touch {flag}")
    yield
    for node in stage.plan.nodes:
        stage.on(node, f"release {service} {node} {action}", f"rm {flag}")


def fault(stage: Stage) -> None:
    """Damage an action, and have the cluster run it."""
    service = stage.dice.choice(["shop", "batch", "db"])
    action = "start" if service == "shop" else stage.dice.choice(sorted(REASONS))
    node = stage.host(service) if stage.dice.random() < 0.7 else stage.member()
    damage(stage, service, node, action)
    stage.pause(1, 2)
    if node not in stage.recorder.having(service):
        if service != "db" and action == "start":
            move(stage, service, node)
    elif action == "start":
        kill(stage, service, node)
    elif action == "stop":
        ban(stage, service, node)


def constrain(stage: Stage, verb: str, resource: str, node: str) -> None:
    stage.admin(f"{verb} {resource} {node}", f"crm_resource --{verb} -r {resource} -N {node}")
    stage.undo[f"clear {resource}"] = lambda: stage.admin(f"clear {resource}", f"crm_resource --clear -r {resource}")


def move(stage: Stage, service: str = "", node: str = "") -> None:
    service = service or stage.dice.choice(["vip", "batch"])
    others = [node for node in stage.plan.machines if node not in stage.recorder.having(service)]
    constrain(stage, "move", PARENTS[service], node or stage.dice.choice(others or stage.plan.nodes))


def ban(stage: Stage, service: str = "", node: str = "") -> None:
    service = service or stage.dice.choice(["vip", "batch", "db"])
    constrain(stage, "ban", PARENTS[service], node or stage.host(service))


def toggle(stage: Stage, words: str, command: str, on: str, off: str) -> None:
    stage.admin(f"{words} {on}", f"{command} {on}")
    stage.undo[words] = lambda: stage.admin(f"{words} {off}", f"{command} {off}")


def standby(stage: Stage) -> None:
    node = stage.busy_node()
    toggle(stage, f"standby {node}", f"crm_attribute -N {node} -n standby -v", "on", "off")


def maintenance(stage: Stage) -> None:
    toggle(stage, "maintenance", "crm_attribute -n maintenance-mode -v", "true", "false")


def disable(stage: Stage) -> None:
    resource = stage.dice.choice(["g_shop", "shop", "batch", "db-clone"])
    command = f"crm_resource -r {resource} --meta -p target-role -v"
    toggle(stage, f"target-role {resource}", command, "Stopped", "Started")

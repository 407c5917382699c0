"""A history: several incidents, each repaired before the next, as a bundle from the morning after holds them."""

from tests.lab.truth import node_events as nodes
from tests.lab.truth import resource_events as resources
from tests.lab.truth.lab import LabBroke, Result
from tests.lab.truth.stage import Stage

HEALTH_S = 45  # between two incidents: the 30 s that set them apart, and the time that it takes to notice the next
RECOVERY_S = 90


def begin(stage: Stage, trouble: str, node: str, service: str = "") -> None:
    """Note the first trouble of an incident, for the judge."""
    stage.do(f"incident {trouble} {node} {service}".strip(), lambda: Result(0))


def kill(stage: Stage, service: str, node: str) -> None:
    begin(stage, "failed", node, service)
    resources.kill(stage, service, node)
    stage.settle(quiet_s=3)


def crash(stage: Stage) -> None:
    service = stage.dice.choice(["vip", "db"])  # the other incidents take the other services
    kill(stage, service, stage.host("db:promoted" if service == "db" and stage.plan.promotable else service))
    resources.clean_up(stage, service)


def leftover_ban(stage: Stage) -> None:
    """A service cannot start again on its node, and bans keep it off the others until they are cleared."""
    service = stage.dice.choice(["shop", "batch"])
    host = stage.host(service)
    for node in stage.plan.nodes:
        if node != host:
            resources.ban(stage, service, node)
    resources.damage(stage, service, host, "start")
    stage.pause(2, 4)
    kill(stage, service, host)
    stage.pause(2, 10)
    stage.undo.pop(f"clear {resources.PARENTS[service]}")()
    stage.settle(quiet_s=2)
    stage.undo.pop(f"repair {service} {host} start")()
    resources.clean_up(stage, service)


def broken_everywhere(stage: Stage) -> None:
    """A service starts nowhere until it is repaired and cleaned up."""
    service = stage.dice.choice(["shop", "batch"])
    for node in stage.plan.nodes:
        resources.damage(stage, service, node, "start")
    kill(stage, service, stage.host(service))
    stage.pause(2, 10)
    for node in stage.plan.nodes:
        stage.undo.pop(f"repair {service} {node} start")()
    resources.clean_up(stage, service)


def frozen(stage: Stage) -> None:
    node = stage.busy_node()
    begin(stage, "absent", node)
    nodes.freeze(stage, node)


def power_lost(stage: Stage) -> None:
    node = stage.busy_node()
    begin(stage, "absent", node)
    nodes.power_off(stage, node)
    stage.settle(quiet_s=3)
    nodes.power_on(stage, node)


def is_whole(stage: Stage) -> bool:
    having = stage.recorder.having
    return len(having("pacemaker", "db")) == len(stage.plan.nodes) and all(map(having, stage.plan.services))


def tell(stage: Stage) -> None:
    """Let four or five incidents happen."""
    kinds = [crash, crash, leftover_ban, broken_everywhere, frozen, frozen, power_lost]
    for number, incident in enumerate(stage.dice.sample(kinds, stage.dice.choice([4, 4, 4, 5]))):
        if number:
            stage.settle(quiet_s=HEALTH_S, limit_s=3 * HEALTH_S)
        incident(stage)
        stage.settle(quiet_s=3)
        if not stage.until(lambda: is_whole(stage), RECOVERY_S):
            raise LabBroke(f"the cluster did not recover from '{incident.__name__}'")
    stage.settle()

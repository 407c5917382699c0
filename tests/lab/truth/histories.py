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


def failed_stop(stage: Stage) -> None:
    """A service is told to leave its node and cannot stop.  The node is fenced, or the service waits for a clean-up."""
    host = stage.host("batch")
    boot = stage.recorder.latest[host].get("power")
    resources.damage(stage, "batch", host, "stop")
    stage.pause(2, 4)
    begin(stage, "failed", host, "batch")
    resources.ban(stage, "batch", host)
    if stage.plan.policies["batch"].stop_on_fail == "fence":
        wait_for_next_boot(stage, host, boot)
        restart_if_it_quits(stage, host)  # the result waits for the new membership, and a lab node boots sooner
    stage.pause(6, 10)
    stage.undo.pop(f"repair batch {host} stop")()
    resources.clean_up(stage, "batch")
    stage.settle(quiet_s=3)
    stage.undo.pop("clear batch")()


def second_failure(stage: Stage) -> None:
    """A node loses power, and its service then fails to start on the others."""
    service = stage.dice.choice(["shop", "batch"])
    host = stage.host(service)
    boot = stage.recorder.latest[host].get("power")
    spares = [node for node in stage.plan.nodes if node != host]
    for node in spares:
        resources.damage(stage, service, node, "start")
    begin(stage, "absent", host)
    nodes.power_off(stage, host)
    wait_for_next_boot(stage, host, boot)
    stage.pause(4, 12)
    for node in spares:
        stage.undo.pop(f"repair {service} {node} start")()
    resources.clean_up(stage, service)


def early_boot(stage: Stage) -> None:
    """A node is back before the fence agent answers.  It hears that it was fenced, and stops Pacemaker."""
    node = stage.busy_node()
    boot = stage.recorder.latest[node].get("power")
    with nodes.fence_answer_withheld(stage):
        begin(stage, "absent", node)
        stage.dice.choice([nodes.freeze, nodes.power_off])(stage, node)
        wait_for_next_boot(stage, node, boot)
        stage.pause(6, 8)
    restart_if_it_quits(stage, node)


def restart_if_it_quits(stage: Stage, node: str) -> None:
    if stage.until(lambda: node not in stage.recorder.having("pacemaker"), nodes.LOSS_S):
        stage.pause(5, 10)
        nodes.start_cluster(stage, node)


def wait_for_next_boot(stage: Stage, node: str, boot: str | None) -> None:
    def is_back() -> bool:
        things = stage.recorder.latest[node]
        return "pacemaker" in things and things["power"] != boot

    if not stage.until(is_back, RECOVERY_S):
        raise LabBroke(f"{node} did not come back from its fencing")


def is_whole(stage: Stage) -> bool:
    having = stage.recorder.having
    return len(having("pacemaker", "db")) == len(stage.plan.nodes) and all(map(having, stage.plan.services))


def tell(stage: Stage) -> None:
    """Let four or five incidents happen."""
    kinds = [crash, crash, leftover_ban, broken_everywhere, frozen, power_lost]
    kinds += [failed_stop, second_failure, early_boot]
    for number, incident in enumerate(stage.dice.sample(kinds, stage.dice.choice([4, 4, 4, 5]))):
        if number:
            stage.settle(quiet_s=HEALTH_S, limit_s=3 * HEALTH_S)
        incident(stage)
        stage.settle(quiet_s=3)
        if not stage.until(lambda: is_whole(stage), RECOVERY_S):
            raise LabBroke(f"the cluster did not recover from '{incident.__name__}'")
    stage.settle()

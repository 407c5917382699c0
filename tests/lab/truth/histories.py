"""A history: several incidents, each repaired before the next, as a bundle from the morning after holds them.

In an incident, a service crashes, its recovery hangs, a leftover ban keeps it down, it starts nowhere until it is
repaired, or a node freezes or loses power; a stop fails, a start fails during a failover, or a node boots before its
fencing is confirmed.
"""

import json
from collections.abc import Callable

from tests.lab.truth import node_events as nodes
from tests.lab.truth import resource_events as resources
from tests.lab.truth.lab import LabBroke, Result, read
from tests.lab.truth.questions import Occasion
from tests.lab.truth.stage import Stage

HEALTH_S = 45  # between two incidents: the 30 s that set them apart, and the time that it takes to notice the next
RECOVERY_S = 90
HANG_S = 18  # well within the timeout of a start, a stop or a fencing


def begin(stage: Stage, trouble: str, node: str, service: str = "") -> None:
    """Note the first trouble of an incident, for the judge."""
    stage.do(f"incident {trouble} {node} {service}".strip(), lambda: Result(0))


def kill(stage: Stage, service: str, node: str) -> None:
    begin(stage, "failed", node, service)
    resources.kill(stage, service, node)
    stage.settle(quiet_s=3)


def crash(stage: Stage) -> None:
    services = ["vip", "db"]  # the other incidents take the other services
    staying = [service for service in services if stage.plan.policies[service].migration_threshold != 1]
    service = stage.dice.choice(staying or services)
    thing = "db:promoted" if service == "db" and stage.plan.promotable else service
    node = stage.host(thing)
    begin(stage, "failed", node, service)
    resources.kill(stage, service, node)
    stage.until(lambda: node not in stage.recorder.having(service), 2)
    stage.until(lambda: is_whole(stage), RECOVERY_S)
    stage.pause(1, 3)
    stage.ask(Occasion.RESTARTED)
    stage.asker.wait()
    stage.settle(quiet_s=3)
    resources.clean_up(stage, service)


def slow_recovery(stage: Stage) -> None:
    """A service crashes, and its stop or its start then hangs for a while."""
    host = stage.host("batch")
    with resources.hanging(stage, "batch", stage.dice.choice(["stop", "start"])):
        begin(stage, "failed", host, "batch")
        resources.kill(stage, "batch", host)
        stage.pause(8, 10)
        stage.ask(Occasion.HANGING)
        stage.asker.wait(HANG_S)
    stage.asker.wait()
    stage.settle(quiet_s=3)
    resources.clean_up(stage, "batch")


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
    slowly_fenced(stage, nodes.freeze)


def power_lost(stage: Stage) -> None:
    slowly_fenced(stage, nodes.power_off)


def slowly_fenced(stage: Stage, take_away: Callable[[Stage, str], None]) -> None:
    node = stage.busy_node()
    boot = stage.recorder.latest[node].get("power")
    with nodes.fencing_put_off(stage):
        begin(stage, "absent", node)
        take_away(stage, node)
        ask_when_missed(stage, node)
        stage.asker.wait(HANG_S)
    ask_after_boot(stage, node, boot)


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
        ask_when_missed(stage, node)
        ask_after_boot(stage, node, boot)
        stage.pause(6, 8)
    restart_if_it_quits(stage, node)


def restart_if_it_quits(stage: Stage, node: str) -> None:
    if stage.until(lambda: node not in stage.recorder.having("pacemaker"), 2 * nodes.LOSS_S):
        stage.pause(5, 10)
        nodes.start_cluster(stage, node)


def wait_for_next_boot(stage: Stage, node: str, boot: str | None) -> None:
    def is_back() -> bool:
        things = stage.recorder.latest[node]
        return "pacemaker" in things and things["power"] != boot

    if not stage.until(is_back, RECOVERY_S):
        raise LabBroke(f"{node} did not come back from its fencing")


def ask_when_missed(stage: Stage, node: str) -> None:
    views = stage.log.with_name("recording") / "views.jsonl"
    seen = read(views).count("\n")

    def is_missed() -> bool:
        later = (json.loads(line) for line in read(views).splitlines(keepends=True)[seen:] if line.endswith("\n"))
        memberships = (line["corosync"] for line in later if line["node"] != node and line.get("corosync"))
        return any(len(view["members"]) < len(stage.plan.nodes) for view in memberships)

    stage.until(is_missed, 2 * nodes.LOSS_S)
    stage.ask(Occasion.FENCING, stage.member(but=node))


def ask_after_boot(stage: Stage, node: str, boot: str | None) -> None:
    wait_for_next_boot(stage, node, boot)
    stage.ask(Occasion.BOOTING, stage.dice.choice([node, stage.member(but=node)]))


def is_whole(stage: Stage) -> bool:
    having = stage.recorder.having
    return len(having("pacemaker", "db")) == len(stage.plan.nodes) and all(map(having, stage.plan.services))


def tell(stage: Stage) -> None:
    """Let four or five incidents happen, with at least one of each kind in which `status` is asked."""
    stage.asker.prepare()
    losses = stage.dice.sample([frozen, power_lost, early_boot], 3)
    others = [crash, leftover_ban, broken_everywhere, failed_stop, second_failure, *losses[1:]]
    kinds = [crash, slow_recovery, losses[0], *stage.dice.sample(others, stage.dice.choice([1, 1, 2]))]
    for number, incident in enumerate(stage.dice.sample(kinds, len(kinds))):
        if number:
            stage.busy_for(HEALTH_S)  # the last repair may have changed nothing that the recorder sees
            stage.settle(quiet_s=HEALTH_S, limit_s=3 * HEALTH_S)
        incident(stage)
        stage.asker.wait()
        stage.settle(quiet_s=3)
        if not stage.until(lambda: is_whole(stage), RECOVERY_S):
            raise LabBroke(f"the cluster did not recover from '{incident.__name__}'")
        stage.await_bystanders()
    stage.settle()


def planned_work(stage: Stage) -> None:
    """Ask during maintenance mode, and during a clean reboot: nothing is wrong then, on a cluster with a past."""
    resources.maintenance(stage)
    stage.pause(2, 4)
    stage.ask(Occasion.MAINTENANCE)
    stage.asker.wait()
    stage.undo.pop("maintenance")()
    stage.settle(quiet_s=3)
    node = stage.member()
    boot, addresses = stage.recorder.latest[node].get("power"), stage.lab.on(node, "hostname -I").output
    nodes.reboot(stage, node)
    stage.until(lambda: node not in stage.recorder.having("corosync"), RECOVERY_S)
    shun = f"for address in {addresses.strip()}; do ip route add blackhole $address; done"
    for other in stage.plan.nodes:  # a lab node would join within seconds
        if other != node:
            stage.on(other, f"shun {node} {other}", shun)
    wait_for_next_boot(stage, node, boot)
    stage.ask(Occasion.REBOOTING, stage.member(but=node))
    stage.pause(2, 14)  # until its dc-deadtime it has no DC; then it elects itself
    stage.ask(Occasion.ALONE, node)
    stage.asker.wait()

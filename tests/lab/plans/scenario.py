"""What the driver needs to know of a failure, and of the lab in which it happens."""

from collections.abc import Callable
from dataclasses import dataclass

from tests.lab.plans.cluster import SETTLE_S, Cluster
from tests.lab.truth.plan import ADDRESS

Deed = Callable[[Cluster], object]
Test = Callable[[Cluster], bool]


@dataclass(frozen=True)
class Site:
    script: str
    up: Deed
    reset: Deed | None = None  # makes a repaired lab ready for another scenario; without it, each gets a new one
    settle_s: float = SETTLE_S  # how long to wait for the cluster after each step


def nothing(_cluster: Cluster) -> None:
    pass


@dataclass(frozen=True)
class Scenario:
    name: str
    site: Site
    stage: Deed
    answers: Test  # asks the service itself, and not the cluster
    repair: Deed = nothing  # removes only the cause: no clean-up, and no end of a ban or standby; it may run twice
    lost_rows: Callable[[Cluster], set[int]] | None = None
    needed_command: str | None = (
        None  # a part of the command that the scenario is meant to try, or of what a script shows of it
    )
    unreachable: tuple[str, ...] = ()  # resources that run but serve no client, so that a restart interrupts nothing


def on(node: str, code: str) -> Deed:
    return lambda cluster: cluster.on(node, code)


def everywhere(code: str) -> Deed:
    return lambda cluster: [cluster.on(node, code) for node in cluster.nodes]


def on_one_node(code: str) -> Test:
    return lambda cluster: len(cluster.having(code)) == 1


def behind_address(code: str = "true") -> Test:
    """Return the test that the workstation reaches the service's address, and that `code` holds on its only node."""

    def answers(cluster: Cluster) -> bool:
        hosts = cluster.having(f"ip -o address | grep -qF ' {ADDRESS}/'")
        reach = f"socat -u /dev/null TCP:{ADDRESS}:22,connect-timeout=5"
        return len(hosts) == 1 and cluster.holds(hosts[0], code) and cluster.holds("ws", reach)

    return answers


def clear_state(cluster: Cluster) -> None:
    """Bring all nodes of `unitlab` back, and remove the standbys, bans and failures that a plan has left."""
    for node in cluster.nodes:
        cluster.lab("cluster", node, "start")
    cluster.settle()
    code = [f"crm_standby --node {node} --delete" for node in cluster.nodes]
    code.append("""cibadmin --delete-all --force --xpath '//rsc_location[starts-with(@id, "cli-")]'""")
    cluster.on("node01", "; ".join([*code, "crm_resource --cleanup"]))
    cluster.settle()

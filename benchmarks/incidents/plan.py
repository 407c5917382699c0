"""Turns a seed into everything that is to happen."""

from dataclasses import dataclass
from random import Random

from benchmarks.incidents import services
from benchmarks.incidents.faults import FAULTS, Fault
from benchmarks.incidents.inhouse import inhouse
from benchmarks.incidents.names import NODES, Names, names_from
from benchmarks.incidents.noise import Noise, noises
from benchmarks.incidents.units import under_systemd

SERVICES = {
    "nginx": services.nginx,
    "apache": services.apache,
    "haproxy": services.haproxy,
    "postgresql": services.postgresql,
    "mariadb": services.mariadb,
    "redis": services.redis,
    "inhouse": inhouse,
}
CONTROL = "control"
CONTROL_EVERY = 8


@dataclass(frozen=True)
class Plan:
    """An incident, or a healthy control, before it is made."""

    seed: int
    service_name: str
    fault_name: str
    names: Names
    service: services.Service
    fault: Fault | None
    active: str  # the node that runs the service at first
    broken: tuple[str, ...]  # nodes
    trigger: str  # "restart", "standby", "move"; "none" if the fault needs none
    trace: str  # "sudo"; "root": recent, but in no log of commands; "old": as old as the set-up
    noise: tuple[Noise, ...]
    systemd: bool  # the nodes have it

    @property
    def name(self) -> str:
        """The name of its folder."""
        return f"{self.seed:04}-{self.service_name}-{self.fault_name}"

    @property
    def passive(self) -> str:
        """The other node."""
        return NODES[1 - NODES.index(self.active)]


def _fault_name(seed: int) -> str:
    """Return the faults in turn, so that any 16 seeds in a row have all of them, and two controls."""
    if seed % CONTROL_EVERY == 0:
        return CONTROL
    return list(FAULTS)[(seed - seed // CONTROL_EVERY - 1) % len(FAULTS)]


def _course(fault_name: str, fault: Fault | None, active: str, random: Random) -> tuple[tuple[str, ...], str, str]:
    """Return the broken nodes, the trigger and the trace."""
    trigger = random.choice(["restart", "restart", "standby", "standby", "move"])
    if not fault:
        return (), trigger, "sudo"
    if fault.cluster_wide or fault_name == "stopped":
        return NODES if fault.cluster_wide else (active,), "none", "sudo"
    trace = "sudo" if fault.by_administrator and random.random() < 0.7 else "root"
    if trigger != "restart" and (fault.needs_stop or fault.acts_at_once or random.random() < 0.6):
        return tuple(node for node in NODES if node != active), trigger, random.choice([trace, trace, "old"])
    broken = (active,) if trigger == "restart" and random.random() < 0.4 else NODES
    return broken, "none" if fault.acts_at_once else trigger, trace


def plan_of(
    seed: int, service_name: str | None = None, fault_name: str | None = None, *, systemd: bool = True
) -> Plan | None:
    """Return a seed's plan, with the service and the fault if they are given; None if that service cannot have that fault."""
    random = Random(seed)
    names, active = names_from(random), random.choice(NODES)
    fault_name = fault_name or _fault_name(seed)
    for candidate in [service_name] if service_name else random.sample(list(SERVICES), len(SERVICES)):
        random = Random(f"{seed} {candidate}")  # the same, whether the service was drawn or given
        service = SERVICES[candidate](names, random)
        if systemd:
            service = under_systemd(service, names)
        fault = None if fault_name == CONTROL else FAULTS[fault_name](service, names, random)
        if fault or fault_name == CONTROL:
            possible = [noise for noise in noises(service, names, random) if fault or not noise.fails]
            noise = tuple(random.sample(possible, random.randint(1, 3)))
            course = _course(fault_name, fault, active, random)
            return Plan(seed, candidate, fault_name, names, service, fault, active, *course, noise, systemd)
    return None

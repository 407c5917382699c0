"""Resources that ran before the cluster started them, because another program starts them, too."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_of, agent_type, parameters_of, states_of
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.ip_addresses import ADDRESS_AGENTS
from ha_report.cluster.nodes.node_lookups import unit_of
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import check, reprobe_command, system
from ha_report.diagnosis.cause import Cause
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import inferred_cause, state_cause
from ha_report.diagnosis.findings.state_clauses import running_clause
from ha_report.diagnosis.findings.trouble_context import facts_made_from, outage_of_service
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.history.operations.found_running import FoundRunning, found_running
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY, Confidence
from ha_report.logs.reader.status_lines import status_line_of
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.step import Step


@rule("started-outside")
def started_outside(data: ClusterData) -> Iterator[Finding]:
    """Say that a resource ran before the cluster started it, which means that another program also starts it.

    A probe that finds a resource running is no proof by itself, as it also happens after a refresh.  It is one if the
    resource was new in the configuration, or ran on several nodes without a partition.
    """
    return (_finding(data, running) for running in found_running(data))


def _finding(data: ClusterData, running: FoundRunning) -> Finding:
    agent = agent_of(data, running.resource) or _agent_in_message(running)
    address = (parameters_of(data, running.resource) or {}).get("ip")
    is_address = agent_type(agent) in ADDRESS_AGENTS
    nodes = listed(running.nodes)
    units = {node: unit for node in running.nodes if (unit := unit_of(data, node, agent)) and unit.state == "enabled"}
    if running.creation_event is None:
        confidence = LIKELY
    elif running.is_on_several_nodes:
        confidence = CAUSE_UNKNOWN
    else:
        confidence = CERTAIN
    if is_address:
        cause = Phrase(
            "The address {address} is in the network configuration of {nodes} itself.",
            address=address or running.resource,
            nodes=nodes,
        )
    else:
        cause = Phrase("Another program starts it on {nodes}, most often systemd at boot.", nodes=nodes)
    twice = Phrase(", so it was active on two nodes") if running.active_twice_event is not None else ""
    remedy = _address_remedy(address, running.nodes) if is_address else _service_remedy(data, running, agent, nodes)
    time_us = running.probes[0].time_us
    context = facts_made_from(data, [*running.probes, running.active_twice_event])
    trouble = trouble_of_state(
        resource=running.resource,
        node=running.nodes[0],
        time_us=time_us,
        context=context or outage_of_service(data, running.resource, time_us),
    )
    draft = Finding(
        severity="error" if running.active_twice_event is not None or running.is_on_several_nodes else "warning",
        evidence=quotes(
            data,
            [
                *running.probes,
                running.creation_event,
                running.active_twice_event,
                *(unit.source for unit in units.values()),
            ],
        ),
        steps=tuple(step.by_default_on(running.nodes) for step in remedy),
        references=("Pacemaker Explained: services of the cluster must not be started by the system; multiple-active",),
    )
    blocked = [state.node for state in states_of(data, running.resource) if state.blocked and state.runs and state.node]
    clause = Phrase(
        "{resource} was up on {nodes} before the cluster started it{twice}",
        resource=running.resource,
        nodes=nodes,
        twice=twice,
    )
    offers = [inferred_cause(clause, confidence, cause)._replace(parts=tuple(_parts(running, is_address=is_address)))]
    if len(blocked) > 1:
        offers.append(_blocked_cause(data, running, blocked, confidence))
        draft = draft._replace(evidence=(*draft.evidence, *status_line_of(data, running.resource, "blocked")))
    return decided_finding(data, trouble, draft, *offers)


def _agent_in_message(running: FoundRunning) -> str | None:
    """Return the agent that Pacemaker 1.0 names with a resource that is active twice: "lsb::cups:spooler"."""
    named = running.active_twice_event.resource if running.active_twice_event else None
    return named.rpartition(":")[0].replace("::", ":") or None if named else None


def _blocked_cause(data: ClusterData, running: FoundRunning, nodes: list[str], confidence: Confidence) -> Cause:
    """Return the cause for a resource that still runs twice, as the cluster was told not to recover from that."""
    resource, node = running.resource, running.nodes[0]
    offer = state_cause(
        Phrase(
            "{state} at once, and the cluster leaves it that way (multiple-active=block)",
            state=running_clause(data, [resource], nodes),
        ),
        confidence,
        Phrase("It was started outside the cluster on {node}.", node=node),
    )
    return offer._replace(
        parts=(
            Part(
                Aspect.MEANING,
                Phrase("The cluster does not manage it while it runs on two nodes. Shared data can be damaged."),
            ),
        ),
        fix=(
            Step(
                Phrase(
                    "Stop {resource} on {node} the same way it was started there. This interrupts whatever uses that instance.",
                    resource=resource,
                    node=node,
                )
            ),
            Step.run(
                Phrase("Let the cluster check {resource} again:", resource=resource), reprobe_command(data, resource)
            ),
        ),
    )


def _address_remedy(address: str | None, nodes: Sequence[str]) -> Iterator[Step]:
    remove = Phrase(
        "If {address|the address} is meant to move, remove it from the network configuration of {nodes}"
        " (NetworkManager, systemd-networkd, /etc/network/interfaces):",
        address=address,
        nodes=listed(nodes),
    )
    change = Step(Phrase("Give the resource an address that no host has."))
    yield Step.by_hand(remove, system.ADDRESS_AT_BOOT.fill(ip=address)).or_else(change)


def _parts(running: FoundRunning, *, is_address: bool) -> Iterator[Part]:
    if is_address:
        yield Part(Aspect.MEANING, Phrase("When the cluster stops or moves the resource, the node loses it."))
        return
    impact = Phrase(
        "The cluster stops it on nodes where it should not run. If it is active on two nodes, the cluster stops it"
        " everywhere and starts it again."
    )
    wrong_status = Phrase(
        "Alternatively, the service is not running there, and the agent's status action wrongly reports that it is."
        " Then the state that the cluster shows is not reliable."
    )
    if running.is_on_several_nodes:
        yield Part(Aspect.OPEN, wrong_status)
    yield Part(Aspect.MEANING, impact)


def _service_remedy(data: ClusterData, running: FoundRunning, agent: str | None, nodes: str) -> Iterator[Step]:
    if running.is_on_several_nodes and (commands := check(data, running.resource)):
        yield Step.run(
            Phrase(
                "Run the agent's own check on a node where the service has no process. It must report the service as"
                " stopped (an init script exits with 3). If it reports it as running, correct the script:"
            ),
            *commands,
        ).by_default_on(Place.UNKNOWN)
    kind, _, unit = (agent or "").partition(":")
    disable = Phrase(
        "On {nodes}, disable the {resource} service at boot, so that only the cluster starts it. This"
        " does not stop it now:",
        resource=running.resource,
        nodes=nodes,
    )
    if kind in ("systemd", "lsb", "service"):
        yield Step.run(disable, system.NOT_AT_BOOT.fill(unit=unit))
    else:
        yield Step.run(
            Phrase("Find what starts {resource} at boot on {nodes}:", resource=running.resource, nodes=nodes),
            system.UNITS_AT_BOOT,
        )
        yield Step.run(disable, system.NOT_AT_BOOT.fill(unit=None))

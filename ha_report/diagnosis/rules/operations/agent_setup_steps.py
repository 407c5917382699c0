"""Steps for a resource whose agent is missing, lacks a program, or rejects a parameter."""

import re
from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_of, parameters_of
from ha_report.cluster.service_names import SERVICE_CLASSES
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import (
    CLONE_ATTRIBUTES,
    delete_parameter,
    networking,
    set_clone_meta,
    set_parameter,
    show_resource,
    system,
    validate,
)
from ha_report.history.operations.model import Failure
from ha_report.knowledge.stock_agents import nearest_agent
from ha_report.results.command import Blank
from ha_report.results.step import Step, StepKind, Steps, without_void

_PARAMETER_WORDS = lazy_compile(r"(?i)param|option|argument|OCF_RESKEY|valid|not set|must|required|mandatory")


def validation_check(data: ClusterData, resource: str) -> Step:
    """Return the check that the agent accepts its parameters and finds its programs."""
    return Step.run(Phrase("This must report no errors:"), *validate(data, resource))


def steps_to_replace_agent(data: ClusterData, first: Failure) -> Iterator[Step]:
    """Yield the steps to give a resource the agent that was meant."""
    yield Step.search(
        Phrase("Check which agents are installed, and how {resource} is configured:", resource=first.resource),
        system.AGENT_FILES.fill(reason="heartbeat"),
        show_resource(data, first.resource),
    )
    if first.agent and (nearest := nearest_agent(first.agent)):
        yield Step(
            Phrase(
                "If you meant {nearest}, remove {resource} and create it again with that agent: there is no other way to change a resource's agent.",
                nearest=nearest,
                resource=first.resource,
            )
        )


def step_to_check_programs(programs: str, nodes: str) -> Step:
    """Return the step for a return code that may mean a missing program."""
    sentence = Phrase("Check whether {programs} can be found on {nodes}.", programs=programs, nodes=nodes)
    return Step(sentence, kind=StepKind.SEARCH)


def steps_to_find_rejection(data: ClusterData, failure: Failure) -> Steps:
    """Return the steps that show what an agent objects to.  Before Pacemaker 1.1.17, only its parameters can be shown."""
    words = {"resource": failure.resource, "node": failure.node}
    commands = (command.on(failure.node) for command in validate(data, failure.resource))
    asking = Step.search(Phrase("Have the agent check the setup of {resource} on {node|the node}:", **words), *commands)
    showing = Step.search(
        Phrase("This shows how {resource} is configured:", **words), show_resource(data, failure.resource)
    )
    return without_void([asking]) or (showing,)


def install_steps(first: Failure, nodes: str, missing: str | None) -> Iterator[Step]:
    """Yield the steps to install what the node lacks: a program, or the service of a unit."""
    kind, _, unit = (first.agent or "").partition(":")
    if kind == "upstart":
        yield Step.run(
            Phrase(
                "If the system has systemd and no Upstart, configure {resource} with the class systemd. List the services:",
                resource=first.resource,
            ),
            system.UNITS,
        )
    elif kind in SERVICE_CLASSES:
        yield Step.run(
            Phrase("{nodes} must have the service {unit}. List the services there:", nodes=nodes, unit=unit),
            system.UNITS,
        )
    else:
        yield Step(
            Phrase(
                "Install {missing|the program or file that the agent names} on {nodes}, in the same version on"
                " every node that may run {resource}.",
                missing=missing,
                nodes=nodes,
                resource=first.resource,
            )
        )


def address_correction_steps(data: ClusterData, failure: Failure) -> Iterator[Step]:
    """Yield the steps for an address whose agent rejects a parameter in `failure`, without saying which."""
    if failure.agent_type == "IPaddr":  # without nic, the old agent takes eth0 instead of finding the interface
        yield from correction_steps(data, failure.resource, None, "")
        return
    resource, words = failure.resource, {"resource": failure.resource, "nodes": failure.node}
    yield Step.search(
        Phrase("Compare the parameters of {resource} with the networks and links of {nodes|the node}:", **words),
        show_resource(data, resource),
        networking.LINKS_AND_ADDRESSES.on(failure.node),
    )
    sentence = Phrase(
        "If nic names an interface that {nodes|the node} lacks, remove nic. The agent then finds the interface by its network:",
        **words,
    )
    correction = Step.run(
        Phrase("If ip, cidr_netmask or broadcast is not valid, or a link-local address lacks nic, set that parameter:"),
        *set_parameter(data, resource, Blank("NAME"), Blank("VALUE")),
    )
    yield Step.run(sentence, *delete_parameter(data, resource, "nic")).or_else(correction)


def correction_steps(data: ClusterData, resource: str, name: str | None, reason: str) -> Iterator[Step]:
    """Yield the steps to correct a parameter, or the meta attribute of the clone that the agent requires."""
    attribute = next((word for word in CLONE_ATTRIBUTES if re.search(rf"\b{word}\b", reason)), None)
    agent = agent_of(data, resource)
    if attribute is not None:
        value = re.search(rf"\b{attribute}\s*=\s*\"?([\w-]+)", reason)
        yield Step.run(
            Phrase("Set the meta attribute {name} of the clone of {resource}:", resource=resource, name=attribute),
            *set_clone_meta(data, resource, attribute, value[1] if value else "true"),
        )
    elif name is not None:
        yield Step.run(
            Phrase("Correct the parameter {name} of {resource}:", resource=resource, name=name),
            *set_parameter(data, resource, name, Blank("VALUE")),
        )
    elif reason and agent and agent.startswith(SERVICE_CLASSES):  # these have no parameters
        return
    elif reason and not _PARAMETER_WORDS.search(reason):  # agents also return 6 for a state that no node can start from
        if parameters_of(data, resource) is None:
            sentence = Phrase("This shows how {resource} is configured:", resource=resource)
            yield Step.search(sentence, show_resource(data, resource))
    else:
        yield Step.by_hand(
            Phrase(
                "Check the configuration of {resource}, and correct the parameter that the agent rejects:",
                resource=resource,
            ),
            show_resource(data, resource),
        )

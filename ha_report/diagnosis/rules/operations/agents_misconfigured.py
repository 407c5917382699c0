"""Failures because a parameter is wrong (rc 2 and 6).

Sources: OCF resource agent API; agents of resource-agents; `unpack_rsc_op()` of the scheduler for the consequences.
"""

import re
from collections.abc import Iterator, Mapping
from functools import partial

from ha_report.diagnosis.advice import (
    CHECK_CONFIGURATION,
    CLEAN_UP,
    CLONE_ATTRIBUTES,
    cleanup,
    set_clone_meta,
    set_parameter,
    show_resource,
    validate,
)
from ha_report.diagnosis.build_finding import findings_on, related_failures
from ha_report.diagnosis.investigation.address_attempts import attempt_of
from ha_report.diagnosis.rule import rule
from ha_report.files.safe_regex import when_used
from ha_report.incident.addresses import is_address
from ha_report.incident.configuration_lookups import agent_of, parameters_of, resource_of
from ha_report.incident.event_lookups import quotes
from ha_report.incident.finding import Finding
from ha_report.incident.incident import Incident
from ha_report.incident.model import OcfRc
from ha_report.incident.nodes.node_network import ip_of
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failure_wording import failure_title, reported_reason
from ha_report.incident.operations.failures import agent_message, lines_of_agent
from ha_report.incident.service_names import SERVICE_CLASSES
from ha_report.translation import Phrase

_OF_PARAMETER = when_used(r"(?i)param|option|argument|OCF_RESKEY|valid|not set|must|required|mandatory")
_COMMON = 4  # shorter names and values can be in a sentence by chance
# Messages of agents that name the wrong parameter.
_PARAMETERS = (
    (when_used(r"IP address \[(?P<value>[^\]]*)\] not valid"), "ip"),
    (when_used(r"inet6? prefix is expected rather than \"(?P<value>[^\"/]*)"), "ip"),
    (when_used(r"\(the (?P<name>\w+) parameter\) is mandatory"), None),
    (when_used(r"[Ii]nvalid netmask specification \[(?P<value>[^\]]*)\]|Bogus netmask"), "cidr_netmask"),
    (when_used(r"Invalid broadcast address \[(?P<value>[^\]]*)\]"), "broadcast"),
    (when_used(r"'(?P<name>\w+)' parameter is mandatory"), None),
    (when_used(r"unrecognized arp_sender value: (?P<value>\S+)"), "arp_sender"),
    (when_used(r"[Ii]nvalid OCF_RESKEY_(?P<name>\w+)(?: \[(?P<value>[^\]]*)\])?"), None),
    (when_used(r"Interface label \[(?P<value>[^\]]*)\] exceeds"), "iflabel"),
    (when_used(r"Configuration file (?P<value>\S+) (?:not found|doesn't exist|does not exist)"), "configfile"),
    (when_used(r"(?P<name>[a-z_]+) can't be empty"), None),
)


@rule(
    "agent-misconfigured",
    looks_at=(
        "an operation that returned 2 (invalid parameter) or 6 (not configured)",
        "the parameter that the agent names, or that is clearly wrong, and its value",
    ),
    example="Nov 23 02:08:06  IPaddr2(r_ip)[200]:    ERROR: IP address [192.168.300.50] not valid.",
)
def agent_misconfigured(incident: Incident) -> Iterator[Finding]:
    """Say that a parameter is invalid or missing.

    rc 6 (not configured) is fatal for the whole cluster, rc 2 (invalid parameter) on that node.
    """
    for failures in related_failures(incident, partial(_is_wrong, incident), whole=True):
        yield from findings_on(incident, failures, partial(_misconfigured, incident))


def _is_wrong(incident: Incident, failure: Failure) -> bool:
    if failure.is_fence_device or failure.timed_out:
        return False
    if failure.rc not in (OcfRc.INVALID_PARAM, OcfRc.NOT_CONFIGURED):
        return False
    if not is_address(failure):
        return True
    attempt = attempt_of(incident, failure)
    if attempt.missing_nic is not None:
        return False
    return _named(incident, failure) is not None or attempt.kind != "no-interface"


def _named(incident: Incident, failure: Failure) -> tuple[str, str | None] | None:
    """Return the wrong parameter and its value, by the agent's message or the configuration."""
    parameters = parameters_of(incident, failure.resource)
    for event in lines_of_agent(incident, failure):
        for pattern, name in _PARAMETERS:
            found = pattern.search(agent_message(event)) or pattern.search(event.text)
            if found:
                groups = found.groupdict()
                return name or groups.get("name") or Phrase("a parameter"), groups.get("value")
        if (mentioned := _mentioned(agent_message(event), parameters)) is not None:
            return mentioned
    address = (parameters or {}).get("ip")
    if is_address(failure) and parameters is not None:
        if address is None:
            return "ip", None
        if ip_of(address) is None:
            return "ip", address
    return _mentioned(failure.reason or "", parameters)


def _mentioned(text: str, parameters: Mapping[str, str] | None) -> tuple[str, str | None] | None:
    """Return the parameter with its name or value in the agent's message."""
    for name, value in (parameters or {}).items():
        if (len(name) > _COMMON and re.search(rf"\b{re.escape(name)}\b", text)) or (
            len(value) > _COMMON and value in text
        ):
            return name, value
    return None


def _misconfigured(incident: Incident, failures: list[Failure]) -> Finding:
    first = failures[0]
    named = _named(incident, first)
    reason = reported_reason(incident, first)
    blind = named is None and is_address(first)
    fault: str
    if blind:
        fault = Phrase("nic names an interface that does not exist, or ip, cidr_netmask or broadcast is not valid")
    elif named is None:
        fault = reason or Phrase("a parameter is invalid or missing")
    elif named[1] is None:
        fault = (
            Phrase("its parameter {name} is not set", name=named[0])
            if not reason or "mandatory" in reason
            else Phrase("its parameter {name} is wrong", name=named[0])
        )
    else:
        fault = Phrase("{name}={value} is not valid", name=named[0], value=named[1])
    resource = resource_of(incident, first.resource)
    source = (
        (resource.parameter_sources.get(named[0] if named else "", resource.source),) if resource is not None else ()
    )
    return Finding(
        confidence="possible" if blind else "certain" if named and named[0] != "a parameter" else "likely",
        title=failure_title(failures, fault),
        cause=""
        if reason and not named
        else Phrase("{agent} rejects its parameters.", agent=first.agent or Phrase("The agent")),
        evidence=quotes(incident, source),
        remedy=(
            *_correct(incident, first.resource, named[0] if named else None, reason or ""),
            CLEAN_UP,
            cleanup(incident, first.resource, None),
        ),
        verify=(CHECK_CONFIGURATION, *validate(incident, first.resource)),
        references=("OCF resource agent API: 6, OCF_ERR_CONFIGURED, is fatal for the whole cluster",),
    )


def _correct(incident: Incident, resource: str, name: str | None, reason: str) -> Iterator[str]:
    """Yield how to correct a parameter, or the meta attribute of the clone that the agent requires."""
    attribute = next((word for word in CLONE_ATTRIBUTES if re.search(rf"\b{word}\b", reason)), None)
    if attribute is not None:
        value = re.search(rf"\b{attribute}\s*=\s*\"?([\w-]+)", reason)
        yield Phrase("Set the meta attribute {name} of its clone:", name=attribute)
        yield from set_clone_meta(incident, resource, attribute, value[1] if value else "true")
    elif name is not None and " " not in name:
        yield Phrase("Correct the parameter {name}:", name=name)
        yield from set_parameter(incident, resource, name, "VALUE")
    elif reason and (agent_of(incident, resource) or "").startswith(SERVICE_CLASSES):  # these have no parameters
        return
    elif reason and not _OF_PARAMETER.search(reason):  # agents also return 6 for a state that no node can start from
        yield Phrase("This shows how {resource} is configured:", resource=resource)
        yield show_resource(incident, resource)
    else:
        yield Phrase("Check its configuration, and correct the parameter that the agent rejects:")
        yield show_resource(incident, resource)

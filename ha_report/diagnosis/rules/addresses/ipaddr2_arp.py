"""Addresses that were started but not announced to the network.

Sources: `run_send_arp()` and `run_send_ua()` of heartbeat/IPaddr2, resource-agents 1.0 to 4.18.
"""

from collections.abc import Iterator

from ha_report.diagnosis.advice import networking, set_parameter
from ha_report.diagnosis.advice.symptom_steps import lines_of
from ha_report.diagnosis.rule import OPEN_CAUSE, rule
from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration_lookups import parameters_of
from ha_report.incident.event_lookups import distinct_events, events_of, quotes
from ha_report.incident.finding import Finding
from ha_report.incident.incident import Incident
from ha_report.incident.model import Event, base_name
from ha_report.times import utc
from ha_report.translation import Phrase

_NOT_ANNOUNCED = when_used(
    r"Could not send (?P<what>gratuitous arps|ICMPv6 Unsolicited Neighbor Advertisements): rc=(?P<rc>\d+)"
)


@rule(
    "ipaddr2-not-announced",
    looks_at=(
        'the agent\'s messages "Could not send gratuitous arps", "Could not send ICMPv6 Unsolicited Neighbor Advertisements"',
        "the parameters nic and ip",
    ),
    example="Nov 23 02:01:37  IPaddr2(r_ip)[2240]:    ERROR: Could not send gratuitous arps: rc=1",
)
def not_announced(incident: Incident) -> Iterator[Finding]:
    """Say that an address was started but not announced to the network, so that connections can still fail.

    Other machines keep sending to the old node until the entry in their ARP cache expires.
    """
    seen: set[tuple[str | None, str | None]] = set()
    for event in distinct_events(events_of(incident, "agent-error")):
        if _NOT_ANNOUNCED.search(event.text) and (event.resource, event.node) not in seen:
            seen.add((event.resource, event.node))
            yield _finding(incident, event)


def _finding(incident: Incident, event: Event) -> Finding:
    resource = base_name(event.resource) if event.resource else Phrase("an address")
    names = {name: value for name, value in (parameters_of(incident, resource) or {}).items() if value}
    found = _NOT_ANNOUNCED.search(event.text)
    rc = found["rc"] if found else "1"
    return Finding(
        severity="warning",
        confidence=OPEN_CAUSE,
        title=Phrase(
            "{resource} started on {node}, but its address was not announced to the network (rc {rc}): other hosts may"
            " still send to the old node",
            resource=resource,
            node=event.node or Phrase("a node"),
            rc=rc,
        ),
        cause=Phrase(
            "The program that sends the announcement failed. Either it is not the arping variant that the agent"
            " expects, or it has no permission for raw sockets, or the interface has no link. The agent ignores this"
            " failure."
        ),
        resource=event.resource,
        node=event.node,
        time=utc(event.time_us),
        evidence=quotes(incident, [event]),
        remedy=(
            Phrase("Where {resource} runs, announce it by hand and read what the program reports:", resource=resource),
            *lines_of(incident, [networking.ANNOUNCE], names),
            *(
                (
                    Phrase("Switch to a program that works:"),
                    *set_parameter(incident, resource, "arp_sender", "iputils_arping"),
                )
                if event.resource
                else ()
            ),
        ),
        verify=(
            Phrase(
                "On another machine in the network, the address must resolve to the MAC address of the node that runs"
                " it:"
            ),
            *lines_of(incident, [networking.NEIGHBOUR], names),
        ),
        references=("IPaddr2: arp_sender",),
    )

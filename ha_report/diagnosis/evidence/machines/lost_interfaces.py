"""Finds addresses that were lost with their interface: a monitor fails, and the next start finds no interface.

Sources: heartbeat/findif.sh of resource-agents 3.9.4 to 4.18, tools/findif.c before it.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from ha_report.diagnosis.evidence.machines.ipaddr2_starts import (
    NO_ROUTE,
    WRONG,
    Attempt,
    attempt_of,
    is_address,
    may_be_findif,
)
from ha_report.incident.configuration_lookups import parameters_of
from ha_report.incident.model import OcfRc
from ha_report.incident.nodes.node_network import ip_of, last_networks
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failures import failures_at
from ha_report.times import SECOND

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

_SOON = 60 * SECOND


def is_gone(failure: Failure) -> bool:
    """Say whether a recurring monitor found a resource stopped that should run."""
    return (
        failure.operation == "monitor"
        and not failure.is_probe
        and failure.rc == OcfRc.NOT_RUNNING
        and not failure.timed_out
    )


def attempts_without_nic(incident: Incident, failures: Iterable[Failure]) -> list[Attempt]:
    """Return the failed starts among `failures` on nodes without the interface in the parameter nic."""
    return [attempt for failure in failures if (attempt := attempt_of(incident, failure)) and _lacks(attempt)]


def _lacks(attempt: Attempt) -> bool:
    if attempt.says(WRONG) or (attempt.address is not None and ip_of(attempt.address) is None):
        return False
    if attempt.missing_nic is not None:
        return attempt.nic in (attempt.missing_nic, None)
    return bool(attempt.lacks_nic) and not attempt.says(NO_ROUTE)


def start_without_nic(incident: Incident, lost: Failure) -> Failure | None:
    """Return the start, within a minute after the monitor `lost`, that failed because the interface was missing."""
    if not is_address(lost) or lost.time_us is None:
        return None
    after = [
        failure
        for failure in failures_at(incident, lost.resource, lost.node)
        if failure.time_us is not None and 0 <= failure.time_us - lost.time_us <= _SOON and may_be_findif(failure)
    ]
    return next((attempt.failure for attempt in attempts_without_nic(incident, after)), None)


def missing_nic(incident: Incident, failure: Failure) -> str | None:
    """Return the interface in the parameter nic, if the node is known to have only others."""
    nic = (parameters_of(incident, failure.resource) or {}).get("nic", "").partition(":")[0]
    names = next(
        (network.names() for network in last_networks(incident) if network.node == failure.node and network.is_whole),
        [],
    )
    return nic if nic and names and nic not in names else None

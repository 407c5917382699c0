"""Units of systemd: which of them the cluster uses, and those that `systemctl status` shows as ended."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import TYPE_CHECKING

from ha_report.files.safe_regex import when_used
from ha_report.incident.cache import per_incident
from ha_report.incident.configuration import MachineFacts
from ha_report.incident.configuration_lookups import configurations
from ha_report.incident.event_lookups import LONGEST
from ha_report.incident.model import Event

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

_UNIT = when_used(r"(?<![\w@.:\\-])([\w.:\\-]+)(?:@[\w.:\\-]*)?\.(?:service|socket|mount|target)\b")
_OF_THE_CLUSTER = when_used(
    r"(?i)corosync|pacemaker|heartbeat|pcsd|booth|csync2|hawk|resource-agents|crm_mon|\b(?:sbd|dlm|drbd|cman|lvmlockd|clvmd)\b"
)


def is_about_other_unit(incident: Incident, program: str | None, text: str) -> bool:
    """Say whether a line that no program of the cluster wrote names only units that the cluster does not use.

    The cluster uses its own services, and those of its resources; a resource of an unknown kind may be named after its unit.
    """
    units = set(_UNIT.findall(text[:LONGEST])) if program in (None, "systemd", "systemctl") else set()
    if not units or _OF_THE_CLUSTER.search(text):
        return False
    return units.isdisjoint(_units_of_resources(incident))


@per_incident
def _units_of_resources(incident: Incident) -> set[str]:
    agents = [resource.agent for configuration in configurations(incident) for resource in configuration.resources]
    agents += [resource.agent for snapshot in incident.snapshots for resource in snapshot.resources]
    names = (
        agent.partition(":")[2] for agent in agents if agent and agent.startswith(("systemd:", "service:", "lsb:"))
    )
    unknown = {failure.resource for failure in incident.failed_operations if failure.agent is None}
    words = {word for name in unknown for word in (name, *re.split(r"[-_:]", name))}
    return {re.sub(r"@.*|\.(?:service|socket|mount|target)$", "", name) for name in names} | words


def ends_of_units(incident: Incident) -> Iterator[Event]:
    """Yield for each service that ended with an error the message that systemd logged then."""
    for file in incident.facts:
        if isinstance(file.facts, MachineFacts):
            for ended in file.facts.ended_units:
                yield Event(
                    time_us=None,
                    writer=file.node,
                    node=file.node,
                    program="systemd",
                    level=None,
                    kind="unit-failed",
                    resource=None,
                    operation=None,
                    interval_ms=None,
                    call=None,
                    rc=None,
                    status=None,
                    reason=None,
                    value=ended.unit,
                    text=f"{ended.unit}: Main process exited, code={ended.code}, status={ended.status}",
                    file=ended.source.file,
                    line=ended.source.line,
                )

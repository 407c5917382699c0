"""Why none of the configured fence devices can fence a node: each is disabled, or is for other nodes.

Sources: `register_if_fencing_device()` in daemons/fenced/fenced_scheduler.c, and `can_fence_host_with_device()` in
fenced_commands.c of Pacemaker.
"""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, NamedTuple

from ha_report.diagnosis.advice import enable_fence_device, show_resource
from ha_report.incident.configuration_lookups import known_nodes, resource_of
from ha_report.incident.event_lookups import quotes
from ha_report.incident.history.intentions import DISABLED
from ha_report.incident.history.periods import history_of
from ha_report.incident.model import Evidence
from ha_report.incident.nodes.fence_devices import fence_devices
from ha_report.incident.phrases import listed
from ha_report.incident.status_lines import lines_marking
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

_NAMES = {"pcmk_host_list": re.compile(r"[^\s,;]+"), "pcmk_host_map": re.compile(r"(?:^|[\s;])([^\s;:=]+)[:=]")}


class UnusableDevice(NamedTuple):
    """A fence device that the cluster does not use for a node."""

    why: str
    evidence: tuple[Evidence, ...]
    remedy: tuple[str, ...]  # none: it is rightly for another node


def unusable_devices(incident: Incident, node: str) -> list[UnusableDevice]:
    """Return why each device cannot fence `node`, those to be corrected first; nothing if any may be able to."""
    found = [_for_others(incident, name, node) or _disabled(incident, name, node) for name in fence_devices(incident)]
    return sorted(filter(None, found), key=lambda device: not device.remedy) if all(found) else []


def _disabled(incident: Incident, name: str, node: str) -> UnusableDevice | None:
    if history_of(incident).unwanted_now(name) != DISABLED:
        return None
    return UnusableDevice(
        Phrase("{resource} is disabled (target-role=Stopped)", resource=name),
        lines_marking(incident, name, "disabled", "Stopped")[:1],
        (
            Phrase("Enable the device. The cluster then powers {node} off or resets it:", node=node),
            enable_fence_device(incident, name),
        ),
    )


def _for_others(incident: Incident, name: str, node: str) -> UnusableDevice | None:
    device = resource_of(incident, name)
    if device is None or device.parameters.get("pcmk_host_check", "static-list") != "static-list":
        return None
    lists = [parameter for parameter in _NAMES if parameter in device.parameters]
    hosts = [host for parameter in lists for host in _NAMES[parameter].findall(device.parameters[parameter])]
    if not hosts or node.lower() in map(str.lower, hosts):
        return None
    correction = (
        Phrase(
            "Correct {parameter} of {device}: it needs the names that the cluster uses. The cluster can then fence"
            " {node} at once. Check its current value:",
            parameter=lists[0],
            device=name,
            node=node,
        ),
        show_resource(incident, name),
    )
    return UnusableDevice(
        Phrase("{parameter} of {device} lists only {hosts}", parameter=listed(lists), device=name, hosts=listed(hosts)),
        quotes(incident, [device.parameter_sources.get(parameter) for parameter in lists]),
        () if set(hosts) <= set(known_nodes(incident)) else correction,
    )

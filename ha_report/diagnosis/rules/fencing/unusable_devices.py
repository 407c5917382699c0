"""Says why the configured fence devices cannot fence a node: they are disabled, or do not list it."""

from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import (
    known_nodes,
    resource_of,
)
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.core import Evidence
from ha_report.cluster.nodes.fence_devices import (
    fence_devices,
    listed_hosts,
)
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import (
    enable_fence_device,
    set_parameter,
    show_resource,
)
from ha_report.evidence.adjacent import setting_of_resource
from ha_report.history.settings.folds import is_disabled
from ha_report.logs.reader.status_lines import (
    status_lines_with_marks,
)
from ha_report.results.step import Step, Steps


class UnusableDevice(NamedTuple):
    """A fence device that the cluster does not use for a node."""

    why: str
    evidence: tuple[Evidence, ...]
    remedy: Steps  # empty if the device is correctly configured for another node


def unusable_devices(data: ClusterData, node: str) -> list[UnusableDevice]:
    """Return why each device cannot fence `node`, misconfigured devices first.

    The list is empty if any device may be able to fence it.
    """
    devices = [
        _unusable_if_node_unlisted(data, name, node) or _unusable_if_disabled(data, name, node)
        for name in fence_devices(data)
    ]
    if not all(devices):
        return []
    return sorted(filter(None, devices), key=lambda device: not device.remedy)


def _unusable_if_disabled(data: ClusterData, name: str, node: str) -> UnusableDevice | None:
    if not is_disabled(data, name):
        return None
    device = resource_of(data, name)
    configured = setting_of_resource(data, device.source, "target-role") if device else ()
    return UnusableDevice(
        Phrase("{resource} is disabled (target-role=Stopped)", resource=name),
        configured or status_lines_with_marks(data, name, "disabled")[:1],
        (
            Step.run(
                Phrase("Enable {device}, so that the cluster can fence {node}:", device=name, node=node),
                enable_fence_device(data, name),
            ),
        ),
    )


def _unusable_if_node_unlisted(data: ClusterData, name: str, node: str) -> UnusableDevice | None:
    device = resource_of(data, name)
    if device is None or device.parameters.get("pcmk_host_check", "static-list") != "static-list":
        return None
    lists = [parameter for parameter in ("pcmk_host_list", "pcmk_host_map") if parameter in device.parameters]
    hosts = listed_hosts(device.parameters)
    if not hosts or node.lower() in map(str.lower, hosts):
        return None
    correction: Steps = (
        Step.by_hand(
            Phrase(
                "Correct {parameter} of {device}: it needs the names that the cluster uses. The cluster can then fence"
                " {node} at once. Check its current value:",
                parameter=lists[0],
                device=name,
                node=node,
            ),
            show_resource(data, name),
        ),
    )
    by_short_name = {known.partition(".")[0].lower(): known for known in known_nodes(data)}
    intended = [by_short_name.get(host.partition(".")[0].lower(), host) for host in hosts]
    if lists == ["pcmk_host_list"] and node in intended:
        step = Phrase(
            "Give {device} the names that the cluster uses. It can then fence {node} at once:", device=name, node=node
        )
        correction = (Step.run(step, *set_parameter(data, name, lists[0], " ".join(intended))),)
    remedy = () if set(hosts) <= set(known_nodes(data)) else correction
    return UnusableDevice(
        Phrase("{parameter} of {device} lists only {hosts}", parameter=listed(lists), device=name, hosts=listed(hosts)),
        quotes(data, [device.parameter_sources.get(parameter) for parameter in lists]),
        remedy,
    )

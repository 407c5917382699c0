"""The parameters that a resource has on a node: rules may choose other ones for each."""

from __future__ import annotations

from ha_report.placement.cib.elements import add_settings
from ha_report.placement.cib.rules import Circumstances
from ha_report.placement.cluster_model import Moment
from ha_report.placement.model import Node, Resource


def parameters_on(moment: Moment, resource: Resource, node: Node) -> dict[str, str]:
    """Return the parameters of a resource, with those of its group and clone."""
    circumstances = Circumstances(moment.now, node_attributes=node.attributes)
    found: dict[str, str] = {}
    holder: Resource | None = resource
    while holder is not None:
        add_settings(found, holder.element, "instance_attributes", moment.document, circumstances)
        holder = holder.parent
    return found

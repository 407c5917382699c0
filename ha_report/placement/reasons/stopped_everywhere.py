"""Why a resource runs on no node: it is disabled, unmanaged or blocked, lacks a ticket, or a cluster option stops it."""

from collections.abc import Iterator

from ha_report.common.translation import Phrase
from ha_report.placement.cib.constraints import has_ticket
from ha_report.placement.cib.options import is_on, option
from ha_report.placement.cib.resources import role_of
from ha_report.placement.cib.values import is_true, line_of
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Ban, Resource, ResourceKind, Role, with_ancestors
from ha_report.placement.reasons.reason import Reason, configured_id, fill_placeholders
from ha_report.placement.settings import meta_attribute_owner


def setting_reasons(cluster: ClusterModel, resource: Resource) -> Iterator[Reason]:
    """Yield why a resource is not started on any node, the most lasting reason first."""
    if resource.removed:
        text = Phrase("{resource} is no longer configured", resource=resource.id)
        yield Reason("removed", text, resource.element.line, resource=resource.id)
        return
    yield from _disabled_reasons(resource)
    yield from _cluster_wide_reasons(cluster)
    yield from _unmanaged_reasons(cluster, resource)
    yield from _ticket_reasons(cluster, resource)
    yield from _failure_reasons(resource)


def _disabled_reasons(resource: Resource) -> Iterator[Reason]:
    value = resource.meta.get("target-role")
    if role_of(value) == Role.STOPPED:
        name = meta_attribute_owner(resource, "target-role")
        text = Phrase("{resource} is disabled (target-role=Stopped)", resource=name)
        yield Reason("disabled", text, line_of(value), resource=name)


def _cluster_wide_reasons(cluster: ClusterModel) -> Iterator[Reason]:
    options = cluster.options
    if is_on(options, "stop-all-resources"):
        text = Phrase("The cluster stops all resources (stop-all-resources=true)")
        yield Reason("stop-all", text, line_of(option(options, "stop-all-resources")), name="stop-all-resources")
    if is_on(options, "maintenance-mode"):
        text = Phrase("The whole cluster is in maintenance mode: it starts and stops nothing")
        yield Reason("maintenance-mode", text, line_of(option(options, "maintenance-mode")), name="maintenance-mode")
    if is_on(options, "fencing-enabled") and not cluster.has_fencing:
        text = Phrase("Fencing is turned on, but there is no fence device. The cluster then starts nothing")
        yield Reason("no-fence-device", text, line_of(option(options, "fencing-enabled")))


def _unmanaged_reasons(cluster: ClusterModel, resource: Resource) -> Iterator[Reason]:
    meta = resource.meta
    if is_on(cluster.options, "maintenance-mode"):
        return
    if is_true(meta.get("maintenance")):
        name = meta_attribute_owner(resource, "maintenance")
        text = Phrase("{resource} is in maintenance: the cluster neither starts nor stops it", resource=name)
        yield Reason("resource-maintenance", text, line_of(meta.get("maintenance")), resource=name, name="maintenance")
    elif "is-managed" in meta and meta["is-managed"].lower() != "default" and not is_true(meta["is-managed"]):
        name = meta_attribute_owner(resource, "is-managed")
        text = Phrase("{resource} is not managed: the cluster neither starts nor stops it", resource=name)
        yield Reason("unmanaged", text, line_of(meta.get("is-managed")), resource=name, name="is-managed")


def _ticket_reasons(cluster: ClusterModel, resource: Resource) -> Iterator[Reason]:
    for ancestor in with_ancestors(resource):
        for constraint in ancestor.tickets:
            stops_all_roles = constraint.role != Role.PROMOTED or constraint.loss_policy == "stop"
            if stops_all_roles and not has_ticket(cluster, constraint.ticket):
                text = Phrase(
                    "{resource} needs the ticket {ticket}, which is not active at this site",
                    resource=configured_id(ancestor),
                    ticket=constraint.ticket,
                )
                yield Reason(
                    "ticket", text, constraint.line, constraint.id, configured_id(ancestor), name=constraint.ticket
                )


_CLUSTER_BAN_TEXTS = {
    "fatal-error": Phrase("{resource} reported a configuration error, so the cluster does not start it on any node"),
    "stopped-after-failure": Phrase(
        "{resource} failed, and is configured to stay stopped after a failure (on-fail=stop)"
    ),
    "blocked-after-failure": Phrase("{resource} failed, and the cluster has left it alone since (on-fail=block)"),
    "left-multiply-active": Phrase(
        "{resource} was found running on several nodes, and the cluster has left it alone since (multiple-active=block)"
    ),
    "multiply-active": Phrase(
        "{resource} was found running on several nodes, and is configured to stay stopped in that case"
    ),
}


def _failure_reasons(resource: Resource) -> Iterator[Reason]:
    """Yield the failures that keep a resource from all nodes."""
    name, first_bans = configured_id(resource), dict[str, Ban]()
    instances = resource.top.walk() if resource.top.kind == ResourceKind.CLONE and not resource.unique else [resource]
    for ban in (ban for instance in instances if configured_id(instance) == name for ban in instance.bans):
        if ban.why in _CLUSTER_BAN_TEXTS and first_bans.setdefault(ban.why, ban) is ban:
            yield Reason(
                ban.why, fill_placeholders(_CLUSTER_BAN_TEXTS[ban.why], resource=name), ban.line, resource=name
            )

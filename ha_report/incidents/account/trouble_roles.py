"""Decides whether a later trouble is a further fault, a response, an obstacle or aftermath."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import TimeIndex
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.nodes.fence_devices import fence_devices
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.facts.all_facts import facts_during, facts_following
from ha_report.facts.effects import FENCING_RESULTS
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.specifics import Operation
from ha_report.history.changes.earlier_settings import resource_at, was_fencing_off
from ha_report.incidents.account.fault import is_spontaneous
from ha_report.incidents.account.model import LinkRole
from ha_report.incidents.account.responses import run_after
from ha_report.incidents.client_services import service_of
from ha_report.incidents.model import Incident, ServiceOutage, facts_of_outages, last_end_us, of_kind
from ha_report.incidents.trouble_pieces import onset_us


class TroubleRoles:
    """Gives each trouble of one incident its role.  It uses indexes, as there may be thousands of troubles and outages."""

    def __init__(self, data: ClusterData, incident: Incident) -> None:
        self._data = data
        self._devices = fence_devices(data)
        self._troubles = TimeIndex(incident.troubles, lambda fact: (order_of(fact), order_of(fact)))
        down = [fact for fact in facts_of_outages(incident.outages) if fact.kind is not FactKind.UNSEEN]
        self._down = TimeIndex(down, lambda fact: (order_of(fact), fact.span[1]))
        self._last_outages: dict[str | None, ServiceOutage] = {}  # by service; under None, the last of all
        for outage in sorted(incident.outages, key=last_end_us):
            self._last_outages[outage.service] = outage
            self._last_outages[None] = outage
        self._first_failures = {fact.resource: fact for fact in reversed(incident.troubles)}
        results = of_kind(incident.troubles, *FENCING_RESULTS)
        self._fencing_settled_us = max((fact.span[1] for fact in results), default=None)

    def of(self, trouble: Fact) -> LinkRole:
        """Return the role of `trouble`, which came after the incident's first fault.  The first rule that fits decides.

        1. A failed fencing is an obstacle.
        2. A node that learns of its own fencing, a double run, or a fence device that is no longer needed is aftermath.
        3. A node that falls silent when it is due to be fenced is a response.
        4. A failed stop on a node that was about to be fenced is aftermath.
        5. A failed monitor, a loss of contact or a late failed stop is a new fault, unless a service was already down.
        6. A trouble before the end of the outage is an obstacle, unless it only hit a spare copy.  So is a failed
           action that a service was waiting for.
        7. What is left is aftermath, except a failed stop that is the resource's first trouble, which is a fault.
        """
        if trouble.kind is FactKind.FENCING_FAILED:
            return LinkRole.OBSTACLE
        if trouble.kind in (FactKind.FENCING_NOTIFIED, FactKind.RAN_TWICE) or self._is_of_idle_device(trouble):
            return LinkRole.AFTERMATH
        if self._is_reset(trouble):
            return LinkRole.RESPONSE
        if trouble.operation is Operation.STOP and self._awaited_fencing(trouble):
            return LinkRole.AFTERMATH
        # A stop that fails long after the last trouble belongs to some later move, and not to this recovery.
        is_late_stop = trouble.operation is Operation.STOP and self._follows_calm(trouble)
        is_new = is_spontaneous(trouble) or is_late_stop
        if is_new and not self._is_amid_outage(trouble):
            return LinkRole.FAULT
        service = service_of(self._data, trouble.resource) if trouble.resource else None
        outage = self._last_outages.get(service.name if service else None)
        if outage and order_of(trouble) <= last_end_us(outage):
            return LinkRole.AFTERMATH if _is_of_spare_copy(self._data, trouble, outage) else LinkRole.OBSTACLE
        if service and _was_awaited(self._data, trouble):
            return LinkRole.OBSTACLE
        is_first = self._first_failures.get(trouble.resource) is trouble
        return LinkRole.FAULT if trouble.operation is Operation.STOP and is_first else LinkRole.AFTERMATH

    def _is_reset(self, trouble: Fact) -> bool:
        """Say whether `trouble` is only the cluster resetting a node, rather than a crash or a network fault.

        That is assumed if the node fell silent within SETTLED of a failed stop there that calls for fencing.  The files
        may lack the fencing itself, and then show only that the node or its link was lost.
        """
        nodes = silent_nodes(trouble)
        if not nodes or trouble.time_us is None:
            return False
        before = self._troubles.overlapping(onset_us(trouble.begin) - SETTLED, trouble.time_us)
        return any(fact.node in nodes and _calls_for_fencing(self._data, fact) for fact in before)

    def _awaited_fencing(self, trouble: Fact) -> bool:
        """Say whether the node of `trouble` was cut off and about to be fenced, so that nothing waited for the node."""
        time_us = order_of(trouble)
        for absence in facts_during(self._data, (time_us, time_us), FactKind.ABSENT):
            was_cut_off = absence.node == trouble.node and absence.onset is Onset.CUT_OFF
            if was_cut_off and facts_following(self._data, absence, FactKind.FENCED):
                return True
        return False

    def _is_of_idle_device(self, trouble: Fact) -> bool:
        """Say whether `trouble` is the failure of a fence device after the incident's last fencing was settled."""
        is_settled = self._fencing_settled_us is not None and self._fencing_settled_us < order_of(trouble)
        return is_settled and trouble.resource in self._devices

    def _follows_calm(self, trouble: Fact) -> bool:
        """Say whether the incident has no other trouble in the SETTLED time before `trouble`."""
        return self._troubles.overlapping(order_of(trouble) - SETTLED, order_of(trouble)) == [trouble]

    def _is_amid_outage(self, trouble: Fact) -> bool:
        """Say whether a service was already known to be down when `trouble` began.

        A failed monitor's own outage does not count.  That outage can begin before the failure, if systemd logged the
        exit of the process which the monitor later found missing.
        """
        down = self._down.overlapping(order_of(trouble), order_of(trouble))
        if trouble.operation is Operation.MONITOR:
            down = [fact for fact in down if fact.follows != trouble.id]
        return any(order_of(fact) < trouble.span[0] for fact in down)


def silent_nodes(trouble: Fact) -> tuple[str | None, ...]:
    """Return the nodes that may have stopped answering in `trouble`, and so may have been reset by a fencing.

    These are all ends of a broken link, or the node that was lost without a shutdown.  Other troubles have none.
    """
    if trouble.kind is FactKind.LINK_DOWN:
        return trouble.node, *trouble.others
    return (trouble.node,) if trouble.onset in (Onset.ABRUPT, Onset.LOST) else ()


def _calls_for_fencing(data: ClusterData, trouble: Fact) -> bool:
    """Say whether a trouble is a failed stop that the cluster is configured to answer with a fencing."""
    if trouble.operation is not Operation.STOP or trouble.resource is None:
        return False
    if was_fencing_off(data, trouble.time_us):
        return False
    resource = resource_at(data, trouble.resource, trouble.time_us)
    if resource is None:
        return True
    for operation in resource.operations:
        is_fenced = operation.on_fail in (None, "fence")
        if operation.name == "stop" and not is_fenced:
            return False
    return True


def _was_awaited(data: ClusterData, failure: Fact) -> bool:
    """Say whether a service was waiting for the operation that failed in `failure`.

    - A demotion was awaited, because the next promotion cannot begin before it ends.
    - A start was awaited unless the resource was running on another node, and a promotion unless it was promoted there.
    - No other operation counts.
    """
    if failure.operation not in (Operation.START, Operation.PROMOTE):
        return failure.operation is Operation.DEMOTE
    kind = FactKind.RAN if failure.operation is Operation.START else FactKind.PROMOTED
    runs = facts_during(data, (order_of(failure), order_of(failure)), kind)
    return not any(run.resource == failure.resource and run.node != failure.node for run in runs)


def _is_of_spare_copy(data: ClusterData, trouble: Fact, outage: ServiceOutage) -> bool:
    """Say whether an instance failed to start while the one on another node was being promoted."""
    if trouble.operation is not Operation.START:
        return False
    for unpromoted in of_kind(outage.facts, FactKind.NOT_PROMOTED):
        if unpromoted.resource != trouble.resource:
            continue
        promotion = run_after(data, unpromoted)
        if promotion and promotion.node != trouble.node:
            return True
    return False

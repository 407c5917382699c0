"""Builds the extra lines of the first screen: what still runs, and which redundancy is lost."""

from collections.abc import Iterator, Sequence
from operator import attrgetter

from ha_report.answer.hana_takeover import takeover_lines
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import (
    is_user_service,
    multi_node_resources,
    stack_facts,
    states_of,
)
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import PROMOTED, base_name
from ha_report.cluster.model.service_state import ServiceState
from ha_report.cluster.nodes.drbd_status import drbd_connections
from ha_report.cluster.service_names import has_hana
from ha_report.common.translation import Phrase
from ha_report.copies.copy_sentences import gap_clause
from ha_report.copies.drbd_health import diskless_nodes
from ha_report.copies.gaps import lasting_gaps
from ha_report.copies.takeover import competes_after_loss
from ha_report.facts.model import FactKind
from ha_report.incidents.client_services import service_name
from ha_report.incidents.end_record import end_record
from ha_report.incidents.model import Incident
from ha_report.incidents.present_state import present_state
from ha_report.incidents.service_records import ServiceRecord, service_records
from ha_report.incidents.undated_outputs import are_of_unknown_age
from reports.summary.answer_data import StateLine
from reports.text.formatting import list_text

FENCING_AT_RISK = Phrase("Fencing may not work")
QUORUM_AT_RISK = Phrase("Quorum at risk")
NO_REPLICA = Phrase("No replica to take over")


def remaining_risk_lines(
    data: ClusterData, state: ServiceState, headline_incident: Incident | None
) -> tuple[StateLine, ...]:
    """Return lines on which services still run despite the trouble, and which further failure would be fatal."""
    if not state.has_status or state.members.is_split:
        return ()
    lines = [*_still_running_lines(data, state, headline_incident), *_fencing_risk_lines(data, state)]
    replica_lines = list(_replica_risk_lines(data))
    lines += replica_lines or _drbd_risk_lines(data, state)
    lines += _quorum_risk_lines(data)
    return tuple(lines)


def spare_node_lines(data: ClusterData, state: ServiceState, of_answer: Sequence[ServiceRecord]) -> Iterator[StateLine]:
    """Yield the line on all services that have no node left to fail over to, if one of those `of_answer` is among them.

    There is none without a status, for a cluster that is split, or while
    a pasted session is starting nodes or ends with an interruption.
    """
    end = end_record(data)
    if end.starting_nodes or end.is_interrupted:
        return
    if state.members.is_split or not state.has_status:
        return
    if not any(own.last_node for own in of_answer):
        return
    label = Phrase("No node left to fail over to")
    last_nodes = {own.service.name: own.last_node for own in service_records(data) if own.last_node}
    names, nodes = list_text(list(last_nodes)), list_text(sorted(set(last_nodes.values())))
    text = Phrase("{names}, running on {nodes}", names=names, nodes=nodes)
    clause = Phrase.counted(
        "{names} on {nodes} has no node left to fail over to",
        "{names} on {nodes} have no node left to fail over to",
        len(last_nodes),
        names=names,
        nodes=nodes,
    )
    yield StateLine("doubtful", label, text, clause=clause)


def resources_without_replica(data: ClusterData) -> list[str]:
    """Return the promoted resources that have no instance to take over."""
    return [name for name in _promoted_resources(data) if _lacks_replica(data, name)]


def _promoted_resources(data: ClusterData) -> list[str]:
    return sorted({base_name(row.id) for row in data.resources if row.role in PROMOTED and not row.failed})


def _still_running_lines(
    data: ClusterData, state: ServiceState, headline_incident: Incident | None
) -> Iterator[StateLine]:
    """Yield the line "Still running", which tells the reader which services the trouble has spared.

    There is no line if nothing is wrong, or if the status cannot be trusted to show what runs. The services that were
    down in `headline_incident` are not listed, even if they run again.
    """
    # Pacemaker's "Started" proves little if DRBD blocks the I/O below it, or if no monitors run.
    is_status_unreliable = (
        state.drbd_blocked or state.ailing or any(outage.trouble == "not monitored" for outage in state.outages)
    )
    if is_status_unreliable or end_record(data).is_interrupted:
        return
    # A resource that the status does not name may be a member of any group.
    if state.hidden_may_run or not state.has_trouble:
        return
    were_down = headline_incident.downtimes if headline_incident else {}
    if were_down and not state.outages:  # all run again, so a list of some would mislead
        return
    affected = {service_name(data, outage.name) for outage in state.outages}
    affected.update(were_down)
    unaffected = _unaffected_services(data, state, affected)
    if unaffected:
        yield StateLine("good", Phrase("Still running"), list_text(unaffected))


def _unaffected_services(data: ClusterData, state: ServiceState, with_outage: set[str]) -> list[str]:
    """Return the names of the running services that are not in `with_outage`.

    Left out are resources that are impaired or flapping, services that have lost their promoted instance, and clones
    without a promoted instance, which mostly just support other services. If a service has a stopped member, its
    running members are named instead of the service.
    """
    if not end_record(data).has_witness:
        return []
    present = present_state(data)
    affected = set(with_outage)
    with_primary = set()
    for name in _promoted_resources(data):
        if present.promoted_nodes(name):
            with_primary.add(name)
        else:  # a status still shows the role that a lost node had
            affected.add(service_name(data, name))
    left_out = present.impaired | (multi_node_resources(data) - with_primary)
    left_out |= {service.name for service in state.flapping}
    partly_stopped = {service_name(data, name) for name in present.stopped}
    services = []
    for name in dict.fromkeys(base_name(row.id) for row in data.resources):
        if name in left_out or not is_user_service(data, name):
            continue
        if not present.location(name).running:
            continue
        service = service_name(data, name)
        if service not in affected:
            services.append(name if service in partly_stopped else service)
    return list(dict.fromkeys(services))


def _fencing_risk_lines(data: ClusterData, state: ServiceState) -> Iterator[StateLine]:
    """Yield a line if the fencing of a node that is down has failed, or else if no fence device is running."""
    down = {node.name for node in state.members.down}
    failed = []
    if down:
        failed = [fact for fact in present_state(data).facts(FactKind.FENCING_FAILED) if fact.node in down]
    if failed:
        nodes = list_text(sorted(down & {fact.node for fact in failed}))
        yield StateLine("doubtful", Phrase("Cannot fence"), nodes, tuple(fact.id for fact in failed))
    elif state.is_fencing_down:
        yield StateLine("doubtful", FENCING_AT_RISK, Phrase("no fence device is running"))


def _replica_risk_lines(data: ClusterData) -> Iterator[StateLine]:
    """Yield the lines on replicas that are missing or do not follow their primary.

    A "gap" is a time in which a running replica does not follow; only those that still last are listed.
    """
    names = resources_without_replica(data)
    gaps = lasting_gaps(data)
    if has_hana(data):
        hana_lines = takeover_lines(data, names)  # by resource; they replace the general lines below
        yield from hana_lines.values()
        names = [name for name in names if name not in hana_lines]
        gaps = [gap for gap in gaps if gap.resource not in hana_lines]
    for gap in gaps:
        if gap.resource in names:  # it is named under NO_REPLICA, below
            continue
        if are_of_unknown_age(data, gap.copy.sources):
            text = Phrase("{state}, by an output of unknown age", state=gap_clause(data, gap))
            yield StateLine("doubtful", Phrase("Replication"), text)
            continue
        lacks_spare = not gap.spares and gap.copy.counts_as_broken
        label = Phrase("Without a spare") if lacks_spare else Phrase("Replication")
        yield StateLine("doubtful", label, gap_clause(data, gap))
    if names:
        yield StateLine("doubtful", NO_REPLICA, list_text(names))


def _drbd_risk_lines(data: ClusterData, state: ServiceState) -> Iterator[StateLine]:
    """Yield the lines on degraded DRBD devices, with "may be" if the only evidence is an output of unknown age."""
    rows = grouped((row for _, row in drbd_connections(data)), attrgetter("device"))
    undated = [
        device
        for device in state.drbd_degraded
        if are_of_unknown_age(data, [row.source for row in rows.get(device, ())])
    ]
    if current := [device for device in state.drbd_degraded if device not in undated]:
        yield StateLine("doubtful", Phrase("DRBD is degraded"), list_text(current))
    if undated:
        text = Phrase("{state}, by an output of unknown age", state=list_text(undated))
        yield StateLine("doubtful", Phrase("DRBD may be degraded"), text)


def _lacks_replica(data: ClusterData, name: str) -> bool:
    """Return whether only the promoted instance is fit to serve."""
    instances = states_of(data, name)
    if len(instances) <= 1:
        return False
    fit_count = 0
    for row in instances:
        if row.failed or not row.runs:
            continue
        if row.role in PROMOTED or _can_take_over(data, name, row.node):
            fit_count += 1
    return fit_count == 1


def _can_take_over(data: ClusterData, name: str, node: str | None) -> bool:
    """Say whether the instance of the resource `name` on `node` could be promoted if the primary were lost.

    It could not if it is diskless, or has a negative promotion score that would stay so after that loss. An instance on
    an unknown node is assumed to be able.
    """
    if node is None:
        return True
    if node in diskless_nodes(data, name):
        return False
    has_negative_score = data.attributes.get(node, {}).get(f"master-{name}", "").startswith("-")
    return not has_negative_score or competes_after_loss(data, name, node)


def _quorum_risk_lines(data: ClusterData) -> Iterator[StateLine]:
    """Yield a warning if votes are missing and the loss of one more would cost quorum."""
    quorate = [stack for stack in stack_facts(data) if stack.quorate and stack.total_votes]
    if not quorate:
        return
    votes, expected = quorate[-1].total_votes, quorate[-1].expected_votes or 0
    bare_majority = expected // 2 + 1
    if votes == bare_majority and bare_majority < expected:
        text = Phrase("{votes} of {expected} votes, none to spare", votes=str(votes), expected=str(expected))
        yield StateLine("doubtful", QUORUM_AT_RISK, text)

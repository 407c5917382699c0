"""Words the state that `status` prints before it has any log.  A CIB does not show since when anything is down."""

from collections.abc import Iterator

from ha_report.answer.deadline_lines import deadline_lines
from ha_report.answer.overall_lines import IN_DOUBT, UNKNOWN_STATE, nodes_text, nothing_down_text
from ha_report.answer.service_checks import ailing_lines, unmanaged_service_names
from ha_report.answer.trouble_lines import LABELS, absent_nodes_by_label
from ha_report.cluster.model.service_state import ServiceState
from ha_report.commands.status_queries import LiveState
from ha_report.common.translation import Phrase
from ha_report.evidence.unnoticed.all_faults import ailing_instances
from ha_report.history.recent_failures import services_in_doubt
from ha_report.incidents.present_outage_names import named_outages
from ha_report.incidents.service_state import undated_service_state
from ha_report.masking.mask import Mask
from reports.summary.answer_data import StateLine
from reports.summary.summary_data import is_state_unknown
from reports.text.formatting import list_text

_NOT_MANAGED = Phrase("Not managed")


def state_line(live: LiveState) -> str:
    """Return what is down, and whose view that is unless it is the cluster's."""
    words = {"node": live.node, "state": Phrase.joined((part.full_text for part in state_parts(live)), "; ")}
    line: str
    if live.data.cluster.dc is None:
        line = Phrase("Only the view of {node}, which has no DC: {state}", **words)
    elif live.is_own_view:
        line = Phrase("Only the view of {node}, which has no quorum: {state}", **words)
    elif live.is_from_peer:
        line = Phrase("From {node}, which has quorum: {state}", **words)
    else:
        line = words["state"]
    return Mask(live.data)(line)


def deadline_parts(live: LiveState) -> tuple[StateLine, ...]:
    """Return the deadlines of the operations that are pending in `live`, which cannot wait for the logs."""
    return tuple(deadline_lines(live.data, live.time_us))


def state_parts(live: LiveState) -> tuple[StateLine, ...]:
    """Return the statements that the line consists of."""
    state = undated_service_state(live.data)._replace(
        in_doubt=services_in_doubt(live.data, live.time_us), ailing=ailing_instances(live.data)
    )
    return *ailing_lines(live.data, state), *_parts(live, state)


def maintenance_note(live: LiveState) -> str | None:
    """Return what stands for the first line if maintenance is all that `live` shows: the nodes may find an outage."""
    troubles = [part for part in state_parts(live) if part.kind in ("bad", "doubtful")]
    labels = {part.label for part in troubles}
    if live.is_own_view or not labels or not labels <= {LABELS["not monitored"], _NOT_MANAGED}:
        return None
    names = list_text([*part.names for part in troubles])
    return Mask(live.data)(Phrase("The cluster is not managing {names}, so the nodes are asked.", names=names))


def has_changed(first: LiveState, later: LiveState) -> bool:
    """Say whether other services or nodes are in trouble than before, or a service has failed again."""
    now_us = later.time_us
    return _troubles_of(first, now_us) != _troubles_of(later, now_us)


def _troubles_of(live: LiveState, now_us: int) -> tuple[object, ...]:
    """Return what `has_changed` compares.  `now_us` decides which failures are recent."""
    parts = list(_parts(live, undated_service_state(live.data)))
    return live.is_own_view, parts, services_in_doubt(live.data, now_us)


def _parts(live: LiveState, state: ServiceState) -> Iterator[StateLine]:
    if is_state_unknown(state):
        yield StateLine("doubtful", UNKNOWN_STATE, None)
        return
    services = [(label, list(named_outages(live.data, state.outages, trouble))) for trouble, label in LABELS.items()]
    services += [
        (Phrase("Degraded"), [clone.name for clone in state.degraded]),
        (IN_DOUBT, [service.name for service in state.in_doubt]),
    ]
    if not state.outages:
        services.append((_NOT_MANAGED, unmanaged_service_names(live.data)))
    if not (state.ailing or any(names for _, names in services)):
        yield StateLine("good", nothing_down_text(state, is_sure=False), None)
    for label, names in (*services, *_nodes_in_trouble(live, state)):
        if names:
            yield StateLine("bad", label, list_text(names), names=tuple(names))
    yield StateLine("plain", None, nodes_text(state))


def _nodes_in_trouble(live: LiveState, state: ServiceState) -> list[tuple[str, list[str]]]:
    to_be_fenced = [node.name for node in live.data.nodes if node.is_unclean and not node.is_offline]
    absent = [node for node in state.members.down if node.name not in to_be_fenced]
    return [(Phrase("Node to be fenced"), to_be_fenced), *absent_nodes_by_label(absent)]

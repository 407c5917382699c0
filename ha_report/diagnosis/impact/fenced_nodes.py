"""Says whether a node was fenced after it was lost or an operation failed there, and where its resources went."""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from ha_report.incident.configuration_lookups import parents_of, properties_of
from ha_report.incident.event_lookups import events_of, quotes
from ha_report.incident.finding import Aspect, Part
from ha_report.incident.history.boot_ends import boot_after
from ha_report.incident.history.last_state import is_node_up
from ha_report.incident.history.present import may_still_run
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.model import Event, base_name
from ha_report.incident.nodes.fence_devices import fencing_is_off
from ha_report.incident.nodes.fencing import Fencing, fencings
from ha_report.incident.nodes.lost_nodes import Departure
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failures import later
from ha_report.incident.operations.fenced_for_failure import decision_to_fence
from ha_report.incident.phrases import clock, listed, some
from ha_report.translation import Phrase

# Rules say for these what the cluster did next, also where no line of the scheduler gives the reason.
HAVE_OUTCOME = ("stop", "demote")


def how_it_was_fenced(incident: Incident, departure: Departure, fence: Fencing | None) -> Iterator[str]:
    """Yield whether the node was fenced; if not, it may only be cut off, and then it still runs its resources."""
    if fence is not None and fence.done:
        yield Phrase("{by} fenced it at {time}.", by=fence.fenced_by or Phrase("The cluster"), time=clock(fence.end_us))
        return
    if fence is not None:
        yield Phrase("The attempt to fence it failed at {time}.", time=clock(fence.end_us))
    elif fencing_is_off(incident):
        yield Phrase(
            "Fencing is off, so nothing confirmed that it was down before its resources were started elsewhere."
        )
    elif departure.kind == "lost" and departure.back_us is None:
        yield (
            Phrase("Fencing is on, but these files do not show that it was fenced.")
            if properties_of(incident)
            else Phrase("These files do not show whether it was fenced.")
        )
    is_accounted_for = departure.back_us or boot_after(incident, departure) or is_node_up(incident, departure.node)
    if departure.kind == "lost" and not is_accounted_for:
        yield Phrase("If it is only cut off, it may still be running its resources.")


class ClusterResponse(NamedTuple):
    """The cluster's reaction to a failure."""

    sentence: str
    sources: tuple[Event, ...] = ()


def fenced_for(incident: Incident, failure: Failure) -> ClusterResponse | None:
    """Return that the node was fenced because of a failure, or is to be; None if nothing shows it."""
    decision = decision_to_fence(incident, failure)
    if decision is None and failure.operation not in HAVE_OUTCOME:
        return None
    since = failure.time_us if decision is None else decision.time_us
    results = (event for event in later(events_of(incident, "fencing-result"), since) if event.node == failure.node)
    done = next((event for event in results if event.status in ("OK", "Succeeded") or event.value == ""), None)
    if done is not None:
        ends = (
            each.end_us for each in fencings(incident) if done in each.results and each.end_us < (done.time_us or 0)
        )
        return ClusterResponse(
            Phrase(
                "{node} was fenced because of this at {time}, so that the resource could start on another node.",
                node=failure.node,
                time=clock(next(ends, done.time_us)),
            ),
            (*([decision] if decision else []), done),
        )
    requests = later(events_of(incident, "fencing-requested"), since)
    request = decision or next((event for event in requests if event.node == failure.node), None)
    if request is None:
        return None
    return ClusterResponse(
        Phrase(
            "Because of this failure, the cluster asked for {node} to be fenced at {time}.",
            node=failure.node,
            time=clock(request.time_us),
        )
        if request.time_us is not None
        else Phrase("Because of this failure, the cluster asked for {node} to be fenced.", node=failure.node),
        (request,),
    )


def and_fenced(fencings: Iterable[Fencing]) -> str:
    """Return the end of a title that names the fenced nodes; nothing if there are none."""
    nodes = list(dict.fromkeys(fencing.node for fencing in fencings))
    end = Phrase.counted(", and {nodes} was fenced", ", and {nodes} were fenced", len(nodes), nodes=listed(nodes))
    return end if nodes else ""


def was_fenced(incident: Incident, fencing: Fencing) -> Part:
    """Return that a node was fenced, with the line of the result."""
    sentence = Phrase("{node} was fenced at {time}.", node=fencing.node, time=clock(fencing.end_us))
    return Part(Aspect.IMPACT, sentence, quotes(incident, fencing.results[:1]))


def until_fenced(node: str, waiting: Sequence[str]) -> Part:
    """Return that the resources of a node, `waiting` if they are known, are not recovered before it is fenced."""
    if waiting:
        sentence = Phrase(
            "{resources} cannot be recovered until {name} is fenced or comes back.", resources=some(waiting), name=node
        )
    else:
        sentence = Phrase("Its resources are not started elsewhere until {name} is fenced or comes back.", name=node)
    return Part(Aspect.IMPACT, sentence)


def blocked_or_fenced(incident: Incident, failure: Failure) -> tuple[Part, ...]:
    """Return the cluster's reaction to a failed stop, if it is known."""
    if (fenced := fenced_for(incident, failure)) is not None:
        return (Part(Aspect.IMPACT, fenced.sentence, quotes(incident, fenced.sources)),)
    sentence = Phrase(
        "{resource} is blocked on {node}, because the cluster does not know whether it is still running. The"
        " cluster neither stops it nor starts it elsewhere. Resources that depend on it have to wait.",
        resource=failure.resource,
        node=failure.node or Phrase("its node"),
    )
    return (
        (Part(Aspect.IMPACT, sentence),) if may_still_run(incident, failure) and _is_blocked(incident, failure) else ()
    )


def _is_blocked(incident: Incident, failure: Failure) -> bool:
    names = {failure.resource, *(parent.id for parent in parents_of(incident, failure.resource))}
    is_shown = not _shown_as_blocked(incident).isdisjoint(names)
    return is_shown or (failure.has_result and fencing_is_off(incident))


@per_incident
def _shown_as_blocked(incident: Incident) -> set[str]:
    blocked = (state for state in incident.resources if state.blocked or (state.failed and state.managed is False))
    return {base_name(state.id) for state in blocked}

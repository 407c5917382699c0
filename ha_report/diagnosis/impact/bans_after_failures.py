"""The bans that follow from failures, and the starts that show a ban to be over."""

from collections.abc import Collection
from dataclasses import dataclass, field

from ha_report.diagnosis.impact.shown_reasons import fail_counts_of
from ha_report.incident.configuration_lookups import failure_timeout_of, parents_of
from ha_report.incident.event_lookups import first_about
from ha_report.incident.history.model import Period
from ha_report.incident.history.present import is_forgotten
from ha_report.incident.history.stays import next_start
from ha_report.incident.incident import Incident
from ha_report.incident.model import Event, OcfRc, Source
from ha_report.incident.operations.failure import Failure
from ha_report.incident.phrases import clock, listed
from ha_report.times import microseconds
from ha_report.translation import Phrase

_INFINITY = {"INFINITY", "+INFINITY", "1000000"}


@dataclass
class Aftermath:
    """The consequences of a failure as sentences, with the lines that prove them."""

    sentences: list[str] = field(default_factory=list)
    sources: list[Source | Event | None] = field(default_factory=list)
    fenced: list[str] = field(default_factory=list)  # nodes that had to be fenced for it
    remedy: list[str] = field(default_factory=list)  # brings the resource back, though its cause remains
    also_on: Collection[str] = ()  # the nodes on which the same cause waits


def add_bans(incident: Incident, failures: list[Failure], aftermath: Aftermath) -> None:
    """Add from which nodes the resource is banned."""
    names = {failures[0].resource, *(parent.id for parent in parents_of(incident, failures[0].resource))}
    fatal = first_about(incident, names, ("restart-prevented",), failures[0].time_us, "anywhere")
    if fatal is not None or any(failure.rc == OcfRc.NOT_CONFIGURED for failure in failures):
        aftermath.sentences.append(Phrase("The cluster treats this error as fatal, and tries no other node."))
        aftermath.sources.append(fatal)
        return
    _add_bans_from_nodes(incident, failures, names, aftermath)


def _add_bans_from_nodes(incident: Incident, failures: list[Failure], names: set[str], aftermath: Aftermath) -> None:
    """Add the bans, and whether they still apply: a later start on the node shows that failure-timeout ended the ban."""
    nodes = [
        failure.node
        for failure in failures
        if failure.node and _was_banned(incident, names, failure.node, failures[0].time_us, aftermath)
    ]
    restarts = {
        node: restart
        for node in nodes
        if not _is_banned(incident, names, node) and (restart := _restart(incident, failures, node)) is not None
    }
    recorded = {failure.node for failure in failures if not is_forgotten(incident, failure)}
    banned = [
        node for node in nodes if node not in restarts and (node in recorded or _is_banned(incident, names, node))
    ]
    if lifted := [node for node in nodes if node not in (*restarts, *banned)]:
        aftermath.sentences.append(Phrase("It was banned from {nodes}, but no longer is.", nodes=listed(lifted)))
    expiry = failure_timeout_of(incident, failures[0].resource)
    if banned:
        aftermath.sentences.append(
            Phrase(
                "{resource} is banned from {nodes} until a clean-up{expiry}.",
                resource=failures[0].resource,
                nodes=listed(banned),
                expiry=Phrase(", or until failure-timeout ({time}) has passed", time=expiry) if expiry else "",
            )
        )
    limits = {
        count.ban_threshold
        for name in names
        for node in banned
        for count in fail_counts_of(incident).get((name, node), ())
        if count.value not in _INFINITY
    }
    if len(limits) == 1 and (limit := limits.pop()):
        aftermath.sentences.append(Phrase("Its failures there have reached migration-threshold={limit}.", limit=limit))
    often = [
        node for node in restarts if expiry and any(failure.node == node and failure.count > 1 for failure in failures)
    ]
    if often:
        aftermath.sentences.append(
            Phrase(
                "After each failure it was banned from {nodes} until failure-timeout ({time}) had passed, and then tried again.",
                nodes=listed(often),
                time=expiry,
            )
        )
    for node, restart in restarts.items():
        if node not in often:
            aftermath.sentences.append(
                Phrase("It was banned from {node} until {time}.", node=node, time=clock(restart.begin_us))
            )
        aftermath.sources.append(restart.source)


def _was_banned(incident: Incident, names: set[str], node: str, since: int | None, aftermath: Aftermath) -> bool:
    """Say whether the resource was banned from `node`, and add the line that proves it."""
    line = first_about(incident, names, ("banned-by-failures", "restart-prevented"), since, node)
    if line is not None:
        aftermath.sources.append(line)
        return True
    return _is_banned(incident, names, node)


def _is_banned(incident: Incident, names: set[str], node: str) -> bool:
    """Say whether the last snapshot has an infinite fail count of the resource on `node`."""
    return any(count.value in _INFINITY for name in names for count in fail_counts_of(incident).get((name, node), ()))


def _restart(incident: Incident, failures: list[Failure], node: str) -> Period | None:
    """Return the first successful start on `node` after the last of the failures there."""
    ends = [failure.operations[-1].time for failure in failures if failure.node == node]
    last = max((microseconds(end) for end in ends if end is not None), default=None)
    return None if last is None else next_start(incident, failures[0].resource, node, last)

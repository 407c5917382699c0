"""Describes what followed a failure: bans, where the resource runs now, and which resources stopped with it.

The sentences are added to the cause of the finding, and the lines that prove them to its evidence.
"""

from collections.abc import Collection, Iterator, Mapping
from typing import NamedTuple

from ha_report.diagnosis.impact.fenced_nodes import HAVE_OUTCOME, ClusterResponse, fenced_for
from ha_report.diagnosis.impact.scheduler_reasons import fail_counts_of, obstacles, why_no_failover
from ha_report.diagnosis.impact.spare_nodes import end_of_ban, end_of_standby, without_spare
from ha_report.incident.configuration_lookups import (
    configurations,
    failure_timeout_of,
    parents_of,
    properties_of,
    resource_of,
    serves,
    states_of,
)
from ha_report.incident.event_lookups import first_about
from ha_report.incident.history.downtime import is_history
from ha_report.incident.history.intentions import REMOVED
from ha_report.incident.history.last_state import is_down_now, is_left_alone, stopped_everywhere, whereabouts
from ha_report.incident.history.model import Period
from ha_report.incident.history.periods import history_of
from ha_report.incident.history.present import is_forgotten
from ha_report.incident.history.stays import next_start, stays_of
from ha_report.incident.history.waiting import waiting_for
from ha_report.incident.incident import Incident
from ha_report.incident.model import PROMOTED, UNPROMOTED, Event, FailCount, OcfRc, Source
from ha_report.incident.nodes.fencing import fencings
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.old_records import may_all_be_recovered
from ha_report.incident.phrases import clock, listed, some
from ha_report.times import SECOND, microseconds
from ha_report.translation import Phrase

_INFINITY = {"INFINITY", "+INFINITY", "1000000"}
_LEAVES_RUNNING = ("stop", "migrate_to", "migrate_from", "monitor")
_Told = Iterator[str | Source | Event | None]  # sentences, each followed by the lines that prove it


class Aftermath(NamedTuple):
    """The consequences of a failure as sentences, with the lines that prove them."""

    sentences: list[str]
    sources: list[Source | Event | None]
    fenced: list[str]  # nodes that had to be fenced for it
    remedy: tuple[str, ...]  # brings the resource back, though its cause remains


def aftermath_of(incident: Incident, failures: list[Failure], also_on: Collection[str] = ()) -> Aftermath:
    """Return the consequences of `failures`, which have the same resource and cause; it also waits on the nodes `also_on`."""
    first, fenced = failures[0], _fenced(incident, failures)
    told = [*_repeats(failures)]
    for outcome in fenced.values():
        told += [outcome.sentence, *outcome.sources]
    ended = [*_end(incident, failures)]
    told += ended or [*_bans(incident, failures), *_present(incident, failures, fenced)]
    sources = [each for each in told if not isinstance(each, str)]
    remedy = () if ended else _workaround(incident, first, also_on)
    return Aftermath([each for each in told if isinstance(each, str)], sources, [*fenced], remedy)


def _repeats(failures: list[Failure]) -> _Told:
    """Yield how often it failed, if a node saw it repeat; repeats within a second need no mention."""
    times = [microseconds(each.time) for failure in failures for each in failure.operations if each.time]
    begins, ends = clock(min(times, default=None)), clock(max(times, default=None))
    if any(failure.count > 1 for failure in failures) and (not times or begins != ends):
        yield Phrase(
            "It failed {count} times on {node}{until}.",
            count=sum(failure.count for failure in failures),
            node=listed(dict.fromkeys(failure.node or Phrase("its node") for failure in failures)),
            until=Phrase(", from {time} to {end}", time=begins, end=ends) if times else "",
        )


def _fenced(incident: Incident, failures: list[Failure]) -> dict[str, ClusterResponse]:
    """Return the nodes that were fenced for it, as with on-fail=fence."""
    found: dict[str, ClusterResponse] = {}
    for failure in failures:
        if failure.node and failure.operation not in HAVE_OUTCOME and (outcome := fenced_for(incident, failure)):
            found.setdefault(failure.node, outcome)
    return found


def _end(incident: Incident, failures: list[Failure]) -> _Told:
    """Yield that the resource was deleted or ran again, if the failure is not why it is stopped now."""
    name, last = failures[0].resource, failures[-1].operations[-1].time
    if last is None or not is_history(incident, name, microseconds(last)):
        return
    if history_of(incident).unwanted_now(name) == REMOVED:
        yield Phrase("{resource} has since been deleted from the configuration.", resource=name)
    else:
        stay = next(stay for stay in stays_of(incident, name) if stay.begin_us > microseconds(last))
        words = {"resource": name, "node": stay.node, "time": clock(stay.begin_us)}
        yield from (Phrase("{resource} was running again on {node} at {time}.", **words), stay.source)


def _bans(incident: Incident, failures: list[Failure]) -> _Told:
    """Yield from which nodes the resource was banned."""
    first = failures[0]
    names = {first.resource, *(parent.id for parent in parents_of(incident, first.resource))}
    fatal = first_about(incident, names, ("restart-prevented",), first.time_us, "anywhere")
    if fatal is not None or any(failure.rc == OcfRc.NOT_CONFIGURED for failure in failures):
        yield from (Phrase("The cluster treats this error as fatal, and tries no other node."), fatal)
        return
    counts = {
        node: [count for name in names for count in fail_counts_of(incident).get((name, node), ())]
        for node in filter(None, (failure.node for failure in failures))
    }
    lines = {
        node: first_about(incident, names, ("banned-by-failures", "restart-prevented"), first.time_us, node)
        for node in counts
    }
    yield from lines.values()
    yield from _ends_of_bans(
        incident, failures, {node: own for node, own in counts.items() if lines[node] or _is_infinite(own)}
    )


def _ends_of_bans(incident: Incident, failures: list[Failure], counts: Mapping[str, list[FailCount]]) -> _Told:
    """Yield whether the bans from the nodes of `counts` still apply: a later start shows that failure-timeout ended one."""
    name, expiry = failures[0].resource, failure_timeout_of(incident, failures[0].resource)
    finite = [node for node, own in counts.items() if not _is_infinite(own)]
    restarts = {node: restart for node in finite if (restart := _restart(incident, failures, node))}
    recorded = {failure.node for failure in failures if not is_forgotten(incident, failure)}
    if lifted := [node for node in finite if node not in (*restarts, *recorded)]:
        yield Phrase("Its ban from {nodes} has since been lifted.", nodes=listed(lifted))
    if banned := [node for node in counts if node not in (*restarts, *lifted)]:
        until = Phrase(", or until failure-timeout ({time}) has passed", time=expiry) if expiry else ""
        yield Phrase(
            "{resource} is banned from {nodes} until a clean-up{expiry}.",
            resource=name,
            nodes=listed(banned),
            expiry=until,
        )
    limits = {count.ban_threshold for node in banned for count in counts[node] if count.value not in _INFINITY}
    if len(limits) == 1 and (limit := limits.pop()):
        yield Phrase("Its failures there have reached migration-threshold={limit}.", limit=limit)
    repeated = {failure.node for failure in failures if failure.count > 1}
    if often := [node for node in restarts if expiry and node in repeated]:
        yield Phrase(
            "After each failure it was banned from {nodes} until failure-timeout ({time}) had passed, and then tried again.",
            nodes=listed(often),
            time=expiry,
        )
    for node, restart in restarts.items():
        if node not in often:
            yield Phrase("It was banned from {node} until {time}.", node=node, time=clock(restart.begin_us))
        yield restart.source


def _is_infinite(counts: list[FailCount]) -> bool:
    return any(count.value in _INFINITY for count in counts)


def _restart(incident: Incident, failures: list[Failure], node: str) -> Period | None:
    """Return the first successful start on `node` after the last of the failures there."""
    ends = [failure.operations[-1].time for failure in failures if failure.node == node]
    last = max((microseconds(end) for end in ends if end is not None), default=None)
    return None if last is None else next_start(incident, failures[0].resource, node, last)


def _present(incident: Incident, failures: list[Failure], fenced: Collection[str]) -> _Told:
    """Yield the state of the resource at the end, what keeps it from other nodes, and what is down with it."""
    name = failures[0].resource
    blocked = blocked_nodes(incident, name)
    if blocked and not any(failure.operation in HAVE_OUTCOME for failure in failures):  # whose findings report it
        yield until_clean_up(blocked)
    if promoted := who_is_promoted(incident, failures[0]):
        yield promoted
    elif failures[0].operation not in ("demote", "promote"):
        yield from _whereabouts(incident, failures[0], fenced)
    if found := obstacles(incident).get(name):
        yield from (reason.text + "." for reason in why_no_failover(found))
        yield from found.sources(why_no_failover(found))
    if is_down_now(incident, name) is not False and (waiting := waiting_for(incident, name)):
        yield stopped_with_it([dependency.dependent for dependency in waiting])
        yield from (dependency.constraint.source for dependency in waiting if dependency.constraint)


def _whereabouts(incident: Incident, failure: Failure, fenced: Collection[str]) -> _Told:
    """Yield where the resource runs or may run at the end; nothing if that is not known."""
    name, places = failure.resource, whereabouts(incident, failure.resource)
    if places.running:
        last = history_of(incident).last(name)[places.running[0]]
        is_new = last.operation == "start" and (last.begin_us or 0) > (failure.time_us or 0) - SECOND and last.begin_us
        since = Phrase(" (since {time})", time=clock(last.begin_us)) if is_new else ""
        yield Phrase("{resource} runs on {nodes}{since}.", resource=name, nodes=listed(places.running), since=since)
        yield from (*without_spare(incident, failure), last.source if is_new else None)
    elif places.nowhere:
        yield Phrase("{resource} is not running anywhere.", resource=name)
        yield from _why_nowhere(incident, failure)
    elif places.possibly and may_all_be_recovered(incident, name):
        yield Phrase("These files do not show whether the cluster has since restarted {resource}.", resource=name)
    elif failure.node in fenced and all(each.done for each in fencings(incident) if each.node == failure.node):
        return
    elif failure.operation in _LEAVES_RUNNING and failure.node in places.possibly:
        yield Phrase("{resource} may still be running on {node}.", resource=name, node=failure.node)
    elif nowhere := first_about(incident, [name], ("cannot-run",), failure.time_us):
        yield from (Phrase("No node is eligible to run {resource}.", resource=name), nowhere)


def _why_nowhere(incident: Incident, failure: Failure) -> _Told:
    """Yield which other nodes cannot run the resource, and the setting because of which the cluster leaves it alone."""
    if standby := _other_nodes(incident, failure, "standby"):
        yield Phrase.counted(
            "{nodes} is in standby and cannot run it.",
            "{nodes} are in standby and cannot run it.",
            len(standby),
            nodes=listed(standby),
        )
    if offline := _other_nodes(incident, failure, "offline"):
        yield Phrase.counted("{nodes} is offline.", "{nodes} are offline.", len(offline), nodes=listed(offline))
    resource = resource_of(incident, failure.resource)
    is_unmanaged = resource is not None and resource.meta.get("is-managed") == "false"
    if is_unmanaged or properties_of(incident).get("maintenance-mode") == "true":
        setting = "is-managed=false" if is_unmanaged else "maintenance-mode=true"
        yield Phrase("The cluster will not restart it: {setting} is set.", setting=setting)


def _other_nodes(incident: Incident, failure: Failure, state: str) -> list[str]:
    failed = None if failure.is_probe else failure.node
    others = (node for node in incident.nodes if node.name != failed and "ping" not in node.roles)
    return [node.name for node in others if (node.state or "").lower().startswith(state)]


def _workaround(incident: Incident, failure: Failure, also_on: Collection[str]) -> tuple[str, ...]:
    """Return how to let a resource that runs nowhere use a node without the cause: end its standby, or its ban."""
    is_stopped = whereabouts(incident, failure.resource).nowhere and failure.operation not in ("demote", "promote")
    standby = [node for node in _other_nodes(incident, failure, "standby") if is_stopped and node not in also_on]
    found = obstacles(incident).get(failure.resource)
    reasons = why_no_failover(found) if found else ()
    bans = [each for each in reasons if each.kind == "left-by-move" and each.node not in also_on]
    return tuple(end_of_standby(incident, failure, standby)) or tuple(end_of_ban(incident, failure, bans))


def who_is_promoted(incident: Incident, failure: Failure) -> str | None:
    """Return the sentence on the promoted instance at the end of the files; None if the resource has no such role."""
    shown = [instance for instance in states_of(incident, failure.resource) if instance.node]
    promoted = [instance for instance in shown if instance.role in PROMOTED]
    healthy = [instance.node or "" for instance in promoted if not instance.failed]
    replicas = [instance.node or "" for instance in shown if instance.role in UNPROMOTED and not instance.failed]
    if healthy:
        return Phrase(
            "{resource} is promoted on {nodes}.",
            resource=failure.resource,
            nodes=listed(healthy),
        )
    if replicas:
        return Phrase.counted(
            "No other instance of {resource} is promoted: {nodes} is running it unpromoted and has not taken over.",
            "No other instance of {resource} is promoted: {nodes} are running it unpromoted and have not taken over.",
            len(replicas),
            resource=failure.resource,
            nodes=listed(replicas),
        )
    return None


def blocked_nodes(incident: Incident, name: str) -> list[str]:
    """Return the nodes on which the last status shows a resource as blocked."""
    return list(dict.fromkeys(state.node for state in states_of(incident, name) if state.blocked and state.node))


def until_clean_up(nodes: list[str]) -> Phrase:
    """Return that the cluster leaves a resource alone that is blocked on `nodes`."""
    return Phrase(
        "It is blocked on {nodes}: the cluster takes no further action on it there until a clean-up.",
        nodes=listed(nodes),
    )


def stopped_with_it(names: list[str]) -> Phrase:
    """Return that resources are down because they depend on the one that failed."""
    return Phrase.counted(
        "{resources} depends on it and is also stopped.",
        "{resources} depend on it and are also stopped.",
        len(names),
        resources=some(names),
    )


def held_up(incident: Incident, name: str) -> Iterator[Phrase]:
    """Yield which resources are down because they need a blocked one; without constraints, which may be."""
    waiting = [dependency.dependent for dependency in waiting_for(incident, name)]
    if waiting:
        yield stopped_with_it(waiting)
    elif not any(configuration.constraints for configuration in configurations(incident)):
        down = [
            other
            for other in stopped_everywhere(incident)
            if serves(incident, other) and not is_left_alone(incident, other)
        ]
        if down:
            yield Phrase.counted(
                "{resources} is not running, perhaps because it needs {name}.",
                "{resources} are not running, perhaps because they need {name}.",
                len(down),
                resources=some(down),
                name=name,
            )

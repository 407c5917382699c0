"""Describes what followed a failure: bans, where the resource runs now, and which resources stopped with it.

The sentences are added to the cause of the finding, and the lines that prove them to its evidence.
"""

from collections.abc import Collection, Iterator
from dataclasses import dataclass, field

from ha_report.diagnosis.impact.fenced_nodes import HAVE_OUTCOME, fenced_for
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
from ha_report.incident.model import PROMOTED, UNPROMOTED, Event, OcfRc, Source
from ha_report.incident.nodes.fencing import fencings
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.old_records import may_all_be_recovered
from ha_report.incident.phrases import clock, listed, some
from ha_report.times import SECOND, microseconds
from ha_report.translation import Phrase

_INFINITY = {"INFINITY", "+INFINITY", "1000000"}
_LEAVES_RUNNING = ("stop", "migrate_to", "migrate_from", "monitor")


@dataclass
class Aftermath:
    """The consequences of a failure as sentences, with the lines that prove them."""

    sentences: list[str] = field(default_factory=list)
    sources: list[Source | Event | None] = field(default_factory=list)
    fenced: list[str] = field(default_factory=list)  # nodes that had to be fenced for it
    remedy: list[str] = field(default_factory=list)  # brings the resource back, though its cause remains
    also_on: Collection[str] = ()  # the nodes on which the same cause waits


def _add_bans(incident: Incident, failures: list[Failure], aftermath: Aftermath) -> None:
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
        aftermath.sentences.append(Phrase("Its ban from {nodes} has since been lifted.", nodes=listed(lifted)))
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


def aftermath_of(incident: Incident, failures: list[Failure], also_on: Collection[str] = ()) -> Aftermath:
    """Return the consequences of `failures`, which have the same resource and cause; it also waits on the nodes `also_on`."""
    aftermath = Aftermath(also_on=also_on)
    _add_repeats(failures, aftermath)
    _add_fencing(incident, failures, aftermath)
    if _add_end(incident, failures, aftermath):
        return aftermath
    _add_bans(incident, failures, aftermath)
    _add_block(incident, failures, aftermath)
    _add_whereabouts(incident, failures[0], aftermath)
    _add_obstacles(incident, failures[0], aftermath)
    _add_dependents(incident, failures, aftermath)
    return aftermath


def _add_repeats(failures: list[Failure], aftermath: Aftermath) -> None:
    """Add how often it failed, if a node saw it repeat; repeats within a second need no mention."""
    times = [microseconds(each.time) for failure in failures for each in failure.operations if each.time]
    begins, ends = clock(min(times, default=None)), clock(max(times, default=None))
    if any(failure.count > 1 for failure in failures) and (not times or begins != ends):
        aftermath.sentences.append(
            Phrase(
                "It failed {count} times on {node}{until}.",
                count=sum(failure.count for failure in failures),
                node=listed(dict.fromkeys(failure.node or Phrase("its node") for failure in failures)),
                until=Phrase(", from {time} to {end}", time=begins, end=ends) if times else "",
            )
        )


def _add_fencing(incident: Incident, failures: list[Failure], aftermath: Aftermath) -> None:
    """Add which nodes were fenced for it, as with on-fail=fence."""
    for failure in failures:
        outcome = None if failure.operation in HAVE_OUTCOME else fenced_for(incident, failure)
        if outcome is not None and failure.node and failure.node not in aftermath.fenced:
            aftermath.fenced.append(failure.node)
            aftermath.sentences.append(outcome.sentence)
            aftermath.sources += outcome.sources


def _add_end(incident: Incident, failures: list[Failure], aftermath: Aftermath) -> bool:
    """Add that the resource was deleted or ran again, if the failure is not why it is stopped now; say whether it is so."""
    name, last = failures[0].resource, failures[-1].operations[-1].time
    if last is None or not is_history(incident, name, microseconds(last)):
        return False
    if history_of(incident).unwanted_now(name) == REMOVED:
        aftermath.sentences.append(Phrase("{resource} has since been deleted from the configuration.", resource=name))
    else:
        stay = next(stay for stay in stays_of(incident, name) if stay.begin_us > microseconds(last))
        words = {"resource": name, "node": stay.node, "time": clock(stay.begin_us)}
        aftermath.sentences.append(Phrase("{resource} was running again on {node} at {time}.", **words))
        aftermath.sources.append(stay.source)
    return True


def _add_block(incident: Incident, failures: list[Failure], aftermath: Aftermath) -> None:
    """Add that the cluster leaves the resource alone, as with on-fail=block; of a failed stop its finding reports it."""
    blocked = blocked_nodes(incident, failures[0].resource)
    if blocked and not any(failure.operation in HAVE_OUTCOME for failure in failures):
        aftermath.sentences.append(until_clean_up(blocked))


def _add_unmanaged(incident: Incident, failure: Failure, aftermath: Aftermath) -> None:
    """Add that the cluster does not start it again because of a setting."""
    resource = resource_of(incident, failure.resource)
    unmanaged = resource is not None and resource.meta.get("is-managed") == "false"
    whole = properties_of(incident).get("maintenance-mode") == "true"
    if unmanaged or whole:
        aftermath.sentences.append(
            Phrase(
                "The cluster will not restart it: {setting} is set.",
                setting="is-managed=false" if unmanaged else "maintenance-mode=true",
            )
        )


def _add_whereabouts(incident: Incident, failure: Failure, aftermath: Aftermath) -> None:
    """Add where the resource runs or may run at the end; nothing if that is not known."""
    if (promoted := who_is_promoted(incident, failure)) is not None:
        aftermath.sentences.append(promoted)
        return
    if failure.operation in ("demote", "promote"):
        return
    places = whereabouts(incident, failure.resource)
    if places.running:
        last = history_of(incident).last(failure.resource)[places.running[0]]
        is_new = last.operation == "start" and (last.begin_us or 0) > (failure.time_us or 0) - SECOND and last.begin_us
        since = Phrase(" (since {time})", time=clock(last.begin_us)) if is_new else ""
        aftermath.sentences.append(
            Phrase(
                "{resource} runs on {nodes}{since}.",
                resource=failure.resource,
                nodes=listed(places.running),
                since=since,
            )
        )
        aftermath.sentences += without_spare(incident, failure)
        aftermath.sources += [last.source] if is_new else []
    elif places.nowhere:
        aftermath.sentences.append(Phrase("{resource} is not running anywhere.", resource=failure.resource))
        _add_other_nodes(incident, failure, aftermath)
        _add_unmanaged(incident, failure, aftermath)
    elif places.possibly and may_all_be_recovered(incident, failure.resource):
        aftermath.sentences.append(
            Phrase(
                "These files do not show whether the cluster has since restarted {resource}.",
                resource=failure.resource,
            )
        )
    elif failure.node in aftermath.fenced and all(
        each.done for each in fencings(incident) if each.node == failure.node
    ):
        return
    elif failure.operation in _LEAVES_RUNNING and failure.node in places.possibly:
        aftermath.sentences.append(
            Phrase("{resource} may still be running on {node}.", resource=failure.resource, node=failure.node)
        )
    elif nowhere := first_about(incident, [failure.resource], ("cannot-run",), failure.time_us):
        aftermath.sentences.append(Phrase("No node is eligible to run {resource}.", resource=failure.resource))
        aftermath.sources.append(nowhere)


def _add_obstacles(incident: Incident, failure: Failure, aftermath: Aftermath) -> None:
    """Add what in the configuration keeps the cluster from starting the resource elsewhere."""
    if (found := obstacles(incident).get(failure.resource)) is not None:
        reasons = why_no_failover(found)
        aftermath.sentences += [reason.text + "." for reason in reasons]
        aftermath.sources += found.sources(reasons)
        banned = [each for each in reasons if each.kind == "left-by-move" and each.node not in aftermath.also_on]
        aftermath.remedy += () if aftermath.remedy else end_of_ban(incident, failure, banned)


def _add_other_nodes(incident: Incident, failure: Failure, aftermath: Aftermath) -> None:
    """Add which other nodes cannot run the resource: those in standby, and those that are offline."""
    failed = None if failure.is_probe else failure.node
    others = [node for node in incident.nodes if node.name != failed and "ping" not in node.roles]
    standby = [node.name for node in others if (node.state or "").startswith("standby")]
    offline = [node.name for node in others if (node.state or "").lower() == "offline"]
    if standby:
        aftermath.sentences.append(
            Phrase.counted(
                "{nodes} is in standby and cannot run it.",
                "{nodes} are in standby and cannot run it.",
                len(standby),
                nodes=listed(standby),
            )
        )
        aftermath.remedy += end_of_standby(
            incident, failure, [node for node in standby if node not in aftermath.also_on]
        )
    if offline:
        aftermath.sentences.append(
            Phrase.counted("{nodes} is offline.", "{nodes} are offline.", len(offline), nodes=listed(offline))
        )


def _add_dependents(incident: Incident, failures: list[Failure], aftermath: Aftermath) -> None:
    """Add which resources are down because they depend on this one: by group, order or colocation."""
    name = failures[0].resource
    if is_down_now(incident, name) is False:
        return
    waiting = waiting_for(incident, name)
    if waiting:
        aftermath.sentences.append(stopped_with_it([dependency.dependent for dependency in waiting]))
        aftermath.sources += [dependency.constraint.source for dependency in waiting if dependency.constraint]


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

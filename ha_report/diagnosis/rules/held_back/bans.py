"""Finds resources that constraints or old failures ban from nodes.

Sources: crm_resource(8), whose --move and --ban leave the constraints cli-prefer-* and cli-ban-*, in Pacemaker before 1.1.9
cli-standby-*; Pacemaker Explained, on migration-threshold.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import CLEAN_UP, cleanup, clear_bans, constraints_of, show_scores
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.rules.held_back.start_refused import RULE, not_started, state_of
from ha_report.incident.configuration_lookups import configurations, known_nodes, parents_of, states_of
from ha_report.incident.event_lookups import distinct_events, events_of, quotes
from ha_report.incident.finding import Finding
from ha_report.incident.history.hidden_resources import hidden_resources
from ha_report.incident.operations.failures import failures
from ha_report.incident.phrases import listed
from ha_report.incident.resource_names import base_name
from ha_report.incident.status_lines import line_of
from ha_report.numerals import whole_number
from ha_report.times import utc
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.configuration import Constraint
    from ha_report.incident.incident import Incident

_MINUS_INFINITY = ("-INFINITY", "-1000000", "-inf")
_INFINITY = ("INFINITY", "1000000")
_LEFT_BY_MOVES = ("cli-ban-", "cli-prefer-", "cli-standby-")


def banned(incident: Incident, names: Sequence[str]) -> Iterator[Finding]:
    """Yield a finding if the first of `names` is banned from every node that is up; the others only wait for it."""
    name = names[0]
    holders, bars = _holders(incident, name), bans_of(incident, name)
    counted = {
        fail_count.node: fail_count
        for fail_count in incident.fail_counts
        if base_name(fail_count.resource) in holders and _is_enough(fail_count.value, fail_count.threshold)
    }
    nodes = [node.name for node in incident.nodes if (node.state or "online") == "online"] or known_nodes(incident)
    if not nodes or not (bars or counted) or any(node not in bars and node not in counted for node in nodes):
        return
    others = [node for node in incident.nodes if node.name not in nodes and node.state]
    why = Phrase("banned from {nodes}", nodes=listed(nodes))
    if others:
        state = listed(state_of(node) for node in others)
        why = Phrase("{why}, and {others}", why=why, others=state)
    reasons = [
        Phrase("{node}: fail count {value}", node=node, value=counted[node].value)
        if node in counted
        else Phrase("{node}: constraint {constraint}", node=node, constraint=bars[node].id or bars[node].text)
        for node in nodes
    ]
    used = [bars[node] for node in nodes if node in bars]
    yield not_started(
        incident,
        names,
        why,
        Phrase.joined([Phrase.joined(reasons, "; ") + ".", left_behind(used)]),
        (*quotes(incident, [ban.source for ban in used]), *line_of(incident, name, "fail-count")),
        (*([CLEAN_UP, cleanup(incident, name, None)] if counted else []), *lift_bans(incident, name, used)),
    )


def banned_and_not_listed(incident: Incident) -> list[str]:
    """Return the resources that constraints ban from all nodes, and that a status of only the active ones leaves out."""
    if hidden_resources(incident) is None:
        return []
    shown = {base_name(name) for state in incident.resources for name in (state.id, state.parent) if name}
    names = dict.fromkeys(name for ban in _bans(incident) for name in ban.resources if name not in shown)
    return [name for name in names if bans_of(incident, name).keys() >= {node.name for node in incident.nodes}]


def bans_of(incident: Incident, name: str) -> dict[str, Constraint]:
    """Return for each node the constraint that bans a resource from it, or the group or clone that has the resource."""
    holders = _holders(incident, name)
    return {ban.node: ban for ban in _bans(incident) if ban.node and holders & set(ban.resources)}


def left_behind(bans: Sequence[Constraint]) -> str:
    """Return the sentence on the bans that a move left behind; empty if there are none."""
    left = [ban.id or "" for ban in bans if _is_left_by_move(ban)]
    return Phrase("An earlier manual move or ban left {constraints} behind.", constraints=listed(left)) if left else ""


def lift_bans(incident: Incident, name: str, bans: Sequence[Constraint]) -> Iterator[str]:
    """Yield the steps that remove the bans of a resource."""
    # pcs before 0.11 lists constraints without ids, so any can be left by a move; clearing removes only those.
    moves = [ban for ban in bans if ban.id is None or _is_left_by_move(ban)]
    holders = _holders(incident, name)
    if cleared := dict.fromkeys(resource for ban in moves for resource in ban.resources if resource in holders):
        yield Phrase("Remove the bans:")
        yield from (clear_bans(incident, resource) for resource in cleared)
    if meant := [ban.id or "" for ban in bans if ban not in moves]:
        yield Phrase(
            "The configuration contains {constraints}. Change it unless it is intended:", constraints=listed(meant)
        )
        yield constraints_of(incident, name)


def _holders(incident: Incident, name: str) -> set[str]:
    """Return a resource and its groups and clones, by the configuration or a status."""
    shown = (base_name(state.parent) for state in states_of(incident, name) if state.parent)
    return {name, *shown, *(resource.id for resource in parents_of(incident, name))}


def _is_enough(value: str, threshold: str | None) -> bool:
    if value in _INFINITY:
        return True
    failed, allowed = whole_number(value), whole_number(threshold)
    return failed is not None and allowed is not None and failed >= allowed > 0


def _locations(incident: Incident) -> Iterator[Constraint]:
    first = next(configurations(incident), None)
    yield from (
        (constraint for constraint in first.constraints if constraint.kind == "location") if first is not None else ()
    )


def _bans(incident: Incident) -> Iterator[Constraint]:
    yield from (constraint for constraint in _locations(incident) if constraint.score in _MINUS_INFINITY)


def _is_left_by_move(constraint: Constraint) -> bool:
    return (constraint.id or "").startswith(_LEFT_BY_MOVES)


def left_by_moves(incident: Incident, explained: set[str | None]) -> Iterator[Finding]:
    """Yield a finding for each resource with constraints left by a manual move, except for the `explained` resources."""
    left: dict[str, list[Constraint]] = {}
    for constraint in _locations(incident):
        if _is_left_by_move(constraint) and constraint.resources and constraint.node:
            left.setdefault(constraint.resources[0], []).append(constraint)
    for name, constraints in left.items():
        if name in explained or any(
            name in {holder.id for holder in parents_of(incident, resource or "")} for resource in explained
        ):
            continue
        away = [
            constraint.node for constraint in constraints if constraint.node and constraint.score in _MINUS_INFINITY
        ]
        tied = [
            constraint.node for constraint in constraints if constraint.node and constraint.score not in _MINUS_INFINITY
        ]
        what = [
            *([Phrase("is banned from {nodes}", nodes=listed(away))] if away else []),
            *([Phrase("is pinned to {nodes}", nodes=listed(tied))] if tied else []),
        ]
        yield Finding(
            rule=RULE,
            severity="notice",
            confidence="certain",
            title=Phrase(
                "{name} {what}, because of constraints that an earlier move left behind", name=name, what=listed(what)
            ),
            cause=Phrase.counted(
                "{constraints} remains until someone removes it. If no other node is up, {name} is not started.",
                "{constraints} remain until someone removes them. If no other node is up, {name} is not started.",
                len(constraints),
                constraints=listed(constraint.id or constraint.text for constraint in constraints),
                name=name,
            ),
            resource=name,
            evidence=quotes(incident, [constraint.source for constraint in constraints]),
            remedy=(Phrase("Remove them unless they are intended:"), clear_bans(incident, name)),
            verify=(show_scores(incident),),
        )


def banned_by_failures(incident: Incident) -> Iterator[Finding]:
    """Yield the resources that the scheduler bans from a node for failures that are in no file."""
    failed = {failure.resource for failure in failures(incident)}
    known = failed | {holder.id for name in failed for holder in parents_of(incident, name)}
    seen: set[tuple[str, str]] = set()
    for event in distinct_events(events_of(incident, "banned-by-failures")):
        name = base_name(event.resource or "")
        if not name or not event.node or name in known or (name, event.node) in seen or states_of(incident, name):
            continue
        seen.add((name, event.node))
        yield Finding(
            rule=RULE,
            severity="warning",
            confidence=OPEN_CAUSE,
            title=Phrase("{name} is banned from {node} because it failed there too often", name=name, node=event.node),
            cause=Phrase(
                "The cluster will not start it there until a clean-up. These files do not show how it failed."
            ),
            resource=name,
            node=event.node,
            time=utc(event.time_us),
            evidence=quotes(incident, [event]),
            remedy=(CLEAN_UP, cleanup(incident, name, event.node)),
            verify=(show_scores(incident),),
        )

"""Finds bans that stay until somebody lifts them: those of manual moves, of DRBD, and of old failures.

Sources: crm_resource(8), on --move and --ban; scripts/crm-fence-peer.sh of drbd-utils; Pacemaker Explained, on
migration-threshold.
"""

from collections.abc import Iterator, Sequence

from ha_report.diagnosis.advice import (
    CLEAN_UP,
    cleanup,
    clear_bans,
    constraints_of,
    remove_constraint,
    show_scores,
    storage,
)
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.rules.held_back.start_refused import RULE
from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration import Constraint
from ha_report.incident.configuration_lookups import parents_of, states_of
from ha_report.incident.constraints import BY_DRBD, LEFT_BY_MOVES, MINUS_INFINITY, constraints, holder_names
from ha_report.incident.event_lookups import distinct_events, events_of, quotes
from ha_report.incident.finding import Finding
from ha_report.incident.history.statuses import statuses
from ha_report.incident.incident import Incident
from ha_report.incident.model import Source
from ha_report.incident.operations.failures import failures
from ha_report.incident.phrases import listed
from ha_report.incident.resource_names import base_name
from ha_report.times import utc
from ha_report.translation import Phrase

_PROMOTED_ONLY = when_used(r"\b(?:Master|Promoted)\b")


def left_by_moves(incident: Incident, explained: set[str | None]) -> Iterator[Finding]:
    """Yield a finding for each resource with constraints left by a manual move, except for the `explained` resources."""
    holders = {holder for name in explained if name for holder in holder_names(incident, name)}
    left: dict[str, list[Constraint]] = {}
    for row in constraints(incident, "location"):
        if (row.id or "").startswith(LEFT_BY_MOVES) and row.node and row.resources and row.resources[0] not in holders:
            left.setdefault(row.resources[0], []).append(row)
    for name, rows in left.items():
        away = listed(row.node or "" for row in rows if row.score in MINUS_INFINITY)
        tied = listed(row.node or "" for row in rows if row.score not in MINUS_INFINITY)
        what = [
            *([Phrase("is banned from {nodes}", nodes=away)] if away else []),
            *([Phrase("is pinned to {nodes}", nodes=tied)] if tied else []),
        ]
        yield Finding(
            rule=RULE,
            severity="warning" if any(_bans_where_it_runs(incident, name, row) for row in rows) else "notice",
            confidence="certain",
            title=Phrase(
                "{name} {what}, because of constraints that an earlier move left behind", name=name, what=listed(what)
            ),
            cause=_effect_of(name, rows, is_banned=bool(away)),
            resource=name,
            evidence=quotes(incident, [row.source for row in rows]),
            remedy=(
                Phrase(
                    "Remove the constraint that the move of {name} left behind, unless you still need it:", name=name
                ),
                clear_bans(incident, name),
            ),
            verify=(show_scores(incident),),
        )


def _bans_where_it_runs(incident: Incident, name: str, row: Constraint) -> bool:
    """Say whether a constraint bans a resource, and not just its promoted role, from a node where a status shows it."""
    if row.score not in MINUS_INFINITY or _PROMOTED_ONLY.search(row.text) or not statuses(incident):
        return False
    running = (state for state in incident.resources if state.runs and not state.failed and state.node == row.node)
    return any(name in holder_names(incident, base_name(state.id)) for state in running)


def _effect_of(name: str, rows: list[Constraint], *, is_banned: bool) -> str:
    """Return what constraints do in future; a preference keeps a resource off no node."""
    words = {"constraints": listed(row.id or row.text for row in rows), "name": name}
    if is_banned:
        return Phrase.counted(
            "{constraints} remains until someone removes it. If no other node is up, {name} is not started.",
            "{constraints} remain until someone removes them. If no other node is up, {name} is not started.",
            len(rows),
            **words,
        )
    return Phrase("Until someone removes {constraints}, {name} moves back there whenever it can.", **words)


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


def drbd_fence_constraints(incident: Incident, found: Sequence[Finding]) -> Iterator[Finding]:
    """Yield the constraints with which DRBD forbids a promotion, unless one of the findings `found` quotes them."""
    quoted = {Source(line.file, line.line) for other in found for line in other.evidence}
    for constraint in constraints(incident, "location"):
        name = constraint.id or ""
        if not name.startswith(BY_DRBD) or constraint.source in quoted:
            continue
        for clone in constraint.resources[:1]:
            yield Finding(
                rule=RULE,
                severity="warning",
                confidence="certain",
                title=Phrase(
                    "{clone} cannot fail over to every node: the constraint {constraint} forbids its promotion there",
                    clone=clone,
                    constraint=name,
                ),
                cause=Phrase(
                    "DRBD set it when it lost the other node, whose data may now be outdated. DRBD removes it when the"
                    " data is in sync again. If it stays after that, the crm-unfence-peer handler is not configured or"
                    " has failed."
                ),
                evidence=quotes(incident, [constraint.source]),
                remedy=(
                    Phrase("Remove the constraint only if all disks are UpToDate and connected:"),
                    storage.DRBD_DISKS,
                    storage.DRBD_CONNECTIONS,
                    Phrase("Only then:"),
                    *remove_constraint(incident, name),
                ),
                verify=(Phrase("It must no longer be listed:"), constraints_of(incident, clone)),
            )

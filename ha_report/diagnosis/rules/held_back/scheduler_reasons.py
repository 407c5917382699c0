"""Why resources run nowhere, as the evaluation of the newest CIB shows it.

A failure explains why a resource stopped.  These reasons explain why it stays down, which can be something else.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import TYPE_CHECKING, NamedTuple

from ha_report.diagnosis.placement_remedies import is_after_failure, remedies
from ha_report.diagnosis.rules.held_back.start_refused import not_started
from ha_report.incident.cache import per_incident
from ha_report.incident.event_lookups import quotes
from ha_report.incident.history.last_state import is_down_now, stopped_everywhere
from ha_report.incident.model import Source
from ha_report.placement.moments import latest
from ha_report.placement.reasons.reason import Reason, Verdict
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.finding import Finding
    from ha_report.incident.incident import Incident

_MOST_RESOURCES = 100  # that are explained; each takes a walk through all others
_AGAINST_PROMOTION = ("not-to-be-promoted", "promotion-ban")
_MOST_REASONS = 4  # in one finding


class Obstacles(NamedTuple):
    """What keeps a resource from all nodes."""

    file: str
    roots: tuple[Reason, ...]  # for each node the end of its chain of reasons, each once; absent nodes last
    is_after_failure: bool  # a failure of the resource, or of one that it needs, is among the reasons
    links: tuple[Reason, ...] = ()  # the dependencies by which the roots concern the resource

    def sources(self, reasons: Iterable[Reason]) -> list[Source]:
        """Return the lines of the CIB that prove `reasons`."""
        return [Source(self.file, reason.line) for reason in reasons if reason.line]

    @property
    def cause(self) -> str:
        """The sentences that follow a title with the first reason."""
        others = dict.fromkeys(reason.text + "." for reason in (*self.links, *self.roots[1:]))
        return Phrase.joined(
            [*others, Phrase("This follows from the cluster's configuration and its last known state.")]
        )

    def remedy(self, incident: Incident) -> tuple[str, ...]:
        """Return the steps against all reasons."""
        return tuple(step for steps in dict.fromkeys(remedies(incident, root) for root in self.roots) for step in steps)


@per_incident
def obstacles(incident: Incident) -> dict[str, Obstacles]:
    """Return the stopped resources that the cluster may start on no node, with the reasons."""
    stopped = [name for name in stopped_everywhere(incident) if is_down_now(incident, name) is not False]
    state = latest(incident) if stopped else None
    if state is None:
        return {}
    explainer, found = state.explainer(), {}
    for name in stopped[:_MOST_RESOURCES]:
        answers = explainer.answers(name)
        if answers and all(answer.verdict == Verdict.MAY_NOT_RUN and answer.reasons for answer in answers):
            roots = dict.fromkeys(root for answer in answers for root in _roots(answer.reasons[:1]))
            failed = any(is_after_failure(root) for answer in answers for root in _roots(answer.reasons))
            links = tuple(answer.reasons[0] for answer in answers if answer.reasons[0].because)[:1]
            found[name] = Obstacles(state.file, tuple(sorted(roots, key=_rank))[:_MOST_REASONS], failed, links)
    return found


def _roots(reasons: Iterable[Reason]) -> Iterator[Reason]:
    for reason in reasons:
        yield from _roots(reason.because) if reason.because else (reason,)


def _rank(reason: Reason) -> tuple[bool, bool]:
    """Return a sort key: a limit of a clone is more often overlooked than a constraint of the resource itself."""
    return _is_of_node(reason), reason.kind != "clone-max"


def _is_of_node(reason: Reason) -> bool:
    """Say whether a reason is the state of a node, which the status shows, too."""
    return reason.kind.startswith("node-")


def is_held_by_setting(incident: Incident, name: str) -> bool:
    """Say whether a resource would stay down even if none of its operations had failed."""
    found = obstacles(incident).get(name)
    return found is not None and not found.is_after_failure and all(remedies(incident, root) for root in found.roots)


def why_no_failover(found: Obstacles) -> list[Reason]:
    """Return the reasons that a failure does not imply, and that no status shows: constraints, capacity, on-fail."""
    return [
        root
        for root in found.roots
        if root.kind == "stopped-after-failure"
        or not (
            is_after_failure(root) or _is_of_node(root) or root.kind in ("unexplained", "unmanaged", "maintenance-mode")
        )
    ]


def refused_by_scheduler(incident: Incident, stopped: Sequence[str]) -> Iterator[Finding]:
    """Yield why stopped resources may run on no node, those with the same reasons together."""
    names: dict[tuple[tuple[str, int | None, str | None], ...], list[str]] = {}
    for name in stopped:
        found = obstacles(incident).get(name)
        # Without a remedy there is nothing to change: a clone with more instances than nodes, or an unknown reason.
        if found is not None and all(remedies(incident, root) for root in found.roots):
            names.setdefault(tuple((root.kind, root.line, root.node) for root in found.roots), []).append(name)
    for held in names.values():
        found = obstacles(incident)[held[0]]
        yield not_started(
            incident,
            held,
            found.roots[0].text,
            found.cause,
            quotes(incident, found.sources((*found.roots, *found.links))),
            found.remedy(incident),
            confidence="likely",
        )


def promotion_obstacles(incident: Incident, name: str) -> Obstacles | None:
    """Return what in the configuration forbids to promote each running instance of a resource; None if nothing does."""
    state = latest(incident)
    if state is None:
        return None
    running = [answer for answer in state.explainer().answers(name) if answer.verdict == Verdict.RUNS]
    if not running or not all(answer.reasons and answer.reasons[0].kind in _AGAINST_PROMOTION for answer in running):
        return None
    roots = dict.fromkeys(answer.reasons[0] for answer in running)
    return Obstacles(state.file, tuple(roots)[:_MOST_REASONS], is_after_failure=False)

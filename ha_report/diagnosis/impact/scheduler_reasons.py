"""Why resources run nowhere, as the evaluation of the newest CIB shows it, or else a pasted status and configuration.

A failure explains why a resource stopped.  These reasons explain why it stays down, which can be something else.
"""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from ha_report.diagnosis.impact.shown_reasons import bans_on, rule_of, shown_reasons
from ha_report.diagnosis.placement_remedies import is_after_failure, remedies
from ha_report.incident.cache import per_incident
from ha_report.incident.configuration import Constraint
from ha_report.incident.constraints import constraints, constraints_on
from ha_report.incident.event_lookups import quotes
from ha_report.incident.finding import Aspect, Part
from ha_report.incident.history.hidden_resources import hidden_resources
from ha_report.incident.history.last_state import is_down_now, stopped_everywhere
from ha_report.incident.incident import Incident
from ha_report.incident.model import Source
from ha_report.incident.resource_names import base_name
from ha_report.placement.moments import latest
from ha_report.placement.reasons.reason import NodeVerdict, Reason

_MOST_RESOURCES = 100  # that are explained; each takes a walk through all others
_AGAINST_PROMOTION = ("not-to-be-promoted", "promotion-ban")
MOST_REASONS = 4  # in one finding
BANS = ("left-by-move", "location", "fail-count")
_STATED = (*BANS, "health")  # the files state these; the others follow from the scheduler's calculation


class Obstacles(NamedTuple):
    """What keeps a resource from all nodes."""

    file: str
    roots: tuple[Reason, ...]  # for each node the end of its chain of reasons, each once; absent nodes last
    is_after_failure: bool  # a failure of the resource, or of one that it needs, is among the reasons
    links: tuple[Reason, ...] = ()  # the dependencies by which the roots concern the resource

    def sources(self, reasons: Iterable[Reason]) -> list[Source]:
        """Return the lines that prove `reasons`."""
        return [Source(reason.file or self.file, reason.line) for reason in reasons if reason.line]

    def parts(self, incident: Incident, title: str) -> tuple[Part, ...]:
        """Return the reasons that the title does not have, each with its proof."""
        told = {reason.text: reason for reason in (*self.links, *self.roots) if reason.text not in title}
        return tuple(
            Part(Aspect.CAUSE, reason.text + ".", quotes(incident, self.sources([reason])))
            for reason in list(told.values())[:MOST_REASONS]
        )

    def remedy(self, incident: Incident) -> tuple[str, ...]:
        """Return the steps against all reasons."""
        steps: list[str] = []
        for own in dict.fromkeys(remedies(incident, root) for root in self.roots[:MOST_REASONS]):
            is_alike = steps[-len(own) :][:1] == [*own[:1]] and not own[2:]  # one sentence introduces both commands
            steps += own[1:] if is_alike else own
        return tuple(steps)


@per_incident
def obstacles(incident: Incident) -> dict[str, Obstacles]:
    """Return the stopped resources that the cluster may start on no node, with the reasons."""
    stopped = [name for name in stopped_everywhere(incident) if is_down_now(incident, name) is not False]
    stopped += not_listed(incident)
    state = latest(incident) if stopped else None
    explainer, found = state.explainer() if state else None, {}
    for name in stopped[:_MOST_RESOURCES]:
        answers = explainer.answers(name) if explainer else []
        if (
            state
            and answers
            and all(answer.verdict == NodeVerdict.MAY_NOT_RUN and answer.reasons for answer in answers)
        ):
            roots = dict.fromkeys(root for answer in answers for root in _roots(answer.reasons[:1]))
            failed = any(is_after_failure(root) for answer in answers for root in _roots(answer.reasons))
            links = tuple(answer.reasons[0] for answer in answers if answer.reasons[0].because)[:1]
            found[name] = Obstacles(state.file, tuple(sorted(roots, key=_rank)), failed, links)
        elif shown := shown_reasons(incident, name):
            found[name] = Obstacles("", tuple(shown), any(map(is_after_failure, shown)))
    return found


def not_listed(incident: Incident) -> list[str]:
    """Return the resources that constraints ban from all nodes, and that a status of only the active ones leaves out."""
    if hidden_resources(incident) is None:
        return []
    shown = {base_name(name) for state in incident.resources for name in (state.id, state.parent) if name}
    names = dict.fromkeys(
        name for row in constraints(incident, "location") for name in row.resources if name not in shown
    )
    return [name for name in names if all(any(bans_on(incident, name, node.name)) for node in incident.nodes)]


def _roots(reasons: Iterable[Reason]) -> Iterator[Reason]:
    for reason in reasons:
        yield from _roots(reason.because) if reason.because else (reason,)


def _rank(reason: Reason) -> tuple[bool, bool]:
    """Return a sort key: a limit of a clone is more often overlooked than a constraint of the resource itself."""
    return is_of_node(reason), reason.kind != "clone-max"


def is_of_node(reason: Reason) -> bool:
    """Say whether a reason is the state of a node, which the status shows, too."""
    return reason.kind.startswith("node-")


def is_held_by_setting(incident: Incident, name: str) -> bool:
    """Say whether a resource would stay down even if none of its operations had failed."""
    found = obstacles(incident).get(name)
    return found is not None and not found.is_after_failure and can_be_changed(incident, found)


def can_be_changed(incident: Incident, found: Obstacles) -> bool:
    """Say whether each reason has a remedy, unlike a clone with more instances than nodes, or an unknown reason."""
    return all(root.kind == "node-away" or remedies(incident, root) for root in found.roots)


def is_stated(found: Obstacles) -> bool:
    """Say whether the files state for each node that is up what keeps the resource away."""
    return found.roots[0].kind in _STATED and all(root.kind in _STATED or is_of_node(root) for root in found.roots)


def why_no_failover(found: Obstacles) -> list[Reason]:
    """Return the reasons that a failure does not imply, and that no status shows: constraints, capacity, on-fail."""
    return [
        root
        for root in found.roots[:MOST_REASONS]
        if root.kind == "stopped-after-failure"
        or not (
            is_after_failure(root) or is_of_node(root) or root.kind in ("unexplained", "unmanaged", "maintenance-mode")
        )
    ]


def banning_attribute(incident: Incident, name: str) -> tuple[Constraint, str] | None:
    """Return the location rule that bans a resource from all nodes that are up, and the node attribute that it tests."""
    found = obstacles(incident).get(name)
    bans = {(root.kind, root.element) for root in found.roots if not is_of_node(root)} if found else set()
    for constraint in constraints_on(incident, name, "location"):
        if bans == {("location", constraint.id)}:
            tested = (expression.attrib["attribute"] for expression in rule_of(constraint).children)
            return next(((constraint, attribute) for attribute in tested if attribute not in ("#uname", "date")), None)
    return None


def promotion_obstacles(incident: Incident, name: str) -> Obstacles | None:
    """Return what in the configuration forbids to promote each running instance of a resource; None if nothing does."""
    state = latest(incident)
    if state is None:
        return None
    running = [answer for answer in state.explainer().answers(name) if answer.verdict == NodeVerdict.RUNS]
    if not running or not all(answer.reasons and answer.reasons[0].kind in _AGAINST_PROMOTION for answer in running):
        return None
    roots = dict.fromkeys(answer.reasons[0] for answer in running)
    return Obstacles(state.file, tuple(roots), is_after_failure=False)

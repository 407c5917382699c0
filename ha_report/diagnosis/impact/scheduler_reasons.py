"""Why resources run nowhere, as the evaluation of the newest CIB shows it, or else a pasted status and configuration.

A failure explains why a resource stopped.  These reasons explain why it stays down, which can be something else.
The scheduler needs a whole CIB.  These are the same reasons for pastes; placement/ evaluates their rules, too.
"""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from ha_report.diagnosis.placement_remedies import is_after_failure, remedies
from ha_report.files.safe_regex import when_used
from ha_report.incident.cib_tree import Element
from ha_report.incident.configuration import Constraint
from ha_report.incident.configuration_lookups import TRUE, known_nodes, properties_of, property_source
from ha_report.incident.constraints import MINUS_INFINITY, constraints, constraints_on, holder_names, is_of_promotion
from ha_report.incident.event_lookups import distinct_events, events_of, quotes
from ha_report.incident.finding import Aspect, Part
from ha_report.incident.history.hidden_resources import hidden_resources
from ha_report.incident.history.last_state import is_down_now, stopped_everywhere
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.model import Evidence, FailCount, NodeState, Source, base_name
from ha_report.incident.status_lines import line_of
from ha_report.placement.cib.elements import Implied
from ha_report.placement.cib.rules import Circumstances, is_met
from ha_report.placement.cib.values import INFINITY, score_of
from ha_report.placement.moments import latest
from ha_report.placement.reasons.reason import NodeVerdict, Reason, ban_reason, health_reason
from ha_report.times import instant
from ha_report.translation import Phrase

_MOST_RESOURCES = 100  # that are explained; each takes a walk through all others
_AGAINST_PROMOTION = ("not-to-be-promoted", "promotion-ban")
MOST_REASONS = 4  # in one finding
BANS = ("left-by-move", "location", "fail-count")
_STATED = (*BANS, "health")  # the files state these; the others follow from the scheduler's calculation
_EXPRESSION = when_used(
    r"\b(?P<test>not_defined|defined)\s+(?P<name>[#\w.-]+)|(?P<attribute>[#\w.-]+)\s+(?P<operation>lte|gte|lt|gt|eq|ne)\s+"
    r"(?:(?P<type>integer|number|string|version)[: ]\s*)?'?(?P<value>[\w.-]+)"
)
_ALL = when_used(r"\band\b|boolean-op=and")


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
        elif shown := _shown_reasons(incident, name):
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


def _shown_reasons(incident: Incident, name: str) -> list[Reason]:
    """Return for each node why a resource may not run there; nothing unless each node that is up has a reason."""
    up = [node.name for node in incident.nodes if (node.state or "online") == "online"] or known_nodes(incident)
    found = [reason for node in up if (reason := next(_reasons(incident, name, node), None))]
    away = [node for node in incident.nodes if node.name not in up]
    states = [Reason("node-away", state_of(node), node=node.name) for node in away]
    return [*found, *states] if found and len(found) == len(up) else []


def _reasons(incident: Incident, name: str, node: str) -> Iterator[Reason]:
    yield from _fail_counts(incident, name, node)
    yield from bans_on(incident, name, node)
    properties = properties_of(incident)
    if properties.get("node-health-strategy", "none" if properties else None) != "none":
        for attribute, line in _red_health(incident, node):
            yield _at(health_reason(name, node, attribute, "red", None), line)
    if properties.get("symmetric-cluster", "true").lower() not in TRUE and not constraints(incident, "location"):
        text = Phrase(
            "In such a cluster, a resource runs only on nodes that a location constraint gives a score of 0 or more"
        )
        yield _at(Reason("opt-in", text), property_source(incident, "symmetric-cluster"))


def _at(reason: Reason, place: Source | Evidence | None) -> Reason:
    return reason._replace(file=place.file, line=place.line) if place else reason


def bans_on(incident: Incident, name: str, node: str) -> Iterator[Reason]:
    """Yield the location constraints that ban a resource, or its group or clone, from a node."""
    names = holder_names(incident, name)
    for ban in constraints_on(incident, name, "location"):
        if ban.score in MINUS_INFINITY and not is_of_promotion(ban) and _applies(incident, ban, node):
            holder = next(resource for resource in ban.resources if resource in names)
            yield _at(ban_reason(ban.id, holder, node, None), ban.source)


def _applies(incident: Incident, constraint: Constraint, node: str) -> bool:
    """Say whether a constraint names a node, or its rule is met there; a status need not list the attributes."""
    if constraint.node is not None or not incident.attributes:
        return constraint.node == node
    rule = rule_of(constraint)
    attributes = {"#uname": node, **incident.attributes.get(node, {})}
    return bool(rule.children) and is_met(rule, Circumstances(instant(incident.window_us[1] or 0), attributes))


def rule_of(constraint: Constraint) -> Element:
    """Return the comparisons of node attributes in a constraint, as a CIB has them."""
    expressions: list[Element] = []
    for found in _EXPRESSION.finditer(constraint.text):
        comparison = {key: value for key, value in found.groupdict().items() if value}
        test = {"attribute": found["name"], "operation": found["test"]}
        expressions.append(Implied("expression", test if found["test"] else comparison, constraint.source.line))
    operator = "and" if _ALL.search(constraint.text) else "or"
    return Implied("rule", {"boolean-op": operator}, constraint.source.line, expressions)


@per_incident
def fail_counts_of(incident: Incident) -> dict[tuple[str, str], list[FailCount]]:
    """Return the fail counts of the last snapshot by resource and node."""
    found: dict[tuple[str, str], list[FailCount]] = {}
    for count in incident.fail_counts:
        found.setdefault((base_name(count.resource), count.node), []).append(count)
    return found


def _fail_counts(incident: Incident, name: str, node: str) -> Iterator[Reason]:
    for count in (
        each for holder in holder_names(incident, name) for each in fail_counts_of(incident).get((holder, node), ())
    ):
        is_reached = score_of(count.value) >= (score_of(count.threshold) or INFINITY)
        if is_reached:
            words = {"resource": name, "node": node, "count": count.value}
            text = Phrase(
                "{resource} failed on {node}, and may not run there until a clean-up (fail count {count})", **words
            )
            line = next(iter(line_of(incident, name, "fail-count")), None)
            yield _at(Reason("fail-count", text, resource=name, node=node), line)


@per_incident
def _red_health(incident: Incident, node: str) -> list[tuple[str, Source | Evidence | None]]:
    """Return the health attributes of a node that are red, with their proof: by the logs, then by a status."""
    of_node = (event for event in events_of(incident, "attribute-changed") if event.node == node)
    changes = distinct_events(event for event in of_node if (event.reason or "").startswith("#health"))
    logged = {event.reason or "": (event.value, Source(event.file, event.line)) for event in changes}
    found: list[tuple[str, Source | Evidence | None]] = [
        (name, source) for name, (value, source) in logged.items() if value == "red"
    ]
    for name, value in incident.attributes.get(node, {}).items():
        if name.startswith("#health") and value in ("red", *MINUS_INFINITY):
            found.append((name, next(iter(line_of(incident, name, value)), None)))
    return found


def state_of(node: NodeState) -> str:
    """Return the state of a node as a sentence: "node02 is in standby"."""
    state = node.state or ""
    if state.startswith("standby"):
        return Phrase("{node} is in standby", node=node.name)
    if state == "maintenance":
        return Phrase("{node} is in maintenance", node=node.name)
    return (
        Phrase("{node} is offline", node=node.name)
        if state.lower() == "offline"
        else Phrase("{node} is {state}", node=node.name, state=state)
    )

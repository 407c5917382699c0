"""Makes one finding of a fault that came back after a long pause, or that the daemons of several nodes report."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import timedelta

from ha_report.diagnosis.advice import CLEAN_UP
from ha_report.diagnosis.build_finding import LONGEST_PAUSE_US, cleanups
from ha_report.diagnosis.equal_failures import cause_of
from ha_report.diagnosis.graph import Claims, Edge, Relation
from ha_report.diagnosis.investigation.hypothesis import Basis
from ha_report.diagnosis.subjects import failures_of_each
from ha_report.incident.finding import Aspect, Finding, Part, Topic
from ha_report.incident.incident import Incident
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failures import failures
from ha_report.incident.phrases import date_and_clock, listed
from ha_report.times import microseconds
from ha_report.translation import Phrase

Merged = tuple[Finding, list[Edge]]  # the claim that stays, and an edge from it to each of the others


def recurrences(incident: Incident, claims: Claims) -> Iterator[Merged]:
    """Yield each fault that has several claims."""
    yield from _failures_again(incident, claims)
    yield from _messages_of_nodes(claims)


def _failures_again(incident: Incident, claims: Claims) -> Iterator[Merged]:
    """Yield the latest claim of equal ones, as it tells the present.  Close ones differ, or their rule had joined them."""
    known = failures(incident)
    failed = {
        number: [known[each] for each in sorted(own)]
        for number, own in zip(claims, failures_of_each(incident, claims.values()), strict=True)
    }
    times = {number: each.time for number, each in claims.items() if each.time and each.resource and failed[number]}
    groups: dict[tuple[object, ...], list[int]] = defaultdict(list)
    for number in sorted(times, key=times.__getitem__):
        alike = groups[_fault_of(claims[number], failed[number])]
        if not alike or times[number] - times[alike[-1]] > timedelta(microseconds=LONGEST_PAUSE_US):
            alike.append(number)
    for *earlier, latest in groups.values():
        if earlier:
            every = list(dict.fromkeys(failure for number in (*earlier, latest) for failure in failed[number]))
            finding = _with_earlier(incident, claims[latest], [claims[number] for number in earlier], every)
            yield finding, [Edge(latest, Relation.RECURS, number) for number in earlier]


def _fault_of(finding: Finding, failed: Sequence[Failure]) -> tuple[object, ...]:
    results = frozenset((failure.operation, failure.rc) for failure in failed)
    return finding.rule, finding.resource, cause_of(finding), results


def _with_earlier(incident: Incident, latest: Finding, earlier: Sequence[Finding], every: Sequence[Failure]) -> Finding:
    """Return a claim with the count of all its failures, and the clean-ups that the earlier ones still need."""
    own = [failure for failure in every if failure.resource == every[-1].resource]
    times = [microseconds(each.time) for failure in own for each in failure.operations if each.time]
    sentence = Phrase(
        "In all, it failed this way {count} times on {nodes}, first at {time} and last at {end}.",
        count=sum(failure.count for failure in own),
        nodes=listed(dict.fromkeys(failure.node or Phrase("its node") for failure in own)),
        time=date_and_clock(min(times, default=None)),
        end=date_and_clock(max(times, default=None)),
    )
    if any(tested.basis == Basis.COMPARED.value for each in earlier for tested in each.claim.tested):
        compared = Phrase("The first and the latest were investigated; the others have the same result and messages.")
        sentence = Phrase.joined([sentence, compared])
    remedy = list(latest.remedy)
    if CLEAN_UP in remedy:
        place = remedy.index(CLEAN_UP) + 1
        remedy[place:place] = [command for command in cleanups(incident, own) if command not in remedy]
    return latest._replace(
        parts=(*latest.parts, Part(Aspect.IMPACT, sentence, earlier[0].evidence[:1])), remedy=tuple(remedy)
    )


def _messages_of_nodes(claims: Claims) -> Iterator[Merged]:
    """Yield the first claim on a message that other nodes logged too, and that needs the same steps there."""
    groups: dict[tuple[object, ...], dict[str, int]] = defaultdict(dict)
    for number, finding in claims.items():
        if finding.claim.topic is Topic.MESSAGE and finding.node and finding.evidence:
            message = finding.evidence[0].text.rpartition(": ")[2]
            steps = tuple(step for step in finding.remedy if step.startswith("$ "))
            key = finding.symptom, finding.severity, finding.resource, finding.claim.over_us is None, message, steps
            groups[key].setdefault(finding.node, number)
    for by_node in groups.values():
        (_, *nodes), (first, *others) = by_node, by_node.values()
        if others:
            sentence = Phrase("The same was reported on {nodes}, so the steps apply there too.", nodes=listed(nodes))
            part = Part(Aspect.IMPACT, sentence, tuple(claims[number].evidence[0] for number in others))
            claim = claims[first].claim._replace(nodes=(*claims[first].claim.nodes, *nodes))
            finding = claims[first]._replace(parts=(*claims[first].parts, part), claim=claim)
            yield finding, [Edge(first, Relation.RECURS, number) for number in others]

"""What an incident cost: the downtime of each service, and the state when the files end."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from functools import reduce

from ha_report.incident.configuration_lookups import primitives_in
from ha_report.incident.history.downtime import DOWN, Gap
from ha_report.incident.history.stays import stays_of
from ha_report.incident.wording.times import duration_text
from ha_report.times import SECOND
from ha_report.translation import Phrase
from reports.formatting import list_text
from reports.no_failure import has_logs
from reports.postmortem.subject import Subject

HEAD = (Phrase("Service"), Phrase("First down"), Phrase("Running again"), Phrase("Downtime"))
NOT_KNOWN, STILL_DOWN = Phrase("not known"), Phrase("still down")
MOST_NAMED = 8  # services in a sentence or in a row


def downtime_rows(subject: Subject) -> list[tuple[str, ...]]:
    """Return a row for each service that was down, first those that still are; services with the same times share one."""
    by_service: dict[str, list[Gap]] = defaultdict(list)
    for gap in subject.gaps:
        by_service[gap.resource].append(gap)
    cells = {name: _cells(subject, gaps) for name, gaps in by_service.items()}
    for outage in subject.report.state.outages:
        if outage.trouble == "down":
            since_us, end_us = outage.since_us, subject.report.state.time_us
            length = _at_least(end_us - since_us) if since_us and end_us else NOT_KNOWN
            for name in primitives_in(subject.incident, outage.name):
                cells.setdefault(name, (subject.clock(since_us) if since_us else NOT_KNOWN, STILL_DOWN, length))
    services: dict[tuple[str, ...], list[str]] = defaultdict(list)
    for name, times in cells.items():
        services[times].append(name)
    rows = [(list_text(names, MOST_NAMED), *times) for times, names in services.items()]
    return sorted(rows, key=lambda row: STILL_DOWN not in row)


def _cells(subject: Subject, gaps: Sequence[Gap]) -> tuple[str, ...]:
    begin, last = subject.clock(gaps[0].begin_us), gaps[-1]
    if last.kind != DOWN:
        return begin, NOT_KNOWN, NOT_KNOWN
    total_us = sum((gap.end_us or subject.report.state.time_us or gap.begin_us) - gap.begin_us for gap in gaps)
    length = _length(total_us) if last.end_us else _at_least(total_us)
    if len(gaps) > 1:
        length = Phrase("{length} in {count} interruptions", length=length, count=str(len(gaps)))
    if last.end_us is None:
        return begin, STILL_DOWN, length
    end = subject.clock(last.end_us)
    return begin, end if _ran_again(subject, last) else Phrase("disabled or removed at {time}", time=end), length


def _ran_again(subject: Subject, gap: Gap) -> bool:
    """Say whether a start ended a gap; it also ends when the service is no longer meant to run."""
    return any(stay.begin_us == gap.end_us for stay in stays_of(subject.incident, gap.resource))


def _length(length_us: int) -> str:
    return duration_text(max(length_us / SECOND, 0.1))


def _at_least(length_us: int) -> str:
    return Phrase("at least {length}", length=_length(length_us)) if length_us >= SECOND else NOT_KNOWN


def longest_interruption(subject: Subject) -> Iterator[str]:
    """Yield the sentence on the services that were down and run again."""
    last = {gap.resource: gap for gap in subject.gaps}
    lasting = {name for name, gap in last.items() if not _ran_again(subject, gap)}
    totals: dict[str, int] = defaultdict(int)
    for gap in subject.gaps:
        if gap.end_us is not None and gap.resource not in lasting:
            totals[gap.resource] += gap.end_us - gap.begin_us
    if totals:
        yield Phrase.counted(
            "{services} was down for {length} in total.",
            "{services} were down for up to {length} each.",
            len(totals),
            services=list_text(list(totals), MOST_NAMED),
            length=_length(max(totals.values())),
        )


def earlier_signs(subject: Subject) -> Iterator[str]:
    """Yield that a service was failing before its downtime, which counts from when it stopped."""
    begin_us = next((gap.begin_us for gap in subject.gaps if gap.resource == subject.resource), 0)
    for failure in subject.failed("monitor")[:1]:
        if failure.time_us and begin_us - failure.time_us > SECOND:
            yield Phrase(
                "{resource} had already failed a health check at {time}, so users may have been affected for longer.",
                resource=failure.resource,
                time=subject.clock(failure.time_us),
            )


def is_uninterrupted(subject: Subject) -> bool:
    """Say whether logs and status together show that the services ran throughout."""
    state, finding = subject.report.state, subject.finding
    is_seen = state.has_status and state.resources > 0 and not state.resources_unknown and has_logs(subject.incident)
    lacks_quorum = subject.report.cluster.quorum is False or bool(finding and finding.claim.includes_quorum)
    has_moved = any(step.resource and subject.covers(step.time_us, 0) for step in subject.steps)
    has_failed = subject.failures or (subject.resource and subject.report.verdict.severity == "error")
    is_disturbed = has_moved or has_failed or subject.has_step("split")
    return is_seen and not (state.outages or state.degraded or state.hidden or lacks_quorum or is_disturbed)


def final_state(subject: Subject) -> Iterator[str]:
    """Yield the sentences on the state when the files end."""
    state = subject.report.state
    facts = list(_troubles(subject))
    if not facts and state.has_status and state.resources and not (state.hidden or state.resources_unknown):
        facts = [Phrase("the cluster reported no service as down")]
    if facts:
        whole = reduce(lambda before, fact: Phrase("{clause}; {next}", clause=before, next=fact), facts)
        time = subject.clock(state.time_us) if state.time_us else None
        yield (
            Phrase("At {time}, when the records end, {facts}.", time=time, facts=whole)
            if time
            else Phrase("At the end of the records, {facts}.", facts=whole)
        )


def _troubles(subject: Subject) -> Iterator[str]:
    state = subject.report.state
    names: dict[str, list[str]] = defaultdict(list)
    for outage in state.outages:
        names[outage.trouble] += primitives_in(subject.incident, outage.name)
    down, nodes = names["down"], [node.name for node in state.members.down]
    unknown = names["unsure"] + names["not monitored"]
    flapping, degraded = [service.name for service in state.flapping], [clone.name for clone in state.degraded]

    def of(found: Sequence[str]) -> dict[str, str]:
        return {"names": list_text(found, MOST_NAMED)}

    clauses = (
        (down, Phrase.counted("{names} was still down", "{names} were still down", len(down), **of(down))),
        (names["runs twice"], Phrase("{names} still ran on two nodes at once", **of(names["runs twice"]))),
        (names["not promoted"], Phrase("{names} had no primary instance", **of(names["not promoted"]))),
        (unknown, Phrase("the state of {names} was unknown", **of(unknown))),
        (flapping, Phrase("{names} kept failing and restarting", **of(flapping))),
        (degraded, Phrase("{names} ran on fewer nodes than configured", **of(degraded))),
        (
            nodes,
            Phrase.counted(
                "{names} was out of the cluster", "{names} were out of the cluster", len(nodes), **of(nodes)
            ),
        ),
        (state.members.sides, Phrase("the cluster was still split")),
        (subject.report.cluster.quorum is False and not state.members.sides, Phrase("the cluster had no quorum")),
    )
    return (clause for found, clause in clauses if found)

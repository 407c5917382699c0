"""Keeps the finding of an earlier bundle on an outage that only its look at the nodes showed."""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Source
from ha_report.common.phrases import format_date_time
from ha_report.common.times import utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.claims.earlier_causes import ClaimsOf
from ha_report.diagnosis.findings.new_claim import tied_to
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.facts.all_facts import facts_of_resource
from ha_report.facts.effects import OUTAGES
from ha_report.history.periods import history_of
from ha_report.incidents.unnoticed_outages import rests_on, unnoticed_outages
from ha_report.results.claim import Claim, Reasoning
from ha_report.results.finding import Finding, Links
from ha_report.results.finding_wording import Aspect, Gist, Part


class PastOutage(NamedTuple):
    """What a finding needs of an outage that only a bundle of its time explains."""

    resource: str
    begin_us: int | None
    end_us: int | None
    sources: tuple[Source, ...]  # the lines in which that bundle shows it
    facts: tuple[str, ...] = ()


def claims_of_earlier_looks(data: ClusterData, claims_of: ClaimsOf) -> Iterator[tuple[PastOutage, Finding]]:
    """Yield each such outage with the claim of the last bundle that saw it, without its steps."""
    for outage in (*_unnoticed_and_over(data), *_stops_by_hand(data)):
        earlier = {source.file for source in outage.sources} & data.series.outdated
        for position in sorted({data.series.positions[file] for file in earlier}, reverse=True):
            bundle = data.series.earlier[position]
            lasting = (each for each in claims_of(bundle.data) if each.claim.over_us is None)
            cited = map(data.series.citing_kept_files, lasting)
            if finding := next((each for each in cited if is_about(each, outage)), None):
                yield outage, _as_past(data, finding, outage, bundle.time_us)
                break


def _unnoticed_and_over(data: ClusterData) -> Iterator[PastOutage]:
    for outage in unnoticed_outages(data):
        if outage.end and outage.end.time_us:
            yield PastOutage(outage.parts[0], outage.begin.time_us, outage.end.time_us, outage.sources)


def _stops_by_hand(data: ClusterData) -> Iterator[PastOutage]:
    """Yield the stops that only a bundle of their time explains, as no monitor failed."""
    for stop in (stop for stop in history_of(data).unwatched_stops if stop.seen_us):
        outages = facts_of_resource(data, stop.resource, *OUTAGES)
        for fact in [fact for fact in outages if stop.stop.source in fact.sources][:1]:
            end_us = fact.end.time_us if fact.end else None
            yield PastOutage(stop.resource, fact.begin.time_us, end_us, (stop.stop.source,), (fact.id,))


def is_about(finding: Finding, outage: PastOutage) -> bool:
    """Say whether a claim rests on a line that shows `outage`, and explains nothing that the cluster saw."""
    explains_past = finding.claim.facts and finding.claim.over_us
    explains_record = finding.claim.failures or explains_past
    return not explains_record and rests_on(finding, outage.sources)


def _as_past(data: ClusterData, finding: Finding, outage: PastOutage, bundle_us: int) -> Finding:
    """Drop all that refers to the facts and troubles of the finding's own bundle."""
    trouble = trouble_of_state(resource=outage.resource, node=finding.node, time_us=outage.begin_us)
    origin = Part(Aspect.CAUSE, Phrase("This is from the bundle of {time}.", time=format_date_time(bundle_us)))
    reasoning = Reasoning(basis=finding.basis)
    claim = Claim(depth=finding.claim.depth, facts=outage.facts, over_us=outage.end_us, reasoning=reasoning)
    time = utc(outage.begin_us)
    past = finding._replace(severity="warning", time=time, steps=(), checks=(), claim=claim, links=Links())
    parts = (part._replace(facts=(), claim=None) for part in finding.wording.parts)
    return tied_to(data, trouble, past).reworded(parts=(*parts, origin), gist=Gist())

"""Keeps the finding of an earlier bundle on an outage that only its look at the nodes showed."""

from collections.abc import Iterator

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
from ha_report.facts.lapse import Lapse
from ha_report.history.periods import history_of
from ha_report.incidents.lapses import lapses_of
from ha_report.results.claim import Claim, Reasoning
from ha_report.results.finding import Finding, Links
from ha_report.results.finding_wording import Aspect, Gist, Part


def claims_on_past_lapses(data: ClusterData, claims_of: ClaimsOf) -> Iterator[tuple[Lapse, Finding]]:
    """Yield each lapse that is over with the claim of the last bundle that saw it, without its steps."""
    unnoticed: list[tuple[Lapse, tuple[str, ...]]] = [
        (lapse, ()) for lapse in lapses_of(data) if lapse.end and lapse.end.time_us
    ]
    for lapse, facts in (*unnoticed, *_stops_by_hand(data)):
        earlier = {source.file for source in lapse.sources} & data.series.outdated
        for position in sorted({data.series.positions[file] for file in earlier}, reverse=True):
            bundle = data.series.earlier[position]
            lasting = (each for each in claims_of(bundle.data) if each.claim.over_us is None)
            cited = map(data.series.citing_kept_files, lasting)
            if finding := next((each for each in cited if is_about(each, lapse)), None):
                yield lapse, _as_past(data, finding, lapse, bundle.time_us, facts)
                break


def _stops_by_hand(data: ClusterData) -> Iterator[tuple[Lapse, tuple[str, ...]]]:
    """Yield the stops that only a bundle of their time explains, as no monitor failed, each with the id of its outage."""
    for stop in (stop for stop in history_of(data).unwatched_stops if stop.seen_us):
        outages = facts_of_resource(data, stop.resource, *OUTAGES)
        for fact in [fact for fact in outages if stop.stop.source in fact.sources][:1]:
            lapse = Lapse(stop.resource, fact.begin, fact.end, is_certain=True, why="", sources=(stop.stop.source,))
            yield lapse, (fact.id,)


def is_about(finding: Finding, lapse: Lapse) -> bool:
    """Say whether a claim rests on a line that shows a lapse, and explains nothing that the cluster saw."""
    explains_past = finding.claim.facts and finding.claim.over_us
    explains_record = finding.claim.failures or explains_past
    return not explains_record and any(Source(*line[:2]) in lapse.sources for line in finding.evidence)


def _as_past(data: ClusterData, finding: Finding, lapse: Lapse, bundle_us: int, facts: tuple[str, ...]) -> Finding:
    """Drop all that refers to the facts and troubles of the finding's own bundle."""
    trouble = trouble_of_state(resource=lapse.resource, node=finding.node, time_us=lapse.begin.time_us)
    origin = Part(Aspect.CAUSE, Phrase("This is from the bundle of {time}.", time=format_date_time(bundle_us)))
    reasoning = Reasoning(basis=finding.basis)
    claim = Claim(depth=finding.claim.depth, facts=facts, over_us=lapse.end and lapse.end.time_us, reasoning=reasoning)
    time = utc(lapse.begin.time_us)
    past = finding._replace(severity="warning", time=time, steps=(), checks=(), claim=claim, links=Links())
    parts = (part._replace(facts=(), claim=None) for part in finding.wording.parts)
    return tied_to(data, trouble, past).reworded(parts=(*parts, origin), gist=Gist())

"""Records in a claim which changes its finding connects with the fault, so that nobody has to search again."""

from collections.abc import Hashable

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.changes import Change
from ha_report.cluster.model.core import Evidence, Source
from ha_report.common.times import SECOND
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.facts.of_changes_and_jobs import change_facts
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect


def with_trigger_ids(data: ClusterData, finding: Finding) -> Finding:
    """Add to a finished finding the changes that are its triggers, prove its cause, or name the faulty thing."""
    earlier = finding.claim.reasoning.earlier
    by_source = _change_ids_with_twins(data, earlier.bundle) if earlier else _change_ids(data)
    ids = (by_source.get(Source(line.file, line.line)) for line in _connected_lines(finding))
    reasoning = finding.claim.reasoning._replace(triggers=tuple(dict.fromkeys(filter(None, ids))))
    return finding._replace(claim=finding.claim._replace(reasoning=reasoning))


def _connected_lines(finding: Finding) -> list[Evidence]:
    """Return the proof of a finding without the changes that it only mentions."""
    faulty = finding.claim.reasoning.faulty_object
    lines = [*part.proof for part in finding.wording.parts if part.is_trigger or part.aspect is Aspect.CAUSE]
    changed = [*part.proof for part in finding.wording.parts if part.aspect is Aspect.CHANGED]
    if not changed:
        return [*lines, *finding.evidence]
    return [*lines, *(line for line in changed if faulty and faulty in line.text)]


@per_cluster
def _change_ids(data: ClusterData) -> dict[Source, str]:
    return {source: fact.id for fact in facts_of(data, FactKind.CHANGED) for source in fact.sources[:1]}


@per_cluster
def _change_ids_with_twins(data: ClusterData, position: int) -> dict[Source, str]:
    """Return `_change_ids`, and also the lines on the same changes in the earlier bundle at `position`.

    A cause that was decided on that bundle cites its files, but a change that several bundles show cites the latest.
    """
    ids = {_identity(change): fact.id for change, fact in change_facts(data).items()}
    twins = {}
    for change in change_facts(data.series.earlier[position].data):
        if change.sources and _identity(change) in ids:
            twins[change.sources[0]] = ids[_identity(change)]
    return twins | _change_ids(data)


def _identity(change: Change) -> Hashable:
    return change.time_us // SECOND, change.node, change.kind, change.effect, change.subject, change.name

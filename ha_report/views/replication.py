"""Lists the states of all copies over time, and the periods in which a replica did not follow."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.copies.copy_sentences import gap_clause, witness_words
from ha_report.copies.gaps import gaps_in_window
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.states import copy_history
from ha_report.evidence.troubles.from_replicas import trouble_of_gap
from ha_report.results.finding import Finding
from reports.content.replication_data import CopyPeriod, GapEntry


def copy_periods(data: ClusterData) -> Iterator[CopyPeriod]:
    """Yield the periods copy by copy."""
    for resource in replicated_resources(data):
        for node, states in copy_history(data, resource).items():
            times = [None if copy.time_us == END_OF_TIME else copy.time_us for copy in states]
            for copy, begin_us, end_us in zip(states, times, [*times[1:], None], strict=False):
                yield CopyPeriod(
                    resource=resource,
                    node=node,
                    state=copy.state.value,
                    reported=witness_words(copy),
                    begin_us=begin_us,
                    end_us=end_us,
                    lasts=copy is states[-1],
                    sources=copy.sources,
                )


def gap_entries(data: ClusterData, findings: Sequence[Finding]) -> Iterator[GapEntry]:
    """Yield the gaps, each with the title of its finding if it has one."""
    by_trouble = {finding.claim.reasoning.trouble_id: finding for finding in findings}
    for gap in gaps_in_window(data):
        finding = by_trouble.get(trouble_of_gap(data, gap).id)
        yield GapEntry(
            resource=gap.resource,
            node=gap.copy.node,
            state=gap.copy.state.value,
            primary=gap.primary,
            spares=gap.spares,
            begin_us=gap.begin_us,
            end_us=gap.end_us,
            may_have_ended_earlier=gap.may_have_ended_earlier,
            title=finding.title if finding else gap_clause(data, gap),
            sources=gap.copy.sources,
            proof=finding.evidence if finding else (),
        )

"""Checks that the replicas of a database follow their primary.  DRBD and HANA have checks of their own."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Source
from ha_report.copies.agent_tables import DRBD, HANA
from ha_report.copies.copy_sentences import witness_words
from ha_report.copies.gaps import lasting_gaps
from ha_report.copies.model import CURRENT, ReplicationGap
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.states import copies_at, copy_at, copy_proof
from ha_report.diagnosis.advice.replicas import show_replication
from ha_report.diagnosis.checks.verdicts import PASSED, Verdicts, Violation, check, failing_if


@check("replicas-in-sync")
def _check_replicas(data: ClusterData) -> Verdicts:
    for resource, table in replicated_resources(data).items():
        if table is HANA or table is DRBD:
            continue
        if gaps := lasting_gaps(data, resource):
            yield from (_violation(data, gap) for gap in gaps)
        elif sum(copy.state in CURRENT for copy in copies_at(data, resource)) > 1:
            yield PASSED


def _violation(data: ClusterData, gap: ReplicationGap) -> Violation:
    copy = copy_at(data, gap.resource, gap.copy.node)  # it may be catching up by now
    is_refused = replicated_resources(data)[gap.resource].refuses_stale and gap.copy.counts_as_broken
    return Violation(
        "refused" if is_refused else "promotable",
        [Source(line.file, line.line) for line in copy_proof(data, copy)],
        [show_replication(data, gap)],
        at_most=failing_if(not gap.spares),
        resource=gap.resource,
        node=gap.copy.node,
        state=witness_words(copy),
    )

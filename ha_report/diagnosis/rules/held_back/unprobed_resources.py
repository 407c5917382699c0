"""Resources that a status lists as stopped only because it was taken right after a clean-up."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.phrases import abbreviated_list
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import status_check
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.knowledge.confidence import LIKELY
from ha_report.logs.reader.status_lines import status_line_of
from ha_report.results.finding import Finding
from ha_report.results.step import Step


@rule("status-before-probes")
def status_before_probes(data: ClusterData) -> Iterator[Finding]:
    """Say that the last status was taken before the cluster had probed the resources whose state a clean-up erased."""
    names = data.snapshots[-1].unprobed if data.snapshots else ()
    if not names:
        return
    title = Phrase("The clean-up has just erased the recorded state of {resources}", resources=abbreviated_list(names))
    details = Phrase("Such a resource is listed as stopped until the cluster has probed it again, even while it runs.")
    draft = Finding(
        severity="warning",
        evidence=status_line_of(data, names[0], "Stopped"),
        steps=(Step.search(Phrase("Wait a minute, and take a new status:"), *status_check(data).commands),),
    )
    yield decided_finding(data, trouble_of_state(), draft, state_cause(title, LIKELY, details))

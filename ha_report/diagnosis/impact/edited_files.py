"""Does not ask for the repair of a file that somebody has edited since it made a service fail."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.nodes.node_paths import has_fixed_content, status_of
from ha_report.common.phrases import format_time
from ha_report.common.translation import Phrase
from ha_report.evidence.validity.node_facts import has_changed_since
from ha_report.incidents.cause_objects import objects_of_cause
from ha_report.incidents.decided_troubles import trouble_of_finding
from ha_report.results.claim import Basis
from ha_report.results.finding import Finding
from ha_report.results.step import Purpose, Step
from ha_report.results.untested_repair import UNTESTED_REPAIR


def with_check_of_edited_file(data: ClusterData, finding: Finding) -> Finding:
    """Replace the repairs with a check, if only a message of that time blames the file, and nothing is down."""
    claim, trouble = finding.claim, trouble_of_finding(data, finding)
    if finding.basis is not Basis.STATED or claim.outages or not (trouble and trouble.failure and trouble.node):
        return finding
    if any(UNTESTED_REPAIR in step.name for step in finding.steps):
        return finding  # a start on another node tells more
    objects = objects_of_cause(data, finding) if {*claim.nodes} <= {trouble.node} else None
    path = objects.only_file() if objects else None
    status = status_of(data, trouble.node, path) if path and has_fixed_content(path) else None
    if status is None or status.kind != "file" or status.changed_us is None:
        return finding
    kept = tuple(step for step in finding.steps if step.purpose is not Purpose.REPAIR or step.is_clean_up)
    if kept == finding.steps or not has_changed_since(data, trouble, status.path):
        return finding
    sentence = Phrase(
        "{path} on {node} was changed at {time}, after the failure. Check that this has removed the fault.",
        path=status.path,
        node=trouble.node,
        time=format_time(status.changed_us),
    )
    return finding._replace(steps=(Step(sentence), *kept))

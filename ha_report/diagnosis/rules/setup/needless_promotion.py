"""Clones that are promotable, although their agent has no promoted role."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_of, agent_type
from ha_report.cluster.config.promotion_support import cannot_be_promoted
from ha_report.cluster.model.core import UNPROMOTED, base_name
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import show_configuration
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.knowledge.confidence import CERTAIN
from ha_report.logs.reader.status_lines import status_line_of
from ha_report.results.finding import Finding
from ha_report.results.step import Step


@rule("needless-promotion")
def agent_not_promotable(data: ClusterData) -> Iterator[Finding]:
    """Say that a clone is promotable, although its agent has no promote action."""
    clones = {base_name(row.id): row.parent for row in data.resources if row.role in UNPROMOTED}
    for name, clone in clones.items():
        if cannot_be_promoted(data, name):
            yield _finding(data, name, clone or name)


def _finding(data: ClusterData, name: str, clone: str) -> Finding:
    title = Phrase(
        "{resource} is in a promotable clone, but can never be promoted: its agent {agent} has no promote action",
        resource=name,
        agent=agent_type(agent_of(data, name)),
    )
    step = Phrase(
        "Make the clone of {resource} a plain one, and remove the promoted role from any constraint on it. Check both:",
        resource=name,
    )
    draft = Finding(
        severity="warning",
        evidence=status_line_of(data, clone),
        steps=(Step.by_hand(step, *show_configuration(data)),),
    )
    return decided_finding(data, trouble_of_state(resource=name), draft, state_cause(title, CERTAIN))

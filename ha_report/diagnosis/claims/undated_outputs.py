"""Marks a finding that rests only on outputs of unknown age, and lets it advise no change."""

from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.phrases import format_time
from ha_report.common.translation import Phrase
from ha_report.incidents.undated_outputs import healthy_status, is_undated
from ha_report.knowledge.confidence import POSSIBLE
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.step import Step, StepKind

_OF_CLUSTER = (Topic.MESSAGE, Topic.NETWORK, Topic.SPLIT)  # a healthy status speaks against these


def with_unknown_age(data: ClusterData, finding: Finding) -> Finding:
    """If `finding` rests only on outputs that may be older than a healthy status, say so, and advise no change.

    If that status speaks against the finding, the finding is only a notice.
    """
    is_dated = finding.time or finding.claim.over_us
    if is_dated or finding.claim.topic not in (*_OF_CLUSTER, Topic.FAULT):
        return finding
    is_of_cluster = finding.claim.topic in _OF_CLUSTER
    if not finding.evidence or not all(
        is_undated(data, line, is_of_cluster=is_of_cluster) for line in finding.evidence
    ):
        return finding
    if (status := healthy_status(data)) is None:
        return finding
    sentence = Phrase(
        "This output is of unknown age. The status of {time} shows all nodes online, and nothing down.",
        time=format_time(status.time_us),
    )
    again = Step(Phrase("Take this output again, and give it to ha-report without the old one."), kind=StepKind.SEARCH)
    looks = (replace(step, alternatives=()) for step in finding.steps if step.commands and not step.actions)
    aged = finding._replace(steps=(*looks, again))
    aged = aged.reworded(outcome=Phrase("of unknown age"), parts=(Part(Aspect.CAUSE, sentence), *finding.wording.parts))
    if not is_of_cluster:
        return aged
    return aged._replace(confidence=POSSIBLE, severity="warning" if finding.claim.at_end.is_masked else "notice")

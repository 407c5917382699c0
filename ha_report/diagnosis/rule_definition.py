"""Defines `Rule`, a function that derives findings from the cluster data, and the decorator that declares one."""

from collections.abc import Callable, Iterator, Sequence
from typing import Any, NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.diagnosis.advice import status_check
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, LIKELY
from ha_report.results.claim import Depth, Topic
from ha_report.results.finding import Finding
from ha_report.results.step import without_void


class Rule(NamedTuple):
    """A rule, and how the engine treats its findings.

    `ha-report rules` shows the docstring of `find` after its first line, and the texts in `ha_report/knowledge/data/rules.toml`.
    """

    id: str  # stable: it is in report.json
    # Its arguments are the cluster data, and with `after_others` or `last_resort` the findings of all other rules.
    find: Callable[..., Iterator[Finding]]
    topic: Topic = Topic.FAULT  # the topic of all its claims
    depth: Depth = Depth.CAUSE  # the deepest explanation that its claims can give
    repeats: bool = False  # repeated findings on a node or resource are merged into one with a count
    general: bool = False  # describes the failure more than its cause, so it loses a tie against other rules
    last_resort: bool = False  # is dropped if any other rule explains the same failure
    until_node_returns: bool = False  # is about a node that is down, so it is over when the node is back
    follows_fencing: bool = False  # is about the aftermath of a fencing, so a linked cause explains only that fencing
    about_replicas: bool = False  # is about the copies of replicated data
    after_others: bool = False  # looks at what no other rule explains

    def __call__(self, data: ClusterData, findings: Sequence[Finding] = ()) -> Iterator[Finding]:
        """Yield the findings of the rule; `findings` are those of the other rules."""
        found = self.find(data, findings) if self.after_others or self.last_resort else self.find(data)
        for finding in found:
            claim = finding.claim._replace(
                topic=self.topic,
                depth=max(finding.claim.depth, self.depth),
                scope=finding.claim.scope._replace(is_about_replicas=self.about_replicas),
            )
            # By default, a repair is verified by checking the cluster's status.
            is_repair = without_void(finding.steps) and self.depth is not Depth.ADVICE and not self.after_others
            checks = finding.checks
            if is_repair and not checks:
                checks = (status_check(data),)
            yield finding._replace(rule=self.id, claim=claim, checks=checks)


def rule(name: str, **traits: Any) -> Callable[[Callable[..., Iterator[Finding]]], Rule]:
    """Return a decorator that turns a function into a rule. `traits` are the other fields of `Rule`."""
    return lambda find: Rule(name, find, **traits)


def with_shown_confidence(finding: Finding) -> Finding:
    """Return a finding with the confidence in its cause, as reports show it."""
    if finding.confidence == CAUSE_UNKNOWN:
        return finding._replace(confidence=LIKELY)
    return finding

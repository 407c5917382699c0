"""Checks that Pacemaker can read the scores in the configuration.

It takes anything else for 0, or from 2.1.9 on ignores the constraint.  Source: lib/common/scores.c.
"""

from collections.abc import Iterator
lazy from difflib import get_close_matches

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.configuration import Constraint
from ha_report.common.safe_regex import lazy_compile
from ha_report.diagnosis.checks.cluster import configuration_of, needs_configuration
from ha_report.diagnosis.checks.verdicts import PASSED, Verdicts, Violation, Words, check

_SCORE = lazy_compile(
    r"(?i)\s*(?:[+-]?(?:INF(?:INITY)?$|\d)|(?:red|yellow|green)$)"
)  # what follows a number is ignored
_SHORT_INFINITY = ("inf", "+inf", "-inf")  # crmsh spells it out in a constraint, but not in an attribute
_STICKINESS = "resource-stickiness"


@check("readable-scores", needs_configuration)
def _check_readable_scores(data: ClusterData) -> Verdicts:
    yield PASSED
    for constraint in filter(_has_unreadable_score, configuration_of(data).constraints):
        words: Words = {
            "kind": constraint.kind,
            "name": constraint.id or constraint.text,
            "score": constraint.score or "",
        }
        yield Violation("constraint", [constraint.source], (), resource=constraint.resources[0], **words)
    yield from _unreadable_stickiness(data)


def _has_unreadable_score(constraint: Constraint) -> bool:
    """Say whether a constraint's score is no score.  A rule may name a node attribute instead, unless that is a near miss."""
    score = constraint.score
    if constraint.kind not in ("location", "colocation") or not (score and constraint.resources) or _SCORE.match(score):
        return False
    may_be_attribute = constraint.kind == "location" and "rule" in constraint.text.lower()
    return not may_be_attribute or bool(get_close_matches(score.lstrip("+-").upper(), ["INFINITY"], cutoff=0.8))


def _is_stickiness(value: str) -> bool:
    return bool(_SCORE.match(value)) and value.lower() not in _SHORT_INFINITY


def _unreadable_stickiness(data: ClusterData) -> Iterator[Violation]:
    configuration = configuration_of(data)
    default, source = configuration.rsc_defaults.get(_STICKINESS), configuration.rsc_default_sources.get(_STICKINESS)
    if default and source and not _is_stickiness(default):
        yield Violation("default", [source], (), score=default)
    for resource in configuration.resources:
        value = resource.meta.get(_STICKINESS)
        if value and not _is_stickiness(value):
            yield Violation("stickiness", [resource.source], (), resource=resource.id, score=value)

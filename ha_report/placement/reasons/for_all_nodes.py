"""Merges reasons that are the same on several nodes, so that each is stated once."""

from collections.abc import Iterable

from ha_report.cluster.grouping import grouped
from ha_report.common.phrases import listed
from ha_report.common.translation import with_words
from ha_report.placement.reasons.reason import Reason, links_of

# Kinds of reason whose text still reads well with a list of nodes. The clauses of all kinds do.
_MERGEABLE_KINDS = (
    "location", "opt-in", "discovery", "promotion-ban", "no-promotion-score", "node-attribute", "built-in-attribute",
    "health", "no-connectivity", "not-measured", "disk-space", "disk-use", "missing-vote", "fail-count",
    "firewall", "capacity", "capacity-taken",
)  # fmt: skip
_MAX_NODES = 4


def merge_across_nodes(reasons: Iterable[Reason]) -> list[Reason]:
    """Merge the reasons that differ only in their node."""

    def key(reason: Reason) -> str:
        if reason.kind in _MERGEABLE_KINDS:
            return _replace_node(reason.text, reason.node, "NODE")
        return reason.text

    return [
        group[0]._replace(text=_with_node_list(group[0].text, group)) if group[0].kind in _MERGEABLE_KINDS else group[0]
        for group in grouped(reasons, key).values()
    ]


def root_clauses(reasons: Iterable[Reason]) -> list[str]:
    """Return the clauses of the reasons' deepest causes, for a title. Reasons without a clause are skipped."""
    deepest = (link for reason in reasons for link in [cause for cause in links_of(reason) if cause.clause][-1:])
    groups = grouped(deepest, lambda link: _replace_node(link.clause or "", link.node, "NODE"))
    return [_with_node_list(group[0].clause or "", group) for group in groups.values()]


def _with_node_list(text: str, group: list[Reason]) -> str:
    return _replace_node(text, group[0].node, listed((reason.node or "" for reason in group), _MAX_NODES))


def _replace_node(text: str, node: str | None, replacement: str) -> str:
    return with_words(text, lambda word: replacement if word == node else word)

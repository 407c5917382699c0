"""Words the chains of several nodes together: what holds for each of them is said once."""

from collections.abc import Iterable

from ha_report.incident.grouping import grouped
from ha_report.incident.wording.phrases import listed
from ha_report.placement.reasons.reason import Reason, links_of
from ha_report.translation import with_words

# Their sentences read well with a list of nodes in place of one; so do all clauses.
_FIT_FOR_LISTS = (
    "location", "opt-in", "discovery", "promotion-ban", "no-promotion-score", "node-attribute", "built-in-attribute",
    "health", "no-connectivity", "not-measured", "disk-space", "disk-use", "missing-vote", "fail-count",
    "firewall", "capacity", "capacity-taken",
)  # fmt: skip
_MOST_NODES = 4


def merged(reasons: Iterable[Reason]) -> list[Reason]:
    """Return the reasons, with one for all that differ only in their node."""

    def key(reason: Reason) -> str:
        return _about(reason.text, reason.node, "NODE") if reason.kind in _FIT_FOR_LISTS else reason.text

    return [
        same[0]._replace(text=_about_all(same[0].text, same)) if same[0].kind in _FIT_FOR_LISTS else same[0]
        for same in grouped(reasons, key).values()
    ]


def root_clauses(reasons: Iterable[Reason]) -> list[str]:
    """Return the deepest causes of some reasons as the ends of a headline; nothing for a reason without such words."""
    deepest = (link for reason in reasons for link in [each for each in links_of(reason) if each.clause][-1:])
    alike = grouped(deepest, lambda link: _about(link.clause or "", link.node, "NODE"))
    return [_about_all(same[0].clause or "", same) for same in alike.values()]


def _about_all(text: str, same: list[Reason]) -> str:
    return _about(text, same[0].node, listed((reason.node or "" for reason in same), _MOST_NODES))


def _about(text: str, node: str | None, others: str) -> str:
    return with_words(text, lambda word: others if word == node else word)

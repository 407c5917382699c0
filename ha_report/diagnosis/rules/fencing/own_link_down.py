"""Fence devices that fail their check while the node that checks them has lost a network link of its own."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.core import Evidence
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import networking
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.causes.network_cards import card_fault
from ha_report.evidence.on_trouble import evidence_on
from ha_report.evidence.troubles.from_failures import trouble_of_failure
from ha_report.history.operations.model import Failure
from ha_report.knowledge.confidence import LIKELY
from ha_report.results.claim import Basis
from ha_report.results.step import Step

_NO_ANSWER = lazy_compile(
    r"(?i)timed out|no route to host|unreachable|no response|unable to (?:connect|establish)|name resolution"
)
_LINK_IS_DEAD = lazy_compile(r"Monitoring of \S+ failed(?:\.|, \d+ retries left)")  # heartbeat/ethmonitor


def own_link_cause(data: ClusterData, failures: list[Failure]) -> Cause | None:
    """Return the cause if the device gave no answer, on one node only, when that node reported a dead link.

    A lost link of corosync does not count: the peer may have lost its power, together with its management board.
    """
    first, trouble = failures[0], trouble_of_failure(data, failures[0])
    unanswered = [event for event in trouble.reports if _NO_ANSWER.search(event.text)]
    if first.node is None or not (unanswered or first.timed_out):
        return None
    if not all(failure.node == first.node and _dead_link_lines(data, failure) for failure in failures):
        return None
    sentence = Phrase("Repair the link of {node}: check the interface, its cable and the switch.", node=first.node)
    return Cause(
        kind=CauseKind.STATE,
        basis=Basis.STATED,
        confidence=LIKELY,
        clause=Phrase("it got no answer while {node} had lost a network link", node=first.node),
        evidence=(*quotes(data, unanswered[:1]), *_dead_link_lines(data, first)),
        fix=(Step(sentence, (networking.INTERFACES.on(first.node),), changes_by_hand=True),),
    )


def _dead_link_lines(data: ClusterData, failure: Failure) -> tuple[Evidence, ...]:
    """Return what ethmonitor or the kernel reported of a dead link around a failure."""
    trouble = trouble_of_failure(data, failure)
    if reports := evidence_on(data, trouble).lines_near(_LINK_IS_DEAD):
        return (reports[0],)
    card = card_fault(data, trouble)
    return card.lines if card else ()

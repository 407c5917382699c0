"""Recognises a failure that the DC recorded itself, because no result arrived.  No agent gave that answer.

Sources: `action_timer_callback()` and `synthesize_timeout_event()` in daemons/controld of Pacemaker 3.0;
`cib_action_update()` in crmd of 1.1.
"""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import LINKS, cluster_daemons, system
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.history.operations.lost_results import NO_CALL, reports_of_loss
from ha_report.history.operations.model import Failure
from ha_report.knowledge.confidence import CAUSE_UNKNOWN
from ha_report.results.claim import Basis
from ha_report.results.step import Step

_EXIT_REASON = "did not return result in time"
_LOCAL_EXIT_REASON = "Local executor"
_MAX_REPORTS = 2


def lost_action_cause(data: ClusterData, failures: list[Failure]) -> Cause | None:
    """Return the conclusion that the DC gave up waiting for a result; None if the node did send one."""
    first = failures[0]
    reports = reports_of_loss(data, first)
    if not (reports or _EXIT_REASON in first.reason or (first.timed_out and first.first.call == NO_CALL)):
        return None
    steps = [
        Step.search(
            Phrase("On {node|that node}, check that Pacemaker's daemons are running, and the load:", node=first.node),
            cluster_daemons.CLUSTER_PROCESSES,
            system.UPTIME,
        )
    ]
    is_on_dc = first.reason.startswith(_LOCAL_EXIT_REASON) or any(event.writer == first.node for event in reports)
    if not is_on_dc:
        steps.append(Step.search(Phrase("Check the links between the nodes:"), LINKS))
    return Cause(
        kind=CauseKind.STATE,
        basis=Basis.NONE,
        confidence=CAUSE_UNKNOWN,
        clause=Phrase("no result reached the DC in time"),
        details=Phrase("The DC gave the action up as lost, and recorded the failure itself."),
        evidence=quotes(data, reports[-_MAX_REPORTS:]),
        fix=tuple(steps),
        references=("Pacemaker Explained: cluster-delay",),
    )

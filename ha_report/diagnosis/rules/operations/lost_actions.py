"""Recognises a failure that the DC recorded itself, because no result arrived.  No agent gave that answer.

Sources: `action_timer_callback()` and `synthesize_timeout_event()` in daemons/controld of Pacemaker 3.0;
`cib_action_update()` in crmd of 1.1.
"""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import between, events_of, quotes
from ha_report.cluster.model.core import Event, OcfRc
from ha_report.cluster.time_tolerances import PROPAGATION_DELAY
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import LINKS, cluster_daemons, system
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.findings.from_failures import cleanup_steps
from ha_report.history.operations.model import Failure
from ha_report.knowledge.confidence import CAUSE_UNKNOWN
from ha_report.results.finding import Basis
from ha_report.results.step import Step

_NO_CALL = -1  # the call ID of a result that no executor has produced
_EXIT_REASON = "did not return result in time"
_LOCAL_EXIT_REASON = "Local executor"
_NOT_RECORDED = ("(ignoring ", "was pending on")  # no failure is recorded after these
_MAX_REPORTS = 2


def lost_action_cause(data: ClusterData, failures: list[Failure]) -> Cause | None:
    """Return the conclusion that the DC gave up waiting for a result; None if the node did send one."""
    first = failures[0]
    reports = _reports_of_loss(data, first)
    if not (reports or _EXIT_REASON in first.reason or (first.timed_out and first.first.call == _NO_CALL)):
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
        fix=(*steps, *cleanup_steps(data, failures)),
        references=("Pacemaker Explained: cluster-delay",),
    )


def _reports_of_loss(data: ClusterData, failure: Failure) -> list[Event]:
    """Return the DC's lines on giving this action up.  A line without a resource counts only if none has one."""
    is_generic = failure.timed_out or failure.rc in (None, OcfRc.UNKNOWN_ERROR)
    if failure.time_us is None or failure.first.call not in (None, _NO_CALL) or not is_generic:
        return []
    near = between(
        events_of(data, "action-lost"), failure.time_us - PROPAGATION_DELAY, failure.time_us + PROPAGATION_DELAY
    )
    recorded = [event for event in near if not any(words in event.text for words in _NOT_RECORDED)]
    named = [event for event in recorded if event.resource]
    reports = [event for event in named if event.base_resource == failure.resource] if named else recorded
    return [event for event in reports if (event.node, event.operation) == (failure.node, failure.operation)]

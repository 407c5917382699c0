"""Failed stops, after which the resource is blocked or its node is fenced.

Sources: Pacemaker Explained, on-fail of a stop: fence if fencing is possible, else block.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import CLEAN_UP, look_closer, watch
from ha_report.diagnosis.build_finding import Conclusion, cleanups, related_failures
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.impact.fenced_nodes import ClusterResponse, fenced_for
from ha_report.diagnosis.rule import Rule
from ha_report.diagnosis.rules.operations.silent_answers import meaning_of, steps_of
from ha_report.diagnosis.symptom_search import findings_by_cause
from ha_report.incident.configuration_lookups import parents_of
from ha_report.incident.finding import Finding
from ha_report.incident.model import OcfRc
from ha_report.incident.nodes.fence_devices import fencing_is_off
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failure_wording import answer_text, failure_title, reported_reason
from ha_report.incident.operations.failures import is_complete
from ha_report.incident.phrases import listed
from ha_report.incident.resource_names import base_name
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident


_REFUSES_CONFIGURATION = (OcfRc.INVALID_PARAM, OcfRc.NOT_INSTALLED, OcfRc.NOT_CONFIGURED)


def blocked_or_fenced(incident: Incident, failure: Failure) -> ClusterResponse | None:
    """Return the cluster's reaction to a failed stop; None if it is not known."""
    fenced = fenced_for(incident, failure)
    if fenced is not None:
        return fenced
    if _is_blocked(incident, failure):
        return ClusterResponse(
            Phrase(
                "{resource} is blocked on {node}, because the cluster does not know whether it is still running. The"
                " cluster neither stops it nor starts it elsewhere. Resources that depend on it have to wait.",
                resource=failure.resource,
                node=failure.node or Phrase("its node"),
            )
        )
    return None


def _is_blocked(incident: Incident, failure: Failure) -> bool:
    names = {failure.resource, *(parent.id for parent in parents_of(incident, failure.resource))}
    shown = any(
        base_name(instance.id) in names and (instance.blocked or (instance.failed and instance.managed is False))
        for instance in incident.resources
    )
    return shown or (failure.has_result and fencing_is_off(incident))


def stop_failed(incident: Incident) -> Iterator[Finding]:
    """Say that a stop failed, why, and whether the resource is blocked or its node was fenced.

    A failed stop is the worst failure: the cluster no longer knows whether the resource is down.
    """
    for failures in related_failures(incident, lambda failure: failure.operation == "stop" and not failure.timed_out):
        yield from findings_by_cause(incident, failures, lambda part: _why(incident, part))


def _why(incident: Incident, failures: list[Failure]) -> Conclusion:
    first = failures[0]
    reported = reported_reason(incident, first)
    refused = (
        Phrase("the agent refuses to stop an instance that is promoted") if first.rc == OcfRc.RUNNING_PROMOTED else None
    )
    after = blocked_or_fenced(incident, first)
    reason = reported or refused
    answer = None if reason else meaning_of(first)
    what = answer.title if answer else Phrase("its agent returned {answer}", answer=answer_text(first))
    outcome = after.sentence if after else Phrase("The agent returned {answer}.", answer=answer_text(first))
    return Conclusion(
        rule="stop-failed",
        confidence="likely"
        if reason is None or refused or not is_complete(first)
        else "certain"
        if first.rc in _REFUSES_CONFIGURATION
        else OPEN_CAUSE,
        title=failure_title(failures, reason or what),
        cause=Phrase.joined([answer.cause, outcome]) if answer else outcome,
        outcome=(after.sentence,) if after else (),
        sources=after.sources if after else (),
        remedy=(
            Phrase(
                "{resource} may still be running on {nodes}. Do not start it anywhere by hand.",
                resource=first.resource,
                nodes=listed(failure.node or Phrase("the node") for failure in failures),
            ),
            *(
                steps_of(incident, first, answer)
                if answer
                else look_closer(incident, first.resource, first.node, first.time_us)
            ),
            Phrase("The agent rejects its configuration, so another stop would also fail. Correct the parameter first.")
            if first.rc in _REFUSES_CONFIGURATION
            else Phrase("Fix what keeps it from stopping. After the clean-up, the cluster retries the stop."),
            CLEAN_UP,
            *cleanups(incident, failures),
        ),
        verify=(Phrase("The resource must be neither FAILED nor blocked:"), watch(incident)),
        references=("Pacemaker Explained: on-fail; a failed stop means fencing, or block where there is none",),
    )


RULES = (
    Rule(
        id="stop-failed",
        find=stop_failed,
        looks_at=(
            "a stop with a return code other than 0",
            "the agent's messages and output",
            "whether the node was then fenced, or the resource is shown as blocked or unmanaged",
        ),
        example="Nov 23 02:02:59.927 node02 pacemaker-execd     [92] (log_op_output) \tinfo: r_app_stop_0[139] error output [ badapp: cannot"
        " stop, session still open ]",
        general=True,
    ),
)

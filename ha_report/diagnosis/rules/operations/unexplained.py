"""Failures that no other rule explains, with the nearest lines and the next steps."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import CLEAN_UP, look_closer, watch
from ha_report.diagnosis.build_finding import Conclusion, cleanups, finding_from, related_failures
from ha_report.diagnosis.investigation.conclusions import with_lead
from ha_report.diagnosis.investigation.quotations import of_agent
from ha_report.diagnosis.rule import Rule
from ha_report.diagnosis.rules.operations.silent_answers import meaning_of, steps_of
from ha_report.diagnosis.rules.operations.simultaneous_failures import failed_alike
from ha_report.diagnosis.subjects import explained_failures
from ha_report.incident.claim import Depth
from ha_report.incident.finding import Finding
from ha_report.incident.model import OcfRc
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failure_wording import answer_text, failure_title, reported_reason
from ha_report.incident.operations.stale_failures import stale_failures
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident


def unexplained(incident: Incident, findings: Sequence[Finding]) -> Iterator[Finding]:
    """Say that an operation failed and its cause is not known.

    Every failure that no other rule explains gets such a finding.  Past failures that are in no log are left to
    failure-still-listed.
    """
    are_over = {stale.failure for stale in stale_failures(incident) if stale.only_shown}
    explained = explained_failures(incident, findings)
    for group in related_failures(incident, lambda failure: failure not in are_over):
        if not explained.issuperset(group):
            yield finding_from(incident, group, _why(incident, group))


def _why(incident: Incident, group: list[Failure]) -> Conclusion:
    first = group[0]
    reason = reported_reason(incident, first)
    answer = None if reason else meaning_of(first)
    if answer is not None:
        meant = Conclusion(
            rule="unexplained",
            confidence="likely" if first.agent_type else "possible",
            title=failure_title(group, answer.title),
            cause=answer.cause,
            remedy=(*steps_of(incident, first, answer), CLEAN_UP, *cleanups(incident, group)),
            verify=(watch(incident),),
        )
        return with_lead(incident, group, meant)
    result = (
        Phrase("it did not finish in time")
        if first.timed_out
        else Phrase("it was not running right after its start")
        if first.operation == "start" and first.rc == OcfRc.NOT_RUNNING
        else Phrase("its agent returned {answer}", answer=answer_text(first))
        if first.has_result
        else Phrase("its result is not known")
    )
    why = Conclusion(
        rule="unexplained",
        confidence="possible",
        title=failure_title(group, result),
        cause=Phrase.joined(failed_alike(incident, first)),
        parts=of_agent(incident, first),
        remedy=(
            *look_closer(incident, first.resource, first.node, first.time_us),
            CLEAN_UP,
            *cleanups(incident, group),
        ),
        verify=(watch(incident),),
    )
    led = with_lead(incident, group, why, is_last_resort=True)
    if led.title is not why.title:
        return led
    no_line = "" if reason or led.sources else Phrase("No line in these files shows why.")
    return led._replace(
        title=Phrase("{title}; the cause is not known", title=why.title), cause=Phrase.joined([no_line, led.cause])
    )


RULES = (
    Rule(
        id="unexplained",
        find=unexplained,
        depth=Depth.FAILURE,
        looks_at=("every failed operation that no other rule explains",),
        example="res_IPaddr2_web_start_0 (node=node01, call=14, rc=1, status=complete): unknown error",
        last_resort=True,
    ),
)

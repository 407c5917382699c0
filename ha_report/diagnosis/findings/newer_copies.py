"""Builds the finding that a primary went on from older data, while another node may still have the rest."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.common.times import SECOND, utc
from ha_report.common.translation import Phrase
from ha_report.copies.agent_tables import PGSQL
from ha_report.copies.data_warnings import setback_clause
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.setbacks import Setback, remaining_holders, setbacks_of
from ha_report.diagnosis.advice import unlock_postgresql
from ha_report.diagnosis.advice.save_copies import protecting_steps
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.promotion_waits import steps_to_bring_back
from ha_report.diagnosis.findings.trouble_context import outage_of_service
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import CERTAIN
from ha_report.results.claim import Claim, StateAtEnd
from ha_report.results.finding import Finding
from ha_report.results.step import Step
from ha_report.wording.times import time_formatter


def newer_copy_findings(data: ClusterData) -> Iterator[Finding]:
    """Yield a finding for the latest setback of each resource whose lost writes may still be recovered."""
    for resource in replicated_resources(data):
        recoverable = [setback for setback in setbacks_of(data, resource) if remaining_holders(data, setback)]
        yield from (_finding(data, setback) for setback in recoverable[-1:])


def _finding(data: ClusterData, setback: Setback) -> Finding:
    resource, holders = setback.resource, remaining_holders(data, setback)
    offer = state_cause(
        Phrase("{event}, so changes may be lost", event=setback_clause(data, setback)),
        CERTAIN,
        Phrase("Its data was from {time}.", time=time_formatter(data)(setback.since_us)) if setback.since_us else "",
    )
    step = Step(
        Phrase(
            "The cluster does not merge the two versions. Have the owner of the data compare the saved copy with the"
            " primary, and enter the missing changes again."
        )
    )
    draft = Finding(
        severity="warning",
        node=setback.node,
        time=utc(setback.time_us),
        evidence=quotes(data, setback.sources),
        steps=(*protecting_steps(data), *_steps_to_rejoin(data, resource, holders), step),
        claim=Claim(at_end=StateAtEnd(lacks_redundancy=True)),
    )
    context = outage_of_service(data, resource, setback.time_us - SECOND)
    trouble = trouble_of_state(TroubleKind.REPLICATION, time_us=setback.time_us, context=context)
    return decided_finding(data, trouble, draft, offer)


def _steps_to_rejoin(data: ClusterData, resource: str, nodes: list[str]) -> Iterator[Step]:
    if not present_state(data).promoted_nodes(resource):  # which copy to go on with is open again
        return
    for node in nodes:
        if replicated_resources(data)[resource] is PGSQL:
            yield from unlock_postgresql(data, resource, node)
        else:
            yield from steps_to_bring_back(data, resource, node)

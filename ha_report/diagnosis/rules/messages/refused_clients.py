"""Databases whose monitors pass, while their own logs show that they turn clients away."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.times import utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.command_template import template_of
from ha_report.diagnosis.advice.database_clients import client_values
from ha_report.diagnosis.causes.triggers.model import Complaint
from ha_report.diagnosis.causes.triggers.search import triggers_of
from ha_report.diagnosis.causes.triggers.wording import complaint_part
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.evidence.unnoticed.all_faults import unnoticed_faults
from ha_report.evidence.unnoticed.model import SLOT_FILLERS
from ha_report.evidence.unnoticed.refused_clients import RefusalRun, refusal_runs
from ha_report.knowledge.base import commands
from ha_report.knowledge.confidence import CERTAIN
from ha_report.results.claim import Claim, ClaimScope, StateAtEnd
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import FindingWording
from ha_report.results.step import Step

_MAX_RUNS = 20  # the latest get a finding; `list` has all


@rule("clients-refused")
def clients_refused(data: ClusterData) -> Iterator[Finding]:
    """Say that a running database has kept refusing clients, why, and what people did just before."""
    asked = [run for run in refusal_runs(data) if run.end is None or data.asked.holds(run.first.time_us)]
    return (_finding(data, run) for run in asked[-_MAX_RUNS:] if not _follows_from_known_fault(data, run))


def _follows_from_known_fault(data: ClusterData, run: RefusalRun) -> bool:
    """Say whether service-not-serving tells why the connections are used up."""
    fault = unnoticed_faults(data).get((run.resource, run.node))
    is_full = run.end is None and run.first.row.limit == "connections"
    return is_full and fault is not None and fault.ailment in SLOT_FILLERS


def _finding(data: ClusterData, run: RefusalRun) -> Finding:
    trouble = trouble_of_state(TroubleKind.MESSAGE, resource=run.resource, node=run.node, time_us=run.first.time_us)
    triggers = triggers_of(data, Complaint(trouble, run.first.message(data))) if run.is_beginning_logged else []
    details = Phrase("Its log does not show whether other clients were served.")
    draft = Finding(
        severity="warning",
        node=run.node,  # and no resource, as it explains none of its failures or outages
        time=utc(run.first.time_us),
        evidence=run.proof,
        wording=FindingWording(parts=tuple(complaint_part(data, trigger, trouble) for trigger in triggers)),
        steps=() if run.end else (_step(data, run),),
        claim=Claim(
            over_us=run.end and run.end.time_us,
            at_end=StateAtEnd(is_live_warning=run.end is None),
            scope=ClaimScope(has_own_row=True),
        ),
    )
    return decided_finding(data, trouble, draft, state_cause(run.sentence, CERTAIN, details))


def _step(data: ClusterData, run: RefusalRun) -> Step:
    row = run.first.row
    sentence = Phrase(row.step, node=run.node, **dict(run.first.client))
    if not row.command:
        return Step(sentence)
    return Step.run(
        sentence, template_of(commands()[row.command]).fill(**client_values(data, run.resource)).on(run.node)
    )

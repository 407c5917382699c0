"""Shared code for the findings about resources that the cluster does not start although nothing failed."""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import properties_of, property_source
from ha_report.cluster.config.whole_groups import collapse_groups
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.core import TRUE, Evidence
from ha_report.common.phrases import abbreviated_list, listed
from ha_report.common.reasons import with_reason
from ha_report.diagnosis.advice import status_check
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.state_clauses import not_started_clause
from ha_report.diagnosis.findings.title import LONGEST_HEADLINE
from ha_report.diagnosis.findings.trouble_context import trouble_of_refusal
from ha_report.history.settings.model import CLUSTER_MAINTENANCE
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, Confidence
from ha_report.logs.reader.status_lines import status_line_of
from ha_report.results.claim import Basis, Claim, ClaimScope
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import WHAT_LED_TO_IT
from ha_report.results.step import Steps

_FEW_NAMES = 2  # that a title lists even if they make up a group


def not_started_finding(
    data: ClusterData,
    names: Sequence[str],
    why: str,
    cause: str,
    evidence: tuple[Evidence, ...],
    remedy: Steps,
    *,
    node: str | None = None,
    confidence: Confidence = CERTAIN,
    lacks_quorum: bool = False,
    is_explained: bool = True,
) -> Finding:
    """Return the finding "vip and app are not started: ..."."""
    offer = Cause(
        kind=CauseKind.STATE,
        basis=_basis(data, names, evidence, confidence) if is_explained else Basis.NONE,
        confidence=confidence,
        clause=why,
        details=cause,
        headline=_headline(data, names, why),
        open_question=WHAT_LED_TO_IT if is_explained else None,
    )
    trouble = trouble_of_refusal(data, names, node=node, time_us=present_state(data).down_since_us(names))
    draft = Finding(
        claim=Claim(resources=tuple(names), scope=ClaimScope(includes_quorum=lacks_quorum)),
        evidence=evidence,
        steps=remedy,
        checks=(status_check(data),),
    )
    return decided_finding(data, trouble, draft, offer)


def _basis(data: ClusterData, names: Sequence[str], evidence: Sequence[Evidence], confidence: Confidence) -> Basis:
    """An obstacle is confirmed if lines prove it, and a status agrees that the resources are down."""
    if confidence == CAUSE_UNKNOWN:
        return Basis.NONE
    is_seen_down = bool(data.snapshots) and all(present_state(data).is_down(name) for name in names)
    return Basis.CONFIRMED if confidence == CERTAIN and evidence and is_seen_down else Basis.STATED


def _headline(data: ClusterData, names: Sequence[str], why: str) -> str:
    """Return the title, with as many of the names as fit.  In a longer list, a group stands for all its members."""
    shown = list(collapse_groups(data, names)) if len(names) > _FEW_NAMES else names
    titles = [
        with_reason(not_started_clause(data, names, resources, count=len(shown)), why)
        for resources in (abbreviated_list(shown), listed(shown, 3), listed(shown, 1))
    ]
    return next((title for title in titles if len(title) <= LONGEST_HEADLINE), min(titles, key=len))


def is_cluster_in_maintenance(data: ClusterData) -> bool:
    """Say whether the whole cluster in `data` is in maintenance mode."""
    return present_state(data).settings.is_on(CLUSTER_MAINTENANCE)


def stop_all_evidence(data: ClusterData) -> tuple[Evidence, ...]:
    """Return the lines that show stop-all-resources=true.

    crm_mon then has the same headline as in maintenance mode: `cluster_maint_mode_text()` in lib/pengine/pe_output.c.
    """
    is_set = properties_of(data).get("stop-all-resources", "").lower() in TRUE
    setting = quotes(data, [property_source(data, "stop-all-resources")]) if is_set else ()
    return (*setting, *status_line_of(data, "will keep all resources stopped"))

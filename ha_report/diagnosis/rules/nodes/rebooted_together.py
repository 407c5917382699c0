"""Makes one finding of machines that went down together, so that none was left to report the others."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.grouping import in_runs
from ha_report.cluster.model.state_causes import Onset
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.absent_nodes import rejoin
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.findings.fact_sentences import headline
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_failures import merge_evidence
from ha_report.diagnosis.rules.nodes.shutdown_sentences import (
    log_end_of,
    no_rejoin_parts,
)
from ha_report.evidence.troubles.from_lost_nodes import absence_or_boot_fact, trouble_of_boot
from ha_report.facts.model import ids_of
from ha_report.history.nodes.reboot_causes import BootEnd
from ha_report.knowledge.confidence import CAUSE_UNKNOWN
from ha_report.results.claim import Basis, Claim, Depth
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import FindingWording
from ha_report.results.step import Step, StepKind
from ha_report.wording.recorded_absences import LogEnd, broken_off_clause

_Reboot = tuple[LogEnd, Finding]  # with the finding that it would get alone


def joined_reboots(data: ClusterData, reboots: Sequence[tuple[BootEnd, Finding]]) -> Iterator[Finding]:
    """Yield the findings on reboots that no peer saw; those of one time and without a cause of their own as one."""
    unexplained = []
    for end, finding in reboots:
        is_silent_member = absence_or_boot_fact(data, end).onset is Onset.ABRUPT
        if is_silent_member and finding.basis is Basis.NONE and (log_end := log_end_of(end)):
            unexplained.append((log_end, finding))
        else:
            yield finding
    for together in in_runs(sorted(unexplained, key=lambda reboot: reboot[0].time_us), _was_down_with):
        yield _common_finding(data, together) if len(together) > 1 else together[0][1]


def _was_down_with(earlier: Sequence[_Reboot], reboot: _Reboot) -> bool:
    """Say whether a machine wrote its last line before any of the others had booted."""
    return all(reboot[0].time_us < end.boot.time_us for end, _ in earlier)


def _common_finding(data: ClusterData, together: Sequence[_Reboot]) -> Finding:
    ends, findings = [end for end, _ in together], [finding for _, finding in together]
    first, *others = (absence_or_boot_fact(data, end) for end in ends)
    returns_us = [finding.claim.over_us for finding in findings if finding.claim.over_us]
    draft = Finding(
        node=findings[0].node,
        time=findings[0].time,
        wording=FindingWording(parts=tuple(part for end in ends for part in no_rejoin_parts(data, end))),
        evidence=merge_evidence(*(finding.evidence for finding in findings)),
        steps=(
            Step(
                Phrase(
                    "Check what {nodes} share: their power supply, their hypervisor and their storage.",
                    nodes=listed(end.boot.node for end in ends),
                ),
                kind=StepKind.SEARCH,
            ),
            *(step for end in ends for step in rejoin(data, end.boot.node, end.boot.time_us)),
        ),
        checks=findings[0].checks,
        claim=Claim(
            depth=Depth.FAILURE,
            nodes=tuple(end.boot.node for end in ends[1:]),
            facts=ids_of(first, *others),
            over_us=max(returns_us) if len(returns_us) == len(ends) else None,
        ),
    )
    offer = Cause(CauseKind.RULE, Basis.NONE, CAUSE_UNKNOWN, headline(first, broken_off_clause(ends), others))
    return decided_finding(data, trouble_of_boot(data, ends[0]), draft, offer)

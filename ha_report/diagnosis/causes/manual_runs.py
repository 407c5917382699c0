"""Weighs what an agent said when somebody ran it by hand, as with `pcs resource debug-start`.

Such a run has the caller's PATH and security context, and lacks most of what the controller passes to an agent.  So it
can fail for a reason that the cluster never meets.  Source: tools/crm_resource_runtime.c of Pacemaker.
"""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Event, Evidence, Source
from ha_report.common.translation import Phrase
from ha_report.diagnosis.cause import Cause
from ha_report.evidence.troubles.model import Trouble
from ha_report.history.operations.folded_failures import lines_of_manual_runs, result_lines
from ha_report.knowledge.confidence import POSSIBLE
from ha_report.logs.lines.message_form import is_mentioned
from ha_report.results.claim import Basis
from ha_report.results.finding_wording import Aspect, Part

_BY_HAND = Phrase(
    "The agent said this in a run by hand, which lacks the cluster's environment. The cluster's own attempt may have"
    " failed for another reason."
)


def with_doubt_if_by_hand(data: ClusterData, trouble: Trouble, cause: Cause) -> Cause:
    """Return `cause` as merely possible if it rests on nothing but the agent's words in a run by hand."""
    if cause.basis is not Basis.STATED or cause.message is None or trouble.failure is None:
        return cause
    by_hand = lines_of_manual_runs(data)
    if cause.message.source not in by_hand:
        return cause
    lines: tuple[Event | Evidence, ...] = (*trouble.reports, *result_lines(data, trouble.failure))
    of_cluster = (line.text for line in lines if Source(line.file, line.line) not in by_hand)
    if is_mentioned(cause.message.words, *of_cluster):
        return cause
    return cause._replace(confidence=POSSIBLE, parts=(*cause.parts, Part(Aspect.OPEN, _BY_HAND)))

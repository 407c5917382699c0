"""Reports a lock manager (DLM) that fails or hangs because fencing is off or has no device.

Sources: agents/ocf/controld of Pacemaker 1.1 to 3.0, which refuses to start while fencing is off; dlm_controld(8), which waits until
a lost node is fenced; the agents clvmd, o2cb and lvmlockd, which need it.
"""

from collections.abc import Iterator
from functools import partial

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import (
    parameters_of,
    properties_of,
    property_source,
)
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.core import Evidence, OcfRc
from ha_report.cluster.nodes.fence_devices import (
    fencing_is_off,
)
from ha_report.common.phrases import listed
from ha_report.common.times import utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import (
    status_check,
    storage,
    turn_on_fencing,
)
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.findings.fact_sentences import fact_parts
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_failures import cleanup_steps, merge_evidence
from ha_report.diagnosis.findings.remedy import FindingFrame
from ha_report.diagnosis.messages.daemon_problems import daemon_problems
from ha_report.diagnosis.messages.symptom_search import symptom_of_failure
from ha_report.evidence.troubles.from_failures import trouble_of_failure
from ha_report.facts.model import ids_of
from ha_report.facts.of_failures import failed_facts
from ha_report.history.operations.failure_wording import failure_title, on_nodes_phrase
from ha_report.history.operations.folded_failures import failures, result_lines
from ha_report.history.operations.model import Failure
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY
from ha_report.results.claim import Basis, Claim
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording
from ha_report.results.step import Step

_LOCK_MANAGERS = ("controld",)
_DLM_CLIENTS = ("clvmd", "o2cb", "lvmlockd")
_DLM_FENCING_SYMPTOM = "dlm-needs-fencing"


def lock_manager_findings(data: ClusterData, no_device_evidence: tuple[Evidence, ...] | None) -> Iterator[Finding]:
    """Yield a finding if the lock manager failed because fencing is off."""
    failed = [
        failure
        for failure in failures(data)
        if failure.agent_type in _LOCK_MANAGERS and _requires_fencing(data, failure)
    ]
    waiting = [problem for problem in daemon_problems(data) if problem.awaits_fencing]
    refused = any(failure.rc == OcfRc.NOT_CONFIGURED and failure.operation == "start" for failure in failed)
    # Its agent has no other reason to refuse a start, if no configuration says otherwise.
    is_fencing_implied_off = refused and not (no_device_evidence or properties_of(data))
    is_off = fencing_is_off(data) or is_fencing_implied_off
    if not failed or not is_off:
        return
    client_failures = [
        failure
        for failure in failures(data)
        if failure.agent_type in _DLM_CLIENTS and _has_no_other_reason(data, failure)
    ]
    names = list(dict.fromkeys(failure.resource for failure in failed))
    title = Phrase(
        "{resources} cannot run{where}: fencing is turned off, and the lock manager (DLM) needs it",
        resources=listed(names),
        where=on_nodes_phrase(failed),
    )
    if is_fencing_implied_off:
        confidence = CAUSE_UNKNOWN
    elif refused:
        confidence = CERTAIN
    else:
        confidence = LIKELY
    offer = Cause(
        kind=CauseKind.STATE,
        basis=Basis.CONFIRMED if refused and fencing_is_off(data) else Basis.STATED,
        clause=title,
        confidence=confidence,
        headline=title,
        details=Phrase(
            "Without fencing, two nodes could write to the same disk after the network fails, and destroy its data. So the lock"
            " manager does not start, or waits for a fencing that never comes."
        ),
    )
    draft = Finding(
        wording=FindingWording(
            parts=tuple(fact_parts(data, (failed_facts(data)[failure] for failure in client_failures), Aspect.IMPACT))
        ),
        claim=Claim(
            facts=ids_of(*(failed_facts(data)[failure] for failure in (*failed, *client_failures))),
        ),
        resource=names[0],
        time=utc(failed[0].time_us),
        evidence=merge_evidence(
            quotes(data, [property_source(data, "fencing-enabled", "stonith-enabled")]),
            (line for failure in (*failed, *client_failures) for line in result_lines(data, failure)),
            quotes(data, [problem.events[0] for problem in waiting]),
        ),
        steps=(
            *turn_on_fencing(data),
            *cleanup_steps(data, (*failed, *client_failures)),
        ),
        checks=(
            Step.run(Phrase("The lock manager must run on all nodes:"), storage.DLM_STATUS.on(Place.EACH_NODE)),
            status_check(data),
        ),
        references=("agents/ocf/controld of Pacemaker: it refuses to start while fencing is off",),
    )
    frame = FindingFrame(partial(failure_title, failed[:1]), after=cleanup_steps(data, (*failed, *client_failures)))
    yield decided_finding(data, trouble_of_failure(data, failed[0]), draft, offer, frame=frame)


def _requires_fencing(data: ClusterData, failure: Failure) -> bool:
    allowed = (parameters_of(data, failure.resource) or {}).get("allow_fencing_disabled", "").lower()
    return allowed not in ("1", "true", "yes", "on") and _has_no_other_reason(data, failure)


def _has_no_other_reason(data: ClusterData, failure: Failure) -> bool:
    """Say whether missing fencing can explain a failure: the agent reports no other reason."""
    symptom_match = symptom_of_failure(data, failure)
    return symptom_match is None or symptom_match.symptom.restates or symptom_match.symptom.id == _DLM_FENCING_SYMPTOM

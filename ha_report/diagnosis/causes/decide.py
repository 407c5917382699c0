"""Chooses the cause of a trouble."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.service_names import VENDOR_AGENTS
from ha_report.common.translation import Phrase
from ha_report.diagnosis.cause import Cause, CauseKind, Decision, ProgramMessage
from ha_report.diagnosis.causes.manual_runs import with_doubt_if_by_hand
from ha_report.diagnosis.causes.missing_orders import missing_order_cause
from ha_report.diagnosis.causes.node_causes import node_causes
from ha_report.diagnosis.causes.preceding_events import failure_before, preceding_job_cause
from ha_report.diagnosis.causes.probed_causes import probed_causes
from ha_report.diagnosis.causes.row_causes import as_quotation, row_cause, without_textbook
from ha_report.diagnosis.messages.deciding_line import stated_wait
from ha_report.diagnosis.messages.quotations import Testimony, is_service_reason, testimony_of
from ha_report.diagnosis.messages.service_endings import is_beside_kill, missing_process_cause, signal_cause
from ha_report.diagnosis.messages.symptom_search import symptom_for
from ha_report.diagnosis.symptom_match import FoundSymptom, fits_any_program
from ha_report.evidence.troubles.from_lost_nodes import NodeTrouble
from ha_report.evidence.troubles.model import Trouble
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY, POSSIBLE
from ha_report.results.claim import Basis
lazy from ha_report.diagnosis.causes import vendor_causes
lazy from ha_report.diagnosis.causes.recorded_causes import recorded_cause

# The first of these that a trouble has is its cause.  What is not listed, such as a broken object that no message
# agrees with, never is.  An entry with a confidence takes only the causes that have it.
PRECEDENCE = (
    *((CauseKind.COMPARED, basis) for basis in Basis),  # offered only amid a long series of equal failures
    (CauseKind.MACHINE, Basis.CONFIRMED),
    (CauseKind.SITE_ROW, Basis.STATED),
    (CauseKind.STATE, Basis.CONFIRMED),
    (CauseKind.STATE, Basis.STATED),
    (CauseKind.WAIT, Basis.CONFIRMED),  # offered only if no probe confirms an error of the service
    (CauseKind.PROBE, Basis.CONFIRMED),
    (CauseKind.INSTANCE, Basis.STATED),
    (CauseKind.ROW, Basis.CONFIRMED),
    (CauseKind.ROW, Basis.STATED),
    (CauseKind.RULE, Basis.CONFIRMED),
    (CauseKind.RULE, Basis.STATED, CERTAIN),
    (CauseKind.WAIT, Basis.STATED),
    (CauseKind.STATE, Basis.STATED, POSSIBLE),
    (CauseKind.STATE, Basis.NONE),
    (CauseKind.JOB, Basis.NONE),  # offered only if the service gives no reason
    (CauseKind.INSTANCE, Basis.QUOTED),
    (CauseKind.MESSAGE, Basis.QUOTED),
    (CauseKind.ROW, Basis.QUOTED),
    (CauseKind.EARLIER, Basis.STATED),
    (CauseKind.EARLIER, Basis.QUOTED),
    (CauseKind.INSTANCE, Basis.NONE),
    (CauseKind.WAIT, Basis.NONE),
    (CauseKind.ENDING, Basis.NONE),
    (CauseKind.ROW, Basis.NONE),
    (CauseKind.RULE, Basis.STATED),
    (CauseKind.RULE, Basis.QUOTED),
    (CauseKind.RULE, Basis.NONE),
)
_POSITIONS = {entry: position for position, entry in enumerate(PRECEDENCE)}


def decide(
    data: ClusterData, trouble: Trouble, *offers: Cause, match: FoundSymptom | None = None, nodes: str | None = None
) -> Decision:
    """Return the cause of a trouble.

    `offers` are the rule's causes, `match` the row that triggered the rule, and `nodes` all nodes with the trouble.
    """
    result, *weaker = sorted(offers, key=precedence_of)
    if trouble.is_state:
        return _choose(trouble, result, *weaker)
    match = match or symptom_for(data, trouble)
    if not _can_be_outranked(trouble, result, match):
        return _choose(trouble, result, *weaker)
    causes, row, said = _offers(data, trouble, result, match, nodes)
    decision = _choose(trouble, *causes, *weaker)
    if decision.cause.kind is CauseKind.STATE:
        return decision
    return decision._replace(row=row, reason=said.reason, leads=said.quoted)


@per_cluster
def cause_from_evidence(data: ClusterData, trouble: Trouble) -> Cause:
    """Return the cause of a trouble that led to another, and for which no rule makes an offer."""
    return decide(data, trouble, Cause(CauseKind.RULE, Basis.NONE, POSSIBLE, "")).cause


def _choose(trouble: Trouble, *causes: Cause) -> Decision:
    """Choose by `PRECEDENCE`.  The earlier cause wins a tie."""
    return Decision(trouble, min(causes, key=precedence_of), causes, row=None, reason=None, leads=())


def _can_be_outranked(trouble: Trouble, result: Cause, match: FoundSymptom | None) -> bool:
    """Say whether reading the logs and asking the probes can give a cause that precedes the rule's."""
    if isinstance(trouble, NodeTrouble) or (match and match.symptom.is_site_specific):
        return True
    return precedence_of(result) > _POSITIONS[CauseKind.PROBE, Basis.CONFIRMED]


def _offers(
    data: ClusterData, trouble: Trouble, result: Cause, match: FoundSymptom | None, nodes: str | None
) -> tuple[tuple[Cause, ...], Cause | None, Testimony]:
    """Return all causes that a trouble may have, that of its known message, and what its programs said."""
    is_vendor_instance = trouble.failure is not None and trouble.agent_type in VENDOR_AGENTS
    if is_vendor_instance:
        match = vendor_causes.deciding_symptom(data, trouble, match)
    row: Cause | None = None
    candidates: list[Cause] = []
    if match:
        row, candidates = row_cause(data, trouble, match, result, nodes)
        if _hides_broken_object(data, trouble, match, row):
            row = as_quotation(row)
    said = testimony_of(data, trouble, row or result)
    of_instance: list[Cause] = []
    if is_vendor_instance:
        said = vendor_causes.with_deciding_error(data, trouble, said, row)
        of_instance += vendor_causes.instance_causes(data, trouble, row or result)
    if row and said.headline and row.kind is CauseKind.ROW and row.confidence != CERTAIN:
        row = row._replace(basis=Basis.NONE)  # the service gives another reason
        row = without_textbook(row, said.headline)
    row = row and with_doubt_if_by_hand(data, trouble, row)
    probed = probed_causes(data, trouble, said.to_explain)
    ending = next((cause for cause in probed if cause.kind is CauseKind.ENDING), row or result)
    has_reason = any(map(is_service_reason, said.quoted)) or (row is not None and not row.restates)
    signal = None if result.basis.names_cause else signal_cause(data, trouble)
    missing_process = missing_process_cause(trouble, said.headline or said.reason)
    if missing_process:  # that message is no error to correct
        said = said._replace(headline=None, reason=None)
    offers = [
        result,
        row,
        *candidates,
        *node_causes(data, trouble, has_symptom=row is not None),
        *probed,
        missing_order_cause(data, trouble),
        *of_instance,
        signal,
        missing_process,
        None
        if is_beside_kill(signal, said.headline)
        else _quotation(ending, said.headline or _wait_to_quote(data, trouble, row)),
        _earlier_cause(data, trouble, result),
    ]
    if data.recorder_files and not any(map(_confirms_error, probed)):
        offers.insert(0, recorded_cause(data, trouble, result))
    if not has_reason:
        offers.append(preceding_job_cause(data, trouble))
    return tuple(filter(None, offers)), row, said


def _hides_broken_object(data: ClusterData, trouble: Trouble, match: FoundSymptom, row: Cause) -> bool:
    """Return whether a generic message would be stated as the cause although a probe suspects a particular object.

    The message may then be an effect of that fault, and the headline has to name both.
    """
    if row.kind is not CauseKind.ROW or row.basis is not Basis.STATED or not fits_any_program(match):
        return False
    probed = probed_causes(data, trouble, testimony_of(data, trouble, row).to_explain)
    faults = [cause for cause in probed if cause.kind is CauseKind.PROBE and cause.clause]
    return bool(faults) and all(fault.basis is Basis.NONE for fault in faults)


def _wait_to_quote(data: ClusterData, trouble: Trouble, row: Cause | None) -> ProgramMessage | None:
    return None if row and row.basis.names_cause else stated_wait(data, trouble)


def _confirms_error(cause: Cause) -> bool:
    return cause.basis is Basis.CONFIRMED and cause.message is not None and is_service_reason(cause.message)


def precedence_of(cause: Cause) -> int:
    """Return the position of a cause in `PRECEDENCE`."""
    general = _POSITIONS.get((cause.kind, cause.basis), len(PRECEDENCE))
    return _POSITIONS.get((cause.kind, cause.basis, cause.confidence), general)


def _quotation(ending: Cause, message: ProgramMessage | None) -> Cause | None:
    """Return the cause that adds a program's words to how the trouble ended."""
    if not message:
        return None
    if ending.clause_beside_message:
        ending = ending._replace(clause=ending.clause_beside_message, details="")
    return ending._replace(kind=CauseKind.MESSAGE, basis=Basis.QUOTED, message=message)


def _earlier_cause(data: ClusterData, trouble: Trouble, result: Cause) -> Cause | None:
    """Return the cause of the failure that led to this one: a service that is in trouble often cannot stop, either."""
    earlier = failure_before(data, trouble)
    if earlier is None or result.confidence == CERTAIN:
        return None
    cause = cause_from_evidence(data, earlier)
    if cause.rests_on_rule or cause.restates or cause.confidence == POSSIBLE:
        return None
    basis, clause = Basis.QUOTED, Phrase("it had just failed its monitor")
    if cause.basis.names_cause:
        basis, clause = Basis.STATED, Phrase("it had just failed its monitor, as {why}", why=cause.clause)
    elif cause.message is None:
        return None
    return cause._replace(
        kind=CauseKind.EARLIER,
        basis=basis,
        confidence=CAUSE_UNKNOWN if result.confidence == CAUSE_UNKNOWN else LIKELY,
        clause=clause,
        symptom=None,
        longer_timeout_may_help=False,
    )

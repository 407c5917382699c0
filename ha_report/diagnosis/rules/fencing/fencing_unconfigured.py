"""Fencing that was needed but not configured: turned off, or on without a fence device for the node.

Sources: `unpack_status()` and `pcmk__order_stops_before_fencing()` of the scheduler; `finalize_op()` of the fencer, with the
result "No such device" (1.1 to 2.1) or "No fence device" (2.1.3 and later); `register_if_fencing_device()` and
`can_fence_host_with_device()` in daemons/fenced.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import (
    property_source,
)
from ha_report.cluster.event_lookups import distinct_events, events_of, quotes
from ha_report.cluster.model.core import Event, Evidence, base_name
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.model.transcript import TypedCommand
from ha_report.cluster.nodes.fence_devices import (
    fencing_is_off,
    resources_awaiting_fencing,
)
from ha_report.common.phrases import abbreviated_list
from ha_report.common.reasons import with_reason
from ha_report.common.times import utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import (
    CHECK_CONFIGURATION,
    add_fence_devices,
    confirm_off,
    fence_again,
    fence_devices_now,
    fencing_history,
    set_parameter,
    status_check,
    turn_on_fencing,
)
from ha_report.diagnosis.cause import Cause
from ha_report.diagnosis.findings.fact_sentences import awaiting_fencing_part, fact_parts, headline
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_failures import merge_evidence
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.no_fence_device import no_device_evidence
from ha_report.diagnosis.findings.state_clauses import not_started_clause
from ha_report.diagnosis.findings.trouble_context import trouble_of_refusal
from ha_report.diagnosis.rule_definition import rule
from ha_report.diagnosis.rules.fencing.lock_manager import lock_manager_findings
from ha_report.diagnosis.rules.fencing.unusable_devices import UnusableDevice, unusable_devices
from ha_report.evidence.troubles.from_lost_nodes import trouble_of_episode
from ha_report.evidence.troubles.from_states import as_state, trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.facts.episodes import episodes, fact_of_fencing, fencing_wait_end_us, lasting_absence
from ha_report.facts.model import ids_of
from ha_report.history.changes.earlier_settings import was_fencing_off
from ha_report.history.last_state import is_disabled_or_unmanaged
from ha_report.history.nodes.departures import Departure, departures
from ha_report.history.nodes.fencing import Fencing, fencings
from ha_report.history.nodes.idle_nodes import is_idle_outsider
from ha_report.history.operations.folded_failures import failures
from ha_report.history.transcripts import fencing_set_by, open_commands
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Verb
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY
from ha_report.logs.reader.status_lines import (
    NO_DEVICE_WARNING,
    pcs_no_device_warning,
    status_line_of,
    unclean_nodes,
)
from ha_report.results.claim import Claim, ClaimScope
from ha_report.results.command import Blank
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import WHAT_LED_TO_IT, Aspect, FindingWording, Part
from ha_report.results.step import Step, commands_in
from ha_report.wording.statements import describe_start

_MAX_DEVICES = 3  # devices named in one finding
_NEEDS_DEVICE = Phrase(
    "With stonith-enabled=true, which is the default, the cluster starts nothing until a fence device is defined."
)


@rule("fencing-unconfigured")
def fencing_unconfigured(data: ClusterData) -> Iterator[Finding]:
    """Say that a node cannot be fenced because no fence device is configured for it, and which resources wait for that.

    The rule also reports nodes that were lost while fencing was off, and clusters that start nothing without a fence device.
    """
    proof = no_device_evidence(data)  # None if there may be a device; an empty tuple still means that there is none
    yield from lock_manager_findings(data, proof)
    lost = [departure for departure in departures(data) if departure.kind == "lost"]
    if unfenced := [departure for departure in lost if was_fencing_off(data, departure.time_us)]:
        yield _fencing_off_finding(data, unfenced)
    if cure := _cure_without_status(data):
        yield _cured_finding(data, cure)
        return
    if fencing_is_off(data):
        return
    last_refusals = {fencing.node: fencing for fencing in fencings(data) if fencing.no_device and not fencing.succeeded}
    pending_refusals = {}
    for node, fencing in last_refusals.items():
        if fencing_wait_end_us(data, fencing) is None:
            pending_refusals[node] = fencing
        else:
            yield _past_failure_finding(data, fencing, proof)
    waiting = list(pending_refusals)  # the nodes whose fencing the cluster waits for
    if proof is not None:
        waiting += [node.name for node in unclean_nodes(data) if node.name not in pending_refusals]
    if proof is not None and _has_yet_to_form(data, waiting):
        offer = state_cause(Phrase("Fencing is on, but no fence device is configured"), LIKELY, _NEEDS_DEVICE)
        yield decided_finding(data, trouble_of_state(TroubleKind.FENCING), _no_device_draft(data, proof), offer)
        return
    for node in waiting:
        yield _cannot_fence_finding(data, node, pending_refusals.get(node), proof)
    if not waiting and proof is not None and not _has_started_any(data):
        yield from _findings_before_first_start(data, proof)


def _findings_before_first_start(data: ClusterData, proof: tuple[Evidence, ...]) -> Iterator[Finding]:
    """Report the lack of a fence device in a cluster that has tried to start nothing, and has no node to fence."""
    tried = {failure.resource for failure in failures(data) if not failure.is_probe}
    stopped = [name for name in present_state(data).stopped if name not in tried]
    are_all_stopped = set(stopped) == {base_name(instance.id) for instance in data.resources}
    if stopped and are_all_stopped and not any(is_disabled_or_unmanaged(data, name) for name in stopped):
        yield _nothing_starts_finding(data, stopped, proof)
    elif failures(data) and (warning := pcs_no_device_warning(data)):
        offer = state_cause(Phrase("Fencing is on, but no fence device is configured"), LIKELY, _NEEDS_DEVICE)
        draft = _no_device_draft(data, warning)._replace(severity="warning")
        yield decided_finding(data, trouble_of_state(TroubleKind.FENCING), draft, offer)


def _cure_without_status(data: ClusterData) -> TypedCommand | None:
    """Return the command that turns fencing off or adds a device, below a last status in which nothing ran for lack of one."""
    is_all_stopped = bool(data.resources) and not any(row.runs or row.disabled for row in data.resources)
    if not is_all_stopped or failures(data) or not status_line_of(data, "", NO_DEVICE_WARNING):
        return None
    cures = (each for each in open_commands(data) if fencing_set_by(each) is False or "stonith create" in each.text)
    return next(cures, None)


def _cured_finding(data: ClusterData, cure: TypedCommand) -> Finding:
    stopped = list(dict.fromkeys(base_name(row.id) for row in data.resources))
    title = Phrase(
        "At the last status, fencing was on without a fence device, so the cluster did not start {resources}",
        resources=abbreviated_list(stopped),
    )
    details = Phrase('"{command}" addresses that.', command=cure.text)
    draft = Finding(
        evidence=merge_evidence(status_line_of(data, "", NO_DEVICE_WARNING), quotes(data, [cure.source])),
        steps=(Step.search(Phrase("Take a new status to see the result:"), *status_check(data).commands),),
        claim=Claim(resources=tuple(stopped)),
    )
    return decided_finding(data, trouble_of_refusal(data, stopped), draft, state_cause(title, LIKELY, details))


def _has_yet_to_form(data: ClusterData, unclean: list[str]) -> bool:
    """Say whether the nodes that a cluster waits for are up, and nothing has run yet that fencing could recover."""
    return bool(unclean) and all(is_idle_outsider(data, node) for node in unclean) and not _has_started_any(data)


def _has_started_any(data: ClusterData) -> bool:
    """Say whether the cluster tried to start anything, so that it does not wait for a fence device."""
    tried = any(failure.operation == "start" for failure in failures(data))
    return tried or any(event.operation == "start" for event in events_of(data, "operation-result"))


def _past_failure_finding(data: ClusterData, fencing: Fencing, proof: tuple[Evidence, ...] | None) -> Finding:
    """Return the finding for a failed fencing that is no longer pending.

    It is a warning only if the next would fail too.
    """
    failed = fact_of_fencing(data, fencing)
    unusable = unusable_devices(data, fencing.node)[:_MAX_DEVICES]
    would_fail = proof is not None or bool(unusable)
    corrections = tuple(step for device in unusable for step in device.remedy)
    if would_fail and not corrections:
        corrections = tuple(add_fence_devices(data))
    offer = state_cause(
        confidence=CERTAIN if would_fail else CAUSE_UNKNOWN,
        headline=headline(failed, Phrase("no fence device was available")),
        details=Phrase.joined(_cause_sentences([], unusable)),
        open_question=None if would_fail else WHAT_LED_TO_IT,
    )
    trouble = trouble_of_state(TroubleKind.FENCING, node=fencing.node, time_us=fencing.begin_us, facts=ids_of(failed))
    draft = Finding(
        severity="warning" if would_fail else "notice",
        evidence=merge_evidence(
            quotes(data, fencing.results[:1]), proof or (), *(device.evidence for device in unusable)
        ),
        steps=corrections,
        claim=Claim(over_us=fencing_wait_end_us(data, fencing)),
    )
    return decided_finding(data, trouble, draft, offer)


def _cannot_fence_finding(
    data: ClusterData, node: str, refused: Fencing | None, proof: tuple[Evidence, ...] | None
) -> Finding:
    """Return the finding on a node that still has to be fenced.  `refused` is the attempt that found no device."""
    has_no_devices = proof is not None
    failed = fact_of_fencing(data, refused) if refused else None
    blocked = resources_awaiting_fencing(data, node)
    ineligible = [event for event in distinct_events(events_of(data, "fence-ineligible")) if event.node == node]
    departure = next((departure for departure in reversed(departures(data)) if departure.node == node), None)
    is_unclean = any(shown.name == node for shown in unclean_nodes(data))
    # A manual fencing of a node that was not lost is a test.
    tested_with = refused.client if refused and departure is None and not is_unclean else None
    shown_us = data.snapshots[-1].time_us if is_unclean and data.snapshots else None
    unusable = unusable_devices(data, node)[:_MAX_DEVICES]
    corrections = [*device.remedy for device in unusable]
    time_us: int | None
    if refused:
        time_us = refused.begin_us
    elif departure:
        time_us = departure.time_us
    else:
        time_us = shown_us
    parts = []
    if not (has_no_devices or unusable):
        parts.append(_possible_causes(node))
    if failed and failed.occurrences == 1:
        parts += fact_parts(data, [failed], Aspect.IMPACT)
    remedy = list(corrections or _remedy(data, has_no_devices=has_no_devices))
    if tested_with:
        parts.append(Part(Aspect.CAUSE, Phrase("An administrator requested it with {program}.", program=tested_with)))
    else:
        parts.append(awaiting_fencing_part(data, node))
        remedy = _with_fencing(data, node, remedy)
    refusals = refused.results[:2] if refused else ()
    loss_reports = departure.reports[:1] if departure else ()
    offers = _no_device_causes(node, unusable, ineligible, has_no_devices=has_no_devices)
    facts = ids_of(failed, lasting_absence(data, node))
    if departure and episodes(data)[departure].fact.lasts:
        trouble = as_state(trouble_of_episode(data, episodes(data)[departure]), facts=facts)
    else:
        trouble = trouble_of_state(TroubleKind.FENCING, node=node, time_us=time_us, facts=facts)
    draft = Finding(
        claim=Claim(resources=tuple(blocked), scope=ClaimScope(awaits_fencing=departure is not None)),
        wording=FindingWording(parts=tuple(parts)),
        node=node,
        time=utc(time_us),
        evidence=merge_evidence(
            quotes(data, [*refusals, *ineligible[:2]]),
            proof or (),
            (line for device in unusable for line in device.evidence),
            quotes(data, loss_reports),
            status_line_of(data, node, "UNCLEAN"),
        ),
        steps=tuple(remedy),
        checks=(_check_after(data, remedy),),
        references=("Pacemaker Explained: a node whose state is unknown is UNCLEAN until fenced",),
    )
    return decided_finding(data, trouble, draft, *offers)


def _no_device_causes(
    node: str, unusable: list[UnusableDevice], ineligible: list[Event], *, has_no_devices: bool
) -> Iterator[Cause]:
    """Offer the reasons why the cluster has no device for a node."""
    details = Phrase.joined(_cause_sentences(ineligible, unusable))
    if has_no_devices:
        why = Phrase("fencing is on, and no fence device is configured")
        yield state_cause(Phrase("{node} cannot be fenced: {why}", node=node, why=why), CERTAIN, details)
    for device in unusable:
        if device.remedy:
            others = [each for each in unusable if each is not device]
            rest = Phrase.joined(_cause_sentences(ineligible, others))
            yield state_cause(Phrase("{node} cannot be fenced: {why}", node=node, why=device.why), LIKELY, rest)
    clause = Phrase("{node} cannot be fenced: the cluster has no fence device for it", node=node)
    yield state_cause(clause, LIKELY if unusable else CAUSE_UNKNOWN, details, open_question=WHAT_LED_TO_IT)


def _cause_sentences(ineligible: list[Event], unusable: list[UnusableDevice]) -> Iterator[str]:
    yield from (device.why + "." for device in unusable)
    for event in ineligible[:2]:
        yield Phrase("{device} was not used for it: {why}.", device=event.value, why=event.reason)


def _possible_causes(node: str) -> Part:
    reasons = Phrase(
        "There are three possible causes: no fence device is configured; no device lists {node} in pcmk_host_list or pcmk_host_map; or the device responsible for that node does not answer.",
        node=node,
    )
    return Part(Aspect.OPEN, reasons)


def _with_fencing(data: ClusterData, node: str, repairs: list[Step]) -> list[Step]:
    """Add a step to fence the node, unless a repair triggers that anyway.  The alternative is to confirm that it is off."""
    triggers_fencing = any(command.effect == "powers off" for command in commands_in(repairs))
    if not triggers_fencing and (fence := next(fence_again(data, node), None)):
        return [*repairs, fence.or_else(*confirm_off(data, node))]
    first, *further = repairs
    return [first.or_else(*confirm_off(data, node)), *further]


def _check_after(data: ClusterData, remedy: list[Step]) -> Step:
    if any(command.effect == "powers off" or command.action.verb is Verb.FENCE for command in commands_in(remedy)):
        return Step.run(Phrase("Check that the last fencing succeeded:"), fencing_history(data))
    return Step.run(Phrase("Check that the cluster lists each device:"), fence_devices_now(data))


def _remedy(data: ClusterData, *, has_no_devices: bool) -> Iterator[Step]:
    if has_no_devices:
        yield from add_fence_devices(data)
        return
    yield Step.run(
        Phrase("Check which devices the cluster can use, and which of them should fence the node:"),
        fence_devices_now(data),
    )
    yield Step.run(
        Phrase("Then tell that device which nodes it fences, and which names it uses for them:"),
        *set_parameter(data, Blank("DEVICE"), "pcmk_host_map", Blank("NODE:PLUG")),
    )


def _fencing_off_finding(data: ClusterData, lost: list[Departure]) -> Finding:
    absences = [episodes(data)[departure].fact for departure in lost]
    loss = describe_start([fact.with_onset(Onset.LOST)._replace(others=()) for fact in absences], None).text
    trouble = trouble_of_state(
        TroubleKind.FENCING, node=lost[0].node, time_us=lost[0].time_us, context=ids_of(*absences)
    )
    details = Phrase(
        "Without fencing, the cluster assumes that a lost node runs nothing. But a node that only lost its"
        " network keeps running its resources."
    )
    draft = Finding(
        severity="warning",
        claim=Claim(stated=trouble.context),
        evidence=quotes(data, [property_source(data, "fencing-enabled", "stonith-enabled"), lost[0].reports[0]]),
        steps=(*turn_on_fencing(data),),
        checks=(Step.run(Phrase("Check that the cluster lists each device:"), fence_devices_now(data)),),
        references=("Pacemaker Explained: fencing",),
    )
    if fencing_is_off(data):
        clause = Phrase("{loss}, and fencing is off: resources may have run on two nodes at once", loss=loss)
    else:
        clause = Phrase("{loss} while fencing was off: resources may have run on two nodes at once", loss=loss)
        draft = draft._replace(evidence=quotes(data, lost[0].reports[:1]), steps=(), checks=())
    return decided_finding(data, trouble, draft, state_cause(clause, CERTAIN, details))


def _nothing_starts_finding(data: ClusterData, stopped: list[str], proof: tuple[Evidence, ...]) -> Finding:
    title = with_reason(not_started_clause(data, stopped), Phrase("fencing is on, and no fence device is configured"))
    draft = _no_device_draft(data, proof)._replace(claim=Claim(resources=tuple(stopped)))
    return decided_finding(data, trouble_of_refusal(data, stopped), draft, state_cause(title, LIKELY, _NEEDS_DEVICE))


def _no_device_draft(data: ClusterData, proof: tuple[Evidence, ...]) -> Finding:
    source = property_source(data, "fencing-enabled", "stonith-enabled")
    return Finding(
        evidence=merge_evidence(proof, quotes(data, [source])),
        steps=(*add_fence_devices(data),),
        checks=(Step.run(Phrase("This must report no errors:"), CHECK_CONFIGURATION),),
    )

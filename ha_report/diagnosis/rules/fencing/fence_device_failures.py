"""Reports faults of fence devices: a failed start, monitor or unfencing, or an agent's error outside any operation.

Also extracts a device's error message, and provides the steps to repair it.
"""

from collections.abc import Callable, Collection, Iterable, Iterator
from functools import partial

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.devices_in_logs import device_of_line, logged_devices
from ha_report.cluster.config.lookups import agent_of, agent_type
from ha_report.cluster.event_lookups import END_OF_TIME, distinct_events, events_of, quotes
from ha_report.cluster.model.core import Event, OcfRc
from ha_report.cluster.nodes.fence_devices import TEST_ONLY_AGENTS, fence_devices
from ha_report.common.message_clarity import clearest_message
from ha_report.common.reasons import with_reason
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import microseconds, utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import confirm_off, fence_devices_now, status_check, system, try_fence_device
from ha_report.diagnosis.advice import fence_devices as of_devices
from ha_report.diagnosis.advice.nodes import start_cluster, stop_cluster
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.findings.fact_sentences import awaiting_fencing_part, fact_parts, headline
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_failures import finding_from, findings_on, related_failures
from ha_report.diagnosis.findings.remedy import FindingFrame
from ha_report.diagnosis.findings.trouble_context import facts_made_from, open_fencing
from ha_report.diagnosis.messages.symptom_search import symptom_for
from ha_report.diagnosis.rules.fencing.fencing_by_others import CMAN_RELAY_AGENT, cman_relay_steps
from ha_report.diagnosis.rules.fencing.own_link_down import own_link_cause
from ha_report.evidence.adjacent import fence_agent_of_output
from ha_report.evidence.troubles import from_failures
from ha_report.evidence.troubles.model import Trouble
from ha_report.facts.all_facts import facts_during, facts_of_node
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.of_daemons import corosync_stop_before
from ha_report.facts.specifics import DeviceAnswer
from ha_report.history.changes.earlier_settings import parameters_at
from ha_report.history.nodes.boots import has_booted_since
from ha_report.history.nodes.fence_agent_messages import (
    agent_or_device_of,
    fence_agent_messages,
    fence_agent_messages_before,
    fence_agent_text,
    results_after,
)
from ha_report.history.nodes.fencing import fencing_succeeded, fencings, listed_unfencing_failures
from ha_report.history.operations.failure_wording import return_code_text
from ha_report.history.operations.folded_failures import failures
from ha_report.history.operations.model import Failure
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, LIKELY
from ha_report.results.claim import Basis, Claim
from ha_report.results.command import Blank
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import WHAT_LED_TO_IT, Aspect, FindingWording, Part
from ha_report.results.step import Step, Steps

_MESSAGE_PREFIX = lazy_compile(
    r"^(?:\d{4}/\d\d/\d\d_[\d:]+\s+|Failed: |ERROR:? |\w+: (?=cannot|could)|external_\w+: )+"
)
_MAX_MESSAGE_LENGTH = 240  # characters of an agent's words in a title
# Return codes of cluster-glue's plugins (include/stonith/stonith.h); fence_legacy prints nothing else.
_PLUGIN_RC_MEANINGS: dict[int | None, str] = {
    1: Phrase("its configuration is wrong"),
    2: Phrase("the device cannot be reached, or refuses the login"),
    3: Phrase("a parameter is not valid"),
    4: Phrase("the device does not know the node"),
    5: Phrase("the reset failed"),
    6: Phrase("it did not answer in time"),
    7: Phrase("the outlet is switched off"),
}


def broken_device_findings(data: ClusterData, covered: Collection[int]) -> Iterator[Finding]:
    """Yield a finding for each fence device whose start or monitor failed, except the failures in `covered`."""
    for related in related_failures(
        data, lambda failure: failure.is_fence_device and id(failure) not in covered, whole=True
    ):
        if related[0].timed_out and (stop := corosync_stop_before(data, related[0])):
            yield finding_from(data, related, _lost_fencer_cause(data, related, stop), cleans_up=False)
        elif cause := own_link_cause(data, related):
            yield finding_from(data, related, cause)
        else:
            yield from findings_on(data, related, partial(_broken_device_cause, data))


def _steps_to_restart_cluster(data: ClusterData, node: str | None, failure: Failure) -> Iterator[Step]:
    if (
        not node
        or node in present_state(data).location(failure.resource).running
        or has_booted_since(data, node, failure.time_us)
    ):
        return
    yield Step.run(
        Phrase(
            "If another node can take over, restart the cluster on {node}. This interrupts what runs there:", node=node
        ),
        stop_cluster(data, node),
        start_cluster(data).on(node),
    )


def _lost_fencer_cause(data: ClusterData, failures: list[Failure], stop: Fact) -> Cause:
    """Return the cause of a timeout after corosync was stopped under Pacemaker, for which the device is not to blame."""
    return Cause(
        kind=CauseKind.STATE,
        basis=Basis.STATED,
        confidence=LIKELY,
        clause=Phrase("it did not answer in time"),
        details=Phrase("The executor outlives the other daemons, and its connection to the fencer can stay broken."),
        evidence=quotes(data, stop.sources),
        fix=tuple(_steps_to_restart_cluster(data, stop.node, failures[-1])),
        claim=Claim(stated=(stop.id,)),
        headline=Phrase(
            "{cause}, and the fence device {device} then timed out",
            cause=headline(stop),
            device=failures[0].resource,
        ),
    )


def _broken_device_cause(data: ClusterData, failures: list[Failure]) -> Cause:
    first, trouble = failures[0], from_failures.trouble_of_failure(data, failures[0])
    if first.timed_out:
        result = Phrase("it did not answer in time")
    elif first.rc is None and not (first.first.rc_text or first.first.status):
        result = Phrase("the reason is not known")
    else:
        result = Phrase(
            "Pacemaker recorded the result {answer}", answer=return_code_text(first)
        )  # not the agent's code
    words = first.reason or device_error(trouble)
    slow_disk = first.timed_out and first.agent is not None and "sbd" in first.agent
    risk = Phrase("The cluster probably cannot fence with this device until it is repaired.")
    remedy: list[Step] = []
    if slow_disk:
        remedy += _sbd_disk_steps(data, first.resource, first.node, first.time_us)
    else:
        remedy += device_repair_steps(data, first.resource)
    if first.timed_out and not first.agent:
        remedy += _sbd_disk_steps(data, first.resource, first.node, first.time_us)
    return Cause(
        kind=CauseKind.RULE,
        basis=Basis.QUOTED if words else Basis.NONE,
        confidence=CAUSE_UNKNOWN if words else LIKELY,
        clause=words or result,
        details=_SBD_DISK_UNRESPONSIVE if slow_disk else "",
        parts=(Part(Aspect.MEANING, risk),) if _may_be_broken(data, failures) else (),
        evidence=quotes(data, trouble.reports[:3]),
        fix=tuple(remedy),
    )


def _may_be_broken(data: ClusterData, failures: list[Failure]) -> bool:
    """Say whether a device may still be broken: it has neither restarted where it failed, nor fenced a node since."""
    last_us = max(microseconds(time) if (time := failure.operations[-1].time) else END_OF_TIME for failure in failures)
    later = facts_during(data, (last_us, END_OF_TIME), FactKind.DEVICE_TRIED)
    has_fenced = any(tried.specifics == DeviceAnswer(failures[0].resource, has_succeeded=True) for tried in later)
    return not has_fenced and any(from_failures.trouble_of_failure(data, failure).lasts for failure in failures)


# external/sbd of cluster-glue and fence_sbd read the header of each disk with `sbd -d ... list` or `dump`.
_SBD_AGENTS = ("external/sbd", "fence_sbd")
_SBD_DISK_UNRESPONSIVE = Phrase(
    "The check reads every SBD disk, so it fails if even one does not respond: its path or its storage has failed or"
    " is slow. The sbd daemon itself keeps running as long as it can reach a majority of them."
)


def _sbd_disk_steps(data: ClusterData, device: str, node: str | None, time_us: int | None) -> Iterator[Step]:
    """Yield the steps to find the disk of SBD that does not answer."""
    parameters = parameters_at(data, device, time_us) or {}
    yield Step.run(
        Phrase(
            "With SBD, check on {node} that each disk responds immediately, and check the paths to it:",
            node=node or Phrase("each node"),
        ),
        *of_devices.SBD_SLOTS.for_each_disk({"devices": Blank("DEVICES"), **parameters}),
        system.ISCSI_SESSIONS,
        system.DISK_PATHS,
    ).by_default_on(node or Place.EACH_NODE)


def standalone_error_findings(data: ClusterData) -> Iterator[Finding]:
    """Yield a finding for each fence agent that reports an error without a known failed operation of its device."""
    failed_agents = {failure.agent_type for failure in failures(data) if failure.is_fence_device}
    failed_resources = {failure.resource for failure in failures(data)}
    groups: dict[tuple[str | None, str | None], list[Event]] = {}
    for event in (_with_agent_name(data, event) for event in fence_agent_messages(data)):
        device, program = device_of_line(data, event), agent_or_device_of(event)
        has_failure = device in failed_resources if device else not failed_agents.isdisjoint((None, program))
        if not has_failure and not _worked_later(data, event):
            groups.setdefault((device or program, event.writer), []).append(event)
    for (program, node), lines in groups.items():
        yield from _agent_error_findings(data, program, node, lines)


def _with_agent_name(data: ClusterData, statement: Event) -> Event:
    """Add the agent's name to terminal output, taken from the command a few lines above."""
    if statement.kind != "fence-agent-output" or agent_or_device_of(statement) is not None:
        return statement
    return statement._replace(value=fence_agent_of_output(data, statement) or statement.value)


def _worked_later(data: ClusterData, statement: Event) -> bool:
    """Say whether the device worked soon after an error, as after a retry."""
    names = (*fence_devices(data), agent_or_device_of(statement))
    for event in results_after(data, statement):
        if event.kind == "fencing-result":
            if fencing_succeeded(event):
                return True
        elif event.rc == OcfRc.OK and (event.node != event.writer or event.resource in names):
            return True
    return False


def _agent_error_findings(
    data: ClusterData, program: str | None, node: str | None, lines: list[Event]
) -> Iterator[Finding]:
    device, request = _device_of(data, program), _pending_request(data)
    target, time_us = request and request.node, (request or lines[0]).time_us
    context = facts_made_from(data, [request, *lines]) or open_fencing(data, target, time_us)
    trouble = from_failures.trouble_of_fencing(data, lines, device, node, time_us=time_us, context=context)
    if not has_device_error(data, trouble):
        return
    summary: str
    if request:
        summary = Phrase("{node} most likely could not be fenced", node=target)
    else:
        summary = _error_title(data, device, agent_or_device_of(lines[0]))
    where = Phrase(" on {nodes}", nodes=node) if node and not request else ""

    def title_for(why: str | None) -> str:
        return with_reason(Phrase("{title}{where}", title=summary, where=where), why)

    # A log with results of operations, or a status with failures, would also have this one.
    lists_failures = not request and any(failure.is_fence_device for failure in failures(data))
    has_operation_results = any(event.writer == node for event in events_of(data, "operation-result"))
    confirm = tuple(confirm_off(data, target)) if target else ()
    error = device_error(trouble)
    deciding = [event for event in trouble.reports if error and error.removesuffix("...") in event.text][:1]
    offer = Cause(kind=CauseKind.RULE, basis=Basis.STATED, confidence=LIKELY, clause=title_for(error), is_presumed=True)
    draft = Finding(
        severity="warning" if has_operation_results or lists_failures else "error",
        wording=FindingWording(parts=tuple(_unknown_result_parts(data, target))),
        resource=device,
        node=target or node,
        time=utc(time_us),
        evidence=quotes(data, [*deciding, *trouble.reports[:3], request]),
        steps=(*device_repair_steps(data, device, target), *confirm),
        checks=(status_check(data),),
    )
    yield decided_finding(data, trouble, draft, offer, frame=device_frame(data, trouble, title_for, confirm))


def _error_title(data: ClusterData, device: str | None, program: str | None) -> str:
    if device:
        agent = agent_type(agent_of(data, device)) or program
        if agent == device:
            return Phrase("The fence device {device} reports an error", device=device)
        return Phrase("The fence device {device} ({agent|a fence agent}) reports an error", device=device, agent=agent)
    return Phrase("The fence agent {agent|} reports an error", agent=program)


def _unknown_result_parts(data: ClusterData, target: str | None) -> Iterator[Part]:
    if target is None:
        sentence = Phrase(
            "ha-report could not tell from these files which operation failed, or whether the device has worked since."
        )
        yield Part(Aspect.MEANING, sentence)
        return
    yield from fact_parts(data, facts_of_node(data, target, FactKind.FENCING_REQUESTED)[:1], Aspect.IMPACT)
    yield Part(Aspect.MEANING, Phrase("ha-report found no result of the fencing in these files."))
    yield awaiting_fencing_part(data, target)


def _pending_request(data: ClusterData) -> Event | None:
    """Return the first fencing request, if all requests are for one node and no result is known."""
    requests = [event for event in events_of(data, "fencing-requested", "fencing-delegated") if event.node]
    if len({event.node for event in requests}) != 1 or fencings(data):
        return None
    return requests[0]


def _device_of(data: ClusterData, program: str | None) -> str | None:
    """Return the device that a line names, or the only one of that agent."""
    devices = fence_devices(data)
    if program in devices or program in logged_devices(data):
        return program
    matching = [device for device in devices if program in (None, agent_type(agent_of(data, device)))]
    return matching[0] if len(matching) == 1 else None


def failed_unfencing_findings(data: ClusterData) -> Iterator[Finding]:
    """Report the nodes without access to the shared disks: devices such as fence_scsi grant it when a node joins."""
    for event in distinct_events(events_of(data, "unfencing-failed")) or listed_unfencing_failures(data):
        reports = (line for line in fence_agent_messages_before(data, event) if line.writer in (event.node, None))
        context = facts_made_from(data, [event])
        trouble = from_failures.trouble_of_fencing(
            data, reports, None, event.node, time_us=event.time_us, context=context
        )
        yield _unfencing_finding(data, event, trouble)


def _unfencing_finding(data: ClusterData, event: Event, trouble: Trouble) -> Finding:
    def title_for(why: str | None) -> str:
        return with_reason(Phrase("{node} could not be unfenced", node=event.node), why)

    summary = Phrase(
        "The fence device did not give {node} access to what it protects, such as shared disks.", node=event.node
    )
    impact = Phrase("The cluster will not start any resource there that needs this access.")
    offer = Cause(
        kind=CauseKind.RULE,
        basis=Basis.NONE,
        confidence=CAUSE_UNKNOWN,
        clause=title_for(device_error(trouble) or event.reason),
        open_question=WHAT_LED_TO_IT,
    )
    draft = Finding(
        wording=FindingWording(parts=(Part(Aspect.CAUSE, summary), Part(Aspect.MEANING, impact))),
        node=event.node,
        time=utc(event.time_us),
        evidence=quotes(data, [event, *trouble.reports[:2]]),
        steps=(
            Step.search(
                Phrase("Check which devices the cluster can use, and what they report:"), fence_devices_now(data)
            ),
        ),
        checks=(status_check(data),),
    )
    return decided_finding(data, trouble, draft, offer, frame=device_frame(data, trouble, title_for, ()))


def device_error(trouble: Trouble) -> str | None:
    """Return the agent's clearest message, or the meaning of a plugin's return code."""
    messages: list[str] = []
    for event in trouble.reports:
        if event.kind == "fencing-plugin-failed" and event.pid is not None:
            return _PLUGIN_RC_MEANINGS.get(event.rc, Phrase("the plugin reports an internal error"))
        text = _MESSAGE_PREFIX.sub("", fence_agent_text(event)).rstrip(".")
        if text and not text.isdigit():
            if len(text) > _MAX_MESSAGE_LENGTH:
                text = f"{text[:_MAX_MESSAGE_LENGTH]}..."
            messages.append(text)
    return clearest_message(messages)


def has_device_error(data: ClusterData, trouble: Trouble) -> bool:
    """Say whether a device gave any reason."""
    return bool(device_error(trouble) or symptom_for(data, trouble))


def device_repair_steps(data: ClusterData, device: str | None, target: str | None = None) -> Steps:
    """Return generic repair steps for a device whose error matches no symptom, read-only steps first."""
    if device == CMAN_RELAY_AGENT:
        return cman_relay_steps(data)
    if device is None:
        first = Phrase(
            "Check the address and credentials of the fence device, and the network to it. List the devices:"
        )
        return (Step.run(first, fence_devices_now(data)),)
    if agent_type(agent_of(data, device)) in _SBD_AGENTS:  # these have no address and no login
        return tuple(_sbd_disk_steps(data, device, None, None))
    first = Phrase(
        "Check the address and credentials of the fence device {device}, and the network to it.", device=device
    )
    return Step(first), *try_fence_device(data, device, target)


def device_frame(
    data: ClusterData, trouble: Trouble, title_for: Callable[[str], str], after: Iterable[Step]
) -> FindingFrame:
    """Return the frame of a finding on a device's error. `after` are the steps that follow the repair."""
    identify_step = Phrase("Find out which device it is, and replace DEVICE below with its name:")
    before = () if trouble.resource else (Step.run(identify_step, fence_devices_now(data)),)
    return FindingFrame(title_for, before, tuple(after))


def test_only_agent_type(data: ClusterData, device: str | None) -> str | None:
    """Return the type of the device, or of all devices, if it is only for tests and cannot fence a node that is down."""
    devices = [device] if device else fence_devices(data)
    types = {agent_type(agent_of(data, name)) for name in devices}
    return min(types, key=str) if types and types <= TEST_ONLY_AGENTS else None

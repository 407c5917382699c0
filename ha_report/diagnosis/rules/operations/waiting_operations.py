"""Operations that have no result yet, and what their processes wait for."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import is_user_service
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.core import Event
from ha_report.cluster.nodes.service_needs import needs_by_resource
from ha_report.common.reasons import with_reason
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import system, units
from ha_report.diagnosis.advice.logs_and_checks import unread_log_steps
from ha_report.diagnosis.cause import Cause
from ha_report.diagnosis.findings.fencing_time import fencing_time
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.trouble_context import lasting_outages, outage_of_service
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.adjacent import agent_lines_since
from ha_report.evidence.busy_mounts import busy_mount_in
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.nodes.last_look import with_descendants
from ha_report.history.nodes.pending_waits import Holder, PendingWait, wait_of
from ha_report.history.nodes.process_names import process_name
from ha_report.history.operations.agent_log import agent_line_message
from ha_report.history.pending_operations import (
    MIGRATIONS,
    OPERATIONS_BY_ROLE,
    operations_under_way,
    pending_operations,
)
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY
from ha_report.logs.reader.message import CLUSTER_PROGRAMS
from ha_report.logs.reader.status_lines import status_lines_with_marks
from ha_report.placement.after_timeout import ends_in_fencing
from ha_report.placement.deadlines import deadline_of, is_slow
from ha_report.results.claim import Claim, Depth, StateAtEnd
from ha_report.results.command import Command
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.step import Step, StepKind

_VITAL = lazy_compile(rf"{CLUSTER_PROGRAMS}|sbd|dlm|drbd|booth|c?lvm|multipathd|iscsid|watchdog|systemd|dbus|ssh")
_SHELL = lazy_compile(r"-?(?:ba|da|k|z|t?c|fi)?sh")  # an interactive one ignores SIGTERM
_ROLES = {operation: str(role) for role, operation in OPERATIONS_BY_ROLE.items()}
_TOLD_WITHOUT_CAUSE = ("stop", "demote", *MIGRATIONS)  # other rules tell starts and promotions


@rule("operation-waits")
def operation_waits(data: ClusterData) -> Iterator[Finding]:
    """Say that a pending operation waits for a lock, a connection or a busy file system, and name who holds it up."""
    for request, length_us in operations_under_way(data):
        resource, node, operation = request.base_resource, str(request.node or request.writer), str(request.operation)
        clause = _clause(resource, node, operation)
        draft = Finding(evidence=quotes(data, [request]), claim=Claim(at_end=StateAtEnd(is_pending=True)))
        context = lasting_outages(data, [resource]) or outage_of_service(data, resource, None)
        trouble = trouble_of_state(resource=resource, node=node, time_us=request.time_us, context=context)
        if wait := wait_of(data, resource, node, operation):
            offer = state_cause(
                with_reason(clause, _reason(data, node, wait)), CERTAIN if wait.kind == "lock" else LIKELY
            )
            offer = offer._replace(evidence=wait.proof, fix=(_step(data, resource, node, wait),))
            yield decided_finding(data, trouble, draft, offer)
        elif operation == "stop" and (busy := _busy_mount_cause(data, request, clause)):
            yield decided_finding(data, trouble, draft, busy)
        elif operation in _TOLD_WITHOUT_CAUSE and is_slow(data, resource, node, length_us):
            draft = draft._replace(
                severity="warning",
                claim=draft.claim._replace(depth=Depth.STATE),
                steps=tuple(unread_log_steps(data, resource, node, request.time_us)),
            )
            yield decided_finding(data, trouble, draft, state_cause(clause, CAUSE_UNKNOWN))
    yield from _unlogged_operations(data)


def _clause(resource: str, node: str, operation: str) -> str:
    return Phrase(
        "The {operation} operation of {resource} has not finished on {node}",
        operation=operation,
        resource=resource,
        node=node,
    )


def _unlogged_operations(data: ClusterData) -> Iterator[Finding]:
    """Yield the pending operations that only the status shows, as the logs in `data` are those of other nodes.

    During an outage, only a stop counts: any other operation is the recovery, and may have only just begun.
    """
    if not coverage_of(data).has_any_log:
        return
    for resource, node, operation, begin_us, _ in pending_operations(data):
        if begin_us or coverage_of(data).has_log(node):
            continue
        context = lasting_outages(data, [resource]) or outage_of_service(data, resource, None)
        if operation == "stop" or (is_user_service(data, resource) and not context):
            draft = Finding(
                severity="warning",
                evidence=tuple(status_lines_with_marks(data, resource, _ROLES.get(operation, "Migrating"))),
                steps=tuple(unread_log_steps(data, resource, node, None)),
                claim=Claim(depth=Depth.STATE, at_end=StateAtEnd(is_pending=True)),
            )
            trouble = trouble_of_state(resource=resource, node=node, context=context)
            yield decided_finding(data, trouble, draft, state_cause(_clause(resource, node, operation), CAUSE_UNKNOWN))


def _busy_mount_cause(data: ClusterData, request: Event, clause: str) -> Cause | None:
    """Return the cause of the stop `request` if the agent has logged since that the file system is in use."""
    resource, node = request.base_resource, str(request.node or request.writer)
    busy = busy_mount_in(agent_lines_since(data, request))
    if busy is None:
        return None
    words = {"path": busy.path, "node": node}
    sentence = Phrase("End the processes that use {path} on {node}. This lists them:", **words)
    if time := fencing_time(data, resource, node):
        sentence = Phrase(
            "Before {time}, end the processes that use {path} on {node}. This lists them:", time=time, **words
        )
    step = Step(
        sentence,
        (system.USERS_WHILE_MOUNTED.fill(directory=busy.path).on(node),),
        kind=StepKind.WORKAROUND,
        changes_by_hand=True,
    )
    message = agent_line_message(busy.line)
    said = Part(Aspect.SAID, Phrase("The agent's message: {said}.", said=message), (busy.line,), resource, message)
    cause = state_cause(with_reason(clause, Phrase("the agent cannot unmount {path}", **words)), CERTAIN)
    return cause._replace(evidence=(busy.line,), parts=(said,), fix=(step,))


def _reason(data: ClusterData, node: str, wait: PendingWait) -> str:
    if wait.kind == "connection":
        return Phrase("{address} does not answer on port {port}", address=wait.address, port=wait.port)
    words = {"path": wait.holders[0].path, "holder": _name_of(data, node, wait.holders[0])}
    if wait.kind == "mount":
        return Phrase("{holder} keeps {path} busy", **words)
    return Phrase("it waits for the lock on {path}, which {holder} holds", **words)


def _name_of(data: ClusterData, node: str, holder: Holder) -> str:
    return holder.unit or process_name(data, node, holder.program, holder.pid)


def _step(data: ClusterData, resource: str, node: str, wait: PendingWait) -> Step:
    """Return the step that lets the operation go on.  No command ends a process of another resource."""
    if wait.kind == "connection":
        sentence = Phrase(
            "Make port {port} of {address} reachable from {node}: check that host, and any firewall on the way.",
            port=wait.port,
            address=wait.address,
            node=node,
        )
        return Step(sentence, kind=StepKind.WORKAROUND)
    words = {"holder": _name_of(data, node, wait.holders[0]), "node": node}
    if _has_vital_holder(data, node, wait.holders):
        sentence = Phrase("Make {holder} on {node} let go of {path}.", path=wait.holders[0].path, **words)
        return Step(sentence, kind=StepKind.WORKAROUND)
    sentence = Phrase("Let {holder} finish on {node}. If it is stuck, and its work can be repeated, end it:", **words)
    if time := fencing_time(data, resource, node):  # which would end it anyway
        sentence = Phrase("End {holder} on {node} before {time}:", time=time, **words)
    elif (deadline := deadline_of(data, resource, node)) and ends_in_fencing(data, deadline.pending):
        sentence = Phrase("End {holder} on {node} now, or the node will be fenced:", **words)
    commands = tuple(command.on(node) for command in _ending_commands(data, node, wait.holders))
    return Step(sentence, commands, kind=StepKind.WORKAROUND)


def _has_vital_holder(data: ClusterData, node: str, holders: Sequence[Holder]) -> bool:
    """Say whether one belongs to a resource, to the cluster's own software, or to the system."""
    pids = {*needs.pids for needs in needs_by_resource(data, node).values()}
    pids |= {1, *(process.pid for process in with_descendants(data, node, pids))}
    return any(each.pid in pids or _VITAL.match(each.program) or _VITAL.match(each.unit or "") for each in holders)


def _ending_commands(data: ClusterData, node: str, holders: Sequence[Holder]) -> Iterator[Command]:
    in_units = {each.pid for each in with_descendants(data, node, (holder.pid for holder in holders if holder.unit))}
    for holder in holders:
        if holder.unit:
            yield units.STOP_JOB.fill(unit=holder.unit)
        elif holder.pid not in in_units:
            form = system.HANG_UP if _SHELL.fullmatch(holder.program) else system.END_PROCESS
            yield form.fill(pid=str(holder.pid))

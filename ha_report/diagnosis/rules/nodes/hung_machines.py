"""Reports nodes that hang, so that their resources time out together, and nodes whose kernel hit a bug.

Sources in Linux: kernel/hung_task.c, `die()` of each architecture, lib/bug.c, net/sunrpc/clnt.c; and `child_timeout_callback()` of
Pacemaker, for processes that survive SIGKILL.
"""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import START_OF_TIME, events_of, quotes
from ha_report.cluster.model.core import Event, Evidence
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import cluster_daemons, node_command, reset_hung_node, system, watch
from ha_report.diagnosis.findings.fact_sentences import fact_parts, headline
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_failures import merge_evidence
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.trouble_context import fault_of_node
from ha_report.diagnosis.messages.symptom_search import symptom_of_failure
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.adjacent import kernel_trace
from ha_report.evidence.troubles.from_failures import trouble_of_failure
from ha_report.evidence.troubles.from_states import as_state, trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.facts.all_facts import facts_during
from ha_report.facts.model import FactKind
from ha_report.facts.of_failures import failure_ids
from ha_report.facts.of_stalls import Hang, hangs
from ha_report.history.last_state import is_node_up, is_only_usable_node
from ha_report.history.nodes.boots import has_booted_since
from ha_report.history.operations.folded_failures import result_lines
from ha_report.history.operations.model import Failure
from ha_report.knowledge.confidence import CERTAIN
from ha_report.results.claim import Claim
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Purpose, Step

_CLUSTER_MODULES = ("ocfs2", "gfs", "dlm", "drbd")
_MAX_NAMED = 5
_FUNCTION = lazy_compile(
    r"(?<!\? )(?<![\w.])(?P<function>[A-Za-z_][\w.]*)\+0x[0-9a-f]+/0x[0-9a-f]+ \[(?P<module>\w+)\]"
)
_INSTRUCTION_POINTER = lazy_compile(r"\b(?:RIP|EIP|pc)\b.*?(?P<function>[A-Za-z_][\w.]*)\+0x[0-9a-f]+/0x[0-9a-f]+")
_PROCESS = lazy_compile(r"\b[Cc]omm: (?P<name>\S+)")


class KernelStackFrame(NamedTuple):
    """Where in the kernel a process is: the first function of a module in a trace."""

    function: str
    module: str
    line: Evidence


@rule("node-hung")
def node_hung(data: ClusterData) -> Iterator[Finding]:
    """Say that a whole node is hung: several resources timed out there together, and the machine itself reports trouble.

    The resources are then not the cause, and longer timeouts would not help.
    """
    for hang in hangs(data):
        unexplained = [failure for failure in hang.timeouts if not _has_known_cause(data, failure)]
        if len({failure.resource for failure in unexplained}) > 1:
            yield _hung_node_finding(data, hang, unexplained)


def _has_known_cause(data: ClusterData, failure: Failure) -> bool:
    symptom_match = symptom_of_failure(data, failure)
    return symptom_match is not None and not symptom_match.symptom.restates


def _hung_node_finding(data: ClusterData, hang: Hang, group: list[Failure]) -> Finding:
    node, signs = hang.fact.node or "", list(hang.signs)
    names = list(dict.fromkeys(failure.resource for failure in group))
    frame = _blocking_frame(data, signs)
    first_by_kind = {event.kind: event for event in reversed(signs)}
    frame_lines = (frame.line,) if frame else ()
    trouble = as_state(trouble_of_failure(data, group[0]), facts=(hang.fact.id, *failure_ids(data, group)))
    offer = state_cause(
        headline(hang.fact, Phrase("{resources} timed out there together", resources=listed(names, _MAX_NAMED))),
        CERTAIN,
        Phrase.joined(_cause_sentences(signs, frame)),
    )
    draft = Finding(
        claim=Claim(resources=tuple(names)),
        node=node,
        time=utc(group[0].time_us),
        evidence=merge_evidence(
            (line for failure in group[:_MAX_NAMED] for line in result_lines(data, failure)[:1]),
            quotes(data, first_by_kind.values()),
            frame_lines,
            quotes(data, signs),
        ),
        steps=tuple(_remedy(data, node, signs, frame)),
        checks=(Step.run(Phrase("The node must be online, and all resources must be running:"), watch(data)),),
    )
    return decided_finding(data, trouble, draft, offer)


def _remedy(data: ClusterData, node: str, signs: list[Event], frame: KernelStackFrame | None) -> Iterator[Step]:
    for server in dict.fromkeys(event.value for event in signs if event.kind == "server-silent"):
        yield Step(
            Phrase(
                "First check whether the NFS server {server} is up, and whether {node} can reach it. Once it responds"
                " again, most processes resume.",
                server=server,
                node=node,
            )
        )
    if not has_booted_since(data, node, signs[-1].time_us):
        yield from reset_hung_node(data, node)
    yield Step.search(
        Phrase("Find out why {node} hung. Check whether its disks and their paths respond:", node=node),
        *(command.on(node) for command in (system.DISK_PATHS, system.DISK_LOAD, cluster_daemons.LAST_BOOT_LOG)),
    )
    if frame:
        yield Step(
            Phrase(
                "The processes are blocked in the kernel module {module}. If the disks are healthy, install a newer kernel.",
                module=frame.module,
            )
        ).with_purpose(Purpose.PREVENT)


def _cause_sentences(signs: list[Event], frame: KernelStackFrame | None) -> Iterator[Phrase]:
    """Yield what the machine reports, the likeliest cause first."""
    kinds = {event.kind for event in signs}
    if "disk-error" in kinds:
        yield Phrase("Its kernel reports disk errors.")
    if "server-silent" in kinds:
        servers = listed(event.value for event in signs if event.kind == "server-silent" and event.value)
        yield Phrase("The NFS server {server} is not responding.", server=servers)
    if "oom-kill" in kinds:
        yield Phrase("It ran out of memory.")
    if "cpu-stuck" in kinds:
        yield Phrase("Its kernel reports stuck CPUs.")
    if "task-blocked" in kinds:
        blocked = list(dict.fromkeys(event.reason for event in signs if event.kind == "task-blocked" and event.reason))
        yield Phrase("Its kernel reports processes blocked for minutes: {names}.", names=listed(blocked[:_MAX_NAMED]))
    if frame is not None:
        yield Phrase(
            "They are blocked in {function} of the module {module}.", function=frame.function, module=frame.module
        )
    if "process-unkillable" in kinds:
        yield Phrase("Agents could not even be killed: such processes are blocked in the kernel, usually on disk I/O.")


def _blocking_frame(data: ClusterData, signs: list[Event]) -> KernelStackFrame | None:
    """Return the first function of a module in the traces of blocked processes."""
    blocked = [event for event in signs if event.kind == "task-blocked"][:_MAX_NAMED]
    return _first_module_frame(line for event in blocked for line in kernel_trace(data, event))


def _first_module_frame(lines: Iterable[Evidence]) -> KernelStackFrame | None:
    matches = ((line, _FUNCTION.search(line.text)) for line in lines)
    return next((KernelStackFrame(match["function"], match["module"], line) for line, match in matches if match), None)


@rule("kernel-bug")
def kernel_bug(data: ClusterData) -> Iterator[Finding]:
    """Say that the kernel of a node hit a bug, and in which module and process.

    Whatever uses that module may hang until the node restarts.
    """
    nodes = set()
    for event in events_of(data, "kernel-bug"):
        if event.writer not in nodes:
            nodes.add(event.writer)
            yield _kernel_bug_finding(data, event)


def _kernel_bug_finding(data: ClusterData, event: Event) -> Finding:
    lines = kernel_trace(data, event)
    pointer = next((match for line in lines if (match := _INSTRUCTION_POINTER.search(line.text))), None)
    processes = [(line, match["name"]) for line in lines if (match := _PROCESS.search(line.text))][:1]
    frame = _first_module_frame(lines)
    node = event.writer or Phrase("the node")
    if frame:
        title = Phrase("The kernel on {node} hit a bug in its module {module}", node=node, module=frame.module)
    else:
        title = Phrase("The kernel on {node} hit a bug", node=node)
    fenced = []
    # A shared file system replays a journal after a fencing.
    if frame and frame.module.startswith(_CLUSTER_MODULES) and event.time_us is not None:
        fenced = facts_during(data, (START_OF_TIME, event.time_us), FactKind.FENCED)[-1:]
    impact = Phrase(
        "Anything that uses the same part of the kernel on {node} may hang until the machine restarts.", node=node
    )
    if frame:
        function = frame.function
    elif pointer:
        function = pointer["function"]
    else:
        function = None
    cause = [Phrase("This is a fault in the kernel or a driver, not in the cluster or the service.")]
    if function:
        cause.append(Phrase("It happened in the function {function}.", function=function))
    if processes:
        title += Phrase(", in the process {process}", process=processes[0][1])
    frame_lines = (frame.line,) if frame else ()
    trouble = trouble_of_state(
        TroubleKind.HUNG_NODE,
        node=event.writer,
        time_us=event.time_us,
        context=fault_of_node(data, event.writer, event.time_us),
    )
    draft = Finding(
        wording=FindingWording(parts=(*fact_parts(data, fenced), Part(Aspect.MEANING, impact))),
        evidence=merge_evidence(quotes(data, [event]), frame_lines, (line for line, _ in processes)),
        steps=(
            *_steps_to_restart(data, event),
            Step(
                Phrase("If a file system was involved, unmount it on all nodes and check it before it is used again.")
            ),
            Step.by_hand(
                Phrase(
                    "Install the distribution's latest kernel, and report the bug to the distribution with these lines."
                    " Check the running kernel:"
                ),
                system.RUNNING_KERNEL.on(event.writer),
            ).with_purpose(Purpose.PREVENT),
        ),
    )
    return decided_finding(data, trouble, draft, state_cause(title, CERTAIN, Phrase.joined(cause)))


def _steps_to_restart(data: ClusterData, bug: Event) -> Iterator[Step]:
    """Yield the steps to restart a machine that still runs the kernel that hit a bug."""
    node = bug.writer
    if node and (has_booted_since(data, node, bug.time_us) or is_node_up(data, node) is False):
        return
    if node is None or is_only_usable_node(data, node):
        yield Step(Phrase("Restart {node|the node} once another node can take over its resources.", node=node))
        return
    yield Step.run(
        Phrase(
            "Restart {node} at a quiet time. If another node can take over, first move its resources away, which interrupts them briefly:",
            node=node,
        ),
        *node_command(data, "standby", node),
    )

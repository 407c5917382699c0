"""The steps that look for a cause which the files do not show: by what a message names, or else by the agent."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.nodes.node_lookups import listeners_on
from ha_report.cluster.nodes.node_system import system_of
from ha_report.common.message_clarity import Clarity
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import networking
from ha_report.diagnosis.advice.logs_and_checks import has_kernel_log
from ha_report.diagnosis.advice.symptom_steps import expand_steps
from ha_report.diagnosis.cause import Decision, MessageOrigin, ProgramMessage
from ha_report.diagnosis.causes.log_searches import without_searches_of_read_logs
from ha_report.diagnosis.causes.row_values import resource_values
from ha_report.diagnosis.probes.inquiry import Inquiry
from ha_report.diagnosis.probes.ports import cannot_listen
from ha_report.diagnosis.symptom_match import classify_message
from ha_report.evidence.troubles.model import Trouble
from ha_report.knowledge.first_checks import Occasion, first_checks_of
from ha_report.knowledge.row_steps import Advice, CommandStep, RowCommand
from ha_report.results.step import Step, Steps

# `collect` has their output, or all that it could tell.
_COLLECTED = frozenset(
    map(
        CommandStep,
        (
            "databases.mysql_files",
            "databases.mysql_space",
            "networking.addresses",
            "networking.listeners",
            "networking.routes",
            "services.http_configuration",
            "services.nginx_configuration",
            "system.free_space",
            "system.unit",
            "system.unit_file",
            "system.uptime",
        ),
    )
)


def first_checks(data: ClusterData, decision: Decision) -> Steps:
    """Return the steps for a failed operation that lasts, and for which no row or fact has any."""
    trouble, cause = decision.trouble, decision.cause
    if trouble.failure is None or trouble.lasts is False or cause.basis.names_cause or decision.fact:
        return ()
    if decision.row and decision.row.fix:
        return ()
    said = [*filter(None, (cause.quotation, *decision.leads, decision.reason))]
    if checks := next(filter(None, (tuple(_port_checks(data, trouble, line)) for line in said)), ()):
        return checks
    if any(line.origin <= MessageOrigin.AGENT and line.clarity is Clarity.REASON for line in said):
        return ()
    return tuple(_checks_of_agent(data, trouble))


def _port_checks(data: ClusterData, trouble: Trouble, line: ProgramMessage) -> Iterator[Step]:
    """Yield the step for a port that a program could not open, unless the files show who listens."""
    message = classify_message(line.words)
    if not cannot_listen(message) or (trouble.node and listeners_on(data, trouble.node)):
        return
    words = {"node": trouble.node, "port": next(map(str, message.ports), None)}
    sentence = Phrase("Check whether another process on {node|the node} listens on its port {port|}:", **words)
    yield Step.search(sentence, networking.LISTENERS.on(trouble.node))
    if message.addresses and not message.errors:
        address = str(message.addresses[0])
        sentence = Phrase("Check whether {node|the node} has the address {address}:", address=address, **words)
        yield Step.search(sentence, networking.ADDRESS_HELD.fill(ip=address).on(trouble.node))


def _checks_of_agent(data: ClusterData, trouble: Trouble) -> Iterator[Step]:
    occasion: Occasion = "timeout" if trouble.timed_out else "error"
    if trouble.operation == "stop":
        occasion = "stop"
    elif trouble.operation == "monitor" and trouble.timed_out:
        occasion = "monitor_timeout"
    elif trouble.operation not in ("start", "monitor"):
        return
    is_collected = bool(trouble.node and system_of(data, trouble.node).needs)

    def is_in_files(entry: RowCommand) -> bool:
        if isinstance(entry, Advice) and entry.function == "kernel_log":
            return has_kernel_log(data, trouble.node, trouble.time_us)
        return is_collected and entry in _COLLECTED

    steps = first_checks_of(trouble.agent or "", occasion)
    unread = without_searches_of_read_logs(Inquiry(data, trouble, trouble.node or ""), steps)
    yield from expand_steps(data, unread, resource_values(data, trouble, None), is_in_files)

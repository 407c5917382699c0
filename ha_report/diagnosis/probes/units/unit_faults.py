"""Finds the faults of a resource that is a unit, from its journal and its settings."""

import re
from collections.abc import Iterator

from ha_report.cluster.nodes.unit_setup import PACEMAKER_DROP_IN
from ha_report.cluster.time_order import TimeRange
from ha_report.common.times import SECOND
from ha_report.diagnosis.probes.inquiry import UNIT_RUN_FAULT, Fault, Inquiry
from ha_report.diagnosis.probes.units import outside_influences, prerequisites, results
from ha_report.diagnosis.probes.units.masking import masking_fault
from ha_report.diagnosis.probes.units.sandbox import sandbox_faults
from ha_report.diagnosis.probes.units.unit_inquiry import EXEC_SETTINGS, UnitInquiry, journal_of
from ha_report.evidence.validity.node_facts import has_changed_since, is_fresh
from ha_report.knowledge.confidence import LIKELY

# These look at the node as it was gathered.
_NODE_STATE_CHECKS = (
    prerequisites.environment_file_fault,
    prerequisites.failed_step_fault,
    prerequisites.unmet_condition_fault,
)
_JOURNAL_CHECKS = (
    results.out_of_memory_fault,
    outside_influences.failed_dependency_fault,
    outside_influences.cancelled_start_fault,
    results.watchdog_fault,
    results.not_ready_fault,
    results.slow_stop_fault,
    outside_influences.systemd_stop_fault,
    results.start_limit_fault,
    results.failed_command_fault,
    results.immediate_exit_fault,
    outside_influences.queued_start_fault,
)


def unit_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report what systemd's messages and the unit's settings show to be wrong, the deepest cause first."""
    service, trouble = _unit_inquiry(inquiry), inquiry.trouble
    faults: list[Fault | None] = []
    if inquiry.has_valid_facts and trouble.operation != "stop":
        faults += [find(service) for find in _NODE_STATE_CHECKS]
        if not service.search_log(r"^Start(?:ing|ed) "):
            faults.append(prerequisites.load_fault(service))
        faults = [fault for fault in faults if fault and inquiry.held_then(fault)]
    if not faults:
        faults.append(masking_fault(service))
    faults += [*(find(service) for find in _JOURNAL_CHECKS), *sandbox_faults(service)]
    if not any(faults):
        faults.append(results.signal_fault(service))
    for fault in filter(None, faults):
        # On another node, only what follows from its own settings and facts holds.
        if inquiry.node == trouble.node or (fault.kind != UNIT_RUN_FAULT and not service.has_run_with(fault.culprit)):
            yield _with_restart_note(service, fault)
    if (
        not any(faults)
        and inquiry.node == trouble.node
        and (restarts := outside_influences.automatic_restart_fault(service))
    ):
        yield restarts._replace(confidence=LIKELY, title="", fix=())  # worth knowing, but no cause


def _with_restart_note(service: UnitInquiry, fault: Fault) -> Fault:
    if service.node != service.inquiry.trouble.node:
        return fault
    restarts = outside_influences.automatic_restart_fault(service)
    return fault._replace(parts=(*fault.parts, *restarts.parts)) if restarts else fault


def unit_obstacles(inquiry: Inquiry) -> Iterator[Fault]:
    """Report what is certain to make the start of a unit fail, by the facts of its node alone."""
    return prerequisites.prerequisite_faults(_unit_inquiry(inquiry))


def _unit_inquiry(inquiry: Inquiry) -> UnitInquiry:
    data, trouble = inquiry.data, inquiry.trouble
    unit, name = inquiry.unit, inquiry.unit.name
    service = UnitInquiry(inquiry, unit)
    lines = (line for line in unit.lines if line.path is None or not line.path.endswith(PACEMAKER_DROP_IN))
    if not is_fresh(data, trouble):
        lines = (line for line in lines if not (line.path and has_changed_since(data, trouble, line.path)))
    service = service._replace(unit=unit._replace(lines=tuple(lines)))
    if trouble.period is None or trouble.node is None:
        return service
    journal = journal_of(
        data, trouble, trouble.node, TimeRange(trouble.period.begin_us, trouble.period.end_us + SECOND)
    )
    # Before version 250, systemd names only the description in its messages on jobs; Pacemaker sets that.
    description = re.escape(trouble.agent_type)
    unit_pattern = re.compile(rf"(?<![\w@.-]){re.escape(name)}\b|Cluster Controlled {description}(?![\w@-]|\.\w)")
    unit_lines = tuple(
        line
        for line in journal
        if line.is_from_systemd and (unit_pattern.search(line.words) or _is_failed_step_of_unit(line.words, service))
    )
    return service._replace(journal=journal, systemd_lines=unit_lines)


def _is_failed_step_of_unit(words: str, service: UnitInquiry) -> bool:
    """Say whether a message of systemd 219, which omits the unit's name, concerns one of this unit's programs."""
    match = re.match(r"Failed at step \w+ spawning (\S+):", words)
    return match is not None and any(match[1] in command.value for command in service.unit.all(*EXEC_SETTINGS))

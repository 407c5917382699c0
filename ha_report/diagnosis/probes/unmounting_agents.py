"""The probe of a service that the Filesystem agent killed, as it used a file system that was to be unmounted.

Source: `signal_processes()` in heartbeat/Filesystem of resource-agents.
"""

from collections.abc import Iterator

from ha_report.cluster.config.constraint_graph import is_linked
from ha_report.cluster.config.lookups import parameters_of
from ha_report.cluster.event_lookups import logged_by
from ha_report.cluster.model.core import Event, Source
from ha_report.cluster.service_names import matches_program_name
from ha_report.cluster.time_tolerances import DEFAULT_TIMEOUT, ROUNDING
from ha_report.common.phrases import format_time
from ha_report.common.translation import Phrase
from ha_report.diagnosis.probes.addresses import step_to_start_after
from ha_report.diagnosis.probes.inquiry import Fault, Inquiry
from ha_report.diagnosis.probes.processes import line_with_own_pid
from ha_report.history.nodes.path_users import signalled_program
from ha_report.knowledge.confidence import CERTAIN, LIKELY


def unmount_kill_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the signal that an agent sent to a process of the service since its last good monitor."""
    failure, failed_us = inquiry.trouble.failure, inquiry.failed_us
    if failure is None or failed_us is None or failure.operation != "monitor" or inquiry.node != failure.node:
        return
    since_us = failed_us - (failure.first.interval_ms or 0) * 1000 - DEFAULT_TIMEOUT
    since_us = max(since_us, inquiry.last_good_start_us)
    for signal in logged_by(inquiry.data, inquiry.node, since_us, failed_us + ROUNDING, "process-signalled"):
        if not signal.base_resource or signal.base_resource == inquiry.resource:
            continue
        own_line = line_with_own_pid(inquiry, filter(str.isdecimal, signal.value_text.split()), failed_us)
        program = signalled_program(signal)
        if own_line or (program and matches_program_name(program, inquiry.service_names)):
            yield _kill_fault(inquiry, signal, signal.base_resource, own_line)
            return


def _kill_fault(inquiry: Inquiry, signal: Event, volume: str, own_line: Source | None) -> Fault:
    """Return the fault for a signal from the agent of `volume`.

    `own_line` shows that the process was the service's; without it, only the program's name does.
    """
    data, resource = inquiry.data, inquiry.resource
    parameters = parameters_of(data, volume)
    words = {"resource": resource, "volume": volume, "directory": (parameters or {}).get("directory")}
    title = Phrase("the agent of {volume} killed {resource} in order to unmount {directory|its file system}", **words)
    sent = Phrase(
        "At {time}, it sent {signal} to the processes that used the file system.",
        time=format_time(signal.time_us),
        signal=signal.reason,
    )
    parts = [inquiry.fact(sent, Source(signal.file, signal.line), own_line)]
    if parameters is not None and not is_linked(data, "order", resource, volume):
        reason = Phrase(
            "No constraint orders {resource} after {volume}, so the cluster may unmount that while it runs.", **words
        )
        parts.append(inquiry.fact(reason))
    fix = (step_to_start_after(data, resource, volume),)
    return Fault(CERTAIN if own_line else LIKELY, volume, title, tuple(parts), fix)

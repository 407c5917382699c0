"""Collects each device's response to a failed fencing.

With fencing levels, the cluster tries several devices in turn.
"""

from dataclasses import replace
from functools import partial
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.devices_in_logs import device_of_line, logged_devices
from ha_report.cluster.config.lookups import agent_of, agent_type
from ha_report.cluster.event_lookups import END_OF_TIME, logged_during, time_or_end
from ha_report.cluster.model.core import Event
from ha_report.cluster.nodes.fence_devices import device_for, device_has_worked
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.rules.fencing.fence_device_failures import device_error, has_device_error, test_only_agent_type
from ha_report.evidence.troubles import from_failures
from ha_report.evidence.troubles.model import Trouble
from ha_report.facts.episodes import failure_of_fencing
from ha_report.facts.model import Fact, ids_of
from ha_report.history.nodes.fence_agent_messages import agent_or_device_of
from ha_report.history.nodes.fencing import Fencing
from ha_report.history.operations.failed_fence_devices import fence_agent_messages_of
from ha_report.history.operations.folded_failures import failures
from ha_report.history.operations.model import Failure

_TIMED_OUT = lazy_compile(r"(?i)timed? ?out|timer expired")
# A fencer that has restarted fails the pending requests of its predecessor (fenced_history.c).
_ORPHANED_REQUEST = "Initiated by earlier fencer process"
# Messages of the fencer that say no more than that the fencing failed.
_GENERIC_RESULTS = (
    "done",
    "complete",
    "error",
    "failed",
    "error occurred",
    "agent returned error",
    "generic pacemaker error",
)


class DeviceAttempt(NamedTuple):
    """The failed attempts of one device to fence a node, with everything that can explain them."""

    fencing: Fencing
    device: str | None
    answers: tuple[Event, ...]  # the fencer's log lines with the device's results
    failures: tuple[Failure, ...]  # failed starts and monitors of the device itself
    trouble: Trouble
    timed_out: bool

    @property
    def was_orphaned(self) -> bool:
        """Whether no device reported a failure, and the request only expired with the fencer that had made it."""
        results = self.fencing.results
        if self.answers or self.timed_out or self.fencing.no_device or self.fencing.failed_tries > 1:
            return False
        return any(_ORPHANED_REQUEST in f"{result.text} {result.reason}" for result in results)

    @property
    def earlier_failure(self) -> Failure | None:
        """The first failure of the device before the fencing."""
        return next(
            (failure for failure in self.failures if (failure.time_us or END_OF_TIME) < self.fencing.begin_us), None
        )


def device_attempts(data: ClusterData, fencing: Fencing, failed: Fact) -> list[DeviceAttempt]:
    """Return an attempt for each failed device, in the order in which they were tried.

    If the logs name no device, return a single attempt.
    """
    device_failures = [failure for failure in failures(data) if failure.is_fence_device]
    only_failed_device = None
    if len({failure.resource for failure in device_failures}) == 1:
        only_failed_device = device_failures[0].resource
    devices = fencing.devices or [device_for(data, fencing.node) or only_failed_device]
    return [
        _attempt(
            data,
            fencing,
            failed,
            device,
            tuple(failure for failure in device_failures if device in (None, failure.resource)),
        )
        for device in devices
    ]


def _attempt(
    data: ClusterData, fencing: Fencing, failed: Fact, device: str | None, device_failures: tuple[Failure, ...]
) -> DeviceAttempt:
    answers, lines, timed_out = fencing.device_lines, fencing.agent_lines, fencing.timed_out
    if len(fencing.devices) > 1:
        answers = tuple(answer for answer in answers if answer.value == device)
        lines = tuple(line for line in lines if _likely_device(data, fencing, line) == device)
        timed_out = any(_TIMED_OUT.search(answer.text) for answer in answers)
    elif device in logged_devices(data):
        lines = tuple(line for line in lines if device_of_line(data, line) in (None, device))
    lines = lines or tuple(event for failure in device_failures for event in fence_agent_messages_of(data, failure))
    writer = next((event.writer for event in (*lines, *answers) if event.writer), fencing.fenced_by)
    reasons = [
        *(failure.reason for failure in device_failures),
        *(result.reason for result in fencing.results if fencing.is_from_status_only),
    ]
    trouble_with = partial(from_failures.trouble_of_fencing, data, time_us=fencing.begin_us, facts=ids_of(failed))
    trouble = trouble_with(lines, device, writer, fencing.node, reasons)
    if not (has_device_error(data, trouble) or device_failures or timed_out):
        trouble = trouble_with(give_up_events(data, fencing), device, writer, fencing.node)
    trouble = replace(
        trouble, answered_us=min((line.time_us for line in answers or lines if line.time_us), default=None)
    )
    return DeviceAttempt(fencing, device, answers, failures=device_failures, trouble=trouble, timed_out=timed_out)


def _likely_device(data: ClusterData, fencing: Fencing, line: Event) -> str | None:
    """Return the device whose agent wrote a line.  Of several with the same agent, it is the one that answered next."""
    if device := device_of_line(data, line):
        return device
    program = agent_or_device_of(line)
    matching_devices = [
        name for name in fencing.devices if program and program in (name, agent_type(agent_of(data, name)))
    ]
    if len(matching_devices) == 1:
        return matching_devices[0]
    answers = [
        result
        for result in fencing.device_lines
        if result.value in (matching_devices or fencing.devices) and result.writer == line.writer
    ]
    return next((answer.value for answer in answers if _is_later(answer, line)), None)


def _is_later(event: Event, other: Event) -> bool:
    if event.file == other.file:
        return event.line > other.line
    return time_or_end(event) >= time_or_end(other)


def give_up_events(data: ClusterData, fencing: Fencing) -> list[Event]:
    """Return the lines in which the controller gave up on a fencing."""
    failed = failure_of_fencing(data, fencing)
    writers = dict.fromkeys(result.writer for result in fencing.results)
    span = failed.span if failed else None
    events = (event for node in writers for event in logged_during(data, node, span, "fencing-given-up"))
    return [event for event in events if event.node == fencing.node]


def stated_reason(data: ClusterData, attempt: DeviceAttempt) -> str | None:
    """Return the reason that the cluster and the device give; None if there is none."""
    if attempt.was_orphaned:
        return Phrase("the node that had requested it, or its fencer, restarted before the result came")
    device, fencing, reason = attempt.device, attempt.fencing, device_error(attempt.trouble)
    if reason is not None:
        return _quote_device(device, reason)
    test_agent = test_only_agent_type(data, device)
    if test_agent:
        return Phrase(
            "a fence device of type {agent} is meant for testing, and cannot fence a node that is down",
            agent=test_agent,
        )
    earlier_failure = attempt.earlier_failure
    if device and earlier_failure is not None and not device_has_worked(data, device):
        return Phrase(
            "the {operation} of its fence device {device} had already failed",
            device=device,
            operation=earlier_failure.operation,
        )
    if attempt.timed_out:
        return Phrase("{device} did not finish in time", device=device or Phrase("the fence device"))
    reasons = [line.reason for line in fencing.results if fencing.is_from_status_only]
    for words in (*reasons, *(line.status for line in attempt.answers)):
        if words and words.lower() not in _GENERIC_RESULTS:
            return _quote_device(device, words)
    if fencing.no_device:
        return Phrase("no fence device was available")
    is_only_configured = fencing.is_from_status_only and not (fencing.devices or attempt.failures)
    return Phrase("{device} failed", device=device) if device and not is_only_configured else None


def _quote_device(device: str | None, words: str) -> str:
    if device:
        return Phrase("{device} says: {words}", device=device, words=words)
    return words

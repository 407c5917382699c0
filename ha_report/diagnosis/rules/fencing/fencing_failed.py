"""Failed fencing: nodes that could not be fenced, fence devices that do not work, and why.

Sources: daemons/fenced of Pacemaker 1.1 to 3.0, stonithd of 1.0, fence-agents' lib/fencing.py.
"""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.diagnosis.advice import add_fence_devices, allow_more_time, confirm_off, fence_again, fencing_history
from ha_report.diagnosis.advice.fencing import is_online
from ha_report.diagnosis.build_finding import joined
from ha_report.diagnosis.rule import OPEN_CAUSE, rule
from ha_report.diagnosis.rules.fencing.fence_device_failures import (
    answer_of,
    broken_devices,
    errors_without_failure,
    has_answer,
    lost_power,
    not_unfenced,
    repair,
    type_for_tests,
    with_explanation,
)
from ha_report.diagnosis.rules.fencing.fencing_by_others import (
    PASSES_ON,
    broken_handlers,
    handlers_alone,
    is_stranger,
    no_such_node,
    repair_handler,
    why_broken,
)
from ha_report.incident import troubles
from ha_report.incident.configuration_lookups import fencing_option
from ha_report.incident.event_lookups import END_OF_TIME, between, events_of, quotes
from ha_report.incident.finding import Aspect, Finding, Part, Topic
from ha_report.incident.history.present import has_returned
from ha_report.incident.incident import Incident
from ha_report.incident.model import Event
from ha_report.incident.nodes.fence_devices import device_for, has_worked, statements_of, waiting_resources
from ha_report.incident.nodes.fencing import Fencing, fencings
from ha_report.incident.nodes.lost_nodes import Departure, departures
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failures import failures, result_lines
from ha_report.incident.phrases import clock, listed, some
from ha_report.incident.trouble import Trouble
from ha_report.times import SECOND, utc
from ha_report.translation import Phrase

_LONGEST_TRY = 600 * SECOND  # from the request of a fencing to its first result


class _Attempt(NamedTuple):
    """A failed attempt to fence a node, with everything that can explain it."""

    fencing: Fencing
    departure: Departure | None  # how the node was lost before
    device: str | None
    device_failures: tuple[Failure, ...]  # of the device itself
    other_failures: tuple[Failure, ...]  # of other fence devices
    trouble: Trouble
    given_up: tuple[Event, ...]

    @property
    def failed_before(self) -> Failure | None:
        """Return the first failure of the device before the fencing was requested."""
        begin = self.fencing.begin_us
        return next(
            (failure for failure in self.device_failures if failure.time_us is not None and failure.time_us < begin),
            None,
        )


@rule("fencing-failed", topic=Topic.FENCING, until_node_returns=True, repeats=True)
def fencing_failed(incident: Incident) -> Iterator[Finding]:
    """Say that a node could not be fenced, or a fence device does not work, and why.

    Until a lost node is fenced, the cluster cannot start its resources on other nodes.
    """
    covered: set[int] = set()
    nodes = [each for each in fencings(incident) if each.failed_tries and (each.done or not each.no_device)]
    strangers = [fencing for fencing in nodes if is_stranger(incident, fencing)]
    yield from (no_such_node(incident, fencing) for fencing in strangers)
    for fencing in [fencing for fencing in nodes if fencing not in strangers]:
        attempt = _attempt(incident, fencing)
        covered |= {id(failure) for failure in (*attempt.device_failures, *attempt.other_failures)}
        yield _not_fenced(incident, attempt)
    yield from broken_devices(incident, covered)
    yield from _still_off(incident)
    yield from not_unfenced(incident)
    if not any(_is_open(fencing) for fencing in nodes):
        yield from handlers_alone(incident)
    if not nodes:
        yield from errors_without_failure(incident)


def _is_open(fencing: Fencing) -> bool:
    return not fencing.done and not fencing.only_listed


def _still_off(incident: Incident) -> Iterator[Finding]:
    """Yield the nodes that were fenced but not switched on again.

    For a reboot, fence agents report that as a success (`fence_action()` of lib/fencing.py), as the node is safely off.
    """
    for fencing in fencings(incident):
        lines = [event for event in fencing.agent_lines if "waiting to power ON" in event.text]
        if fencing.done and lines and not is_online(incident, fencing.node):
            yield Finding(
                severity="warning",
                confidence="likely",
                title=Phrase("{node} was fenced but not powered back on: it may still be off", node=fencing.node),
                cause=Phrase(
                    "Fencing succeeded, so the resources from {node} can be started elsewhere. The device did not"
                    " confirm in time that the machine was back on.",
                    node=fencing.node,
                ),
                node=fencing.node,
                time=utc(fencing.end_us),
                evidence=quotes(incident, [*lines[:2], fencing.results[0]]),
                remedy=(Phrase("Check whether {node} is running, and power it on if it is not.", node=fencing.node),),
            )


def _attempt(incident: Incident, fencing: Fencing) -> _Attempt:
    device_failures = [failure for failure in failures(incident) if failure.is_fence_device]
    device = next(iter(fencing.devices), None) or device_for(incident, fencing.node)
    device = device or (
        device_failures[0].resource if len({failure.resource for failure in device_failures}) == 1 else None
    )
    related = tuple(failure for failure in device_failures if device in (None, failure.resource))
    lines = fencing.agent_lines or tuple(event for failure in related for event in statements_of(incident, failure))
    given_up = between(events_of(incident, "fencing-given-up"), fencing.begin_us, fencing.end_us + 60 * SECOND)
    given_up_here = tuple(event for event in given_up if event.node == fencing.node)
    writer = next((event.writer for event in (*lines, *fencing.device_lines) if event.writer), None)
    reasons = [
        *(failure.reason for failure in related),
        *(event.reason for event in fencing.results if fencing.only_listed),
    ]
    trouble = troubles.of_fencing(incident, lines, device, fencing.fenced_by or writer, fencing.node, reasons)
    if not (has_answer(incident, trouble) or related or fencing.timed_out):
        trouble = troubles.of_fencing(incident, given_up_here, device, trouble.node, fencing.node)
    others = () if fencing.done else tuple(failure for failure in device_failures if failure not in related)
    return _Attempt(fencing, _loss_before(incident, fencing), device, related, others, trouble, given_up_here)


def _loss_before(incident: Incident, fencing: Fencing) -> Departure | None:
    """Return the loss for which a node was to be fenced; one from which it had long been back is another incident."""
    own = (lost for lost in departures(incident) if lost.node == fencing.node and lost.kind != "shutdown")
    before = [lost for lost in own if lost.time_us <= fencing.begin_us + 5 * SECOND]
    return next((lost for lost in before if (lost.back_us or END_OF_TIME) > fencing.begin_us - _LONGEST_TRY), None)


def _why(incident: Incident, attempt: _Attempt) -> str | None:
    """Return the reason that the cluster and the device give; None if there is none."""
    device, fencing, reason = attempt.device, attempt.fencing, answer_of(attempt.trouble)
    if device == PASSES_ON:
        return Phrase("cman passed the request to Pacemaker, which reported an error")
    if reason is not None:
        return _said_by(device, reason)
    tests = type_for_tests(incident, device)
    if tests:
        return Phrase(
            "a fence device of type {agent} is meant for testing, and cannot fence a node that is down", agent=tests
        )
    before = attempt.failed_before
    if device and before is not None and not has_worked(incident, device):
        return Phrase(
            "its fence device {device} did not work: its {operation} had already failed at {time}",
            device=device,
            operation=before.operation,
            time=clock(before.time_us),
        )
    if fencing.timed_out:
        return Phrase("{device} did not finish in time", device=device or Phrase("the fence device"))
    reasons = [line.reason for line in fencing.results if fencing.only_listed]
    for words in (*reasons, *(line.status for line in fencing.device_lines)):
        if words and words.lower() not in _EMPTY:
            return _said_by(device, words)
    return Phrase("{device} failed", device=device) if device else None


def _said_by(device: str | None, words: str) -> str:
    return Phrase("{device} says: {words}", device=device, words=words) if device else words


# Messages of the fencer that say no more than that the fencing failed.
_EMPTY = ("done", "complete", "error", "failed", "error occurred", "agent returned error", "generic pacemaker error")


def _not_fenced(incident: Incident, attempt: _Attempt) -> Finding:
    fencing, departure, trouble, device = attempt.fencing, attempt.departure, attempt.trouble, attempt.device
    why = _why(incident, attempt)
    device_failures = (*attempt.device_failures, *attempt.other_failures)
    lines = [line for failure in device_failures for line in result_lines(incident, failure)]
    sources = [
        *trouble.reports[:2],
        *attempt.given_up[:1],
        *fencing.device_lines[:1],
        *fencing.results[:1],
        *([departure.reports[0], *departure.proof[:1]] if departure else []),
        *(broken_handlers(incident) if _is_open(fencing) else []),
    ]
    is_for_tests = not has_answer(incident, trouble) and type_for_tests(incident, device)
    after = tuple(_after_repair(incident, attempt))
    draft = Finding(
        severity=_severity(incident, fencing),
        confidence="likely" if why is None or device is None else "certain" if is_for_tests else OPEN_CAUSE,
        title=_title(attempt, why),
        parts=(
            *(Part(Aspect.CAUSE, sentence) for sentence in _circumstances(incident, attempt)),
            *(Part(Aspect.IMPACT, sentence) for sentence in _course(incident, attempt)),
        ),
        resource=attempt.device,
        node=fencing.node,
        time=utc(fencing.begin_us),
        evidence=joined(quotes(incident, sources), lines),
        remedy=(*(add_fence_devices(incident) if is_for_tests else repair(incident, device, fencing.node)), *after),
        verify=(Phrase("Check that the last fencing succeeded:"), fencing_history(incident)),
        references=("Pacemaker Explained: a node whose state is unknown is UNCLEAN until fenced",),
    )
    if device == PASSES_ON:
        return draft

    def title_for(clause: str) -> str:
        return _title(attempt, Phrase("{device}: {why}", device=device or Phrase("the device"), why=clause))

    finding = with_explanation(incident, draft, trouble, title_for, after)
    return finding._replace(remedy=tuple(dict.fromkeys(finding.remedy)))


def _severity(incident: Incident, fencing: Fencing) -> str:
    """Return the severity; it is lower if a later attempt succeeded."""
    if fencing.done:
        return "notice" if fencing.only_listed and is_online(incident, fencing.node) else "warning"
    may_be_up = is_online(incident, fencing.node) or not _is_state_known(incident, fencing.node)
    return "warning" if fencing.only_listed and may_be_up else "error"


def _is_state_known(incident: Incident, name: str) -> bool:
    """Say whether a status output lists the state of a node, which may be missing in a copied part."""
    return any(node.name == name and node.state for node in incident.nodes)


def _title(attempt: _Attempt, why: str | None) -> Phrase:
    fencing = attempt.fencing
    if fencing.done:
        title = Phrase.counted(
            "{node} was fenced only after {count} failed attempt",
            "{node} was fenced only after {count} failed attempts",
            fencing.failed_tries,
            node=fencing.node,
        )
    elif attempt.departure is not None:
        title = Phrase("{node} was lost and could not be fenced", node=fencing.node)
    elif fencing.client:
        title = Phrase("A manual attempt to fence {node} failed", node=fencing.node)
    else:
        title = Phrase("{node} could not be fenced", node=fencing.node)
    return Phrase("{title}: {why}", title=title, why=why) if why else title


def _circumstances(incident: Incident, attempt: _Attempt) -> Iterator[str]:
    """Yield what else is known of the device, and why the node was to be fenced."""
    fencing, departure, before = attempt.fencing, attempt.departure, attempt.failed_before
    yield from lost_power(incident, attempt.trouble, fencing.node)
    if has_answer(incident, attempt.trouble) and before is not None and not has_worked(incident, attempt.device or ""):
        yield Phrase("The device had already failed at {time}, before it was needed.", time=clock(before.time_us))
    if attempt.other_failures:
        others = listed(failure.resource for failure in attempt.other_failures)
        yield Phrase("These fence devices also failed: {devices}.", devices=others)
    if departure is not None:
        yield Phrase("{node} was lost at {time} without a shutdown.", node=fencing.node, time=clock(departure.time_us))
    if fencing.client:
        yield Phrase("An administrator requested it with {program}.", program=fencing.client)


def _course(incident: Incident, attempt: _Attempt) -> Iterator[str]:
    """Yield how often it was tried, and how it ended."""
    fencing = attempt.fencing
    if fencing.done:
        yield Phrase("It succeeded at {time}. Until then, nothing was recovered.", time=clock(fencing.end_us))
        if is_online(incident, fencing.node):
            yield Phrase("{node} has rejoined the cluster, so there is nothing left to do.", node=fencing.node)
        return
    yield Phrase.counted(
        "Fencing was attempted at {time}.",
        "Fencing was attempted {count} times, from {time} to {time2}.",
        fencing.failed_tries,
        time=clock(fencing.begin_us),
        time2=clock(fencing.end_us),
    )
    yield from _state_after(incident, attempt)


def _state_after(incident: Incident, attempt: _Attempt) -> Iterator[str]:
    """Yield what failed fencing means for the node and for what ran on it, and what else could not fence it."""
    fencing, departure = attempt.fencing, attempt.departure
    if attempt.device == PASSES_ON:
        yield Phrase("Until it succeeds, everything that needs DLM locks hangs, such as GFS2 and clvmd.")
    if _is_open(fencing):
        yield from map(why_broken, broken_handlers(incident))
    if is_online(incident, fencing.node):
        yield Phrase("{node} is a member of the cluster.", node=fencing.node)
    elif fencing.only_listed and departure is None and not _is_state_known(incident, fencing.node):
        yield Phrase(
            "The input does not show the state of {node}: if it is online, nothing is waiting for this fencing.",
            node=fencing.node,
        )
    elif departure is not None or not fencing.client:
        yield Phrase("{node} stays UNCLEAN, and its resources are not started elsewhere.", node=fencing.node)
        waiting = waiting_resources(incident, fencing.node)
        if waiting:
            yield Phrase("Until it is fenced, {resources} cannot be recovered.", resources=some(waiting))


def _after_repair(incident: Incident, attempt: _Attempt) -> Iterator[str]:
    fencing, device = attempt.fencing, attempt.device
    if device and fencing.timed_out:
        yield Phrase("If it is merely slow, give it more time, and set stonith-timeout to more than that:")
        waited = fencing_option(incident, "timeout")[1] or ""
        yield from allow_more_time(incident, device, "pcmk_reboot_timeout", "120s", waited)
    if _is_open(fencing) and broken_handlers(incident):
        yield from repair_handler()
    if not fencing.done and not has_returned(incident, fencing.node, fencing.end_us):
        yield from fence_again(incident, fencing.node)
        yield from confirm_off(incident, fencing.node)

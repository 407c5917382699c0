"""Finds signs of known issues in the logs, by the id of the issue in known_issues.toml."""

from __future__ import annotations

from collections.abc import Callable

from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration_lookups import parameters_of
from ha_report.incident.event_lookups import events_of, quotes
from ha_report.incident.incident import Incident
from ha_report.incident.model import Evidence
from ha_report.incident.nodes.node_network import canonical_form
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failures import agent_message, failures, lines_of_agent, result_lines
from ha_report.numerals import whole_number

Symptom = Callable[["Incident"], tuple[Evidence, ...]]

_OCF_NOT_CONFIGURED, _OCF_NOT_RUNNING = 6, 7
_WEEK_MS = 7 * 24 * 3600 * 1000
_MOST_QUOTED = 2  # lines of a kind


def _event(pattern: str, *kinds: str) -> Symptom:
    """Return the symptom that the text of an event of these kinds matches."""
    regex = when_used(pattern)

    def search(incident: Incident) -> tuple[Evidence, ...]:
        return quotes(
            incident, [event for event in events_of(incident, *kinds) if regex.search(event.text)][:_MOST_QUOTED]
        )

    return search


def _crash(daemon: str) -> Symptom:
    """Return the symptom that a daemon crashed."""
    return _event(daemon, "daemon-died", "segfault")


def _agent_message(pattern: str, applies: Callable[[Failure], bool] = lambda _failure: True) -> Symptom:
    """Return the symptom that an operation failed with a message of its agent that matches."""
    regex = when_used(pattern)

    def search(incident: Incident) -> tuple[Evidence, ...]:
        for failure in filter(applies, failures(incident)):
            messages = [event for event in lines_of_agent(incident, failure) if regex.search(agent_message(event))]
            if messages or regex.search(failure.reason or ""):
                return (*quotes(incident, messages[:_MOST_QUOTED]), *result_lines(incident, failure))
        return ()

    return search


def _address_not_found(incident: Incident) -> tuple[Evidence, ...]:
    """Return the monitor that did not find an IPv6 address which is not in its shortest form."""
    for failure in failures(incident):
        monitored = failure.operation == "monitor" and failure.rc == _OCF_NOT_RUNNING
        if monitored and failure.agent_type == "IPaddr2":
            address = (parameters_of(incident, failure.resource) or {}).get("ip")
            if canonical_form(address) is not None:
                return result_lines(incident, failure)[:1]
    return ()


def _repeated_reason(incident: Incident) -> tuple[Evidence, ...]:
    """Return a failure that has the exit reason of an earlier failure of another operation of its resource."""
    reasons: dict[tuple[str | None, ...], str | None] = {}
    for failure in failures(incident):
        first = reasons.setdefault((failure.resource, failure.node, failure.reason), failure.operation)
        if failure.reason and first != failure.operation:
            return result_lines(incident, failure)[:1]
    return ()


def _impossible_token_time(incident: Incident) -> tuple[Evidence, ...]:
    """Return warnings of a token that was late by more than a week."""
    late = events_of(incident, "token-lost", "process-paused")
    wrong = [event for event in late if (whole_number((event.value or "").split(".")[0]) or 0) > _WEEK_MS]
    return quotes(incident, wrong[:_MOST_QUOTED])


SYMPTOMS: dict[str, Symptom] = {
    "I-10": _agent_message("More than 1 routes match"),
    "I-24": _agent_message("lvs_ipv6_addrlabel|does not support lvs"),
    "I-25": _address_not_found,
    "R-4": _agent_message("address collision", lambda failure: failure.rc == _OCF_NOT_CONFIGURED),
    "GLUE-1.0.9": _agent_message(
        "syntax error|unexpected EOF|not found",
        lambda failure: failure.is_fence_device and "ipmi" in (failure.agent or ""),
    ),
    "K-8": _repeated_reason,
    "K-9": _event("pengine", "daemon-died", "daemon-respawned"),
    "K-18": _event("[Rr]emote", "fencing-scheduled"),
    "K-19": _crash("controld"),
    "K-23": _crash("schedulerd"),
    "K-26": _event("Truncated", "output-truncated"),
    "K-29": _crash("based"),
    "C-8": _impossible_token_time,
}
UNSPECIFIC = frozenset({"K-9", "K-19", "K-23", "K-29"})  # a daemon can crash for other reasons

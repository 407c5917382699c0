"""Finds the changes to a resource's parameters or timeouts that may have made an operation fail.

Those that the failure points to outrank the others.  A value with which the resource has started since is no suspect.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.durations import parse_duration_ms
from ha_report.cluster.event_lookups import END_OF_TIME, between, results_of
from ha_report.cluster.model.changes import ADDED, Change, quoted, values_differ
from ha_report.cluster.model.core import OcfRc, has_name
from ha_report.cluster.nodes.node_paths import is_below
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, CLUSTER_REACTION, QUICK_RECOVERY, RECENT_PAST
from ha_report.common.phrases import listed, shortened
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import end_of_moment
from ha_report.common.translation import Phrase
from ha_report.diagnosis.cause import Decision
from ha_report.diagnosis.messages.deciding_line import is_stuck
from ha_report.diagnosis.probes.access import ACCOUNT_PARAMETER
from ha_report.diagnosis.probes.can_start import start_faults
from ha_report.diagnosis.symptom_match import classify_message
from ha_report.evidence.entered_settings import entered_settings, parameter_of, redefinition_in, values_at_last_start
from ha_report.evidence.troubles.model import Trouble
from ha_report.files.sudo_arguments import LEFT_OUT
from ha_report.history.changes.earlier_settings import parameters_at
from ha_report.history.changes.net_changes import net_changes
from ha_report.history.failure_onset import onset_of
from ha_report.history.last_state import cluster_nodes
from ha_report.history.operations.address_failures import is_address
from ha_report.history.operations.failed_and_healthy_periods import last_good_run
from ha_report.history.run_intervals import RunInterval
from ha_report.history.waiting_resources import earlier_members
from ha_report.knowledge.confidence import CERTAIN
from ha_report.logs.lines.named_things import Error, Message

_ADDRESS_PARAMETERS = ("ip", "ipv6addr", "cidr_netmask", "nic")
_TIMEOUT = lazy_compile(r"(?:^| )timeout=(\w+)")
_DEFAULT_TIMEOUT_MS = 20_000  # Pacemaker's
# A message has these by chance, as an exit status or a level.
_COMMON_VALUE = lazy_compile(r"(?i)\d|true|false|yes|no|on|off|none|all|error|warn(?:ing)?|info|debug|start|stop")
# A parameter explains these only if the message names its value.
_ERRORS_OF_NODE = frozenset({Error.NO_SPACE, Error.READ_ONLY, Error.LIBRARY})


class SuspectedChanges(NamedTuple):
    """The changes to one resource that a failure followed."""

    changes: Sequence[Change]
    is_tied: bool  # the failure's message or fault points to them, and not only their time


def suspected_changes(data: ClusterData, decision: Decision) -> SuspectedChanges | None:
    """Return the changes that may have caused the failure of `decision`."""
    trouble = decision.trouble
    if trouble.failure is None or trouble.failure.is_probe or trouble.time_us is None:
        return None
    resource, failed_us = trouble.resource, end_of_moment(trouble.time_us)
    if trouble.operation == "stop":
        named = _changes_against_stop(data, decision, failed_us)
    else:
        untried = [each for each in _untried_changes(data, trouble, resource, failed_us) if parameter_of(each)]
        named = [change for change in untried if _is_named(data, decision, change)]
        named = named or _changes_to_earlier_members(data, decision, failed_us)
        if not named and trouble.operation == "start":
            recent = [
                each for each in untried if _onset_us(data, resource, failed_us) - each.time_us <= CAUSE_TO_EFFECT
            ]
            if unnamed := _unnamed_suspects(data, decision, recent, failed_us):
                return unnamed
    named = named or _cut_timeout(data, decision, failed_us)
    return SuspectedChanges(named, is_tied=True) if named else None


def _onset_us(data: ClusterData, resource: str, failed_us: int) -> int:
    return end_of_moment(onset_of(data, resource, failed_us))


def _untried_changes(data: ClusterData, trouble: Trouble, resource: str, failed_us: int) -> list[Change]:
    """Return the changes to `resource` that held at `failed_us`, and with which that of `trouble` has not worked."""
    settings = entered_settings(data, resource)
    if not settings:
        return []
    run = last_good_run(data, trouble.resource, None, failed_us)
    since_us = _tried_until_us(run) if run else failed_us - RECENT_PAST
    onset_us = _onset_us(data, trouble.resource, failed_us)
    changes = net_changes(change for change in settings if since_us < change.time_us <= onset_us)
    changes = [_with_earlier_value(data, change) for change in changes if _held_at(data, change, failed_us)]
    return [
        change
        for change in changes
        if (change.before is None or values_differ(change.before, change.after))
        and not _has_worked_since(data, trouble.resource, change)
    ]


def _tried_until_us(run: RunInterval) -> int:
    """Return the time of the settings that `run` has tried.  A status just after a change still shows the earlier run."""
    return run.begin_us if run.first.is_exact else run.begin_us - QUICK_RECOVERY


def _next_change_us(data: ClusterData, change: Change) -> int | None:
    same = (each for each in entered_settings(data, change.subject) if each.name == change.name)
    return next((each.since_us or each.time_us for each in same if each.time_us > change.time_us), None)


def _held_at(data: ClusterData, change: Change, time_us: int) -> bool:
    """Say whether `change` was in effect at `time_us`.  A tool may have refused the command."""
    name, parameters = parameter_of(change), parameters_at(data, change.subject, time_us)
    if (next_us := _next_change_us(data, change)) and next_us <= time_us:
        return False
    return name is None or parameters is None or not values_differ(parameters.get(name), change.after)


def still_holds(data: ClusterData, change: Change) -> bool:
    """Say whether nobody has undone or corrected `change` by the end of the files."""
    return _held_at(data, change, END_OF_TIME)


def _has_worked_since(data: ClusterData, resource: str, change: Change) -> bool:
    """Say whether `resource` started well, on any node, while `change` still held."""
    run = last_good_run(data, resource, None, _next_change_us(data, change))
    return run is not None and _tried_until_us(run) > change.time_us


def _with_earlier_value(data: ClusterData, change: Change) -> Change:
    """Add to a typed `change` the value that an earlier one had set, or that the agent had logged."""
    if change.before is not None or change.effect == ADDED:
        return change
    run = last_good_run(data, change.subject, None, change.time_us)
    same = [each for each in entered_settings(data, change.subject) if each.name == change.name]
    earlier = [each.after for each in same if run and each.time_us <= run.begin_us]
    logged = values_at_last_start(data, change.subject, change.time_us).get(parameter_of(change) or "")
    typed = next((value for value in earlier[-1:] if value and LEFT_OUT not in value), None)
    return change._replace(before=logged or typed)


def _messages(decision: Decision) -> list[str]:
    row = decision.row.message if decision.row else None
    return [message.words for message in (decision.cause.message, row, decision.reason) if message]


def _changes_against_stop(data: ClusterData, decision: Decision, failed_us: int) -> list[Change]:
    """Return the changes whose parameter and value the agent names.  No start has tried what only a stop uses."""
    return [
        _with_earlier_value(data, change)
        for change in entered_settings(data, decision.trouble.resource)
        if (name := parameter_of(change)) and change.after and change.time_us <= failed_us
        if any(has_name(words, name) and has_name(words, change.after) for words in _messages(decision))
        if _held_at(data, change, failed_us)
    ]


def _is_named(data: ClusterData, decision: Decision, change: Change) -> bool:
    """Say whether the message or the fault of `decision` points to the value of `change`, or to its parameter."""
    name, value = parameter_of(change) or "", change.after
    is_distinctive = value is None or "_" in name  # such names as "user" and "port" are ordinary words
    for words in _messages(decision):
        if is_distinctive and has_name(words, name):
            return True
        if _has_value(words, value) and (has_name(words, name) or not _COMMON_VALUE.fullmatch(value or "")):
            return True
    if ACCOUNT_PARAMETER.search(name) and (decision.cause.culprit or "").startswith("/"):
        return True  # the files are as the earlier account needs them
    return value is not None and is_faulty_everywhere(data, decision, name, value)


def _has_value(words: str, value: str | None) -> bool:
    if value and value.startswith("/") and value != "/":
        return any(is_below(path, value) for path in Message(words).paths)
    return bool(value and has_name(words, value))


def is_faulty_everywhere(data: ClusterData, decision: Decision, name: str, value: str) -> bool:
    """Say whether no node has in working order what the parameter `name` with `value` refers to."""
    cause, trouble = decision.cause, decision.trouble
    known = (cause.node, *cause.also_on) if cause.culprit == value else ()
    return all(
        node in known
        or any(
            fault.parameter == name and fault.rc
            for fault in start_faults(data, trouble.resource, node, trouble.time_us)
        )
        for node in cluster_nodes(data) or [trouble.node or ""]
    )


def _changes_to_earlier_members(data: ClusterData, decision: Decision, failed_us: int) -> list[Change]:
    """Return the change that took away an address or a mount point of the group, which the service then missed."""
    trouble = decision.trouble
    for member in earlier_members(data, trouble.resource):
        changes = _untried_changes(data, trouble, member, failed_us)
        if missed := [each for each in changes if any(_misses(words, each) for words in _messages(decision))]:
            return missed
    return []


def _misses(words: str, change: Change) -> bool:
    name, message = parameter_of(change), classify_message(words)
    if name == "ip" and Error.NOT_LOCAL in message.errors:
        return not (message.addresses and change.before) or _has_value(message.words, change.before)
    return name in ("ip", "directory") and _has_value(message.words, change.before)


def _unnamed_suspects(
    data: ClusterData, decision: Decision, changes: Sequence[Change], failed_us: int
) -> SuspectedChanges | None:
    """Return the recent `changes` before a failed start that names none of them, unless another cause is proved."""
    trouble = decision.trouble
    if any(classify_message(words).errors & _ERRORS_OF_NODE for words in _messages(decision)):
        return None
    if not changes:
        onset_us = _onset_us(data, trouble.resource, failed_us)
        changes = [*_unknown_change(data, trouble.resource, TimeRange(onset_us - 2 * CLUSTER_REACTION, onset_us))]
    of_address = [change for change in changes if parameter_of(change) in (*_ADDRESS_PARAMETERS, None)]
    if of_address and trouble.failure and is_address(trouble.failure) and decision.cause.rests_on_rule:
        return SuspectedChanges(of_address, is_tied=True)
    is_cause_proved = decision.cause.basis.names_cause and decision.confidence == CERTAIN
    return SuspectedChanges(changes, is_tied=False) if changes and not is_cause_proved else None


def _unknown_change(data: ClusterData, resource: str, period: TimeRange) -> Iterator[Change]:
    """Yield a change in `period` that only the scheduler's restart shows, if `resource` has not started well since."""
    if any(
        period.begin_us - CAUSE_TO_EFFECT <= each.time_us <= period.end_us for each in entered_settings(data, resource)
    ):
        return
    change, run = redefinition_in(data, resource, period), last_good_run(data, resource, None, period.end_us)
    if change is None or (run and run.begin_us > change.time_us):
        return
    later = last_good_run(data, resource, None, period.end_us + CLUSTER_REACTION)
    if later is run:
        yield change


def timeout_ms_of(operation: str | None) -> int | None:
    """Return the timeout in the attributes `operation`, such as "interval=0s timeout=20s"."""
    match = _TIMEOUT.search(operation or "")
    return parse_duration_ms(match[1]) if match else None


def _cut_timeout(data: ClusterData, decision: Decision, failed_us: int) -> list[Change]:
    """Return the recent change that shortened the timeout of an operation which then ran out of time, if that is all."""
    trouble, cause = decision.trouble, decision.cause
    if not trouble.timed_out or cause.basis.names_cause or not (cause.rests_on_rule or cause.longer_timeout_may_help):
        return []
    for change in reversed(entered_settings(data, trouble.resource)):
        if change.name_text.split()[:2] == ["op", trouble.operation] and change.time_us <= failed_us:
            before_ms, after_ms = timeout_ms_of(change.before), timeout_ms_of(change.after)
            is_cut = after_ms is not None and after_ms < (before_ms or _DEFAULT_TIMEOUT_MS)
            is_new = failed_us - change.time_us <= RECENT_PAST and not _has_sufficed(data, trouble, change, failed_us)
            return [change] if is_cut and is_new and not is_stuck(data, trouble) else []
    return []


def _has_sufficed(data: ClusterData, trouble: Trouble, change: Change, failed_us: int) -> bool:
    """Say whether the operation of `trouble` succeeded between the `change` of its timeout and `failed_us`."""
    results = between(results_of(data, trouble.resource), change.time_us, failed_us)
    return any(result.operation == trouble.operation and result.rc == OcfRc.OK for result in results)


def clause_of_changes(changes: Sequence[Change], resource: str) -> Phrase:
    """Return who made `changes`, for the title of a failure of `resource`."""
    change, name = changes[-1], parameter_of(changes[-1])
    users = {each.user for each in changes}
    words = {"user": users.pop() if len(users) == 1 else None, "subject": change.subject}
    if change.name is None:
        return Phrase("its definition was changed")
    if name is None:
        return change.what
    setting: str = listed(parameter_of(each) or "" for each in changes)
    if len(changes) == 1 and change.after is not None:  # as a pair, by which a secret is recognised
        setting = f"{name}={quoted(shortened(change.after))}"
        if change.subject == resource:
            return Phrase("{user|someone} set {setting}", setting=setting, **words)
        return Phrase("{user|someone} set {setting} for {subject}", setting=setting, **words)
    return Phrase("{user|someone} changed {setting} of {subject}", setting=setting, **words)

"""Finds changes that affect placement without an edit of the configuration: tickets, and dates in rules."""

from collections import defaultdict
from collections.abc import Iterator

lazy from dateutil.parser import isoparse

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import configurations
from ha_report.cluster.event_lookups import timed_events_of
from ha_report.cluster.model.changes import RULE, TICKET, Change
from ha_report.cluster.model.configuration import Constraint
from ha_report.cluster.model.core import Source
from ha_report.cluster.time_tolerances import STATUS_AGE
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import microseconds
from ha_report.history.changes.cib_diffs import diff_at

_EFFECTS = {("granted", True): "granted", ("granted", False): "revoked", ("standby", True): "standby", ("standby", False): "activated"}  # fmt: skip
_FLAG = lazy_compile(r"\b(?<!-)(granted|standby)=\"?(true|false)")
_DATE = lazy_compile(
    r"(?:date (?P<order>lt|gt) |\b(?P<bound>start|end)=)\"?"
    r"(?P<day>\d{4}-\d\d-\d\d)(?:[T ](?P<clock>\d\d:\d\d(?::\d\d)?) ?(?P<zone>Z|[+-]\d\d:?\d\d)?)?\"?"
)


def ticket_changes(data: ClusterData) -> Iterator[Change]:
    """Yield how tickets were granted and revoked, by the logs and by the scheduler's inputs.

    A logged line is a change with an exact time. A saved state only shows a change if it differs from the previous
    state, and is ignored just after a logged one, as it may lag behind. Saved states are marked by `since_us=0`.
    """
    states: dict[tuple[str, str | None], Change] = {}
    resources_by_ticket = _resources_by_ticket(data)
    observations = [(change.time_us, change) for change in _logged_ticket_changes(data)]
    logged_tickets = {change.subject for _, change in observations}
    observations += [(change.time_us + STATUS_AGE, change) for change in _saved_ticket_states(data)]
    for _, change in sorted(observations, key=lambda entry: entry[0]):
        key, is_logged = (change.subject, change.name), change.since_us is None
        last = states.get(key)
        if last and not is_logged and change.subject in logged_tickets and change.time_us < last.time_us + STATUS_AGE:
            continue
        states[key] = change
        resources = tuple(resources_by_ticket[change.subject])
        if last is None and is_logged:
            yield change._replace(resources=resources)
        elif last and last.after != change.after:
            since_us = None if is_logged else last.time_us
            yield change._replace(before=last.after, since_us=since_us, resources=resources)


def _ticket_change(time_us: int, ticket: str, flag: str, source: Source, *, is_set: bool) -> Change:
    after = "true" if is_set else "false"
    return Change(time_us, TICKET, _EFFECTS[flag, is_set], ticket, flag, after=after, sources=(source,))


def _logged_ticket_changes(data: ClusterData) -> Iterator[Change]:
    events = timed_events_of(data, "ticket-changed")
    if not events:
        return
    for event in events:
        origin = diff_at(data, event)[1]
        if origin.operation == "cib_replace":
            continue
        for flag, value in _FLAG.findall(event.text):
            source = Source(event.file, event.line)
            change = _ticket_change(event.time_us, event.value_text, flag, source, is_set=value == "true")
            yield change._replace(node=origin.node, command=origin.client)


def _saved_ticket_states(data: ClusterData) -> Iterator[Change]:
    """Yield the "granted" and "standby" flags of each ticket in each dated snapshot, marked by `since_us=0`."""
    for snapshot in data.snapshots:
        if snapshot.time_us is None:
            continue
        for ticket in snapshot.tickets:
            for flag, is_set in (("granted", ticket.is_granted), ("standby", ticket.is_standby)):
                change = _ticket_change(snapshot.time_us, ticket.name, flag, ticket.source, is_set=is_set)
                yield change._replace(since_us=0)


def _latest_constraints(data: ClusterData) -> tuple[Constraint, ...]:
    return next((config.constraints for config in configurations(data) if config.constraints or config.is_whole), ())


def _resources_by_ticket(data: ClusterData) -> dict[str, list[str]]:
    """Return the resources that depend on each ticket.  Each word of a constraint is a key, to fit any syntax."""
    resources: dict[str, list[str]] = defaultdict(list)
    for constraint in _latest_constraints(data):
        if constraint.kind != "ticket":
            continue
        for word in constraint.text.split():
            resources[word.removeprefix("ticket=").removesuffix(":")] += constraint.resources
    return resources


def rule_date_changes(data: ClusterData) -> Iterator[Change]:
    """Yield the dates in the rules of constraints that passed while the files were written."""
    begin_us, end_us = data.window_us
    if not begin_us or not end_us:
        return
    for constraint in _latest_constraints(data):
        for match in _DATE.finditer(constraint.text):
            try:
                date = isoparse(f"{match['day']}T{match['clock'] or '00:00'}{match['zone'] or ''}")
                if not date.tzinfo:
                    date = date.replace(tzinfo=data.zone)
                time_us = microseconds(date)
            except ValueError, OverflowError:
                continue
            if begin_us <= time_us <= end_us:
                effect = "ended" if match["order"] == "lt" or match["bound"] == "end" else "began"
                name, sources = constraint.id or constraint.text, (constraint.source,)
                yield Change(
                    time_us, RULE, effect, name, after=match[0], resources=constraint.resources, sources=sources
                )

"""Puts together the state lines above the headline, and adds when the state held and whether anything failed.

A `StateLine` has a kind ("bad", "doubtful", "good", "plain", "caveat" or "source"), a label such as "Down now", a text,
and the ids of the facts that prove it. The `ServiceState` sums up the cluster at the end of the files.
"""

from collections.abc import Iterator

from ha_report.answer.open_commands import open_command_lines, released_lines
from ha_report.answer.overall_lines import count_lines, overall_lines
from ha_report.answer.past_outages import recovered_lines
from ha_report.answer.service_checks import ailing_lines
from ha_report.answer.trouble_lines import degraded_lines, node_lines, outage_lines, starting_lines
from ha_report.answer.unread_failures import unread_failure_lines
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.service_state import ServiceState
from ha_report.cluster.time_order import known_times
from ha_report.common.phrases import duration_text
from ha_report.common.times import SECOND, TimeWord, instant, microseconds
from ha_report.common.translation import Phrase
from ha_report.incidents.account.of_transcripts import session_links
from ha_report.incidents.end_record import end_record
from ha_report.incidents.lasting_troubles import outage_facts
from ha_report.incidents.model import Incident
from reports.summary.answer_data import StateLine
from reports.text.formatting import zone_word

NOTHING_FAILED = Phrase("the cluster recorded no failure in this period")
NO_FAILURE_LISTED = Phrase("no failure is listed, but the files have no cluster messages from this period")


def state_lines_of(
    data: ClusterData,
    state: ServiceState,
    *,
    has_failures: bool,
    is_healthy: bool = False,
    is_sure: bool = True,
    headline_incident: Incident | None = None,
    has_logs: bool = True,
    is_about_present: bool = False,
) -> tuple[StateLine, ...]:
    """Return the state lines, the most severe first.

    `is_sure` is false if the headline reports an error of a service that the cluster considers healthy.

    `has_failures` suppresses the line that nothing failed, and `has_logs` chooses that line's words. If the answer
    `is_about_present`, past outages are listed only for `headline_incident`. `is_healthy` lets a past outage without a
    failure be called "Interrupted" rather than "Was down".
    """
    lines = [
        *open_command_lines(data),
        *outage_lines(data, state.outages),
        *ailing_lines(data, state),
        *node_lines(data, state.members.down),
        *starting_lines(data, state),
        *degraded_lines(data, state),
        *overall_lines(data, state, is_sure=is_sure),
        *released_lines(data),
        *unread_failure_lines(data),
        *count_lines(data, state),
    ]
    if headline_incident or not is_about_present:
        lines += recovered_lines(data, headline_incident, is_healthy=is_healthy)
    has_events = has_failures or bool(session_links(data))
    may_have_failed = state.has_trouble or end_record(data).may_hide_failure
    if not (has_events or may_have_failed):
        lines += nothing_failed_lines(state, has_logs=has_logs)
    lines += as_of_lines(data, state)
    lines += _early_status_lines(data)
    return tuple(lines)


def _early_status_lines(data: ClusterData) -> Iterator[StateLine]:
    """Yield a caveat if the last status is too young to show whether the cluster recovers from a failure."""
    age_us = end_record(data).fresh_failure_age_us
    if age_us is not None:
        text = Phrase(
            "The status was taken only {duration} after the failure, so the recovery may be under way: check it again",
            duration=duration_text(max(age_us, SECOND) / SECOND),
        )
        yield StateLine("caveat", None, text)


def nothing_failed_lines(state: ServiceState, *, has_logs: bool) -> Iterator[StateLine]:
    """Yield "nothing failed", provided that the state of some node or resource is known."""
    if state.members.online or state.resources > state.resources_unknown:
        text = NOTHING_FAILED if has_logs else NO_FAILURE_LISTED
        yield StateLine("plain", None, text)


def as_of_lines(data: ClusterData, state: ServiceState) -> Iterator[StateLine]:
    """Yield the line on the time of `state`, with a caveat if only logs show that state."""
    if state.time_us is None:
        return
    time_us = state.confirmed_us or _latest_known_time_us(data, state, state.time_us)
    # The date is included, as the report may be read days later.
    time = Phrase.joined([TimeWord(time_us, dated=True), _zone_name(data, time_us)])
    if end_record(data).is_undated:
        yield StateLine("source", None, Phrase("as of the end of the paste, after {time}", time=time))
    elif state.has_status:
        yield StateLine("source", None, Phrase("as of {time}", time=time))
    else:
        yield StateLine("source", None, Phrase("from logs up to {time}; no crm_mon output was read", time=time))


def _latest_known_time_us(data: ClusterData, state: ServiceState, state_us: int) -> int:
    """Return the latest of `state_us`, the failed operations' times and, given a status, the outages' times."""
    times_us = [state_us]
    for failed in data.failed_operations:
        if failed.time:
            times_us.append(microseconds(failed.time))
    if state.has_status:
        for outage in state.outages:
            times_us += known_times(outage_facts(data, outage))
    return max(times_us)


def _zone_name(data: ClusterData, time_us: int) -> str:
    return zone_word(instant(time_us).astimezone(data.zone)) if data.has_zone else ""

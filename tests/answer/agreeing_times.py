"""The law of times: a state line agrees with the rows on its own screen, and with the status."""

from ha_report.answer.overall_lines import IN_DOUBT
from ha_report.cluster.config.lookups import multi_node_resources, states_of
from ha_report.cluster.event_lookups import END_OF_TIME, failed_by_resource
from ha_report.cluster.time_tolerances import APPROXIMATE_TIME, LONG_TIMEOUT
from ha_report.common.times import MILLISECOND, TimeWord, instant
from ha_report.common.translation import words_in
from ha_report.facts.all_facts import fact_with_id, facts_of_resource
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import Operation
from ha_report.history.final_status import last_status
from ha_report.history.periods import history_of


def disagreeing_times(diagnosed):
    """Yield each state line that a row or the status contradicts."""
    data, answer = diagnosed.data, diagnosed.report.answer
    for line in answer.state_lines:
        facts = [fact_with_id(data, fact) for fact in line.facts]
        if line.trouble == "down":
            yield from _later_than_failed_start(data, answer, line, facts)
        elif line.trouble == "unsure":
            yield from _stopped_by_status(data, line)
        elif line.label == IN_DOUBT:
            yield from _long_after_failure(data, line)


def _times_in(line):
    return [word.time_us for word in words_in([line.text]) if isinstance(word, TimeWord)]


def _later_than_failed_start(data, answer, line, facts):
    """A resource is down when it fails to start, so its lasting outage has begun by the last such row."""
    resources = {fact.resource for fact in facts} - multi_node_resources(data)
    if len(line.names) != 1 or not _times_in(line):
        return
    shown = [fact_with_id(data, fact) for link in answer.events for fact in link.statement.facts]
    for row in shown:
        if row.kind is not FactKind.FAILED or row.operation is not Operation.START or row.resource not in resources:
            continue
        failed_us = row.span[1]
        has_run_since = any(run.span[1] > failed_us for run in facts_of_resource(data, row.resource, FactKind.RAN))
        is_recent = row.time_us and data.window_us[1] - failed_us <= LONG_TIMEOUT
        if is_recent and not has_run_since and max(_times_in(line)) > failed_us + APPROXIMATE_TIME:
            yield f"{line.full_text}, but {row.resource} failed to start at {instant(failed_us):%H:%M:%S}"


def _stopped_by_status(data, line):
    """What the last status lists as stopped is down, unless a node is out of its sight or something happened later."""
    status = last_status(data)
    if status is None or status.unobserved_nodes or status.snapshot.is_cut_off:
        return
    for name in set(line.names) - multi_node_resources(data):
        rows = [row for row in status.snapshot.resources if row.id == name]
        is_stopped = rows and rows == states_of(data, name) and all(row.role == "Stopped" for row in rows)
        changes_us = [period.begin_us or 0 for period in history_of(data).last(name).values()]
        if is_stopped and max(changes_us, default=END_OF_TIME) <= status.order_us:
            yield f"{line.full_text}, but the status lists {name} as stopped"


def _long_after_failure(data, line):
    """The doubt ends with the next monitor, which may take its interval and its timeout."""
    names = {fact_with_id(data, fact).resource for fact in line.facts}
    intervals_ms = [record.interval_ms or 0 for name in names for record in failed_by_resource(data).get(name, ())]
    if data.window_us[1] - max(_times_in(line)) > max(intervals_ms) * MILLISECOND + LONG_TIMEOUT:
        yield f"{line.full_text}, long before the status"

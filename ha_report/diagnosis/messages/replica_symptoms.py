"""Finds the cause that a replicated database states in its own log, or in a peer's.

Its agent sees little more than that the server does not answer or follow.  A peer's log counts only for the rows whose
title says where the message was logged, by the placeholder `logged_on`.
"""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import parameters_of
from ha_report.cluster.model.core import PROMOTED
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import TROUBLE_ONSET
from ha_report.diagnosis.cause import ProgramMessage
from ha_report.diagnosis.symptom_match import FoundSymptom, applicable_symptoms, searchable_text, values_in
from ha_report.evidence.said import first_of_each_shape, in_own_logs, is_usual
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.history.operations.failed_and_healthy_periods import period_of
from ha_report.history.run_intervals import RunInterval, run_intervals_of
from ha_report.knowledge.confidence import CERTAIN
from ha_report.knowledge.model import BREADTH_ONE_AGENT
from ha_report.logs.reader.input_logs import end_of_logs
from ha_report.logs.reader.merged_logs import nodes_of
from ha_report.logs.reader.message import LogMessage

_WRITER = "logged_on"
# A WAL sender logs the error that it sends.  These rows speak of the standby that gets it.
_SENT_TO_STANDBY = ("postgresql-standby-ahead", "postgresql-wal-removed", "postgresql-no-sender")


def replica_symptom(data: ClusterData, trouble: Trouble) -> FoundSymptom | None:
    """Return the first row that states a cause for what the servers logged during a trouble."""
    peers = sorted(node for node in nodes_of(data) if node and node != trouble.node)
    for period in _periods(data, trouble):
        messages = [*first_of_each_shape(in_own_logs(data, trouble, node, period)) for node in (trouble.node, *peers)]
        if found := stated_symptom(data, trouble, messages):
            return found
    return None


def _periods(data: ClusterData, trouble: Trouble) -> Iterator[TimeRange]:
    """Yield where to look.  A replica that is still out of sync keeps trying, and its latest reason is the one to cure."""
    if trouble.kind is TroubleKind.REPLICATION and trouble.lasts and trouble.time_us:
        end_us = end_of_logs(data)
        if end_us - TROUBLE_ONSET > trouble.time_us:
            yield TimeRange(end_us - TROUBLE_ONSET, end_us)
        yield TimeRange(trouble.time_us, end_us)
    if trouble.period:
        yield trouble.period
    if (failure := trouble.failure) and failure.count > 1:  # a log that was cut may have only its last attempt in full
        yield from filter(None, [period_of(data, replace(failure, operations=failure.operations[-1:]))])


def stated_symptom(data: ClusterData, trouble: Trouble, messages: Sequence[LogMessage]) -> FoundSymptom | None:
    """Return the first of the agent's own rows that is certain of its cause, and matches a new message."""
    if trouble.agent is None:
        return None
    texts = [searchable_text(" ".join(message.text.split())) for message in messages]
    for symptom in applicable_symptoms(trouble.agent, trouble.operation, trouble.rc):
        if symptom.breadth != BREADTH_ONE_AGENT:
            continue
        found = []
        for message, text in zip(messages, texts, strict=True):
            match = symptom.search(text)
            if match is None or (message.node not in (trouble.node, None) and _WRITER not in symptom.title_names):
                continue
            if symptom.id in _SENT_TO_STANDBY and _was_promoted(data, trouble, message.time_us):
                continue
            groups = {**values_in(match), _WRITER: message.node or ""}
            if _is_of_another_client(data, trouble, message, groups.get("account"), messages):
                continue
            if symptom.confidence_with(groups) == CERTAIN and not is_usual(data, trouble, message):
                found.append(
                    FoundSymptom(symptom, groups, agent_known=True, message=text, is_from_service=True, logged=message)
                )
        if found:
            return max(found, key=lambda each: len(each.groups))  # a line of details names more than its heading
    return None


def is_about_its_standby(data: ClusterData, trouble: Trouble, line: ProgramMessage) -> bool:
    """Say whether a line is an error that the trouble's server, as the primary, sent to a standby."""
    if not (trouble.agent and line.time_us and _was_promoted(data, trouble, line.time_us)):
        return False
    rows = (row for row in applicable_symptoms(trouble.agent, None, None) if row.id in _SENT_TO_STANDBY)
    return any(row.search(searchable_text(line.text)) for row in rows)


def _was_promoted(data: ClusterData, trouble: Trouble, time_us: int) -> bool:
    runs = _promoted_runs(data, trouble.resource, trouble.node)
    begun = bisect_right(runs, time_us, key=lambda run: run.begin_us)
    if begun == 0:  # its promotion may precede the logs
        return any(not run.first.is_exact for run in runs[:1])
    return time_us <= (runs[begun - 1].end_us or time_us)


@per_cluster
def _promoted_runs(data: ClusterData, resource: str, node: str | None) -> list[RunInterval]:
    return [run for run in run_intervals_of(data, resource) if run.node == node and run.role in PROMOTED]


def _is_of_another_client(
    data: ClusterData, trouble: Trouble, message: LogMessage, account: str | None, messages: Sequence[LogMessage]
) -> bool:
    """Say whether a peer refuses an account that the replica is not known to use, such as that of a backup."""
    if not account or not trouble.resource or message.node in (trouble.node, None):
        return False
    is_configured = (parameters_of(data, trouble.resource) or {}).get("repuser") == account
    return not is_configured and not any(f'"{account}"' in own.text for own in messages if own.node == trouble.node)

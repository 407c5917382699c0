"""The dated parts of a finding on a running service that complains: since when, and what happened just before."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import PROCESS_REACTION, TROUBLE_ONSET
from ha_report.common.phrases import format_time
from ha_report.common.times import end_of_moment, microseconds
from ha_report.common.translation import Phrase
from ha_report.evidence.activities import activities_before
from ha_report.evidence.gather import evidence_on
from ha_report.evidence.troubles.model import Trouble
from ha_report.evidence.used_things import used_things
from ha_report.evidence.voice import voice_of_resource
from ha_report.logs.reader.input_logs import end_of_logs
from ha_report.logs.reader.message import LogMessage
from ha_report.results.finding import Aspect, Part

_MAX_CHANGES = 2


def changes_before(data: ClusterData, trouble: Trouble, error: LogMessage) -> list[Part]:
    """Return the last changes that name the service or something in its error."""
    period = TimeRange(error.time_us - TROUBLE_ONSET, error.time_us)
    used = used_things(data, voice_of_resource(data, trouble.resource), (error.text,), ())
    done = [clue for clue in evidence_on(data, trouble).done(period, used) if used.is_named_in(clue.text)]
    return [
        Part(
            Aspect.CHANGED,
            Phrase("{change} at {time}.", change=clue.text, time=format_time(microseconds(clue.time))),
            clue.proof,
        )
        for clue in done[-_MAX_CHANGES:]
        if clue.time
    ]


def jobs_under_way(data: ClusterData, trouble: Trouble) -> list[Part]:
    """Return the commands that people ran just before the first message, and the jobs that began then and have not ended."""
    if trouble.node is None or trouble.time_us is None:
        return []
    since_us, until_us = trouble.time_us - PROCESS_REACTION, end_of_moment(trouble.time_us)
    parts = []
    for activity in activities_before(data, trouble.node, end_of_logs(data), since_us):
        is_unfinished_job = activity.is_job and activity.end_us is None
        if since_us <= activity.begin_us <= until_us and (is_unfinished_job or activity.change):
            words = {"node": trouble.node, "occasion": activity.clause, "time": format_time(activity.begin_us)}
            proof = quotes(data, (source for _, source in activity.texts[:1]))
            parts.append(Part(Aspect.CHANGED, Phrase("On {node}, {occasion} at {time}.", **words), proof))
    return parts[-_MAX_CHANGES:]


def still_paused_sentence(pause: LogMessage) -> Phrase:
    """Say that no later message ends a pause."""
    return Phrase("Its log does not say that it has resumed since {time}.", time=format_time(pause.time_us))

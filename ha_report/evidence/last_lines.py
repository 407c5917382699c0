"""What is left to show when a service seems to have said nothing: where we looked, and its last lines, unfiltered."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.time_tolerances import TROUBLE_ONSET
from ha_report.evidence.clues import clue_of
from ha_report.evidence.troubles.model import Trouble
from ha_report.evidence.validity.attempts import follows_report
from ha_report.evidence.voice import voice_of
from ha_report.logs.reader.node_messages import node_messages
from ha_report.results.trouble_evidence import EmptySearch

_LAST_LINES = 3


def empty_search_for(data: ClusterData, trouble: Trouble) -> EmptySearch | None:
    """Return the search around a failed operation; None if its node has no log of that time."""
    if trouble.failure is None or trouble.period is None:
        return None
    period = trouble.period._replace(begin_us=trouble.period.begin_us - TROUBLE_ONSET)
    of_node = (file for file in data.inputs if file.is_log and file.node in (trouble.node, None))
    begun = (file for file in of_node if file.first_time_us and file.first_time_us <= period.end_us)
    logs = tuple(file.path for file in begun if (file.last_time_us or 0) >= period.begin_us)
    if not logs:
        return None
    voice = voice_of(data, trouble)
    own = filter(voice.wrote, node_messages(data, trouble.node, period, voice.may_have_written))
    earlier = [message for message in own if not follows_report(trouble, message.source)]
    return EmptySearch(logs, tuple(map(clue_of, earlier[-_LAST_LINES:])))

"""The timestamps under which a trouble stands in the logs, to find the lines of other programs near it."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.evidence.troubles.model import Trouble
from ha_report.logs.lines.timestamps import PartialTimestamp, stamp_at, stamp_of


def stamps_of(data: ClusterData, trouble: Trouble) -> list[PartialTimestamp]:
    """Return the timestamps of the lines that report a trouble; without any, its time in the zone of the logs."""
    texts = (data.quotes.evidence(source).text for source in sorted(trouble.sources)[:3])
    logged_stamps = [stamp for text in texts if (stamp := stamp_of(text))]
    if logged_stamps or trouble.time_us is None:
        return logged_stamps
    return [stamp_at(trouble.time_us, data.zone)]

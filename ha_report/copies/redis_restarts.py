"""What a Redis server logged about its data when it stopped and started.

Sources: src/server.c of Redis, and the log of Redis 7.0.
"""

import re
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, Window
from ha_report.cluster.model.core import Source
from ha_report.common.times import SECOND
from ha_report.copies.agent_tables import REDIS
from ha_report.copies.witnesses import service_messages


class Restart(NamedTuple):
    """The start of a server, with the data that it found."""

    is_complete: bool  # it had saved all writes: when it stopped, or in its append-only file
    snapshot_us: int | None  # when the snapshot that it loaded was taken
    source: Source


def last_restart(data: ClusterData, node: str, window: Window) -> Restart | None:
    """Return the last start in a period that begins while the server still ran; None if its log shows none."""
    restart, has_saved = None, False
    for message in reversed([each for each in service_messages(data, REDIS, window) if each.node == node]):
        if "Saving the final RDB snapshot before exiting" in message.text:
            has_saved = True
        elif "Error trying to save the DB" in message.text:
            has_saved = False
        elif "Server initialized" in message.text:
            # A server that began with older data saves only that.
            restart = restart if restart and not restart.is_complete else Restart(has_saved, None, message.source)
        elif restart and "DB loaded from append only file" in message.text:
            restart = restart._replace(is_complete=True)
        elif restart and not restart.snapshot_us and (age := re.search(r"RDB age (\d{1,9}) seconds", message.text)):
            restart = restart._replace(snapshot_us=message.time_us - int(age[1]) * SECOND, source=message.source)
    return restart

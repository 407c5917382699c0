"""The edits of the configuration that a status dates under "Last change".

Syslog has no line on an edit, so this is often the only trace of a move, a ban or a standby.
"""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import any_between, between, events_of
from ha_report.cluster.model.changes import CHANGED, OBJECT, Change
from ha_report.cluster.model.core import Source
from ha_report.cluster.time_tolerances import CLOCK_SKEW, SLOW_COMMAND
from ha_report.history.transitions import STOPPING_ACTIONS
from ha_report.logs.reader.positions import first_lines

_MAX_STATUS_LINES = 40
_MAX_STATUSES = 20  # only the latest ones are used, as the file of each must be read


@per_cluster
def edits_in_statuses(data: ClusterData) -> list[Change]:
    """Return the edits that the statuses list under "Last change", in order of time.  The content is not known."""
    edits: dict[int, Change] = {}
    for status in [each for each in data.snapshots if each.last_edit][-_MAX_STATUSES:]:
        edit = status.last_edit
        if edit is None or status.time_us is None:
            continue
        lines = [line for line in first_lines(data, status.file, _MAX_STATUS_LINES) if "Last change" in line.text]
        time_us = status.time_us - edit.age_us
        sources = (Source(status.file, lines[0].line if len(lines) == 1 else 1),)
        change = Change(time_us, OBJECT, CHANGED, "", node=edit.node, user=edit.user, command=edit.program)
        edits.setdefault(time_us, change._replace(sources=sources))
    return [edits[time_us] for time_us in sorted(edits)]


def unlogged_edits(data: ClusterData, logged: Sequence[Change]) -> Iterator[Change]:
    """Yield the edits that match no `logged` change, and right after which the scheduler stopped or moved something."""
    logged_times = sorted(change.time_us for change in logged)
    for edit in edits_in_statuses(data):
        if any_between(logged_times, edit.time_us - SLOW_COMMAND, edit.time_us + SLOW_COMMAND):
            continue
        plans = between(events_of(data, "action-planned"), edit.time_us, edit.time_us + CLOCK_SKEW)
        if any(plan.operation in STOPPING_ACTIONS for plan in plans):
            yield edit

"""Reads the text that crm_mon, `crm status`, `pcs status` and crm_simulate print, of Pacemaker 1.0 to 3.0.

The output may be pasted in parts, amid other text. `snapshot_reader.py` reads the parts, and this module joins them.

- An *excerpt* is an unbroken run of output. A new one begins at a header, a command, a caption (a line such as "On
  node01:"), or a node or resource that is listed again.
- A *status* is one state of the cluster: one excerpt, or several that add to each other, like the outputs of `pcs
  status nodes` and `pcs resource`. Both are `Excerpt` objects, which hold what was read in a `Snapshot`.
- A `Step` is a command that somebody typed in the pasted session.
"""

from bisect import bisect_left
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import tzinfo

from ha_report.cluster.model.core import OperationRecord, Snapshot, Source
from parsers.status.excerpts import Excerpt, joined_statuses, latest_status, other_views
from parsers.status.history import merge_with_history
from parsers.status.locations import locations_in
from parsers.status.partial_statuses import add_inactive_resources
from parsers.status.pasted_lines import restore_lines
from parsers.status.snapshot_reader import FORMAT, SnapshotReader
from parsers.text.steps import Step, steps_in

# Characters of a line that are read, as some regexes take quadratic time.  The beginning of a line is enough to show
# which operation failed.  Lines of configurations are not shortened, since half a value would be a wrong one.
MAX_STATUS_LINE = 8192
_LINES_ABOVE_TIME = 8  # the stack, the DC and the warnings of pcs


@dataclass
class PastedStatuses:
    """The excerpts in a text, not yet joined into statuses, as that depends on which typed commands were run.

    Call one method, once: `in_order` for a session with changes, or `at_one_moment` for a text without any.
    """

    reader: SnapshotReader | None = None
    locations: list[Snapshot] = field(default_factory=list)  # answers like "resource web is running on: node01"
    operations: list[OperationRecord] = field(default_factory=list)
    failures_in_prose: set[Source] = field(default_factory=set)  # those of the operations that are in no status
    undecoded: list[Source] = field(default_factory=list)
    line_count: int = 0

    @property
    def excerpts(self) -> list[Excerpt]:
        """The parts of statuses, in order."""
        return self.reader.excerpts if self.reader else []

    def in_order(self, change_lines: Sequence[int]) -> list[Snapshot]:
        """Return all statuses from top to bottom, each with a range of lines.

        `change_lines` are the lines of the commands that changed something. Excerpts are never joined across one.
        """
        joined = self._joined(change_lines)
        self._set_positions(joined, self.reader.step_lines if self.reader else [])
        add_inactive_resources(joined)
        return [status.finished() for status in joined]

    def _joined(self, change_lines: Sequence[int] = ()) -> list[Excerpt]:
        """Return the excerpts joined into statuses.  This modifies the excerpts, so call only once."""
        if self.reader is None:
            return []
        joined = joined_statuses(self.excerpts, change_lines)
        last = joined[-1].snapshot
        last.is_cut_off = self.reader.is_cut_off(joined[-1])
        last.may_be_cut_off = self.reader.may_be_cut_off(joined[-1])
        if last.is_cut_off:
            self.reader.drop_last_clone(last)
        return joined

    def _set_positions(self, statuses: Sequence[Excerpt], step_lines: Sequence[int]) -> None:
        """Record which lines of the text belong to each of `statuses`; commands were typed at `step_lines`.

        A status begins a few lines above its first time or state, but not above its command, and ends at the next.
        """
        end = self.line_count + 1
        for status in reversed(statuses):
            status.snapshot.line = status.line or 1
            commands_above = bisect_left(step_lines, status.line)
            command_line = step_lines[commands_above - 1] if commands_above else 1
            begin = max(status.line - _LINES_ABOVE_TIME, command_line)
            status.snapshot.own_lines = range(begin, max(end, status.line + 1))
            end = begin

    def at_one_moment(self) -> list[Snapshot]:
        """Return the newest status, preceded by the latest that each other side of a split cluster printed."""
        statuses = [status.finished() for status in self._joined()]
        if not statuses:
            return []
        present = latest_status(statuses)
        present.operations, present.undecoded = self.operations, self.undecoded
        return [*other_views(statuses, present), present]


def read_statuses(lines: Sequence[str], file: str, zone: tzinfo, steps: Sequence[Step]) -> PastedStatuses:
    """Read the statuses in `lines`, where `steps` are the typed commands; times without a zone are in `zone`."""
    reader = SnapshotReader(file, zone, steps)
    status_lines = restore_lines([line[:MAX_STATUS_LINE] for line in lines])
    if status_lines and status_lines[-1].blank:
        status_lines = status_lines[:-1]  # what follows the last line break is no empty line
    position = 0
    while position < len(status_lines):
        line_count = reader.take(status_lines, position)
        reader.note_position(status_lines[position])
        position += line_count
    locations = locations_in(status_lines, file, FORMAT) if steps else []
    operations = merge_with_history(reader.operations, reader.history)
    return PastedStatuses(reader, locations, operations, reader.failures_in_prose, reader.undecoded, len(lines))


def read(lines: Sequence[str], file: str, zone: tzinfo) -> Snapshot:
    """Return the newest snapshot in the lines; times without a zone are in `zone`."""
    return read_all(lines, file, zone)[-1]


def read_all(lines: Sequence[str], file: str, zone: tzinfo) -> list[Snapshot]:
    """Return the statuses that hold at the end of `lines`, assuming that nothing was changed in between."""
    return read_statuses(lines, file, zone, steps_in(lines)).at_one_moment()

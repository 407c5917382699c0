"""What the search for triggers is asked about, and what it returns."""

from typing import NamedTuple

from ha_report.cluster.model.changes import Change
from ha_report.cluster.model.core import Evidence, Source
from ha_report.evidence.activities import Activity
from ha_report.evidence.troubles.model import Trouble
from ha_report.logs.reader.message import LogMessage


class Loss(NamedTuple):
    """Nodes that were lost, or that lost contact with each other."""

    trouble: Trouble
    nodes: frozenset[str]
    noticed_us: int


class Complaint(NamedTuple):
    """An error that a running service keeps repeating."""

    trouble: Trouble
    first: LogMessage


class Trigger(NamedTuple):
    """An activity, and the text that connects it with a trouble if the time alone does not."""

    activity: Activity
    words: str = ""
    source: Source | None = None
    parent: Activity | None = None  # the job or package that was under way at that time
    touched_object: bool = True  # False if it is only typical of the error, or only near in time
    is_setting: bool = False  # it changed the service's own parameters, timeout or file
    is_tied: bool = False  # the failure points to that setting, so the usual causes of its message do not apply
    edited_file: str | None = None  # that file
    other_edits: tuple[Change, ...] = ()  # of that file by the same person, on nodes that had not started with it
    later_line: Evidence | None = None  # a later line that may show what it did

    @property
    def outranks_textbook(self) -> bool:
        """Whether it says more than a list of the usual causes: it is tied to the failure, or a user touched the object."""
        change = self.activity.change
        is_by_user = change is not None and change.user is not None and not self.is_setting
        return self.is_tied or (is_by_user and self.touched_object)

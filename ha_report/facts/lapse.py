"""A time in which a resource failed its clients, although the cluster counted it as running."""

from typing import NamedTuple

from ha_report.cluster.model.core import Source
from ha_report.common.time_bounds import Bounds


class Lapse(NamedTuple):
    """An outage that the cluster did not notice.  Its bounds mean what those of a fact do."""

    resource: str  # a primitive
    begin: Bounds
    end: Bounds | None  # None: it lasts when the files end
    is_certain: bool  # False: clients may have been served throughout
    why: str  # a sentence for the list
    node: str | None = None
    sources: tuple[Source, ...] = ()
    kind: str = ""  # tells the faults of one instance apart, so that each is recognised in another bundle

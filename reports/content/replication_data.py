"""The copies of replicated data, as plain data for all outputs."""

from typing import NamedTuple

from ha_report.cluster.model.core import Evidence, Source


class CopyPeriod(NamedTuple):
    """A period in which a node's copy was in one state."""

    resource: str
    node: str
    state: str
    reported: str
    begin_us: int | None
    end_us: int | None
    lasts: bool
    sources: tuple[Source, ...]


class GapEntry(NamedTuple):
    """A period in which a running replica did not follow its primary."""

    resource: str
    node: str
    state: str
    primary: str
    spares: tuple[str, ...]
    begin_us: int | None
    end_us: int | None  # None: it lasts
    title: str
    sources: tuple[Source, ...]
    proof: tuple[Evidence, ...]  # masking needs the lines that the title quotes
    may_have_ended_earlier: bool = False  # no line shows its end, only a later status

"""An incident or a piece of planned work as plain data, for all outputs."""

from datetime import tzinfo
from typing import TYPE_CHECKING, Literal, NamedTuple

from ha_report.cluster.model.core import Evidence
from ha_report.common.sentence_case import as_clause
from ha_report.common.time_bounds import Bounds
from ha_report.common.translation import Phrase
from ha_report.incidents.account.circumstances import Circumstances
from ha_report.incidents.account.model import AccountLink, Recovery
from ha_report.incidents.chain.model import Chain, ChainRole
from ha_report.incidents.course_model import RecoveryCourse
from ha_report.incidents.model import ServiceOutage
from reports.findings.chain_texts import as_sentences, labelled_texts, link_text

if TYPE_CHECKING:
    from reports.content.replication_data import GapEntry

# "unused": before the first start of a service, or after its deletion.
SpanKind = Literal["down", "maybe", "planned", "unused", "unseen", "unmonitored"]
_MAX_OTHER_FAILURES = 3  # that a row spells out


class ServiceDowntime(NamedTuple):
    """The total time for which a service was down."""

    service: str
    length: Bounds


class IncidentEntry(NamedTuple):
    """One line of the list."""

    number: int | None  # None for planned work
    begin: Bounds
    end_us: int | None
    lasts: bool
    downtimes: tuple[ServiceDowntime, ...]  # the service that was hit hardest first
    response: str  # what the cluster did; empty if the files show nothing
    full_title: str  # of the finding on the fault, with its times and quotations
    finding: int | None  # the position of the finding that has the title
    facts: tuple[str, ...]
    names: tuple[str, ...] = ()  # of the services in `downtimes`, for readers
    so_far: Bounds | None = None  # the downtime of the first service up to the end of the files, if it is still down
    account: tuple[AccountLink, ...] = ()
    course: RecoveryCourse = RecoveryCourse()
    other_courses: tuple[RecoveryCourse, ...] = ()  # only of the incident that a report tells
    chain: Chain = Chain()
    other_failures: tuple[str, ...] = ()  # what failed besides, of resources that the chain is not about
    is_maintenance: bool = False  # the cluster would not have seen an outage
    continued_by: int | None = None  # of a planned stop: the incident in which the service did not come back
    recovery: Recovery | None = None  # of the first service; None if it is still down, or no record tells
    repairs: tuple[AccountLink, ...] = ()  # what people did that removed the fault or an obstacle
    failed_services: tuple[str, ...] = ()  # if the files show no outage: those of the resources that failed
    circumstances: Circumstances = Circumstances()
    is_uncorrected: bool = False  # nothing that could remove the cause was changed afterwards
    has_logs: bool = True  # without any, an outage that is over leaves no trace

    @property
    def services(self) -> list[str]:
        """The services that its row names."""
        return [each.service for each in self.downtimes] or list(self.failed_services)

    @property
    def cause(self) -> str:
        """The fault, or what planned work was.  It is shortened only here, after masking."""
        return link_text(self.chain.fault) if self.chain.links else self.full_title

    @property
    def further_lines(self) -> list[str]:
        """The other links of the chain and the other failures, each with its label."""
        links = (link for link in self.chain.links if link.role is not ChainRole.FAULT)
        lines = [_labelled(label, text) for label, text in labelled_texts(links, lasts=self.lasts)]
        others = list(self.other_failures[:_MAX_OTHER_FAILURES])
        if omitted := len(self.other_failures) - len(others):
            others.append(Phrase.counted("{count} more failure", "{count} more failures", omitted))
        return [*lines, _labelled(Phrase("Also"), Phrase.joined(map(as_clause, others), "; "))] if others else lines

    @property
    def title(self) -> str:
        """The cause and the further lines, for an output that has only one field."""
        return as_sentences([self.cause, *self.further_lines])


def _labelled(label: str, text: str) -> str:
    return Phrase("{label}: {text}", label=label, text=text)


class ListedTotals(NamedTuple):
    """The sums of a service's rows in the list, within the period.  If a row lacks a bound, so does its sum."""

    downtime: Bounds
    planned_downtime: Bounds


class ServiceSpan(NamedTuple):
    """A time in which a service is not known to have run."""

    begin_us: int
    end_us: int
    kind: SpanKind

    @property
    def length_us(self) -> int:
        """Its length."""
        return self.end_us - self.begin_us


FULL_SHARE = 100  # per cent


class Share(NamedTuple):
    """The share of some time that had no unplanned downtime, in per cent."""

    length_us: int  # of that time
    least: float | None  # None: it is not known
    most: float


class ServiceAvailability(NamedTuple):
    """The totals of a service.  What the files leave open makes them ranges."""

    service: str
    incidents: int
    downtime: Bounds
    planned_downtime: Bounds
    in_service: Share  # of the time in which it existed; its lower bound counts unobserved time as downtime
    observed: Share  # of the part of that time that the files show
    listed: ListedTotals
    unseen_us: int  # outside its outages, for which the files cannot tell; all upper bounds but `listed` include it
    spans: tuple[ServiceSpan, ...]  # in order, and without overlaps


class Overview(NamedTuple):
    """What a report tells about its whole period, besides the incidents."""

    period: tuple[int, int] | None = None  # that the logs cover; None without logs
    services: tuple[ServiceAvailability, ...] = ()  # the least available first
    planned: tuple[IncidentEntry, ...] = ()
    unnoticed: tuple[ServiceOutage, ...] = ()  # these may overlap

    @property
    def used_services(self) -> list[ServiceAvailability]:
        """The services except those that were never meant to run, and so have no availability."""
        begin_us, end_us = self.period or (0, 0)

        def is_idle_whenever_seen(row: ServiceAvailability) -> bool:
            has_run = sum(span.length_us for span in row.spans) < end_us - begin_us
            kinds = {span.kind for span in row.spans} - {"unseen"}
            return not has_run and bool(kinds) and kinds <= {"planned", "unused"}

        return [row for row in self.services if row.incidents or not is_idle_whenever_seen(row)]


class PeriodCause(NamedTuple):
    """A cause of one or more incidents."""

    text: str
    incidents: tuple[int, ...]
    stands: bool | None  # at the end of the files; None: they do not tell
    state: str  # the record behind `stands`
    proof: tuple[Evidence, ...] = ()  # masking needs the lines that the text quotes


class IncidentList(NamedTuple):
    """All that `list` shows."""

    zone: tzinfo
    incidents: tuple[IncidentEntry, ...]
    overview: Overview
    notes: tuple[str, ...]
    replication_gaps: tuple[GapEntry, ...] = ()
    repairs_us: tuple[int | None, ...] = ()  # for each gap, by when its replica was no longer behind
    has_other_trouble: bool = False  # a note tells of one that belongs to no incident
    misses_files: bool = False  # the period lies before or after all that they cover
    causes: tuple[PeriodCause, ...] = ()
    labels: tuple[tuple[str, str], ...] = ()  # the services that have a description, each with that

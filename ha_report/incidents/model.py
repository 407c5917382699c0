"""An incident or a piece of planned work, and the outages of services in it."""

from collections.abc import Iterable, Iterator, Sequence
from enum import Enum
from operator import attrgetter
from typing import NamedTuple

from ha_report.cluster.clocks.steps import STEADY, Stopwatch
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Evidence, Source
from ha_report.cluster.time_tolerances import QUICK_RECOVERY
from ha_report.common.time_bounds import Bounds, first_of
from ha_report.common.time_spans import merge_spans
from ha_report.common.translation import Phrase
from ha_report.facts.model import Fact, FactKind, ids_of, order_of
from ha_report.facts.specifics import StopCause
from ha_report.incidents.account.model import AccountLink
from ha_report.incidents.segments.model import Segment


class NoticedBy(Enum):
    """Who noticed an outage."""

    CLUSTER = "cluster"
    LOOK = "look"  # a look at the nodes, or at the service's own log; the cluster counted the service as running


class ServiceOutage(NamedTuple):
    """A time in which at least one part of a service was down.  Every output takes its name and its times from here."""

    service: str
    name: str  # for readers; see `outage_name()`
    parts: tuple[str, ...]  # the primitives that were down
    facts: tuple[Fact, ...]  # the outages of its parts, in order of time; none unless the cluster noticed them
    begin: Bounds
    end: Bounds | None  # None: it is not over when the files end
    length: Bounds  # the least and the most downtime; no upper bound if it is not over
    elapsed: Bounds  # like `length`, but an outage that is not over counts as ending with the files
    is_certain: bool  # False: clients may have been served throughout
    # Of one that is not over: "down since", from any planned stop or futile start before it.  None gives no time.
    since: Bounds | None = None
    label: str | None = None  # the description of the service, if `name` is that of the whole
    noticed_by: NoticedBy = NoticedBy.CLUSTER
    interruptions: int = 1  # see `Incident.whole_outages`
    candidate_segments: tuple[Segment, ...] = ()  # what it adds to the segments of its resources and its service
    is_intended: bool = False  # somebody disabled or deleted a part
    includes_planned_stop: bool = False  # see `with_planned_stop()`
    stopwatch: Stopwatch = STEADY  # measures times within the outage, allowing for steps of the clock
    # If it may have begun or ended in a long gap of the logs: the first and last time at which the logs show it.
    seen_from_us: int | None = None
    seen_until_us: int | None = None
    # If a look noticed it, there is no incident to tell the rest.
    cause: str = ""
    proof: tuple[Evidence, ...] = ()  # masking needs the lines that the cause quotes
    account: tuple[AccountLink, ...] = ()  # the last link is the fault

    @property
    def sentence(self) -> str:
        """What a look found, and how certain the outage is."""
        if self.is_certain:
            return self.cause
        return Phrase("{service} may have been down: {cause}", service=self.name, cause=self.cause)

    @property
    def sources(self) -> tuple[Source, ...]:
        """The lines in which a look found it."""
        return self.account[-1].statement.sources if self.account else ()

    @property
    def fact_ids(self) -> tuple[str, ...]:
        """The facts that a sentence on it rests on."""
        return self.account[-1].statement.facts if self.account else ids_of(*self.facts)

    @property
    def span(self) -> tuple[int, int]:
        """The longest period that this outage may have covered."""
        end_us = self.end.latest_us if self.end else None
        return self.begin.earliest_us or START_OF_TIME, end_us or END_OF_TIME

    @property
    def has_logged_end(self) -> bool:
        """Whether this outage is over, and cannot have ended in a long gap of the logs."""
        return self.end is not None and self.seen_until_us is None

    @property
    def may_have_begun_unnoticed(self) -> bool:
        """Whether this outage follows a gap in the logs, or began when a running service was found dead."""
        first = self.facts[0]
        return self.seen_from_us is not None or (first.node is not None and first.stop_cause is StopCause.FAILURE)


class Incident(NamedTuple):
    """A trouble after a settled time with all that followed from it, or planned work."""

    number: int | None  # of an incident, from 1 in order of time; None for planned work
    begin: Bounds
    end_us: int | None  # when the cluster had settled; None if it has not, or if no time is known
    lasts: bool  # it is not over when the files end
    # Failures, lost nodes and the like, in order of time.
    troubles: tuple[Fact, ...]
    outages: tuple[ServiceOutage, ...]  # in order of time
    facts: tuple[Fact, ...]  # the troubles, outages, moves and fencings, in order of time
    request: Fact | None  # the change, standby or shutdown that it began with
    may_be_requested: bool = False  # the files do not tell whether the request was meant for these services, too

    @property
    def is_planned(self) -> bool:
        """Whether this is planned work: nothing failed, and the cluster did as asked or configured."""
        return self.number is None

    @property
    def is_open(self) -> bool:
        """Whether it lasts, or one of its troubles does, such as the absence of a node whose services have moved."""
        return self.lasts or any(fact.lasts for fact in self.troubles)

    @property
    def may_be_planned(self) -> bool:
        """Whether services stopped and came back, and the intent is not known: a system log lacks most requests."""
        if self.is_planned or self.lasts:
            return False
        # A status can show that a resource stopped after a failure whose own lines are not in the files.
        is_explained = self.troubles or self.request or any(fact.stop_cause is StopCause.FAILURE for fact in self.facts)
        return self.may_be_requested or not is_explained

    @property
    def span(self) -> tuple[int, int]:
        """The longest period that this incident may have covered."""
        begin_us = self.begin.earliest_us or self.begin.latest_us
        return begin_us or END_OF_TIME, self.end_us or END_OF_TIME

    @property
    def widest_begin(self) -> Bounds:
        """The bounds of the beginning, widened for any outage that may have gone unnoticed for a long time."""
        unseen_us = [outage.begin.earliest_us for outage in self.outages if outage.may_have_begun_unnoticed]
        if not all(unseen_us):
            return self.begin._replace(earliest_us=None)
        return self.begin._replace(earliest_us=first_of(self.begin.earliest_us, *unseen_us))

    @property
    def main_outage(self) -> ServiceOutage | None:
        """The longest ongoing outage, or else the worst of all."""
        ongoing = [outage for outage in self.outages if outage.end is None]
        if ongoing:
            return max(ongoing, key=_comparable_length_us)
        return worst_outage(self.outages, self.troubles) if self.outages else None

    @property
    def downtimes(self) -> dict[str, Bounds]:
        """The total downtime of each service that was down."""
        downtimes = {}
        for service, outages in grouped(outermost(self.outages), attrgetter("service")).items():
            total = total_length(outage.length for outage in outages)
            downtimes[service] = without_overlaps(total, outages)
        return downtimes

    @property
    def whole_outages(self) -> dict[str, ServiceOutage]:
        """By service, all its outages as one, with the total length."""
        by_service = grouped(self.outages, attrgetter("service"))
        return {service: _as_one(self._replace(outages=tuple(own))) for service, own in by_service.items()}

    def downtime_so_far(self, service: str) -> Bounds:
        """Return the total downtime of `service` up to the end of the files."""
        outages = [outage for outage in outermost(self.outages) if outage.service == service]
        ended = [outage for outage in outages if outage.end is not None]
        past = without_overlaps(total_length(outage.elapsed for outage in ended), ended)
        return total_length([past, *(outage.elapsed for outage in outages if outage.end is None)])


def _as_one(incident: Incident) -> ServiceOutage:
    """Return the outages of `incident`, which are of one service, as one."""
    outages, service = incident.outages, incident.outages[0].service
    lasting = [outage for outage in outages if outage.end is None]
    name = common_name(lasting or outages)
    length = incident.downtimes[service]
    return outages[0]._replace(
        name=name,
        label=next((outage.label for outage in outages if outage.name == name), None),
        parts=tuple(dict.fromkeys(part for outage in outages for part in outage.parts)),
        facts=tuple(facts_of_outages(outages)),
        end=None if lasting else max((each.end for each in outages if each.end), key=lambda end: end.time_us or 0),
        since=lasting[0].since if lasting else None,
        length=length,
        elapsed=incident.downtime_so_far(service) if lasting else length,
        is_certain=any(outage.is_certain for outage in outages),
        interruptions=len(outages),
    )


def common_name(outages: Sequence[ServiceOutage]) -> str:
    """Return the name of some `outages` of one service.  If they differ, that of the whole service fits them all."""
    first = outages[0]
    return first.name if all(outage.name == first.name for outage in outages) else first.service


def of_kind(facts: Iterable[Fact], *kinds: FactKind) -> list[Fact]:
    """Return the `facts` that have one of `kinds`, keeping the order."""
    return [fact for fact in facts if fact.kind in kinds]


def first_of_kind(facts: Iterable[Fact], *kinds: FactKind) -> Fact | None:
    """Return the first fact that has one of the kinds."""
    for fact in facts:
        if fact.kind in kinds:
            return fact
    return None


def facts_of_outages(outages: Iterable[ServiceOutage]) -> Iterator[Fact]:
    """Yield the resource-level facts that make up the services' `outages`."""
    for outage in outages:
        yield from outage.facts


def last_end_us(outage: ServiceOutage) -> int:
    """Return the latest time at which any part of the service may still have been down."""
    return max(fact.span[1] for fact in outage.facts)


def worst_outage(outages: Iterable[ServiceOutage], troubles: Iterable[Fact]) -> ServiceOutage:
    """Return the longest of `outages`.  In a tie, a service with one of the `troubles` wins over a bystander."""
    longest_first = sorted(outages, key=_comparable_length_us, reverse=True)
    longest = longest_first[0]
    failed = {trouble.resource for trouble in troubles}
    tied = (outage for outage in longest_first if _was_down(outage, failed) and _is_tied_with(outage, longest))
    return next(tied, longest)


def _comparable_length_us(outage: ServiceOutage) -> int:
    """Return the length by which outages are compared.  A gap in the logs does not make one longer."""
    if outage.seen_from_us or outage.seen_until_us:
        return outage.length.earliest_us or 0
    return likely_length_us(outage.length)


def _was_down(outage: ServiceOutage, resources: set[str | None]) -> bool:
    """Say whether one of `resources` certainly was down in `outage`."""
    return any(fact.kind is FactKind.DOWN and fact.resource in resources for fact in outage.facts)


def _is_tied_with(outage: ServiceOutage, longest: ServiceOutage) -> bool:
    """Say whether `outage` seems hardly shorter than `longest`, and the files do not prove that it was shorter."""
    is_close = _comparable_length_us(longest) - _comparable_length_us(outage) < QUICK_RECOVERY
    return is_close and (outage.length.latest_us or END_OF_TIME) > (longest.length.earliest_us or 0)


def outermost(outages: Sequence[ServiceOutage]) -> list[ServiceOutage]:
    """Return `outages` without any that lies within another of the same service, as a disabled part's may."""
    # In order of time.  Of those that begin together, the longest comes first.
    ordered = sorted(outages, key=last_end_us, reverse=True)
    ordered.sort(key=lambda outage: order_of(outage.facts[0]))
    down_until: dict[str, int] = {}
    inner = set()
    for outage in ordered:
        end_us = last_end_us(outage)
        if end_us <= down_until.get(outage.service, -1):
            inner.add(id(outage))
        else:
            down_until[outage.service] = end_us
    return [outage for outage in outages if id(outage) not in inner]


def is_deletion(outage: Fact) -> bool:
    """Say whether a resource was deleted for good.  What no longer exists has no downtime."""
    return outage.stop_cause is StopCause.REMOVED and outage.lasts


def total_length(lengths: Iterable[Bounds]) -> Bounds:
    """Return the sum of `lengths`, which has an upper bound only if every length has one."""
    least_us, most_us, is_bounded = 0, 0, True
    for length in lengths:
        least_us += length.earliest_us or 0
        if length.latest_us is None:
            is_bounded = False
        else:
            most_us += length.latest_us
    return Bounds(least_us, most_us if is_bounded else None)


def without_overlaps(total: Bounds, outages: Sequence[ServiceOutage]) -> Bounds:
    """Return `total`, the summed length of `outages`, capped so that a gap in the logs counts only once."""
    if total.latest_us is None or not any(outage.seen_until_us for outage in outages):
        return total
    spans = merge_spans(outage.span for outage in outages)
    return total._replace(latest_us=min(total.latest_us, sum(end_us - begin_us for begin_us, end_us in spans)))


def likely_length_us(length: Bounds) -> int:
    """Return the midpoint of the uncertain `length`, for comparisons."""
    least_us = length.earliest_us or 0
    return (least_us + (length.latest_us or least_us)) // 2

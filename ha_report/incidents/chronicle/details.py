"""Adds to a chronicle the rest of an account, and how its fault and its hindrances came about."""

from collections import deque
from collections.abc import Iterable, Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.time_tolerances import SLOW_COMMAND
from ha_report.common.times import SECOND
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.effects import TRANSFERS
from ha_report.incidents.account.circumstances import Circumstances, DatedStatement
from ha_report.incidents.account.model import AccountLink, LinkRole, link_of, main_links, position_of
from ha_report.incidents.chronicle.actors import actor_of
from ha_report.incidents.chronicle.draft import is_same_event
from ha_report.incidents.chronicle.main_events import is_lone_vague_fault
from ha_report.incidents.chronicle.model import Chronicle, ChronicleEvent, Rank

MAX_DETAILED = 14  # links of an account; the others are minor

type _Key = tuple[int, str]


def with_account(
    data: ClusterData, chronicle: Chronicle, account: Sequence[AccountLink], circumstances: Circumstances
) -> Chronicle:
    """Return `chronicle` with the dated links of `account` that it lacks, and with how the `circumstances` came about.

    None of these gets a place on the screen.
    """
    links = [link for link in account if link.time.time_us and link.statement.facts]
    if is_lone_vague_fault(links):
        links = []
    best = set(map(_key_of, main_links(links, MAX_DETAILED)))
    origins = [link for link in _origin_links(data, circumstances) if link.time.time_us]
    standing = {*event.link.statement.facts for event in chronicle.events if event.link.time.time_us is None}
    events = []
    for event in _merged(data, chronicle.events, links):
        marked = event._replace(restates_origin=any(_restates(event.link, origin) for origin in origins))
        # Other rows say when it arose, and that it still stands.
        is_told = marked.restates_origin and event.link.time.time_us and standing.issuperset(event.link.statement.facts)
        if is_told:
            marked = marked._replace(rank=Rank.MINOR)
        events.append(_raised(marked, Rank.DETAIL) if _key_of(event.link) in best else marked)
    for origin in origins:
        add_origin(data, events, origin, Rank.DETAIL)
    return chronicle._replace(events=tuple(events))


def _key_of(link: AccountLink) -> _Key:
    """Return what a reader sees of `link`.  Two links with one key are one row."""
    return (link.time.time_us or 0) // SECOND, link.statement.text


def _raised(event: ChronicleEvent, rank: Rank) -> ChronicleEvent:
    """Return `event` as one of the incident's own, at no less than `rank`."""
    return event._replace(rank=max(event.rank, rank), is_of_other_service=False)


def _merged(data: ClusterData, events: Sequence[ChronicleEvent], links: Sequence[AccountLink]) -> list[ChronicleEvent]:
    """Return `events` with the `links` that they lack.  Both keep their order, and otherwise the time decides."""
    numbers = {_key_of(link): number for number, link in enumerate(links)}
    waiting = deque(_untold(data, links, [event.link for event in events if event.link.time.time_us]))
    merged = []
    for event in events:
        while waiting and _comes_before(waiting[0], event.link, numbers):
            link = waiting.popleft()
            merged.append(ChronicleEvent(link, Rank.MINOR, actor_of(data, link)))
        merged.append(event)
    return [*merged, *(ChronicleEvent(link, Rank.MINOR, actor_of(data, link)) for link in waiting)]


def _comes_before(link: AccountLink, other: AccountLink, numbers: dict[_Key, int]) -> bool:
    """Say whether the account's `link` precedes `other`.  `numbers` has the order of the account."""
    if other.time.time_us is None:
        return other.step_number is None  # it is a state at the end of the files
    if _key_of(other) in numbers:
        return numbers[_key_of(link)] < numbers[_key_of(other)]
    return position_of(link) <= position_of(other)


def _untold(data: ClusterData, links: Iterable[AccountLink], told: Sequence[AccountLink]) -> Iterator[AccountLink]:
    """Yield the `links` on events that are not among `told`, in the same words or in others."""
    keys = set(map(_key_of, told))
    arrivals = {*link.statement.facts for link in told if link.kind in TRANSFERS}  # one link may stand for several
    with_facts = (link for link in told if link.statement.facts)
    from_elsewhere = [link for link in with_facts if link.is_outside_incident or link.step_number]
    for link in links:
        is_joined = link.kind in TRANSFERS and arrivals.issuperset(link.statement.facts)
        is_reworded = is_joined or any(is_same_event(data, other, link) for other in from_elsewhere)
        if is_reworded or _key_of(link) in keys:
            continue
        keys.add(_key_of(link))
        yield link


def _origin_links(data: ClusterData, circumstances: Circumstances) -> Iterator[AccountLink]:
    """Yield the origins of the hindrances, the faulty change and its correction, each at its own time."""
    for hindrance in circumstances.hindrances:
        if hindrance.origin:
            yield _link_on(data, LinkRole.TRIGGER, hindrance.origin, hindrance.facts if hindrance.is_of_spare else ())
    if change := circumstances.change:
        yield _link_on(data, LinkRole.TRIGGER, change.made)
        if change.correction:
            yield _link_on(data, LinkRole.REPAIR, change.correction)


def _link_on(data: ClusterData, role: LinkRole, event: DatedStatement, effects: Sequence[str] = ()) -> AccountLink:
    """Return the link on `event`.  It also stands for the facts in `effects`, such as the standby that it began."""
    statement = event.statement._replace(facts=tuple(dict.fromkeys([*event.statement.facts, *effects])))
    return link_of(role, event.time, statement, [fact_with_id(data, statement.facts[0])])


def _restates(link: AccountLink, origin: AccountLink) -> bool:
    """Say whether `link` only says that what began with `origin` was in the way later."""
    if link.role is not LinkRole.OBSTACLE or not link.statement.facts:
        return False
    return link.statement.facts[0] in origin.statement.facts and _key_of(link) != _key_of(origin)


def add_origin(data: ClusterData, events: list[ChronicleEvent], origin: AccountLink, rank: Rank) -> None:
    """Insert `origin` before the first later event.  If one of `events` already tells it, only raise that one's rank."""
    for position, event in enumerate(events):
        if not event.restates_origin and _tells(event.link, origin):
            events[position] = _raised(event._replace(link=_also_citing(event.link, origin)), rank)
            return
    later = (position for position, event in enumerate(events) if _is_later(event.link, origin))
    events.insert(next(later, len(events)), ChronicleEvent(origin, rank, actor_of(data, origin)))


def _also_citing(link: AccountLink, origin: AccountLink) -> AccountLink:
    """Return `link` with the lines of a finding's change that it tells, by which the outputs know not to repeat that."""
    if not origin.is_from_finding:
        return link
    sources = tuple(dict.fromkeys([*link.statement.sources, *origin.statement.sources[:1]]))
    return link._replace(statement=link.statement._replace(sources=sources))


def _tells(link: AccountLink, origin: AccountLink) -> bool:
    """Say whether `link` is the same event as `origin`, unlike one on the later effect or end of what that began."""
    if link.time.time_us is None:
        return False
    if _key_of(link) == _key_of(origin):
        return True
    shares_fact = not set(link.statement.facts).isdisjoint(origin.statement.facts)
    return shares_fact and link.time.is_near(origin.time, SLOW_COMMAND)


def _is_later(link: AccountLink, origin: AccountLink) -> bool:
    if link.time.time_us is None:
        return link.step_number is None
    return position_of(link) > position_of(origin)

"""The part of an account that needs no finding: what the cluster did, and what still holds."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cached_property

from ha_report.cluster.cluster_data import ClusterData, per_window
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.effects import with_effects
from ha_report.facts.model import Fact, FactKind, ids_of
from ha_report.incidents.account.lasting_links import lasting_links, present_facts
from ha_report.incidents.account.model import AccountLink, position_of
from ha_report.incidents.account.responses import response_links
from ha_report.incidents.account.trouble_links import double_run_links
from ha_report.incidents.model import Incident

_UNAVAILABLE = (FactKind.ABSENT, FactKind.STANDBY, FactKind.MAINTENANCE)


class _Index[Item]:
    """Finds items by any of their keys, in their order.  An incident can have hundreds of links and findings."""

    def __init__(self, items: Sequence[Item], keys_of: Callable[[Item], Iterable[object]]) -> None:
        self._items = items
        self._positions: dict[object, list[int]] = {}
        for position, item in enumerate(items):
            for key in keys_of(item):
                self._positions.setdefault(key, []).append(position)

    def about(self, keys: Iterable[object]) -> list[Item]:
        """Return the items that have one of the keys."""
        positions: set[int] = set()
        for key in keys:
            positions.update(self._positions.get(key, ()))
        return [self._items[position] for position in sorted(positions)]


class Consequences:
    """The consequences of one incident.  The account shows all; a finding's impact shows those of its own troubles."""

    def __init__(self, data: ClusterData, incident: Incident) -> None:
        self._data, self._incident = data, incident
        self._events = sorted([*response_links(data, incident), *double_run_links(data, incident)], key=position_of)
        self._present = present_facts(data, incident)

    @property
    def links(self) -> list[AccountLink]:
        """All consequences, in order of time, followed by the states that still hold."""
        return [*self._events, *lasting_links(self._data, self._incident, self._present)]

    def links_after(self, causes: Sequence[Fact]) -> Iterator[AccountLink]:
        """Yield the links that resulted from the troubles in `causes`, naming only the resources concerned.

        A link belongs to the causes if it is about one of their effects or resources.  If such a resource is still
        down, the nodes that are absent, in standby or in maintenance are added.
        """
        resources = dict.fromkeys(fact.resource for fact in causes if fact.resource)
        keys = [*ids_of(*with_effects(self._data, causes)), *resources]
        yield from self._event_index.about(keys)
        present = self._present_index.about(keys)
        if any(fact.kind is FactKind.DOWN for fact in present):
            present = self._present_index.about([*keys, *_UNAVAILABLE])
        yield from lasting_links(self._data, self._incident, present)

    @cached_property
    def _event_index(self) -> _Index[AccountLink]:
        def keys_of(link: AccountLink) -> Iterable[object]:
            if link.kind is FactKind.RAN_TWICE:  # a failure of the same resource need not have caused that
                return link.statement.facts
            return *link.statement.facts, fact_with_id(self._data, link.statement.facts[0]).resource

        return _Index(self._events, keys_of)

    @cached_property
    def _present_index(self) -> _Index[Fact]:
        return _Index(self._present, lambda fact: (fact.id, fact.resource, fact.kind))


def consequences_of(data: ClusterData, incident: Incident) -> Consequences:
    """Return the consequences of an incident or of planned work."""
    known = _known_consequences(data)
    key = incident.number, incident.facts[0].id  # the incident itself is too large to be hashed
    if key not in known:
        known[key] = Consequences(data, incident)
    return known[key]


@per_window
def _known_consequences(_data: ClusterData) -> dict[tuple[int | None, str], Consequences]:
    return {}

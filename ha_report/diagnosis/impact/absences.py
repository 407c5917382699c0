"""The impact of a node's absence: the facts that belong to its episode."""

from collections.abc import Iterable, Iterator

from ha_report.incident.configuration_lookups import serves
from ha_report.incident.facts.listing import following
from ha_report.incident.facts.model import Fact, Kind
from ha_report.incident.facts.of_nodes import absent_facts
from ha_report.incident.finding import Aspect, Part
from ha_report.incident.history.absences import absence_at
from ha_report.incident.incident import Incident
from ha_report.incident.nodes.lost_nodes import Departure
from ha_report.incident.wording.statements import Statement, told, told_time


def parts_of(statements: Iterable[Statement]) -> list[Part]:
    """Return statements as parts of the impact."""
    return [Part(Aspect.IMPACT, statement.sentence, facts=statement.facts) for statement in statements]


def outages_of(incident: Incident, departure: Departure) -> list[Statement]:
    """Return what became of the services that stopped because a node went."""
    absence = absence_at(incident, departure.node, departure.time_us)
    outcomes = _outcomes(incident, absent_facts(incident)[absence]) if absence else ()
    return told(incident, sorted(outcomes, key=lambda fact: told_time(fact).time_us or 0))


def _outcomes(incident: Incident, absence: Fact) -> Iterator[Fact]:
    for outage in following(incident, absence, Kind.DOWN, Kind.UNSEEN):
        if serves(incident, outage.resource or ""):
            yield from following(incident, outage, Kind.MOVED, Kind.RESTARTED) or [outage]

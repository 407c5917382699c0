"""The services and nodes that are in trouble when the files end, each with its name and its "since"."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.service_state import Outage
from ha_report.common.time_bounds import Bounds
from ha_report.facts.all_facts import facts_of_services
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.planned_stops import planned_stop_before
from ha_report.incidents.model import ServiceOutage
from ha_report.incidents.outage_onset import since_of, with_forerunners
from ha_report.incidents.present_outage_names import named_outages
from ha_report.incidents.present_state import present_state
from ha_report.incidents.service_downtime import service_outages

_FACT_KINDS_BY_TROUBLE = {
    "down": (FactKind.DOWN, FactKind.UNREACHABLE),
    "runs twice": (FactKind.RAN_TWICE,),
    "not promoted": (FactKind.NOT_PROMOTED,),
    "unsure": (FactKind.UNSEEN,),
}


class LastingTrouble(NamedTuple):
    """A service, a part of one, or a node."""

    name: str
    since: Bounds | None  # None: no time is to be given
    facts: tuple[Fact, ...]
    includes_planned_stop: bool = False  # `since` is that of a planned stop from which it did not come back


def services_in_trouble(data: ClusterData, outages: Sequence[Outage], trouble: str) -> list[LastingTrouble]:
    """Return the services that have `outages` of the kind `trouble`.

    Their "since" is that of the service's outage. A trouble that is no outage, such as a second run, or that is only a
    lesser part of one, has its own.
    """
    services = []
    for name, own in named_outages(data, outages, trouble).items():
        facts = [*outage_facts(data, outage) for outage in own]
        record = _outage_shown_by(data, facts)
        since = record.since if record else since_of(data, facts)
        services.append(
            LastingTrouble(name, since, tuple(facts), any(planned_stop_before(data, each) for each in facts))
        )
    return services


def nodes_in_trouble(data: ClusterData, names: Iterable[str]) -> list[LastingTrouble]:
    """Return the nodes with these `names`, which are absent."""
    absences = {name: present_state(data).facts_of_nodes([name], FactKind.ABSENT) for name in names}
    return [LastingTrouble(name, since_of(data, facts), tuple(facts)) for name, facts in absences.items()]


def outage_facts(data: ClusterData, outage: Outage) -> list[Fact]:
    """Return the facts that show `outage`, with any preceding planned stops; without such facts, the last failure."""
    present = present_state(data)
    if outage.trouble == "not monitored":
        return present.facts(FactKind.MAINTENANCE)
    ongoing = present.facts_of_services([outage.name], *_FACT_KINDS_BY_TROUBLE[outage.trouble])
    return with_forerunners(data, ongoing) or facts_of_services(data, [outage.name], FactKind.FAILED)[-1:]


def _outage_shown_by(data: ClusterData, facts: Sequence[Fact]) -> ServiceOutage | None:
    """Return the outage that lasts by just those of `facts` that last."""
    return _lasting_outages(data).get(frozenset(fact.id for fact in facts if fact.lasts))


@per_cluster
def _lasting_outages(data: ClusterData) -> dict[frozenset[str], ServiceOutage]:
    lasting = (outage for outage in service_outages(data) if outage.end is None)
    return {frozenset(fact.id for fact in outage.facts if fact.lasts): outage for outage in lasting}

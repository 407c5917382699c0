"""The links for what still holds when the files end: outages, bans, absent nodes, and where a failed resource runs.

`present_facts` chooses the facts, and `lasting_links` words them and gives each link a role.
"""

from collections.abc import Collection, Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import is_user_service, states_of
from ha_report.cluster.model.core import UNPROMOTED
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.common.time_bounds import Bounds
from ha_report.facts.all_facts import fact_with_id, facts_following, facts_of_resource
from ha_report.facts.effects import OUTAGES
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.specifics import Operation, Run
from ha_report.history.disabled_periods import REMOVED
from ha_report.history.periods import history_of
from ha_report.incidents.account.model import AccountLink, LinkRole, link_of
from ha_report.incidents.account.responses import run_after
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.model import Incident, of_kind
from ha_report.incidents.present_state import present_state
from ha_report.wording.statements import describe_facts
from ha_report.wording.times import time_formatter

_RUNS = (FactKind.RAN, FactKind.PROMOTED)
_HOLDS = (FactKind.BANNED, FactKind.HELD, FactKind.STANDBY)
_OBSTACLES = (*_HOLDS, FactKind.MAINTENANCE, FactKind.NO_QUORUM, FactKind.FENCING_FAILED)


def lasting_links(data: ClusterData, incident: Incident, present: Collection[Fact]) -> Iterator[AccountLink]:
    """Yield the links for the `present` facts.  A ban is an obstacle while a service is down, and else aftermath."""
    is_down = any(fact.kind in OUTAGES for fact in present)
    is_service_down = any(fact.kind in OUTAGES and is_user_service(data, str(fact.resource)) for fact in present)
    statements = {each.text: each for each in describe_facts(present, time_formatter(data))}
    for statement in statements.values():
        facts = [fact_with_id(data, fact_id) for fact_id in statement.facts]
        first = facts[0]
        if first.kind in _RUNS and not is_down:
            role = LinkRole.RESPONSE
        elif is_service_down and _can_keep_service_down(first, incident):
            role = LinkRole.OBSTACLE
        else:
            role = LinkRole.AFTERMATH
        yield link_of(role, Bounds(), statement, facts)._replace(holds=role is not LinkRole.RESPONSE, states_time=True)


def _can_keep_service_down(state: Fact, incident: Incident) -> bool:
    """Say whether a state is a ban, a standby or the like, or a spare node that was away regardless of the incident."""
    is_absent_spare = state.kind is FactKind.ABSENT and state not in incident.facts
    return state.kind in _OBSTACLES or is_absent_spare


def present_facts(data: ClusterData, incident: Incident) -> list[Fact]:
    """Return the facts of `incident` that still hold at the end of the files, outages first.

    They are its own lasting facts, the bans and standbys that followed from them, and where each failed resource runs
    now.  While a resource is down, the nodes that are absent, in standby or in maintenance are added.
    """
    failed = dict.fromkeys(fact.resource for fact in incident.troubles if fact.resource)
    candidates = list(incident.facts)
    for fact in incident.facts:
        candidates += facts_following(data, fact, *_HOLDS)

    def is_of_interest(resource: str | None) -> bool:
        """Say whether `resource` is None (a node's fact), a service, or a helper such as ping that has failed."""
        return resource is None or resource in failed or is_user_service(data, resource)

    present = []
    for fact in candidates:
        if not (fact.lasts and is_of_interest(fact.resource)):
            continue
        present.append(_with_possible_nodes(data, fact))
    ended: dict[str | None, list[Fact]] = {}
    for fact in of_kind(incident.facts, *OUTAGES):
        if fact.end:
            ended.setdefault(fact.resource, []).append(fact)
    for name in failed:
        present += _final_state(data, incident, name, ended.get(name, ()))
    present = [fact for fact in present if not _is_of_deleted(data, fact)]
    if of_kind(present, FactKind.DOWN):
        failed_on = {fact.node for fact in incident.troubles if fact.operation is Operation.START}
        present += [fact for fact in _unavailable_nodes(data) if fact.node not in failed_on]
    return sorted(_without_implied(present), key=lambda fact: fact.kind not in OUTAGES)


def _is_of_deleted(data: ClusterData, fact: Fact) -> bool:
    """Say whether `fact` is about a resource that no longer exists, and so has no state.  An orphan may still run."""
    is_deleted = fact.resource is not None and history_of(data).disabled_or_removed(fact.resource) == REMOVED
    return is_deleted and not states_of(data, str(fact.resource))


def _without_implied(facts: Collection[Fact]) -> Iterator[Fact]:
    """Yield `facts` without duplicates, and without any that another one makes redundant.

    These are left out:

    - a ban from one node, if the resource is banned from all nodes;
    - a ban, if the resource is also held there;
    - a run, if the resource is known to run twice;
    - a broken link, if any node is absent or the cluster is split.
    """
    held = set()
    banned_everywhere = set()
    doubled = set()
    is_apart = False
    for fact in facts:
        if fact.kind is FactKind.HELD:
            held.add((fact.resource, fact.node))
        elif fact.kind is FactKind.BANNED and fact.node is None:
            banned_everywhere.add(fact.resource)
        elif fact.kind is FactKind.RAN_TWICE:
            doubled.add(fact.resource)
        elif fact.kind in (FactKind.ABSENT, FactKind.SPLIT):
            is_apart = True

    def is_implied(fact: Fact) -> bool:
        if fact.kind is FactKind.BANNED:
            is_within_wider_ban = fact.node is not None and fact.resource in banned_everywhere
            return is_within_wider_ban or (fact.resource, fact.node) in held
        if fact.kind is FactKind.RAN:
            return fact.resource in doubled
        return fact.kind is FactKind.LINK_DOWN and is_apart

    return (fact for fact in dict.fromkeys(facts) if not is_implied(fact))


def _with_possible_nodes(data: ClusterData, fact: Fact) -> Fact:
    """Add to an UNSEEN fact the nodes on which the resource may still be running."""
    if fact.kind is not FactKind.UNSEEN or fact.resource is None:
        return fact
    last = history_of(data).last(fact.resource)
    starting = {state.node for state in states_of(data, fact.resource) if state.role == "Starting"}
    nodes = []
    for node in present_state(data).location(fact.resource).possibly:
        if not node or node in starting:
            continue
        if last[node].operation != "start":
            nodes.append(node)
    return fact._replace(others=tuple(nodes))


def _final_state(data: ClusterData, incident: Incident, resource: str, outages: Collection[Fact]) -> Iterator[Fact]:
    """Yield the facts on how the failed `resource` stands at the end of the files.

    `outages` are its outages in `incident` that have ended.  Any hold is yielded first, and then one of these:

    - If it is promoted somewhere: the promotions since the incident began, or else all that last.
    - If it has only unpromoted instances: their runs, provided that the incident lasts or is the last one.
    - Otherwise: its runs.

    Promotions and plain runs are left out if one of `outages` ended with a promotion or run, which already has a link
    as a response.  What began after the incident had settled is left out, too, unless this is the last incident and
    `outages` is empty.
    """
    arrivals = {fact.end for fact in outages}
    lasting = _ongoing_facts(data, resource)
    if arrivals or incident.number != len(incidents_of(data)):
        lasting = [fact for fact in lasting if fact.span[0] <= incident.span[1] + SETTLED]
    yield from of_kind(lasting, FactKind.HELD)
    runs = of_kind(lasting, FactKind.RAN)
    if of_kind(_ongoing_facts(data, resource), FactKind.PROMOTED):
        promoted = of_kind(lasting, FactKind.PROMOTED)
        in_incident = [fact for fact in promoted if fact.span[0] >= incident.span[0]]
        newly_promoted = [fact for fact in in_incident if fact.was_started]
        if arrivals.isdisjoint(fact.begin for fact in promoted):
            yield from newly_promoted or promoted
        return
    replicas = {row.node for row in states_of(data, resource) if row.role in UNPROMOTED}
    if replicas:
        is_current = incident.lasts or incident.number == len(incidents_of(data))
        for run in runs:
            if run.node in replicas and is_current:
                yield run._replace(specifics=Run(run.was_started, is_unpromoted=True))
    elif not any(run_after(data, fact) for fact in outages):
        yield from runs


@per_cluster
def _ongoing_facts(data: ClusterData, resource: str) -> list[Fact]:
    return [fact for fact in facts_of_resource(data, resource, *_RUNS, FactKind.HELD) if fact.lasts]


@per_cluster
def _unavailable_nodes(data: ClusterData) -> list[Fact]:
    return present_state(data).facts(FactKind.ABSENT, FactKind.STANDBY, FactKind.MAINTENANCE)

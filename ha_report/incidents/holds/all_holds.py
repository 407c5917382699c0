"""Makes the holds from the facts on absences, standbys and bans, and finds those of a service."""

from collections.abc import Iterable

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.constraint_graph import MOVE_CONSTRAINT_PREFIXES
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.state_causes import BanCause
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.history.settings.lineage import lineage_of
from ha_report.history.settings.model import Kind, SettingKey
from ha_report.incidents.holds.changes_behind import change_that_began, is_line_of_command
from ha_report.incidents.holds.model import Hold, HoldKind
from ha_report.incidents.node_records import node_record
from ha_report.incidents.present_state import present_state

HOLDING_FACTS = (FactKind.ABSENT, FactKind.STANDBY, FactKind.BANNED)


def hold_of(data: ClusterData, fact: Fact) -> Hold:
    """Return the hold that `fact`, one of the `HOLDING_FACTS`, states."""
    kind = _kind_of(fact)
    if kind is HoldKind.AWAY:
        return Hold(kind, fact)
    if fact.follows:
        return Hold(kind, fact, set_by=fact_with_id(data, fact.follows))
    change = change_that_began(data, fact)
    user = change_of(data, change).user if change else None
    return Hold(kind, fact, change, user, _may_be_lifted(data, fact))


def _may_be_lifted(data: ClusterData, fact: Fact) -> bool:
    """Say whether `fact` is a lasting ban of which the latest record is its command in sudo's log."""
    if fact.kind is not FactKind.BANNED or not fact.lasts:
        return False
    key = SettingKey(Kind.BAN, str(fact.resource), fact.node, fact.constraint or "")
    last = present_state(data).settings.setting(key).last
    return last is not None and is_line_of_command(data, last.source)


def _kind_of(fact: Fact) -> HoldKind:
    if fact.kind is FactKind.ABSENT:
        return HoldKind.AWAY
    if fact.kind is FactKind.STANDBY:
        return HoldKind.STANDBY
    if fact.ban_cause is not BanCause.CONSTRAINT:
        return HoldKind.FAILURES
    is_left_by_command = (fact.constraint or "").startswith(MOVE_CONSTRAINT_PREFIXES)
    return HoldKind.MANUAL_BAN if is_left_by_command else HoldKind.CONFIGURED_BAN


@per_cluster
def lasting_holds(data: ClusterData) -> list[Hold]:
    """Return the holds that are in force at the end of the files."""
    return [hold_of(data, fact) for fact in present_state(data).facts(*HOLDING_FACTS)]


@per_cluster
def _lasting_by_resource(data: ClusterData) -> dict[str | None, list[Hold]]:
    return grouped(lasting_holds(data), lambda hold: hold.resource)


def holds_on_node(data: ClusterData, node: str) -> list[Hold]:
    """Return the absence and the standby that close `node` to all resources at the end of the files."""
    return [hold for hold in _lasting_by_resource(data).get(None, ()) if hold.node == node]


def bans_of(data: ClusterData, name: str) -> list[Hold]:
    """Return the lasting bans that name the resource, group or clone `name`."""
    return _lasting_by_resource(data).get(name, [])


def holds_of(data: ClusterData, resources: Iterable[str]) -> list[Hold]:
    """Return what keeps any of `resources` off a node at the end of the files, in the order of `HoldKind`."""
    names = sorted({*lineage_of(data).levels(name) for name in resources})
    holds = [*_lasting_by_resource(data).get(name, ()) for name in (None, *names)]
    return sorted(holds, key=lambda hold: list(HoldKind).index(hold.kind))


def failure_bans_of(data: ClusterData, resource: str) -> list[Hold]:
    """Return one ban after failures for each node that is closed to the primitive `resource`, unless the node is down."""
    by_node = {}
    for hold in (ban for ban in bans_of(data, resource) if ban.kind is HoldKind.FAILURES):
        if hold.node and node_record(data, hold.node).is_up is not False:
            by_node[hold.node] = hold
    return [by_node[node] for node in sorted(by_node)]


def is_hidden_by_standby(data: ClusterData, ban: Hold) -> bool:
    """Say whether `ban` is a manual one of a service that is down, from a node in standby, which the reasons then name."""
    is_down = not present_state(data).down.isdisjoint(lineage_of(data).primitives(str(ban.resource)))
    is_in_standby = any(hold.kind is HoldKind.STANDBY for hold in holds_on_node(data, str(ban.node)))
    return ban.kind is HoldKind.MANUAL_BAN and is_down and is_in_standby

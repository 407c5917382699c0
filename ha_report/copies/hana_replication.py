"""The state of HANA's system replication at any time: each site's role, and whether its copy is in sync.

SAPHana keeps the state in node attributes: hana_SID_roles begins with the landscape status and the role, as in "4:P".
SAPHanaController keeps it in properties such as hana_SID_site_srr_SITE.  That of SAPHanaSR-ScaleOut has the secondary's
sync state and the modes in hana_SID_glob_*.
Sources: ra/SAPHana of SAPHanaSR 0.162; ATTR_NAME_* and get_SRHOOK() in ra/saphana-*-lib of SAPHanaSR-angi, and in
SAPHana/ra/SAPHanaController of SAPHanaSR-ScaleOut.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import configured_resources, parameters_of
from ha_report.cluster.config.promotion_support import likely_agent_type
from ha_report.cluster.event_lookups import END_OF_TIME, failed_by_resource
from ha_report.cluster.model.core import Source, base_name
from ha_report.cluster.service_names import HANA_AGENTS
from ha_report.common.safe_regex import lazy_compile
from ha_report.copies.agent_tables import HANA, state_of_value
from ha_report.copies.attributes import AttributeValue, attribute_history, value_at
from ha_report.copies.model import CopyState, Reading
from ha_report.history.final_resources import final_resources
from ha_report.history.last_state import is_node_up

PRIMARY, SECONDARY, STANDALONE = "P", "S", "N"
_PREFIX = "hana_"
_STATE_ATTRIBUTES = ("_roles", "_sync_state", "_srr_", "_lss_", "_mns_", "_srHook", "_srPoll_")
_SYNC_PROPERTY = lazy_compile(r"hana_(?P<sid>\w{3})_(?:glob_(?:sync_state|srHook)|site_sr(?:Hook|Poll)_(?P<site>.+))")
_RUNS_BY_LANDSCAPE_STATUS = {"1": False, "2": True, "3": True, "4": True}


class HanaSite(NamedTuple):
    """One copy of a database.  Unknown values are None."""

    node: str  # of a scale-out site, the one with the active name server
    name: str | None
    role: str | None
    runs: bool | None
    sync: AttributeValue | None  # PRIM, SOK, SFAIL, SWAIT or SREG
    polled: AttributeValue | None  # by the agent, which prefers what the hook has set
    clone_state: str | None
    sources: tuple[Source, ...]

    @property
    def is_unregistered(self) -> bool:
        """Whether it is a stopped primary, as is the old one after a takeover until somebody registers it."""
        return self.role == PRIMARY and self.runs is False


class HanaDatabase(NamedTuple):
    """A replicated database."""

    sid: str  # in lower case
    resource: str | None

    @property
    def name(self) -> str:
        """The name under which its copies are known."""
        return self.resource or self.sid.upper()


@per_cluster
def hana_databases(data: ClusterData) -> list[HanaDatabase]:
    """Return the databases that have attributes."""
    sids = sorted({name.split("_")[1] for _, name in attribute_history(data, _PREFIX)})
    names = {base_name(row.id) for row in data.resources} | failed_by_resource(data).keys()
    names.update(resource.id for resource in configured_resources(data) if resource.agent)
    resources = sorted(name for name in names if likely_agent_type(data, name) in HANA_AGENTS)
    databases = []
    for sid in sids:
        own = (name for name in resources if len(sids) == len(resources) == 1 or _has_sid(data, name, sid))
        databases.append(HanaDatabase(sid, next(own, None)))
    return databases


def _has_sid(data: ClusterData, name: str, sid: str) -> bool:
    return sid in (parameters_of(data, name) or {}).get("SID", name).lower()


def sites_at(data: ClusterData, database: HanaDatabase, time_us: int = END_OF_TIME) -> list[HanaSite]:
    """Return the sites of a database at a time, by default at the end of the files."""
    prefix = f"hana_{database.sid}_"
    nodes = sorted({node for node, name in attribute_history(data, _PREFIX) if node and name.startswith(prefix)})
    return [site for node in nodes if (site := _site_of(data, prefix, node, time_us))]


def _site_of(data: ClusterData, prefix: str, node: str, time_us: int) -> HanaSite | None:
    name = _text(_value_at(data, node, f"{prefix}site", END_OF_TIME))

    def of_node(attribute: str) -> AttributeValue | None:
        return _value_at(data, node, prefix + attribute, time_us)

    def of_site(attribute: str) -> AttributeValue | None:
        return _value_at(data, None, f"{prefix}site_{attribute}_{name}", time_us)

    def of_database(attribute: str) -> AttributeValue | None:
        return _value_at(data, None, f"{prefix}glob_{attribute}", time_us)

    host = _text(of_node("vhost") or _value_at(data, node, f"{prefix}vhost", END_OF_TIME))
    name_server = of_site("mns") or _value_at(data, None, f"{prefix}site_mns_{name}", END_OF_TIME)
    if _text(name_server) not in (None, node, host):
        return None
    roles = of_site("srr") or of_node("roles")
    status, role = _text(of_site("lss")), _text(of_site("srr"))
    if role is None and roles and roles.text[1:2] == ":":
        status, role = roles.text.split(":")[:2]
    sync, polled = of_site("srHook"), of_site("srPoll") or of_node("sync_state")
    if role == SECONDARY:
        sync, polled = sync or of_database("srHook"), polled or of_database("sync_state")
    if sync is None or sync.text == "SWAIT":
        sync = polled or sync
    if role is None and sync is None:  # a majority maker
        return None
    return HanaSite(
        node=node,
        name=name,
        role=role,
        runs=_RUNS_BY_LANDSCAPE_STATUS.get(str(status)),
        sync=sync,
        polled=polled,
        clone_state=_text(of_node("clone_state")),
        sources=tuple(value.source for value in (sync, roles) if value and value.source),
    )


def _value_at(data: ClusterData, node: str | None, name: str, time_us: int) -> AttributeValue | None:
    return value_at(attribute_history(data, _PREFIX).get((node, name), []), time_us)


def _text(value: AttributeValue | None) -> str | None:
    return value.text if value else None


def active_primary(data: ClusterData, database: HanaDatabase) -> HanaSite | None:
    """Return the only running primary at the end of the files, provided that the cluster has promoted that site."""
    running = [site for site in sites_at(data, database) if site.role == PRIMARY and site.runs]
    running = [site for site in running if is_node_up(data, site.node) is not False]
    if (
        len(running) == 1
        and database.resource
        and final_resources(data).promoted_nodes(database.resource) == [running[0].node]
    ):
        return running[0]
    return None


def unregistered_site(data: ClusterData, database: HanaDatabase) -> HanaSite | None:
    """Return the stopped site that is still configured as a primary, although another has taken over."""
    if active_primary(data, database) is None:
        return None
    stopped = (site for site in sites_at(data, database) if site.is_unregistered)
    return next((site for site in stopped if is_node_up(data, site.node)), None)


def times_of_changes(data: ClusterData) -> list[int]:
    """Return the times at which the state of a site may have changed, and the end of the files."""
    times = {END_OF_TIME}
    for (_, name), values in attribute_history(data, _PREFIX).items():
        if any(part in name for part in _STATE_ATTRIBUTES):
            times.update(value.time_us for value in values)
    return sorted(times)


def hana_readings(data: ClusterData, name: str) -> Iterator[Reading]:
    """Yield each change in what the hook and the agent's polling say of a site."""
    database = next(database for database in hana_databases(data) if database.name == name)
    has_site_poll = any("_srPoll_" in attribute for _, attribute in attribute_history(data, _PREFIX))
    poll = "srPoll" if has_site_poll else "sync_state"
    last: dict[tuple[str, str], tuple[CopyState, AttributeValue | None]] = {}
    for time_us in times_of_changes(data):
        sites = sites_at(data, database, time_us)
        for site in sites:
            for witness, value in (("srHook", None if site.sync is site.polled else site.sync), (poll, site.polled)):
                state = _copy_state(site, sites, value)
                if last.get((site.node, witness)) == (state, value):
                    continue
                last[site.node, witness] = state, value
                set_us, text, source, is_change = value or AttributeValue(time_us, "")
                yield Reading(time_us, site.node, witness, state, text, source, is_change and set_us == time_us)


def readings_without_node(data: ClusterData, database: HanaDatabase) -> Iterator[Reading]:
    """Yield the last sync states of the sites that have no known node, such as a third one outside the cluster."""
    sites = sites_at(data, database)
    for (node, name), values in attribute_history(data, _PREFIX).items():
        match, value = _SYNC_PROPERTY.fullmatch(name), value_at(values, END_OF_TIME)
        if node or not (match and value and match["sid"] == database.sid):
            continue
        if not any(site.name == match["site"] if match["site"] else site.role == SECONDARY for site in sites):
            yield Reading(value.time_us, "", name, state_of_value(HANA, value.text), value.text, value.source)


def lacks_secondary(sites: Sequence[HanaSite]) -> bool:
    """Say whether all sites are configured as primaries, and one reports a failed replication.  Either may be newer."""
    has_failed = any(state_of_value(HANA, _text(site.sync)) is CopyState.STALE for site in sites)
    return has_failed and len(sites) > 1 and all(site.role == PRIMARY for site in sites)


def _copy_state(site: HanaSite, sites: Sequence[HanaSite], value: AttributeValue | None) -> CopyState:
    """Return what a sync state means.  A stopped primary has SFAIL, too, although it lacks nothing."""
    state = state_of_value(HANA, _text(value))
    if site.role == PRIMARY and state is CopyState.STALE:
        has_successor = any(other.role == PRIMARY and other.runs and other is not site for other in sites)
        return CopyState.DIVERGED if has_successor else CopyState.UNKNOWN
    if state is CopyState.PRIMARY and (site.role == SECONDARY or site.runs is False):  # left over
        return CopyState.UNKNOWN
    return state


def is_true(value: str) -> bool:
    """Read a parameter as the agents' ocf_is_true() does."""
    return value.lower() in ("yes", "true", "1", "ja", "on")

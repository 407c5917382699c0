"""Finds who changed the constraint, setting or file behind a scheduler's reason, and when."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_of
from ha_report.cluster.model.changes import ADDED, COMMAND, CONSTRAINT, FILE, SETTING, TICKET, Change
from ha_report.cluster.service_names import programs_of
from ha_report.common.safe_regex import lazy_compile
from ha_report.facts.all_facts import facts_of_resource
from ha_report.facts.model import FactKind
from ha_report.facts.of_changes_and_jobs import change_facts
from ha_report.placement.reasons.reason import Reason, links_of
from ha_report.wording.statements import describe_start

CHANGE = "change"
_SETTING_BY_REASON_KIND = {
    "node-standby": "standby",
    "node-maintenance": "maintenance",
    "disabled": "target-role",
    "opt-in": "symmetric-cluster",
}
_CHANGES_FIREWALL = lazy_compile(
    r"nft (?:-f|--file|add|insert|replace) |iptables\S* (?:.* )?-[AIR] |iptables\S*-restore\b"
    r"|systemctl (?:start|restart|reload) (?:nftables|iptables|netfilter-persistent)\b"
)
_KINDS_SET_BY_AGENT = ("no-connectivity", "disk-space", "set-by-agent")


def last_change(data: ClusterData, reason: Reason) -> Iterator[Reason]:
    """Yield the latest change to what a reason names, if the files have one."""
    facts = change_facts(data)
    if change := next((candidate for candidate in reversed(facts) if _concerns(data, candidate, reason)), None):
        file, line = next(iter(change.sources), (None, None))
        yield Reason(CHANGE, describe_start([facts[change]]).text, line, file=file)


def is_newer_than_attribute(data: ClusterData, ban: Reason) -> bool:
    """Say whether the constraint of `ban` was added after somebody had set each attribute that decides its rule."""
    attributes = [link for link in links_of(ban) if link.kind == "node-attribute"]
    latest_first = [*reversed(change_facts(data))]
    settings = [next((each for each in latest_first if _concerns(data, each, link)), None) for link in attributes]
    last = next((each for each in latest_first if (each.kind, each.subject) == (CONSTRAINT, ban.element)), None)
    if not attributes or last is None or last.effect != ADDED:
        return False
    return all(setting is not None and setting.time_us < last.time_us for setting in settings)


def last_promotion_us(data: ClusterData, name: str) -> int:
    """Return when an instance of a resource was last promoted; 0 if the files do not show it."""
    return max((fact.span[0] for fact in facts_of_resource(data, name, FactKind.PROMOTED)), default=0)


def _concerns(data: ClusterData, change: Change, reason: Reason) -> bool:
    if reason.kind == "firewall":
        return change.node == reason.node and bool(_CHANGES_FIREWALL.match(change.command_text))
    if change.kind == SETTING:
        return _changes_setting_of(change, reason)
    if change.kind == COMMAND:  # a transient attribute is not part of the configuration
        words = {word.rpartition("=")[2].strip("'\"") for word in change.command_text.split()}
        return reason.kind in ("node-attribute", "health") and {reason.name, reason.value} <= words
    if change.kind == FILE:
        if reason.kind != "no-promotion-score" or reason.resource is None:
            return False
        return _is_edit_after_promotion(data, change, reason.resource)
    if change.kind == TICKET:
        return change.subject == reason.name
    return change.subject == reason.element


def _changes_setting_of(change: Change, reason: Reason) -> bool:
    keyword, _, name = change.name_text.partition(" ")
    if reason.kind in _KINDS_SET_BY_AGENT:
        return keyword == "params" and change.subject == reason.resource
    if reason.kind == "capacity":  # any resource may have used up the capacity
        return (keyword, name) == ("utilization", reason.name) or name == "placement-strategy"
    if reason.kind == "health" and name.startswith("node-health-"):
        return True
    return name == _SETTING_BY_REASON_KIND.get(reason.kind, reason.name) and change.subject in (
        "",
        reason.resource,
        reason.node,
    )


def _is_edit_after_promotion(data: ClusterData, change: Change, name: str) -> bool:
    """Say whether a file of a replicated service was changed after its last promotion."""
    is_service_file = any(program in change.subject for program in programs_of(agent_of(data, name)))
    return is_service_file and change.time_us > last_promotion_us(data, name) > 0

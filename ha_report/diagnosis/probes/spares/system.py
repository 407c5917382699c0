"""Finds system faults on a spare node: accounts, required units, limits, SELinux and AppArmor."""

import math
from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import linked_resources
from ha_report.cluster.config.lookups import agent_of, agent_type
from ha_report.cluster.ip_addresses import ADDRESS_AGENTS
from ha_report.cluster.model.core import OcfRc
from ha_report.cluster.model.need_records import Ownership
from ha_report.cluster.model.node_system import Account, Setting
from ha_report.cluster.nodes.access_results import are_needs_tested, need_tests_on
from ha_report.cluster.nodes.node_lookups import user_account_of
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.nodes.service_needs import needs_of
from ha_report.cluster.nodes.unit_setup import unit_on
from ha_report.cluster.service_names import matches_program_name, service_names
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import repairs, system
from ha_report.diagnosis.probes.inquiry import Fault, Inquiry
from ha_report.diagnosis.probes.parameters import defaults_of
from ha_report.diagnosis.probes.software import probe_account, steps_to_create_group
from ha_report.diagnosis.probes.spares.comparison import SpareComparison
from ha_report.evidence.troubles.model import Trouble
from ha_report.files.needed_paths import PATH_KINDS
from ha_report.results.step import Step, Steps

_STORAGE_AGENTS = {"Filesystem", "drbd", "ZFS", "LVM", "LVM-activate"}
_AGENTS_WITHOUT_PROGRAM = {
    *_STORAGE_AGENTS,
    "Dummy",
    "Stateful",
    "symlink",
    "Route",
    "IPsrcaddr",
    "ping",
    "attribute",
    "Delay",
}
_ACCOUNT_PARAMETER = lazy_compile(r"(?!(?:test|monitor|replication|check|db)_)(?:\w+_)?(?:user|pgdba|owner|run_?as)")


def system_faults(inquiry: Inquiry) -> Iterator[Fault | None]:
    """Report what is wrong with the service's accounts, the units that it requires, and its confinement."""
    if inquiry.trouble.agent_type not in (*_AGENTS_WITHOUT_PROGRAM, *ADDRESS_AGENTS):
        yield from _account_faults(inquiry)
        yield from _dependency_faults(inquiry)
        yield from _security_mode_faults(inquiry)


def unit_need_faults(service: SpareComparison) -> Iterator[Fault | None]:
    """Report the groups that the spare lacks, and its limits that are below what the service uses."""
    yield from _missing_group_faults(service)
    configured = max((need.value for need in service.on_spare.numbers("files")), default=0)
    files = max(service.measured("descriptors"), configured)
    if hard := _low_limit_fault(service, "LimitNOFILE", files):
        yield hard
    elif soft := _low_limit_fault(service, "LimitNOFILESoft", files):
        yield soft._replace(rc=None)  # the service may raise it
    yield _low_limit_fault(service, "MemoryMax", service.measured("memory") * 1024)
    yield _low_limit_fault(service, "TasksMax", service.measured("threads"))


def _low_limit_fault(service: SpareComparison, name: str, needed: int) -> Fault | None:
    unit = service.inquiry.unit.name
    on_spare, on_active = (unit_on(service.data, node, unit).get_property(name) for node in service.nodes.values())
    if on_spare is None or on_active is None or not _limit(on_spare) < needed <= _limit(on_active):
        return None
    words = {"name": name, "unit": unit, "own": on_spare.value, "needed": str(needed), **service.nodes}
    sentence = Phrase("{name} of {unit} is {own} on {node}, but the service needs {needed}.", **words)
    step = Step(Phrase("Raise {name} of {unit} on {node}; {peer} has {good}.", good=on_active.value, **words))
    return service.fault("other-setting", name, sentence, [on_spare.source, on_active.source], step)


def _limit(setting: Setting) -> float:
    return float(setting.value) if setting.value.isdecimal() else math.inf


def _account_faults(inquiry: Inquiry) -> Iterator[Fault | None]:
    data, active_node = inquiry.data, inquiry.peers[0]
    if needs_of(data, active_node, inquiry.resource).has("dynamic"):
        return
    in_use = {
        need.name
        for need in needs_of(data, inquiry.node, inquiry.resource).named("user")
        or needs_of(data, active_node, inquiry.resource).named("account")
    }
    for name in _account_names(data, inquiry.trouble, active_node, defaults_of(data, inquiry.trouble)):
        on_spare, on_active = user_account_of(data, inquiry.node, name), user_account_of(data, active_node, name)
        if (fault := probe_account(inquiry, name).fault) and fault.is_new:
            if name in in_use:
                fault = fault._replace(rc=OcfRc.UNKNOWN_ERROR)
            yield fault
        elif on_spare and on_active and on_spare.exists and on_active.exists:
            yield _id_mismatch_fault(inquiry, on_spare, on_active) or _shared_group_fault(inquiry, on_spare, on_active)


def _shared_path_owners(inquiry: Inquiry) -> list[Ownership]:
    """Return who owns the paths that the service uses on storage that moves with it."""
    active_tests = need_tests_on(inquiry.data, inquiry.peers[0])
    paths = (need.path for need in needs_of(inquiry.data, inquiry.peers[0], inquiry.resource).paths(*PATH_KINDS))
    return [row for path in paths if active_tests.is_provided(path) and (row := active_tests.ownership(path))]


def _shares_files(inquiry: Inquiry, account: Account) -> bool:
    """Say whether an account has files on shared or remote storage.

    If no needs were recorded, say whether it may have.
    """
    data, resource, active_node = inquiry.data, inquiry.resource, inquiry.peers[0]
    if are_needs_tested(data, resource, active_node, inquiry.node):
        is_owner = any(
            row.owner == account.name or row.group in account.groups[:1] for row in _shared_path_owners(inquiry)
        )
        return is_owner or needs_of(data, active_node, resource).has("remote")
    linked_names = (name for kind in ("order", "colocation") for name in linked_resources(data, kind, resource))
    has_nfs = any(row.type.startswith("nfs") and ":" in row.device for row in system_of(data, inquiry.node).mounts)
    return has_nfs or not _STORAGE_AGENTS.isdisjoint(agent_type(agent_of(data, name)) for name in linked_names)


def _id_mismatch_fault(inquiry: Inquiry, on_spare: Account, on_active: Account) -> Fault | None:
    """Return a fault if an account with shared files has a different UID or GID."""
    if not _shares_files(inquiry, on_active):
        return None
    owned = [
        row.owner == on_active.name for row in _shared_path_owners(inquiry) if on_active.name in (row.owner, row.group)
    ]
    words = {"account": on_spare.name, "node": inquiry.node, "peer": inquiry.peers[0]}
    if None not in (on_spare.uid, on_active.uid) and on_spare.uid != on_active.uid:
        numbers = {"own": str(on_spare.uid), "other": str(on_active.uid)}
        sentence = Phrase("{account} has the user ID {own} on {node}, and {other} on {peer}.", **words, **numbers)
    elif None not in (on_spare.gid, on_active.gid) and on_spare.gid != on_active.gid and not (owned and all(owned)):
        numbers = {"own": str(on_spare.gid), "other": str(on_active.gid)}
        sentence = Phrase("{account} has the group ID {own} on {node}, and {other} on {peer}.", **words, **numbers)
    else:
        return None
    differs = Phrase.joined((sentence, Phrase("Files on shared storage are owned by numeric ID, not by name.")))
    step = Step(
        Phrase(
            "Give {account} on {node} the IDs that it has on {peer}. Do not change the owner of the shared files.",
            **words,
        )
    )
    fault = inquiry.risk(
        "other-ids", on_spare.name, inquiry.difference(differs, on_spare.source, on_active.source), step
    )
    if any(owned) and on_spare.uid != on_active.uid:
        return fault._replace(rc=OcfRc.UNKNOWN_ERROR)
    return fault


def _shared_group_fault(inquiry: Inquiry, on_spare: Account, on_active: Account) -> Fault | None:
    """Report a group through which the account uses shared data, which cannot be tested on the spare."""
    groups = {row.group for row in _shared_path_owners(inquiry) if row.owner != on_active.name} & {
        *on_active.groups
    } - {*on_spare.groups}
    if not groups:
        return None
    words = {"account": on_spare.name, "node": inquiry.node, "peer": inquiry.peers[0], "group": min(groups)}
    differs = Phrase("{account} is in the group {group} on {peer}, but not on {node}.", **words)
    sentence = Phrase("Add {account} to the group {group} on {node}, as on {peer}:", **words)
    step = Step.run(sentence, repairs.ADD_TO_GROUP.fill(group=min(groups), name=on_spare.name))
    return inquiry.risk("no-group", on_spare.name, inquiry.difference(differs, on_spare.source, on_active.source), step)


def _missing_group_faults(service: SpareComparison) -> Iterator[Fault]:
    if service.on_active.has("dynamic"):
        return
    for need in service.on_spare.named("group"):
        if result := service.spare.row("no-group", need.name):
            sentence = Phrase(
                "The unit runs in the group {group}, which {node} lacks.", group=need.name, **service.nodes
            )
            fix = steps_to_create_group(service.inquiry, need.name)
            yield service.fault("no-account", need.name, sentence, [result.source], *fix)


def _dependency_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the units that the service's unit requires, and that have failed, or must be active and are not."""
    unit = inquiry.unit
    for name in unit.words("Requires", "Requisite", "BindsTo"):
        state = unit_on(inquiry.data, inquiry.node, name).get_property("ActiveState")
        if state and (state.value == "failed" or (state.value == "inactive" and name in unit.words("Requisite"))):
            words = {"unit": name, "state": state.value, "node": inquiry.node}
            fact = inquiry.fact(Phrase("The unit requires {unit}, which is {state} on {node}.", **words), state.source)
            instruction = Phrase("Repair {unit} on {node}. This shows its state:", **words)
            yield inquiry.risk("no-dependency", name, fact, Step.by_hand(instruction, system.UNIT.fill(unit=name)))


def _difference_sentence(inquiry: Inquiry, on_spare: Setting, on_active: Setting) -> str:
    values = {"own": on_spare.value, "good": on_active.value}
    words = {"path": on_spare.name, "node": inquiry.node, "peer": inquiry.peers[0]}
    return Phrase("{path} is {own} on {node}, and {good} on {peer}.", **words, **values)


def _security_mode_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report SELinux, or a profile of AppArmor for the service, if it is enforced on this node alone."""
    on_active = {row.name: row for row in system_of(inquiry.data, inquiry.peers[0]).security_modes}
    names = service_names(inquiry.data, inquiry.resource, inquiry.trouble.agent)
    for on_spare in system_of(inquiry.data, inquiry.node).security_modes:
        applies = on_spare.name == "SELinux" or matches_program_name(
            on_spare.name.removeprefix("AppArmor ").rpartition("/")[2], names
        )
        other = on_active.get(on_spare.name)
        if applies and other and on_spare.value.startswith("enforc") and not other.value.startswith("enforc"):
            differs = inquiry.difference(_difference_sentence(inquiry, on_spare, other), on_spare.source, other.source)
            words = {"resource": inquiry.resource, "node": inquiry.node, "peer": inquiry.peers[0]}
            fix: Steps = (Step(Phrase("Test whether {resource} works on {node} with it enforced.", **words)),)
            if other.value == "permissive":  # only this mode logs denials without enforcing them
                instruction = Phrase("Look for denials on {peer}, and repair their cause on all nodes:", **words)
                fix = (Step.by_hand(instruction, system.DENIED_ACCESS.on(inquiry.peers[0])),)
            yield inquiry.risk("other-setting", on_spare.name, differs, *fix)


def _account_names(data: ClusterData, trouble: Trouble, node: str, defaults: dict[str, str]) -> list[str]:
    """Return the accounts of a resource, by its parameters, its agent's defaults, its unit and its processes."""
    facts, settings = system_of(data, node), {**defaults, **trouble.named}
    names = [value for name, value in settings.items() if _ACCOUNT_PARAMETER.fullmatch(name)]
    unit = f"{trouble.agent_type.removesuffix('.service')}.service User"
    names += [row.value for row in facts.unit_settings if row.name == unit]
    names += [need.name for need in needs_of(data, node, trouble.resource).named("user", "account")]
    return [name for name in dict.fromkeys(names) if name not in ("", "-", "root")]

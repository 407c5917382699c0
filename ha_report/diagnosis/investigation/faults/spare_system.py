"""What has gone stale in the system of a spare node: accounts, units, packages and settings of the kernel."""

from collections.abc import Iterator

from ha_report.diagnosis.advice import repairs, system
from ha_report.diagnosis.investigation.faults.inquiry import Bearing, Fault, Inquiry
from ha_report.diagnosis.investigation.faults.parameters import defaults_of
from ha_report.diagnosis.investigation.faults.software import create_group, missing_account
from ha_report.incident.addresses import ADDRESS_AGENTS
from ha_report.incident.configuration_lookups import agent_of, agent_type
from ha_report.incident.constraints import tied_to
from ha_report.incident.model import OcfRc
from ha_report.incident.nodes.node_lookups import account_of, packages_of, sysctl_of
from ha_report.incident.nodes.node_system import system_of
from ha_report.incident.nodes.service_needs import account_names, needs_of, ports_of
from ha_report.incident.phrases import listed
from ha_report.incident.service_names import is_one_of, service_names
from ha_report.incident.system_facts import Account, Setting
from ha_report.translation import Phrase

_SHARED_DATA = {"Filesystem", "drbd", "ZFS", "LVM", "LVM-activate"}
# Settings of the kernel on which a start or the clients depend, each with whether a lower value is the harmful one.
_OF_SERVICES = {
    "net.ipv4.ip_nonlocal_bind": True,
    "net.ipv6.ip_nonlocal_bind": True,
    "net.ipv4.ip_unprivileged_port_start": False,
    "net.ipv6.conf.all.disable_ipv6": False,
    "net.ipv6.bindv6only": False,
    "fs.nr_open": True,
    "fs.aio-max-nr": True,
    "kernel.shmmax": True,
    "kernel.shmall": True,
    "kernel.shmmni": True,
    "vm.max_map_count": True,
    "vm.nr_hugepages": True,
    "vm.overcommit_memory": False,
}
_OF_ADDRESSES = {
    "net.ipv4.ip_forward": True,
    "net.ipv4.conf.all.arp_ignore": False,
    "net.ipv4.icmp_echo_ignore_all": False,
}
_WITHOUT_PROGRAM = {*_SHARED_DATA, "Dummy", "Stateful", "symlink", "Route", "IPsrcaddr", "ping", "attribute", "Delay"}
_FEW_PACKAGES = 3
_SET_BY_PACEMAKER = ("Restart",)  # in its drop-in: lib/services/systemd.c
_UNUSABLE = ("masked", "not-found", "bad-setting", "error")  # states in which systemd cannot load a unit


def stale_system(inquiry: Inquiry) -> Iterator[Fault | None]:
    """Yield what the system of the node has otherwise than that on which the service runs."""
    if inquiry.trouble.agent_type in ADDRESS_AGENTS:
        yield from _sysctls(inquiry, _OF_ADDRESSES)
    elif inquiry.trouble.agent_type not in _WITHOUT_PROGRAM:
        yield from _accounts(inquiry)
        yield from _missing_groups(inquiry)
        yield from _dependencies(inquiry)
        yield from _unit_settings(inquiry)
        yield from _sysctls(inquiry, _OF_SERVICES)
        yield from _security(inquiry)


def _accounts(inquiry: Inquiry) -> Iterator[Fault | None]:
    incident, home = inquiry.incident, inquiry.peers[0]
    of_unit = {need.thing for need in needs_of(incident, inquiry.node, inquiry.resource, "user")}
    for name in account_names(incident, inquiry.trouble, home, defaults_of(incident, inquiry.trouble)):
        own, good = account_of(incident, inquiry.node, name), account_of(incident, home, name)
        if fault := missing_account(inquiry, name, Bearing.NEARBY, needs_peer=True):
            yield fault._replace(rc=OcfRc.UNKNOWN_ERROR) if name in of_unit else fault
        elif own and good and own.exists and good.exists:
            yield _other_ids(inquiry, own, good) or _fewer_groups(inquiry, own, good)


def _other_ids(inquiry: Inquiry, own: Account, good: Account) -> Fault | None:
    """Return an account with other numbers, if the service has data that moves with it or that all nodes mount."""
    incident = inquiry.incident
    tied = (name for kind in ("order", "colocation") for name in tied_to(incident, kind, inquiry.resource))
    has_network_mount = any(
        row.type.startswith("nfs") and ":" in row.device for row in system_of(incident, inquiry.node).mounts
    )
    if not has_network_mount and _SHARED_DATA.isdisjoint(agent_type(agent_of(incident, name)) for name in tied):
        return None
    words = {"account": own.name, "node": inquiry.node, "peer": inquiry.peers[0]}
    if None not in (own.uid, good.uid) and own.uid != good.uid:
        numbers = {"own": str(own.uid), "other": str(good.uid)}
        sentence = Phrase("{account} has the user ID {own} on {node}, and {other} on {peer}.", **words, **numbers)
    elif None not in (own.gid, good.gid) and own.gid != good.gid:
        numbers = {"own": str(own.gid), "other": str(good.gid)}
        sentence = Phrase("{account} has the group ID {own} on {node}, and {other} on {peer}.", **words, **numbers)
    else:
        return None
    differs = Phrase.joined((sentence, Phrase("Files on shared storage are owned by numeric ID, not by name.")))
    step = Phrase(
        "Give {account} on {node} the IDs that it has on {peer}. Do not change the owner of the shared files:", **words
    )
    fix = step, system.ACCOUNT.given(user=own.name)
    return inquiry.risk("other-ids", own.name, inquiry.difference(differs, own.source, good.source), *fix)


def _fewer_groups(inquiry: Inquiry, own: Account, good: Account) -> Fault | None:
    group = next((name for name in good.groups if name not in own.groups), None)
    if group is None:
        return None
    words = {"account": own.name, "node": inquiry.node, "peer": inquiry.peers[0], "group": group}
    differs = Phrase("{account} is in the group {group} on {peer}, but not on {node}.", **words)
    fix = (Phrase("Add {account} to {group} on {node}. Then check:", **words), system.ACCOUNT.given(user=own.name))
    return inquiry.risk("no-group", own.name, inquiry.difference(differs, own.source, good.source), *fix)


def _missing_groups(inquiry: Inquiry) -> Iterator[Fault]:
    for need in needs_of(inquiry.incident, inquiry.node, inquiry.resource, "no-group"):
        words = {"group": need.thing, "node": inquiry.node, "resource": inquiry.resource}
        fact = inquiry.fact(
            Phrase("The unit of {resource} runs in the group {group}, which {node} lacks.", **words), need.source
        )
        yield inquiry.risk("no-group", f"group {need.thing}", fact, *create_group(inquiry, need.thing))


def _dependencies(inquiry: Inquiry) -> Iterator[Fault]:
    """Yield the units that the service's unit requires, and that cannot be loaded, have failed, or must be active and are not."""
    for need in needs_of(inquiry.incident, inquiry.node, inquiry.resource, "dependency"):
        unit, _, state = need.thing.partition(" ")
        words = {"resource": inquiry.resource, "unit": unit, "state": state, "node": inquiry.node}
        fact = inquiry.fact(
            Phrase("The unit of {resource} requires {unit}, which is {state} on {node}.", **words), need.source
        )
        fix = inquiry.here(
            Phrase("Repair {unit} on {node}. This shows its state:", **words), system.UNIT.given(unit=unit)
        )
        rc = OcfRc.UNKNOWN_ERROR if state in _UNUSABLE and unit.endswith(".service") else None
        yield Fault(Bearing.NEARBY, unit, "", (fact,), fix, kind="no-dependency", rc=rc)


def _unit_settings(inquiry: Inquiry) -> Iterator[Fault]:
    """Yield the first settings of the unit that differ, as systemd has loaded them."""
    unit = f"{(inquiry.trouble.agent_type or '').removesuffix('.service')}.service"
    own, good = (
        {row.name: row for row in system_of(inquiry.incident, node).unit_settings if row.name.startswith(f"{unit} ")}
        for node in (inquiry.node, inquiry.peers[0])
    )
    compares_drop_in_files = bool(system_of(inquiry.incident, inquiry.node).needs)
    skipped = (*_SET_BY_PACEMAKER, "DropInPaths") if compares_drop_in_files else _SET_BY_PACEMAKER
    compared = (name for name in own if name in good and name.partition(" ")[2] not in skipped)
    different = [name for name in compared if _plain(own[name]) != _plain(good[name])]
    if different:
        step = Phrase(
            "Compare the unit and its drop-ins on both nodes. If they are equal, compare /etc/systemd/system.conf*:"
        )
        parts = [_other_setting(inquiry, own[name], good[name]) for name in different[:3]]
        sources = [row.source for name in different[:3] for row in (own[name], good[name])]
        fix = step, *(system.UNIT_FILE.given(unit=unit).on(node) for node in (inquiry.node, inquiry.peers[0]))
        yield inquiry.risk("other-setting", unit, inquiry.difference(Phrase.joined(parts), *sources), *fix)


def _plain(setting: Setting) -> str:
    """Return a setting of a unit without the drop-in that Pacemaker adds where it runs the unit."""
    return " ".join(word for word in setting.value.split() if word != "-" and not word.endswith("/50-pacemaker.conf"))


def _other_setting(inquiry: Inquiry, own: Setting, good: Setting) -> str:
    values = {"own": _plain(own) or Phrase("not set"), "good": _plain(good) or Phrase("not set")}
    words = {"path": own.name, "node": inquiry.node, "peer": inquiry.peers[0]}
    return Phrase("{path} is {own} on {node}, and {good} on {peer}.", **words, **values)


def absent_packages(inquiry: Inquiry) -> list[Fault]:
    """Return the packages that only the other node has, if they are so few that a missing file may be of one of them."""
    own, good = (packages_of(inquiry.incident, node) for node in (inquiry.node, inquiry.peers[0]))
    absent = [row for name, row in good.items() if name not in own]
    if not own or not 0 < len(absent) <= _FEW_PACKAGES:
        return []
    words = {"packages": listed(row.name for row in absent), "node": inquiry.node, "peer": inquiry.peers[0]}
    sentence = Phrase(
        "What is missing may come with a package that {peer} has and {node} does not: {packages}.", **words
    )
    differs = inquiry.difference(sentence, *(row.source for row in absent))
    return [inquiry.risk("no-package", absent[0].name, differs)]


def _sysctls(inquiry: Inquiry, names: dict[str, bool]) -> Iterator[Fault]:
    for name, is_lower_worse in names.items():
        own, good = (sysctl_of(inquiry.incident, node, name) for node in (inquiry.node, inquiry.peers[0]))
        if not (own and good and own.value.isdecimal() and good.value.isdecimal()) or own.value == good.value:
            continue
        ports = ports_of(inquiry.incident, inquiry.peers[0], inquiry.resource) if name.endswith("port_start") else []
        if ports and min(row.port for row in ports) >= int(own.value):
            continue
        if (int(own.value) < int(good.value)) == is_lower_worse:
            differs = inquiry.difference(_other_setting(inquiry, own, good), own.source, good.source)
            step = Phrase(
                "Set {name} on {node}, and add it to /etc/sysctl.d to make it persistent:", name=name, node=inquiry.node
            )
            fix = step, repairs.SET_SYSCTL.given(setting=f"{name}={good.value}")
            yield inquiry.risk("other-setting", name, differs, *fix)


def _security(inquiry: Inquiry) -> Iterator[Fault]:
    """Yield SELinux, or a profile of AppArmor for the service, if it is enforced on this node alone."""
    good = {row.name: row for row in system_of(inquiry.incident, inquiry.peers[0]).security_modes}
    names = service_names(inquiry.incident, inquiry.resource, inquiry.trouble.agent)
    for own in system_of(inquiry.incident, inquiry.node).security_modes:
        applies = own.name == "SELinux" or is_one_of(own.name.removeprefix("AppArmor ").rpartition("/")[2], names)
        other = good.get(own.name)
        if applies and other and own.value.startswith("enforc") and not other.value.startswith("enforc"):
            differs = inquiry.difference(_other_setting(inquiry, own, other), own.source, other.source)
            words = {"resource": inquiry.resource, "node": inquiry.node, "peer": inquiry.peers[0]}
            fix: tuple[str, ...] = (Phrase("Test whether {resource} works on {node} with it enforced.", **words),)
            if other.value == "permissive":  # only this mode logs denials without enforcing them
                step = Phrase("Look for denials on {peer}, and repair their cause on all nodes:", **words)
                fix = step, system.DENIED_ACCESS.on(inquiry.peers[0])
            yield inquiry.risk("other-setting", own.name, differs, *fix)

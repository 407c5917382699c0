"""What a node lacks of the things that a resource has where it runs: agent, unit, files, accounts, names, packages, space."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import TYPE_CHECKING

from ha_report.audit.cause import Cause
from ha_report.diagnosis.advice import look_again, networking, system
from ha_report.files.safe_regex import when_used
from ha_report.incident.model import OcfRc
from ha_report.incident.nodes.node_lookups import (
    ENTER,
    READ,
    account_of,
    first_missing,
    full_file_system,
    host_entry,
    is_allowed,
    packages_of,
)
from ha_report.incident.nodes.node_paths import cluster_mounts, is_below, is_log, is_volatile, rights_of, status_of
from ha_report.incident.nodes.node_system import system_of
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.audit.move import Move
    from ha_report.incident.system_facts import Agent, PathStatus

# Parameters that name what a service reads or runs.  What others name, it may create; for a missing httpd, agents find another.
_NEEDED = when_used(r"conf|cfg|bin(?:ary|file|dir)?$|exe$|program|script|^(?:pgctl|psql|pgdata|datadir|device)$")
_ACCOUNTS = when_used(r"^(?:\w+_)?(?:user|run_as|pgdba|system_user)$")
_OF_DATABASES = when_used(r"^(?:test|monitor|replication|check|db)_")  # such as test_user, which no node knows
_ADDRESSES = frozenset({"IPaddr2", "IPaddr", "IPv6addr"})
# The packages of agents that are named otherwise, on Debian, Red Hat and SUSE.
_PACKAGES = {
    "apache": r"apache2|httpd",
    "pgsql": r"postgresql(?:-[\d.]+|\d*-server)",
    "pgsqlms": r"postgresql(?:-[\d.]+|\d*-server)",
    "mysql": r"(?:mysql|mariadb)(?:-community)?-server[\d.-]*",
    "nfsserver": r"nfs-kernel-server|nfs-utils",
    "virtualdomain": r"libvirt-daemon",
    "named": r"bind9?",
}


def installation_obstacles(move: Move) -> Iterator[Cause]:
    """Yield what is missing or different on the new node; without its agent, nothing else matters."""
    agent = _agent(move, move.node)
    if agent is not None and not agent.installed:
        yield _no_agent(move, agent)
        return
    yield from _unit(move)
    if move.home is None:
        return
    values = {
        row.name: row.default for row in (agent.parameters or () if agent else ()) if row.default
    } | move.parameters
    accounts = [name for name in values if _ACCOUNTS.match(name) and not _OF_DATABASES.match(name)]
    for name in accounts:
        yield from _account(move, move.home, name, values[name])
    for name, value in values.items():
        if value.startswith("/"):
            yield from _path(move, move.home, name, str(value), values[accounts[0]] if len(accounts) == 1 else "root")
        elif name in move.parameters:
            yield from _host_name(move, move.home, name)
    yield from _package(move, move.home)


def _agent(move: Move, node: str) -> Agent | None:
    return next((row for row in reversed(system_of(move.incident, node).agents) if row.name == move.agent), None)


def _no_agent(move: Move, agent: Agent) -> Cause:
    sentence = Phrase("The agent {agent} is not installed on {node}.", agent=agent.name, node=move.node)
    fix = (
        Phrase("Install {agent} on {node}. Then have the cluster look there again:", agent=agent.name, node=move.node),
        look_again(move.incident, move.name, move.node),
    )
    return move.obstacle("no-agent", sentence, [agent.source], fix, OcfRc.NOT_INSTALLED)


def _unit(move: Move) -> Iterator[Cause]:
    standard, _, name = move.agent.partition(":")
    units = system_of(move.incident, move.node).unit_files if standard in ("systemd", "service") else ()
    unit = next((row for row in units if row.name in (name, f"{name}.service")), None)
    if unit is not None and unit.state.startswith("masked"):
        sentence = Phrase("The unit {unit} is masked on {node}.", unit=unit.name, node=move.node)
        fix = Phrase("Unmask it. That starts nothing:"), system.UNMASK.given(unit=unit.name).on(move.node)
        yield move.obstacle("unit-masked", sentence, [unit.source], fix, OcfRc.UNKNOWN_ERROR)


def _account(move: Move, home: str, parameter: str, name: str) -> Iterator[Cause]:
    here, there = account_of(move.incident, home, name), account_of(move.incident, move.node, name)
    if here is not None and there is not None and here.exists and not there.exists:
        words = {"account": str(name), "node": move.node, "home": home}
        sentence = Phrase("The account {account} exists on {home}, but not on {node}.", **words)
        fix = (
            Phrase("Create the account {account} on {node}, with the ids that it has on {home}:", **words),
            system.ACCOUNT.given(pgdba=name).on(home),
        )
        sources = [move.source_of(parameter), here.source, there.source]
        rc = OcfRc.UNKNOWN_ERROR if parameter in move.parameters or move.agent.startswith("ocf:heartbeat:") else None
        yield move.obstacle("no-account", sentence, sources, fix, rc)


def _path(move: Move, home: str, parameter: str, path: str, user: str) -> Iterator[Cause]:
    incident = move.incident
    here, there = status_of(incident, home, path), status_of(incident, move.node, path)
    is_disk = here is not None and here.kind == "block device" and move.after <= _ADDRESSES
    if (
        here is None
        or not here.exists
        or is_below(path, *cluster_mounts(incident))
        or (is_volatile(path) and not is_disk)
    ):
        return
    missing = first_missing(incident, move.node, path)
    if missing is not None and not (is_log(path) and missing.path == here.path):
        yield _no_path(move, home, parameter, here, missing)
    elif there is not None and there.exists and not is_disk:
        yield from _rights(move, home, parameter, (here, there), user)
    is_written = is_log(path) or here.kind == "directory"
    if is_written and (full := full_file_system(incident, move.node, path)) is not None:
        sentence = Phrase(
            "{mount}, which holds {path}, is full on {node}.", mount=full.mount, path=path, node=move.node
        )
        command = system.FREE_INODES if full.of_inodes else system.FREE_SPACE
        yield move.obstacle("no-space", sentence, [full.source], (Phrase("Make room there:"), command.on(move.node)))


def _no_path(move: Move, home: str, parameter: str, here: PathStatus, missing: PathStatus) -> Cause:
    words = {"path": here.path, "node": move.node, "home": home}
    sentence = Phrase("{path} exists on {home}, but not on {node}.", **words)
    if here.kind == "block device":
        advice = Phrase("Attach the disk to {node}, under the name {path}:", **words)
    else:
        advice = Phrase("Provide {path} on {node} as it is on {home}, with the same owner and mode:", **words)
    fix = (
        advice,
        system.PATH_PARTS.given(path=here.path).on(home),
        system.PATH_PARTS.given(path=here.path).on(move.node),
    )
    is_needed = _NEEDED.search(parameter.lower()) is not None and not is_log(here.path)
    # It may be a link into a file system that moves with the resource.
    may_come = "Filesystem" in move.after and not is_below(here.path, "/usr", "/bin", "/sbin")
    is_certain = is_needed and parameter in move.parameters and not may_come
    sources = [move.source_of(parameter), here.source, missing.source]
    return move.obstacle("no-path", sentence, sources, fix, OcfRc.UNKNOWN_ERROR if is_certain else None)


def _rights(
    move: Move, home: str, parameter: str, statuses: tuple[PathStatus, PathStatus], user: str
) -> Iterator[Cause]:
    """Yield that a program is not executable on the new node, or that the service's account may not read a path there."""
    (here, there), incident = statuses, move.incident
    is_needed = _NEEDED.search(parameter.lower()) is not None
    is_program = here.kind == "file" and is_needed and not re.search("conf|cfg", parameter.lower())
    lost_bit = is_program and (here.mode or 0) & 0o111 and there.mode is not None and not there.mode & 0o111
    accounts = account_of(incident, home, user), account_of(incident, move.node, user)
    wanted = READ | ENTER if here.kind == "directory" else READ
    may = [is_allowed(account, status, wanted) if account and account.exists else None for account, status in zip(accounts, statuses, strict=True)]  # fmt: skip
    if not lost_bit and may != [True, False]:
        return
    words = {"path": here.path, "node": move.node, "home": home, "here": rights_of(here), "there": rights_of(there)}
    sentence = (
        Phrase("{path} is not executable on {node}: it is {there}, and {here} on {home}.", **words)
        if lost_bit
        else Phrase("{account} may not read {path} on {node}: it is {there}, and {here} on {home}.", account=str(user), **words)
    )  # fmt: skip
    names = {"owner": f"{here.owner}:{here.group}", "mode": f"{here.mode or 0:03o}", "path": here.path}
    commands = [system.SET_OWNER] * ((here.owner, here.group) != (there.owner, there.group))
    commands += [system.SET_MODE] * (here.mode != there.mode)
    fix = Phrase("Give it the owner and mode that it has on {home}:", home=home), *(command.given(**names).on(move.node) for command in commands)  # fmt: skip
    sources = [move.source_of(parameter), here.source, there.source]
    yield move.obstacle("no-access", sentence, sources, fix, OcfRc.UNKNOWN_ERROR if lost_bit else None)


def _host_name(move: Move, home: str, parameter: str) -> Iterator[Cause]:
    """Yield that only /etc/hosts of the present node has a name; DNS may know it."""
    name, incident = str(move.parameters[parameter]).partition(":")[0], move.incident
    entry = host_entry(incident, home, name)
    if entry is not None and system_of(incident, move.node).hosts and host_entry(incident, move.node, name) is None:
        words = {"name": name, "node": move.node, "home": home, "address": entry.address}
        sentence = Phrase("/etc/hosts has {name} on {home}, but not on {node}.", **words)
        fix = (
            Phrase("Add {name} with {address} to /etc/hosts on {node}, unless this finds it:", **words),
            networking.ADDRESSES_OF_NAME.given(name=name).on(move.node),
        )
        yield move.obstacle("no-host-name", sentence, [move.source_of(parameter), entry.source], fix)


def _package(move: Move, home: str) -> Iterator[Cause]:
    """Yield that the package with the name of the agent or unit is installed only where the resource runs."""
    here, there = packages_of(move.incident, home), packages_of(move.incident, move.node)
    wanted = move.agent.rpartition(":")[2].lower().removesuffix(".service")
    names = _PACKAGES.get(wanted) or re.escape(wanted)
    found = [row for name, row in here.items() if re.fullmatch(names, name)]
    if found and there and not any(re.fullmatch(names, name) for name in there):
        words = {"package": found[0].name, "node": move.node, "home": home}
        sentence = Phrase("The package {package} is installed on {home}, but not on {node}.", **words)
        fix = (Phrase("Install {package} on {node}, and do not let its service start at boot.", **words),)
        yield move.obstacle("no-package", sentence, [found[0].source], fix)

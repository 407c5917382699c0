"""The ways to break a service, each with the thing that a report must name."""

import re
from collections.abc import Callable
from dataclasses import dataclass, replace
from pathlib import PurePosixPath
from random import Random

from benchmarks.incidents.names import GATEWAY, Names, word
from benchmarks.incidents.services import Service


@dataclass(frozen=True)
class Fault:
    """One broken thing."""

    thing: str  # for people
    patterns: tuple[str, ...]  # a text names the thing if all of them match
    command: str  # one program with its arguments, so that sudo can run it
    undo: str
    before: str = ""  # runs before the command, and leaves no trace
    acts_at_once: bool = False  # a running service fails without a restart
    needs_stop: bool = False  # can be made only where the service is stopped
    by_administrator: bool = True  # else no command of sudo stands for it
    cluster_wide: bool = False  # made once, in the CIB


def _whole(name: str | int) -> str:
    """Return a pattern for a name that is not a part of a longer one."""
    return rf"(?<![\w-]){re.escape(str(name))}(?![\w-]|[./]\w)"


def _path(path: str) -> str:
    """Return a pattern for a path; the name of a data file is enough, but not that of a folder or a program."""
    name = PurePosixPath(path).name
    return _whole(name if "." in name or name == "ibdata1" else path)


_GONE = r"missing|not exist|n't exist|no such|not found|n't find|not find|lacks|remov|delet|moved|absent|not installed|gone|has no"
_DENIED = r"permission|mode|access|writ|readable|execut|chmod|owne[dr]|belongs|chown"


def _taken_away(path: str, names: Names, random: Random) -> Fault:
    kept = f"/var/backups/{PurePosixPath(path).name}"
    return Fault(
        f"{path} is missing",
        (_path(path), _GONE),
        random.choice([f"rm {path}", f"mv {path} /home/{names.administrator}/"]),
        undo=f"cp -a {kept} {path}",
        before=f"cp -a {path} {kept}",
    )


def missing_file(service: Service, names: Names, random: Random) -> Fault:
    """Take away a file that the service reads."""
    path = random.choice(service.needed_files)
    return replace(_taken_away(path, names, random), needs_stop=path in service.parameters.values())


def permission(service: Service, _names: Names, random: Random) -> Fault | None:
    """Give a path the wrong mode."""
    if not service.wrong_modes:
        return None
    path, right, wrong = random.choice(service.wrong_modes)
    thing = f"{path} has the mode {wrong}, not {right}"
    return Fault(thing, (_path(path), _DENIED), f"chmod {wrong} {path}", f"chmod {right} {path}", needs_stop=True)


def owner(service: Service, names: Names, random: Random) -> Fault | None:
    """Give a path to another account."""
    if not service.owned:
        return None
    path, other = random.choice(service.owned), random.choice(["root", names.administrator])
    thing, undo = f"{path} belongs to {other}, not {service.account}", f"chown {service.account}: {path}"
    return Fault(thing, (_path(path), _DENIED), f"chown {other}:{other} {path}", undo, needs_stop=True)


def library(service: Service, names: Names, random: Random) -> Fault:
    """Take away a shared library or a module, and leave its package installed."""
    fault = _taken_away(service.library, names, random)
    # From a link's target, the next run of ldconfig would make the link anew.
    no_link = f"[ ! -L {service.library} ] || mv $(readlink -f {service.library}) {service.library}.new"
    return replace(fault, before=f"{no_link}; mv {service.library}.new {service.library} || true; {fault.before}")


def package(service: Service, _names: Names, random: Random) -> Fault:
    """Remove a package that the service needs."""
    name = random.choice(service.packages)
    undo = f"dpkg --install --force-unsafe-io /var/cache/apt/archives/{name}_*.deb"
    command = f"dpkg --remove --force-depends {name}"
    return Fault(f"the package {name} is removed", (_whole(name), _GONE), command, undo, needs_stop=True)


def syntax(service: Service, names: Names, random: Random) -> Fault:
    """Misspell a word of the configuration."""
    right, config, draft = service.directive, service.config, f"/home/{names.administrator}/edited"
    place = random.choice([at for at in range(1, len(right) - 2) if right[at] != right[at + 1]])
    wrong = right[:place] + right[place + 1] + right[place] + right[place + 2 :]
    name = re.escape(PurePosixPath(config).name)
    return Fault(
        f"{config} has {wrong} for {right}",
        (rf"{wrong}|{name}\W{{1,3}}(line )?\d|line \d+ (of|in) \S*{name}",),
        f"cp {draft} {config}",
        undo=f"sed -i s/{wrong}/{right}/ {config}",
        before=f"sed s/{right}/{wrong}/ {config} >{draft}",
    )


def port(_service: Service, names: Names, random: Random) -> Fault:
    """Start another program on the service's port."""
    name = f"{word(random)}-{random.choice(['exporter', 'agent', 'relay'])}"
    program = f"/usr/local/bin/{name}"
    source = f'#!/usr/bin/python3 -S\nimport socket\ns = socket.create_server(("", {names.port}))\nwhile 1: s.accept()'
    return Fault(
        f"{name} has the port {names.port}",
        (rf"(?<!\d){names.port}(?!\d)", rf"in use|taken|another (process|program)|{name}"),
        f"start-stop-daemon --start --background --make-pidfile --pidfile /run/{name}.pid --startas {program}",
        undo=f"kill $(cat /run/{name}.pid)",
        before=f"echo '{source}' >{program}; chmod 755 {program}",
        needs_stop=True,
    )


def _volume(names: Names) -> str:
    return rf"{re.escape(names.volume)}(?!\w)"


def space(service: Service, names: Names, random: Random) -> Fault | None:
    """Fill the service's file system."""
    if not service.writes_at_start:
        return None
    dump = f"{names.volume}/{word(random)}.dump"
    patterns = (_volume(names), r"\bfull\b|no space|100 ?%|out of space")
    return Fault(f"{names.volume} is full", patterns, f"dd if=/dev/zero of={dump} bs=1M", f"rm {dump}", needs_stop=True)


def inodes(_service: Service, names: Names, random: Random) -> Fault:
    """Use up the inodes of the service's file system."""
    folder = f"{names.volume}/{word(random)}"
    return Fault(
        f"{names.volume} has no free inodes",
        (_volume(names), "inode"),
        f"sh -c 'mkdir {folder}; cd {folder}; seq -f %g.tmp $(stat -f -c %d .) | xargs touch'",
        undo=f"rm -r {folder}",
        needs_stop=True,
        by_administrator=False,
    )


def name(service: Service, names: Names, _random: Random) -> Fault:
    """Take a name out of /etc/hosts."""
    address = names.address if service.host == names.host else names.peer_address
    return Fault(
        f"{service.host} is not in /etc/hosts",
        (_whole(service.host), r"resol|hosts|not found|not known|translate|look.?up"),
        f"cp /home/{names.administrator}/hosts /etc/hosts",
        undo=f"echo {address} {service.host} >>/etc/hosts",
        before=f"grep -vF {service.host} /etc/hosts >/home/{names.administrator}/hosts",
    )


def route(service: Service, names: Names, _random: Random) -> Fault | None:
    """Delete the route to the server that the service needs."""
    if not service.needs_peer:
        return None
    return Fault(
        f"there is no route to {names.peer_network}",
        ("|".join(map(_whole, (names.peer_address, names.peer_network, names.peer))), "route|unreachable"),
        f"ip route del {names.peer_network}",
        undo=f"ip route add {names.peer_network} via {GATEWAY}",
        acts_at_once=service.monitors_peer,
    )


def limit(service: Service, names: Names, _random: Random) -> Fault | None:
    """Allow the service too few open files."""
    if not service.limit:
        return None
    (path, line), draft = service.limit, f"/home/{names.administrator}/limits"
    return Fault(
        f"{path} has: {line}",
        (rf"nofile|open files|file descriptors|ulimit|FD limit|{re.escape(path)}",),
        f"cp {draft} {path}",
        undo=f"sed -i '$d' {path}",
        before=f"{{ cat {path} || true; echo '{line}'; }} >{draft}",
        needs_stop=True,
    )


def parameter(service: Service, names: Names, random: Random) -> Fault:
    """Set a wrong value.  An init script has no parameters, so the address on which it listens is changed."""
    if service.wrong_parameters:
        resource, (key, value) = names.resource, random.choice(sorted(service.wrong_parameters.items()))
        undo = f"--set-parameter {key} --parameter-value {service.parameters.get(key, service.account)}"
    else:
        resource, key, value = names.address_resource, "ip", f"192.168.200.{random.randint(60, 99)}"
        undo = f"--set-parameter ip --parameter-value {names.address}"
    commands = [f"crm resource param {resource} set {key} {value}", f"crm_resource -r {resource} -p {key} -v {value}"]
    return Fault(
        f"{key} of {resource} was changed to {value}",
        (_whole(value),),
        random.choice(commands),
        f"crm_resource --resource {resource} {undo}",
        acts_at_once=True,
        cluster_wide=True,
    )


def stopped(service: Service, names: Names, random: Random) -> Fault:
    """Stop the service behind the cluster's back."""
    command = random.choice(service.stop_commands)
    program = PurePosixPath(re.sub(r"^-u \S+ ", "", command).split()[0]).name
    pattern = rf"sudo (-u \S+ )?\S*\b{program}\b|(stopped|shut down|killed|ended)[^.]* (by hand|manually|by {names.administrator})"
    return Fault(f"{names.administrator} ran: sudo {command}", (pattern,), command, "true", acts_at_once=True)


FAULTS: dict[str, Callable[[Service, Names, Random], Fault | None]] = {
    "file": missing_file,
    "permission": permission,
    "owner": owner,
    "library": library,
    "package": package,
    "syntax": syntax,
    "port": port,
    "space": space,
    "inodes": inodes,
    "name": name,
    "route": route,
    "limit": limit,
    "parameter": parameter,
    "stopped": stopped,
}

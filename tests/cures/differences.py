"""Takes an inventory of the sandbox's node, and says what a cure has changed or left broken.

Owners and modes are not compared for files that are new or gone.  Differences read like these:

    rights of /root: 1001:0 drwx------ instead of 0:0 drwx------
    account app is new: 999:994 /home/app
    mount /srv/logs is gone
    route default gateway 192.0.2.1 dev eth0 is gone
    listener tcp 127.0.0.1:5432 is gone
    firewall for 198.18.0.9 at port 22: open instead of closed

The firewall is called at ports 22, 80, 443, 2224, 3306 and 5432, from both IPv4 addresses of the other machine, and
from 198.18.0.9 behind it.
"""

import ctypes
import json
import os
import select
import socket
import stat
import time
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import NamedTuple

from tests.cures.sandbox import ENVIRONMENT, run

_ORIGINAL, _CHANGES = "/run/original", "/run/changes"  # the two layers of the root file system
_NOT_OF_THE_NODE = (_ORIGINAL, _CHANGES, "/run/out", "/run/netns", "/run/removed", "/dev", "/proc", "/sys")
# A fault may have removed the node's own programs.
_WITH_ORIGINAL_TOOLS = ENVIRONMENT | {"PATH": f"{_ORIGINAL}/usr/bin:{_ORIGINAL}/usr/sbin"}
# The addresses of the other machine, and the address of the node that each calls.  The last is beyond the gateway.
_CALLERS = {"192.0.2.1": "192.0.2.11", "198.51.100.1": "198.51.100.11", "198.18.0.9": "192.0.2.11"}
_USUAL_PORTS = (22, 80, 443, 2224, 3306, 5432)
_ANSWER_WAIT_S = 0.5


class Inventory(NamedTuple):
    things: dict  # by a name such as "account app": what is so of it
    rights: dict  # by path, for all that may differ from the original: owner and mode; None if it was deleted


def take_inventory(ports=()):
    """Return the state of the node.  The firewall is tried at the usual ports, and at `ports`."""
    things = *_accounts(), *_mounts(), *_addresses(), *_routes(), *_listeners(), *_admissions({*_USUAL_PORTS, *ports})
    return Inventory(dict(things), {path: _rights_of(path) for path in _written_paths()})


def harm_between(healthy, broken, cured):
    """Yield what a cure has changed, unless it only put back what the healthy node had."""
    for name, (good, before, after) in _side_by_side(healthy, broken, cured):
        if after != before and (after != good or after is None):
            yield _describe(name, good if before is None else before, after)


def damage_left(healthy, broken, cured):
    """Yield what the healthy node had, and the cure has not put back."""
    for name, (good, before, after) in _side_by_side(healthy, broken, cured):
        if good is not None and after == before != good:
            yield _describe(name, good, after)


def _side_by_side(*inventories):
    """Yield each thing with its three states.  Files come and go, so only the rights of those that stay count."""
    for name in sorted({name for inventory in inventories for name in inventory.things}):
        yield name, [inventory.things.get(name) for inventory in inventories]
    for path in sorted({path for inventory in inventories for path in inventory.rights}):
        original = _rights_of(_ORIGINAL + path) if _is_on_root(path) else None
        good, before, after = (inventory.rights.get(path, original) for inventory in inventories)
        if after and (good or before):
            yield f"rights of {path}", (good, before, after)


def _describe(name, old, new):
    if old is None:
        return f"{name} is new: {new}".removesuffix(": ")
    return f"{name} is gone" if new is None else f"{name}: {new} instead of {old}"


def _is_on_root(path):
    return not f"{path}/".startswith(("/run/", "/var/log/"))


def _rights_of(path):
    try:
        status = os.lstat(path)
    except OSError:
        return None
    return f"{status.st_uid}:{status.st_gid} {stat.filemode(status.st_mode)}"


def _written_paths():
    yield from (path.removeprefix(_CHANGES) for path in _paths_below(_CHANGES))
    for _, directory, _, options in _mount_table():
        if directory != "/" and options.startswith("rw"):
            yield directory
            yield from _paths_below(directory)


def _paths_below(top):
    for directory, folders, files in os.walk(top):
        folders[:] = [name for name in folders if f"{directory}/{name}" not in _NOT_OF_THE_NODE]
        yield from (f"{directory}/{name}" for name in (*folders, *files))


def _mount_table():
    rows = (line.split()[:4] for line in Path("/proc/mounts").read_text().splitlines())
    return [row for row in rows if not any(Path(row[1]).is_relative_to(top) for top in _NOT_OF_THE_NODE)]


def _mounts():
    for device, directory, kind, options in _mount_table():
        yield f"mount {directory}", f"{device} {kind} {options[:2]}"


def _accounts():
    for name, _, uid, gid, _, home, _ in (line.split(":") for line in Path("/etc/passwd").read_text().splitlines()):
        yield f"account {name}", f"{uid}:{gid} {home}"
    for name, _, gid, members in (line.split(":") for line in Path("/etc/group").read_text().splitlines()):
        yield f"group {name}", f"{gid} {members}".strip()


def _output_of(command):
    return run(command.split(), _WITH_ORIGINAL_TOOLS).or_fail(command)


def _addresses():
    for link in json.loads(_output_of("ip -json address")):
        for address in link["addr_info"]:
            if address["scope"] == "global":
                yield f"address {address['local']}/{address['prefixlen']} on {link['ifname']}", ""


def _routes():
    for family in "46":
        for route in json.loads(_output_of(f"ip -{family} -json route show table all")):
            if route.get("table") != "local" and route["dst"] != "fe80::/64":
                way = (f"{key} {route[key]}" for key in ("type", "gateway", "dev", "table") if key in route)
                yield " ".join(("route", route["dst"], *way)), ""


def _listeners():
    for protocol, _, _, _, address, *_ in map(str.split, _output_of("ss -Hltun").splitlines()):
        yield f"listener {protocol} {address}", ""


def _admissions(ports):
    """Yield for each caller and TCP port whether a real connection gets through the firewall."""
    calls = [(caller, port) for caller in _CALLERS for port in sorted(ports)]
    admitted = _answered(calls) if _has_firewall() else calls
    for caller, port in calls:
        yield f"firewall for {caller} at port {port}", "open" if (caller, port) in admitted else "closed"


def _has_firewall():
    legacy_tables = Path("/proc/net/ip_tables_names")
    return bool(_output_of("nft list tables") or (legacy_tables.exists() and legacy_tables.read_text()))


def _answered(calls):
    with ExitStack() as sockets:
        for port in {port for _, port in calls}:
            with suppress(OSError):  # what holds the port answers in our place
                sockets.enter_context(socket.create_server(("", port)))
        with _on_other_machine():
            pending = {sockets.enter_context(socket.socket()): call for call in calls}
        for client, (caller, port) in pending.items():
            client.setblocking(False)
            with suppress(OSError):
                client.bind((caller, 0))
                client.connect((_CALLERS[caller], port))
        answered, deadline = [], time.monotonic() + _ANSWER_WAIT_S
        while pending and (ready := select.select([], pending, [], max(0, deadline - time.monotonic()))[1]):
            for client in ready:
                call = pending.pop(client)
                with suppress(OSError):
                    client.getpeername()
                    answered.append(call)
        return answered


@contextmanager
def _on_other_machine():
    """Make new sockets in the network namespace of the other machine."""
    with Path("/proc/self/ns/net").open() as own, Path("/run/netns/peer").open() as other:
        _enter_namespace(other)
        try:
            yield
        finally:
            _enter_namespace(own)


def _enter_namespace(file):
    if ctypes.CDLL(None, use_errno=True).setns(file.fileno(), 0):
        raise OSError(ctypes.get_errno(), "setns")

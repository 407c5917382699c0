"""load.py WHAT=N...: runs on a node, and gives it the size of one in production."""

import os
import resource
import signal
import socket
import subprocess
import sys
import time
from pathlib import Path

HELD_BY_ONE = 2000


def run(*command: str, text: str | None = None) -> None:
    """Run a command, with `text` as its input."""
    subprocess.run(command, input=text, text=True, check=True)


def files(count: int) -> None:
    """Create empty, old files in the data of erp."""
    past = time.time() - 30 * 86400
    for index in range(count):
        folder = f"/san/erp/documents/{index // 1000:03}"
        if index % 1000 == 0:
            Path(folder).mkdir(parents=True, exist_ok=True)
        os.mknod(f"{folder}/{index}.pdf", 0o644)
        os.utime(f"{folder}/{index}.pdf", (past, past))


def sockets(count: int) -> None:
    """Start processes that hold so many sockets in all."""
    for index in range(count // HELD_BY_ONE):
        run("systemd-run", "-q", "--slice", "aged", "python3", "-S", __file__, f"hold={9100 + index}")


def hold(port: int) -> None:
    """Be one of these processes: connect to a port of its own, and wait."""
    resource.setrlimit(resource.RLIMIT_NOFILE, (HELD_BY_ONE + 50,) * 2)
    server = socket.create_server(("192.168.200.101", port))
    _held = [(socket.create_connection(server.getsockname()), server.accept()) for _ in range(HELD_BY_ONE // 2)]
    signal.pause()


def processes(count: int) -> None:
    """Start processes that sleep."""
    run(
        "systemd-run",
        "-q",
        "--slice",
        "aged",
        "--uid",
        "dwh",
        "-p",
        "TasksMax=infinity",
        "dash",
        "-c",
        f"seq {count} | while read _\ndo sleep infinity & done\nexec sleep infinity",
    )


def mounts(count: int) -> None:
    """Mount small file systems."""
    for index in range(count):
        run("mount", "--mkdir", "-t", "tmpfs", "-o", "size=1m", f"volume{index}", f"/data/volume{index}")


def interfaces(count: int) -> None:
    """Add pairs of interfaces, as a host of virtual machines has."""
    run(
        "ip",
        "-batch",
        "-",
        text="".join(
            f"link add vnet{i} type veth peer name tap{i}\naddr add 172.20.{i}.1/24 dev vnet{i}\n"
            f"link set vnet{i} up\nlink set tap{i} up\n"
            for i in range(count // 2)
        ),
    )


def blocklist(count: int) -> None:
    """Add a set of addresses that the firewall drops."""
    addresses = ", ".join(f"100.{64 + i // 16000}.{i // 64 % 250}.{i % 64 * 3 + 1}" for i in range(count))
    run(
        "nft",
        "-f",
        "-",
        text=f"""table inet site {{
        set blocked {{ type ipv4_addr; elements = {{ {addresses} }}; }}
        chain input {{ type filter hook input priority 0; ip saddr @blocked drop; }}
    }}\n""",
    )


KINDS = {kind.__name__: kind for kind in (files, sockets, hold, processes, mounts, interfaces, blocklist)}
for argument in sys.argv[1:]:
    name, size = argument.split("=")
    KINDS[name](int(size))

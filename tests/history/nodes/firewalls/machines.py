"""A server with a real firewall, and clients that connect to it, in two network namespaces."""

import ctypes
import select
import socket
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from pathlib import Path

from tests.support.paths import ROOT

PORT, OTHER_PORT = 8080, 80
ADDRESS, ADDRESS_V6 = "192.0.2.50", "2001:db8::50"
CLIENT, OTHER_CLIENT, PEER, CLIENT_V6 = "192.0.2.130", "192.0.2.9", "198.51.100.2", "2001:db8::9"
SERVER_NETWORK = f"""
link set lo up
address add 192.0.2.1/24 dev eth0
address add {ADDRESS}/24 dev eth0
address add {ADDRESS_V6}/64 dev eth0 nodad
address add 198.51.100.1/24 dev eth1
link set eth0 address 02:00:00:00:00:01 up
link set eth1 up
neighbour add {CLIENT_V6} lladdr 02:00:00:00:00:02 dev eth0
"""
CLIENTS_NETWORK = f"""
address add {CLIENT}/24 dev eth0
address add {OTHER_CLIENT}/24 dev eth0
address add {CLIENT_V6}/64 dev eth0 nodad
address add {PEER}/24 dev eth1
link set eth0 address 02:00:00:00:00:02 up
link set eth1 up
neighbour add {ADDRESS_V6} lladdr 02:00:00:00:00:01 dev eth0
rule add from {PEER} table 7
route add default via 198.51.100.1 table 7
"""
LIST_RULES = f"""have() {{ command -v "$1" >/dev/null; }}
. {ROOT}/collectors/node/read_only.sh
loaded() {{ true; }}
firewall"""
CLONE_NEWNET = 0x40000000
PATIENCE_S = 0.2  # the kernel delivers a packet over veth before the call that sends it returns


class Machine:
    """A network namespace, which ends with the process that holds it."""

    def __init__(self, pid):
        self.pid = pid

    def run(self, script, text=None):
        command = ["nsenter", f"--target={self.pid}", "--net", "sh", "-c", script]
        done = subprocess.run(command, input=text, text=True, capture_output=True, check=False)
        assert done.returncode == 0, f"{script}: {done.stderr}"
        return done.stdout

    def socket(self, address):
        def create():
            with Path(f"/proc/{self.pid}/ns/net").open() as namespace:
                assert ctypes.CDLL(None).setns(namespace.fileno(), CLONE_NEWNET) == 0
            return socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET)

        with ThreadPoolExecutor(1) as thread:  # only this thread changes its namespace
            return thread.submit(create).result()

    def save(self, folder):
        """Write the files that the collector would."""
        folder.mkdir(exist_ok=True)
        (folder / "firewall.txt").write_text(self.run(LIST_RULES))
        (folder / "ip_addr.txt").write_text(self.run("ip address show"))


@contextmanager
def machine():
    holder = ["unshare", "--net", "sh", "-c", "echo ready; exec cat"]
    with subprocess.Popen(holder, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        assert process.stdout.readline() == b"ready\n"
        yield Machine(process.pid)


@contextmanager
def network():
    """Give a server and the machine of its clients, with two links between them."""
    with machine() as server, machine() as clients:
        links = "".join(f"link add {name} type veth peer {name} netns {clients.pid}\n" for name in ("eth0", "eth1"))
        server.run("ip -batch -", links + SERVER_NETWORK)
        clients.run("ip -batch -", CLIENTS_NETWORK)
        yield server, clients


def admitted(server, clients, address):
    """Return for each client whether it reaches the server's listener, directly or through the other port."""
    senders = [CLIENT_V6] if ":" in address else [CLIENT, OTHER_CLIENT, PEER]
    with ExitStack() as sockets:
        listener = sockets.enter_context(server.socket(address))
        listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        listener.bind(("", PORT))
        listener.listen()
        for sender in senders:
            for port in (PORT, OTHER_PORT):
                connection = sockets.enter_context(clients.socket(address))
                connection.bind((sender, 0))
                connection.setblocking(False)
                connection.connect_ex((address, port))
        reached = set()
        end = time.monotonic() + PATIENCE_S
        while len(reached) < len(senders) and select.select([listener], [], [], max(0, end - time.monotonic()))[0]:
            connection, (sender, *_) = listener.accept()
            connection.close()
            reached.add(sender)
    return {sender: sender in reached for sender in senders}

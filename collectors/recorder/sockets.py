"""The connections of this node, and who is at their other end.  Sources: proc_net(5), sock_diag(7)."""

import socket
import struct
from collections.abc import Collection, Iterator
from contextlib import suppress
from itertools import islice
from typing import NamedTuple

from collectors.recorder.kernel_files import rows

_ESTABLISHED, _SYN_SENT, _LISTEN = 1, 2, 10
_NETLINK_SOCK_DIAG, _SOCK_DIAG_BY_FAMILY, _DUMP_REQUEST = 4, 20, 0x301
_SHOW_NAME_PEER_AND_QUEUE = 0x01 | 0x04 | 0x08
_NAME, _PEER, _QUEUE = 0, 2, 3
_MAX_SOCKETS = 10_000  # of each family, which bounds the memory


class Socket(NamedTuple):
    """A row of the kernel's tables.  Internet addresses are in its hexadecimal form."""

    protocol: str
    inode: int  # 0 until the connection is accepted
    state: int
    local: str
    remote: str = ""
    queue: int = 0
    retransmits: int = 0
    peers: tuple[int, ...] = ()  # of a Unix socket: its peer, or the clients that a listener has not accepted


class ClientConnection(NamedTuple):
    """An outgoing connection."""

    wait: str  # "connect", "queue", "peer" or "server"
    protocol: str
    address: str
    server: int = 0  # the inode of the other end, if that is on this node
    queue: int | None = None
    retransmits: int = 0
    other_clients: tuple[int, ...] = ()

    @property
    def is_stalled(self) -> bool:
        """Whether it cannot be merely idle."""
        return self.wait in ("connect", "queue") or self.retransmits > 0


class Sockets:
    """The sockets of the node at one moment."""

    def __init__(self) -> None:
        self._all = [*islice(_internet_sockets(), _MAX_SOCKETS), *islice(_unix_sockets(), _MAX_SOCKETS)]
        self._by_inode = {row.inode: row for row in self._all if row.inode}
        self._listeners = [row for row in self._all if row.state == _LISTEN]

    def has_listener(self, inodes: Collection[int]) -> bool:
        """Say whether one of these sockets listens."""
        return any(row.inode in inodes for row in self._listeners)

    def connection(self, inode: int) -> ClientConnection | None:
        """Return where a socket leads; None unless it is a client's."""
        own = self._by_inode.get(inode)
        if own is None or own.state not in (_ESTABLISHED, _SYN_SENT):
            return None
        return self._unix_connection(own) if own.protocol == "unix" else self._internet_connection(own)

    def _unix_connection(self, own: Socket) -> ClientConnection | None:
        for listener in self._listeners:
            if own.inode in listener.peers:
                return ClientConnection("queue", "unix", listener.local, listener.inode, len(listener.peers))
        server = self._by_inode.get(own.peers[0]) if own.peers else None
        if server is None or not any(row.local == server.local for row in self._listeners):
            return None
        others = (peer for row in self._all if row.local == server.local and row is not server for peer in row.peers)
        return ClientConnection("server", "unix", server.local, server.inode, other_clients=tuple(others))

    def _internet_connection(self, own: Socket) -> ClientConnection | None:
        remote = ClientConnection("peer", own.protocol, _address(own.remote), retransmits=own.retransmits)
        is_local = own.local[:-5] == own.remote[:-5] or remote.address.startswith("127.")
        if own.protocol == "udp":
            bound = (row for row in self._all if is_local and row.protocol == "udp" and _serves(row, own.remote))
            return next((remote._replace(wait="server", server=row.inode) for row in bound), remote)
        if self._listener_at(own.local):
            return None
        server = next((row for row in self._all if (row.local, row.remote) == (own.remote, own.local)), None)
        if server and server.inode:
            others = (row.inode for row in self._all if row.remote == own.remote and row.inode and row is not own)
            return remote._replace(wait="server", server=server.inode, other_clients=tuple(others))
        listener = self._listener_at(own.remote)
        if listener and listener.queue and (server or is_local):
            return remote._replace(wait="queue", server=listener.inode, queue=listener.queue)
        return remote._replace(wait="connect") if own.state == _SYN_SENT else remote

    def _listener_at(self, address: str) -> Socket | None:
        return next((row for row in self._listeners if row.protocol == "tcp" and _serves(row, address)), None)


def _serves(bound: Socket, address: str) -> bool:
    return bound.local == address or bound.local.lstrip("0") == address[-5:]


def _address(hexadecimal: str) -> str:
    host, port = hexadecimal.split(":")
    words = [struct.pack("=I", int(host[begin : begin + 8], 16)) for begin in range(0, len(host), 8)]
    if len(words) == 1:
        return f"{socket.inet_ntoa(words[0])}:{int(port, 16)}"
    return f"[{socket.inet_ntop(socket.AF_INET6, b''.join(words))}]:{int(port, 16)}"


def _internet_sockets() -> Iterator[Socket]:
    mapped_ipv4 = f"{socket.htonl(0xFFFF):024X}"
    for table in ("udp", "udp6", "tcp6", "tcp"):
        for row in islice(rows(f"/proc/net/{table}"), 1, None):
            inode, state = int(row[9]), int(row[3], 16)
            if inode or state == _ESTABLISHED:
                local, remote = (address.removeprefix(mapped_ipv4) for address in row[1:3])
                yield Socket(table[:3], inode, state, local, remote, int(row[4][9:], 16), int(row[6], 16))


def _unix_sockets() -> Iterator[Socket]:
    """Ask the kernel by netlink, as /proc does not name the peers."""
    states = 1 << _ESTABLISHED | 1 << _LISTEN
    request = struct.pack("=B3xIII8x", socket.AF_UNIX, states, 0, _SHOW_NAME_PEER_AND_QUEUE)
    header = struct.pack("=IHH8x", 16 + len(request), _SOCK_DIAG_BY_FAMILY, _DUMP_REQUEST)
    with suppress(OSError), socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, _NETLINK_SOCK_DIAG) as kernel:
        kernel.settimeout(1)
        kernel.send(header + request)
        while answer := kernel.recv(1 << 16):
            for kind, message in _netlink_parts(answer, "=IH10x"):
                if kind != _SOCK_DIAG_BY_FAMILY:
                    return
                yield _unix_socket(message)


def _unix_socket(message: bytes) -> Socket:
    state, inode = struct.unpack_from("=2xBxI", message)
    attributes = dict(_netlink_parts(message[16:], "=HH"))
    name = attributes.get(_NAME, b"").rstrip(b"\0").replace(b"\0", b"@").decode("utf-8", "replace")
    peers = attributes.get(_QUEUE if state == _LISTEN else _PEER, b"")
    return Socket("unix", inode, state, name, peers=tuple(peer for (peer,) in struct.iter_unpack("=I", peers)))


def _netlink_parts(data: bytes, header: str) -> Iterator[tuple[int, bytes]]:
    """Yield the type and content of messages or attributes, whose header has their length and type."""
    begin, header_bytes = 0, struct.calcsize(header)
    while begin + header_bytes <= len(data):
        length, kind = struct.unpack_from(header, data, begin)
        yield kind, data[begin + header_bytes : begin + length]
        begin += max(header_bytes, length + -length % 4)

"""client.py galera|redis|pgsql FILE: writes a row each second, and appends the result of each attempt to FILE.

It speaks the protocols itself, as the lab's workstation has no database clients.
"""

import socket
import struct
import sys
import time
from pathlib import Path

ADDRESS = "192.168.200.50"
TIMEOUT_S = 3


def write_galera(row: int) -> None:
    """Insert a row, or raise OSError."""
    login = struct.pack("<IIB23x", 0x8200, 1 << 24, 33) + b"app\0\0"  # protocol 4.1, no password
    requests = ((1, login), (0, b"\3insert into app.beat values(%d)" % row), (0, b"\1"))
    with socket.create_connection((ADDRESS, 3306), TIMEOUT_S) as server, server.makefile("rb") as answers:
        for sequence, request in requests:
            answer = answers.read(int.from_bytes(answers.read(4)[:3], "little"))
            if answer[:1] in (b"", b"\xff"):
                raise OSError(answer[3:] or "closed")
            server.sendall(struct.pack("<I", len(request) | sequence << 24) + request)


def write_redis(row: int) -> None:
    """Append to a list, or raise OSError."""
    with socket.create_connection((ADDRESS, 6379), TIMEOUT_S) as server, server.makefile("rb") as answers:
        server.sendall(b"AUTH Rd5pw2025\r\nRPUSH beat %d\r\n" % row)
        answers.readline()
        if not (answer := answers.readline()).startswith(b":"):
            raise OSError(answer or "closed")


def write_pgsql(row: int) -> None:
    """Insert a row, or raise OSError."""
    requests = ((b"", b"\0\3\0\0user\0app\0database\0app\0\0"), (b"Q", b"insert into beat values(%d)\0" % row))
    with socket.create_connection((ADDRESS, 5432), TIMEOUT_S) as server, server.makefile("rb") as answers:
        for kind, request in requests:
            server.sendall(kind + struct.pack(">I", len(request) + 4) + request)
            header = b""
            while not header.startswith(b"Z"):  # ready for the next query
                header = answers.read(5)
                answer = answers.read(max(0, int.from_bytes(header[1:], "big") - 4))
                if header[:1] in (b"", b"E"):
                    raise OSError(answer or "closed")
        server.sendall(b"X\0\0\0\4")


def main(kind: str, path: str) -> None:
    """Write until killed.  A row is the second of its attempt."""
    write = {"galera": write_galera, "redis": write_redis, "pgsql": write_pgsql}[kind]
    with Path(path).open("a", buffering=1, encoding="utf-8") as record:
        while True:
            row, result = int(time.time()), "ok"
            try:
                write(row)
            except OSError as error:
                result = f"failed {error}"
            record.write(f"{time.strftime('%FT%TZ', time.gmtime(row))} {row} {result}\n")
            time.sleep(1)


if __name__ == "__main__":
    main(*sys.argv[1:])

"""Reads which process listens on which port: `ss -tulnp` (iproute2 misc/ss.c) and `netstat -tulnp` (net-tools)."""

from collections.abc import Sequence

from ha_report.cluster.model.configuration import ListeningPort, MachineFacts
from ha_report.cluster.model.core import Source
from ha_report.common.safe_regex import lazy_compile

_LOCAL = lazy_compile(r"^(?P<protocol>tcp|udp)6? .*?\s(?P<address>\S+):(?P<port>\d{1,5})\s+\S+:(?:\*|\d+)")
_SS_PROCESS = lazy_compile(r'users:\(\("(?P<name>[^"]+)",pid=(?P<pid>\d{1,9})')
_NETSTAT_PROCESS = lazy_compile(r"\s(?P<pid>\d{1,9})/(?P<name>\S+)\s*$")


def read(lines: Sequence[str], file: str) -> MachineFacts:
    """Return the listening ports; established connections are ignored."""
    ports = (_port(line, Source(file, number)) for number, line in enumerate(lines, start=1) if _listens(line))
    return MachineFacts(ports=tuple(port for port in ports if port is not None))


def _listens(line: str) -> bool:
    return " LISTEN" in line or " UNCONN" in line or line.startswith("udp")


def _port(line: str, source: Source) -> ListeningPort | None:
    local = _LOCAL.match(line)
    if local is None:
        return None
    process = _SS_PROCESS.search(line) or _NETSTAT_PROCESS.search(line)
    name, pid = (process["name"], int(process["pid"])) if process else (None, None)
    return ListeningPort(
        port=int(local["port"]),
        protocol=local["protocol"],
        address=local["address"],
        process=name,
        pid=pid,
        source=source,
    )

"""Reads listeners.txt, which collectors/node/listeners.sh describes."""

from collections.abc import Sequence

from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import Listener, SystemFacts
from ha_report.common.safe_regex import lazy_compile

_ROW = lazy_compile(r"(tcp|udp) \[?([0-9a-f.:]{2,45}?)\]?:(\d{1,5})(?: pid=(\d{1,9})( .{1,1000})?)?")


def read(lines: Sequence[str], file: str) -> SystemFacts:
    """Return the listening sockets; none of an incomplete list, since a missing one could be the one that serves."""
    rows = [(line.strip(), Source(file, number)) for number, line in enumerate(lines, start=1)]
    sockets = [_listener(text, source) for text, source in rows if text.startswith(("tcp ", "udp "))]
    is_complete = any(text == "end" for text, _ in rows) and None not in sockets
    return SystemFacts(listeners=tuple(filter(None, sockets)) if is_complete else ())


def _listener(text: str, source: Source) -> Listener | None:
    if (row := _ROW.fullmatch(text)) is None:
        return None
    protocol, address, port, pid, rest = row.groups(default="")
    words = dict(word.partition("=")[::2] for word in rest.split())
    return Listener(
        protocol=protocol,
        address=address,
        port=int(port),
        source=source,
        pid=int(pid) if pid else None,
        program=words.get("program"),
        unit=words.get("unit"),
        resource=words.get("resource"),
    )

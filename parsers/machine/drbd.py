"""Reads the connections of DRBD, and drbd.conf with the files of drbd.d.

DRBD 8 shows them in /proc/drbd, and as a table in `service drbd status` and `drbd-overview`; DRBD 9 in `drbdadm status`,
`drbdsetup status` and `drbdsetup events2 --now`.

Sources: drbd_seq_show() of DRBD 8; resource_status() of user/v9/drbdsetup.c in drbd-utils, which leaves out what is normal;
drbd_pretty_status() of its scripts/drbd; drbd.conf(5) of DRBD 8 and 9.
"""

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from operator import itemgetter

from ha_report.cluster.model.configuration import DrbdConnection, DrbdResource, MachineFacts
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import Setting
from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.lines.shell_prompt import name_in_caption, parse_any_prompt

_PROC = lazy_compile(
    r"^\s*(?P<device>\d+): cs:(?P<state>\w+)(?: (?:ro|st):(?P<role>\w+)/(?P<peer_role>\S+))?(?: ds:(?P<disk>\w+)/(?P<peer_disk>\w+))?"
    r"(?P<suspended> +(?:[ABC] )?s[a-][p-][u-])?"
)
_TABLE = lazy_compile(
    r"^\s*(?P<device>\d+):(?:\?\?not-found\?\?|(?P<name>[\w.-]+))(?:[/^]\S*)?\s+(?P<state>[A-Z]\w+)"
    r"\s+(?P<role>Primary|Secondary)/(?P<peer_role>\w+)\s+(?P<disk>\w+)/(?P<peer_disk>\w+)(?P<suspended> +(?:[ABC] +)?s[a-][p-][u-])?"
)
_EVENT = lazy_compile(r"^exists (?P<object>resource|connection|device|peer-device) name:(?P<name>\S+) ")
_RESOURCE = lazy_compile(r"^(?P<name>[^\s:]+) (?:node-id:\d+ )?role:(?P<role>\w+)")
_PEER = lazy_compile(r"^\s+(?P<name>[^\s:]+) (?:node-id:\d+ )?(?:connection:(?P<state>\w+)|role:(?P<role>\w+))")
_FIELD = lazy_compile(r"(?<!\S)(disk|peer-disk|client|peer-client|quorum|(?:resync-)?suspended|replication):([\w,-]+)")
_PROGRESS = lazy_compile(r"(?:\bdone:|sync'ed: *)(\d{1,3})\.")
_OUT_OF_SYNC = lazy_compile(r"\b(?:out-of-sync|oos):(\d{1,18})\b")
_TOKEN = lazy_compile(r'"[^"]*"|#.*|[{};]|[^\s{};"#]+')
_OPTIONS = ("protocol", "fencing", "fence-peer", "outdate-peer", "quorum")


def read_state(lines: Sequence[str], file: str) -> MachineFacts:
    """Return the connections in the output."""
    rows = connections_in(lines, file, device_names(lines))
    return MachineFacts(drbd_connections=tuple(with_captions(rows, lines)))


def device_names(lines: Sequence[str]) -> dict[str, str]:
    """Return the resource of each minor number that a table in `lines` names."""
    return {match["device"]: match["name"] for match in map(_TABLE.match, lines) if match and match["name"]}


def connections_in(lines: Sequence[str], file: str, names: dict[str, str]) -> tuple[DrbdConnection, ...]:
    """Return the connections in `lines`, without captions; `names` has the resource of each minor number."""
    return *_connections(lines, file, names), *_connections_in_events(lines, file)


def with_captions(rows: Sequence[DrbdConnection], lines: Sequence[str]) -> Iterator[DrbdConnection]:
    """Give each device's first output below a caption its name.  A further one may be of another node."""
    captions = [(number, name) for number, line in enumerate(lines, start=1) if (name := name_in_caption(line.strip()))]
    first_outputs: dict[tuple[int, str], Source] = {}
    for row in rows:
        output = row.status_source or row.source
        index = bisect_left(captions, output.line, key=itemgetter(0))
        is_first = first_outputs.setdefault((index, row.device), output) == output
        yield row._replace(caption=captions[index - 1][1]) if index and is_first else row


def _connections(lines: Sequence[str], file: str, names: dict[str, str]) -> list[DrbdConnection]:
    """Return a row for each peer.  DRBD 9 prints a resource, its volumes, and then each peer with its volumes."""
    rows: list[DrbdConnection] = []  # includes a stateless row per resource, the template for its peers' rows
    resource_index, host = None, None
    shown: set[str] = set()  # since the last prompt
    for number, line in enumerate(lines, start=1):
        source = Source(file, number)
        if prompt := parse_any_prompt(line.strip()):
            host, shown = prompt.host, set()
        elif row := _first_row(line, source):
            device, name = row.device, names.get(row.device.removeprefix("drbd"), row.device)
            is_further_volume = bool(shown) and device not in shown and name != device and rows[-1].device == name
            if device in shown:  # another output, which may be of another node
                host = None
                shown.clear()
            shown.add(device)
            if is_further_volume:
                if rows[-1].disk == rows[-1].peer_disk == "UpToDate":
                    rows[-1] = row._replace(device=name, host=host)
                continue
            resource_index = None if row.state else len(rows)
            rows.append(row._replace(device=name, host=host))
        elif resource_index is not None and (match := _PEER.match(line)):
            peer = None if match["name"] == "peer" else match["name"]  # as DRBD 8.4 calls it
            row = rows[resource_index]._replace(state=match["state"] or "Connected", source=source)
            rows.append(row._replace(peer=peer, peer_role=match["role"]))
        elif rows and line[:1].isspace():
            rows[-1] = _with_fields(rows[-1], line, source)
    return [row for row in rows if row.state]


def _connections_in_events(lines: Sequence[str], file: str) -> list[DrbdConnection]:
    """Return a row for each peer in `drbdsetup events2`, which prints a resource, its connections, and then its volumes."""
    resources: list[dict[str, DrbdConnection]] = []  # each has its rows by peer
    resource, host = None, None
    for number, line in enumerate(lines, start=1):
        if prompt := parse_any_prompt(line.strip()):
            host = prompt.host
        if not (match := _EVENT.match(line)):
            continue
        source, fields = Source(file, number), dict(word.split(":", 1) for word in line.split() if ":" in word)
        peer = fields.get("conn-name", "peer")
        if match["object"] == "resource":
            resource = DrbdConnection(match["name"], "", fields.get("role"), None, source, status_source=source)
            resource = _with_fields(resource, line, source)._replace(host=host)
            resources.append({})
        elif resource is None or resource.device != match["name"]:
            continue
        elif match["object"] == "connection":
            row = resource._replace(state=fields.get("connection", ""), source=source)
            resources[-1][peer] = row._replace(peer=None if peer == "peer" else peer, peer_role=fields.get("role"))
        elif match["object"] == "device":
            resources[-1] = {name: _with_fields(row, line, source) for name, row in resources[-1].items()}
        elif peer in resources[-1]:
            resources[-1][peer] = _with_fields(resources[-1][peer], line, source)
    return [row for rows in resources for row in rows.values() if row.state]


def _first_row(line: str, source: Source) -> DrbdConnection | None:
    """Return the row for a line that begins the status of a resource."""
    if match := _PROC.match(line) or _TABLE.match(line):
        row = DrbdConnection(f"drbd{match['device']}", match["state"], match["role"], match["disk"], source)
        row = row._replace(peer_role=match["peer_role"])
        return row._replace(peer_disk=match["peer_disk"], suspended="yes" if match["suspended"] else None)
    if match := _RESOURCE.match(line):
        return _with_fields(
            DrbdConnection(match["name"], "", match["role"], None, source, status_source=source), line, source
        )
    return None


def _with_fields(row: DrbdConnection, line: str, source: Source) -> DrbdConnection:
    """Add the fields of a line.  "Diskless" counts only with client:no, since an intentionally diskless client looks the same."""
    for name, value in _FIELD.findall(line):
        state = _disk_state(value)
        if name == "quorum" and value == "no":
            row = row._replace(has_quorum=False)
        elif name == "suspended" and value != "no":
            row = row._replace(suspended=value)
        elif name == "resync-suspended" and value != "no":
            row = row._replace(paused_by=value)
        elif name == "replication" and value != "Established":
            row = row._replace(replication=row.replication or value)
        elif name == "peer-client" and value == "yes":
            row = row._replace(is_peer_client=True)
        elif _overrides_disk_state(name, row.disk):
            row = row._replace(disk=state, disk_source=source)
        elif name.startswith("peer-") and _overrides_disk_state(name.removeprefix("peer-"), row.peer_disk):
            row = row._replace(peer_disk=state, peer_disk_source=source)
    if amount := _OUT_OF_SYNC.search(line):
        row = row._replace(out_of_sync_kib=row.out_of_sync_kib + int(amount[1]))
    progress = _PROGRESS.search(line)
    return row._replace(synced_percent=int(progress[1])) if progress else row


def _overrides_disk_state(field: str, known_state: str | None) -> bool:
    """Return whether a field overrides the disk state so far: the first volume that is not UpToDate counts."""
    return (field, known_state) in (("disk", None), ("disk", "UpToDate"), ("client", None))


def read_conf(lines: Sequence[str], file: str) -> MachineFacts:
    """Return the resources and the common section; subsections are flattened, since they vary between versions."""
    sections: list[tuple[str | None, list[Setting], Source]] = []
    options: list[Setting] = []
    depth = 0
    for words, end, source in _statements(lines, file):
        if end == "{" and depth == 0:
            options = []
            if words == ["common"] or words[-2:-1] == ["resource"]:
                section_name = words[-1] if words[1:] else None
                sections.append((section_name, options, source))
        elif end == ";" and depth and words[1:] and words[0] in _OPTIONS:
            options.append(Setting(words[0], words[1], source))
        depth = max(0, depth + (end == "{") - (end == "}"))
    return MachineFacts(drbd_resources=tuple(DrbdResource(name, tuple(rows), at) for name, rows, at in sections))


def _statements(lines: Sequence[str], file: str) -> Iterator[tuple[list[str], str, Source]]:
    """Yield the words before each brace or semicolon, that character, and its line."""
    words: list[str] = []
    for number, line in enumerate(lines, start=1):
        if line.startswith("==> "):  # a bundle's file heading
            continue
        for piece in _TOKEN.findall(line):
            if piece in "{};":
                yield words, piece, Source(file, number)
                words = []
            elif not piece.startswith("#"):
                words.append(piece.strip('"'))


def _disk_state(value: str) -> str | None:
    """Return the disk state that the value of a `disk:` or `client:` field proves, if any."""
    if value in ("Diskless", "yes"):
        return None
    return "Diskless" if value == "no" else value

"""The on-disk format of a bundle, shared by the collector and the readers.

A bundle is a directory with manifest.json, description.txt and a subdirectory for each node.  The manifest records what
was requested, what was collected, and why anything is missing; bundle-files.md describes it.
"""

import json
import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import asdict, dataclass, field, fields
from datetime import datetime
from pathlib import Path
from typing import Any
lazy from hashlib import sha256

from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.errors import UserError
from ha_report.files.destination import write_private

ADDRESS_LOOK_FILE = "address_look.txt"  # of `status`
ADDRESS_TRIES_FILE = "address_tries.txt"  # of --try-addresses
DATABASE_LAYOUT_FILE = "database_layout.txt"
DATABASES_FILE = "databases.txt"
PENDING_FILE = "pending.txt"
WAIT_FILE = "wait.txt"  # of --wait
LOGS = "logs"  # the item that stands for all log files of a node
SCHEMA = "ha-report-bundle/1"
MANIFEST = "manifest.json"
DESCRIPTION = "description.txt"
DIFFERENCES = "differences.txt"  # between the nodes

# Status of an item.  "failed" with an exit status means that the command failed; without one, nothing was received.
OK, EMPTY, MISSING, FAILED = "ok", "empty", "missing", "failed"
TIMED_OUT, TRUNCATED, SKIPPED = "timed-out", "truncated", "skipped"
# Errors of programs and node.sh that mean that root is required.
PERMISSION_ERROR = lazy_compile(
    "Permission denied|[Ii]nsufficient (?:privileges|permissions)|only root may|answers root"
)
# Pacemaker's tools print this additional error both without root and when the cluster is stopped.
PERMISSION_OR_CONNECTION_ERROR = lazy_compile(f"{PERMISSION_ERROR.pattern}|Transport endpoint is not connected")
# Values of `ItemRecord.problem` that get special treatment.
CUT_OFF = "the connection was lost during the transfer"
SPARED = "the node is slow, and a report rarely needs it"  # node.sh writes it
_HUNG_MOUNT = lazy_compile(r"(?m)^the mount /\S+ does not answer$")  # mounts.sh writes it
_STATE_FILES = ("cib.xml", "crm_mon.txt", "crm_mon.xml")
MAX_NAMED = 6  # files in a sentence
_MAX_HASHED_BYTES = 1 << 20  # bytes; of a larger file only the size is compared, as a window may need little of it
_BLOCK = 1 << 20
_MIN_EDITED_RATIO = 0.9  # a file that keeps this fraction of its size counts as edited, not truncated

# State of a node.
COMPLETE, PARTIAL, UNREACHABLE = "complete", "partial", "unreachable"


class NotABundle(UserError):
    """The directory has no readable manifest."""


class OtherSchema(NotABundle):
    """The manifest is whole, but of a kind that this version does not know."""


@dataclass
class ItemRecord:
    """The result of collecting one item from a node; its file, if any, is NODE/name."""

    name: str
    status: str
    exit_status: int | None = None  # of the command on the node; None: it did not end by itself, or is a file
    bytes: int = 0
    sha256: str | None = None  # of the file as it is in the bundle; None: there is none
    seconds: float | None = None
    command: str | None = None
    problem: str | None = None  # the command's standard error, or why nothing was received
    redacted: dict[str, int] = field(default_factory=dict)  # name of what was masked -> how often
    gap: str | None = None  # why it is incomplete, if no limit or lost connection is the reason

    @property
    def was_received(self) -> bool:
        """Whether the node delivered a final result, so that a retry would not help."""
        has_no_result = self.status == FAILED and self.exit_status is None
        return self.status not in (TIMED_OUT, SKIPPED) and not has_no_result and not self.gap

    @property
    def is_folder(self) -> bool:
        """Whether it stands for the files of a directory."""
        return self.name.endswith("/")

    @property
    def is_log(self) -> bool:
        """Whether it is the journal, a log file, or the search for these."""
        if self.name == WAIT_FILE or "/" in self.name:
            return False
        if self.name in (LOGS, "journal.log"):
            return True
        return not self.command or self.command.startswith("/")  # the command of a log file is its path

    @property
    def is_essential(self) -> bool:
        """Whether a bundle without it is partial: a log, the CIB or the status."""
        return self.is_log or self.name in _STATE_FILES

    def note_gap(self, why: str) -> None:
        """Record that it is incomplete; `problem` says so too, for readers that do not know `gap`."""
        self.gap = why
        if not (self.problem or "").startswith(why):
            self.problem = "; ".join(filter(None, (why, self.problem)))
        if self.status == EMPTY:
            self.status = FAILED

    @property
    def is_spared(self) -> bool:
        """Whether it was skipped to spare a slow node."""
        return self.status == SKIPPED and self.problem == SPARED

    @property
    def is_cut_off(self) -> bool:
        """Whether the connection was lost in mid-transfer; files in a directory item are never partial."""
        return self.problem == CUT_OFF and self.bytes > 0 and "/" not in self.name


@dataclass
class NodeRecord:
    """The result of collecting from one node."""

    name: str
    state: str = UNREACHABLE
    problem: str | None = None
    over: str = "ssh"  # or "local"
    clock_offset_s: float | None = None  # the node's clock minus the collecting host's
    seconds: float = 0.0
    received_bytes: int = 0  # over the wire, compressed
    user_id: int | None = None  # the uid that collected on the node; 0 is root
    items: list[ItemRecord] = field(default_factory=list)
    left_out: list[dict[str, str]] = field(default_factory=list)  # each "path" on the node that was not read, and "why"

    def items_to_retry(self) -> list[ItemRecord]:
        """Return the items that a retry should collect."""
        return [item for item in self.items if not item.was_received or item in self.denied_items()]

    def gaps(self, *, essential: bool) -> list[ItemRecord]:
        """Return the essential or the other items that have a gap, unless the reason is that only root may read them."""
        excused = [*self.denied_items(), *self._empty_on_heartbeat()]
        return [item for item in self.items if item.gap and item.is_essential == essential and item not in excused]

    def _empty_on_heartbeat(self) -> list[ItemRecord]:
        """Return the items that rightly printed nothing: on Heartbeat, `crm_node -l` lists no nodes."""
        if not any(item.name == "ha.cf" and item.bytes for item in self.items):
            return []
        return [item for item in self.items if item.name == "crm_node.txt" and item.exit_status == 0 and not item.bytes]

    def denied_items(self) -> list[ItemRecord]:
        """Return the items that only root may read."""
        if not self.user_id:
            return []
        cluster_is_running = any(item.name == "RUNNING" and item.bytes for item in self.items)
        pattern = PERMISSION_OR_CONNECTION_ERROR if cluster_is_running else PERMISSION_ERROR
        return [item for item in self.items if not item.bytes and item.problem and pattern.search(item.problem)]


@dataclass
class NotExamined:
    """What `status` did not ask for, so that its absence from the bundle proves nothing."""

    nodes: list[str] = field(default_factory=list)
    items: list[str] = field(default_factory=list)  # "logs" stands for all logs
    resources: list[str] = field(default_factory=list)  # whose agents, units and files the other items leave out
    periods: list[str] = field(default_factory=list)  # of the window, whose logs were not read; see `period_text`

    def period_times(self) -> list[tuple[datetime, datetime]]:
        """Return the begin and the end of each period; raises ValueError."""
        pairs = (text.split("/") for text in self.periods)
        return [(datetime.fromisoformat(begin), datetime.fromisoformat(end)) for begin, end in pairs]


def period_text(begin: datetime, end: datetime) -> str:
    """Return a period as ISO 8601 writes it."""
    return f"{begin.isoformat()}/{end.isoformat()}"


@dataclass
class Manifest:
    """The content of manifest.json."""

    version: str  # of ha-report
    cluster: str | None
    begin: datetime  # start of the time window; all datetimes here are aware
    end: datetime
    created: datetime
    asked: dict[str, Any] = field(default_factory=dict)  # options that a later --retry must repeat
    nodes: list[NodeRecord] = field(default_factory=list)
    not_examined: NotExamined | None = None  # only `status` records it

    def save(self, folder: Path) -> None:
        """Write manifest.json into `folder`."""
        write_private(folder / MANIFEST, json.dumps(self.as_json(), indent=1) + "\n")

    def as_json(self) -> dict[str, Any]:
        """Return the JSON object of manifest.json."""
        return {
            "schema": SCHEMA,
            "generator": {"name": "ha-report", "version": self.version},
            "created": self.created.isoformat(),
            "cluster": self.cluster,
            "window": {"from": self.begin.isoformat(), "to": self.end.isoformat()},
            "asked": self.asked,
            "nodes": [asdict(node) for node in self.nodes],
            **({"not_examined": asdict(self.not_examined)} if self.not_examined else {}),
        }

    def missing(self) -> list[str]:
        """Return a sentence for each node and item that is not, or not wholly, in the bundle."""
        return [*(sentence for node in self.nodes for sentence in _missing_messages(node)), *self._logs_not_found()]

    def missing_without_limit_hints(self) -> list[str]:
        """Return the sentences of `missing`, for a command that lacks the options with which `collect` raises its limits."""
        return [re.sub(r" \(see --(?:item-timeout|node-limit)\)", "", sentence) for sentence in self.missing()]

    def stopped_nodes(self) -> list[str]:
        """Return the nodes on which no cluster was running."""
        return [node.name for node in self.nodes if any(item.name == "STOPPED" and item.bytes for item in node.items)]

    def skipped_item_messages(self) -> list[str]:
        """Return a message for each slow node on which optional items were skipped."""
        names = {node.name: [item.name for item in node.items if item.is_spared] for node in self.nodes}
        return [
            f"{node}: skipped {first_names(names[node])}, as the node is slow; a report rarely needs that, and --retry adds it"
            for node in names
            if names[node]
        ]

    def gap_messages(self, *, essential: bool) -> list[str]:
        """Return the messages on the gaps in the essential items, or else in the others.  `missing` includes the former."""
        return [*_gap_messages(node, essential=essential) for node in self.nodes]

    def absent(self, present: Collection[str]) -> list[str]:
        """Return the collected paths that are missing from `present`; a compressed copy counts as present."""
        present_paths = {*present, *(re.sub(r"\.(?:gz|bz2|xz|zst)$", "", path) for path in present)}
        folders = {path[: slash.end()] for path in present for slash in re.finditer("/", path)}
        present_paths |= folders
        collected = (
            f"{node.name}/{item.name}" for node in self.nodes for item in node.items if item.sha256 and item.bytes
        )
        return [path for path in collected if path not in present_paths]

    def changed(self, folder: Path, present: Collection[str]) -> tuple[list[str], list[str]]:
        """Compare the `present` files with the manifest; return the much shorter ones, and the otherwise changed ones."""
        shorter: list[str] = []
        edited: list[str] = []
        for node in self.nodes:
            for item in node.items:
                name = f"{node.name}/{item.name}"
                with suppress(OSError, TypeError):
                    size = _size_if_changed(folder / name, item) if item.sha256 and name in present else None
                    if size is None:
                        continue
                    if size < item.bytes * _MIN_EDITED_RATIO:
                        shorter.append(name)
                    else:
                        edited.append(name)
        return shorter, edited

    def cut_files(self) -> list[str]:
        """Return the files that were truncated by a size limit, a timeout or a lost connection."""
        cut = (TRUNCATED, TIMED_OUT)
        return [
            f"{node.name}/{item.name}"
            for node in self.nodes
            for item in node.items
            if item.status in cut or item.is_cut_off
        ]

    def asked_logs(self) -> tuple[str, ...]:
        """Return the paths of the logs that the user asked for."""
        return (*self.asked.get("ha_logs", ()), *self.asked.get("extra_logs", ()))

    def empty_log_messages(self) -> list[str]:
        """Return a message for each requested log of which a node has no line in the window."""
        messages = []
        window = f"{self.begin:%Y-%m-%d %H:%M:%S} to {self.end:%Y-%m-%d %H:%M:%S %z}"
        for path in dict.fromkeys(self.asked_logs()):
            lacking = [node for node in self.nodes if not _has_rotated_lines(node, path)]
            empty = [node.name for node in lacking if EMPTY in _statuses_of(node, path)]
            if empty:
                messages.append(f"{first_names(empty)}: {path} is not in the bundle, as it has no lines from {window}")
            # A node does not open a file that ended before the window, and records nothing on it.
            unopened = [node.name for node in lacking if node.state == COMPLETE and not _statuses_of(node, path)]
            if unopened:
                messages.append(
                    f"{first_names(unopened)}: {path} was not read: it has no lines from {window},"
                    " is a directory, or is another name of a log that was collected"
                )
        return messages

    def _logs_not_found(self) -> Iterator[str]:
        """Yield a message for each requested log that no node has."""
        for path in self.asked_logs():
            items = [item for node in self.nodes for item in node.items if item.command == path]
            if items and all(item.status == MISSING for item in items):
                yield f"{path} is on no node"


def _size_if_changed(path: Path, item: ItemRecord) -> int | None:
    """Return the size of a file that differs from its record; None if it is unchanged, or is no file."""
    if not path.is_file():
        return None
    size = path.stat().st_size
    is_changed = size != item.bytes or (size <= _MAX_HASHED_BYTES and sha256_of([path]) != item.sha256)
    return size if is_changed else None


def _statuses_of(node: NodeRecord, path: str) -> list[str]:
    return [item.status for item in node.items if item.command == path]


def _has_rotated_lines(node: NodeRecord, path: str) -> bool:
    """Return whether a rotated file of a log may have had a line in the window."""
    name = path.rpartition("/")[2]
    for item in node.items:
        file_name = (item.command or "").rpartition("/")[2]
        if item.is_log and item.status != EMPTY and file_name.startswith((f"{name}.", f"{name}-")):
            return True
    return False


def _missing_messages(node: NodeRecord) -> list[str]:
    if node.state == UNREACHABLE:
        return [f"{node.name}: not collected: {node.problem}"]
    without_gap = [item for item in node.items if not item.gap]
    lost = [item.name for item in without_gap if item.status == FAILED and not item.was_received and not item.bytes]
    cut_off = [item.name for item in node.items if item.is_cut_off]
    messages = []
    if node.problem:
        missing = f"; missing: {first_names(lost)}" if lost else ""
        messages.append(f"{node.name}: not all came: {node.problem}{missing}")
    messages += (f"{node.name}: {text}" for item in node.items for text in _HUNG_MOUNT.findall(item.problem or ""))
    messages += _gap_messages(node, essential=True)
    if cut_off:
        messages.append(f"{node.name}: only the newest lines came of {first_names(cut_off)}")
    if denied := [item.name for item in node.denied_items()]:
        first = sorted(denied, key=lambda name: (name not in ("logs", "cib.xml", "crm_mon.txt"), name))
        messages.append(f"{node.name}: only root may read {first_names(first)}")
    for status, what in (
        (TIMED_OUT, "took too long (see --item-timeout)"),
        (TRUNCATED, "is cut at its size limit"),
        (SKIPPED, "is too big"),
    ):
        names = [item.name for item in without_gap if item.status == status and not item.is_spared]
        if names:
            messages.append(f"{node.name}: {', '.join(names)} {what}")
    paths: dict[str, list[str]] = {}
    for file in node.left_out:
        paths.setdefault(file["why"], []).append(file["path"])
    return [*messages, *(f"{node.name}: left out {first_names(paths[why])}: {why}" for why in paths)]


def _gap_messages(node: NodeRecord, *, essential: bool) -> list[str]:
    names: dict[tuple[str, str | None], list[str]] = {}
    for item in node.gaps(essential=essential):
        what = "incomplete" if item.bytes or item.name == LOGS else "lost"
        names.setdefault((what, item.gap), []).append(item.name)
    return [f"{node.name}: {first_names(names[what, why])} {what}: {why}" for what, why in names]


def first_names(names: Sequence[str], limit: int = MAX_NAMED) -> str:
    """Join the first names with commas, adding "and N more" for the rest."""
    return ", ".join(names[:limit]) + (f" and {len(names) - limit} more" if len(names) > limit else "")


def uncollected_caveat(nodes: Sequence[str]) -> str:
    """Say that a collection got nothing from some nodes."""
    return Phrase("the files of {nodes} are missing: they could not be collected", nodes=first_names(sorted(nodes)))


def gap_sentences(node: NodeRecord, *, essential: bool) -> list[str]:
    """Return a report's caveat on the gaps in a node's logs, CIB and status, or its note on the other gaps."""
    names = first_names([item.name for item in node.gaps(essential=essential)])
    if not names:
        return []
    if essential:
        return [Phrase("the collection from {node} lost all or part of: {names}", node=node.name, names=names)]
    return [
        Phrase("{node}: not fully collected, so something may be missing from: {names}.", node=node.name, names=names)
    ]


def is_bundle(folder: Path) -> bool:
    """Return whether ha-report made the bundle in `folder`."""
    try:
        load(folder)
    except UserError:
        return False
    return True


def has_description(folder: Path) -> bool:
    """Return whether `folder` has the description.txt of a bundle, which shows its origin if the manifest is damaged."""
    try:
        with (folder / DESCRIPTION).open("rb") as file:
            return b"\nBy: ha-report " in file.read(_BLOCK)
    except OSError:
        return False


def load(folder: Path) -> Manifest:
    """Return the manifest of the bundle in `folder`; raises NotABundle."""
    try:
        content = json.loads((folder / MANIFEST).read_bytes())  # editors on Windows add a BOM, or save as UTF-16
        if content["schema"] != SCHEMA:
            raise OtherSchema(
                f"{folder} is a bundle of another kind: {content['schema']}.\nThis version knows {SCHEMA}."
            )
        return _manifest(content)
    except (OSError, ValueError, LookupError, TypeError, AttributeError, RecursionError) as error:
        raise NotABundle(
            f"{folder} is not a bundle: its {MANIFEST} cannot be read ({type(error).__name__}: {error}).\n"
            "Give the directory that `ha-report collect` made."
        ) from error


def _manifest(content: dict[str, Any]) -> Manifest:
    return Manifest(
        version=content["generator"]["version"],
        cluster=content["cluster"],
        begin=datetime.fromisoformat(content["window"]["from"]),
        end=datetime.fromisoformat(content["window"]["to"]),
        created=datetime.fromisoformat(content["created"]),
        asked=_checked_options(content["asked"]),
        nodes=[_node_record(node) for node in content["nodes"]],
        not_examined=_not_examined(content["not_examined"]) if "not_examined" in content else None,
    )


def _not_examined(row: dict[str, Any]) -> NotExamined:
    result = NotExamined(**{kind: list(map(str, names)) for kind, names in _known_fields(NotExamined, row).items()})
    if not all(time.tzinfo for period in result.period_times() for time in period):
        raise ValueError("a period has no time zone")
    return result


def _node_record(row: dict[str, Any]) -> NodeRecord:
    node = NodeRecord(**_known_fields(NodeRecord, row))
    node.items = [ItemRecord(**_known_fields(ItemRecord, item)) for item in row["items"]]
    if not isinstance(node.name, str) or not all(isinstance(item.name, str) for item in node.items):
        raise TypeError("a name is not a text")
    return node


def _checked_options(asked: dict[str, Any]) -> dict[str, Any]:
    if not all(isinstance(asked.get(option, []), list) for option in ("ha_logs", "extra_logs")):
        raise TypeError("the paths of logs are not a list")
    return asked


def _known_fields(row_type: type, row: dict[str, Any]) -> dict[str, Any]:
    """Return the fields that this version knows; later versions may write more."""
    names = {entry.name for entry in fields(row_type)}
    return {name: value for name, value in row.items() if name in names}


def sha256_of(paths: Iterable[Path]) -> str:
    """Return the SHA-256 of the concatenated files."""
    digest = sha256()
    for path in paths:
        with path.open("rb") as file:
            while data := file.read(_BLOCK):
                digest.update(data)
    return digest.hexdigest()

"""The data classes that all packages share: events, operations, resources, nodes, snapshots, input files.

Names are those of Pacemaker's documentation.  Times of frequent rows are integers, microseconds since 1970 in UTC
(`*_us`); times of rare rows are aware `datetime`s in UTC.  Unknown is None, never a guess.
"""

import re
from dataclasses import dataclass, field
from datetime import datetime
from enum import Enum, IntEnum
from functools import lru_cache
from typing import NamedTuple

from ha_report.cluster.model.file_formats import is_log_format
from ha_report.common.safe_regex import lazy_compile

TRUE, FALSE = ("true", "on", "yes", "y", "1"), ("false", "off", "no", "n", "0")  # crm_str_to_boolean of Pacemaker


class OcfRc(IntEnum):
    """What an agent's exit code means (OCF resource agent API; Pacemaker's lib/common/results.c)."""

    OK = 0
    UNKNOWN_ERROR = 1
    INVALID_PARAM = 2
    UNIMPLEMENTED = 3
    INSUFFICIENT_PRIV = 4
    NOT_INSTALLED = 5
    NOT_CONFIGURED = 6
    NOT_RUNNING = 7
    RUNNING_PROMOTED = 8
    FAILED_PROMOTED = 9
    DEGRADED = 190
    DEGRADED_PROMOTED = 191
    # What the executor of Pacemaker 1.1.10 to 2.1 records itself, where no agent answered (include/crm/services.h).
    EXEC_ERROR = 192
    UNKNOWN = 193
    SIGNAL = 194
    NOT_SUPPORTED = 195
    PENDING = 196
    CANCELLED = 197
    TIMEOUT = 198
    OTHER_ERROR = 199


# Execution status, spelled as Pacemaker 1.1 to 2.1 spells it; `complete` means only that the agent answered.
COMPLETE, TIMED_OUT, CANCELLED, PENDING = "complete", "Timed Out", "Cancelled", "pending"
# Roles of an instance that runs, as all versions name them.
PROMOTED = ("Promoted", "Master")
UNPROMOTED = ("Unpromoted", "Slave")
RUNNING = ("Started", *PROMOTED, *UNPROMOTED)
# Prefixes of the states of an active member.
ACTIVE_NODE_STATES = ("online", "standby", "maintenance")


SCHEDULER_INPUT = lazy_compile(r"pe-(?:input|warn|error)-\d{1,9}")
# Format of a status output that reports only that no cluster runs on its node.
CLUSTER_STOPPED = "cluster-stopped"


class Source(NamedTuple):
    """A line of an input file, as the proof of a statement."""

    file: str  # as the report names it: path inside the bundle, or as it was given
    line: int  # 1 is the first line


class Event(NamedTuple):
    """A log line that matched a pattern of the knowledge base."""

    time_us: int | None  # None: the line has no time that could be read
    writer: str | None  # node that wrote the log
    node: str | None  # node that the message is about; if it names none, the writer
    program: str | None  # "crmd", "pacemaker-controld", "IPaddr2", ...
    level: str | None  # "error", "warning", "notice", "info", "debug", "crit"
    kind: str  # name of the pattern row that matched, such as "operation-result"
    resource: str | None
    operation: str | None  # "start", "stop", "monitor", ...
    interval_ms: int | None  # 0 is a one-off or a probe; above 0 a recurring monitor
    call: int | None  # the executor's number of this execution
    rc: int | None  # OCF return code; None if the line has none
    status: str | None  # execution status
    reason: str | None  # the agent's exit reason, or why the cluster did something
    value: str | None  # what else the row captures: fail count, state, transition, device ...
    text: str  # the message, without time, host and program
    file: str
    line: int
    pid: int | None = None  # of the logging process; links an agent's line to its operation

    @property
    def base_resource(self) -> str:
        """The resource without its instance number; empty if the line names none."""
        return base_name(self.resource or "")

    @property
    def value_text(self) -> str:
        """The value as a text to search or split; empty if the line has none."""
        return self.value or ""

    @property
    def reason_text(self) -> str:
        """The reason as a text to search or split; empty if the line gives none."""
        return self.reason or ""


class OperationRecord(NamedTuple):
    """A report on one execution of an operation, by a log line or a snapshot.

    An execution can have many records; `ha_report.history.operations` merges them.
    """

    node: str | None
    resource: str
    operation: str  # a probe is a monitor with interval_ms 0
    interval_ms: int | None
    call: int | None
    rc: int | None
    rc_text: str | None  # in the words of the reporter: "unknown error", "error", "Error occurred", ...
    status: str | None
    exit_reason: str | None
    time_us: int | None
    exec_ms: int | None
    expected_rc: int | None  # from the transition key; None if not known
    # "controller", "executor", "transition", "scheduler", "crm_mon", "cib"; "agent": only the exit reason
    reported_by: str
    source: Source
    moment: str = "start"  # what time_us is: the operation's "start" or "end", or when a later line "reported" it


class FailedOperation(NamedTuple):
    """One failed execution of an operation, merged from all its records."""

    resource: str
    agent: str | None
    operation: str
    interval_ms: int | None
    node: str | None
    call: int | None
    rc: int | None
    rc_text: str | None
    status: str | None
    exit_reason: str | None
    time: datetime | None  # UTC
    sources: tuple[Source, ...]
    exec_ms: int | None = None  # how long it ran


class LineFields(NamedTuple):
    """The message of a log line, and the fields of its header."""

    message: str
    node: str | None = None
    program: str | None = None
    resource: str | None = None
    level: str | None = None
    has_time: bool = False


class Evidence(NamedTuple):
    """A line that proves something, with its original text."""

    file: str
    line: int
    text: str


class NodeState(NamedTuple):
    """A node as a snapshot shows it."""

    name: str
    state: str | None  # "online", "offline", "standby", "maintenance", "pending", "UNCLEAN (offline)", ...
    roles: tuple[str, ...] = ()  # "DC", "remote", "guest"
    clock_offset_s: float | None = None

    @property
    def lowercase_state(self) -> str:
        """The state in a form to compare; empty if the snapshot shows none."""
        return (self.state or "").lower()

    @property
    def is_active(self) -> bool:
        """Whether it is a member in good standing, even if in standby or maintenance."""
        return self.lowercase_state.startswith(ACTIVE_NODE_STATES)

    @property
    def is_offline(self) -> bool:
        """Whether it is offline, cleanly or not."""
        return "offline" in self.lowercase_state

    @property
    def is_unclean(self) -> bool:
        """Whether it has to be fenced."""
        return "unclean" in self.lowercase_state

    @property
    def is_in_standby(self) -> bool:
        """Whether it is a member in standby."""
        return self.lowercase_state.startswith("standby")

    @property
    def is_offline_in_standby(self) -> bool:
        """Whether the node is offline, and will be in standby when it rejoins."""
        return self.lowercase_state == "offline (standby)"

    @property
    def is_on_fail_standby(self) -> bool:
        """Whether the on-fail of a failed operation has put the node in standby."""
        return "on-fail" in self.lowercase_state

    @property
    def is_in_maintenance(self) -> bool:
        """Whether it is a member in maintenance."""
        return self.lowercase_state.startswith("maintenance")


class ResourceState(NamedTuple):
    """A resource instance as a snapshot shows it; an instance active on two nodes is two of these."""

    id: str  # with the instance number, if it has one: "p_state:0"
    agent: str | None = None  # "ocf:heartbeat:IPaddr2" (one colon between parts, whatever the source writes)
    role: str | None = None  # "Started", "Stopped", "Promoted", "Unpromoted", "Starting", ...
    node: str | None = None
    parent: str | None = None  # the group, clone or bundle that holds it
    managed: bool | None = None
    failed: bool | None = None
    blocked: bool | None = None
    orphaned: bool | None = None
    disabled: bool | None = None  # target-role keeps it stopped

    @property
    def runs(self) -> bool:
        """Whether it is active, even if failed.

        The node alone does not tell: crm_mon names one for a stopped clone instance, too, and crm_resource names none.
        """
        return self.role in RUNNING or (self.node is not None and self.role != "Stopped")


class LastEdit(NamedTuple):
    """The last change of the configuration, as a status shows it: when, by whom and where, but not what changed."""

    age_us: int  # at "Last updated"
    user: str | None
    program: str | None
    node: str | None


class FailCount(NamedTuple):
    """The fail count of a resource on a node."""

    resource: str
    node: str
    value: str  # "1", "INFINITY" (1000000 is INFINITY)
    threshold: str | None = None  # migration-threshold
    last_failure: str | None = None  # as printed

    @property
    def ban_threshold(self) -> str | None:
        """The migration-threshold; None if the resource is never banned from a node for its failures."""
        if self.threshold in ("0", "1000000", "INFINITY"):
            return None
        return self.threshold

    @property
    def reaches_threshold(self) -> bool:
        """Whether the count is known to ban the resource from the node."""
        threshold = self.ban_threshold or ""
        return threshold.isdecimal() and self.value.isdecimal() and int(self.value) >= int(threshold)


class LastAction(NamedTuple):
    """The last start, stop or change of role of a resource on a node, as a CIB records it."""

    time_us: int  # its start or its end, depending on the version and the class of the agent
    operation: str
    source: Source
    duration_ms: int = 0
    is_dated_by_end: bool = False  # true for systemd units, whose result changes from "pending" at the end


class Revision(NamedTuple):
    """What a CIB says of the last change of its configuration."""

    epoch: int  # grows with each change
    written: str | None  # as printed, in the node's time zone
    node: str | None
    client: str | None
    user: str | None
    source: Source


class TicketState(NamedTuple):
    """A ticket as a CIB shows it."""

    name: str
    is_granted: bool
    is_standby: bool
    source: Source


class ListedBan(NamedTuple):
    """A negative location constraint as crm_mon lists it."""

    id: str
    resource: str
    node: str
    is_for_promoted_role: bool
    score: str | None  # only the XML has one
    source: Source


@dataclass
class StatusMarks:
    """What a status remarks on its settings, beside the states of its nodes and resources."""

    # The words in parentheses after a resource, group or clone, such as "disabled" or "not installed", and their line.
    flags: dict[str, tuple[frozenset[str], Source]] = field(default_factory=dict)
    maintenance: Source | None = None  # the line that says that the whole cluster is in maintenance
    bans: list[ListedBan] | None = None  # None: it has no such list
    moved: dict[str, Source] = field(default_factory=dict)  # the resources whose move constraints pcs warns of
    red_nodes: dict[str, Source] = field(default_factory=dict)  # whose health is red
    lists_failures: bool = False  # it reaches as far as the failed actions, so it has all of them


@dataclass(frozen=True)
class ClusterFacts:
    """What a snapshot shows of the cluster as a whole."""

    name: str | None = None
    stack: str | None = None  # "corosync", "heartbeat", "openais", ...
    dc: str | None = None
    quorum: bool | None = None
    versions: dict[str, str] = field(default_factory=dict)  # program -> version


@dataclass
class Snapshot:
    """An output of crm_mon, pcs status or crm status, or a CIB."""

    file: str
    format: str  # "crm_mon-text", "crm_mon-xml", "cib"
    time_us: int | None = None  # when it was taken ("Last updated")
    cluster: ClusterFacts = field(default_factory=ClusterFacts)
    nodes: list[NodeState] = field(default_factory=list)
    leftovers: list[NodeState] = field(default_factory=list)  # old entries of active nodes, under another id
    # The nodes as listed by a node that has not joined the cluster; `nodes` then has no states.
    unjoined_nodes: tuple[NodeState, ...] = ()
    resources: list[ResourceState] = field(default_factory=list)
    attributes: dict[str, dict[str, str]] = field(default_factory=dict)  # node -> name -> value
    operations: list[OperationRecord] = field(default_factory=list)  # those that failed, or have a history entry
    degraded_results: tuple[OperationRecord, ...] = ()  # listed among the failed actions, but successes
    fail_counts: list[FailCount] = field(default_factory=list)
    fencings: list[Event] = field(default_factory=list)  # how fencing ended, as far as crm_mon lists it
    pending_fencings: dict[str, Source] = field(default_factory=dict)  # the nodes that are being fenced
    agents: dict[str, str] = field(default_factory=dict)  # resource id -> agent
    parameters: dict[str, dict[str, str]] = field(default_factory=dict)  # resource id -> instance attributes (CIB)
    properties: dict[str, str] = field(default_factory=dict)  # cluster properties (CIB)
    node_ids: dict[str, str] = field(default_factory=dict)  # node -> id
    # By resource and node, for each entry in a CIB's history; None: the resource was only probed.
    last_actions: dict[tuple[str, str], LastAction | None] = field(default_factory=dict)
    last_operation_us: int | None = None  # the time of the latest entry in its history (CIB)
    revision: Revision | None = None  # of a CIB that has its configuration
    tickets: tuple[TicketState, ...] = ()  # CIB
    undecoded: list[Source] = field(default_factory=list)  # lines that the parser did not understand
    unread_resources: list[Source] = field(default_factory=list)  # those of them that may list a resource
    unread_failures: list[Source] = field(default_factory=list)  # those of them that may list a failed action
    is_cut_off: bool = False  # it ends early, so there may be more nodes and resources
    lists_all_resources: bool = False  # an output of crm_mon that is known to have the stopped resources, too
    may_be_cut_off: bool = False  # it lists only active resources, and nothing follows that list
    unlisted_nodes: int = 0  # how many more nodes its summary counts than it lists
    limited_to: str | None = None  # "node" or "resource", if crm_mon was told to show only one
    lacks_resources: bool = False  # an excerpt that lists no resource, and does not say that there is none
    own_change_us: int | None = None  # "Last change", if the cluster itself made it, as it does at its first start
    last_edit: LastEdit | None = None  # "Last change", if somebody else made it
    incomplete_groups: list[str] = field(default_factory=list)  # it says that they have members which it leaves out
    # The resources that it does not list but counts as disabled, each with the line of the count.
    counted_as_disabled: dict[str, Source] = field(default_factory=dict)
    host: str | None = None  # the node that printed it, if a prompt or a caption in a paste names one
    line: int = 1  # at which it begins in a pasted session
    own_lines: range | None = None  # in a pasted session; other statuses have the rest of its file
    is_implied: bool = False  # no status was printed: the command for it found no cluster
    has_earlier_nodes: bool = False  # it lists no nodes, so they are those of the status before it in its session
    unprobed: tuple[str, ...] = ()  # left out of `resources`: a clean-up has just erased their state
    marks: StatusMarks = field(default_factory=StatusMarks)

    @property
    def input_name(self) -> str | None:
        """The name under which the scheduler saved it, such as "pe-input-12"; None for any other file."""
        name = SCHEDULER_INPUT.search(self.file.rpartition("/")[2])
        return name[0] if name and self.format == "cib" else None

    @property
    def lacks_nodes(self) -> bool:
        """Whether it leaves out nodes, and so what runs on them."""
        return self.limited_to == "node" or self.unlisted_nodes > 0

    @property
    def shows_state(self) -> bool:
        """Whether it has the state of any node or resource; a CIB without a status section does not."""
        return any(node.state for node in self.nodes) or any(row.role or row.failed for row in self.resources)


NOT_IN_BUNDLE = "the manifest lists it, but it is not in the bundle"  # why a file was not read
# The reasons, or their first words, for skipping a file when nothing is lost by that.
EMPTY_FILE, NO_CONTENT = "empty", "nothing in it"
WRITTEN_BY_HA_REPORT = "written by ha-report"
OUTSIDE_WINDOW = "outside the time that was asked for"
SAME_FILE_AS, UNPACKED_AS = "the same file as", "an archive: its files follow as"
CONTAINED_IN = "all its lines are in"  # a file of another bundle
NOT_NEEDED = "the report can do without it"
IDLE_INPUT = f"the logs show that the cluster was idle; {NOT_NEEDED}"  # of a scheduler input
HARMLESS_SKIPS = (EMPTY_FILE, NO_CONTENT, WRITTEN_BY_HA_REPORT, OUTSIDE_WINDOW, SAME_FILE_AS, UNPACKED_AS, CONTAINED_IN)


class NoteKind(Enum):
    """What a note on the input is about, where an output treats it differently from the others."""

    ORIGIN = "which program collected a bundle"
    UNOPENED = "files of other programs, and what `status` did not examine"
    SEARCH_LIMIT = "logs that a search for clues has read only in part; the answer tells where that matters"
    EDITED = "files that differ from the manifest, but are whole and show neither the history nor the state"


PARTLY_READ = "not read to its end"  # begins the reason why only part of a file was read


@dataclass
class InputFile:
    """An input file, and how much of it was understood: nothing is dropped silently."""

    path: str  # as the report names it
    node: str | None = None
    format: str | None = None  # "pacemaker-2", "syslog-bsd", "crm_mon-text", ...; None: not understood
    bytes: int = 0
    lines: int = 0
    first_time_us: int | None = None
    last_time_us: int | None = None
    events: int = 0
    undecoded: list[Evidence] = field(default_factory=list)  # looked like a cluster message, but no pattern matches
    undecoded_count: int = 0  # all of them; `undecoded` keeps the first few
    skipped: str | None = None  # why it was not read, or not to its end
    gaps_us: list[tuple[int, int]] = field(default_factory=list)  # long times without a line, from and to
    is_cut_off: bool = False  # the file itself is truncated

    @property
    def is_whole(self) -> bool:
        """Whether the file is complete and was read to its end, so that it can prove that something is absent."""
        return self.skipped is None and not self.is_cut_off

    @property
    def is_partly_read(self) -> bool:
        """Whether damage or a limit ended the reading."""
        return (self.skipped or "").startswith(PARTLY_READ)

    @property
    def is_log(self) -> bool:
        """Say whether the file is a log; a status can have events, too: its failed operations."""
        return self.format is not None and is_log_format(self.format)

    def logs(self, begin_us: int | None, end_us: int | None = None) -> bool:
        """Say whether the file has a cluster log that covers `begin_us`, or any time from then to `end_us`."""
        if self.first_time_us is None or self.last_time_us is None or begin_us is None:
            return False
        has_log = self.is_log or "," in (self.format or "")  # "crm_mon-text, pacemaker-2": a status and a log
        overlaps = self.first_time_us <= (end_us or begin_us) and begin_us <= self.last_time_us
        return has_log and overlaps and self.events + self.undecoded_count > 0

    @property
    def marks_stopped_cluster(self) -> bool:
        """Say whether the file exists only because no cluster ran on its node; collectors name it STOPPED."""
        return self.path.endswith("/STOPPED") or self.format == CLUSTER_STOPPED


@lru_cache(maxsize=1 << 16)
def base_name(resource: str) -> str:
    """Return the name without the instance number: the scheduler writes "p_state:0" where the controller has "p_state"."""
    name, colon, number = resource.rpartition(":")
    return name if colon and number.isdigit() else resource


def has_name(text: str, name: str, *, of_node: bool = False) -> bool:
    """Say whether `text` contains `name` as a whole word: "db" is not in "db_backup".  A node may have a domain."""
    or_dotted_suffix = "" if of_node else r"|\.\w"  # what else must not follow the name
    return name in text and re.search(rf"(?<![\w.-]){re.escape(name)}(?![\w-]{or_dotted_suffix})", text) is not None

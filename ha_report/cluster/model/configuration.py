"""Data classes for files other than logs and snapshots: network, configuration, membership, versions, machines.

Each row has its `source`.  Unknown is None, never a guess.
"""

from dataclasses import dataclass, field
from typing import NamedTuple

from ha_report.cluster.model.core import Source
from ha_report.cluster.model.firewall import PacketFilter
from ha_report.cluster.model.node_system import OutgoingBlock, Setting


class Description(str):
    """The description of a resource in an output.  It often names a customer, so --anonymize replaces all of it."""

    __slots__ = ()


class Interface(NamedTuple):
    """A network interface of a node."""

    name: str
    up: bool | None  # administratively up, with or without a carrier
    mac: str | None  # lower case; None also if it has none, such as lo
    mtu: int | None  # bytes
    source: Source
    carrier: bool | None = None  # the cable carries a signal
    master: str | None = None  # the bond or bridge of which it is a port
    parent: str | None = None  # the interface on which a VLAN or the like is built


class Address(NamedTuple):
    """An address on an interface."""

    interface: str
    address: str
    prefix: int | None  # bits of the network part
    family: int  # 4 or 6
    secondary: bool | None  # not the first address of its network; ifconfig does not show this
    scope: str | None  # "global", "link", "host", "site"
    label: str | None  # IPv4: "eth0:vip"; None where it is the interface's name
    source: Source


class Route(NamedTuple):
    """A row of the routing table."""

    destination: str  # network with its prefix, host, or "default"
    interface: str | None
    gateway: str | None  # None: the network is on the link
    scope: str | None  # "link", "global", "host"
    source_address: str | None  # the preferred source of outgoing packets
    source: Source
    table: str | None = None  # None: the main one, or not known


class Neighbour(NamedTuple):
    """An entry of the ARP or NDP cache."""

    address: str
    interface: str | None
    mac: str | None  # lower case; None: nobody answered
    state: str | None  # "REACHABLE", "STALE", "FAILED", ...; arp -an does not show it
    source: Source


class Reply(NamedTuple):
    """An answer to one ping."""

    sequence: int
    time_ms: float | None  # round trip
    source: Source


class Ping(NamedTuple):
    """A series of pings to one address."""

    target: str  # the address if it is known, else the name
    replies: tuple[Reply, ...]
    lost_sequence: tuple[int, ...]  # pings without an answer
    late: tuple[Reply, ...]  # replies that took far longer than the others
    sent: int | None  # as in ping's summary
    received: int | None  # as in ping's summary
    interval_s: float | None  # between two pings; None: not known
    source: Source
    host: str | None = None  # that sent them, if a prompt names it


class NetworkFacts(NamedTuple):
    """The network data that one file contains."""

    interfaces: tuple[Interface, ...] = ()
    addresses: tuple[Address, ...] = ()
    routes: tuple[Route, ...] = ()
    neighbours: tuple[Neighbour, ...] = ()
    pings: tuple[Ping, ...] = ()
    undecoded: tuple[Source, ...] = ()  # lines that the parser did not understand


@dataclass(frozen=True)
class ConfiguredOperation:
    """An operation as configured for a resource."""

    name: str  # "start", "stop", "monitor", ...
    interval_ms: int | None  # 0: not repeated, or not set; None: it cannot be read
    timeout_ms: int | None  # None: the default applies
    on_fail: str | None  # "restart", "block", "fence", ...; None: the default applies
    role: str | None  # for which it is configured: "Promoted", "Master", ...
    source: Source
    more: dict[str, str] = field(default_factory=dict)  # enabled, start-delay, OCF_CHECK_LEVEL, ...


@dataclass(frozen=True)
class ConfiguredResource:
    """A resource as configured, with the settings of its template."""

    id: str
    agent: str | None  # "ocf:heartbeat:IPaddr2"; None for groups and clones
    kind: str  # "primitive", "group", "clone", "master", "bundle", "template"
    parameters: dict[str, str]  # instance attributes; for a bundle, those of its container and network
    meta: dict[str, str]
    operations: tuple[ConfiguredOperation, ...]
    children: tuple[str, ...]  # ids, in order; empty for a primitive
    source: Source
    parameter_sources: dict[str, Source]
    by_rule: dict[str, tuple[str, ...]] = field(default_factory=dict)  # parameter -> values that a rule chooses from
    description: str | None = None

    def has_agent_of(self, *standards: str) -> bool:
        """Say whether the agent is of one of some standards, such as "ocf" or "stonith"."""
        return self.agent is not None and self.agent.startswith(tuple(f"{standard}:" for standard in standards))


class Constraint(NamedTuple):
    """A location, colocation, order or ticket constraint."""

    id: str | None  # pcs shows ids only with --full
    kind: str  # "location", "colocation", "order", "ticket"
    score: str | None  # "INFINITY", "-INFINITY", "100"; for an order, also its kind: "Mandatory", ...
    text: str  # as configured, on one line
    resources: tuple[str, ...]  # ids, in order
    node: str | None  # of a location constraint; None if its rule names several
    source: Source
    is_score_assumed: bool = False  # crm_mon's text lists any negative score, without its value


KEPT_SECRET = "lrm://"  # noqa: S105 - stands for the value of a parameter that cibsecret keeps outside the CIB
TYPED_COMMANDS = "typed"  # the format of a configuration that has only the resources that a pasted session creates


@dataclass(frozen=True)
class Configuration:
    """The cluster configuration that one file contains."""

    source_format: str  # "crm", "pcs", "cib"; or TYPED_COMMANDS
    resources: tuple[ConfiguredResource, ...] = ()
    constraints: tuple[Constraint, ...] = ()
    properties: dict[str, str] = field(default_factory=dict)
    rsc_defaults: dict[str, str] = field(default_factory=dict)
    op_defaults: dict[str, str] = field(default_factory=dict)
    nodes: dict[str, dict[str, str]] = field(default_factory=dict)  # uname -> attribute -> value
    cluster_name: str | None = None
    property_sources: dict[str, Source] = field(default_factory=dict)
    rsc_default_sources: dict[str, Source] = field(default_factory=dict)
    op_default_sources: dict[str, Source] = field(default_factory=dict)
    undecoded: tuple[Source, ...] = ()  # lines that the parser did not understand
    is_cut_off: bool = False  # the file is truncated

    @property
    def is_whole(self) -> bool:
        """Whether this is the complete configuration: only then does a missing entry prove anything."""
        is_output_of_pcs_property = self.source_format == "pcs" and not (self.resources or self.cluster_name)
        has_all_sections = self.source_format == "cib" or (bool(self.properties) and not is_output_of_pcs_property)
        return has_all_sections and not self.is_cut_off


class Member(NamedTuple):
    """A node as the membership layer names it."""

    name: str | None
    id: int | None  # Heartbeat has none
    addresses: tuple[str, ...]  # of its rings or links, in their order
    votes: int | None
    source: Source


class Link(NamedTuple):
    """A path that the membership layer uses: a ring, a link, an interface of Heartbeat."""

    name: str  # number of the ring or link, or Heartbeat's interface
    peer: str | None  # the other end, by name or node id; None: the state applies to the whole path
    address: str | None  # local address, bound network, multicast group, or peer of ucast
    # "connected", "disconnected", "localhost", "up", "dead", "FAULTY", ... as in the file; None: not known
    state: str | None
    source: Source


class MembersSeen(NamedTuple):
    """The members that a node sees, itself among them, as corosync or Pacemaker printed them there."""

    host: str | None  # as the shell's prompt names it; None without a prompt
    members: tuple[str, ...]  # node ids, or the names that Pacemaker has
    source: Source  # the first line that has a member
    local_name: str | None = None  # of the node itself, or its address
    quorate: bool | None = None


@dataclass(frozen=True)
class StackFacts:
    """The corosync or Heartbeat data in one file; `sources` has the line of each known field."""

    source: Source  # the first line with such data
    stack: str | None = None  # "corosync", "heartbeat"
    cluster_name: str | None = None
    transport: str | None = None  # "knet", "udpu", "udp"; Heartbeat: "bcast", "ucast", ... several with blanks
    nodes: tuple[Member, ...] = ()
    lost_nodes: tuple[Member, ...] = ()  # former members that Pacemaker still lists
    links: tuple[Link, ...] = ()
    local_id: int | None = None  # node id of the node that was asked
    token_ms: int | None = None  # None: corosync's default applies
    deadtime_s: float | None = None  # Heartbeat
    quorate: bool | None = None
    expected_votes: int | None = None
    total_votes: int | None = None
    device_votes: int | None = None  # of the quorum device at present; None: there is none, or it is not known
    device_connected: bool | None = None  # corosync-qdevice has a connection to its server
    two_node: bool | None = None
    wait_for_all: bool | None = None
    logfile: str | None = None
    shared_settings: dict[str, str] = field(default_factory=dict)  # of corosync.conf; must be equal on all nodes
    settings: tuple[Setting, ...] = ()  # all of corosync.conf, by their keys in corosync-cmapctl: "totem.token"
    loaded: tuple[Setting, ...] = ()  # the runtime values, from corosync-cmapctl
    members_seen: tuple[MembersSeen, ...] = ()  # a text can have the outputs of several nodes
    sources: dict[str, Source] = field(default_factory=dict)
    undecoded: tuple[Source, ...] = ()


class Version(NamedTuple):
    """A version as in the file: "2.1.5", "1:4.12.0-2", "1.1.23-1.el7"."""

    version: str
    source: Source


@dataclass(frozen=True)
class VersionFacts:
    """The software versions that one file lists."""

    packages: dict[str, Version] = field(default_factory=dict)  # "pacemaker", "cluster-glue", ... in lower case
    distribution: Version | None = None  # "Debian GNU/Linux 12 (bookworm)"
    kernel: Version | None = None  # "4.12.14-110-default"
    programs: dict[str, Version] = field(default_factory=dict)  # as they report themselves, besides a list of packages


class ListeningPort(NamedTuple):
    """A port on which a process waits for connections."""

    port: int
    protocol: str  # "tcp" or "udp"
    address: str  # "0.0.0.0", "[::]", "*": on all addresses
    process: str | None
    pid: int | None
    source: Source


class OpenFile(NamedTuple):
    """A file or directory that a process uses, so that its file system cannot be unmounted."""

    path: str  # as the output names it; for a whole file system, its mount point or device
    process: str
    pid: int | None
    host: str | None  # as the shell's prompt names it; None without a prompt
    source: Source


class RunningProcess(NamedTuple):
    """A process that ran when a list of processes was printed."""

    name: str  # of its program, without path: "httpd"
    pid: int | None
    host: str | None  # as the shell's prompt names it; None without a prompt
    source: Source
    is_stopped: bool | None = None  # by a signal or a debugger; None: the list has no states
    parent_pid: int | None = None


class BlockingRule(NamedTuple):
    """A rule of a firewall that drops or rejects packets by their UDP port or their address."""

    ports: range | None  # None: all
    address: str | None  # of the sender or receiver; None: all
    source: Source


class ClosedFirewall(NamedTuple):
    """A firewall that drops or rejects the incoming packets that no rule accepts."""

    open_udp_ports: tuple[range, ...]  # the ports that some rule may accept
    source: Source
    is_firewalld: bool


class FileSystem(NamedTuple):
    """How full a mounted file system is."""

    mount: str
    used_percent: int
    of_inodes: bool  # the percentage counts inodes, not blocks
    source: Source
    is_exhausted: bool = False  # df rounds up, so a large one can have gigabytes left at 100 %


class CollectedNode(NamedTuple):
    """The result of collecting from a node."""

    name: str
    clock_offset_s: float | None  # the node's clock minus the collecting machine's
    unanswered: tuple[str, ...]  # items whose command reached its time limit
    source: Source


class SbdSlot(NamedTuple):
    """A node's slot on an sbd disk, with the last message to it."""

    node: str
    message: str  # "clear", "reset", "off", ...
    sender: str | None
    source: Source
    disk: str | None = None  # None: the output does not name it


class SbdHeader(NamedTuple):
    """The timeouts in the header of an sbd disk."""

    disk: str | None  # None: the output does not name it
    watchdog_s: int
    msgwait_s: int
    sources: tuple[Source, Source]  # of the two timeouts


class SbdSetting(NamedTuple):
    """A variable in /etc/sysconfig/sbd or /etc/default/sbd."""

    name: str  # "SBD_STARTMODE"
    value: str  # without quotes
    source: Source


class DrbdConnection(NamedTuple):
    """How a node's DRBD device is connected to its peer."""

    device: str  # the resource, or "drbd0" in /proc/drbd, which does not name it
    state: str  # "Connected", "WFConnection", "Connecting", "StandAlone", ...
    role: str | None  # "Primary", "Secondary"
    disk: str | None  # of this node: "UpToDate", "Outdated", "Inconsistent", ...
    source: Source
    host: str | None = None  # in the shell's prompt
    peer: str | None = None  # only DRBD 9 names it
    peer_disk: str | None = None  # like `disk`, that of the worst volume; None for a node that is diskless by design
    synced_percent: int | None = None  # while one of them is being synchronized
    has_quorum: bool = True
    disk_source: Source | None = None
    peer_disk_source: Source | None = None
    suspended: str | None = None  # why all I/O is frozen: "fencing", "quorum", "no-data", "user"; "yes" in /proc/drbd
    replication: str | None = None  # of the first volume that is not "Established"; /proc/drbd has it in `state`
    status_source: Source | None = None  # the line of the resource, which the rows of all its peers share
    paused_by: str | None = None  # what holds up the synchronization: "user", "peer", "dependency"
    out_of_sync_kib: int = 0
    is_peer_client: bool = False  # peer-client:yes, so the peer is diskless by design
    caption: str | None = None  # the name in a line above it, such as "On node01:"; it may be no node's
    peer_role: str | None = None  # like `role`


class DrbdResource(NamedTuple):
    """A resource in drbd.conf, or the section that all resources have in common."""

    name: str | None  # None: common
    options: tuple[Setting, ...]  # those on replication and fencing
    source: Source


class EndedUnit(NamedTuple):
    """A service of systemd that does not run, as its main process ended with an error or by a signal."""

    unit: str  # "pacemaker.service"
    code: str  # "exited", "killed", "dumped"
    status: str  # "100", "1/FAILURE"; for a signal, its name: "KILL"
    source: Source


class UnansweredStatus(NamedTuple):
    """A status command that found no cluster on its node."""

    host: str | None
    source: Source


class ClusterUnit(NamedTuple):
    """What `systemctl status` shows of corosync or Pacemaker."""

    host: str | None
    name: str  # "pacemaker"
    at_boot: str  # "enabled", "disabled", ...
    state: str  # "active", "inactive", "failed", ...
    source: Source


class Reset(NamedTuple):
    """A boot that the command `last` shows without a shutdown before it."""

    host: str | None
    booted_us: int
    source: Source


class MachineFacts(NamedTuple):
    """One file's data on ports, processes, firewalls, file systems, sbd disks, DRBD, services and collected nodes."""

    ports: tuple[ListeningPort, ...] = ()
    open_files: tuple[OpenFile, ...] = ()
    processes: tuple[RunningProcess, ...] = ()
    blocking_rules: tuple[BlockingRule, ...] = ()
    file_systems: tuple[FileSystem, ...] = ()
    sbd_slots: tuple[SbdSlot, ...] = ()
    sbd_settings: tuple[SbdSetting, ...] = ()
    drbd_connections: tuple[DrbdConnection, ...] = ()
    ended_units: tuple[EndedUnit, ...] = ()
    nodes: tuple[CollectedNode, ...] = ()
    sbd_headers: tuple[SbdHeader, ...] = ()
    watchdogs: tuple[Setting, ...] = ()  # each device with the name of its driver
    drbd_resources: tuple[DrbdResource, ...] = ()
    firewall_rules: tuple[Setting, ...] = ()  # each rule's text with "accept", "block" or "policy" (default deny)
    outgoing_blocks: tuple[OutgoingBlock, ...] = ()
    closed_firewalls: tuple[ClosedFirewall, ...] = ()
    undecoded: tuple[Source, ...] = ()
    packet_filters: tuple[PacketFilter, ...] = ()
    without_systemd: tuple[Source, ...] = ()  # where systemctl says that another init runs the machine
    unanswered_statuses: tuple[UnansweredStatus, ...] = ()
    cluster_units: tuple[ClusterUnit, ...] = ()
    resets: tuple[Reset, ...] = ()
    log_cuts: tuple[tuple[int | None, int | None], ...] = ()  # from and to when `share` kept the logs beside this file

"""Data classes of what a service needs on its node: paths, accounts, names, packages, units, settings and agents.

Each row has its `source`.  A missing row proves nothing: what was looked for and not found has a row that says so.
"""

from typing import NamedTuple

from ha_report.cluster.model.core import Source


class PathStatus(NamedTuple):
    """A path as it was when the bundle was collected.  Of a symbolic link, this is the status of its target."""

    path: str
    exists: bool
    source: Source
    kind: str | None = None  # "file", "directory", "block device", "socket", "other"
    owner: str | None = None  # the account's name, or its number if it has none
    group: str | None = None
    mode: int | None = None  # permission bits: 0o644
    size: int | None = None  # bytes
    modified_us: int | None = None  # mtime
    changed_us: int | None = None  # ctime
    checksum: str | None = None  # comparable only within one bundle
    content: str | None = None  # by its first bytes: "text", "utf-16", "pem", "sqlite", "gzip" or "binary"


class Account(NamedTuple):
    """A user account that a resource runs under."""

    name: str
    exists: bool
    source: Source
    uid: int | None = None
    groups: tuple[str, ...] = ()
    gid: int | None = None
    may_be_remote: bool = False  # its node also looks accounts up in a directory service


class HostEntry(NamedTuple):
    """A line of /etc/hosts."""

    address: str
    names: tuple[str, ...]
    source: Source


class Mount(NamedTuple):
    """A line of /etc/fstab or of /proc/mounts."""

    device: str
    directory: str
    type: str
    options: tuple[str, ...]
    source: Source


class Setting(NamedTuple):
    """A name with its value, such as a sysctl or a setting of lvm.conf."""

    name: str  # "net.ipv4.ip_nonlocal_bind", "global/system_id_source"
    value: str
    source: Source


class SapFile(NamedTuple):
    """The settings that the checks of SAP read in one file."""

    path: str
    settings: tuple[Setting, ...]
    source: Source


class UnitFile(NamedTuple):
    """A unit of systemd, and whether it starts at boot."""

    name: str  # "nginx.service"
    state: str  # "enabled", "disabled", "masked", "static", ...
    source: Source


class UnitSetting(NamedTuple):
    """An assignment in the file of a unit or in a drop-in."""

    name: str  # "ProtectSystem"
    value: str
    source: Source
    path: str | None = None  # of the file on its node; None: only `systemctl show` has the value

    @property
    def text(self) -> str:
        """The assignment as a unit file has it."""
        return f"{self.name}={self.value}"


class PackageChange(NamedTuple):
    """An entry in the log of the package manager."""

    time_us: int | None
    action: str  # "installed", "upgraded", "downgraded", "removed"
    package: str
    old_version: str | None
    new_version: str | None
    source: Source
    user: str | None = None  # who asked for it; only apt logs that


class SudoCommand(NamedTuple):
    """A command that somebody ran through sudo."""

    time_us: int | None
    user: str
    command: str  # "/usr/bin/systemctl stop nginx"; mostly only paths are kept: "/usr/bin/sed ... /etc/hosts"
    source: Source
    has_terminal: bool = False  # a command that is passed to ssh has none, although a person typed it
    account: str | None = None  # as which it ran


class Denial(NamedTuple):
    """An access that SELinux or AppArmor denied, from the log of auditd."""

    time_us: int
    text: str  # the whole record
    source: Source


class ConfigLine(NamedTuple):
    """A line of a service's configuration, without its comment and with single spaces."""

    path: str
    number: int  # 0 in a copy from which the collector dropped comments and empty lines
    text: str
    source: Source
    rank: int = 0  # the line's position in a copy without comments and empty lines


class ConfigFile(NamedTuple):
    """A configuration file of a service."""

    path: str
    lines: tuple[ConfigLine, ...]
    is_whole: bool
    source: Source
    is_protected: bool = False  # its text was not collected, as not every account may read it


class FolderEntries(NamedTuple):
    """How many entries below a service's data folder have one mode and owner."""

    folder: str
    number: int
    mode: str  # "-rw-------"
    owner: str  # the account's name, or its number if it has none
    source: Source


class ListedBoot(NamedTuple):
    """A boot in the list of the journal or of wtmp."""

    first_us: int
    last_us: int | None  # of its last entry in the journal
    source: Source


class Panic(NamedTuple):
    """A panic of the kernel, as kdump or pstore saved it."""

    saved_us: int | None
    reason: str
    module: str | None  # in which the fault happened
    sources: tuple[Source, ...]


class AgentParameter(NamedTuple):
    """A parameter as the meta-data of its agent describes it."""

    name: str
    required: bool
    unique: bool
    default: str | None


class AgentAction(NamedTuple):
    """An action as the meta-data of its agent advises it."""

    name: str
    timeout_ms: int | None
    interval_ms: int | None
    role: str | None


class Agent(NamedTuple):
    """An agent that the configuration uses, as it is on one node."""

    name: str  # "ocf:heartbeat:IPaddr2"
    installed: bool
    source: Source
    parameters: tuple[AgentParameter, ...] | None = None  # None: the agent gave no meta-data
    actions: tuple[AgentAction, ...] = ()


class Need(NamedTuple):
    """A row of needs.txt: a resource's requirement, or the result of testing one.  `need_records` names its words."""

    kind: str
    resource: str  # "-": a test result, which applies to the whole node
    thing: str
    source: Source


class Listener(NamedTuple):
    """A row of listeners.txt: a listening socket, and what ties its process to a resource."""

    protocol: str  # "tcp" or "udp"
    address: str  # "0.0.0.0", "::" or "*": on all addresses
    port: int
    source: Source
    pid: int | None = None  # None also for a socket of the kernel
    program: str | None = None
    unit: str | None = None
    resource: str | None = None


class SystemFacts(NamedTuple):
    """The system data in one file, or in all files of a node."""

    paths: tuple[PathStatus, ...] = ()
    accounts: tuple[Account, ...] = ()
    hosts: tuple[HostEntry, ...] = ()  # all lines of the file
    fstab: tuple[Mount, ...] = ()
    mounts: tuple[Mount, ...] = ()
    sysctls: tuple[Setting, ...] = ()
    lvm_settings: tuple[Setting, ...] = ()
    unit_files: tuple[UnitFile, ...] = ()
    packages: tuple[Setting, ...] = ()  # all that are installed, with their versions
    package_changes: tuple[PackageChange, ...] = ()
    sudo_commands: tuple[SudoCommand, ...] = ()
    agents: tuple[Agent, ...] = ()
    config_files: tuple[ConfigFile, ...] = ()
    folder_entries: tuple[FolderEntries, ...] = ()
    unit_settings: tuple[Setting, ...] = ()  # "nginx.service Restart"
    unit_properties: tuple[Setting, ...] = ()  # named like `unit_settings`; includes the state, omits empty values
    unit_lines: tuple[UnitSetting, ...] = ()
    security_modes: tuple[Setting, ...] = ()  # "SELinux", "AppArmor", "AppArmor /usr/sbin/named"
    denials: tuple[Denial, ...] = ()
    needs: tuple[Need, ...] = ()
    boots: tuple[ListedBoot, ...] = ()
    panics: tuple[Panic, ...] = ()
    sap_files: tuple[SapFile, ...] = ()
    undecoded: tuple[Source, ...] = ()
    listeners: tuple[Listener, ...] = ()  # none unless the list is complete


class OutgoingBlock(NamedTuple):
    """A firewall rule against packets that a node sends; a condition that it lacks is None."""

    text: str
    protocol: str | None  # "icmp" or "tcp"
    ports: tuple[range, ...] | None
    destination: str | None  # an address, or a network with its prefix length
    source: Source

"""The state of the services at the end of the files, as plain data."""

from typing import Literal, NamedTuple

from ha_report.cluster.model.state_causes import PeriodCause

# "unsure": the files do not settle whether it runs.  "not monitored": the cluster is in maintenance mode, and its status
# shows what ran before.
OutageKind = Literal["down", "runs twice", "not promoted", "not monitored", "unsure"]


class Outage(NamedTuple):
    """A service that is down, or otherwise not running properly, at the end of the files."""

    name: str  # of a resource, or of the group whose members all have the same trouble
    trouble: OutageKind
    since_us: int | None = None
    failed_us: int | None = None  # its first failure, where the files do not show that it ran before
    cause: PeriodCause | None = None
    group: str | None = None  # the group that contains the resource, and so is out of service, too


class Recovery(NamedTuple):
    """A service that ran nowhere for some time and runs again."""

    name: str
    longest_us: int
    is_requested: bool = False  # all its stops were requested: by a standby, a move or a shutdown


class FailingDaemon(NamedTuple):
    """A cluster daemon that keeps reporting an error until the files end."""

    program: str
    node: str


class AilingInstance(NamedTuple):
    """An instance whose monitor passes, although the node's files show a fault."""

    resource: str
    node: str
    stops_clients: bool  # False: it may still serve them


class NodeOutage(NamedTuple):
    """A node that is not an active member at the end of the files."""

    name: str
    is_confirmed_down: bool  # False: it may still run
    since_us: int | None
    is_merely_offline: bool = False  # it may still run, but nothing shows that the other nodes lost it
    is_unseen: bool = False  # only nodes that are cut off or started alone miss it, so it may be with the others

    @property
    def is_lost(self) -> bool:
        """Whether a status or a log shows that the other nodes lost this node, which may still be running."""
        return not (self.is_confirmed_down or self.is_merely_offline or self.is_unseen)


class Members(NamedTuple):
    """The nodes of the cluster at the end of the files."""

    total: int
    online: int  # known to be up
    down: tuple[NodeOutage, ...] = ()
    standby: tuple[str, ...] = ()  # nodes that are up, but in standby or maintenance mode
    sides: tuple[tuple[str, ...], ...] = ()  # parts of the cluster that are up, but do not see each other
    is_total_known: bool = True  # False: there may be more nodes than the logs name
    starting: tuple[str, ...] = ()  # nodes whose cluster has just started, and has not joined the others

    @property
    def is_split(self) -> bool:
        """Whether parts of the cluster are up, but do not see each other."""
        return bool(self.sides)


class Degraded(NamedTuple):
    """A clone that has fewer running instances than intended."""

    name: str
    running: int
    wanted: int


class Flapping(NamedTuple):
    """A resource that fails in the same way soon after each start, up to the end of the files."""

    name: str
    failures: int
    every_us: int  # on average
    since_us: int


class InDoubt(NamedTuple):
    """A service whose last failure is at most one check old."""

    name: str
    node: str  # where it failed
    failed_us: int


class ServiceState(NamedTuple):
    """The state of the cluster's services at the end of the files."""

    time_us: int | None
    has_status: bool  # a status or a CIB shows it; otherwise it follows from logs
    members: Members
    resources: int  # a clone counts as one
    resources_running: int
    outages: tuple[Outage, ...]  # the most severe first
    disabled: tuple[str, ...]  # resources that target-role keeps stopped
    recoveries: tuple[Recovery, ...] = ()  # the longest first
    hidden: int = 0  # resource instances that do not run, are not disabled, and are not named by the status
    hidden_may_run: bool = False  # the status may only be cut short before them
    fence_devices_down: tuple[str, ...] = ()
    resources_unknown: int = 0  # the number of resources whose state the files do not show
    degraded: tuple[Degraded, ...] = ()
    flapping: tuple[Flapping, ...] = ()
    is_cut_off: bool = False  # no status is whole, so more may be down
    in_maintenance: tuple[str, ...] = ()  # the nodes in maintenance mode
    stopped_as_configured: tuple[str, ...] = ()  # by a schedule, or for a ticket that another site holds
    is_fencing_down: bool = False  # each fence device has failed and is down
    confirmed_us: int | None = None  # the time of the newest status or a later change; None if no status has a time
    drbd_blocked: tuple[str, ...] = ()  # the DRBD resources whose Primary cannot write
    drbd_degraded: tuple[str, ...] = ()  # the others that are not healthy
    out_of_sync: tuple[str, ...] = ()  # the resources with a running replica that does not follow
    in_doubt: tuple[InDoubt, ...] = ()  # services that run, but whose last failure is at most one check old
    failing_daemons: tuple[FailingDaemon, ...] = ()  # the summary adds them from the findings
    ailing: tuple[AilingInstance, ...] = ()

    @property
    def has_trouble(self) -> bool:
        """Whether any service or node is in trouble."""
        return bool(
            self.outages
            or self.members.down
            or self.members.is_split
            or self.members.starting
            or self.degraded
            or self.flapping
            or self.drbd_blocked
            or self.ailing
        )

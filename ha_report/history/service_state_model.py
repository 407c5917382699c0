"""The state of the services at the end of the files, as plain data."""

from typing import Literal, NamedTuple

from ha_report.history.degraded_and_flapping import Degraded, Flapping
from ha_report.history.model import Members, PeriodCause
from ha_report.history.recent_failures import InDoubt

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

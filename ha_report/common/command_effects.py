"""What a command in a pasted session does."""

from enum import Enum


class Effect(Enum):
    """The kind of a typed command: how a story tells it, and which outputs it outdates.  Its actions say what it sets."""

    STOP = "stop"  # the cluster's software on a node
    START = "start"
    STANDBY = "standby"
    UNSTANDBY = "unstandby"
    MOVE = "move"  # or restarts a resource, or lifts a ban
    BAN = "ban"
    DISABLE = "disable"
    ENABLE = "enable"
    CLEAN_UP = "clean-up"
    MAINTAIN = "maintain"  # takes resources out of the cluster's hands, or gives them back
    CONFIGURE = "configure"
    UNKNOWN = "unknown"  # it may change the cluster, and is not understood
    KILL = "kill"  # ends a process or a service without the cluster
    NETWORK = "network"  # changes an address, a link or a firewall
    REBOOT = "reboot"  # or powers off, in an orderly way
    CRASH = "crash"  # of the machine, or of the cluster's software on it
    FENCE = "fence"

    NODE_WORK = "node work"  # on a file, a mount or a service; it is told, but what it does to the cluster is not known

    STATUS = "status"
    CONFIGURATION = "configuration"  # of the cluster, or a part of it
    FENCING_HISTORY = "fencing history"
    NETWORK_LISTING = "network listing"  # all addresses or routes
    NETWORK_EXCERPT = "network excerpt"  # what a filter or an argument leaves out would seem to be missing
    NODE_STATE = "node state"  # of the daemons, or of an application's roles
    LINK_STATE = "link state"  # corosync's links and members
    REPLICA_STATE = "replica state"  # DRBD's roles and connections

    @property
    def is_change(self) -> bool:
        """Whether it ends what the outputs before it show."""
        return not self.is_output and self is not Effect.NODE_WORK

    @property
    def is_output(self) -> bool:
        """Whether it only shows something."""
        return self in (Effect.STATUS, Effect.CONFIGURATION, Effect.FENCING_HISTORY, *NODE_OUTPUTS, *NETWORK_OUTPUTS)


NETWORK_OUTPUTS = (Effect.NETWORK_LISTING, Effect.NETWORK_EXCERPT)
NODE_OUTPUTS = (Effect.NODE_STATE, Effect.LINK_STATE, Effect.REPLICA_STATE)
SHUTDOWNS = (Effect.STOP, Effect.REBOOT)  # a node then leaves the cluster in an orderly way
TAKE_NODE_DOWN = (*SHUTDOWNS, Effect.CRASH, Effect.FENCE)
# A service may be down after these, unless the row of the command says otherwise.  A start may be a restart.
INTERRUPTIONS = (
    *TAKE_NODE_DOWN,
    Effect.START,
    Effect.STANDBY,
    Effect.MOVE,
    Effect.BAN,
    Effect.DISABLE,
    Effect.KILL,
    Effect.NETWORK,
    Effect.UNKNOWN,
)

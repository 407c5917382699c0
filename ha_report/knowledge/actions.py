"""What a suggested or typed command does and where it runs, as data.  The planner reads these, and never a command's text."""

from enum import Enum
from typing import Literal, NamedTuple

# The worst that a command can cause, with what the cluster does in response: it reads; reads, but has side effects;
# changes a setting, a file or the list of failures; interrupts a service; can destroy data; powers a node off.
Effect = Literal["reads", "side effects", "changes", "interrupts", "destroys", "powers off"]
Tool = Literal["pacemaker", "crm", "pcs", "fence agent", "systemd", "system"]

SHELLS = ("crm", "pcs")
CLUSTER_TOOLS = ("pacemaker", *SHELLS)  # they act on the whole cluster from any of its nodes
MILD_EFFECTS = ("reads", "side effects", "changes")


class Place(Enum):
    """A machine that is described instead of named."""

    ANY_NODE = "any node"
    EACH_NODE = "each node"
    ANOTHER_NODE = "another node"  # than the one with the trouble
    QUORUM_SERVER = "quorum server"
    HOST_AND_GUESTS = "host and guests"
    UNKNOWN = "unknown"  # the files do not name it, so the sentence says how to choose it


class Means(Enum):
    """What it takes for a copy of replicated data to follow its primary again, the least first."""

    FOLLOW = "follow"  # it runs, and reconnects once the cause is repaired
    START = "start"
    LATE_START = "late-start"  # only after the primary, as its agent would promote older data
    DISCARD = "discard"  # only the changes that no other copy has are given up
    COPY = "copy"

    @property
    def replaces_data(self) -> bool:
        """Whether the node's own data is given up."""
        return self in (Means.DISCARD, Means.COPY)


class Verb(Enum):
    """The kind of an action.  The comments list the fields of `Action` that it uses."""

    READ = "read"
    SHOW_STATUS = "show status"  # nothing that `ha-report status` would not show
    SEARCH_LOG = "search log"  # resource: the cluster's own log
    CHANGE_MACHINE = "change machine"  # name: the file, package or unit, if there is one; value: "restart" for that
    CHANGE_CLUSTER = "change cluster"  # in a way that no other verb describes
    SITE_COMMAND = "site command"  # from a site's file, and it does more than read: it may do anything

    UNKNOWN = "unknown"  # it was typed, and may have changed any setting; with a resource, only that one's failures
    # What a typed command does on the side.
    END_STANDBY = "end standby"  # node, value: of the lifetime "reboot" or "forever"; by crmsh from 4.4 on
    REPLACE_LOCATION = "replace location"  # resource, node: pcs deletes the constraints that it had for these two
    # resource: None for all; name: what is being set.  crmsh --force deletes the is-managed and maintenance that conflict with it
    DROP_CONFLICTS = "drop conflicts"

    # resource, node, name: of an operation; None stands for all.  value: "alone", without the rest of its group.
    # interval: of that operation; None stands for 0, not for all
    CLEAR_FAILURES = "clear failures"
    REPROBE = "reprobe"  # likewise, but always for all operations
    DELETE_RESOURCE = "delete resource"  # resource
    RESTART = "restart"  # resource, node
    SET_PARAMETER = "set parameter"  # resource, name, value; without a value it is deleted
    SET_META = "set meta attribute"  # resource, name, value; likewise
    SET_META_OF_MEMBERS = "set meta attribute of members"  # likewise, for those members that have it themselves
    SET_UTILIZATION = "set utilization"  # resource or node, name, value
    EDIT_OPERATION = "edit operation"  # resource, name

    BAN = "ban"  # resource, node: None for the one on which it runs; name: "Promoted" for that role; value: a lifetime
    PREFER = "prefer"  # likewise: the constraint that a move to a node leaves
    CLEAR_BANS = "clear bans"  # resource, node; value: "expired" for only those
    ADD_BAN_CONSTRAINT = "add ban constraint"  # resource, node, name: of a constraint that CLEAR_BANS leaves alone
    REMOVE_CONSTRAINT = "remove constraint"  # name
    SET_CONSTRAINT_NODE = "set constraint node"  # name: of a location constraint; node
    ADD_ORDER = "add order"  # resource starts after name; value: "start" or "promote"
    ADD_COLOCATION = "add colocation"  # resource runs with name; value: "Promoted" for that role
    MOVE_IN_GROUP = "move in group"  # resource comes before name
    JOIN_GROUP = "join group"  # resource; name: the group; value: the member that it follows, or None to be the first
    LEAVE_GROUP = "leave group"  # resource: None for all members; name: the group
    RESTORE_RESOURCE = "restore resource"  # name; value: its XML
    RESTORE_CONSTRAINT = "restore constraint"  # likewise

    SET_PROPERTY = "set property"  # name, value
    SET_RESOURCE_DEFAULT = "set resource default"  # name, value; without a value it is deleted
    SET_OPERATION_DEFAULT = "set operation default"  # likewise
    SET_NODE_ATTRIBUTE = "set node attribute"  # node, name, value: a permanent one; without a value it is deleted
    SET_TRANSIENT_ATTRIBUTE = "set transient attribute"  # node, name, value: until the node's cluster stops
    DELETE_TRANSIENT_ATTRIBUTE = "delete transient attribute"  # node, name
    GRANT_TICKET = "grant ticket"  # name
    ACTIVATE_TICKET = "activate ticket"  # name

    START_NODE = "start node"  # node: the cluster's software on it
    STOP_NODE = "stop node"  # node
    FENCE = "fence"  # node
    CONFIRM_OFF = "confirm off"  # node


_READING_VERBS = (Verb.READ, Verb.SHOW_STATUS, Verb.SEARCH_LOG)
_RESUMING_VERBS = (Verb.CLEAR_FAILURES, Verb.REPROBE, Verb.CLEAR_BANS, Verb.START_NODE)
_RESUMING_SETTINGS = (
    (Verb.SET_META, "target-role", None),
    (Verb.SET_META, "target-role", "Started"),
    (Verb.SET_META, "is-managed", "true"),
    (Verb.SET_META, "maintenance", "false"),
    (Verb.SET_NODE_ATTRIBUTE, "standby", None),
    (Verb.SET_NODE_ATTRIBUTE, "maintenance", None),
    (Verb.DELETE_TRANSIENT_ATTRIBUTE, "standby", None),
    (Verb.DELETE_TRANSIENT_ATTRIBUTE, "maintenance", None),
    (Verb.SET_PROPERTY, "maintenance-mode", "false"),
    (Verb.SET_PROPERTY, "stop-all-resources", "false"),
)
_RELEASING_VERBS = (
    Verb.ACTIVATE_TICKET,
    Verb.DELETE_TRANSIENT_ATTRIBUTE,
    Verb.FENCE,
    Verb.GRANT_TICKET,
    Verb.JOIN_GROUP,
    Verb.LEAVE_GROUP,
    Verb.REMOVE_CONSTRAINT,
    Verb.RESTART,
    Verb.RESTORE_CONSTRAINT,
    Verb.RESTORE_RESOURCE,
    Verb.SET_CONSTRAINT_NODE,
    Verb.SET_RESOURCE_DEFAULT,
    Verb.SET_UTILIZATION,
    Verb.SITE_COMMAND,
)
_SETTING_VERBS = (Verb.SET_META, Verb.SET_PARAMETER)  # such as failure-timeout, or AUTOMATED_REGISTER
_RELEASING_PROPERTIES = ("start-failure-is-fatal", "symmetric-cluster")


class Action(NamedTuple):
    """What a command does, whichever tool it is spelt for."""

    verb: Verb
    resource: str | None = None
    node: str | None = None
    name: str | None = None
    value: str | None = None
    interval: str | None = None  # as typed, such as "10s"

    @property
    def only_reads(self) -> bool:
        """Whether it is meant only to show something."""
        return self.verb in _READING_VERBS

    @property
    def is_side_effect(self) -> bool:
        """Whether a tool does it beside what it was asked for."""
        return self.verb in (Verb.END_STANDBY, Verb.REPLACE_LOCATION, Verb.DROP_CONFLICTS)

    @property
    def resumes(self) -> bool:
        """Whether it lets the cluster run a resource again, and repairs nothing."""
        return self.verb in _RESUMING_VERBS or (self.verb, self.name, self.value) in _RESUMING_SETTINGS

    @property
    def releases(self) -> bool:
        """Whether it can end with the cluster starting an instance that it has held back."""
        sets_option = self.verb in _SETTING_VERBS or self.name in _RELEASING_PROPERTIES
        meets_rule = self.verb is Verb.SET_NODE_ATTRIBUTE and self.name not in ("standby", "maintenance")
        return self.resumes or meets_rule or self.verb in _RELEASING_VERBS or (sets_option and not self.stops)

    @property
    def disables(self) -> bool:
        """Whether the action tells the cluster to keep a resource stopped."""
        return (self.verb, self.name, self.value) == (Verb.SET_META, "target-role", "Stopped")

    @property
    def stops(self) -> bool:
        """Whether its purpose is to stop or restart a resource, a unit or a node."""
        restarts_unit = (self.verb, self.value) == (Verb.CHANGE_MACHINE, "restart")
        return self.disables or restarts_unit or self.verb in (Verb.STOP_NODE, Verb.RESTART)

    @property
    def settles_fencing(self) -> bool:
        """Whether it fences a node, or declares it to be off, so that the cluster can recover its resources."""
        return self.verb in (Verb.FENCE, Verb.CONFIRM_OFF)


READ = Action(Verb.READ)

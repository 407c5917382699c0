"""The keys of settings, the records that each source gives, and the settings and periods that the fold derives.

A *setting* is something that is on or off, such as the standby of node01. A *record* is what one log line, status,
configuration or command reports of it. The *fold* applies the records in order, and the latest wins.
"""

from enum import Enum
from typing import NamedTuple

from ha_report.cluster.model.configuration import Constraint
from ha_report.cluster.model.core import FailedOperation, Source, base_name
from ha_report.cluster.model.state_causes import BanCause
from ha_report.cluster.model.transcript import TypedCommand
from ha_report.common.time_bounds import UNKNOWN_TIME, Bounds


class Kind(Enum):
    """What a setting is about.  The comments list the fields of `SettingKey` that each kind uses."""

    STANDBY = "standby"  # node: on request; the standby of on-fail lasts as long as its FAILURE
    MAINTENANCE = "maintenance"  # node; empty for the whole cluster
    DISABLED = "disabled"  # resource: a primitive
    DEMOTED = "demoted"  # resource: a primitive that target-role keeps from being promoted
    UNMANAGED = "unmanaged"  # resource: a primitive, by its own or its parents' meta attributes
    UNMANAGED_BY_DEFAULT = "unmanaged by default"  # none: the property is-managed-default of Pacemaker 1 is false
    BAN = "ban"  # resource, node, name: of the constraint; node and name are empty if they are not known
    PREFERENCE = "preference"  # likewise, for the constraint that a move to a node leaves
    FAILURE = "failure"  # resource, node, name: of the operation, or empty for a fail count
    # These are folded in the same way, but only for their facts.
    FAILURE_BAN = "failure ban"  # resource, node
    NO_QUORUM = "no quorum"  # node
    TICKET = "ticket"  # name


class SettingKey(NamedTuple):
    """Names a setting.  A key with None in a field is a pattern for all keys that agree in the other fields."""

    kind: Kind
    resource: str | None = ""
    node: str | None = ""
    name: str | None = ""

    @property
    def is_pattern(self) -> bool:
        """Whether the key stands for several."""
        return None in self

    def covers(self, key: SettingKey) -> bool:
        """Say whether `key` is this one, or fits this pattern."""
        return all(own in (None, other) for own, other in zip(self, key, strict=True))


CLUSTER_MAINTENANCE = SettingKey(Kind.MAINTENANCE)
UNMANAGED_BY_DEFAULT = SettingKey(Kind.UNMANAGED_BY_DEFAULT)


def key_of_failure(operation: FailedOperation) -> SettingKey:
    """Return the key under which the failed `operation` is on record."""
    return SettingKey(Kind.FAILURE, base_name(operation.resource), operation.node or "", operation.operation)


class Holder(NamedTuple):
    """An element of the CIB that turns a setting on.  A step that ends the setting must change every holder."""

    owner: str  # a node, a resource, or its group or clone
    attribute: str  # such as "target-role"; or one of the following


UNTIL_REBOOT = "until reboot"  # a node's transient attribute
LEFT_BY_MOVE = "left by move"  # a constraint that `crm_resource --clear` removes
WRITTEN = "written"  # any other constraint


class Origin(Enum):
    """The kind of source that a record comes from."""

    LOG = "log"  # a line tells of the change, or of the value at that time
    OUTPUT = "output"  # a status or a configuration shows it
    SIGN = "sign"  # an effect that shows it off, such as a start; that may have been under way when it was turned on
    REQUEST = "request"  # a typed command, or a step of a plan
    UNORDERED = "unordered"  # a configuration beside a pasted session: nothing shows which of them is later


class Position(NamedTuple):
    """The place of a record among the others: by time, and within a paste by line."""

    time_us: int
    line: int = 0


class SettingRecord(NamedTuple):
    """What one source reports of a setting."""

    key: SettingKey
    value: bool | None  # None: it may have changed
    position: Position
    origin: Origin
    time: Bounds = UNKNOWN_TIME  # when it was switched; an output gives only an upper bound
    source: Source | None = None
    # If it is on: what holds it.  If it is off: which holders are gone; none stands for all.
    holders: tuple[Holder, ...] = ()
    suspects: tuple[Holder, ...] = ()  # an output does not tell which of these hold it; the likeliest is first
    is_change: bool = False  # it shows that the value was the opposite before
    spared: frozenset[SettingKey] = frozenset()  # the keys to which a pattern does not apply
    command: TypedCommand | None = None
    constraint: Constraint | None = None
    ban_cause: BanCause | None = None
    is_for_known_holder: bool = False  # it counts only if one of its holders is known to hold the setting

    @property
    def is_from_sudo(self) -> bool:
        """Whether it is a command in sudo's log, which unlike a pasted one may have failed without a trace."""
        return self.origin is Origin.REQUEST and self.command is None and self.source is not None


class Certainty(Enum):
    """How well the value of a setting is known."""

    SHOWN = "shown"  # by an output or a log
    REQUESTED = "requested"  # a command asked for it, and no output has shown the result
    UNKNOWN = "unknown"


class Setting(NamedTuple):
    """What holds for a key after some records."""

    value: bool | None = None
    certainty: Certainty = Certainty.UNKNOWN
    since: Bounds = UNKNOWN_TIME  # when it got this value
    record: SettingRecord | None = None  # that first reported this value
    last: SettingRecord | None = None  # the latest that counted
    holders: tuple[Holder, ...] = ()  # known to hold it
    suspects: tuple[Holder, ...] = ()  # may hold it; if it is on and has no holders, one of them does
    released: tuple[Holder, ...] = ()  # known not to hold it, since a command removed them

    @property
    def proof(self) -> tuple[Source, ...]:
        """The lines that first and last reported the value."""
        sources = (record.source for record in (self.record, self.last) if record and record.source)
        return tuple(dict.fromkeys(sources))

    @property
    def to_release(self) -> tuple[Holder, ...]:
        """The holders that a step must change to end the setting: the known ones, or else the likeliest."""
        return self.holders or self.suspects[:1]


class Period(NamedTuple):
    """A time in which a setting was on."""

    begin: Bounds
    end: Bounds | None
    sources: tuple[Source, ...]
    first: SettingRecord  # that turned it on; if nothing shows the beginning, the one that turned it off
    ended_at: Position | None = None
    is_begin_inferred: bool = False  # no record bounds its beginning from below, only what the cluster did before
    is_requested: bool = False  # only a command in sudo's log tells of it

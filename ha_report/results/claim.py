"""What a finding concludes, as data for ranking, linking and planning."""

from enum import Enum, IntEnum
from typing import NamedTuple

from ha_report.knowledge.error_classes import Error
from ha_report.results.step import Steps
from ha_report.results.trouble_evidence import TroubleId


class Topic(Enum):
    """What kind of thing a claim is about."""

    FAULT = "fault"  # of a resource, a daemon or a machine
    MESSAGE = "message"  # of a daemon; it may only repeat what another claim explains
    LOST_NODE = "lost node"
    SPLIT = "split"  # nodes ran as separate clusters
    NETWORK = "network"
    FENCING = "fencing"
    HELD_BACK = "held back"  # nothing failed, but the cluster does not start or manage a resource
    OLD_RECORD = "old record"  # a failure is over, and still listed
    RISK = "risk"  # what may happen
    KNOWN_BUG = "known bug"
    MISSING_DATA = "missing data"


class Depth(IntEnum):
    """How much a claim explains, the most first."""

    CAUSE = 0
    FAILURE = 1  # what happened, but not why
    STATE = 2  # only that something is down
    QUOTATION = 3  # a message of unknown meaning
    ADVICE = 4  # nothing about what happened


class Basis(Enum):
    """What the cause of a finding rests on, the strongest first."""

    CONFIRMED = "confirmed"  # a message or the way it ended agrees with a checked fact
    STATED = "stated"  # a known message states it
    QUOTED = "quoted"  # the title has a program's own words, and claims nothing
    NONE = "none"  # the title says only what happened

    @property
    def names_cause(self) -> bool:
        """Whether the finding claims a cause in its own words."""
        return self in (Basis.CONFIRMED, Basis.STATED)


class Tested(NamedTuple):
    """A cause that was considered on the way to a claim."""

    kind: str
    status: str  # its confidence
    clause: str
    is_chosen: bool


class ClaimScope(NamedTuple):
    """What a claim is about, beyond its topic."""

    includes_quorum: bool = False  # it says that quorum is lost, or that the nodes ignore it
    is_about_replicas: bool = False  # the copies of replicated data are not as they should be
    awaits_fencing: bool = False  # a daemon or the recovery waits for a peer's fencing, so it follows that loss
    setting: str | None = None  # the name of the option or parameter that it objects to
    repeats_caveat: bool = False  # a caveat beside the answer already names this gap in the data
    gap_times_us: tuple[int, ...] = ()  # when lines are missing; empty if a gap is not limited to some times
    unlogged_us: tuple[int, ...] = ()  # of a gap that concerns only some failures: their times
    is_mere_preference: bool = False  # its constraints exclude no node, so they keep nothing down
    lacks_obstacle: bool = False  # it knows what stopped a service, but not what keeps it off that node
    has_own_row: bool = False  # the list has a row for it among the outages that the cluster did not notice


class EarlierDecision(NamedTuple):
    """Where a cause was decided, if not on the latest bundle."""

    bundle: int  # its position among the earlier bundles
    trouble_id: TroubleId | None  # there


class Reasoning(NamedTuple):
    """How the cause of a claim was decided.  It is empty for a risk, a known bug or a gap in the data."""

    trouble_id: TroubleId | None = None  # the trouble that needed a cause
    basis: Basis | None = None
    tested: tuple[Tested, ...] = ()
    faulty_object: str | None = None  # the path, port or other thing that the files show to be the cause
    quoted_messages: tuple[str, ...] = ()  # those that the cause contains, and that the explanation need not repeat
    triggers: tuple[str, ...] = ()  # ids of the changes that the files connect with the fault
    earlier: EarlierDecision | None = None
    paths: tuple[str, ...] = ()  # those that the explanation is about
    defect: Error | None = None  # what kind of thing is wrong
    rules_out_slowness: bool = False  # a known message shows that a longer timeout would not have helped
    was_told_to_stop: bool = False  # the cause is open, but something other than the cluster shut the service down


class StateAtEnd(NamedTuple):
    """What is still wrong when the files end, besides a claim's outages."""

    lacks_redundancy: bool = False  # a vote, a spare node or a replica is missing
    is_live_warning: bool = False  # a running service still repeats an error
    still_reported_by: str | None = None  # the daemon that still repeats the error
    blocked_resources: tuple[str, ...] = ()  # those whose chain of reasons leads to this error of a daemon
    is_pending: bool = False  # the cluster is waiting for the result of this operation
    is_masked: bool = False  # a spare link carries the traffic, so that a status looks healthy all the same
    is_cluster_stopped: bool = False  # a status command got no answer; why is for other findings to say


class Repair(NamedTuple):
    """How the remedy of one claim depends on that of another."""

    cure: Steps = ()  # the steps without which a clean-up would only repeat its failures
    awaited_failures: tuple[str, ...] = ()  # ids of the failures that its remedy cleans up, but another claim explains
    faulty_nodes: tuple[str, ...] = ()  # those that have its fault, whether or not the resource was tried there


class Claim(NamedTuple):
    """What a finding claims.  Its subject, time, confidence and proof are fields of the finding."""

    topic: Topic = Topic.FAULT
    depth: Depth = Depth.CAUSE
    resources: tuple[str, ...] = ()  # affected resources other than the finding's own
    alike: tuple[str, ...] = ()  # those of them that failed as its own did, and have no finding of their own
    nodes: tuple[str, ...] = ()  # affected nodes other than the finding's own
    facts: tuple[str, ...] = ()  # ids of the facts that it explains; its title states the first
    failures: tuple[str, ...] = ()  # ids of the failed operations that it explains, including their consequences
    stated: tuple[str, ...] = ()  # ids of facts that its title states but it does not explain
    over_us: int | None = None  # when the problem had ended; None: it is ongoing, or unknown
    is_past: bool = False  # it explains nothing that holds at the end of the files; no rule sets this
    outages: tuple[str, ...] = ()  # the resources that are down at the end of the files because of it
    was_survived: bool = False  # these have all run again since, so it only keeps them off a node
    at_end: StateAtEnd = StateAtEnd()
    scope: ClaimScope = ClaimScope()
    reasoning: Reasoning = Reasoning()
    repair: Repair = Repair()

    @property
    def is_about_future(self) -> bool:
        """Whether it is about what may happen, not about what happened."""
        return self.topic in (Topic.RISK, Topic.KNOWN_BUG)

    @property
    def chosen_clauses(self) -> list[str]:
        """The words of the cause that was chosen."""
        return [tested.clause for tested in self.reasoning.tested if tested.is_chosen]

    @property
    def is_cause_unknown(self) -> bool:
        """Whether it is sure of a failure, but not of its cause."""
        return self.depth in (Depth.FAILURE, Depth.STATE)

    @property
    def lacks_cause(self) -> bool:
        """Whether it names no cause.  A quoted reason alone is not a cause, though it ranks like one."""
        if self.reasoning.basis is None:
            return self.is_cause_unknown
        return not self.reasoning.basis.names_cause

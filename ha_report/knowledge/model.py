"""The types of the knowledge base: the pattern of an event, a symptom, the steps of its remedy, and a known bug.

`schema.json` describes each key of a symptom for those who write one.
"""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, fields
from fnmatch import fnmatchcase
from functools import cached_property
from typing import Literal, NamedTuple

from ha_report.files.safe_regex import from_run_start, needed, when_used
from ha_report.knowledge.toml_files import Table, built_in_rows, shared_candidates

# Groups that did not match, or for which C printed a null pointer: "Node (null) state is now member".
_EMPTY = (None, "(null)")
# The worst that a command can cause, with what the cluster does in response: it reads; reads, but has side effects;
# changes a setting, a file or the list of failures; interrupts a service; can destroy data; powers a node off.
Effect = Literal["reads", "side effects", "changes", "interrupts", "destroys", "powers off"]
# For rules and symptoms: the evidence proves what failed, but not why.  The text has possible reasons, or says where to look.
OPEN_CAUSE = "open cause"
# The agents of a row: one or a few by name, a family such as "ocf:heartbeat:aws*" or a class, or every OCF agent.
OF_ONE_AGENT, OF_FAMILY, OF_ALL = range(3)
# What is down: the daemon (ended or not started), the node (left the cluster or reset), or nothing.
DAEMON_DOWN, NODE_DOWN, FAULT = "daemon", "node", "fault"

# Pacemaker's daemons, as the logs of 1.0 to 3.0 name them.
PACEMAKER = tuple(
    "pacemakerd pacemaker-controld pacemaker-schedulerd pacemaker-based pacemaker-execd pacemaker-attrd pacemaker-fenced"
    " crmd pengine tengine cib lrmd attrd stonith-ng stonithd pacemaker-remoted pacemaker_remoted".split()
)
CLUSTER_DAEMONS = frozenset((*PACEMAKER, "corosync", "heartbeat", "sbd", "pcsd"))
# Names that stand for several: of programs, and of the events near which a healthy cluster logs missing nodes.
_GROUPS = {
    "@pacemaker": PACEMAKER,
    "@starts-and-stops": (
        "stack-started", "stack-stopping", "stack-stopped", "node-shutdown-requested", "daemon-stopping",
        "member-stopping",
    ),
}  # fmt: skip
_CONFIGURE = ("set_parameter", "delete_parameter", "set_meta", "set_clone_meta")
_NAME = when_used(r"\{(\w+)")


@dataclass(eq=False)  # a row is equal to itself alone; frozen rows take several times as long to make at each start
class Pattern:
    """One message of one daemon.

    A row needs no code elsewhere.  Its test is in the row: tests/parsers/messages/test_patterns.py checks that
    `example` gives `expect`.
    """

    kind: str  # of the event it makes; rows for several versions share one kind
    era: str  # the versions of the program that write it
    # Literal text in every such line, searched first, as regexes are slow.  The rarer its last letters, the faster the search.
    anchor: str
    regex: str  # searched only in messages with the anchor; group names are Event fields
    example: str  # a real message, without time, host and program
    expect: dict[str, str] = field(default_factory=dict)  # all groups that match the example

    @cached_property
    def compiled(self) -> re.Pattern[str]:
        """`regex`, compiled at its first use: most rows are never needed, and all together take a third of a second."""
        return re.compile(from_run_start(self.regex))

    @cached_property
    def needed(self) -> tuple[str, ...]:
        """Literals of which every match contains at least one: they rule out most rows that share an anchor."""
        return needed(self.regex)

    def match(self, text: str) -> dict[str, str] | None:
        """Return the named groups of `text` that are not empty; None if this is another message."""
        if self.anchor not in text or not any(map(text.__contains__, self.needed)):
            return None
        match = self.compiled.search(text)
        return {name: value for name, value in match.groupdict().items() if value not in _EMPTY} if match else None


class CommandStep(NamedTuple):
    """A step that is a command of `data/commands/`."""

    name: str  # such as "system.disks"


class Shell(NamedTuple):
    """A command, which can have names in braces."""

    command: str
    effect: Effect


class Advice(NamedTuple):
    """A step whose commands depend on the cluster: a function of `ha_report.diagnosis.advice`."""

    function: str
    arguments: tuple[str, ...] = ()  # after the incident; they can have names in braces


Step = str | CommandStep | Shell | Advice  # a `str` is a sentence


@dataclass(eq=False)
class CandidateCause:
    """A possible cause of a symptom, which `words` or a `test` can confirm."""

    say: str  # a clause
    words: str = ""  # regex for the lines of the failure
    test: str = ""  # the name of a function that looks at the facts
    title: str = ""  # these two replace those of the row if it is confirmed
    cause: str = ""
    confidence: str = "certain"
    time_helps: bool = True
    everywhere: bool = False  # it is the same for all nodes
    fix: tuple[Step, ...] = ()  # if it is confirmed
    check: tuple[Step, ...] = ()  # if it is open
    example: str = ""

    @cached_property
    def pattern(self) -> re.Pattern[str]:
        """Return `words` as a compiled expression."""
        return re.compile(from_run_start(self.words))


@dataclass(eq=False)  # a row is equal to itself alone; frozen rows take several times as long to make at each start
class Symptom:
    """A message, what it means, and what to do about it.

    It is of `agents`, and explains a failed operation; or of `programs`, and explains an outage whether or not an
    operation failed; or an `event` that somebody pasted alone.  The fields are what it takes to find the row.  Its other
    texts are read from its file when they are first asked for.
    """

    id: str  # stable: it is in report.json
    file: str
    title: str
    anchors: tuple[str, ...] = ()  # each message has one of them
    regex: str = ""
    confidence: str = "certain"
    stated_in: str = ""  # the group of `regex` with the cause: where it matches, the cause is certain
    restates: bool = False  # says only that something failed or ended
    severity: str = "error"
    # Of agents
    agents: tuple[str, ...] = ()
    operations: tuple[str, ...] = ()  # empty: all
    rcs: tuple[int, ...] = ()  # empty: all
    system_log: str | None = None  # regex for lines of the kernel or other programs that prove it
    waits: bool = False  # can be the reason for a timeout
    time_helps: bool = True  # a longer timeout can be enough
    in_use: str = ""  # the path whose users {users} names
    error_class: str = ""  # decides what is looked up
    similar: str = ""  # regex in lower case for vaguer words of that class
    changed_by: str = ""  # regex for the commands, files and packages whose change can cause it
    # Of daemons
    programs: tuple[str, ...] = ()
    down: str = DAEMON_DOWN
    follows: tuple[str, ...] = ()  # patterns for the ids of rows and rules of which it is a consequence
    least: int = 1  # number of reports from which it is a problem
    expected_near: tuple[str, ...] = ()  # kinds of events near which healthy clusters have the message, too
    lasting: bool = False  # only a warning if all reports are of one second
    departure: bool = False  # dropped if the loss of the node has its own finding
    needs_network: bool = False  # a fault of a network card at that time explains it
    # Of events
    event: str = ""  # the kind
    values: tuple[str, ...] = ()  # empty: all
    beside_status: bool = False  # holds also where a status output shows what runs
    succeeded: bool | None = None  # the result of a fencing; None: any
    of_itself: bool = False  # only where a node writes it about itself

    table: Table | None = None  # all its keys, if `file` is not built in

    @cached_property
    def _written(self) -> Table:
        return self.table or built_in_rows(self.file)[self.id]

    @property
    def is_of_site(self) -> bool:
        """Whether it was read from a file of the user."""
        return self.table is not None

    @property
    def cause(self) -> str:
        """The sentences on the cause."""
        return str(self._written["cause"])

    @cached_property
    def remedy(self) -> tuple[Step, ...]:
        """The steps to take."""
        return tuple(map(_step, self._written.get("remedy", ())))

    @cached_property
    def verify(self) -> tuple[Step, ...]:
        """The steps that show whether the remedy worked."""
        return tuple(map(_step, self._written.get("verify", ())))

    @cached_property
    def candidates(self) -> tuple[CandidateCause, ...]:
        """The possible causes, in the order in which they are tested."""
        written = self._written.get("candidates", ())
        return tuple(map(_candidate, shared_candidates()[written] if isinstance(written, str) else written))

    @property
    def subject(self) -> str:
        """The template for the path or name that the tests of its candidates look at."""
        return str(self._written.get("subject", ""))

    @property
    def test(self) -> str:
        """The name of the function that holds what its title claims against the facts."""
        return str(self._written.get("test", ""))

    @property
    def is_of_configuration(self) -> bool:
        """Whether its cause is in the cluster's configuration, which all nodes share: the remedy begins with a change of that."""
        first = next((step for step in self.remedy if not isinstance(step, str)), None)
        return isinstance(first, Advice) and first.function in _CONFIGURE and "PATH" not in first.arguments

    @property
    def steps(self) -> tuple[Step, ...]:
        """All steps, also those of its candidates."""
        return (*self.remedy, *self.verify, *(step for each in self.candidates for step in (*each.fix, *each.check)))

    @property
    def versions(self) -> str:
        """The versions that have the message."""
        return str(self._written.get("versions", "all"))

    @property
    def examples(self) -> tuple[str, ...]:
        """Lines with the message."""
        return tuple(self._written.get("examples", ()))

    @property
    def near_misses(self) -> tuple[str, ...]:
        """Lines that only look like the message."""
        return tuple(self._written.get("near_misses", ()))

    @property
    def references(self) -> tuple[str, ...]:
        """Where to read more."""
        return tuple(self._written.get("references", ()))

    @property
    def source(self) -> str:
        """The code that logs the message, if the row was checked against it."""
        return str(self._written.get("source", ""))

    @property
    def sentences(self) -> tuple[str, ...]:
        """All sentences, which are to be translated."""
        of_candidates = (text for each in self.candidates for text in (each.say, each.title, each.cause) if text)
        return (self.title, self.cause, *of_candidates, *(step for step in self.steps if isinstance(step, str)))

    @cached_property
    def pattern(self) -> re.Pattern[str]:
        """Return `regex` as a compiled expression."""
        return re.compile(from_run_start(self.regex))

    def search(self, text: str) -> re.Match[str] | None:
        """Return the match of `regex` in a text; the expression is compiled only if an anchor is in the text."""
        return self.pattern.search(text) if any(map(text.__contains__, self.anchors)) else None

    def confidence_with(self, names: Mapping[str, str]) -> str:
        """Return the confidence in the cause for a message with the groups `names`."""
        if names.get(self.stated_in):
            return "certain"
        return OPEN_CAUSE if self.agents and self.restates and self.confidence == "certain" else self.confidence

    @cached_property
    def breadth(self) -> int:
        """Return to how many agents it applies, judged by the first; rows for fewer agents are more specific."""
        if any(agent.startswith("ocf:") and agent.endswith(":*") for agent in self.agents):
            return OF_ALL
        return OF_FAMILY if "*" in self.agents[0].rpartition(":")[2] else OF_ONE_AGENT

    @cached_property
    def title_names(self) -> frozenset[str]:
        """Return the names in the title: reports with different values for them are different problems."""
        names = frozenset(_NAME.findall(self.title))
        return names | {"nodeid"} if "peer" in names else names

    def follows_from(self, other: "Symptom") -> bool:
        """Say whether this row names `other` as its cause."""
        return other.id != self.id and any(fnmatchcase(other.id, pattern) for pattern in self.follows)


INDEXED = frozenset(field.name for field in fields(Symptom)) - {"table"}


def symptom_from(row: Table, table: Table | None = None) -> Symptom:
    """Return the symptom with the keys of `row`, which are all in INDEXED."""
    values = dict(row)
    for key, value in row.items():
        if isinstance(value, list):
            values[key] = _spelt_out(value) if key in ("programs", "expected_near") else tuple(value)
    return Symptom(**values, table=table)


def _spelt_out(names: Iterable[str]) -> tuple[str, ...]:
    return tuple(member for name in names for member in _GROUPS.get(name, (name,)))


def _candidate(written: Table) -> CandidateCause:
    values = dict(written)
    for key in ("fix", "check"):
        values[key] = tuple(map(_step, written.get(key, ())))
    return CandidateCause(**values)


def _step(written: str | Table) -> Step:
    if isinstance(written, str):
        return written
    if "run" in written:
        return CommandStep(written["run"])
    if "advice" in written:
        return Advice(written["advice"], tuple(written.get("arguments", ())))
    return Shell(written["command"], written["effect"])


class CausalLink(NamedTuple):
    """A row of links.toml: findings of these rules or symptoms cause findings of those rules."""

    causes: tuple[str, ...]
    effects: tuple[str, ...]
    test: str  # the name of a function that must hold for the two findings


class Affected(NamedTuple):
    """Releases of a branch that have a bug."""

    since: str | None = None  # the first; None: no release before the fix is known to be free of it
    fixed: str | None = None  # the first without it, ">3.1.10": the one after 3.1.10; None: all later ones have it


class KnownIssue(NamedTuple):
    """A bug that some releases of a program have."""

    id: str  # stable: reports name it
    program: str
    affected: tuple[Affected, ...]  # one for each branch that has a fix of its own
    cve: str | None
    what: str  # happens, as a sentence without its full stop
    reference: str  # upstream's fix

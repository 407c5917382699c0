"""The types of the knowledge base: the pattern of an event, a symptom, and a known bug.

`schema.json` describes each key of a symptom for those who write one.
"""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, fields
from fnmatch import fnmatchcase
from functools import cached_property
from typing import Any, NamedTuple

from ha_report.common.safe_regex import anchor_leading_runs, lazy_compile, meets, required_literals, requirement_of
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, Confidence
from ha_report.knowledge.row_steps import Advice, RowStep, parse_steps
from ha_report.knowledge.toml_files import Table, built_in_rows, shared_candidates, with_class_texts

# Groups that did not match, or for which C printed a null pointer: "Node (null) state is now member".
_EMPTY_GROUP_VALUES = (None, "(null)")
# How many agents a symptom covers: one or a few by name, a family such as "ocf:heartbeat:aws*", or every OCF agent.
BREADTH_ONE_AGENT, BREADTH_FAMILY, BREADTH_ALL_AGENTS = range(3)
# What is down: the daemon (ended or not started), the node (left the cluster or reset), or nothing.
DAEMON_DOWN, NODE_DOWN, FAULT = "daemon", "node", "fault"

# Pacemaker's daemons, as the logs of 1.0 to 3.0 name them.
PACEMAKER_DAEMONS = tuple(
    "pacemakerd pacemaker-controld pacemaker-schedulerd pacemaker-based pacemaker-execd pacemaker-attrd pacemaker-fenced"
    " crmd pengine tengine cib lrmd attrd stonith-ng stonithd pacemaker-remoted pacemaker_remoted".split()
)
CLUSTER_DAEMONS = frozenset((*PACEMAKER_DAEMONS, "corosync", "heartbeat", "sbd", "pcsd"))
# Aliases for lists of programs, and for the events near which a healthy cluster logs missing nodes.
_ALIASES = {
    "@pacemaker": PACEMAKER_DAEMONS,
    "@starts-and-stops": (
        "stack-started", "stack-stopping", "stack-stopped", "node-shutdown-requested", "daemon-stopping",
        "member-stopping",
    ),
}  # fmt: skip
_CONFIGURING_ADVICE = ("set_parameter", "delete_parameter", "set_meta", "set_clone_meta")
_PLACEHOLDER = lazy_compile(r"\{(\w+)")


@dataclass(eq=False)  # compared by identity; not frozen, as frozen rows are several times slower to create
class Pattern:
    """Recognises one message of one daemon, and extracts the fields of its event.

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
        return re.compile(anchor_leading_runs(self.regex))

    @cached_property
    def required_literals(self) -> tuple[str, ...]:
        """Literals of which every match contains at least one: they rule out most rows that share an anchor."""
        return required_literals(self.regex)

    def match(self, text: str) -> dict[str, str] | None:
        """Return the named groups of `text` that are not empty; None if this is another message."""
        if self.anchor not in text or not any(map(text.__contains__, self.required_literals)):
            return None
        # This test is cheaper than compiling the regex, but slower than a search with the compiled one.
        is_compiled = "compiled" in vars(self)
        if not is_compiled and not meets(text, requirement_of(self.regex)):
            return None
        match = self.compiled.search(text)
        if not match:
            return None
        return {name: value for name, value in match.groupdict().items() if value not in _EMPTY_GROUP_VALUES}


@dataclass(eq=False)
class CandidateCause:
    """A possible cause of a symptom, which `words` or a `test` can confirm."""

    say: str = ""  # the cause, as a clause; without one it is a variant, which counts only if its words match
    words: str = ""  # regex for the lines of the failure
    test: str = ""  # the name of a function that looks at the facts
    title: str = ""  # title and cause replace the symptom's if the candidate is confirmed
    cause: str = ""
    confidence: Confidence = CERTAIN
    longer_timeout_may_help: bool = True
    everywhere: bool = False  # the cause affects all nodes
    fix: tuple[RowStep, ...] = ()  # if it is confirmed
    check: tuple[RowStep, ...] = ()  # if it is neither confirmed nor ruled out
    example: str = ""

    @cached_property
    def pattern(self) -> re.Pattern[str]:
        """Return `words` as a compiled expression."""
        return re.compile(anchor_leading_runs(self.words))


@dataclass(eq=False)  # compared by identity; not frozen, as frozen rows are several times slower to create
class Symptom:
    """A message, what it means, and what to do about it.

    There are three kinds.  With `agents`, it explains a failed operation.  With `programs`, it explains a daemon's
    problem, whether or not an operation failed.  With `event`, it explains a line that was pasted without context.
    The fields are those needed for matching; the other texts are read from the TOML file on first use.
    """

    id: str  # stable: it is in report.json
    file: str
    title: str
    anchors: tuple[str, ...] = ()  # each message has one of them
    regex: str = ""
    confidence: Confidence = CERTAIN
    stated_in: str = ""  # the group of `regex` with the cause: where it matches, the cause is certain
    restates: bool = False  # says only that something failed or ended
    warns_of_data: bool = False  # its cause says that data is at risk
    severity: str = "error"
    # For symptoms of agents
    agents: tuple[str, ...] = ()
    operations: tuple[str, ...] = ()  # empty: all
    rcs: tuple[int, ...] = ()  # empty: all
    system_log: str | None = None  # regex for lines of the kernel or other programs that prove it
    waits: bool = False  # can be the reason for a timeout
    longer_timeout_may_help: bool = True
    in_use: str = ""  # a path, or several joined by " or "; the processes that use it are filled in for {users}
    error_class: str = ""  # such as "no-such-file"; selects the facts that are checked on the node
    similar: str = ""  # regex in lower case for vaguer messages of the same class
    defect: str = ""  # the same classes, for a row that selects no facts; it chooses the postmortem's safeguard
    changed_by: str = ""  # regex for the commands, files and packages whose change can cause it
    # For symptoms of daemons
    programs: tuple[str, ...] = ()
    down: str = DAEMON_DOWN
    follows: tuple[str, ...] = ()  # patterns for the ids of rows and rules of which it is a consequence
    least: int = 1  # the minimum number of reports that makes it a problem
    expected_near: tuple[str, ...] = ()  # kinds of events near which healthy clusters have the message, too
    lasting: bool = False  # only a warning if all reports fall within one second
    departure: bool = False  # dropped if the loss of the node has its own finding
    needs_network: bool = False  # a fault of a network card at that time explains it
    # For symptoms of events
    event: str = ""  # the kind
    values: tuple[str, ...] = ()  # empty: all
    beside_status: bool = False  # also applies if a status output shows what runs
    succeeded: bool | None = None  # the result of a fencing; None: any
    of_itself: bool = False  # only where a node writes it about itself

    table: Table | None = None  # all its keys, if `file` is not built in

    @cached_property
    def _toml(self) -> Table:
        return self.table or with_class_texts(built_in_rows(self.file)[self.id])

    @property
    def is_site_specific(self) -> bool:
        """Whether it was read from a file of the user."""
        return self.table is not None

    @property
    def cause(self) -> str:
        """The sentences on the cause."""
        return str(self._toml["cause"])

    @cached_property
    def remedy(self) -> tuple[RowStep, ...]:
        """The steps to take."""
        return parse_steps(self._toml.get("remedy", ()))

    @cached_property
    def verify(self) -> tuple[RowStep, ...]:
        """The steps that show whether the remedy worked."""
        return parse_steps(self._toml.get("verify", ()))

    @cached_property
    def candidates(self) -> tuple[CandidateCause, ...]:
        """The possible causes, in the order in which they are tested."""
        entry = self._toml.get("candidates", ())
        return tuple(map(_parse_candidate, shared_candidates()[entry] if isinstance(entry, str) else entry))

    @property
    def subject(self) -> str:
        """The template for the path or name that the tests of its candidates look at."""
        return str(self._toml.get("subject", ""))

    @property
    def test(self) -> str:
        """The name of the function that checks its title's claim against the facts."""
        return str(self._toml.get("test", ""))

    @property
    def is_configuration_error(self) -> bool:
        """Whether the cause is in the cluster configuration, judged by the first command of the remedy."""
        first = next((command for step in self.remedy for command in step.commands), None)
        return isinstance(first, Advice) and first.function in _CONFIGURING_ADVICE and "PATH" not in first.arguments

    @property
    def steps(self) -> tuple[RowStep, ...]:
        """All steps, also those of its candidates."""
        return (
            *self.remedy,
            *self.verify,
            *(step for candidate in self.candidates for step in (*candidate.fix, *candidate.check)),
        )

    @property
    def versions(self) -> str:
        """The versions that have the message."""
        return str(self._toml.get("versions", "all"))

    @property
    def examples(self) -> tuple[str, ...]:
        """Lines with the message."""
        return tuple(self._toml.get("examples", ()))

    @property
    def near_misses(self) -> tuple[str, ...]:
        """Lines that only look like the message."""
        return tuple(self._toml.get("near_misses", ()))

    @property
    def references(self) -> tuple[str, ...]:
        """Where to read more."""
        return tuple(self._toml.get("references", ()))

    @property
    def source(self) -> str:
        """The code that logs the message, if the row was checked against it."""
        return str(self._toml.get("source", ""))

    @property
    def sentences(self) -> tuple[str, ...]:
        """All sentences, which are to be translated."""
        candidate_texts = (
            text for candidate in self.candidates for text in (candidate.say, candidate.title, candidate.cause) if text
        )
        return (self.title, self.cause, *candidate_texts, *(step.sentence for step in self.steps if step.sentence))

    @cached_property
    def pattern(self) -> re.Pattern[str]:
        """Return `regex` as a compiled expression."""
        return re.compile(anchor_leading_runs(self.regex))

    def has_anchor_in(self, text: str) -> bool:
        """Say quickly whether `regex` may match in a text."""
        return any(map(text.__contains__, self.anchors))

    def is_worth_searching(self, text: str) -> bool:
        """Say whether to search `text`: a built-in `regex` is not compiled for a text that lacks one of its literals."""
        return "pattern" in vars(self) or self.is_site_specific or meets(text, requirement_of(self.regex))

    def search(self, text: str) -> re.Match[str] | None:
        """Return the match of `regex` in a text; the expression is compiled only if an anchor is in the text."""
        return self.pattern.search(text) if self.has_anchor_in(text) else None

    def confidence_with(self, names: Mapping[str, str]) -> Confidence:
        """Return the confidence in the cause for a message with the groups `names`."""
        if names.get(self.stated_in):
            return CERTAIN
        if self.agents and self.restates and self.confidence == CERTAIN:
            return CAUSE_UNKNOWN
        return self.confidence

    @cached_property
    def breadth(self) -> int:
        """Return whether it applies to named agents, to a family or to all.  A lower value is more specific."""
        if any(agent.startswith("ocf:") and agent.endswith(":*") for agent in self.agents):
            return BREADTH_ALL_AGENTS
        if "*" in self.agents[0].rpartition(":")[2]:
            return BREADTH_FAMILY
        return BREADTH_ONE_AGENT

    @cached_property
    def title_names(self) -> frozenset[str]:
        """Return the names in the title: reports with different values for them are different problems."""
        names = frozenset(_PLACEHOLDER.findall(self.title))
        return names | {"nodeid"} if "peer" in names else names

    def follows_from(self, other: Symptom) -> bool:
        """Say whether this row names `other` as its cause."""
        return other.id != self.id and any(fnmatchcase(other.id, pattern) for pattern in self.follows)


# Keys of the TOML files whose fields have another name.
_FIELD_NAMES = {"time_helps": "longer_timeout_may_help"}
# The index has each field of a symptom but `table`, under its key in the TOML files.
_SAME_NAMED_KEYS = {field.name for field in fields(Symptom)} - {"table", *_FIELD_NAMES.values()}
INDEXED_KEYS = frozenset({*_SAME_NAMED_KEYS, *_FIELD_NAMES})


def symptom_from(row: Table, table: Table | None = None) -> Symptom:
    """Return the symptom with the keys of `row`, which must all be keys of the index."""
    values = _field_values(row)
    for key, value in row.items():
        if isinstance(value, list):
            values[key] = _expand_aliases(value) if key in ("programs", "expected_near") else tuple(value)
    return Symptom(**values, table=table)


def _field_values(row: Table) -> dict[str, Any]:
    values = dict(row)
    for key, name in _FIELD_NAMES.items():
        if key in values:
            values[name] = values.pop(key)
    return values


def _expand_aliases(names: Iterable[str]) -> tuple[str, ...]:
    return tuple(member for name in names for member in _ALIASES.get(name, (name,)))


def _parse_candidate(entry: Table) -> CandidateCause:
    values = _field_values(entry)
    values["fix"] = parse_steps(entry.get("fix", ()))
    values["check"] = parse_steps(entry.get("check", ()), "search")
    return CandidateCause(**values)


class Refusal(NamedTuple):
    """A row of `data/refusals.toml`, which describes the fields."""

    id: str
    services: list[str]
    anchors: list[str]
    regex: str
    why: str
    step: str
    example: str
    command: str = ""
    limit: str = ""
    unless: str = ""
    admitted: str = ""


class CausalLink(NamedTuple):
    """A row of links.toml: findings of the rules or symptoms in `causes` cause findings of the rules in `effects`."""

    causes: tuple[str, ...]
    effects: tuple[str, ...]
    test: str  # the name of a function that must hold for the two findings


class Affected(NamedTuple):
    """Releases of a branch that have a bug."""

    since: str | None = None  # the first affected release; None: all releases before the fix may be affected
    fixed: str | None = None  # the first fixed release (">3.1.10": the next after 3.1.10); None: no fix yet


class KnownIssue(NamedTuple):
    """A bug that some releases of a program have."""

    id: str  # stable: reports name it
    program: str
    affected: tuple[Affected, ...]  # one for each branch that has a fix of its own
    cve: str | None
    what: str  # what goes wrong, as a sentence without its full stop
    reference: str  # upstream's fix

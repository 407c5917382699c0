"""The question, what is wrong for a resource on a node, and the form of an answer."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import wraps
from types import MappingProxyType
from typing import NamedTuple, TypeVar

from ha_report.diagnosis.advice import Command
from ha_report.diagnosis.advice.command_type import concrete_values
from ha_report.incident.cluster_config.lookups import parameters_of
from ha_report.incident.event_lookups import quotes
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.lines.named_things import Error, Message
from ha_report.incident.model.core import Source
from ha_report.incident.model.node_system import PathStatus
from ha_report.incident.operations.run_periods import last_good_start
from ha_report.incident.results.finding import Aspect, Part
from ha_report.incident.troubles.model import Trouble
from ha_report.knowledge.confidence import CERTAIN, LIKELY, POSSIBLE, Confidence, rank_of
from ha_report.times import SECOND

Result = TypeVar("Result")
# Kinds of a unit's faults: one that any node with the same setting has, and one of a single run.
OF_SETTING, OF_RUN = "unit-setting", "unit-run"


class Fault(NamedTuple):
    """Something that the files show to be wrong on a node."""

    # That it caused the failure.  CERTAIN: a message names the thing, with the error that this fault causes.
    # LIKELY: a message of unknown meaning names it.  POSSIBLE: the resource merely uses it.
    confidence: Confidence
    thing: str
    title: str  # a clause without the node; empty if the program's own words are the better title
    parts: tuple[Part, ...]
    fix: tuple[str, ...]  # for this node
    verify: tuple[str, ...] = ()
    kind: str = ""  # of one that can be in the way of a start: "no-agent", "no-path", ...
    parameter: str | None = None  # that names the thing
    rc: int | None = None  # of a start that is certain to fail
    only_locates: bool = False  # it says where to look, not what is wrong there


class TestResult(NamedTuple):
    """What the files say of a row or of one of its candidates."""

    holds: bool | None  # None: they do not tell
    fact: str = ""  # the sentence that decides
    sources: tuple[Source, ...] = ()
    names: Mapping[str, str] = MappingProxyType({})  # values for the candidate's texts
    is_sure: bool = True  # False: the fact is of another time, or does not exclude other causes


class Inquiry(NamedTuple):
    """A trouble, and the node on which its cause is looked for."""

    incident: Incident
    trouble: Trouble
    node: str
    peers: tuple[str, ...] = ()  # nodes on which it has not failed so; first those on which it ran
    messages: tuple[Message, ...] = ()  # that the finding quotes
    context: tuple[Message, ...] = ()  # its parameters, and the other lines of the operation; these have no errors
    named: Mapping[str, str] = MappingProxyType({})  # the values for the texts of a row

    @property
    def subject(self) -> str | None:
        """The path or name that a row is about."""
        return concrete_values(self.named).get("subject")

    @property
    def resource(self) -> str:
        """The resource that is to run; empty if the trouble is not of one."""
        return self.trouble.resource or ""

    @property
    def parameters(self) -> Mapping[str, str]:
        """The parameters of the resource."""
        return parameters_of(self.incident, self.resource) or {}

    @property
    def service_names(self) -> frozenset[str]:
        """The names that its service may have."""
        return self.trouble.speakers

    @property
    def worked_us(self) -> int:
        """When the resource last started well on this node; 0 if it never did."""
        return last_good_start(self.incident, self.resource, self.node, self.trouble.time_us) or 0

    def is_as_before(self, status: PathStatus) -> bool:
        """Say whether a path has not been changed since the resource started well with it."""
        return status.changed_us is not None and status.changed_us + SECOND < self.worked_us

    def texts(self, *errors: Error) -> Iterator[tuple[Confidence, Message]]:
        """Yield all texts, each with the confidence in a fault that causes one of `errors` and concerns a thing in it."""
        for message in self.messages:
            yield (
                CERTAIN if message.errors & {*errors} else POSSIBLE if message.errors else LIKELY,
                message,
            )
        yield from ((POSSIBLE, message) for message in self.context)

    def reports(self, *errors: Error) -> bool:
        """Say whether a quoted message has one of `errors`."""
        return any(message.errors & {*errors} for message in self.messages)

    def fact(self, sentence: str, *sources: Source | None) -> Part:
        """Return a sentence on the cause with its proof."""
        return Part(Aspect.CAUSE, sentence, quotes(self.incident, sources))

    def difference(self, sentence: str, *sources: Source | None) -> Part:
        """Return a sentence on what differs between two nodes, with its proof."""
        return Part(Aspect.DIFFERS, sentence, quotes(self.incident, sources))

    def risk(self, kind: str, thing: str, part: Part, *fix: str) -> Fault:
        """Return something that may be in the way of a start, though no message names it."""
        return Fault(POSSIBLE, thing, "", (part,), self.here(*fix), kind=kind)

    def here(self, *steps: str | None) -> tuple[str, ...]:
        """Return steps with their commands bound to this node; one that could not be filled in is left out."""
        return tuple(step.on(step.node or self.node) if isinstance(step, Command) else step for step in steps if step)


def per_inquiry(function: Callable[[Inquiry], Result]) -> Callable[[Inquiry], Result]:
    """Return a function of an inquiry that works out each result once; it is given no peers and no values of a row."""

    @per_incident
    def of_parts(
        incident: Incident, trouble: Trouble, node: str, messages: tuple[Message, ...], context: tuple[Message, ...]
    ) -> Result:
        return function(Inquiry(incident, trouble, node, messages=messages, context=context))

    @wraps(function)
    def cached(inquiry: Inquiry) -> Result:
        return of_parts(inquiry.incident, inquiry.trouble, inquiry.node, inquiry.messages, inquiry.context)

    return cached


def closest(faults: Iterable[Fault | None]) -> list[Fault]:
    """Return one fault for each thing, the closest first."""
    found: dict[str, Fault] = {}
    for fault in sorted(
        filter(None, faults), key=lambda fault: (rank_of(fault.confidence), fault.only_locates, not fault.title)
    ):
        found.setdefault(fault.thing, fault)
    return list(found.values())

"""Defines `Inquiry`, the input of every search for faults on a node, and the types of the results."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import wraps
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import START_OF_TIME, quotes
from ha_report.cluster.model.configuration import ConfiguredResource
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import PathStatus
from ha_report.cluster.model.probe_state import ProbeState
from ha_report.cluster.nodes.access_results import need_tests_on
from ha_report.cluster.nodes.node_paths import status_of
from ha_report.cluster.nodes.unit_setup import Unit, unit_name, unit_on
from ha_report.cluster.time_tolerances import RECENT_PAST
from ha_report.common.times import SECOND
from ha_report.evidence.on_trouble import LazyEvidence, evidence_on
from ha_report.evidence.troubles.model import Trouble
from ha_report.evidence.validity.node_facts import can_confirm, may_show_fault
from ha_report.history.changes.earlier_settings import resource_at
from ha_report.history.operations.failed_and_healthy_periods import last_good_start
from ha_report.history.run_intervals import run_intervals_of
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import CERTAIN, LIKELY, POSSIBLE, Confidence, rank_of
from ha_report.knowledge.templates import concrete_values
from ha_report.logs.lines.named_things import Error, Message
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.step import Step, Steps

# Kinds of a unit's faults: one that any node with the same setting has, and one of a single run.
UNIT_SETTING_FAULT, UNIT_RUN_FAULT = "unit-setting", "unit-run"


class Fault(NamedTuple):
    """Something that the files show to be wrong on a node."""

    # How sure it is to be the cause.  CERTAIN: a message names the culprit, with the error that this fault causes.
    # LIKELY: a message of unknown meaning names it.  POSSIBLE: the resource merely uses it.
    confidence: Confidence
    culprit: str
    title: str  # a clause without the node; empty if the program's own words are the better title
    parts: tuple[Part, ...]
    fix: Steps  # for this node
    verify: Steps = ()
    kind: str = ""  # for a fault that can prevent a start: "no-agent", "no-path", ...
    parameter: str | None = None  # the parameter that names the faulty object
    rc: int | None = None  # the expected return code, if a start is certain to fail
    only_locates: bool = False  # it says where to look, not what is wrong there
    is_ending: bool = False  # it says how the process ended, not why
    open_question: str | None = None  # what such an ending leaves open
    is_new: bool = False  # a peer does not have it, or it arose since the service last started
    needs_node: bool = False  # as a headline, its title takes "on NODE"


class ProbeResult(NamedTuple):
    """The answer of a probe.  It knows nothing of messages, so its fault is only a possible cause."""

    state: ProbeState
    fault: Fault | None = None
    source: Source | None = None  # the line that shows a sound object

    def fault_with(self, confidence: Confidence) -> Fault | None:
        """Return the fault, if any, with the confidence that a message gives it."""
        return self.fault._replace(confidence=confidence) if self.fault else None


NOT_KNOWN = ProbeResult(ProbeState.UNKNOWN)


def broken(fault: Fault) -> ProbeResult:
    """Return the answer for a broken object."""
    return ProbeResult(ProbeState.BROKEN, fault)


def sound(source: Source | None = None) -> ProbeResult:
    """Return the answer for an object that is in order, or the same as where the service works."""
    return ProbeResult(ProbeState.SOUND, source=source)


class TestResult(NamedTuple):
    """The result of testing a symptom or one of its candidate causes."""

    holds: bool | None  # None if the files do not show it
    fact: str = ""  # the sentence that justifies the result
    sources: tuple[Source, ...] = ()
    names: Mapping[str, str] = frozendict()  # values for the candidate's texts
    is_sure: bool = True  # False: the fact is of another time, or does not exclude other causes


class Inquiry(NamedTuple):
    """A trouble, and the node on which its cause is looked for."""

    data: ClusterData
    trouble: Trouble
    node: str
    peers: tuple[str, ...] = ()  # nodes without this failure; those on which the resource has run come first
    messages: tuple[Message, ...] = ()  # the messages that the finding quotes
    context: tuple[Message, ...] = ()  # its parameters and the operation's other lines, without error classes
    named: Mapping[str, str] = frozendict()  # values for a symptom's placeholders

    @property
    def subject(self) -> str:
        """The path or name that a symptom is about; empty if it names none."""
        return concrete_values(self.named).get("subject", "")

    @property
    def evidence(self) -> LazyEvidence:
        """The evidence on the trouble."""
        return evidence_on(self.data, self.trouble)

    @property
    def failed_us(self) -> int | None:
        """When the trouble began, if that is known."""
        return self.trouble.time_us

    @property
    def unit(self) -> Unit:
        """The service's unit on this node; without a name or settings if it has none."""
        return unit_on(self.data, self.node, unit_name(self.trouble.agent) or "")

    @property
    def resource(self) -> str:
        """The trouble's resource; empty if it has none."""
        return self.trouble.resource

    @property
    def configured(self) -> ConfiguredResource | None:
        """The resource as it was configured when it failed; for a start that has yet to be tried, as it is now."""
        time_us = self.trouble.time_us if self.trouble.failure else None
        return resource_at(self.data, self.resource, time_us)

    @property
    def parameters(self) -> Mapping[str, str]:
        """The parameters of `configured`."""
        configured = self.configured
        return configured.parameters if configured else {}

    @property
    def service_names(self) -> frozenset[str]:
        """The names that its service may have."""
        return self.trouble.speakers

    @property
    def last_good_start_us(self) -> int:
        """When the resource last started successfully on this node; `START_OF_TIME` if it never did."""
        return last_good_start(self.data, self.resource, self.node, self.trouble.time_us) or START_OF_TIME

    @property
    def has_valid_facts(self) -> bool:
        """Whether what was gathered on the node bears on the trouble."""
        return bool(self.node) and may_show_fault(self.data, self.trouble)

    def held_then(self, fault: Fault) -> bool:
        """Say whether a fault that the node's facts show was there at the trouble.  On other nodes, the present counts."""
        if self.node != self.trouble.node:
            return True
        return can_confirm(self.data, self.trouble, fault.culprit, is_stated=fault.confidence == CERTAIN)

    def is_unchanged(self, status: PathStatus) -> bool:
        """Say whether a path is unchanged since the resource's last successful start."""
        return status.changed_us is not None and status.changed_us + SECOND < self.last_good_start_us

    def has_changed(self, status: PathStatus) -> bool:
        """Say whether a path changed before the trouble, and after the resource had first started on any node."""
        failed_us, changed_us = self.trouble.time_us, status.changed_us or status.modified_us
        runs = run_intervals_of(self.data, self.resource)
        if failed_us is None or changed_us is None or not runs:
            return False
        margin_us = SECOND if runs[0].first.is_exact else RECENT_PAST
        since_us = runs[0].begin_us - margin_us
        return since_us < changed_us <= failed_us and not self.is_unchanged(status)

    @property
    def working_peer(self) -> str | None:
        """Another node on which the resource runs."""
        running = present_state(self.data).location(self.resource).running
        return next((peer for peer in self.peers if peer in running), None)

    def status(self, path: str, node: str | None = None) -> PathStatus | None:
        """Return the status of a path on this node or another, from the list of paths or else the tests of needs."""
        node = node or self.node
        tests = need_tests_on(self.data, node)
        listed = status_of(self.data, node, path)
        if listed and tests.access(path) != "-":  # "-": the tests found no such path
            return listed
        return tests.status(path) or listed

    def on_peer(self, path: str) -> tuple[str, PathStatus] | None:
        """Return the first other node that has a path, and its status there."""
        statuses = ((peer, self.status(path, peer)) for peer in self.peers)
        return next(((peer, status) for peer, status in statuses if status and status.exists), None)

    def texts(self, *errors: Error) -> Iterator[tuple[Confidence, Message]]:
        """Yield each message and context line with a confidence.

        The confidence applies to a fault that causes one of `errors` and concerns an object that the text names.
        """
        for message in self.messages:
            if message.errors & {*errors}:
                confidence = CERTAIN
            elif message.errors:
                confidence = POSSIBLE
            else:
                confidence = LIKELY
            yield confidence, message
        yield from ((POSSIBLE, message) for message in self.context)

    def reports(self, *errors: Error) -> bool:
        """Say whether a quoted message has one of `errors`."""
        return any(message.errors & {*errors} for message in self.messages)

    def fact(self, sentence: str, *sources: Source | None) -> Part:
        """Return a sentence about the cause with its proof."""
        return Part(Aspect.CAUSE, sentence, quotes(self.data, sources))

    def difference(self, sentence: str, *sources: Source | None) -> Part:
        """Return a sentence about what differs between two nodes, with its proof."""
        return Part(Aspect.DIFFERS, sentence, quotes(self.data, sources))

    def risk(self, kind: str, thing: str, part: Part, *fix: Step) -> Fault:
        """Return a fault that may prevent a start, although no message names it."""
        return Fault(POSSIBLE, thing, "", (part,), self.on_node(*fix), kind=kind)

    def on_node(self, *steps: Step) -> Steps:
        """Give this node to the steps' commands that have no machine."""
        return tuple(step.by_default_on(self.node) for step in steps)


def per_inquiry[Result](function: Callable[[Inquiry], Result]) -> Callable[[Inquiry], Result]:
    """Cache a function of an inquiry. The inquiry that it receives has no peers and no placeholder values."""

    @per_cluster
    def compute(
        data: ClusterData, trouble: Trouble, node: str, messages: tuple[Message, ...], context: tuple[Message, ...]
    ) -> Result:
        return function(Inquiry(data, trouble, node, messages=messages, context=context))

    @wraps(function)
    def cached(inquiry: Inquiry) -> Result:
        return compute(inquiry.data, inquiry.trouble, inquiry.node, inquiry.messages, inquiry.context)

    return cached


def best_faults(faults: Iterable[Fault | None]) -> list[Fault]:
    """Return the best-supported fault for each object, best first."""
    by_culprit: dict[str, Fault] = {}
    for fault in sorted(filter(None, faults), key=_best_first):
        by_culprit.setdefault(fault.culprit, fault)
    return list(by_culprit.values())


def _best_first(fault: Fault) -> tuple[int, bool, bool, bool]:
    """Return a sort key: by confidence, then prefer a fault that says what is wrong, has a title, and is fatal or new."""
    is_fatal_or_new = fault.rc or fault.is_new
    return rank_of(fault.confidence), fault.only_locates, not fault.title, not is_fatal_or_new

"""The report as plain data: what the page, the files and the terminal show besides the summary.

Times are aware datetimes in UTC; unknown is None.
"""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import datetime, timezone
from functools import cached_property
from typing import TYPE_CHECKING, NamedTuple

from ha_report.cluster.model.changes import Change
from ha_report.cluster.model.core import (
    Evidence,
    FailCount,
    FailedOperation,
    InputFile,
    NodeState,
    NoteKind,
    ResourceState,
    Source,
)
from ha_report.cluster.nodes.node_differences import NodeDifference
from ha_report.facts.model import Fact
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from ha_report.wording.statements import WordedFact
from reports.content.configuration_row import ConfigurationRow
from reports.content.event_table import EventRow, EventTable
from reports.content.node_cards import NodeCard
from reports.findings.plan_references import PlanReferences
from reports.findings.remedy_steps import RemedyStep, numbered
from reports.incident_list.model import IncidentEntry, Overview
from reports.summary.answer_data import Answer
from reports.summary.summary_data import FailureGroup, Summary
from reports.text.formatting import ZoneWord

if TYPE_CHECKING:  # only the written files have these
    from ha_report.results.downtime_row import DowntimeRow
    from ha_report.results.placement_answers import ClusterAnswers
    from reports.content.metric_charts import NodeCharts
    from reports.content.replication_data import CopyPeriod, GapEntry


class MergedEvent(NamedTuple):
    """An event with its copies in other logs merged into it."""

    row: EventRow
    sources: tuple[Source, ...]
    numbers: tuple[int, ...]  # of the event rows that are copies of it, `row` first


class StoryStep(NamedTuple):
    """One step of what happened, in the words of an operator."""

    time: datetime | None
    node: str | None
    severity: str  # "error" for what went wrong, "good" for what works again, else "notice"
    kind: str  # "failed", "moved", "lost", ...
    sentence: str
    source: Source | None  # a line that reports it
    facts: tuple[str, ...] = ()  # ids of the facts that it states
    incidents: tuple[int, ...] = ()  # the numbers of those that it belongs to
    rank: int = 0  # a shortened story keeps the lowest
    is_essential: bool = False  # the postmortem has it
    is_routine: bool = False  # the page leaves it out


class Excerpt(NamedTuple):
    """The events that a page has room for, in order of time."""

    key_events: tuple[MergedEvent, ...]  # the few that matter most
    shown: tuple[MergedEvent, ...]  # the rows of the table without scripts, key events included
    total: int  # of all events, copies not counted
    copies: tuple[tuple[int, ...], ...]  # the numbers of the rows that are copies of one event, the most precise first


class ContextLine(NamedTuple):
    """A line that is quoted as proof, or is near such a line."""

    line: Evidence
    quoted: bool
    node: str | None = None  # the node that logged it; None: the file is not a log
    is_routine: bool = False  # a healthy cluster logs the like; marked only around the proof of a headline


class LineContext(NamedTuple):
    """A quoted line among its neighbours, and among what other nodes logged at that moment."""

    time: datetime | None  # of the quoted line; None: its file is not a log
    node: str | None
    lines: tuple[ContextLine, ...]  # in order of time


class Placement(NamedTuple):
    """Where a resource ran, and when."""

    resource: str
    node: str
    role: str | None
    begin: datetime | None
    end: datetime | None


class Mark(NamedTuple):
    """An event at one moment of the timeline, or several of the same kind within a short time."""

    time: datetime
    kind: str  # "failed", "fenced", "not-fenced", "lost", "quorum-lost", "quorum", "transition", "stopped", "change", "cleaned"
    words: tuple[tuple[str, str], ...]  # name and value of what its sentence mentions
    evidence: tuple[Evidence, ...]  # a few of the lines that report it; the text without time and host
    occurrences: int = 1
    last_time: datetime | None = None  # time of the latest of several
    facts: tuple[str, ...] = ()  # ids of the facts that it shows; empty for a plan or a transition


class Bar(NamedTuple):
    """A time that a node or a resource spent in one state."""

    begin: datetime
    end: datetime
    state: str  # of a node "online", "lost", ...; of a resource "started", "promoted", "down", "twice", ...
    node: str | None = None  # where the resource ran
    is_dc: bool = False  # the node was the DC
    quantity: int = 0  # how many nodes run a clone, or how many changes a "busy" bar merges
    evidence: Evidence | None = None
    track: int = 0  # position from the top among bars that overlap
    tracks: int = 1  # number of bars that overlap
    facts: tuple[str, ...] = ()  # ids of the facts that it shows
    outage: Fact | None = None  # the outage whose start or duration is in the label; the bar may show only a part of it


class Lane(NamedTuple):
    """One row of the timeline."""

    name: str
    kind: str  # "node", "resource", "group", "clone", "partitions", "changes", ...
    bars: tuple[Bar, ...] = ()
    marks: tuple[Mark, ...] = ()
    members: tuple[Lane, ...] = ()  # lanes that are folded into this one
    note: str | None = None  # the agent of a resource
    instance_of: str | None = None  # the cloned resource, if the lane has the name of a node that ran it
    departures: tuple[
        tuple[datetime, tuple[str, ...]], ...
    ] = ()  # when a node left, and the lanes that this interrupted


class Density(NamedTuple):
    """The number of log lines and of errors over time, in bins of equal length."""

    bins: int
    maxima: tuple[int, int]  # the highest number of lines, and of errors, in a bin
    counts: tuple[tuple[int, int, int], ...]  # number of the bin, lines, errors; without empty bins


class Timeline(NamedTuple):
    """The cluster's history as lanes over time."""

    begin: datetime
    end: datetime
    focus: tuple[datetime, datetime] | None  # the time of the failures, if it is a small part of the whole
    letters: dict[str, str]  # node -> its letter
    nodes: tuple[Lane, ...]  # only affected nodes; the same goes for `resources`
    resources: tuple[Lane, ...]
    quiet_lanes: tuple[Lane, ...]  # all other nodes and resources
    cluster: tuple[Lane, ...]  # partitions, changes of the configuration
    density: tuple[Density, ...]  # from coarse to fine

    @property
    def lanes(self) -> tuple[Lane, ...]:
        """The lanes from the top, without the members of groups and clones."""
        return (*self.nodes, *self.resources, *self.quiet_lanes, *self.cluster)


class FormRow(NamedTuple):
    """A row of the postmortem's form.  It has contents, a gap, or both."""

    label: str
    contents: str
    question: str = ""  # for the author, on what the files leave open


class PostmortemEvent(NamedTuple):
    """A row of the postmortem's timeline."""

    when: str
    who: str  # empty if nobody acted, or the files do not show who did
    what: str
    facts: tuple[str, ...]  # ids of the facts that it states


class Postmortem(NamedTuple):
    """The draft of an account of an incident, for people who do not run the cluster."""

    title: str
    opening: str
    timeline_heading: str
    timeline: tuple[PostmortemEvent, ...]
    form: tuple[FormRow, ...] = ()  # empty if nothing went wrong
    questions: tuple[str, ...] = ()  # that no file can answer
    proposals: tuple[str, ...] = ()
    quotations: tuple[tuple[str, str, Evidence | None], ...] = ()  # who said it, if that is known; the words; the line
    notes: tuple[str, ...] = ()  # what the files lack, and the terms

    @property
    def names_actors(self) -> bool:
        """Whether the timeline needs a column for who acted."""
        return any(event.who for event in self.timeline)


class SoftwareVersion(NamedTuple):
    """The version of a program, a package, the distribution or the kernel."""

    name: str
    version: str | None
    nodes: tuple[str, ...] = ()  # that have it, if the nodes differ


class TicketDetails(NamedTuple):
    """What a ticket adds for a reader without the bundle."""

    agents: tuple[tuple[str, str], ...] = ()  # each resource or fence device that failed, with its agent
    changes: tuple[Change, ...] = ()
    change_count: int = 0  # including those that are not listed
    settings: tuple[ConfigurationRow, ...] = ()  # the most relevant first
    attachment_request: str | None = None  # which files would reveal the cause
    software: tuple[SoftwareVersion, ...] = ()


class IncidentTab(NamedTuple):
    """What the page shows of an incident besides the one that the report tells."""

    entry: IncidentEntry
    answer: Answer
    findings: tuple[Finding, ...]
    postmortem: Postmortem
    story: tuple[StoryStep, ...]
    ticket: TicketDetails = TicketDetails()


@dataclass(kw_only=True, eq=False, repr=False)
class Report(Summary):
    """Everything that the outputs show of a cluster; fields with a default are filled only for the written files."""

    sources: tuple[str, ...]  # as given on the command line
    nodes: tuple[NodeState, ...]
    resources: tuple[ResourceState, ...]
    fail_counts: tuple[FailCount, ...]
    failed_operations: tuple[FailedOperation, ...]
    failure_groups: tuple[FailureGroup, ...]
    cards: tuple[NodeCard, ...]
    stopped_resources: tuple[ResourceState, ...]  # that ran on no node at the snapshot
    story: tuple[StoryStep, ...]  # empty for the default view of a terminal
    time_to_look_at: datetime | None  # in the logs, if the cause is open to doubt
    inputs: tuple[InputFile, ...]
    notes: tuple[str, ...]
    note_kinds: Mapping[str, NoteKind]
    timeline: Timeline | None  # None: no event has a time
    contexts: Mapping[Evidence, LineContext]  # by the quoted line
    excerpt: Excerpt  # for a terminal it is empty, unless there is no story
    events: EventTable = EventTable()  # noqa: RUF009 - a tuple
    quoted_rows: tuple[EventRow, ...] = ()  # quoted lines and changes; their numbers follow those of the events
    facts: tuple[WordedFact, ...] = ()
    placement: tuple[Placement, ...] = ()
    services: tuple[tuple[str, str], ...] = ()  # each resource of the status, with the name of its service
    charts: tuple[NodeCharts, ...] = ()
    copies: tuple[CopyPeriod, ...] = ()
    replication_gaps: tuple[GapEntry, ...] = ()
    downtime: tuple[DowntimeRow, ...] = ()
    settings: tuple[ConfigurationRow, ...] = ()
    changes: tuple[Change, ...] = ()
    placement_answers: ClusterAnswers | None = None  # None: no CIB shows the state of the nodes
    stale_nodes: tuple[NodeState, ...] = ()  # listed by the status, but not nodes of the cluster
    differences: tuple[NodeDifference, ...] = ()  # between the nodes, the relevant first
    postmortem: Postmortem | None = None
    incidents: tuple[IncidentEntry, ...] = ()  # for a terminal, only the latest and the main one
    incident_count: int = 0
    overview: Overview = Overview()  # noqa: RUF009 - a tuple
    tabs: tuple[IncidentTab, ...] = ()
    ticket: TicketDetails = TicketDetails()  # noqa: RUF009 - a tuple

    def on_tab(self, tab: IncidentTab) -> Report:
        """Return the report with the contents of a tab, and without the parts that cover the whole period."""
        return replace(
            self,
            answer=tab.answer,
            findings=tab.findings,
            incidents=(tab.entry,),
            story=tab.story,
            ticket=tab.ticket,
            timeline=None,
            failure_groups=(),
            differences=(),
            tabs=(),
        )

    @property
    def main_incident(self) -> IncidentEntry | None:
        """The incident that the answer is about."""
        return next((entry for entry in self.incidents if entry.number == self.answer.incident), None)

    @cached_property
    def other_incidents(self) -> tuple[IncidentEntry, ...]:
        """The other incidents that are over, if there are several.  The state and the findings tell those that last."""
        others = (entry for entry in self.incidents if entry.number != self.answer.incident and entry.end_us)
        return tuple(others) if self.incident_count > 1 else ()

    @cached_property
    def plan_references(self) -> PlanReferences:
        """The index of the answer's plan by finding."""
        return PlanReferences(self.answer)

    @cached_property
    def numbered_plan(self) -> tuple[RemedyStep, ...]:
        """The answer's plan, laid out once for report.md and the page's copy of that file."""
        return tuple(numbered(self.answer.plan))

    @property
    def headlines(self) -> tuple[Finding, ...]:
        """The findings that are the headline of the report, or of one of its incidents."""
        told = {block.incident for block in self.answer.blocks}
        answers = self.answer, *(tab.answer for tab in self.tabs if tab.entry.number not in told)
        headlines = (block.headline for answer in answers for block in answer.blocks)
        return tuple(headline.finding for headline in headlines if headline.finding is not None)

    @property
    def findings_below(self) -> tuple[Finding, ...]:
        """The findings other than the headlines."""
        headlines = {finding.number for finding in self.headlines}
        return tuple(finding for finding in self.findings if finding.number not in headlines)

    @property
    def zone_name(self) -> str:
        """The name of the zone in which its times are: "UTC", "UTC+09:00", "UTC+01:00/UTC+02:00"."""
        if not isinstance(self.zone, timezone):
            return ZoneWord(self.zone)
        return ZoneWord(next((time.tzname() for time in self.window if time), None) or "UTC")

    @property
    def risk_findings(self) -> tuple[Finding, ...]:
        """The findings about future risks, except the leading finding."""
        return tuple(finding for finding in self.other_findings if finding.claim.is_about_future)

    @property
    def dormant_bugs(self) -> tuple[Finding, ...]:
        """The findings on known bugs of which the files show no sign."""
        bugs = (finding for finding in self.other_findings if finding.claim.topic is Topic.KNOWN_BUG)
        return tuple(finding for finding in bugs if finding.severity == "notice")

    @property
    def snapshot_known(self) -> bool:
        """Whether a snapshot shows the state of nodes or resources."""
        return bool(self.nodes or self.resources)

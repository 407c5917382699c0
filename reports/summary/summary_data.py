"""The summary as plain data: what the short outputs show, and the base class of the full report.

Times are aware datetimes in UTC; unknown is None.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date, datetime, tzinfo
from functools import cached_property
from typing import NamedTuple, Self

from ha_report.cluster.model.core import ClusterFacts, Evidence, FailedOperation, Source
from ha_report.cluster.model.service_state import ServiceState
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import words_in
from ha_report.results.finding import Finding
from reports.summary.answer_data import Answer, Headline, StateLine
from reports.text.local_times import in_zone, lacks_date

CERTAIN_TROUBLES = ("down", "runs twice", "not promoted")

# A line of the CIB, or a logged change to it whose content is on the following lines.
_BARE_XML = lazy_compile(r'^\s*<|<\w+ id="[^"]*"/>$')
_LONGEST_ELEMENT = 200  # characters: enough for a constraint, but not for the record of an operation
FIRST_LINES = 3  # the lines of a proof that are shown first; of different kinds if possible


class FailureGroup(NamedTuple):
    """Failed executions of one operation with one result on one node."""

    first: FailedOperation
    count: int  # type: ignore[assignment]  # in place of the method of tuples
    last_time: datetime | None
    exit_reasons: tuple[str, ...]  # distinct, in order of time
    sources: tuple[Source, ...]


def _is_short_element(text: str) -> bool:
    return text.startswith("<") and len(text) <= _LONGEST_ELEMENT


class Proof(NamedTuple):
    """The lines of a proof, in the order in which they are shown."""

    first: tuple[Evidence, ...]  # at most FIRST_LINES, the deciding line first
    rest: tuple[Evidence, ...]
    highlighted_words: tuple[str, ...]  # the deciding words
    states_claim: bool = True  # the first line says what is claimed, and does not just show the circumstances
    is_result: bool = False  # it only reports how an operation ended

    @property
    def deciding(self) -> tuple[Evidence, ...]:
        """The one line that is shown by default; empty if the first lines are all XML, which is hard to read."""
        return tuple(line for line in self.first if not _BARE_XML.search(line.text))[:1]

    @property
    def below_headline(self) -> tuple[Evidence, ...]:
        """The line below the headline of the page.  A short line of the CIB will do there if its deciding words are marked."""
        if self.deciding or not self.highlighted_words:
            return self.deciding
        return tuple(line for line in self.first[:1] if _is_short_element(line.text.strip()))

    @property
    def supporting(self) -> tuple[Evidence, ...]:
        """All other lines."""
        return tuple(line for line in (*self.first, *self.rest) if line not in self.deciding)


@dataclass(kw_only=True, eq=False, repr=False)
class Summary:
    """What the short outputs show of a cluster."""

    version: str  # of the program that made it
    zone: tzinfo  # of the cluster's logs
    window: tuple[datetime | None, datetime | None]
    state: ServiceState
    answer: Answer
    cluster: ClusterFacts
    node_names: frozenset[str]  # of all nodes that a snapshot, a failure or a log names
    findings: tuple[Finding, ...]
    proofs: Mapping[tuple[Evidence, ...], Proof]  # by the lines of a finding or headline
    running_by_resource: tuple[tuple[str, bool], ...] = ()  # each resource whose state is known, and whether it runs
    unread: tuple[str, ...] = ()  # a message for each part of the input that could not be read

    @property
    def headline(self) -> Headline:
        """The headline of the answer."""
        return self.answer.headline

    @property
    def state_lines(self) -> tuple[StateLine, ...]:
        """The state lines of the answer."""
        return self.answer.state_lines

    def proof(self, evidence: tuple[Evidence, ...]) -> Proof:
        """Return the lines of a finding or a headline in the order in which they are shown."""
        return self.proofs.get(evidence) or Proof(evidence[:FIRST_LINES], evidence[FIRST_LINES:], ())

    @property
    def other_findings(self) -> tuple[Finding, ...]:
        """The findings without the one that is the headline."""
        return tuple(finding for finding in self.findings if finding is not self.headline.finding)

    @cached_property
    def wrong_now(self) -> frozenset[str]:
        """The ids of the facts that the state lines report as bad."""
        return frozenset(fact for line in self.state_lines if line.kind == "bad" for fact in line.facts)

    @cached_property
    def in_local_time(self) -> Self:
        """A copy with all times, including those in sentences, in the time zone of the cluster's logs.

        A time that is not on the day on which the files end has its date.
        """
        return self.with_local_times(self)

    def with_local_times[T](self, data: T) -> T:
        """Return `data` with its times as `in_local_time` has them."""
        return in_zone(data, self.zone, self._undated_day)

    @cached_property
    def _undated_day(self) -> date | None:
        day = self.window[1].astimezone(self.zone).date() if self.window[1] else None
        findings = *self.answer.findings, *self.findings
        texts = [text for each in findings for text in (each.title, each.cause, each.wording.outcome)]
        texts += [part.sentence for each in findings for part in each.wording.parts]
        needs_dates = any(lacks_date(word, self.zone, day) for word in words_in(texts))  # in UTC, this saves the copy
        return day if needs_dates else None


def is_state_unknown(state: ServiceState) -> bool:
    """Return whether the files lack a complete status output that lists nodes or resources."""
    return state.is_cut_off or not (state.has_status and (state.members.total or state.resources))

"""Tells which lines of a paste stand apart from what the findings are about, so that no finding hides them.

Two lines belong to one part if their times are close.  If either has no time, they do unless an empty line or a prompt
lies between them.
"""

from collections.abc import Iterable, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Event, Source
from ha_report.cluster.time_tolerances import RECURRENCE_PAUSE
from ha_report.common.times import microseconds
from ha_report.logs.reader.pasted_text import paragraph_numbers
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding


class ToldParts:
    """The parts of the pastes that some findings are about."""

    def __init__(self, data: ClusterData, findings: Iterable[Finding]) -> None:
        """Notices and risks are about no trouble, so they account only for the lines that they quote."""
        self._paragraphs = paragraph_numbers(data)
        self._quoted: set[Source] = set()
        self._dated: set[int] = set()  # the paragraphs of findings with a time
        self._undated: set[int] = set()
        self._hours: dict[int, tuple[int, int]] = {}  # the first and last time of the findings in each
        self.has_error = False
        for finding in findings:
            self.add(finding)

    def add(self, finding: Finding) -> None:
        """Count a further finding as told."""
        sources = {Source(line.file, line.line) for line in finding.evidence}
        sources.update(Source(line.file, line.line) for part in finding.wording.parts for line in part.proof)
        self._quoted |= sources
        if finding.severity == "notice" or finding.claim.topic is Topic.RISK or finding.claim.at_end.is_cluster_stopped:
            return
        self.has_error |= finding.severity == "error"
        paragraphs = {self._paragraphs[source] for source in sources if source in self._paragraphs}
        if finding.time is None:
            self._undated |= paragraphs
            return
        self._dated |= paragraphs
        time_us = microseconds(finding.time)
        hour = time_us // RECURRENCE_PAUSE
        first_us, last_us = self._hours.get(hour, (time_us, time_us))
        self._hours[hour] = min(first_us, time_us), max(last_us, time_us)

    def is_apart(self, source: Source, time_us: int | None) -> bool:
        """Say whether a line is in a paste, and in no part that is told."""
        paragraph = self._paragraphs.get(source)
        if paragraph is None or source in self._quoted or paragraph in self._undated:
            return False
        if time_us is None:
            return paragraph not in self._dated
        hour = time_us // RECURRENCE_PAUSE
        near_us = [*self._hours.get(other, ()) for other in (hour - 1, hour, hour + 1)]
        return all(abs(time_us - each) > RECURRENCE_PAUSE for each in near_us)

    def events_apart(self, events: Sequence[Event]) -> list[Event]:
        """Return the events in other parts; none if a finding quotes one of them, as the others only repeat it."""
        if any(Source(event.file, event.line) in self._quoted for event in events):
            return []
        return [event for event in events if self.is_apart(Source(event.file, event.line), event.time_us)]

    def beside(self, finding: Finding) -> Finding:
        """Return the finding on another part, and count it as told.  It must not outrank an error that is understood."""
        if self.has_error and finding.severity == "error":
            finding = finding._replace(severity="warning")
        self.add(finding)
        return finding

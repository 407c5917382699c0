"""The evidence on a trouble.  It depends on the trouble alone, never on the cause that is chosen.

Each part is read when it is first asked for: by the decision, or by a report that shows the trouble.
"""

import re
from bisect import bisect_left, bisect_right
from collections.abc import Mapping, Sequence
from functools import cached_property
from operator import attrgetter

from ha_report.cluster.cluster_data import ClusterData, Window, per_cluster
from ha_report.cluster.model.changes import COMMAND, Change
from ha_report.cluster.model.core import Evidence, InputFile
from ha_report.cluster.nodes.service_config_differences import LineDifference
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, ROUNDING
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import end_of_moment, instant, utc
from ha_report.evidence.activities import Activity, activities_before
from ha_report.evidence.bystanders import bystanders_of
from ha_report.evidence.clues import passage_clues, unusual_clues
from ha_report.evidence.differs import differences_for, differing_lines_by_path
from ha_report.evidence.done import concerning, done_before, is_activity, is_typed_shell, since_last_start
from ha_report.evidence.peers import with_peer_clues
from ha_report.evidence.recent_changes import RecentChanges, recent_changes_before
from ha_report.evidence.said import said_in, undated_log_ends
from ha_report.evidence.stated_waits import stated_wait_in
from ha_report.evidence.statements import joined_statements
from ha_report.evidence.troubles.from_failures import trouble_of_failure
from ha_report.evidence.troubles.from_lost_nodes import NodeTrouble
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.evidence.unusual import messages_before, unusual_among
from ha_report.evidence.used_things import UsedThings, used_things
from ha_report.evidence.validity.attempts import since_known_well
from ha_report.evidence.voice import voice_of
from ha_report.history.changes.all_changes import changes_of
from ha_report.history.operations.cron_and_timer_jobs import jobs_before
from ha_report.history.operations.failed_and_healthy_periods import timed_out_run
from ha_report.history.operations.model import Failure
from ha_report.logs.reader.log_text import LineFilter
from ha_report.logs.reader.message import LogMessage
from ha_report.logs.reader.node_messages import system_lines, system_messages
from ha_report.logs.reader.scheduled_jobs import ScheduledJob
from ha_report.logs.reader.sessions import is_session_line
from ha_report.results.trouble_evidence import Clue, TroubleEvidence
lazy from ha_report.evidence.measures import measure_clues
lazy from ha_report.evidence.waited.all_clues import waited_clues
lazy from ha_report.evidence.waited.node_silence import NodeSilence, silence_of
lazy from ha_report.evidence.waited.slow_runs import LastingWait, wait_of_trouble

_UNIT_ENDS = lazy_compile(r"Stopping |\S+: \w+ process exited")


class LazyEvidence:
    """What the files show around one trouble."""

    def __init__(self, data: ClusterData, trouble: Trouble) -> None:
        self._data, self._trouble = data, trouble

    @cached_property
    def said(self) -> Sequence[LogMessage]:
        """What the service and its agent logged in this attempt, and not in a good one."""
        return said_in(self._data, self._trouble)

    @cached_property
    def log_ends(self) -> Sequence[LogMessage]:
        """The last messages of the service's logs that have no times."""
        return undated_log_ends(self._data, self._trouble)

    def logged(self, period: TimeRange, wanted: LineFilter, node: str | None = None) -> list[LogMessage]:
        """Return the system log of the trouble's node, or of another `node`, without logins and cron's records."""
        return system_messages(
            self._data, node or self._trouble.node, period, lambda line: wanted(line) and not is_session_line(line)
        )

    def lines_near(
        self, pattern: re.Pattern[str], node: str | None = None, time_us: int | None = None
    ) -> list[Evidence]:
        """Return the matching lines of the system and audit logs, by default around the trouble and on its node."""
        return system_lines(self._data, node or self._trouble.node, time_us or self._trouble.time_us, pattern)

    def changes_in(self, period: TimeRange) -> Sequence[Change]:
        """Return the changes to the cluster and its nodes in a period, in order."""
        changes, time_of = changes_of(self._data), attrgetter("time_us")
        first = bisect_left(changes, period.begin_us, key=time_of)
        return changes[first : bisect_right(changes, period.end_us, key=time_of)]

    @cached_property
    def recent_changes(self) -> RecentChanges:
        """The net changes since the trouble's subject last worked."""
        return recent_changes_before(self._data, self._trouble)

    def last_start_us(self, period: TimeRange) -> int:
        """Return from when on a change may be new to the service: its last good start before a period."""
        return since_last_start(self._data, self._trouble, period)

    @cached_property
    def commands(self) -> Sequence[Change]:
        """The commands that people ran on the trouble's node in its period."""
        node, period = self._trouble.node, self._trouble.period
        if period is None:
            return ()
        earlier = (change for change in self.changes_in(period) if change.time_us < period.end_us)
        return [change for change in earlier if change.kind == COMMAND and change.node == node]

    def activities_since(self, since_us: int) -> Sequence[Activity]:
        """Return what people, jobs and tools did on the node until the trouble, at least from `since_us` on."""
        node, time_us = self._trouble.node, self._trouble.time_us
        if node is None or time_us is None:
            return ()
        return activities_before(self._data, node, time_us, since_us)

    @property
    def scheduled_jobs(self) -> Sequence[Sequence[ScheduledJob]]:
        """For each of a monitor's first failures, the cron jobs and timers since its previous run."""
        return jobs_before(self._data, self._trouble.failure) if self._trouble.failure else ()

    def changes_concerning(self, period: TimeRange, used: UsedThings) -> list[Change]:
        """Return the changes since the service's last good start that may bear on a trouble in `period`."""
        changes = self.changes_in(period._replace(begin_us=since_last_start(self._data, self._trouble, period)))
        return list(concerning(self._data, self._trouble, period, used, changes))

    def done(self, period: TimeRange, used: UsedThings, messages: Sequence[LogMessage] = ()) -> tuple[Clue, ...]:
        """Return the changes, and the jobs among `messages`, as ranked clues."""
        return done_before(self._data, self._trouble, period, used, self.changes_concerning(period, used), messages)

    def _earlier_shells(self, period: TimeRange) -> list[LogMessage]:
        """Return the shells that people started in the minutes before `period`.  sudo logs nothing of what they typed."""
        minutes = TimeRange(max(period.end_us - CAUSE_TO_EFFECT, self.last_start_us(period)), period.begin_us)
        return list(filter(is_typed_shell, self.logged(minutes, lambda line: "; COMMAND=" in line)))

    def differing_lines(self, node: str, peer: str) -> Mapping[str, Sequence[LineDifference]]:
        """Return the lines in which the configuration files of two nodes differ, by path."""
        return differing_lines_by_path(self._data, node, peer)

    @cached_property
    def wait(self) -> LastingWait | None:
        """What the recorder saw the failed run wait for; for a lost node, its corosync."""
        if not self._data.recorder_files:
            return None
        return wait_of_trouble(self._data, self._trouble)

    @cached_property
    def stated_wait(self) -> LogMessage | None:
        """The message in which a service that timed out says what it was waiting for."""
        return stated_wait_in(self._data, self._trouble)

    @cached_property
    def silence(self) -> NodeSilence | None:
        """What the recorder saw a lost node do."""
        if not self._data.recorder_files:
            return None
        return silence_of(self._data, self._trouble)

    @cached_property
    def clues(self) -> TroubleEvidence | None:
        """All parts as ranked clues; None if the trouble has no time.  This compares all logs of the node."""
        data, trouble = self._data, self._trouble
        if trouble.period is None or trouble.time_us is None:
            return None
        quoted = {*message.lines for message in self.said}
        passage = [*self.said, *(message for message in self.log_ends if quoted.isdisjoint(message.lines))]
        has_hung = trouble.timed_out and trouble.has_agent_of("systemd")
        said = passage_clues(joined_statements(passage), has_hung=has_hung)
        begin_us, _ = since_known_well(data, trouble, trouble.period)
        period = TimeRange(begin_us, _end_of_service(trouble, passage) or _end_of_machine(trouble) or trouble.time_us)
        before, shapes = messages_before(data, trouble, period), {message.shape for message in passage}
        texts = (*trouble.reasons, *(clue.text for clue in said))
        used = used_things(data, voice_of(data, trouble), texts, before)
        others = (message for message in before if not is_activity(message) and message.shape not in shapes)
        run = timed_out_run(data, trouble.failure)
        # A job that began while the operation already hung was not done before it.
        before_run = [message for message in before if run is None or message.time_us <= run.begin_us + ROUNDING]
        done = self.done(period, used, [*self._earlier_shells(period), *before_run])
        evidence = TroubleEvidence(
            time=instant(trouble.time_us),
            has_logs=any(_covers(entry, trouble.time_us) for entry in data.inputs),
            said=with_peer_clues(data, trouble, said),
            unusual=unusual_clues(
                unusual_among(data, trouble, period, used, others),
                bystanders_of(data, trouble, period, used).wrote,
                names_nodes=trouble.kind is TroubleKind.SPLIT,
            ),
            done=done,
            as_of=utc(data.window_us[1]),
            differs=differences_for(data, trouble, period, used, done),
        )
        if run or data.recorder_files:
            evidence = evidence._replace(waited=waited_clues(data, trouble, run, self.wait, self.silence))
        if data.metric_files:
            return evidence._replace(waited=evidence.waited + measure_clues(data, trouble, len(evidence.waited)))
        return evidence


@per_cluster
def evidence_on(data: ClusterData, trouble: Trouble) -> LazyEvidence:
    """Return the evidence that the decision on a trouble and all outputs share."""
    return LazyEvidence(data, trouble)


def evidence_on_failure(data: ClusterData, failure: Failure) -> LazyEvidence:
    """Return the evidence on the trouble of a failed operation."""
    return evidence_on(data, trouble_of_failure(data, failure))


def _end_of_service(trouble: Trouble, passage: Sequence[LogMessage]) -> int | None:
    """Return when systemd saw the end that a monitor found later.  What came in between did not bring it about."""
    if trouble.operation != "monitor":
        return None
    for message in reversed(passage):
        if message.program == "systemd" and _UNIT_ENDS.match(message.text):
            return end_of_moment(message.time_us)
    return None


def _end_of_machine(trouble: Trouble) -> int | None:
    """Return the moment before a lost node booted, if the others missed it only later.  That boot is no evidence."""
    if isinstance(trouble, NodeTrouble) and trouble.boot_end and trouble.boot_end.boot.time_us < trouble.time_us:
        return trouble.boot_end.boot.time_us - ROUNDING
    return None


def _covers(entry: InputFile, time_us: int) -> bool:
    return (
        entry.is_log
        and entry.first_time_us is not None
        and Window(entry.first_time_us, entry.last_time_us).holds(time_us)
    )

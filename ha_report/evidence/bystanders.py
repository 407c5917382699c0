"""Tells the lines and jobs of other programs that bear on a trouble from those that only share its time.

On a real node, something logs an error every few seconds.  Such a line needs a tie to the trouble, and must not also
occur while all is well.
"""

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterator
from functools import cached_property

from ha_report.cluster.cluster_data import ClusterData, Window, per_cluster
from ha_report.cluster.config.constraint_graph import linked_resources
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import LONG_JOB, QUICK_COMMAND, TROUBLE_ONSET
from ha_report.evidence.machine_messages import can_hinder_resource, concerns_machine
from ha_report.evidence.routine import reports_trouble
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.evidence.unusual import speaks_for_machine
from ha_report.evidence.used_things import UsedThings
from ha_report.evidence.voice import Voice, voice_of, voice_of_resource
from ha_report.facts.all_facts import fact_with_id
from ha_report.history.nodes.departures import departures
from ha_report.history.operations.failed_and_healthy_periods import period_of
from ha_report.history.operations.folded_failures import failures_between
from ha_report.history.run_intervals import run_intervals_of
from ha_report.logs.reader.log_text import few_repeats
from ha_report.logs.reader.merged_logs import log_reader
from ha_report.logs.reader.message import LogMessage, Shape, is_outside_cluster

_OFTEN = 2  # once may be a first sign, or a rehearsal of what went wrong
_MAX_REPEATS, _MAX_LINES = 12, 6000  # that are read on each side of a trouble


class Bystanders:
    """Judges what others logged and did around one trouble.  `period` begins when all was last known to be well."""

    def __init__(self, data: ClusterData, trouble: Trouble, period: TimeRange, used: UsedThings) -> None:
        self._data, self._trouble, self._period, self._used = data, trouble, period, used

    def wrote(self, message: LogMessage) -> bool:
        """Say whether a message, or the job that it reports, is a bystander's."""
        if any(voice.wrote(message) for voice in self._voices):
            return False
        if self._is_on_other_subject(message) and not self._used.is_named_in(message.text):
            return True
        if speaks_for_machine(message.program) or message.program == "sudo" or self._used.is_named_in(message.text):
            # With such a tie, the same line a little earlier is a first sign.
            return self._is_usual(message, TROUBLE_ONSET)
        is_wait = self._trouble.timed_out or not self._trouble.resource
        if is_wait and self._period.begin_us <= message.time_us <= self._latest_cause_us:
            return self._is_usual(message, QUICK_COMMAND)
        return True

    def _is_on_other_subject(self, message: LogMessage) -> bool:
        """Say whether the subject of a message rules it out, whenever it was logged."""
        trouble = self._trouble
        if message.program == "kernel":
            return trouble.failure is not None and not trouble.timed_out and not can_hinder_resource(message.text)
        is_outsider = not (speaks_for_machine(message.program) or message.program in ("sudo", "systemd"))
        is_error_of_outsider = is_outsider and not message.resource and reports_trouble(message)
        is_loss = trouble.kind is TroubleKind.LOST_NODE
        return is_loss and is_error_of_outsider and not concerns_machine(message.program, message.text)

    @cached_property
    def _latest_cause_us(self) -> int:
        """By when the cause had struck.  Nodes can lose contact long before both sides have noticed."""
        facts = self._trouble.facts if self._trouble.kind is TroubleKind.SPLIT else ()
        return min((fact_with_id(self._data, each).time_us or END_OF_TIME for each in facts), default=END_OF_TIME)

    def _is_usual(self, message: LogMessage, distance_us: int) -> bool:
        """Say whether the like was logged on several occasions without a trouble, at some distance from this one."""
        occasions = set()
        for time_us in self._times_by_shape[message.shape]:
            is_apart = abs(time_us - message.time_us) > distance_us
            if is_apart and not any(begin_us <= time_us <= end_us for begin_us, end_us in self._troubled):
                occasions.add(time_us // QUICK_COMMAND)
                if len(occasions) == _OFTEN:
                    return True
        return False

    @cached_property
    def _voices(self) -> list[Voice]:
        """Those of the service, and of the resources that it needs."""
        resource = self._trouble.resource
        needed = {*linked_resources(self._data, kind, resource) for kind in ("order", "colocation")}
        return [voice_of(self._data, self._trouble), *(voice_of_resource(self._data, name) for name in sorted(needed))]

    @cached_property
    def _troubled(self) -> list[TimeRange]:
        """The period of this trouble, and those of its like: a cause that returns brings its lines with it."""
        data, resource, (begin_us, end_us) = self._data, self._trouble.resource, self._period
        if not resource:
            losses = (each.time_us for each in departures(data) if each.kind != "shutdown")
            return [self._period, *(TimeRange(time_us - (end_us - begin_us), time_us) for time_us in losses)]
        near = failures_between(data, begin_us - LONG_JOB, end_us + LONG_JOB)
        periods = filter(None, (period_of(data, failure) for failure in near if failure.resource == resource))
        return [self._until_recovery(period) for period in (self._period, *periods)]

    def _until_recovery(self, period: TimeRange) -> TimeRange:
        starts = _start_times(self._data, self._trouble.resource)
        return period._replace(end_us=starts[bisect_right(starts, period.end_us, hi=len(starts) - 1)])

    @cached_property
    def _times_by_shape(self) -> defaultdict[Shape, list[int]]:
        """When programs outside the cluster logged what, on any node, before the trouble and after the recovery."""
        begin_us, end_us = self._troubled[0]
        messages = list(self._messages(Window(None, begin_us), backwards=True))
        if end_us != END_OF_TIME:
            messages += self._messages(Window(end_us, None), backwards=False)
        times_us = defaultdict(list)
        for message in messages:
            times_us[message.shape].append(message.time_us)
        return times_us

    def _messages(self, window: Window, *, backwards: bool) -> Iterator[LogMessage]:
        is_new = few_repeats(_MAX_REPEATS)
        return log_reader(self._data).messages(
            window,
            wanted=lambda line: is_outside_cluster(line) and is_new(line),
            backwards=backwards,
            most_lines=_MAX_LINES,
            skipped=set(),  # a sample
        )


@per_cluster
def _start_times(data: ClusterData, resource: str) -> list[int]:
    return [*sorted(run.begin_us for run in run_intervals_of(data, resource)), END_OF_TIME]


@per_cluster
def bystanders_of(data: ClusterData, trouble: Trouble, period: TimeRange, used: UsedThings) -> Bystanders:
    """Return the judge that the parts of a trouble's evidence share, as it reads the logs."""
    return Bystanders(data, trouble, period, used)

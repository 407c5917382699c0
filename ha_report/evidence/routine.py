"""Tells routine messages from unusual ones, by the shapes of a bounded sample of messages from healthy periods."""

from bisect import bisect_right
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from functools import cache, cached_property
from itertools import islice

from ha_report.cluster.cluster_data import ClusterData, Window, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.model.core import Source, base_name
from ha_report.cluster.quotes import MAX_QUOTE_LENGTH
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import BASELINE_LOOK_BACK, SETTLED, TROUBLE_ONSET
from ha_report.common.message_clarity import Clarity, clarity
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import microseconds
from ha_report.history.nodes.departures import departures
from ha_report.history.operations.folded_failures import failures
from ha_report.history.run_intervals import run_intervals_of
from ha_report.logs.lines.collected_sections import collected_sections
from ha_report.logs.lines.message_form import is_complaint
from ha_report.logs.reader.jobs import cron_job_in
from ha_report.logs.reader.log_text import LineFilter, after_header, few_repeats
from ha_report.logs.reader.merged_logs import LogReader, log_reader, nodes_of
from ha_report.logs.reader.message import UNIT, LogMessage, Shape, is_outside_cluster, shape_of, text_and_level
from ha_report.logs.reader.node_messages import node_messages
from ha_report.logs.reader.sessions import is_login

_SAMPLES = 6  # windows in the healthy periods
_SAMPLE_LINES = 1500  # read in each window
_SAMPLE_MESSAGES = 250  # kept from each window
_REPEATED = 3  # how often the sample must have a complaint, or a notice of the cluster, for it to be routine
# What Pacemaker says at the level notice about each transition, whatever is in it.
_BOOKKEEPING = lazy_compile(
    r"State transition |Calculated transition |Transition \d+ \(Complete=|Initiating \w+ operation |Requesting local execution "
    r"|Transition \d+ aborted by (?:status-|operation |transient_attributes|deletion of lrm)|Setting last-failure-"
    r"|Result of (?:probe operation for \S+ on \S+ not running|monitor operation for \S+ on \S+ ok)"
)
# What the cluster says at every start.  One line each remains for corosync, for Pacemaker and for a new member.
_CLUSTER_START = lazy_compile(
    r"Additional logging available |Starting Pacemaker [A-Za-z]|Pacemaker [\w ]+ successfully started |Connecting to \w* ?cluster "
    r"|OCF resource agent search path |Fencer successfully connected|Setting #(?:attrd-protocol|feature-set)|Recorded \w+ .*writer"
    r"|Cluster does not have watchdog |\[\w+ *\] (?:Service engine loaded|server name: |Corosync built-in |Initializing trans"
    r"|totemknet init|Configuring link|Configured link |Using quorum provider|Sync (?:members|joined)|Completed service sync"
    r"|pmtud: MTU manually set|link: Resetting MTU|host: host: \d+ \(passive\) best link|common: crypto_\w+\.so has been loaded)"
)
# What every boot or login brings.  The units of services, and the steps of a shutdown, are not among it.
_SYSTEM_START = lazy_compile(
    r"systemd: (?:Reached target (?!.*(?i:shutdown|reboot|power|halt|sleep|emergency|rescue))|Listening on |Created slice "
    r"|Queued start job |(?:Starting |Started |Finished )?(?:user[@-]|dbus\.socket|[\w-]*getty[\w@-]*\.service"
    r"|systemd-(?:sysusers|journal-flush|tmpfiles-setup|update-utmp|user-sessions|binfmt|pcrphase|machine-id|logind))(?!.*(?i:fail|kill)))"
    r"|systemd-journald: (?:(?:Runtime|System) Journal |Time spent on flushing |Received client request )|sshd: pam_env\("
)
_ACTION_FAILED = lazy_compile(r"\S+ (?!monitor)\w+ \(call \d+[^)]*\) exited with status [1-9]")  # at the level info
_CONTROLLERS = ("pacemaker-controld", "crmd")
_DETAIL_LEVELS = ("info", "debug")
_TROUBLE_LEVELS = ("warning", "error", "crit")


class UsualMessages:
    """The baseline: what the nodes log while all is well.  Each part is learnt when it is first needed."""

    def __init__(self, data: ClusterData, reader: LogReader, *suspect: TimeRange) -> None:
        """The `suspect` periods do not count as healthy."""
        self._data, self._reader, self._suspect = data, reader, suspect
        self._shapes_in = cache(self._learn_period)  # the failures of a resource share its good starts

    @cached_property
    def _counts(self) -> Counter[Shape]:
        """The shapes of the first messages in each of a few windows, which are spread over the healthy periods."""
        is_wanted = varied_lines(_REPEATED + 1)
        windows = _sample_windows(healthy_periods(self._data, *self._suspect))
        samples = (
            self._reader.messages(window, wanted=is_wanted, most_lines=_SAMPLE_LINES, skipped=set())
            for window in windows
        )
        return Counter(message.shape for sample in samples for message in islice(sample, _SAMPLE_MESSAGES))

    @cached_property
    def _earlier_starts(self) -> dict[Shape, set[str]]:
        names: dict[Shape, set[str]] = {}
        for node in nodes_of(self._data):
            for name, lines in collected_sections(self._data, node, "last_starts.txt").items():
                for line in lines:
                    fields = self._data.fields_of(line.text)
                    text, _ = text_and_level(after_header(line.text, fields))
                    names.setdefault((fields.program, shape_of(text)), set()).add(name)
        return names

    def _learn_period(self, node: str | None, period: TimeRange, writer: str, log: str) -> set[Shape]:
        """Return the shapes of one writer, so that a talkative program cannot crowd it out."""
        messages = node_messages(
            self._data,
            node,
            period,
            wanted=lambda line: writer in line and is_outside_cluster(line),
            own_logs=lambda path: _log_name(path) == log,
        )
        return {message.shape for message in messages}

    def has_seen_in(self, periods: Iterable[tuple[str | None, TimeRange]], message: LogMessage) -> bool:
        """Say whether a message of this shape was logged in one of the healthy `periods`, on that period's node.

        This reads the periods themselves, as the sample may miss a start.
        """
        unit = UNIT.search(message.text, 0, MAX_QUOTE_LENGTH) if message.program == "systemd" else None
        writer = unit[0] if unit else base_name(message.resource or message.program or "")
        log = _log_name(message.origin or message.source.file)
        return any(message.shape in self._shapes_in(node, period, writer, log) for node, period in periods)

    def earlier_starts_with(self, message: LogMessage) -> set[str]:
        """Return the resources and units that logged a message of this shape at a good start before the logs begin."""
        return self._earlier_starts.get(message.shape, set())

    def is_routine(self, message: LogMessage) -> bool:
        """Say whether a healthy cluster logs such a message.  Without a healthy period, the level decides."""
        if message.is_from_cluster:
            if " exited with status " in message.text and _ACTION_FAILED.match(message.text, 0, MAX_QUOTE_LENGTH):
                return False
            return self._is_routine_of_cluster(message) or self._keeps_coming(message)
        if self._is_routine_of_system(message):
            return True
        return self._keeps_coming(message) if _is_command(message) else self.has_seen(message)

    def _keeps_coming(self, message: LogMessage) -> bool:
        return not message.text.startswith("Result of ") and self._counts[message.shape] >= _REPEATED

    def is_standing_error(self, message: LogMessage) -> bool:
        """Say whether a message reports trouble, and is routine only because it keeps coming."""
        if not reports_trouble(message) or self._counts[message.shape] < _REPEATED or _is_command(message):
            return False
        if message.level is None and clarity(message.text[:MAX_QUOTE_LENGTH]) < Clarity.TROUBLE:
            return False  # a mere "no" or "not" is too little
        is_always_routine = self._is_routine_of_cluster if message.is_from_cluster else self._is_routine_of_system
        return self.is_routine(message) and not is_always_routine(message)

    def is_trouble(self, message: LogMessage) -> bool:
        """Like `reports_trouble`, but also true of a failed operation's result, which Pacemaker logs as a notice."""
        return reports_trouble(message) or not _failure_lines(self._data).isdisjoint((message.source, *message.twins))

    def has_seen(self, message: LogMessage) -> bool:
        """Say whether the sample has this shape.  A complaint or two may be the first signs of a trouble, and do not count."""
        count = self._counts[message.shape]
        return count >= _REPEATED or (count > 0 and not reports_trouble(message))

    def _is_routine_of_cluster(self, message: LogMessage) -> bool:
        """Say whether the cluster's `message` is routine, whatever the sample has."""
        if message.level in _DETAIL_LEVELS:
            return True
        text = message.text[:MAX_QUOTE_LENGTH]
        if text.endswith("state is now member") and message.program not in _CONTROLLERS:
            return True  # each daemon says so, and only the controller's line is kept
        return bool(_BOOKKEEPING.match(text) or _CLUSTER_START.match(text)) or self._data.is_harmless(text)

    def _is_routine_of_system(self, message: LogMessage) -> bool:
        """Say whether another program's `message` is routine, even if the sample lacks its shape."""
        text = message.text[:MAX_QUOTE_LENGTH]
        if _is_command(message):
            return False
        if is_login(message) or _SYSTEM_START.match(f"{message.program}: {text}"):
            return True
        if message.level not in _DETAIL_LEVELS or is_complaint(text):
            return False
        if message.resource:
            return True  # agents narrate each monitor, in words that vary with the roles of the nodes
        return not self._counts  # without a sample, the level decides


@per_cluster
def _failure_lines(data: ClusterData) -> set[Source]:
    return {source for failure in failures(data) for run in failure.operations for source in run.sources}


def _is_command(message: LogMessage) -> bool:
    return "; COMMAND=" in message.text or cron_job_in(message) is not None


def reports_trouble(message: LogMessage) -> bool:
    """Say whether a message's level, or else its words, show that something is wrong."""
    if message.level:
        return message.level in _TROUBLE_LEVELS
    return is_complaint(message.text[:MAX_QUOTE_LENGTH])


@per_cluster
def baseline(data: ClusterData) -> UsualMessages:
    """Return what the nodes of a cluster usually log."""
    return UsualMessages(data, log_reader(data))


def baseline_beside(data: ClusterData, time_us: int | None) -> UsualMessages:
    """Return what is usual apart from a moment in question.  If nothing failed then, its lines would vouch for themselves."""
    if time_us is None or not any(begin_us <= time_us <= end_us for begin_us, end_us in healthy_periods(data)):
        return baseline(data)
    return UsualMessages(data, log_reader(data), TimeRange(time_us, time_us))


def _log_name(path: str) -> str:
    return path.rpartition("/")[2].removesuffix(".old")


def varied_lines(repeats: int) -> LineFilter:
    """Return a filter that drops further repeats of a line, and the bulk of pacemaker.log, which is routine by its level."""
    is_new = few_repeats(repeats)
    return lambda line: "\tinfo: " not in line and is_new(line)


def _sample_windows(periods: Sequence[TimeRange]) -> Iterator[Window]:
    """Cut the longest periods into equal windows, at most `_SAMPLES` in all."""
    longest = sorted(periods, key=lambda period: period.end_us - period.begin_us, reverse=True)[:_SAMPLES]
    for begin_us, end_us in longest:
        step_us = (end_us - begin_us) // (_SAMPLES // len(longest)) + 1
        for first_us in range(begin_us, end_us, step_us):
            yield Window(first_us, min(first_us + step_us - 1, end_us))


@per_cluster
def healthy_periods(data: ClusterData, *suspect: TimeRange) -> list[TimeRange]:
    """Return the periods without a failure or a lost node, its first signs, or the recovery from it."""
    troubled = sorted([*_troubled_periods(data), *suspect])
    # Long logs can afford a wide margin for the first signs.
    wide = _periods_between(data, troubled, BASELINE_LOOK_BACK)
    if sum(end_us - begin_us for begin_us, end_us in wide) >= BASELINE_LOOK_BACK:
        return wide
    return _periods_between(data, troubled, TROUBLE_ONSET)


def _periods_between(data: ClusterData, troubled: Iterable[TimeRange], margin_us: int) -> list[TimeRange]:
    begin_us, last_us = data.window_us
    if begin_us is None or last_us is None:
        return []
    periods = []
    for trouble in troubled:
        periods.append(TimeRange(begin_us, min(trouble.begin_us - margin_us, last_us)))
        begin_us = max(begin_us, trouble.end_us + SETTLED)
    periods.append(TimeRange(begin_us, last_us))
    return [period for period in periods if period.begin_us < period.end_us]


def _troubled_periods(data: ClusterData) -> Iterator[TimeRange]:
    for departure in departures(data):
        if departure.kind != "shutdown":
            yield TimeRange(departure.time_us, departure.back_us or END_OF_TIME)
    for failure in failures(data):
        starts = _starts_of(data, failure.resource)
        for run in failure.operations:
            if run.time is not None:
                failed_us = microseconds(run.time)
                next_start_us = starts[bisect_right(starts, failed_us)]
                yield TimeRange(failed_us, next_start_us)


@per_cluster
def _starts_of(data: ClusterData, resource: str) -> list[int]:
    return [*sorted(run.begin_us for run in run_intervals_of(data, resource)), END_OF_TIME]

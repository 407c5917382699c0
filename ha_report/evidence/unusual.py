"""What other programs and the kernel logged shortly before a trouble, and do not usually log."""

from collections import Counter
from collections.abc import Iterable

from ha_report.cluster.cluster_data import ClusterData, Window, per_cluster
from ha_report.cluster.grouping import grouped
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import TROUBLE_ONSET
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND, end_of_moment
from ha_report.evidence.clues import clue_of
from ha_report.evidence.routine import baseline, reports_trouble
from ha_report.evidence.said import is_usual
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.evidence.used_things import UsedThings, concerns_network
from ha_report.evidence.validity.attempts import follows_report
from ha_report.evidence.validity.errors import is_of_earlier_run, valid_for
from ha_report.evidence.voice import voice_of, writer_of
from ha_report.history.operations.folded_failures import failures_at
from ha_report.logs.reader.log_text import LineFilter, few_repeats
from ha_report.logs.reader.merged_logs import log_reader
from ha_report.logs.reader.message import LogMessage, is_outside_cluster
from ha_report.logs.reader.node_messages import MAX_LINES_READ
from ha_report.logs.reader.sessions import is_login

_MAX_MESSAGES = 1000
_MAX_OF_PROGRAM, _MAX_REPEATS = 200, 4
# Like the kernel, a hypervisor's agent speaks of the whole machine, such as of a freeze for a snapshot.
_GUEST_AGENT = lazy_compile(r"qemu-ga|vmtoolsd|vmsvc|hv_\w+_daemon|waagent")
_ACCOUNT_CREATORS = ("useradd", "groupadd", "adduser", "addgroup")  # a new account brings no machine down
_TAG = lazy_compile(r" ([A-Za-z(][^\s\[:]{0,60})(?:\[\d+\])?: ")


def _fair_share() -> LineFilter:
    """Return a filter that passes over the cluster's lines, repeats, and the surplus of a talkative program."""
    counts: Counter[str | None] = Counter()
    is_new = few_repeats(_MAX_REPEATS)

    def is_wanted(line: str) -> bool:
        if not (is_new(line) or "; COMMAND=" in line) or not is_outside_cluster(line):
            return False
        tag = _TAG.search(line)
        program = tag[1] if tag else None
        counts[program] += 1
        return counts[program] <= _MAX_OF_PROGRAM

    return is_wanted


def messages_before(data: ClusterData, trouble: Trouble, period: TimeRange) -> list[LogMessage]:
    """Return what programs outside the cluster logged on a trouble's node in `period`, and when its first signs may show."""
    window = Window(min(period.begin_us, period.end_us - TROUBLE_ONSET), end_of_moment(period.end_us))
    nodes = [trouble.node] if trouble.node else []
    latest = log_reader(data).messages(
        window,
        nodes,
        files=_distinct_logs(data),
        wanted=_fair_share(),
        backwards=True,
        most_lines=MAX_LINES_READ,
        most_messages=_MAX_MESSAGES,
    )
    return [message for message in latest if not _is_of_cluster(message)][::-1]


@per_cluster
def _distinct_logs(data: ClusterData) -> set[str]:
    """Return the logs without their copies, which would use up a program's share.  A copy has the same size and times."""
    logs = log_reader(data).logs
    dated = (entry for entry in data.inputs if entry.path in logs and entry.first_time_us is not None)
    alike = grouped(
        dated, lambda entry: (logs[entry.path].writers, entry.bytes, entry.first_time_us, entry.last_time_us)
    )
    return logs.keys() - {copy.path for entries in alike.values() for copy in entries[1:]}


def _is_of_cluster(message: LogMessage) -> bool:
    """Say whether the cluster or one of its shells wrote a message; what those did is among the changes."""
    return message.is_from_cluster or str(message.program).startswith(("crmsh", "pcsd"))


def unusual_among(
    data: ClusterData, trouble: Trouble, period: TimeRange, used: UsedThings, messages: Iterable[LogMessage]
) -> list[LogMessage]:
    """Return the unusual messages, the last of each shape."""
    earlier = [each for each in messages if not follows_report(trouble, each.source, *each.twins)]
    own = list(filter(voice_of(data, trouble).wrote, earlier))
    expired = set(own).difference(valid_for(data, trouble, own))
    latest = {each.shape: each for each in earlier if each.text and not is_login(each) and each not in expired}
    unusual = (
        message
        for message in latest.values()
        if _may_matter(data, trouble, period, used, message) and not baseline(data).has_seen(message)
    )
    return sorted(unusual, key=lambda message: message.time_us)


def _may_matter(data: ClusterData, trouble: Trouble, period: TimeRange, used: UsedThings, message: LogMessage) -> bool:
    """Within `period`, most messages of outsiders may.  Before it, errors do, and what names a thing of the service."""
    is_within, is_error = message.time_us >= period.begin_us, message.level in ("error", "crit")
    voice = voice_of(data, trouble)
    if voice.wrote(message):
        if is_within and voice.shares_tag(message):
            return not is_usual(data, trouble, message)
        is_first_sign = not is_within and trouble.operation == "monitor" and is_error
        return is_first_sign and not is_of_earlier_run(data, trouble, message, period.end_us)
    if _finds_it_gone(trouble, period, message) or data.is_harmless(message.text):
        return False
    if resource := _resource_behind(data, message):
        return is_within and is_error and not _has_own_finding(data, resource, message, period)
    if _is_system_manager(message):
        return is_within and reports_trouble(message)
    if message.program == "kernel":
        return is_within or reports_trouble(message)
    if is_error or used.is_named_in(message.text):
        return True
    return is_within and not _is_beside_the_point(trouble, message)


def _finds_it_gone(trouble: Trouble, period: TimeRange, message: LogMessage) -> bool:
    """Say whether a client was refused in the very second in which a running service ended."""
    is_at_end = trouble.operation == "monitor" and message.second_us + SECOND >= period.end_us
    return is_at_end and "Connection refused" in message.text


def _is_beside_the_point(trouble: Trouble, message: LogMessage) -> bool:
    """Say whether an outsider's message is harmless, and silent on the failed resource.  It may hold business data.

    Why a whole machine went down or stood still, in contrast, is often in a line that sounds harmless.
    """
    if _GUEST_AGENT.match(message.program or ""):
        return False
    if trouble.kind is TroubleKind.SPLIT:
        return not concerns_network(f"{message.program} {message.text}") and clue_of(message).is_minor
    if not trouble.resource:
        return message.program in _ACCOUNT_CREATORS
    return trouble.resource not in message.text and clue_of(message).is_minor


def speaks_for_machine(program: str | None) -> bool:
    """Say whether a program is the kernel or a hypervisor's agent."""
    return program == "kernel" or _GUEST_AGENT.match(program or "") is not None


def _is_system_manager(message: LogMessage) -> bool:
    return message.program in ("systemd", "(systemd)", "systemd-logind", "systemd-journald", "dbus-daemon")


def _has_own_finding(data: ClusterData, resource: str, message: LogMessage, period: TimeRange) -> bool:
    """Say whether another resource failed at about the time of its message."""
    near = Window(message.time_us - TROUBLE_ONSET, period.end_us + TROUBLE_ONSET)
    return any(near.holds(failure.time_us) for failure in failures_at(data, resource, message.node))


def _resource_behind(data: ClusterData, message: LogMessage) -> str | None:
    """Return the resource whose agent, service or unit a message is of."""
    return message.resource or writer_of(data, message)

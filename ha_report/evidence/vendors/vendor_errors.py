"""Picks the error that made an instance give up, among those that its agent passes on and its traces hold.

The oracle agent discards the output of `startup mount`, and goes on after `alter database open` has failed.  oralsnr
tries tnsping before it reports why the listener did not start.  So their first errors are often mere consequences.
Sources: oracle_start() in heartbeat/oracle, oralsnr_start() in heartbeat/oralsnr, and heartbeat/db2 of resource-agents.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.core import Evidence
from ha_report.common.message_clarity import Clarity, clarity
from ha_report.common.safe_regex import lazy_compile
from ha_report.evidence.said import is_usual
from ha_report.evidence.troubles.model import Trouble
from ha_report.evidence.vendors.instance_ends import instance_logs
from ha_report.evidence.vendors.instances import instance_of
from ha_report.logs.reader.message import LogMessage

_CODE = r"\b(?:(?:ORA|TNS|LRM|NL)-\d{5}:|(?:SQL|ADM)\d{4,5}[NCE]\b|Linux[\w-]{0,10} Error: \d)"
_CODED_ERROR = lazy_compile(rf"{_CODE}.{{0,300}}?(?={_CODE}|#012|\\n|Additional information|Process ID:|$)")
# These say only that the instance is down, not open or being stopped, or are warnings.
_CONSEQUENCE = lazy_compile(
    r"ORA-(?:01012|0103[34]|0108[19]|0109[02]|01109|01219|01507|0311[34]|27101|28002|32004)|TNS-(?:12541|12560|00511)"
    r"|SQL(?:1024|1026|1032|1224)N|ORA-\d{5}: (?i:warning)\b(?!.{0,120} is 100(?:\.0+)?% used)"
)
_ON_THE_WAY = lazy_compile(r"sqlplus output: |tnsping \S* ?failed|getipc' failed|error found, trying")
_ORACLE_ENDS = lazy_compile(
    r"(?:\w+ ){0,2}[Pp]rocess .{0,80}died unexpectedly|\w+ \(ospid: ?\d*\): terminating the instance due to.*"
    r"|instance state is not OPEN \(dbstat output: [A-Z ]+\)"
)
_DEAD_PROCESS = lazy_compile(r"\b([A-Z]{2}[A-Z\d]{2})\b.{0,80}died unexpectedly")
_MARKED_ERROR = lazy_compile(r"\*\*\* ?(?:ERROR|LOG \w+) ?=> ?(.*?)(?: \[[\w.]+ +\d+\])?\s*$")  # of developer traces
_ACCOUNT_SERVICES = ("nslcd", "sssd", "winbindd", "nscd")
_UNANSWERED = lazy_compile(r"(?i)timed out|no available|offline|can't contact")
_HUNG_MOUNT = lazy_compile(r"nfs: server \S+ not responding")
_INTERNAL_ERRORS = ("ORA-00600", "ORA-07445")  # these can be why a process died
_MAX_STACK = 6  # errors


class VendorError(NamedTuple):
    """An error in a message."""

    words: str
    line: Evidence
    message: LogMessage

    @property
    def has_code(self) -> bool:
        """Whether it has a number in its vendor's catalogue of errors."""
        return _CODED_ERROR.match(self.words) is not None

    @property
    def dead_process(self) -> str | None:
        """The background process whose death it reports."""
        match = _DEAD_PROCESS.search(self.words)
        return match[1] if match else None


@per_cluster
def error_stack(data: ClusterData, trouble: Trouble) -> list[VendorError]:
    """Return the deciding error, followed by those that give its details, such as a file and the system's reason."""
    if trouble.period is None:
        return []
    logs = instance_logs(data, trouble)
    agent = [message for message in logs.system if message.resource == trouble.resource]
    traces = [
        message for message in logs.traces if _CODED_ERROR.search(message.text) or not is_usual(data, trouble, message)
    ]
    final = _coded_stack([message for message in agent if not _ON_THE_WAY.search(message.text)])
    traced = _coded_stack(traces)
    if trouble.operation == "monitor" and not any(error.words.startswith(_INTERNAL_ERRORS) for error in traced):
        # The instance had survived its other errors.
        deaths = [error for error in _uncoded_errors(traces) if error.words.endswith("died unexpectedly")]
        if deaths:
            return deaths
    if final and not any(error.words[:9] == final[0].words[:9] for error in traced):
        return final
    coded = max(final, traced, key=len) or _coded_stack(agent)
    return coded or _uncoded_errors([*traces, *agent]) or _errors_by_level(traces)


def _coded_stack(messages: Sequence[LogMessage]) -> list[VendorError]:
    errors = {error.words: error for error in reversed(list(_coded_errors(messages)))}
    stack: list[VendorError] = []
    for error in sorted(
        errors.values(), key=lambda each: (each.message.time_us, each.line.line, each.line.text.find(each.words))
    ):
        is_detail_of_consequence = not stack and error.words.startswith("Linux")
        if not is_detail_of_consequence and not _CONSEQUENCE.match(error.words):
            stack.append(error)
    return stack[:_MAX_STACK]


def _coded_errors(messages: Sequence[LogMessage]) -> Iterator[VendorError]:
    for message in messages:
        for line in message.lines:
            for match in _CODED_ERROR.finditer(line.text):
                words = match[0].rstrip(" .")
                if words.count(")") > words.count("("):  # the agent's own bracket
                    words = words.removesuffix(")").rstrip(".")
                yield VendorError(words, line, message)


def _uncoded_errors(messages: Sequence[LogMessage]) -> list[VendorError]:
    errors = []
    for message in messages:
        for line in message.lines:
            if marked := _MARKED_ERROR.search(line.text):
                errors.append(VendorError(marked[1], line, message))
            elif ended := _ORACLE_ENDS.search(line.text):
                errors.append(VendorError(ended[0], line, message))
    return sorted(errors, key=lambda error: clarity(error.words) < Clarity.REASON)[:2]


def _errors_by_level(traces: Sequence[LogMessage]) -> list[VendorError]:
    """Return the first message that its trace marks as an error, preferably one with a reason."""
    errors = [
        VendorError(message.text, message.lines[0], message)
        for message in traces
        if message.level in ("error", "crit") and len(message.lines) == 1
    ]
    return sorted(errors, key=lambda error: clarity(error.words) < Clarity.REASON)[:1]


def stalled_dependency(data: ClusterData, trouble: Trouble) -> LogMessage | None:
    """Return a report that an NFS server or the directory of accounts did not answer, best one that names the account."""
    reports = [message for message in instance_logs(data, trouble).system if _reports_stall(message)]
    account = instance_of(data, trouble).account
    return min(reports, key=lambda message: account is None or account not in message.text, default=None)


def _reports_stall(message: LogMessage) -> bool:
    if message.program == "kernel":
        return _HUNG_MOUNT.search(message.text) is not None
    return str(message.program).startswith(_ACCOUNT_SERVICES) and _UNANSWERED.search(message.text) is not None

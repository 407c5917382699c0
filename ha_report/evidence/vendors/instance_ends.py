"""Finds what ended an instance before its monitor failed: a request, a crash, a signal or the kernel.

The wording of SAP's traces is not published, so only words that mean the same in any program count there: the number
of a signal, and "stop" or "start" in the log of the service that takes such requests.
Sources: sudoers(5); mm/oom_kill.c and arch/x86/mm/fault.c of Linux; signal(7).
"""

import re
from collections.abc import Iterator, Sequence
from enum import Enum
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, Window, per_cluster
from ha_report.cluster.event_lookups import START_OF_TIME
from ha_report.cluster.nodes.node_paths import cluster_mounts, is_below
from ha_report.cluster.time_tolerances import LONG_TIMEOUT, QUICK_COMMAND
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND, end_of_moment
from ha_report.evidence.troubles.model import Trouble
from ha_report.evidence.vendors.instances import VendorInstance, instance_of, parameters_then, processes_found_down
from ha_report.facts.all_facts import facts_during
from ha_report.facts.model import FactKind
from ha_report.files.vendor_traces import is_trace_of
from ha_report.logs.reader.merged_logs import log_reader
from ha_report.logs.reader.message import LogMessage, is_outside_cluster
from ha_report.logs.reader.node_messages import MAX_LINES_READ

_MAX_MESSAGES = 3000  # from the end of the period
_SIGNALS = {"4": "SIGILL", "6": "SIGABRT", "7": "SIGBUS", "8": "SIGFPE", "9": "SIGKILL", "11": "SIGSEGV"}
_SIGNAL = lazy_compile(rf"(?i:\bsignal[ :=#]{{1,3}})({'|'.join(_SIGNALS)})\b|\b({'|'.join(_SIGNALS.values())})\b")
_NO_DEATH = lazy_compile(r"(?i)\b(?:send|sent|install|regist|mask|ignor)|ORA-0?7445")  # ORA-7445 may end just a session
_ENDED = lazy_compile(r"\b(?:died|exited|terminated)\b")
_ORACLE_PROCESS = r"\b(?:PMON|SMON|LGWR|CKPT|DBW\w)\b"  # as the alert log names them
_STOP_REQUEST = lazy_compile(r"Shutting down (?:ORACLE )?instance \(|\(COMMAND=stop\)")
_SUDO = lazy_compile(r"(?P<user>\S+) : (?:TTY|PWD|HOST)=.*?USER=(?P<account>\S+) ;.*?COMMAND=(?P<command>.*)")
_SU = lazy_compile(r"\(to (?P<account>\S+)\) (?!root )(?P<user>\S+) on (?P<command>)")  # the agents use su as root
_KILL = lazy_compile(r"\b(?:p?kill|killall) (?!-(?:0|(?:SIG)?(?:STOP|CONT|HUP|USR\d))\b)")
_SHELL_OR_SCRIPT = lazy_compile(r"^$|sh$|sh .*\*{6}|\.sh\b|sqlplus|rman|/usr/local/|\bsu\b|StopSystem")


class EndKind(Enum):
    """How an instance ended."""

    STOPPED = "stopped"
    UNIT_STOPPED = "unit stopped"
    ROLE_CHANGED = "role changed"
    CRASHED = "crashed"
    KILLED = "killed"
    OUT_OF_MEMORY = "out of memory"


class UserCommand(NamedTuple):
    """Somebody's use of sudo or su."""

    user: str
    account: str
    command: str
    message: LogMessage


class InstanceEnd(NamedTuple):
    """The first sign that an instance was ending."""

    kind: EndKind
    message: LogMessage
    process: str | None = None  # or the unit, or the command that changed its role
    signal: str | None = None
    command: UserCommand | None = None  # that of `message`, or one just before it


class InstanceLogs(NamedTuple):
    """What was logged since an instance was last known to be well, in order of time."""

    traces: list[LogMessage]
    system: list[LogMessage]


@per_cluster
def instance_logs(data: ClusterData, trouble: Trouble) -> InstanceLogs:
    """Return the messages of a trouble's period.  After maintenance, the first monitor answers for all of that time."""
    logs = InstanceLogs([], [])
    if trouble.period is None:
        return logs
    begin_us, end_us = trouble.period
    if trouble.operation == "monitor":
        for run in facts_during(data, (end_us - SECOND, end_us), FactKind.RAN, FactKind.PROMOTED):
            if (run.resource, run.node) == (trouble.resource, trouble.node) and run.end and run.end.earliest_us:
                begin_us = min(begin_us, max(run.end.earliest_us, end_us - LONG_TIMEOUT))
        pauses = facts_during(data, trouble.period, FactKind.MAINTENANCE)
        begin_us = min([begin_us, *(pause.span[0] for pause in pauses if pause.node in (None, trouble.node))])
    window = Window(begin_us - begin_us % SECOND, end_of_moment(end_us))
    latest = log_reader(data).messages(
        window, wanted=is_outside_cluster, backwards=True, most_lines=MAX_LINES_READ, most_messages=_MAX_MESSAGES
    )
    parameters = parameters_then(data, trouble)
    for message in reversed(list(latest)):
        path, is_local = message.origin or message.source.file, message.node in (trouble.node, None)
        if is_trace_of(trouble.agent_type, parameters, path):
            # The directory of an SAP instance follows it, also where the cluster does not mount it.
            if is_local or trouble.agent_type == "SAPInstance" or is_below(path, *cluster_mounts(data)):
                logs.traces.append(message)
        elif is_local:
            logs.system.append(message)
    return logs


@per_cluster
def first_end(data: ClusterData, trouble: Trouble) -> InstanceEnd | None:
    """Return how the instance of a failed monitor or start began to end, since it was last started."""
    if trouble.operation not in ("monitor", "start") or trouble.timed_out or trouble.time_us is None:
        return None
    instance, logs = instance_of(data, trouble), instance_logs(data, trouble)
    commands = list(_user_commands(logs.system))
    own_commands = (each for each in commands if not _is_for_other_system(instance, each))
    starts = [each.message for each in own_commands if re.search(instance.start_command, each.command)]
    starts += filter(_is_start_request, logs.traces)
    started_us = max(
        (start.time_us for start in starts if start.time_us + SECOND <= trouble.time_us), default=START_OF_TIME
    )
    ends = [
        *_ends_by_command(instance, commands),
        *_ends_in_system_log(instance, logs.system),
        *_ends_in_traces(trouble, instance, logs.traces, trouble.time_us),
        *_kills_by_pid(instance, commands, logs.traces),
    ]
    ends = [end for end in ends if end.message.time_us > started_us]
    if trouble.operation == "start":  # the agents stop and kill what is left over
        ends = [end for end in ends if end.kind in (EndKind.CRASHED, EndKind.OUT_OF_MEMORY)]
    if not ends:
        return None
    # Traces have whole seconds.  Of simultaneous signs, a command or the kernel says most.
    first_us = min(end.message.time_us for end in ends)
    first = next(end for end in ends if end.message.time_us <= first_us + 2 * SECOND)
    return first._replace(command=first.command or _command_before(instance, first, commands))


def _user_commands(messages: Sequence[LogMessage]) -> Iterator[UserCommand]:
    for message in messages:
        if message.program in ("sudo", "su") and (
            match := _SUDO.match(message.text.strip()) or _SU.match(message.text)
        ):
            yield UserCommand(match["user"], match["account"], match["command"].replace("\\", ""), message)


def _is_for_other_system(instance: VendorInstance, command: UserCommand) -> bool:
    return instance.account is not None and command.account != "root" and not instance.is_controlled_by(command.account)


def _ends_by_command(instance: VendorInstance, commands: Sequence[UserCommand]) -> Iterator[InstanceEnd]:
    for each in commands:
        if _is_for_other_system(instance, each):
            continue
        if re.search(rf"{instance.stop_command}|systemctl (?:stop|restart) {instance.unit}", each.command):
            yield InstanceEnd(EndKind.STOPPED, each.message, command=each)
        elif role_command := re.search(instance.role_command, each.command):
            yield InstanceEnd(EndKind.ROLE_CHANGED, each.message, process=role_command[0], command=each)
        elif _KILL.search(each.command) and (named := re.search(instance.processes, each.command)):
            yield InstanceEnd(EndKind.KILLED, each.message, process=named[0], command=each)


def _kills_by_pid(
    instance: VendorInstance, commands: Sequence[UserCommand], traces: Sequence[LogMessage]
) -> Iterator[InstanceEnd]:
    """Yield the kill commands whose process a trace then reports as ended."""
    deaths = [message for message in traces if _ENDED.search(message.text)]
    for each in commands:
        pids = set(re.findall(r" (\d{3,})\b", each.command))
        if not pids or not _KILL.search(each.command):
            continue
        for death in deaths:
            if end_of_moment(death.time_us) >= each.message.time_us and pids & set(re.findall(r"\d+", death.text)):
                named = re.search(rf"{instance.processes}|{_ORACLE_PROCESS}", death.text)
                yield InstanceEnd(EndKind.KILLED, each.message, process=named[0] if named else None, command=each)
                break


def first_exit(data: ClusterData, trouble: Trouble) -> tuple[str, LogMessage] | None:
    """Return the first process whose end a trace reports, for whatever reason, with that report."""
    processes = instance_of(data, trouble).processes
    for message in instance_logs(data, trouble).traces:
        if _ENDED.search(message.text) and (named := re.search(processes, message.text)):
            return named[0], message
    return None


def _ends_in_system_log(instance: VendorInstance, messages: Sequence[LogMessage]) -> Iterator[InstanceEnd]:
    signs = (
        ("kernel", rf"Killed process \d+ \(({instance.processes})\)", EndKind.OUT_OF_MEMORY, None),
        ("kernel", rf"\b({instance.processes})\[\d+\]:? (?:segfault|general protection)", EndKind.CRASHED, "SIGSEGV"),
        ("systemd-coredump", rf"Process \d+ \(({instance.processes})\) .*dumped core", EndKind.CRASHED, None),
        ("systemd", rf"^Stopping (?:SAP Instance )?({instance.unit})", EndKind.UNIT_STOPPED, None),
    )
    for message in messages:
        for program, regex, kind, signal in signs:
            if message.program == program and (match := re.search(regex, message.text)):
                yield InstanceEnd(kind, message, process=match[1], signal=signal)


def _ends_in_traces(
    trouble: Trouble, instance: VendorInstance, traces: Sequence[LogMessage], failed_us: int
) -> Iterator[InstanceEnd]:
    down = processes_found_down(trouble)
    only_one_down = down[0] if len(down) == 1 else None
    for message in traces:
        if (signal := _SIGNAL.search(message.text)) and not _NO_DEATH.search(message.text):
            name, named = signal[2] or _SIGNALS[signal[1]], re.search(instance.processes, message.text)
            kind = EndKind.KILLED if name == "SIGKILL" else EndKind.CRASHED
            yield InstanceEnd(kind, message, process=named[0] if named else only_one_down, signal=name)
        # The cluster's own stop can be in the same second as the failure.
        elif _is_stop_request(message) and end_of_moment(message.time_us) < failed_us:
            yield InstanceEnd(EndKind.STOPPED, message)


def _is_stop_request(message: LogMessage) -> bool:
    if str(message.program).startswith("sapstartsrv"):
        return re.search(r"(?i)\bstop(?:ping)?\b", message.text) is not None and "service" not in message.text.lower()
    return _STOP_REQUEST.search(message.text) is not None


def _is_start_request(message: LogMessage) -> bool:
    if str(message.program).startswith("sapstartsrv"):
        return re.search(r"(?i)\bstart(?:ing)?\b.*\b(?:system|instance)\b", message.text) is not None
    return "Starting ORACLE instance" in message.text


def _command_before(instance: VendorInstance, end: InstanceEnd, commands: Sequence[UserCommand]) -> UserCommand | None:
    """Return the last command that came just before an end, and could have brought it about."""
    end_us = end_of_moment(end.message.time_us)
    for each in reversed(commands):
        if not 0 <= end_us - each.message.time_us <= QUICK_COMMAND:
            continue
        could_stop = instance.is_controlled_by(each.account) and _SHELL_OR_SCRIPT.search(each.command)
        if end.kind is EndKind.STOPPED and could_stop:
            return each
        if end.signal and _KILL.search(each.command) and not _is_for_other_system(instance, each):
            return each
    return None

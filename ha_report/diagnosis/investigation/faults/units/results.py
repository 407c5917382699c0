"""Why systemd ended a unit or gave up on it: memory, timeouts, its watchdog, its start limit, a Type= that does not fit.

Sources: src/core/service.c, unit.c and job.c of systemd 219 to 256; mm/oom_kill.c and mm/memcontrol.c of Linux.
"""

import re

from ha_report.diagnosis.advice import set_timeout, system, units
from ha_report.diagnosis.investigation.deciding_line import has_given_up
from ha_report.diagnosis.investigation.faults.inquiry import UNIT_RUN_FAULT, Fault
from ha_report.diagnosis.investigation.faults.units.unit_inquiry import (
    UnitInquiry,
    first_match,
    is_drop_in,
    is_set_by_command,
)
from ha_report.diagnosis.investigation.preceding_events import job_before
from ha_report.incident.cluster_config.lookups import resource_of
from ha_report.incident.tolerances import UNIT_EXITS_AT_ONCE
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.translation import Phrase

_FAILED = r"process exited, code=\w+,? status=(?!0\b)(\d+)"
_CRASHES = ("SEGV", "ABRT", "BUS", "ILL", "FPE")
_PID_FILE = r"(?:Can't open PID file|PID file) (/\S+) .*\(yet\?\)|never wrote its PID file|New main PID \d+ does not"
_SPAN = r"(\d+)\s*(ms|us|h|m|s|)[a-z]*"
_SECONDS = {"": 1, "s": 1, "m": 60, "h": 3600, "ms": 0, "us": 0}
_STOP_MARGIN_S = 10  # how much longer than systemd the cluster should wait


def out_of_memory(case: UnitInquiry) -> Fault | None:
    """Report whose memory ran out when the kernel killed a process of the unit: the unit's, its slice's or the node's."""
    name, kernel = re.escape(case.unit.name), [line for line in case.journal if line.program == "kernel"]
    victim = first_match(rf"oom-kill:constraint=.*task_memcg=\S*/{name}[,/]|Task in \S*/{name} killed", kernel)
    logged = case.search_log(r"killed by the OOM killer|result 'oom-kill'") or victim
    if logged is None:
        return None
    inquiry, setting = case.inquiry, case.unit.get("MemoryMax", "MemoryLimit")
    group = first_match(r"(?:oom_memcg=|result of limit of )\S*/([^\s,/]+)", [victim[1]] if victim else [])
    global_oom = first_match(r"global_oom|Out of memory: Kill", [victim[1]] if victim else kernel)
    if global_oom and not group:
        title = Phrase("the node ran out of memory, and the kernel killed it")
        fact = inquiry.fact(Phrase("No limit of the unit was reached."), global_oom[1].source, logged[1].source)
        step = Phrase("Find what is using up the memory of {node}. Limit that, or add memory:", node=case.node)
        return case.fault(CERTAIN, title, None, (step, units.LARGEST_PROCESSES), [fact])
    if not (group or setting):
        title = Phrase("the kernel killed it for lack of memory")
        step = Phrase("Check whether its unit has a memory limit on {node}. If not, the node ran out:", node=case.node)
        fix: tuple[str, ...] = step, units.PROPERTIES.given(names="MemoryMax,MemoryLimit,Slice", unit=case.unit.name)
        return case.fault(LIKELY, title, None, fix)
    owner = group[0][1] if group else case.unit.name
    setting = setting if owner == case.unit.name else None
    usage = first_match(r"memory: usage \d+kB, limit (\d{1,15})kB", kernel)
    size = int(usage[0][1]) // 1024 if usage else None
    limit = f"{size} MiB" if size else None
    if setting:  # systemctl set-property writes bytes
        limit = f"{setting.name}={size}M" if size and setting.value == str(size * 2**20) else setting.text
    words = {"unit": owner, "limit": limit, "node": case.node}
    title = Phrase("the kernel killed it at the memory limit of {unit} ({limit|MemoryMax=})", **words)
    why = Phrase("{node} itself had not run out of memory.", **words)
    parts = [inquiry.fact(why, group[1].source, usage[1].source if usage else None)] if group else []
    if setting and not is_set_by_command(setting) and case.suspect(setting.name):
        fix = case.undo(setting)
    else:
        higher = f"{setting.name if setting else 'MemoryMax'}={f'{2 * size}M' if size else 'infinity'}"
        step = Phrase("Unless the service leaks memory, raise the limit on {node}:", **words)
        is_overruled = setting and is_drop_in(setting.path) and not is_set_by_command(setting)
        fix = (step, case.override(higher)[1] if is_overruled else units.SET_PROPERTY.given(unit=owner, setting=higher))
    return case.fault(CERTAIN if group else LIKELY, title, setting, fix, parts)


def signalled(case: UnitInquiry) -> Fault | None:
    """Return a fault for the signal that killed the service, unless it logged an error or a recurring job explains it."""
    incident, trouble = case.inquiry.incident, case.inquiry.trouble
    logged = case.search_log(r"[Mm]ain process exited, code=(killed|dumped), status=\d+/(\w+)")
    if logged is None or case.messages or trouble.period is None or trouble.timed_out or case.search_log(r"^Stopping "):
        return None
    if (job := job_before(incident, trouble)) and job.clause:
        return None
    if logged[0][1] == "dumped" or logged[0][2] in _CRASHES:
        title = Phrase("its main process crashed with SIG{signal}", signal=logged[0][2])
        step = Phrase("Look for a core file of {daemon}. A newer version may contain a fix.", daemon=case.unit.name)
        return case.fault(LIKELY, title, None, (step, system.CORE_FILES))
    title = Phrase("its main process was killed with SIG{signal}", signal=logged[0][2])
    why = case.inquiry.fact(Phrase("systemd was not stopping it."), logged[1].source)
    return case.fault(LIKELY, title, None, case.read_log(), [why])


def time_limit(case: UnitInquiry) -> Fault | None:
    """Report that systemd's watchdog or its limit on the run time ended the service."""
    if logged := case.search_log(r"[Ww]atchdog timeout \(limit ([^)]+)\)"):
        setting = case.unit.get("WatchdogSec")
        limit = setting.text if setting else f"WatchdogSec={logged[0][1]}"
        title = Phrase("systemd killed it, as it sent no sign of life within {setting}", setting=limit)
        why = Phrase("The service hung, or it does not send WATCHDOG=1 at all.")
        fix = case.undo(setting) if setting and case.suspect("WatchdogSec") else case.read_log()
    elif logged := case.search_log(r"reached runtime time limit"):
        setting = case.unit.get("RuntimeMaxSec")
        title = Phrase("systemd stopped it after {setting}", setting=setting.text if setting else "RuntimeMaxSec=")
        why = Phrase("systemd stops the service each time it has run that long.")
        fix = case.undo(setting) if setting else case.override("RuntimeMaxSec=infinity")
    else:
        return None
    return case.fault(CERTAIN, title, setting, fix, [case.inquiry.fact(why, logged[1].source)])


def start_limit(case: UnitInquiry) -> Fault | None:
    """Report the limit on starts, unless it only follows from the service's own failures."""
    logged = case.search_log(r"[Ss]tart request repeated too quickly")
    if logged is None or case.search_log(_FAILED) or case.messages:
        return None
    setting = case.suspect("StartLimitBurst", "StartLimitIntervalSec", "StartLimitInterval")
    title = Phrase("systemd refused the start, as it was started too often in a short time")
    why = case.inquiry.fact(Phrase("Manual starts and those by the cluster also count."), logged[1].source)
    reset = Phrase("Reset the counter on {node}:", node=case.node), units.RESET_FAILED.given(unit=case.unit.name)
    return case.fault(
        CERTAIN, title, setting, (*(case.undo(setting) if setting else case.read_log()), *reset), [why], UNIT_RUN_FAULT
    )


def not_ready(case: UnitInquiry) -> Fault | None:
    """Return a fault that explains why systemd never saw the start complete."""
    inquiry, trouble = case.inquiry, case.inquiry.trouble
    timed_out = case.search_log(r"(?i)\b(start(?:-pre|-post)?) operation timed out")
    waiting = (
        case.search_log(r"^Starting ") if trouble.timed_out and not case.search_log(r"^(?:Started|Finished) ") else None
    )
    logged = timed_out or case.search_log(r"result 'protocol'|never wrote its PID file") or waiting
    if logged is None or trouble.operation == "stop":
        return None
    if refused := case.search_log(r"Got notification message from PID \d+, but reception"):
        title = Phrase("systemd ignores its report that it is ready, because of NotifyAccess=")
        why = inquiry.fact(Phrase("The notification does not come from the main process."), refused[1].source)
        return case.fault(
            CERTAIN, title, case.unit.get("NotifyAccess", "Type"), case.override("NotifyAccess=all"), [why]
        )
    if has_given_up(inquiry.incident, trouble):
        return None
    phase = timed_out[0][1].lower() if timed_out else None
    limit = case.unit.get("TimeoutStartSec", "TimeoutSec")
    names = {"start-pre": ["ExecStartPre"], "start-post": ["ExecStartPost"], "start": []}.get(
        phase or "", ["ExecStartPre", "ExecStartPost"]
    )
    command = case.suspect(*names)
    if fault := None if phase in ("start-pre", "start-post") else _wrong_type(case):
        return fault._replace(parts=(inquiry.fact(_WAITS, logged[1].source), *fault.parts))
    if command:
        title = Phrase("{setting} did not finish in time", setting=command.text)
        return case.fault(CERTAIN if timed_out else LIKELY, title, command, case.undo(command), kind=UNIT_RUN_FAULT)
    if not (timed_out and limit):
        return None
    title = Phrase("it was not ready within {setting}", setting=limit.text)
    is_suspect = case.suspect(limit.name) is not None
    longer = Phrase(
        "If it was still making progress, raise {name}=, and keep the start timeout of {resource} above it.",
        name=limit.name,
        resource=inquiry.resource,
    )
    fix = case.undo(limit) if is_suspect else (*case.read_log(), longer)
    why = inquiry.fact(Phrase("systemd ended it before the cluster's own timeout."), logged[1].source)
    return case.fault(CERTAIN if is_suspect else LIKELY, title, limit, fix, [why])


_WAITS = Phrase("systemd waits for what Type= specifies, even if the service already works.")


def _wrong_type(case: UnitInquiry) -> Fault | None:
    kind, pid_file = case.suspect("Type"), case.unit.get("PIDFile")
    if pid_file and case.search_log(_PID_FILE):
        title = Phrase("it does not write the file that systemd expects in {setting}", setting=pid_file.text)
        step = Phrase("On {node}, make PIDFile= name the file that the service's configuration names.", node=case.node)
        is_suspect = case.suspect("PIDFile") is not None
        return case.fault(
            CERTAIN if is_suspect else LIKELY,
            title,
            pid_file,
            case.undo(pid_file) if is_suspect else (step,),
        )
    if kind is None:
        return None
    if kind.value in ("forking", "oneshot"):
        title = Phrase("its unit has {setting}, but its program stays in the foreground", setting=kind.text)
    elif kind.value in ("notify", "notify-reload", "dbus"):
        title = Phrase("its unit has {setting}, but it never told systemd that it is ready", setting=kind.text)
    else:
        return None
    return case.fault(CERTAIN if case.differs("Type") else LIKELY, title, kind, case.undo(kind))


def ended_at_once(case: UnitInquiry) -> Fault | None:
    """Return a fault if the main process exited successfully right after the start, so that systemd considers it stopped."""
    began, ended = (
        case.search_log(r"^(?:Start(?:ed|ing)|Finished) "),
        case.search_log(r": (?:Deactivated successfully|Succeeded)\."),
    )
    if not (began and ended) or not 0 <= ended[1].time_us - began[1].time_us <= UNIT_EXITS_AT_ONCE:
        return None
    stopping = case.search_log(r"^Stopping ")
    if case.messages or (stopping and stopping[1].source < ended[1].source) or ended[1].source < began[1].source:
        return None
    kind = case.unit.get("Type")
    setting = case.suspect("Type", "RemainAfterExit", "ExecStart")
    title = Phrase("its main process exited with status 0 right after the start")
    why = Phrase(
        "systemd takes that for the end of the service. A program that goes into the background needs Type=forking."
    )
    if setting:
        fix = case.undo(setting)
    elif kind and kind.value == "oneshot":
        why = Phrase("With Type=oneshot, a unit stays active only if it has RemainAfterExit=yes.")
        fix = case.override("RemainAfterExit=yes")
    else:
        step = Phrase("On {node}, keep its program in the foreground, or set Type=forking in its unit.", node=case.node)
        fix = (step,) if not kind or kind.value != "forking" else case.read_log()
    return case.fault(LIKELY, title, setting or kind, fix, [case.inquiry.fact(why, ended[1].source)], UNIT_RUN_FAULT)


def failed_command(case: UnitInquiry) -> Fault | None:
    """Return a fault for an ExecStartPre, ExecStartPost or ExecCondition command that failed silently."""
    logged = case.search_log(rf"[Cc]ontrol {_FAILED}|Skipped due to 'exec-condition'")
    if logged is None or case.messages or case.inquiry.trouble.operation == "stop":
        return None
    names = ("ExecCondition",) if logged[0][1] is None else ("ExecStartPre", "ExecStartPost")
    commands = [setting for setting in case.unit.all(*names) if not setting.value.startswith("-")]
    kind = case.unit.get("Type")
    is_only = len(commands) == 1 and (logged[0][1] is None or kind is None or kind.value != "forking")
    command = commands[0] if is_only else case.suspect(*names)
    if command is None:
        return None
    title = Phrase("the command {setting} failed", setting=command.text)
    step = Phrase(
        "Correct what this command needs on {node}. If the command itself is wrong, do this instead.", node=case.node
    )
    fix = (step, *case.undo(command)) if case.suspect(command.name) else case.read_log()
    why = case.inquiry.fact(Phrase("systemd does not run the service unless this command succeeds."), logged[1].source)
    return case.fault(CERTAIN if is_only else LIKELY, title, command, fix, [why], UNIT_RUN_FAULT)


def slow_stop(case: UnitInquiry) -> Fault | None:
    """Report that systemd waits longer for a stop than the cluster does, so that it never gets to kill the service."""
    inquiry, logged = case.inquiry, case.search_log(r"^Stopping ")
    resource, shown = resource_of(inquiry.incident, inquiry.resource), case.unit.get_property("TimeoutStopUSec")
    if not (logged and shown and resource and inquiry.trouble.timed_out and inquiry.trouble.operation == "stop"):
        return None
    cluster_timeout_s = next(
        (op.timeout_ms // 1000 for op in resource.operations if op.name == "stop" and op.timeout_ms), None
    )
    systemd_timeout_s = sum(int(number) * _SECONDS[unit] for number, unit in re.findall(_SPAN, shown.value))
    if (
        cluster_timeout_s is None
        or 0 < systemd_timeout_s < cluster_timeout_s
        or case.search_log(r"^Stopped |timed out")
    ):
        return None
    words = {"own": str(cluster_timeout_s), "theirs": shown.value}
    title = Phrase("it did not exit within {own} s, and systemd kills it only after TimeoutStopSec={theirs}", **words)
    why = inquiry.fact(Phrase("The cluster gave up before systemd did."), logged[1].source, shown.source)
    setting = case.suspect("ExecStop", "KillSignal", "KillMode", "TimeoutStopSec", "TimeoutSec")
    longer = set_timeout(
        inquiry.incident,
        resource.id,
        "stop",
        None,
        max(round(systemd_timeout_s), 2 * cluster_timeout_s) + _STOP_MARGIN_S,
    )
    step = Phrase("Otherwise have systemd kill it sooner.")
    sooner = case.override(f"TimeoutStopSec={max(cluster_timeout_s - _STOP_MARGIN_S, cluster_timeout_s // 2, 1)}")
    fix = case.undo(setting) if setting and not setting.name.startswith("Timeout") else (*longer, step, *sooner)
    return case.fault(
        CERTAIN, title, setting or case.unit.get("TimeoutStopSec", "TimeoutSec"), fix, [why], UNIT_RUN_FAULT
    )

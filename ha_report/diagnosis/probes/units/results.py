"""Why systemd ended a unit or gave up on it: memory, timeouts, its watchdog, its start limit, a Type= that does not fit.

Sources: src/core/service.c, unit.c and job.c of systemd 219 to 256; mm/oom_kill.c and mm/memcontrol.c of Linux.
"""

import re

from ha_report.cluster.time_tolerances import SERVICE_STARTUP
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import set_timeout, system, units
from ha_report.diagnosis.cause import WHO_SENT_THE_SIGNAL, WHY_IT_CRASHED
from ha_report.diagnosis.messages.deciding_line import has_given_up
from ha_report.diagnosis.probes.inquiry import UNIT_RUN_FAULT, Fault
from ha_report.diagnosis.probes.units.unit_inquiry import (
    UnitInquiry,
    first_match,
    is_drop_in,
    is_set_by_command,
)
from ha_report.evidence.on_trouble import evidence_on
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.results.step import Step, StepKind, Steps, commands_in
from ha_report.wording.recorded_absences import CgroupKill, only_cgroup_full_sentence

_NONZERO_EXIT = r"process exited, code=\w+,? status=(?!0\b)(?P<status>\d+)"
_CRASH_SIGNALS = ("SEGV", "ABRT", "BUS", "ILL", "FPE")
_PID_FILE = r"(?:Can't open PID file|PID file) (/\S+) .*\(yet\?\)|never wrote its PID file|New main PID \d+ does not"
_TIME_SPAN = r"(\d+)\s*(ms|us|h|m|s|)[a-z]*"
_SECONDS = {"": 1, "s": 1, "m": 60, "h": 3600, "ms": 0, "us": 0}
_STOP_MARGIN_S = 10  # how much longer than systemd the cluster should wait


def out_of_memory_fault(service: UnitInquiry) -> Fault | None:
    """Report whose memory ran out when the kernel killed a process of the unit: the unit's, its slice's or the node's."""
    name, kernel = re.escape(service.unit.name), [line for line in service.journal if line.program == "kernel"]
    victim = first_match(rf"oom-kill:constraint=.*task_memcg=\S*/{name}[,/]|Task in \S*/{name} killed", kernel)
    hit = service.search_log(r"killed by the OOM killer|result 'oom-kill'") or victim
    if hit is None:
        return None
    inquiry, setting = service.inquiry, service.unit.get("MemoryMax", "MemoryLimit")
    victim_lines = [victim.line] if victim else []
    cgroup = first_match(r"(?:oom_memcg=|result of limit of )\S*/(?P<name>[^\s,/]+)", victim_lines)
    global_oom = first_match(r"global_oom|Out of memory: Kill", victim_lines or kernel)
    if global_oom and not cgroup:
        title = Phrase("the node ran out of memory, and the kernel killed it")
        fact = inquiry.fact(Phrase("No limit of the unit was reached."), global_oom.line.source, hit.line.source)
        instruction = Phrase(
            "Find what is using up the memory of {node}. Limit that, or add memory:", node=service.node
        )
        return service.fault(CERTAIN, title, None, (Step.by_hand(instruction, units.LARGEST_PROCESSES),), [fact])
    if not (cgroup or setting):
        title = Phrase("the kernel killed {process} for lack of memory", process=service.unit.name)
        instruction = Phrase(
            "Check whether its unit has a memory limit on {node}. If not, the node ran out:", node=service.node
        )
        fix: Steps = (
            Step.search(
                instruction, units.PROPERTIES.fill(names="MemoryMax,MemoryLimit,Slice", unit=service.unit.name)
            ),
        )
        return service.fault(LIKELY, title, None, fix)
    owner = cgroup.match["name"] if cgroup else service.unit.name
    if owner != service.unit.name:
        setting = None
    usage = first_match(r"memory: usage \d+kB, limit (?P<limit_kb>\d{1,15})kB", kernel)
    size = int(usage.match["limit_kb"]) // 1024 if usage else None
    limit = f"{size} MiB" if size else None
    if setting:  # systemctl set-property writes bytes
        limit = f"{setting.name}={size}M" if size and setting.value == str(size * 2**20) else setting.text
    words = {"unit": owner, "limit": limit, "node": service.node}
    title = Phrase("the kernel killed the service at the memory limit of {unit} ({limit|MemoryMax=})", **words)
    parts = []
    if cgroup:
        why = only_cgroup_full_sentence(CgroupKill(cgroup.line.source), service.node)
        parts.append(inquiry.fact(why, cgroup.line.source, usage.line.source if usage else None))
    if setting and not is_set_by_command(setting) and service.untried_setting(setting.name):
        fix = service.undo_steps(setting)
    else:
        limit_name = setting.name if setting else "MemoryMax"
        higher = f"{limit_name}={2 * size}M" if size else f"{limit_name}=infinity"
        instruction = Phrase("Unless the service leaks memory, raise the limit of {unit} on {node}:", **words)
        is_overruled = setting and is_drop_in(setting.path) and not is_set_by_command(setting)
        if is_overruled:
            fix = (Step.run(instruction, *commands_in(service.override_steps(higher))),)
        else:
            fix = (Step.run(instruction, units.SET_PROPERTY.fill(unit=owner, setting=higher)),)
    return service.fault(CERTAIN if cgroup else LIKELY, title, setting, fix, parts)


def signal_fault(service: UnitInquiry) -> Fault | None:
    """Return a fault for the signal that killed the service."""
    trouble = service.inquiry.trouble
    hit = service.search_log(r"[Mm]ain process exited, code=(?P<code>killed|dumped), status=\d+/(?P<signal>\w+)")
    if hit is None or trouble.period is None or trouble.timed_out or service.search_log(r"^Stopping "):
        return None
    if hit.match["code"] == "dumped" or hit.match["signal"] in _CRASH_SIGNALS:
        title = Phrase("its main process crashed with SIG{signal}", signal=hit.match["signal"])
        step = Step(
            Phrase("Look for a core file of {daemon}. A newer version may contain a fix.", daemon=service.unit.name),
            (system.CORE_FILES,),
            kind=StepKind.SEARCH,
        )
        return service.fault(LIKELY, title, None, (step,))._replace(is_ending=True, open_question=WHY_IT_CRASHED)
    title = Phrase("its main process was killed with SIG{signal}", signal=hit.match["signal"])
    why = service.inquiry.fact(
        Phrase("ha-report found no stop job among systemd's messages on the unit at that time."), hit.line.source
    )
    return service.fault(LIKELY, title, None, service.read_log_steps(), [why])._replace(
        is_ending=True, open_question=WHO_SENT_THE_SIGNAL
    )


def watchdog_fault(service: UnitInquiry) -> Fault | None:
    """Report that systemd's watchdog ended the service."""
    hit = service.search_log(r"[Ww]atchdog timeout \(limit (?P<limit>[^)]+)\)")
    if hit is None:
        return None
    setting = service.unit.get("WatchdogSec")
    limit = setting.text if setting else f"WatchdogSec={hit.match['limit']}"
    title = Phrase("systemd killed it, as it sent no sign of life within {setting}", setting=limit)
    why = Phrase("The service hung, or it does not send WATCHDOG=1 at all.")
    fix = service.read_log_steps()
    if setting and service.untried_setting("WatchdogSec"):
        fix = service.undo_steps(setting)
    return service.fault(CERTAIN, title, setting, fix, [service.inquiry.fact(why, hit.line.source)])


def start_limit_fault(service: UnitInquiry) -> Fault | None:
    """Report the limit on starts, unless it only follows from the service's own failures."""
    hit = service.search_log(r"[Ss]tart request repeated too quickly")
    if hit is None or service.search_log(_NONZERO_EXIT) or service.messages:
        return None
    setting = service.untried_setting("StartLimitBurst", "StartLimitIntervalSec", "StartLimitInterval")
    title = Phrase("systemd refused the start, as it was started too often in a short time")
    why = service.inquiry.fact(Phrase("Manual starts and those by the cluster also count."), hit.line.source)
    reset = (
        Step.run(
            Phrase("Reset the start counter of {unit} on {node}:", unit=service.unit.name, node=service.node),
            units.RESET_FAILED.fill(unit=service.unit.name),
        ),
    )
    fix = service.undo_steps(setting) if setting else service.read_log_steps()
    return service.fault(CERTAIN, title, setting, (*fix, *reset), [why], UNIT_RUN_FAULT)


def not_ready_fault(service: UnitInquiry) -> Fault | None:
    """Return a fault that explains why systemd never saw the start complete."""
    inquiry, trouble = service.inquiry, service.inquiry.trouble
    timed_out = service.search_log(r"(?i)\b(?P<phase>start(?:-pre|-post)?) operation timed out")
    waiting = None
    if trouble.timed_out and not service.search_log(r"^(?:Started|Finished) "):
        waiting = service.search_log(r"^Starting ")
    hit = timed_out or service.search_log(r"result 'protocol'|never wrote its PID file") or waiting
    if hit is None or trouble.operation == "stop":
        return None
    has_notified = service.search_log(r"Got notification message from PID \d+, but reception")
    if has_notified or has_given_up(inquiry.data, trouble):
        return None
    phase = timed_out.match["phase"].lower() if timed_out else None
    settings_by_phase = {
        "start-pre": ["ExecStartPre"],
        "start-post": ["ExecStartPost"],
        "start": [],
    }
    names = ["ExecStartPre", "ExecStartPost"]
    if phase in settings_by_phase:
        names = settings_by_phase[phase]
    command = service.untried_setting(*names)
    if phase not in ("start-pre", "start-post") and (fault := _wrong_type_fault(service)):
        return fault._replace(parts=(inquiry.fact(_TYPE_EXPLANATION, hit.line.source), *fault.parts))
    if command:
        title = Phrase("{setting} did not finish in time", setting=command.text)
        confidence = CERTAIN if timed_out else LIKELY
        return service.fault(confidence, title, command, service.undo_steps(command), kind=UNIT_RUN_FAULT)
    return None


_TYPE_EXPLANATION = Phrase("systemd waits for what Type= specifies, even if the service already works.")


def _wrong_type_fault(service: UnitInquiry) -> Fault | None:
    type_setting, pid_file = service.untried_setting("Type"), service.unit.get("PIDFile")
    if pid_file and service.search_log(_PID_FILE):
        title = Phrase("it does not write the file that systemd expects in {setting}", setting=pid_file.text)
        step = Step(
            Phrase("On {node}, make PIDFile= name the file that the service's configuration names.", node=service.node)
        )
        if service.untried_setting("PIDFile") is not None:
            return service.fault(CERTAIN, title, pid_file, service.undo_steps(pid_file))
        return service.fault(LIKELY, title, pid_file, (step,))
    if type_setting is None:
        return None
    if type_setting.value in ("forking", "oneshot"):
        title = Phrase("its unit has {setting}, but its program stays in the foreground", setting=type_setting.text)
    elif type_setting.value in ("notify", "notify-reload", "dbus"):
        title = Phrase("its unit has {setting}, but it never told systemd that it is ready", setting=type_setting.text)
    else:
        return None
    confidence = CERTAIN if service.differs_on_peer("Type") else LIKELY
    return service.fault(confidence, title, type_setting, service.undo_steps(type_setting))


def immediate_exit_fault(service: UnitInquiry) -> Fault | None:
    """Return a fault if the main process exited successfully right after the start, so that systemd considers it stopped."""
    began, ended = (
        service.search_log(r"^(?:Start(?:ed|ing)|Finished) "),
        service.search_log(r": (?:Deactivated successfully|Succeeded)\."),
    )
    if not (began and ended) or not 0 <= ended.line.time_us - began.line.time_us <= SERVICE_STARTUP:
        return None
    stopping = service.search_log(r"^Stopping ")
    if (
        service.messages
        or (stopping and stopping.line.source < ended.line.source)
        or ended.line.source < began.line.source
    ):
        return None
    setting = service.untried_setting("Type", "RemainAfterExit", "ExecStart")
    title = Phrase("its main process exited with status 0 right after the start")
    why = Phrase(
        "systemd takes that for the end of the service. A program that goes into the background needs Type=forking."
    )
    if setting is None:
        return service.fault(LIKELY, title, None, service.read_log_steps(), kind=UNIT_RUN_FAULT)._replace(
            is_ending=True
        )
    return service.fault(
        LIKELY,
        title,
        setting,
        service.undo_steps(setting),
        [service.inquiry.fact(why, ended.line.source)],
        UNIT_RUN_FAULT,
    )


def failed_command_fault(service: UnitInquiry) -> Fault | None:
    """Return a fault for an ExecStartPre, ExecStartPost or ExecCondition command that failed silently."""
    hit = service.search_log(rf"[Cc]ontrol {_NONZERO_EXIT}|Skipped due to 'exec-condition'")
    if hit is None or service.messages or service.inquiry.trouble.operation == "stop":
        return None
    if service.inquiry.trouble.timed_out and "code=killed" in hit.match[0]:  # it hung until it was ended
        return None
    names = ("ExecCondition",) if hit.match["status"] is None else ("ExecStartPre", "ExecStartPost")
    commands = [setting for setting in service.unit.all(*names) if not setting.value.startswith("-")]
    type_setting = service.unit.get("Type")
    is_only_command = len(commands) == 1 and (
        hit.match["status"] is None or type_setting is None or type_setting.value != "forking"
    )
    command = commands[0] if is_only_command else service.untried_setting(*names)
    if command is None:
        return None
    title = Phrase("the command {setting} failed", setting=command.text)
    fix = service.read_log_steps()
    if service.untried_setting(command.name):
        step = Step(
            Phrase("If {setting} is right, provide what it needs on {node}.", setting=command.text, node=service.node)
        )
        fix = tuple(undo.or_else(step) for undo in service.undo_steps(command))
    why = service.inquiry.fact(
        Phrase("systemd does not run the service unless this command succeeds."), hit.line.source
    )
    fault = service.fault(CERTAIN if is_only_command else LIKELY, title, command, fix, [why], UNIT_RUN_FAULT)
    return fault._replace(is_ending=not service.untried_setting(command.name))


def slow_stop_fault(service: UnitInquiry) -> Fault | None:
    """Report that systemd waits longer for a stop than the cluster does, so that it never gets to kill the service."""
    inquiry, hit = service.inquiry, service.search_log(r"^Stopping ")
    resource, stop_timeout = (
        inquiry.configured,
        service.unit.get_property("TimeoutStopUSec"),
    )
    if not (hit and stop_timeout and resource and inquiry.trouble.timed_out and inquiry.trouble.operation == "stop"):
        return None
    cluster_timeout_s = next(
        (op.timeout_ms // 1000 for op in resource.operations if op.name == "stop" and op.timeout_ms), None
    )
    systemd_timeout_s = sum(int(number) * _SECONDS[unit] for number, unit in re.findall(_TIME_SPAN, stop_timeout.value))
    if (
        cluster_timeout_s is None
        or 0 < systemd_timeout_s < cluster_timeout_s
        or service.search_log(r"^Stopped |timed out")
    ):
        return None
    words = {"own": str(cluster_timeout_s), "theirs": stop_timeout.value}
    title = Phrase("it did not exit within {own} s, and systemd kills it only after TimeoutStopSec={theirs}", **words)
    why = inquiry.fact(Phrase("The cluster gave up before systemd did."), hit.line.source, stop_timeout.source)
    setting = service.untried_setting("ExecStop", "KillSignal", "KillMode", "TimeoutStopSec", "TimeoutSec")
    faulty_setting = setting if setting and not setting.name.startswith("Timeout") else None
    longer = set_timeout(
        inquiry.data,
        resource.id,
        "stop",
        None,
        max(round(systemd_timeout_s), 2 * cluster_timeout_s) + _STOP_MARGIN_S,
    )
    if faulty_setting is None and evidence_on(inquiry.data, inquiry.trouble).stated_wait:
        command = service.unit.get("ExecStop")  # the timeouts are only how it ended, but this shows what was waiting
        return service.fault(CERTAIN, "", command, tuple(longer), [], UNIT_RUN_FAULT)
    sooner = service.override_steps(
        f"TimeoutStopSec={max(cluster_timeout_s - _STOP_MARGIN_S, cluster_timeout_s // 2, 1)}"
    )
    *preparations, raise_timeout = longer
    fix = service.undo_steps(faulty_setting) if faulty_setting else (*preparations, raise_timeout.or_else(*sooner))
    parts = [why]
    if (command := service.unit.get("ExecStop")) and command != setting:
        parts.append(inquiry.fact(Phrase("Its unit has ExecStop={command}.", command=command.value), command.source))
    return service.fault(
        CERTAIN, title, setting or service.unit.get("TimeoutStopSec", "TimeoutSec"), fix, parts, UNIT_RUN_FAULT
    )

"""Checks what a unit needs before its program runs: a valid unit file, paths and an account.

Exit statuses from 200 up identify the step that failed.
Sources: src/shared/exit-status.h, src/core/execute.c, exec-invoke.c, job.c and service.c of systemd 219 to 256;
"Process Exit Codes" in systemd.exec(5).
"""

import posixpath
from collections.abc import Iterator

from ha_report.diagnosis.advice import repairs, system, units
from ha_report.diagnosis.investigation.error_classes import classified
from ha_report.diagnosis.investigation.faults.inquiry import UNIT_RUN_FAULT, Fault
from ha_report.diagnosis.investigation.faults.packages_and_accounts import create_group, masked_unit, missing_account
from ha_report.diagnosis.investigation.faults.paths import content_difference, missing_path, no_exec, path_on_peer
from ha_report.diagnosis.investigation.faults.permissions import not_executable, wrong_permissions
from ha_report.diagnosis.investigation.faults.units.sandbox import hidden_path
from ha_report.diagnosis.investigation.faults.units.unit_inquiry import JournalLine, UnitInquiry
from ha_report.incident.lines.named_things import Error
from ha_report.incident.model.core import OcfRc
from ha_report.incident.model.node_system import UnitSetting
from ha_report.incident.nodes.node_lookups import unit_of
from ha_report.incident.nodes.node_paths import cluster_links, is_below, is_volatile, status_of
from ha_report.incident.nodes.unit_setup import MANAGED_DIRECTORIES, paths_in, unit_on
from ha_report.knowledge.confidence import CERTAIN
from ha_report.times import SECOND
from ha_report.translation import Phrase

COMMANDS = ("ExecStart", "ExecStartPre", "ExecStartPost", "ExecCondition")
_MOUNTED = (
    "ReadWritePaths ReadOnlyPaths InaccessiblePaths ReadWriteDirectories ReadOnlyDirectories InaccessibleDirectories"
    " BindPaths BindReadOnlyPaths ExecPaths NoExecPaths TemporaryFileSystem RootDirectory RootImage PrivateTmp"
    " PrivateDevices ProtectSystem ProtectHome ProtectProc"
)
# The steps in the order of their exit statuses, from 200 on, each with the settings that it applies.
_STEPS = {
    "CHDIR": "WorkingDirectory", "NICE": "Nice", "FDS": "OpenFile Sockets", "EXEC": " ".join(COMMANDS), "MEMORY": "",
    "LIMITS": "LimitNOFILE LimitNPROC LimitMEMLOCK LimitRTPRIO LimitNICE LimitCORE LimitAS LimitSTACK",
    "OOM_ADJUST": "OOMScoreAdjust", "SIGNAL_MASK": "", "STDIN": "StandardInput", "STDOUT": "StandardOutput",
    "CHROOT": "RootDirectory RootImage", "IOPRIO": "IOSchedulingClass IOSchedulingPriority",
    "TIMERSLACK": "TimerSlackNSec", "SECUREBITS": "SecureBits",
    "SETSCHEDULER": "CPUSchedulingPolicy CPUSchedulingPriority", "CPUAFFINITY": "CPUAffinity",
    "GROUP": "Group SupplementaryGroups User", "USER": "User DynamicUser PrivateUsers",
    "CAPABILITIES": "AmbientCapabilities CapabilityBoundingSet", "CGROUP": "Slice Delegate", "SETSID": "", "CONFIRM": "",
    "STDERR": "StandardError", "223": "", "PAM": "PAMName", "NETWORK": "NetworkNamespacePath PrivateNetwork",
    "NAMESPACE": _MOUNTED, "NO_NEW_PRIVILEGES": "NoNewPrivileges",
    "SECCOMP": "SystemCallFilter SystemCallArchitectures MemoryDenyWriteExecute", "SELINUX_CONTEXT": "SELinuxContext",
    "PERSONALITY": "Personality", "APPARMOR": "AppArmorProfile", "ADDRESS_FAMILIES": "RestrictAddressFamilies",
    "RUNTIME_DIRECTORY": "RuntimeDirectory", "234": "", "CHOWN": "SocketUser SocketGroup",
    "SMACK_PROCESS_LABEL": "SmackProcessLabel", "KEYRING": "KeyringMode", "STATE_DIRECTORY": "StateDirectory",
    "CACHE_DIRECTORY": "CacheDirectory", "LOGS_DIRECTORY": "LogsDirectory",
    "CONFIGURATION_DIRECTORY": "ConfigurationDirectory", "NUMA_POLICY": "NUMAPolicy NUMAMask",
    "CREDENTIALS": "LoadCredential LoadCredentialEncrypted", "BPF": "RestrictFileSystems", "KSM": "MemoryKSM",
}  # fmt: skip
_FIRST_STATUS = 200
_OUTPUT_SETTINGS = ("ReadWritePaths", "StandardOutput", "StandardError")
_STEP = r"Failed at step (?P<step>\w+) spawning (?P<program>\S+): (?P<error>.*)"
_STATUS = r"process exited, code=exited,? status=(2[0-4]\d)\b"
_DETAIL = r"Failed to (?:set up|adjust|determine|apply|change|enable)\b.*"
_CONDITION = (
    r"(?:unmet|failed) condition check(?: \((?P<condition>\w+=.*)\))?|Condition check resulted in|no trigger condition"
    r"|Assertion failed for|asserts failed"
)
_PATH_CONDITIONS = tuple(
    f"{kind}{test}"
    for kind in ("Condition", "Assert")
    for test in ("PathExists", "PathIsDirectory", "FileNotEmpty", "FileIsExecutable", "DirectoryNotEmpty")
)
_NEEDED = ("EnvironmentFile", "ExecStart", "ExecStartPre", "WorkingDirectory", "ReadWritePaths", *_PATH_CONDITIONS)


def obstacles(case: UnitInquiry) -> Iterator[Fault]:
    """Yield the faults that would prevent a start, judging by the node's data alone."""
    user = case.unit.get("User") if not case.unit.get("DynamicUser") else None
    faults = [refused(case), _no_account(case, user) if user else None]
    for setting in case.unit.all(*_NEEDED):
        if not setting.value.startswith(("!", "|")):
            faults += [
                _missing(case, setting, path) for path in paths_in(setting) if not _may_be_created(case, setting, path)
            ]
    yield from (fault._replace(rc=OcfRc.UNKNOWN_ERROR) for fault in faults if fault)


def _may_be_created(case: UnitInquiry, setting: UnitSetting, path: str) -> bool:
    """Say whether the cluster, or the unit itself, may create a path before it is needed."""
    is_prepared = setting.name in ("EnvironmentFile", "ExecStart") and any(
        posixpath.basename(path) in command.value for command in case.unit.all("ExecStartPre")
    )
    return (
        is_volatile(path)
        or is_prepared
        or is_below(path, *case.unit.managed_directories, *cluster_links(case.inquiry.incident))
    )


def refused(case: UnitInquiry) -> Fault | None:
    """Report that systemd cannot load the unit, or one that it requires."""
    inquiry, name = case.inquiry, case.unit.name
    for unit in (name, *case.unit.words("Requires", "Requisite", "BindsTo")):
        state = unit_on(inquiry.incident, case.node, unit).get_property("LoadState")
        listed = unit_of(inquiry.incident, case.node, f"systemd:{unit}")
        if state:
            value, source = (state.value, state.source)
        elif listed:
            value, source = (listed.state, listed.source)
        else:
            value, source = ("", None)
        words = {"unit": unit, "node": case.node}
        setting = next(
            (setting for setting in case.unit.all("Requires", "Requisite", "BindsTo") if unit in setting.value), None
        )
        if value.startswith("masked"):
            masked_title = Phrase("its unit {unit} is masked", **words)
            title = masked_title if unit == name else Phrase("it requires {unit}, which is masked", **words)
            return _with_setting(
                case, masked_unit(inquiry, unit, source)._replace(confidence=CERTAIN, title=title), setting
            )
        if value == "not-found" and unit != name:
            fact = inquiry.fact(Phrase("{node} has no unit {unit}.", **words), source)
            step = Phrase("Install {unit} on {node}, or remove the dependency on it.", **words)
            fix = (step, *case.undo(setting)) if setting else (step,)
            title = Phrase("it requires {unit}, which does not exist", **words)
            return case.fault(CERTAIN, title, setting, fix, [fact], UNIT_RUN_FAULT)
        if value in ("bad-setting", "error") and unit == name:
            return _invalid(case)
    return None


def _invalid(case: UnitInquiry) -> Fault:
    state, commands, kind = case.unit.get_property("LoadState"), case.unit.all("ExecStart"), case.unit.get("Type")
    logged = case.search_log(r": ([^:]*)\. Refusing\.")
    sentence = Phrase("systemd cannot load {unit} on {node}.", unit=case.unit.name, node=case.node)
    fact = case.inquiry.fact(sentence, state.source if state else None, logged[1].source if logged else None)
    if len({command.path for command in commands}) > 1 and (kind is None or kind.value != "oneshot"):
        last = commands[-1]
        step = Phrase("Put an empty ExecStart= before the new one in {path} on {node}:", path=last.path, node=case.node)
        script = r"0,/^ExecStart=/s//ExecStart=\n&/"
        title = Phrase("a drop-in adds a second ExecStart= instead of replacing the first")
        return case.fault(CERTAIN, title, last, (step, units.EDIT_FILE.given(script=script, path=last.path)), [fact])
    names = dict.fromkeys(line.name for line in reversed(case.unit.lines))
    setting = case.suspect(*(name for name in names if not logged or f"{name}=" in logged[0][1]))
    reason = (
        Phrase("its unit is not valid: {reason}", reason=logged[0][1]) if logged else Phrase("its unit is not valid")
    )
    check = Phrase("Have systemd show the error on {node}, and correct it:", node=case.node)
    fix = case.undo(setting) if logged and setting else (check, units.VERIFY.given(unit=case.unit.name))
    return case.fault(CERTAIN, reason, setting, fix, [fact])


def environment_file(case: UnitInquiry) -> Fault | None:
    """Report the file of EnvironmentFile= that systemd could not read."""
    logged = case.search_log(r"Failed to load environment files: (.*)")
    settings = [setting for setting in case.unit.all("EnvironmentFile") if paths_in(setting)] if logged else []
    faults = (_missing(case, setting, path) for setting in settings for path in paths_in(setting))
    fault = next(filter(None, faults), None)
    if fault is None and logged and len(settings) == 1 and Error.MISSING in classified(logged[0][1]).errors:
        return _reported_missing(case, settings[0], logged[1])
    return fault


def _reported_missing(case: UnitInquiry, setting: UnitSetting, line: JournalLine) -> Fault | None:
    """Return a fault for the unit's only environment file, if its status was not collected, as in a sosreport."""
    path = paths_in(setting)[0]
    if status_of(case.inquiry.incident, case.node, path):
        return None
    words = {"path": path, "name": setting.name, "node": case.node}
    title = Phrase("{path} is missing, which its unit names in {name}=", **words)
    fact = case.inquiry.fact(Phrase("It is the only environment file that the unit requires."), line.source)
    step = Phrase("Restore {path} on {node}, or correct the setting that names it.", **words)
    return case.fault(CERTAIN, title, setting, (step,), [fact], UNIT_RUN_FAULT)._replace(culprit=path)


def skipped(case: UnitInquiry) -> Fault | None:
    """Report the condition or assertion that kept systemd from starting the unit; old versions log no condition."""
    logged, result = case.search_log(_CONDITION), case.unit.get_property("ConditionResult")
    is_recorded = (
        result and result.value == "no" and case.unit.get_property("ConditionTimestamp") and not case.systemd_lines
    )
    if not (logged or is_recorded):
        return None
    named = logged[0]["condition"] if logged else None
    names = dict.fromkeys(line.name for line in case.unit.lines if line.name.startswith(("Condition", "Assert")))
    settings = [setting for setting in case.unit.all(*names) if named in (None, setting.text)]
    if logged and named and not settings:
        name, _, value = named.partition("=")
        settings = [UnitSetting(name, value, logged[1].source)]
    unmet = [setting for setting in settings if _is_met(case, setting) is False]
    setting = next(iter(unmet or (settings if len(settings) == 1 else ())), None)
    sentence = Phrase("systemd does not start a unit unless its conditions are met.")
    if logged:
        source = logged[1].source
    elif result:
        source = result.source
    else:
        source = None
    fact = case.inquiry.fact(sentence, source)
    if setting is None:
        step = Phrase("On {node}, find the condition that is not met:", node=case.node)
        title = Phrase("systemd skipped it, as a condition of its unit is not met")
        return case.fault(CERTAIN, title, None, (step, system.UNIT.given(unit=case.unit.name)), [fact])
    title = Phrase("systemd skipped it, as the condition {setting} is not met", setting=setting.text)
    path = next(iter(paths_in(setting)), None)
    if path and "!" not in setting.value and (missing := _missing(case, setting, path)):
        return missing._replace(title=title, parts=(fact, *missing.parts))
    words = {"setting": setting.text, "path": path, "node": case.node}
    if path and "!" in setting.value and setting.name.endswith("PathExists"):
        step = Phrase("{path} keeps it from starting on {node}. If that is no longer wanted, delete the file.", **words)
    else:
        step = Phrase("Make sure that {setting} holds on {node}.", **words)
    undo_steps = case.undo(setting) if not path and case.suspect(setting.name) else ()
    return case.fault(CERTAIN, title, setting, undo_steps or (step,), [fact], UNIT_RUN_FAULT)


def _is_met(case: UnitInquiry, setting: UnitSetting) -> bool | None:
    paths = paths_in(setting) if setting.name in _PATH_CONDITIONS else []
    status = status_of(case.inquiry.incident, case.node, paths[0]) if paths else None
    return None if status is None else status.exists != ("!" in setting.value)


def failed_step(case: UnitInquiry) -> Fault | None:
    """Report the setting that systemd could not apply to the new process."""
    logged, status = case.search_log(_STEP), case.search_log(_STATUS)
    by_status = dict(enumerate(_STEPS, start=_FIRST_STATUS)).get(int(status[0][1])) if status else None
    if logged and not status and case.search_log(r"process exited"):
        return None  # a command whose failure the unit ignores
    if logged:
        step, line = (logged[0]["step"], logged[1])
    elif status:
        step, line = (by_status, status[1])
    else:
        step, line = (None, None)
    if step not in _STEPS or line is None:
        return None
    detail = case.search_log(_DETAIL)
    error = logged[0]["error"].rstrip(".") if logged else ""
    settings = case.unit.all(*_STEPS[step].split())
    if step == "EXEC":
        return _not_executed(case, logged[0]["program"] if logged else None, error, line)
    if step == "USER" and (user := case.unit.get("User")) and (fault := _no_account(case, user)):
        return fault
    detail_text = detail[0][0] if detail else ""
    named = [setting for setting in settings if _is_named(setting, detail_text)]
    faults = (_path_fault(case, setting, path, error) for setting in named or settings for path in _paths(setting))
    if fault := next(filter(None, faults), None):
        return fault
    setting = next(iter(named), None) or case.suspect(*_STEPS[step].split()) or next(iter(settings), None)
    return _not_applied(case, setting, error, line, step) if setting and logged else None


def _is_named(setting: UnitSetting, message: str) -> bool:
    """Say whether systemd's message on a step is about a setting, by a path or by the name of a limit."""
    is_limit = setting.name.startswith("Limit") and f"RLIMIT_{setting.name.removeprefix('Limit')}:" in message
    return is_limit or any(f"{path}:" in message for path in paths_in(setting))


def _paths(setting: UnitSetting) -> list[str]:
    """Return the paths that must exist; systemd creates a file for output, but not its directory."""
    is_output = setting.name in ("StandardOutput", "StandardError")
    return [posixpath.dirname(path) if is_output else path for path in paths_in(setting)]


def _path_fault(case: UnitInquiry, setting: UnitSetting, path: str, error: str) -> Fault | None:
    errors = classified(error).errors
    if fault := _missing(case, setting, path):
        return fault
    if fault := hidden_path(case, path, CERTAIN) if errors & {Error.MISSING, Error.DENIED} else None:
        return fault
    fault = wrong_permissions(case.inquiry, path, CERTAIN) if Error.DENIED in errors else None
    return _with_setting(case, fault, setting) if fault else None


def _not_applied(case: UnitInquiry, setting: UnitSetting, error: str, line: JournalLine, step: str) -> Fault | None:
    words = {"setting": setting.text, "error": error, "node": case.node, "name": setting.value}
    title = Phrase("systemd cannot apply {setting}: {error}", **words)
    fact = case.inquiry.fact(
        Phrase("systemd failed at the step {step}, before the program ran.", step=step), line.source
    )
    fix = case.undo(setting)
    if setting.name in ("Group", "SupplementaryGroups") and error == "No such process" and " " not in setting.value:
        title = Phrase("the group {name} does not exist", **words)
        fix = fix if case.differs(setting.name) else create_group(case.inquiry, setting.value)
    elif setting.name in MANAGED_DIRECTORIES:
        path = f"{MANAGED_DIRECTORIES[setting.name]}/{setting.value.split()[0]}"
        check = Phrase(
            "systemd must be able to create the directory {path} on {node}. See what is in the way:",
            path=path,
            node=case.node,
        )
        fix = check, system.PATH_PARTS.given(path=path)
    elif Error.MISSING in classified(error).errors and (paths := _paths(setting)):
        if all(status_of(case.inquiry.incident, case.node, path) for path in paths):
            return None  # it has been created since
        step = Phrase("Restore {path} on {node}, or correct the setting that names it.", path=paths[0], node=case.node)
        fix = _create_steps(case, paths[0]) if setting.name in _OUTPUT_SETTINGS and len(paths) == 1 else (step,)
    return case.fault(CERTAIN, title, setting, fix, [fact], UNIT_RUN_FAULT)


def _missing(case: UnitInquiry, setting: UnitSetting, path: str) -> Fault | None:
    """Report that the path of a setting does not exist.  If only this node has the setting, that is the fault."""
    inquiry = case.inquiry
    # A path in /run or /var/log counts only as the directory of something.
    fault = missing_path(inquiry, path, CERTAIN) or missing_path(inquiry, f"{path}/file", CERTAIN)
    if fault is None:
        return None
    is_on_peer = path_on_peer(inquiry, fault.culprit) is not None
    words = {"path": path, "name": setting.name, "node": case.node}
    fault = fault._replace(title=Phrase("{path} is missing, which its unit names in {name}=", **words))
    if setting.name in _OUTPUT_SETTINGS and not is_on_peer:
        fault = fault._replace(fix=inquiry.on_node(*_create_steps(case, path)))
    elif not is_on_peer and case.suspect(setting.name):
        step = Phrase(
            "If {thing} is meant to exist, create it on {node} and skip the next step.", thing=path, node=case.node
        )
        fault = fault._replace(fix=inquiry.on_node(step, *case.undo(setting)))
    return _with_setting(case, fault, setting)


def _create_steps(case: UnitInquiry, path: str) -> tuple[str, ...]:
    user = case.unit.get("User")
    step = Phrase("Create the directory {path} on {node}:", path=path, node=case.node)
    return step, repairs.CREATE_FOR.given(owner=user.value if user else "root", path=path)


def _no_account(case: UnitInquiry, user: UnitSetting) -> Fault | None:
    fault = missing_account(case.inquiry, user.value, CERTAIN)
    if fault and case.differs("User"):
        fault = fault._replace(fix=case.inquiry.on_node(*case.undo(user)))
    return _with_setting(case, fault._replace(confidence=CERTAIN), user) if fault else None


def _with_setting(case: UnitInquiry, fault: Fault, setting: UnitSetting | None) -> Fault:
    """Add to a fault the unit setting that it affects."""
    return fault._replace(parts=(*fault.parts, *case.origin(setting)))


def _not_executed(case: UnitInquiry, program: str | None, error: str, line: JournalLine) -> Fault | None:
    """Report why the kernel would not run the program of a command."""
    commands = [
        (setting, path) for setting in case.unit.all(*COMMANDS) for path in paths_in(setting) if program in (None, path)
    ]
    for setting, path in commands:
        if fault := _missing(case, setting, path):
            return fault
    if program is None or not program.startswith("/"):
        return None
    command, inquiry, errors = commands[0][0] if commands else None, case.inquiry, classified(error).errors
    if fault := hidden_path(case, program, CERTAIN):
        return fault
    if Error.DENIED in errors:
        rights = no_exec(inquiry, program) or not_executable(inquiry, program)
        return _with_setting(case, rights, command) if rights else None
    status = status_of(inquiry.incident, case.node, program)
    if status is None or not status.exists or case.written_us(program) > line.time_us + SECOND:
        return None
    words = {"path": program, "node": case.node}
    if Error.MISSING in errors:
        title = Phrase("the interpreter that {path} names is missing", **words)
        why = Phrase(
            "{path} exists, so the error is about the interpreter in its first line, or about its loader.", **words
        )
    elif "format error" in error:
        title = Phrase("{path} is not a program that this machine can run", **words)
        why = Phrase("It is a script without a #! line, a damaged file, or built for another processor.")
    else:
        return None
    step = Phrase("On {node}, correct the first line of {path}, or install what it names:", **words)
    fix = inquiry.on_node(step, units.FIRST_LINE.given(path=program))
    fact = inquiry.fact(why, line.source, status.source)
    if other := content_difference(inquiry, program, CERTAIN):
        return other._replace(title=title, parts=(fact, *other.parts), kind=UNIT_RUN_FAULT)
    return Fault(CERTAIN, program, title, (fact,), fix, kind=UNIT_RUN_FAULT)

"""Checks what a unit needs before its program runs: a valid unit file, paths and an account.

Exit statuses from 200 up identify the step that failed.
Sources: src/shared/exit-status.h, src/core/execute.c, exec-invoke.c, job.c and service.c of systemd 219 to 256;
"Process Exit Codes" in systemd.exec(5).
"""

import posixpath
from collections.abc import Iterator

from ha_report.cluster.model.core import OcfRc
from ha_report.cluster.model.node_system import UnitSetting
from ha_report.cluster.nodes.access_results import need_tests_on
from ha_report.cluster.nodes.node_paths import cluster_links, is_below, is_volatile, status_of
from ha_report.cluster.nodes.unit_setup import MANAGED_DIRECTORIES, paths_in
from ha_report.common.time_bounds import is_later
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import repairs, system, units
from ha_report.diagnosis.probes.access import probe_access
from ha_report.diagnosis.probes.file_systems import noexec_mount_fault, probe_mount
from ha_report.diagnosis.probes.inquiry import UNIT_RUN_FAULT, Fault
from ha_report.diagnosis.probes.paths import probe_content, probe_path
from ha_report.diagnosis.probes.software import (
    UNIT_INVALID,
    UNIT_MASKED,
    UNIT_MISSING,
    probe_account,
    probe_unit,
    steps_to_create_group,
)
from ha_report.diagnosis.probes.units.sandbox import hidden_path_fault
from ha_report.diagnosis.probes.units.unit_inquiry import (
    EXEC_SETTINGS,
    FIRST_STATUS,
    SETTINGS_BY_STEP,
    JournalLine,
    UnitInquiry,
)
from ha_report.diagnosis.symptom_match import classify_message
from ha_report.evidence.activities import changes_on_node
from ha_report.evidence.validity.changes import touches
from ha_report.evidence.validity.node_facts import is_fresh
from ha_report.knowledge.confidence import CERTAIN
from ha_report.logs.lines.named_things import Error
from ha_report.results.step import Step, Steps

_REQUIREMENTS = ("Requires", "Requisite", "BindsTo")
_OUTPUT_SETTINGS = ("ReadWritePaths", "StandardOutput", "StandardError")
_STEP = r"Failed at step (?P<step>\w+) spawning (?P<program>\S+): (?P<error>.*)"
_STATUS = r"process exited, code=exited,? status=(?P<status>2[0-4]\d)\b"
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
_REQUIRED_PATH_SETTINGS = (
    "EnvironmentFile",
    "ExecStart",
    "ExecStartPre",
    "WorkingDirectory",
    "ReadWritePaths",
    *_PATH_CONDITIONS,
)


def prerequisite_faults(service: UnitInquiry) -> Iterator[Fault]:
    """Yield the faults that would prevent a start, judging by the node's data alone."""
    user = service.unit.get("User") if not service.unit.get("DynamicUser") else None
    faults = [load_fault(service)]
    if user:
        faults.append(_user_fault(service, user))
    for setting in service.unit.all(*_REQUIRED_PATH_SETTINGS):
        if not setting.value.startswith(("!", "|")):
            faults += [
                _absent_path_fault(service, setting, path)
                for path in paths_in(setting)
                if not _may_be_created(service, setting, path)
            ]
    yield from (fault._replace(rc=OcfRc.UNKNOWN_ERROR) for fault in faults if fault)


def _may_be_created(service: UnitInquiry, setting: UnitSetting, path: str) -> bool:
    """Say whether the cluster, or the unit itself, may create a path before it is needed."""
    is_prepared = setting.name in ("EnvironmentFile", "ExecStart") and any(
        posixpath.basename(path) in command.value for command in service.unit.all("ExecStartPre")
    )
    return (
        is_volatile(path)
        or is_prepared
        or is_below(path, *service.unit.managed_directories, *cluster_links(service.inquiry.data))
    )


def load_fault(service: UnitInquiry) -> Fault | None:
    """Report that systemd cannot load the unit, or one that it requires."""
    own = probe_unit(service.inquiry, service.unit.name).fault_with(CERTAIN)
    if own and own.kind == UNIT_MASKED:
        return own._replace(title=Phrase("its unit {unit} is masked", unit=own.culprit))
    if own and own.kind == UNIT_INVALID:
        return _invalid_unit_fault(service, own)
    for unit in service.unit.words(*_REQUIREMENTS):
        fault = probe_unit(service.inquiry, unit).fault_with(CERTAIN)
        setting = next((setting for setting in service.unit.all(*_REQUIREMENTS) if unit in setting.value), None)
        if fault and fault.kind == UNIT_MASKED:
            title = Phrase("it requires {unit}, which is masked", unit=unit)
            return _with_setting(service, fault._replace(title=title), setting)
        if fault and fault.kind == UNIT_MISSING:
            condition = Phrase("Do this only if the service does not need {unit}.", unit=unit)
            fix = service.or_undo(fault.fix, condition, setting) if setting else fault.fix
            title = Phrase("it requires {unit}, which does not exist", unit=unit)
            return service.fault(CERTAIN, title, setting, fix, list(fault.parts), UNIT_RUN_FAULT)
    return None


def _invalid_unit_fault(service: UnitInquiry, probed: Fault) -> Fault:
    """Find the setting for which systemd refuses a unit."""
    commands, kind = service.unit.all("ExecStart"), service.unit.get("Type")
    fact, hit = probed.parts[0], service.search_log(r": (?P<reason>[^:]*)\. Refusing\.")
    if hit:
        fact = fact._replace(proof=(*fact.proof, service.inquiry.data.quotes.evidence(hit.line.source)))
    if len({command.path for command in commands}) > 1 and (kind is None or kind.value != "oneshot"):
        last = commands[-1]
        instruction = Phrase(
            "Put an empty ExecStart= before the new one in {path} on {node}:", path=last.path, node=service.node
        )
        script = r"0,/^ExecStart=/s//ExecStart=\n&/"
        title = Phrase("a drop-in adds a second ExecStart= instead of replacing the first")
        return service.fault(
            CERTAIN, title, last, (Step.run(instruction, units.EDIT_FILE.fill(script=script, path=last.path)),), [fact]
        )
    names = dict.fromkeys(line.name for line in reversed(service.unit.lines))
    setting = service.untried_setting(*(name for name in names if not hit or f"{name}=" in hit.match["reason"]))
    if hit:
        reason = Phrase("its unit is not valid: {reason}", reason=hit.match["reason"])
    else:
        reason = Phrase("its unit is not valid")
    fix = service.undo_steps(setting) if hit and setting else probed.fix
    return service.fault(CERTAIN, reason, setting, fix, [fact])


def environment_file_fault(service: UnitInquiry) -> Fault | None:
    """Report the file of EnvironmentFile= that systemd could not read."""
    if not service.search_log(r"Failed to load environment files: "):
        return None
    settings = [setting for setting in service.unit.all("EnvironmentFile") if paths_in(setting)]
    faults = (_absent_path_fault(service, setting, path) for setting in settings for path in paths_in(setting))
    return next(filter(None, faults), None)


def unmet_condition_fault(service: UnitInquiry) -> Fault | None:
    """Report the condition or assertion that kept systemd from starting the unit; old versions log no condition."""
    hit, result = service.search_log(_CONDITION), service.unit.get_property("ConditionResult")
    is_recorded = (
        result
        and result.value == "no"
        and service.unit.get_property("ConditionTimestamp")
        and not service.systemd_lines
    )
    if not (hit or is_recorded):
        return None
    if service.unit.get("ExecCondition") and service.search_log("Skipped due to 'exec-condition'"):
        return None  # `failed_command_fault` names that command
    named = hit.match["condition"] if hit else None
    names = dict.fromkeys(line.name for line in service.unit.lines if line.name.startswith(("Condition", "Assert")))
    settings = [setting for setting in service.unit.all(*names) if named in (None, setting.text)]
    if hit and named and not settings:
        name, _, value = named.partition("=")
        settings = [UnitSetting(name, value, hit.line.source)]
    unmet = [setting for setting in settings if _is_condition_met(service, setting) is False]
    setting = settings[0] if len(settings) == 1 else next(iter(unmet), None)
    sentence = Phrase("systemd does not start a unit unless its conditions are met.")
    if hit:
        source = hit.line.source
    elif result:
        source = result.source
    else:
        source = None
    fact = service.inquiry.fact(sentence, source)
    if setting is None:
        instruction = Phrase("On {node}, find the condition that is not met:", node=service.node)
        title = Phrase("systemd skipped it, as a condition of its unit is not met")
        return service.fault(
            CERTAIN, title, None, (Step.search(instruction, system.UNIT.fill(unit=service.unit.name)),), [fact]
        )
    title = Phrase("systemd skipped it, as the condition {setting} is not met", setting=setting.text)
    path = next(iter(paths_in(setting)), None)
    if path and "!" not in setting.value and (missing := _absent_path_fault(service, setting, path)):
        return missing._replace(title=title, parts=(fact, *missing.parts))
    step = Step(Phrase("Make sure that {setting} holds on {node}.", setting=setting.text, node=service.node))
    undo_steps = service.undo_steps(setting) if not path and service.untried_setting(setting.name) else ()
    return service.fault(CERTAIN, title, setting, undo_steps or (step,), [fact], UNIT_RUN_FAULT)


def _is_condition_met(service: UnitInquiry, setting: UnitSetting) -> bool | None:
    paths = paths_in(setting) if setting.name in _PATH_CONDITIONS else []
    status = status_of(service.inquiry.data, service.node, paths[0]) if paths else None
    return None if status is None else status.exists != ("!" in setting.value)


def failed_step_fault(service: UnitInquiry) -> Fault | None:
    """Report the setting that systemd could not apply to the new process."""
    hit, status = service.search_log(_STEP), service.search_log(_STATUS)
    by_status = (
        dict(enumerate(SETTINGS_BY_STEP, start=FIRST_STATUS)).get(int(status.match["status"])) if status else None
    )
    if hit and not status and service.search_log(r"process exited"):
        return None  # a command whose failure the unit ignores
    if hit:
        step, line = (hit.match["step"], hit.line)
    elif status:
        step, line = (by_status, status.line)
    else:
        step, line = (None, None)
    if step not in SETTINGS_BY_STEP or line is None:
        return None
    detail = service.search_log(_DETAIL)
    error = hit.match["error"].rstrip(".") if hit else ""
    settings = service.unit.all(*SETTINGS_BY_STEP[step].split())
    if step == "EXEC":
        program = hit.match["program"] if hit else None
        return _exec_fault(service, program, error, line)
    if step == "USER" and (user := service.unit.get("User")) and (fault := _user_fault(service, user)):
        return fault
    detail_text = detail.match.group() if detail else ""
    named = [setting for setting in settings if _is_setting_mentioned(setting, detail_text)]
    faults = (
        _path_fault(service, setting, path, error) for setting in named or settings for path in _required_paths(setting)
    )
    if fault := next(filter(None, faults), None):
        return fault
    setting = (
        next(iter(named), None)
        or service.untried_setting(*SETTINGS_BY_STEP[step].split())
        or next(iter(settings), None)
    )
    if setting and hit:
        return _setting_fault(service, setting, error, line, step)
    return None


def _is_setting_mentioned(setting: UnitSetting, message: str) -> bool:
    """Say whether systemd's message on a step is about a setting, by a path or by the name of a limit."""
    is_limit = setting.name.startswith("Limit") and f"RLIMIT_{setting.name.removeprefix('Limit')}:" in message
    return is_limit or any(f"{path}:" in message for path in paths_in(setting))


def _required_paths(setting: UnitSetting) -> list[str]:
    """Return the paths that a setting needs. For an output file that is its directory, since systemd creates the file."""
    is_output = setting.name in ("StandardOutput", "StandardError")
    return [posixpath.dirname(path) if is_output else path for path in paths_in(setting)]


def _path_fault(service: UnitInquiry, setting: UnitSetting, path: str, error: str) -> Fault | None:
    errors = classify_message(error).errors
    if fault := _absent_path_fault(service, setting, path):
        return fault
    if errors & {Error.MISSING, Error.DENIED} and (fault := hidden_path_fault(service, path, CERTAIN)):
        return fault
    fault = probe_access(service.inquiry, path, "rx").fault_with(CERTAIN) if Error.DENIED in errors else None
    return _with_setting(service, fault, setting) if fault else None


def _setting_fault(
    service: UnitInquiry, setting: UnitSetting, error: str, line: JournalLine, step: str
) -> Fault | None:
    words = {"setting": setting.text, "error": error, "node": service.node, "name": setting.value}
    title = Phrase("systemd cannot apply {setting}: {error}", **words)
    fact = service.inquiry.fact(
        Phrase("systemd failed at the step {step}, before the program ran.", step=step), line.source
    )
    fix = () if setting.name in MANAGED_DIRECTORIES else service.undo_steps(setting)  # the service needs those
    if setting.name in ("Group", "SupplementaryGroups") and error == "No such process" and " " not in setting.value:
        title = Phrase("the group {name} does not exist", **words)
        if not service.differs_on_peer(setting.name):
            fix = steps_to_create_group(service.inquiry, setting.value)
    elif Error.MISSING in classify_message(error).errors and (paths := _required_paths(setting)):
        if all(status_of(service.inquiry.data, service.node, path) for path in paths):
            return None  # it has been created since
        restore = Step(
            Phrase("Restore {path} on {node}, or correct the setting that names it.", path=paths[0], node=service.node)
        )
        fix = _create_steps(service, paths[0]) if setting.name in _OUTPUT_SETTINGS and len(paths) == 1 else (restore,)
    return service.fault(CERTAIN, title, setting, fix, [fact], UNIT_RUN_FAULT)


def _absent_path_fault(service: UnitInquiry, setting: UnitSetting, path: str) -> Fault | None:
    """Report that the path of a setting does not exist.  If only this node has the setting, that is the fault."""
    inquiry = service.inquiry
    fault = probe_path(inquiry, path).fault_with(CERTAIN)
    if fault is None:
        return None
    is_on_peer = inquiry.on_peer(fault.culprit) is not None
    words = {"path": path, "name": setting.name, "node": service.node}
    fault = fault._replace(title=Phrase("{path} is missing, which its unit names in {name}=", **words))
    if setting.name in _OUTPUT_SETTINGS and not (is_on_peer or probe_mount(inquiry, path).fault):
        fault = fault._replace(fix=inquiry.on_node(*_create_steps(service, path)))
    elif not is_on_peer and service.untried_setting(setting.name):
        step = Step(Phrase("If {thing} is meant to exist, create it on {node}.", thing=path, node=service.node))
        fault = fault._replace(
            fix=inquiry.on_node(*(undo.or_else(step) for undo in service.undo_steps(setting))), verify=()
        )
    return _with_setting(service, fault, setting)


def _create_steps(service: UnitInquiry, path: str) -> Steps:
    user = service.unit.get("User")
    instruction = Phrase("Create the directory {path} on {node}:", path=path, node=service.node)
    return (Step.run(instruction, repairs.CREATE_FOR.fill(owner=user.value if user else "root", path=path)),)


def _user_fault(service: UnitInquiry, user: UnitSetting) -> Fault | None:
    fault = probe_account(service.inquiry, user.value).fault_with(CERTAIN)
    if fault and service.differs_on_peer("User"):
        fault = fault._replace(fix=service.inquiry.on_node(*service.undo_steps(user)), verify=())
    if not fault:
        return None
    return _with_setting(service, fault._replace(confidence=CERTAIN), user)


def _with_setting(service: UnitInquiry, fault: Fault, setting: UnitSetting | None) -> Fault:
    """Add to a fault the unit setting that it affects."""
    return fault._replace(parts=(*fault.parts, *service.origin(setting)))


def _exec_fault(service: UnitInquiry, program: str | None, error: str, line: JournalLine) -> Fault | None:
    """Report why the kernel would not run the program of a command."""
    commands = [
        (setting, path)
        for setting in service.unit.all(*EXEC_SETTINGS)
        for path in paths_in(setting)
        if program in (None, path)
    ]
    for setting, path in commands:
        if fault := _absent_path_fault(service, setting, path):
            return fault
    if program is None or not program.startswith("/"):
        return None
    command = commands[0][0] if commands else None
    inquiry, errors = service.inquiry, classify_message(error).errors
    if fault := hidden_path_fault(service, program, CERTAIN):
        return fault
    if Error.DENIED in errors:
        denial = noexec_mount_fault(inquiry, program) or probe_access(inquiry, program, "x").fault
        denial = denial and denial._replace(confidence=CERTAIN)
        return _with_setting(service, denial, command) if denial else None
    if Error.MISSING not in errors:
        return None
    status = status_of(inquiry.data, service.node, program)
    if status is None or not status.exists or _may_be_restored(service, program, line.time_us):
        return None
    words = {"path": program, "node": service.node}
    title = Phrase("the interpreter that {path} names is missing", **words)
    why = Phrase(
        "{path} exists, so the error is about the interpreter in its first line, or about its loader.", **words
    )
    instruction = Phrase("On {node}, correct the first line of {path}, or install what it names:", **words)
    fix = inquiry.on_node(Step.by_hand(instruction, units.FIRST_LINE.fill(path=program)))
    fact = inquiry.fact(why, line.source, status.source)
    if other := probe_content(inquiry, program).fault:
        return other._replace(title=title, parts=(fact, *other.parts), kind=UNIT_RUN_FAULT)
    return Fault(CERTAIN, program, title, (fact,), fix, kind=UNIT_RUN_FAULT)


def _may_be_restored(service: UnitInquiry, path: str, failed_us: int) -> bool:
    """Say whether a file that exists now may have been absent at a failure.

    Its own times do not show that a link to it was corrected, or that its directory was put back.
    """
    data, node = service.inquiry.data, service.node
    return (
        is_later(service.written_us(path), failed_us + SECOND)
        or not is_fresh(data, service.inquiry.trouble)
        or need_tests_on(data, node).real_path(path) != path
        or any(
            change.user and change.time_us > failed_us and touches(change, path)
            for change in changes_on_node(data, node)
        )
    )

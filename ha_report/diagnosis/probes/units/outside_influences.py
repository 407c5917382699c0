"""Finds outside influences on a unit: its dependencies, other jobs, and systemd's automatic restarts.

Sources: src/core/job.c and unit.c of systemd 219 to 256; systemd.unit(5); lib/services/systemd.c of Pacemaker.
"""

import re

from ha_report.cluster.model.node_system import UnitSetting
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import CLUSTER_REACTION, PROCESS_REACTION
from ha_report.common.phrases import abbreviated_list, format_time
from ha_report.common.reasons import with_reason
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.diagnosis.probes.inquiry import UNIT_RUN_FAULT, Fault, best_faults
from ha_report.diagnosis.probes.path_faults import path_faults
from ha_report.diagnosis.probes.units.unit_inquiry import (
    JournalLine,
    UnitInquiry,
    first_match,
    is_restrictive,
    journal_of,
)
from ha_report.diagnosis.symptom_match import classify_message
from ha_report.knowledge.confidence import CERTAIN, LIKELY, POSSIBLE
from ha_report.logs.lines.message_form import clause_of, is_complaint
from ha_report.results.finding_wording import Part
from ha_report.results.step import Purpose, Step

_DEPENDENCY_SETTINGS = ("Requires", "Requisite", "BindsTo", "PartOf", "RequiresMountsFor")
_UNIT = r"[\w@.:\\-]+\.(?:service|mount|socket|device|swap|path|target)"
_FAILED = rf"({_UNIT}): Failed with result|Unit ({_UNIT}) entered failed|Job ({_UNIT})/start (?:timed out|failed with result '(?!dependency))"
_JOB_STARTED = r"^(?:Starting|Mounting) (?!user|User|session)(.+?)\.\.\.$"
_JOB_END_VERBS = ("Started", "Mounted", "Finished", "Failed to start", "Failed to mount")


def _dependency_setting(service: UnitInquiry, unit: str, *names: str) -> UnitSetting | None:
    return next((setting for setting in service.unit.all(*names) if unit in setting.value.split()), None)


def failed_dependency_fault(service: UnitInquiry) -> Fault | None:
    """Return a fault for a dependency that failed to start, including its cause."""
    hit = service.search_log(r"^Dependency failed for|/start failed with result 'dependency'")
    if hit is None:
        return None
    before = [line for line in service.journal if line.source < hit.line.source and line not in service.systemd_lines]
    failed = [
        (next(filter(None, match.groups())), line) for line in before if (match := re.search(_FAILED, line.words))
    ]
    required = [failure for failure in failed if failure[0] in service.unit.words(*_DEPENDENCY_SETTINGS)]
    if not failed or (not required and service.unit.words("Requisite")):  # that one need only be inactive
        return None
    unit, end = (required or failed)[-1]  # it may be required through another unit
    setting, reason = (
        _dependency_setting(service, unit, *_DEPENDENCY_SETTINGS),
        _last_error_of_unit(unit, [line for line in before if line.source < end.source]),
    )
    words = {"unit": unit, "node": service.node}
    title = Phrase("it depends on {unit}, which could not start", **words)
    parts = [
        service.inquiry.fact(
            Phrase("systemd did not try to start it, as {unit} had failed.", **words),
            end.source,
            hit.line.source,
            reason.source if reason else None,
        )
    ]
    fix = service.read_log_steps(unit)
    if reason:
        text = clause_of(reason.words)
        title = with_reason(title, text)
        sentence = Phrase(
            'On {node}, correct the error that came with the failure of {resource|the service}: "{words}".',
            node=service.node,
            resource=unit,
            words=text,
        )
        fix = (Step(sentence),)
        root_faults = best_faults(path_faults(service.inquiry._replace(messages=(classify_message(text),), context=())))
        if root_faults and root_faults[0].confidence == CERTAIN and service.inquiry.held_then(root_faults[0]):
            parts, fix = [*parts, *root_faults[0].parts], root_faults[0].fix or fix
    if setting and service.differs_on_peer(setting.name):
        fix = service.or_undo(fix, Phrase("Do this only if the service does not need {unit}.", **words), setting)
    return service.fault(CERTAIN, title, setting, fix, parts, UNIT_RUN_FAULT)._replace(culprit=unit)


def _last_error_of_unit(unit: str, lines: list[JournalLine]) -> JournalLine | None:
    """Return the last error that names a unit, or else the last since its start.  It failed at the end of `lines`.

    systemd logs "Starting" after it has run the command, so a quick error can precede that line.
    """
    errors = [
        line
        for line in reversed(lines)
        if line.time_us >= lines[-1].time_us - SECOND
        and (not line.is_from_systemd or (unit in line.words and "Failed at step" in line.words))
        and (is_complaint(line.words) or classify_message(line.words).errors)
    ]
    name = unit.rpartition(".")[0]
    if own := [line for line in errors if name == line.program or name in re.split(r"[^\w@-]", line.words)]:
        return own[0]
    begun = first_match(rf"^(?:Starting|Started|Mounting) {re.escape(unit)}", lines[::-1])
    return next((line for line in errors if not (begun and line.source < begun.line.source)), None)


def queued_start_fault(service: UnitInquiry) -> Fault | None:
    """Return a fault if the start was still queued behind other units when Pacemaker found the unit inactive."""
    inquiry, trouble = service.inquiry, service.inquiry.trouble
    if (
        trouble.operation != "start"
        or trouble.period is None
        or not ("inactive" in trouble.reasons or trouble.timed_out)
    ):
        return None
    if service.search_log(r"^Start|^Dependency failed|skipped|[Ff]ailed"):
        return None
    end_us = trouble.period.end_us
    lines = [line for line in service.journal if line.is_from_systemd]
    begun = {match[1]: line for line in lines if (match := re.match(_JOB_STARTED, line.words))}
    done = {line.words.rstrip(".") for line in lines if line.time_us < end_us - SECOND}
    pending = {
        text.partition(" - ")[0].rstrip("."): line
        for text, line in begun.items()
        if not {f"{verb} {text.rstrip('.')}" for verb in _JOB_END_VERBS} & done
    }
    after = service.unit.words("After")
    awaited_units = {name: line for name, line in pending.items() if name in after}
    is_order_known = after and all("." in name for name in pending)
    if not awaited_units and not is_order_known:
        awaited_units = pending
    later = journal_of(inquiry.data, inquiry.trouble, service.node, TimeRange(end_us, end_us + CLUSTER_REACTION))
    late_start = first_match(
        rf"^Starting (?:{re.escape(service.unit.name)}|Cluster Controlled {re.escape(trouble.agent_type)}\.)",
        later,
    )
    if not awaited_units:
        return None
    units = abbreviated_list(sorted(awaited_units))
    why = Phrase(
        "A unit is inactive while its start waits for other units. Pacemaker before 2.1.10 and 3.0.1 takes that for a failure."
    )
    parts = [] if trouble.timed_out else [inquiry.fact(why)]
    if late_start:
        parts.append(
            inquiry.fact(
                Phrase("systemd began to start it at {time}.", time=format_time(late_start.line.time_us)),
                late_start.line.source,
            )
        )
    is_named_in_unit = any(name in after for name in awaited_units)
    # Without After=, a pending unit may only have run at the same time, as that of a timer does.
    needed = units if is_named_in_unit else Phrase("the units in After= of {unit}", unit=service.unit.name)
    step = Step(
        Phrase(
            "Have {units} running before {resource} starts: as resources that are ordered before it, or from boot.",
            units=needed,
            resource=inquiry.resource,
        )
    )
    setting = next(filter(None, (_dependency_setting(service, name, "After") for name in awaited_units)), None)
    confidence = CERTAIN if late_start or is_named_in_unit else LIKELY
    fault = service.fault(
        confidence,
        Phrase("systemd was still waiting for the units that it depends on"),
        setting,
        (step,),
        parts,
        UNIT_RUN_FAULT,
    )
    waiting = inquiry.fact(
        Phrase("These were still starting on {node}: {units}.", node=service.node, units=units),
        *(line.source for line in awaited_units.values()),
    )
    return fault._replace(culprit=service.unit.name, parts=(waiting, *fault.parts))


def cancelled_start_fault(service: UnitInquiry) -> Fault | None:
    """Return a fault if another systemd job replaced the cluster's start, naming what requested it."""
    trouble = service.inquiry.trouble
    hit = service.search_log(r"/start (?:failed with result '|finished, result=)canceled")
    if trouble.operation != "start" or not (hit or any("result 'canceled'" in reason for reason in trouble.reasons)):
        return None
    name = re.escape(service.unit.name.removesuffix(".service"))
    request = first_match(
        rf"COMMAND=\S*(systemctl .*\b(?:stop|restart|isolate)\b.*\b{name}\b.*)|^(System is \w.*)", service.journal
    )
    title = Phrase("another job of systemd canceled the start")
    why = Phrase("A stop replaces a start that has not finished.")
    parts = [service.inquiry.fact(why, hit.line.source if hit else None)]
    if not request:
        return service.fault(LIKELY, title, None, service.read_log_steps(), parts)
    parts.append(_log_quote_part(service, request.line))
    step = Step(
        Phrase(
            "Stop and start {resource} only through the cluster, or put it into maintenance first.",
            resource=service.inquiry.resource,
        ),
        purpose=Purpose.PREVENT,
    )
    return service.fault(CERTAIN, title, None, (step,), parts)


def _log_quote_part(service: UnitInquiry, line: JournalLine, *more: JournalLine) -> Part:
    sentence = Phrase("At that time the log says: {line}.", line=line.words.rstrip("."))
    return service.inquiry.fact(sentence, *(entry.source for entry in (line, *more)))


def systemd_stop_fault(service: UnitInquiry) -> Fault | None:
    """Report the dependency on another unit for which systemd stopped a unit that the cluster had not stopped."""
    inquiry, trouble = service.inquiry, service.inquiry.trouble
    if trouble.operation != "monitor" or not trouble.time_us:
        return None
    hit = service.search_log(r"^Stopp(?:ing|ed) ")
    if hit is None or hit.line.time_us + SECOND > trouble.time_us + SECOND // 2:
        return None
    stop = hit.line
    if any(
        re.search(r"process exited|Failed to ", line.words) and line.source > stop.source
        for line in service.systemd_lines
    ):
        return None  # it was restarted, and could not start
    nearby = [
        line
        for line in service.journal
        if abs(line.time_us - stop.time_us) <= PROCESS_REACTION and line not in service.systemd_lines
    ]
    for names, pattern in (
        (_DEPENDENCY_SETTINGS, r"^(?:Stopp\w+|Unmount\w+) {0}|{0}: (?:Main process exited|Deactivated|Succeeded)"),
        (("Conflicts",), "^Start\\w+ {0}"),
    ):
        for unit in service.unit.words(*names):
            other = first_match(pattern.format(re.escape(unit)), nearby)
            if other and (setting := _dependency_setting(service, unit, *names)):
                words = {"unit": unit, "setting": setting.text, "resource": inquiry.resource}
                title = Phrase("systemd stopped it because of {setting}", **words)
                step = Step(
                    Phrase(
                        "Put {resource} into maintenance before you start or stop {unit}, or remove that dependency.",
                        **words,
                    ),
                    purpose=Purpose.PREVENT,
                )
                return service.fault(
                    CERTAIN, title, setting, (step,), [_log_quote_part(service, other.line, stop)], UNIT_RUN_FAULT
                )
    return None


def automatic_restart_fault(service: UnitInquiry) -> Fault | None:
    """Report a Restart= that overrides the Restart=no of the drop-in that Pacemaker adds."""
    hit, setting = service.search_log(r"Scheduled restart job|scheduling restart"), service.unit.get("Restart")
    if hit is None or setting is None or not is_restrictive(setting):
        return None
    why = Phrase(
        "systemd restarts it behind the cluster's back: a drop-in whose name sorts after 50-pacemaker.conf overrides the cluster's Restart=no."
    )
    return service.fault(
        POSSIBLE, "", setting, service.undo_steps(setting), [service.inquiry.fact(why, hit.line.source)]
    )

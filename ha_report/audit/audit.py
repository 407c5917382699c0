"""Combines the simulated failures and the configuration checks into one audit result."""

from collections.abc import Iterable, Sequence
from datetime import datetime

from ha_report import __version__
from ha_report.audit.accepted_deviations import Deviation, apply_deviations
from ha_report.audit.command_effects import with_one_effect
from ha_report.audit.merged_problems import merged_by_check
from ha_report.audit.objections import with_objections
from ha_report.audit.planned_fixes import with_planned_fixes
from ha_report.audit.present_outages import present_outages, scenarios_with_outages
from ha_report.audit.problem_order import causes_first
from ha_report.audit.problems import ProblemKind
from ha_report.audit.rehearsal import rehearsal_of
from ha_report.audit.timeout_margins import margins_of
from ha_report.audit.untested_needs import (
    coverage_notes,
    harmless_differences,
    has_recorded_needs,
    truncated_state_files,
    untested_takeovers,
)
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.line_map import in_original_lines
from ha_report.common.times import local_zone, utc
from ha_report.diagnosis.checks.run import SUBJECTS, checks_in, checks_of
from ha_report.results.audit import Audit, FenceTrial, Problem
from ha_report.results.check_result import CheckLevel, CheckOutcome, CheckResult

# Checks that overlap with the simulation, each with the kinds of obstacles that report the same fault.
_OBSTACLES_BY_CHECK = {
    "leftover-constraints": ("left-by-move",),
    "fail-counts": ("fail-count",),
    "maintenance": ("maintenance-mode", "node-maintenance", "resource-maintenance", "unmanaged"),
    "spare-node": ("node-standby", "node-offline"),
    "capacity": ("capacity",),
    "two-node": ("no-quorum",),
    "device-for-each-node": ("no-device", "no-switch"),
    "device-state": ("device-disabled", "device-failed"),
    "device-placement": ("device-banned",),
    "address-network": ("no-segment", "interface-down", "no-interface"),
    "address-interface": ("no-interface",),
    "client-path-on-spares": ("no-carrier", "no-default-route", "firewall"),
    "agents-installed": ("no-agent", "unit-masked", "probe-failed"),
    "files-present": ("no-path", "other-content"),
    "accounts-present": ("no-account", "other-ids"),
    "same-versions": ("no-package",),
    "certificates": ("expired",),
    "on-fail-block": ("on-fail",),
    "on-fail-ignore": ("on-fail",),
}
_PER_ITEM_CHECKS = (
    "files-present",
    "accounts-present",
    "certificates",
    "same-versions",
)  # a resource can have several such faults


def names_of_checks() -> set[str]:
    """Return all names by which a site can accept a problem."""
    return {kind.value for kind in ProblemKind} | {*checks_in(subject) for subject in SUBJECTS}


def audit_of(data: ClusterData, deviations: Iterable[Deviation] = (), trials: Sequence[FenceTrial] = ()) -> Audit:
    """Return the audit of a cluster."""
    rehearsal, results = rehearsal_of(data, trials), checks_of(data)
    faults = [result for result in results if result.outcome is CheckOutcome.FAILED]
    all_problems = [
        *rehearsal.problems,
        *(_problem_from_check(fault) for fault in faults if not _is_reported_by_simulation(fault, rehearsal.problems)),
    ]
    all_problems.sort(key=lambda problem: list(CheckLevel).index(problem.level))
    today = datetime.now(local_zone()).date()
    problems, notes = apply_deviations(in_original_lines(all_problems, data.line_maps), deviations, data.cluster.name, today)  # fmt: skip
    open_problems = merged_by_check(problem for problem in problems if problem.accepted is None)
    accepted = [problem for problem in problems if problem.accepted is not None]
    ordered = causes_first(data, list(with_planned_fixes(data, open_problems)))
    problems = with_one_effect(data, [*ordered, *accepted])
    untested = sorted({resource for resource, _ in untested_takeovers(data)})
    return Audit(
        version=__version__,
        cluster=data.cluster.name,
        time=utc(data.window_us[1]),
        zone=data.zone,
        sources=tuple(data.sources),
        nodes=tuple(known_nodes(data)),
        services=rehearsal.services,
        scenarios=with_objections(data, scenarios_with_outages(rehearsal), problems, _OBSTACLES_BY_CHECK),
        problems=tuple(problem for problem in problems if problem.accepted is None),
        accepted=tuple(problem for problem in problems if problem.accepted is not None),
        passed=tuple(result for result in results if result.outcome is CheckOutcome.PASSED),
        not_made=tuple(result for result in results if result.outcome is CheckOutcome.NOT_MADE),
        margins=margins_of(data),
        notes=(*rehearsal.notes, *coverage_notes(data), *notes),
        trials=tuple(trials),
        differences=harmless_differences(data),
        untested=tuple(untested),
        cut_files=truncated_state_files(data),
        is_incomplete=has_recorded_needs(data) and bool(untested or truncated_state_files(data)),
        outages=present_outages(data),
    )


def _problem_from_check(fault: CheckResult) -> Problem:
    return Problem(
        rule=fault.id,
        level=fault.level or CheckLevel.ADVICE,
        sentence=fault.sentence,
        why=fault.why,
        resources=(fault.resource,) if fault.resource else (),
        nodes=(fault.node,) if fault.node else (),
        proof=fault.proof,
        fix=fault.fix,
        references=fault.references,
        items=(fault.item,) if fault.item else (),
        causes=((fault.id, fault.resource, fault.node),),
    )


def _is_about_same_item(problem: Problem, fault: CheckResult) -> bool:
    """Return whether a problem is about the path, account or package of a fault."""
    shares_line = not {line.text for line in fault.proof}.isdisjoint(line.text for line in problem.proof)
    return shares_line or fault.item in problem.items


def _is_reported_by_simulation(fault: CheckResult, problems: Sequence[Problem]) -> bool:
    """Return whether the simulation already reports the fault of a check, with at least the same severity."""
    if fault.id == "free-space":  # it names no resource, so match it by the line of df
        return any(line in problem.proof for problem in problems for line in fault.proof)
    levels, kinds = [*CheckLevel, None], _OBSTACLES_BY_CHECK.get(fault.id, ())
    if not kinds:
        return False
    return any(
        kind in kinds and fault.resource in (None, resource) and fault.node in (None, node, *problem.nodes)
        for problem in problems
        if levels.index(problem.level) <= levels.index(fault.level)
        and (fault.id not in _PER_ITEM_CHECKS or _is_about_same_item(problem, fault))
        for kind, resource, node in problem.causes
    )

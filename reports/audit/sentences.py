"""The sentences that all outputs of an audit share."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.grouping import grouped
from ha_report.common.phrases import abbreviated_list, listed
from ha_report.common.translation import Phrase
from ha_report.results.audit import (
    Audit,
    AuditedService,
    FenceTrial,
    FenceTrialResult,
    Objection,
    OutageState,
    PreconditionState,
    Problem,
    Scenario,
    ServiceImpact,
    ServiceOutcome,
    StartPrediction,
    most_severe,
)
from ha_report.results.check_result import CheckLevel, CheckResult

LEVELS = {
    CheckLevel.WILL_FAIL: Phrase("Will fail"),
    CheckLevel.AT_RISK: Phrase("At risk"),
    CheckLevel.ADVICE: Phrase("Advice"),
}
STYLES = {CheckLevel.WILL_FAIL: "error", CheckLevel.AT_RISK: "warning", CheckLevel.ADVICE: "notice"}
_MAX_NAMED_NODES = 3
_MAX_HOLDS = 4
_OUTAGE_LABELS = {
    OutageState.DOWN: Phrase("Down now"),
    OutageState.RUNS_TWICE: Phrase("Running on two nodes at once"),
    OutageState.NOT_PROMOTED: Phrase("Not promoted anywhere"),
    OutageState.FAILS_CLIENTS: Phrase("Running, but failing its clients"),
    OutageState.UNSURE: Phrase("May be down"),
}
_OUTCOME_TEXTS = {
    ServiceOutcome.OUT_ALREADY: Phrase("is out of service already"),
    ServiceOutcome.DOWN: Phrase("stays down"),
    ServiceOutcome.UNRELIABLE: Phrase("cannot be counted on"),
    ServiceOutcome.UNPROMOTED: Phrase("is promoted nowhere"),
    ServiceOutcome.WAITS: Phrase("waits for fencing"),
    ServiceOutcome.NOT_RECOVERED: Phrase("is not moved"),
    ServiceOutcome.NOT_KNOWN: Phrase("depends on promotion scores that are not in the files"),
    ServiceOutcome.NOT_NOTICED: Phrase("has no monitor to notice it"),
}
_START_REMARKS = {
    StartPrediction.FAILS: Phrase("after a failed start"),
    StartPrediction.MAY_FAIL: Phrase("it may fail there"),
    StartPrediction.NOT_KNOWN: Phrase("start not checked"),
    StartPrediction.NO_OBSTACLE: Phrase("no obstacle was found"),
}
START_NOT_CHECKED = Phrase(
    "“Start not checked”: the files do not show whether the new node has what the service needs. `ha-report collect` tests that, as root."
)


def worst_level(audit: Audit) -> CheckLevel | None:
    """Return the verdict: the level of the worst problem, unless a service is down already, or may be."""
    if audit.has_outage:
        return CheckLevel.WILL_FAIL
    return CheckLevel.AT_RISK if audit.outages and not _has_alarm(audit) else worst_of_problems(audit)


def worst_of_problems(audit: Audit) -> CheckLevel | None:
    """Return the level of the worst problem that is not accepted."""
    return most_severe(problem.level for problem in audit.problems)


def _has_alarm(audit: Audit) -> bool:
    return worst_of_problems(audit) in (CheckLevel.WILL_FAIL, CheckLevel.AT_RISK)


def headline(audit: Audit) -> str:
    """Return what is down now, and the answer to: will the next failover work?"""
    if not audit.outages:
        return _answer(audit)
    parts: list[str] = [
        Phrase("{label}: {text}", label=_OUTAGE_LABELS[state], text=abbreviated_list([row.name for row in alike]))
        for state, alike in grouped(audit.outages, lambda outage: outage.state).items()
    ]
    if audit.scenarios and _has_alarm(audit):
        parts.append(_answer(audit))
    *earlier, last = parts
    return Phrase.joined([*(Phrase("{sentence}.", sentence=part) for part in earlier), last])


def outage_sentences(audit: Audit) -> list[str]:
    """Return what keeps the services that are down off the nodes, and where to find the cause."""
    if not audit.outages:
        return []
    holds = list(dict.fromkeys(sentence for outage in audit.outages for sentence in outage.holds))
    if more := max(len(holds) - _MAX_HOLDS, 0):
        holds[_MAX_HOLDS:] = [Phrase.counted("There is {count} more reason.", "There are {count} more reasons.", more)]
    return [
        *holds,
        Phrase("For the cause and the way back, run `ha-report status` on a node, or `ha-report show` on the files."),
    ]


def _answer(audit: Audit) -> str:
    if not audit.scenarios or not (audit.untested or audit.cut_files):
        return _failover_verdict(audit)
    if not _has_alarm(audit) and not any(scenario.level for scenario in audit.scenarios):
        return Phrase("No obstacle to a failover was found, but not everything was checked")
    return Phrase("{answer}; not everything was checked", answer=_failover_verdict(audit))


def headline_style(audit: Audit) -> str:
    """Return the style of the headline; it is "notice" only if everything was checked and no problem was found."""
    level = worst_level(audit) or CheckLevel.ADVICE
    if level is CheckLevel.ADVICE and (not audit.scenarios or not_checked_sentence(audit)):
        return "warning"
    return STYLES[level]


def not_checked_sentence(audit: Audit) -> str:
    """Return a sentence on what could not be checked; "" if everything was."""
    parts = []
    if audit.untested:
        parts.append(Phrase("the needs of {resources} on the spare nodes", resources=abbreviated_list(audit.untested)))
    if audit.cut_files:
        parts.append(Phrase("what depends on the incomplete {files}", files=abbreviated_list(audit.cut_files)))
    return Phrase("Not checked: {things}.", things=listed(parts)) if parts else ""


def differences_sentence(names: str) -> str:
    """Return the sentence on what differs between the nodes without being a problem."""
    return Phrase("Differences that raise no alarm: {names}.", names=names)


def title(problem: Problem) -> str:
    """Return the sentence of a problem, prefixed with its level."""
    return Phrase("{label}: {text}", label=LEVELS[problem.level], text=problem.sentence)


def skipped_trial_sentences(audit: Audit) -> list[str]:
    """Return why --try-fencing skipped some fence devices."""
    return list(
        dict.fromkeys(_trial_sentence(trial) for trial in audit.trials if trial.answer is FenceTrialResult.NOT_ASKED)
    )


def _failover_verdict(audit: Audit) -> str:
    level = worst_of_problems(audit)
    if level is CheckLevel.WILL_FAIL:
        return Phrase("A failover will fail")
    if level is CheckLevel.AT_RISK:
        if audit.scenarios:
            return Phrase("A failover is at risk")
        return Phrase("The cluster is at risk")
    if not audit.scenarios:
        return Phrase("No failover could be rehearsed")
    if any(problem.level is not CheckLevel.ADVICE for problem in audit.accepted):
        return Phrase("Only accepted problems stand in the way of a failover")
    if any(scenario.level is CheckLevel.ADVICE for scenario in audit.scenarios):
        return Phrase("Only constraints that were written for it keep a service from failing over")
    return Phrase("Nothing was found that stands in the way of a failover")


def problem_counts_text(audit: Audit) -> str:
    """Return how many problems there are of each level."""
    rows = [
        *((LEVELS[level], len(audit.of_level(level))) for level in CheckLevel),
        (Phrase("Accepted"), len(audit.accepted)),
    ]
    return Phrase.joined(Phrase("{label}: {count}.", label=label, count=f"{count:,}") for label, count in rows if count)


def totals_text(audit: Audit) -> str:
    """Return how many problems there are of each level, and what was rehearsed."""
    parts = [problem_counts_text(audit)]
    if audit.scenarios:
        losses = sum(not scenario.resources for scenario in audit.scenarios)
        failures = sum(len(scenario.resources) for scenario in audit.scenarios)
        nodes = Phrase.counted("{count} node", "{count} nodes", losses)
        resources = Phrase.counted("{count} resource", "{count} resources", failures)
        parts.append(Phrase("Rehearsed: the loss of {nodes} and the failure of {resources}.", nodes=nodes, resources=resources))  # fmt: skip
    return Phrase.joined(parts)


def not_tried_sentence(audit: Audit) -> str:
    """Return a sentence on what the audit did not actually try; "" if no failure was simulated."""
    fencings = [
        row.fencing for row in audit.scenarios if row.fencing and row.fencing.holds is not PreconditionState.NOT_USED
    ]
    if not audit.scenarios:
        return ""
    if not fencings:
        return Phrase("Not tried: the start of any service on another node.")
    if not audit.trials:
        return Phrase(
            "Not tried: the fence devices (--try-fencing asks those of known agents), and the start of any service on another node."
        )
    if skipped := [trial.device for trial in audit.trials if trial.answer is FenceTrialResult.NOT_ASKED]:
        return Phrase(
            "Not tried: {devices}, switching the power, and the start of any service on another node.",
            devices=listed(skipped),
        )
    return Phrase("Not tried: switching the power, and the start of any service on another node.")


def fencing_notes(audit: Audit) -> list[str]:
    """Return the result of each fence device query, and when the other devices last worked."""
    proofs = (scenario.fencing.proof for scenario in audit.scenarios if scenario.fencing)
    return list(dict.fromkeys(filter(None, (*map(_trial_sentence, audit.trials), *proofs))))


def _trial_sentence(trial: FenceTrial) -> str:
    words = {"device": trial.device, "target": trial.target, "node": trial.node, "detail": trial.detail}
    if trial.answer is FenceTrialResult.NOT_ASKED:
        return Phrase("{device} was not asked: {detail}.", **words)
    if trial.answer is FenceTrialResult.FAILED:
        return Phrase(
            'Asked on {nodes} for the power state of {target}, {device} failed: "{detail}".', nodes=trial.node, **words
        )
    return Phrase("Asked on {node}, {device} reports that {target} is {state}.", state=trial.answer.name, **words)


def condition_text(scenario: Scenario) -> str:
    """Return the failure that a scenario assumes: "If node01 is lost"."""
    if not scenario.resources:
        return Phrase("If {node} is lost", node=scenario.node)
    if len(scenario.resources) == 1:
        return Phrase(
            "If {resource} fails and cannot restart on {node}", resource=scenario.resources[0], node=scenario.node
        )
    return Phrase(
        "If one of {resources} fails and cannot restart on {node}",
        resources=abbreviated_list(scenario.resources),
        node=scenario.node,
    )


def outcome_text(impact: ServiceImpact) -> str:
    """Return the outcome for a service, without its name: "stays down"."""
    nodes = abbreviated_list(impact.nodes)
    if impact.ending is ServiceOutcome.MOVES:
        if impact.is_tie:
            return Phrase("will be tried on {nodes} or an equal node", nodes=nodes)
        return Phrase("will be tried on {nodes}", nodes=nodes)
    if impact.ending is ServiceOutcome.PROMOTED:
        if impact.is_tie:
            return Phrase("is to be promoted on the replica with the newest data")
        return Phrase("is to be promoted on {nodes}", nodes=nodes)
    if impact.ending is ServiceOutcome.PARTLY_DOWN:
        return Phrase("runs on {nodes} without {resources}", nodes=nodes, resources=abbreviated_list(impact.stopped))
    if impact.ending is ServiceOutcome.CONTINUES:
        return Phrase("continues on {nodes}", nodes=_names_or_count(impact.nodes))
    return _OUTCOME_TEXTS[impact.ending]


def start_remark(impact: ServiceImpact) -> str | None:
    """Return a short note on the service's start on the new node, if there is one."""
    if impact.level is CheckLevel.ADVICE:
        return Phrase("as configured")
    if impact.objection:
        return objection_text(impact.objection)
    if impact.start is StartPrediction.NO_OBSTACLE and (impact.level or not impact.is_certain):
        return None
    return _START_REMARKS.get(impact.start) if impact.start else None


def objection_text(objection: Objection) -> str:
    """Return the note on a good result against which a problem stands."""
    if objection.is_accepted:
        return Phrase("accepted")
    if objection.rules_out:
        return Phrase("will fail: see [{rule}]", rule=objection.rule)
    return Phrase("at risk: see [{rule}]", rule=objection.rule)


def outcome_sentence(impact: ServiceImpact) -> str:
    """Return the outcome for a service as a sentence."""
    if note := start_remark(impact):
        return Phrase(
            "{service} {ending} ({remark}).", service=impact.service, ending=outcome_text(impact), remark=note
        )
    return Phrase("{service} {ending}.", service=impact.service, ending=outcome_text(impact))


def scenario_sentences(scenario: Scenario, most: int | None = None) -> Iterator[str]:
    """Yield what happens in a scenario, the worst first; quorum and fencing only where they are in doubt."""
    for precondition in (scenario.quorum, scenario.fencing):
        if precondition is not None and precondition.holds in (PreconditionState.NO, PreconditionState.NOT_KNOWN):
            yield precondition.sentence
    impacts = sorted(
        scenario.impacts,
        key=lambda impact: ([*CheckLevel, None].index(impact.level), list(ServiceOutcome).index(impact.ending)),
    )
    for impact in impacts[:most]:
        proof = "" if scenario.resources else impact.proof
        yield Phrase.joined((outcome_sentence(impact), proof))
    if most is not None and len(impacts) > most:
        yield Phrase.counted(
            "{count} more service is affected.", "{count} more services are affected.", len(impacts) - most
        )
    if not impacts:
        yield Phrase("No service is affected.")


def has_unchecked_starts(audit: Audit) -> bool:
    """Return whether the files lack the facts for any start."""
    return any(impact.start is StartPrediction.NOT_KNOWN for scenario in audit.scenarios for impact in scenario.impacts)


def by_missing_files(results: Sequence[CheckResult]) -> list[tuple[str, list[CheckResult]]]:
    """Group the skipped checks by the files that they need; each group has a heading."""
    by_files: dict[tuple[str, ...], list[CheckResult]] = {}
    for result in results:
        by_files.setdefault(result.lacks, []).append(result)
    return [(_reason_for_skipping(files), skipped) for files, skipped in by_files.items()]


def _reason_for_skipping(files: tuple[str, ...]) -> str:
    return Phrase("Not checked for lack of {files}:", files=listed(files))


def check_counts_text(audit: Audit) -> str:
    """Return how many checks passed, and how many lack a file."""
    return Phrase(
        "Checks: {passed} passed, {lacking} skipped.", passed=str(len(audit.passed)), lacking=str(len(audit.not_made))
    )


def location_text(service: AuditedService) -> str:
    """Return where a service runs before any failure, and what of it is out."""
    if service.outage is None:
        return _place_text(service)
    label = _OUTAGE_LABELS[service.outage]
    if not service.members_out:
        return label
    outage = Phrase("{label}: {text}", label=label, text=abbreviated_list(service.members_out))
    if not service.nodes:
        return outage
    return Phrase("{outage}; the rest is on {nodes}", outage=outage, nodes=_names_or_count(service.nodes))


def _place_text(service: AuditedService) -> str:
    if service.promoted:
        return Phrase("promoted on {nodes}", nodes=abbreviated_list(service.promoted))
    return Phrase("now on {nodes}", nodes=_names_or_count(service.nodes))


def _names_or_count(nodes: Sequence[str]) -> str:
    """Return the names of `nodes`, or their number if they do not fit into a table cell."""
    if len(nodes) <= _MAX_NAMED_NODES:
        return listed(nodes)
    return Phrase.counted("{count} node", "{count} nodes", len(nodes))

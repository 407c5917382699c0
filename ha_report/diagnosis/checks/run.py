"""Runs the checks and turns their verdicts into readable results."""

import importlib
from collections.abc import Iterator
from functools import cache

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import quotes
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import for_this_cluster
from ha_report.diagnosis.checks.verdicts import Check, MissingInput, Violation
from ha_report.knowledge.actions import Place
from ha_report.knowledge.checks import check_texts
from ha_report.results.check_result import CheckLevel, CheckOutcome, CheckResult
from ha_report.results.step import Step

# Each is a module of this package and a file of texts.  A module is imported when one of its checks runs.
SUBJECTS = (
    "failover", "spares", "client_paths", "machines", "fencing", "fence_winner", "sbd", "corosync", "resources", "scores",
    "storage", "replicas", "hana", "sap_enqueue", "sap_profiles", "measurements",
)  # fmt: skip
_MAX_LINES = 8  # lines of evidence for each result


@cache
def checks_in(subject: str) -> dict[str, Check]:
    """Return the checks of a subject by their ids, in the order of their module."""
    module = importlib.import_module(f"{__package__}.{subject}")
    return {value.id: value for value in vars(module).values() if isinstance(value, Check)}


@per_cluster
def checks_of(data: ClusterData) -> tuple[CheckResult, ...]:
    """Return the results of all checks: violations (worst first), then skipped, passed and inapplicable checks."""
    results = (result for subject in SUBJECTS for result in _results_in(data, subject))
    outcomes, levels = list(CheckOutcome), [*CheckLevel, None]
    return tuple(sorted(results, key=lambda result: (outcomes.index(result.outcome), levels.index(result.level))))


def _results_in(data: ClusterData, subject: str) -> Iterator[CheckResult]:
    return (result for check in checks_in(subject) for result in results_of(data, subject, check))


def results_of(data: ClusterData, subject: str, check: str) -> Iterator[CheckResult]:
    """Yield the results of one check."""
    verdicts = list(checks_in(subject)[check](data))
    violations = [verdict for verdict in verdicts if isinstance(verdict, Violation)]
    missing_files = tuple(dict.fromkeys(verdict.file for verdict in verdicts if isinstance(verdict, MissingInput)))
    yield from (violation_result(data, subject, check, violation) for violation in violations)
    if missing_files:
        yield _result(subject, check, CheckOutcome.NOT_MADE)._replace(lacks=missing_files)
    elif not violations:
        outcome = CheckOutcome.PASSED if verdicts else CheckOutcome.NOT_APPLICABLE
        yield _result(subject, check, outcome)


def violations_of(data: ClusterData, subject: str, check: str) -> list[Violation]:
    """Return the violations that one check finds, without reading its texts."""
    return [verdict for verdict in checks_in(subject)[check](data) if isinstance(verdict, Violation)]


def violation_result(data: ClusterData, subject: str, check: str, violation: Violation) -> CheckResult:
    """Build the result for a violation from the texts of its check."""
    text, words = check_texts(subject)[check].faults[violation.kind], violation.words
    count = words.get("count")
    if text.plural and isinstance(count, int):
        sentence = Phrase.counted(text.sentence, text.plural, count, **words)
    else:
        sentence = Phrase(text.sentence, **words)
    steps, machine = violation.steps, violation.node or Place.EACH_NODE
    if text.fix:
        steps = (Step(Phrase(text.fix, **words), violation.commands, needs_commands=bool(violation.commands)), *steps)
    return _result(subject, check, CheckOutcome.FAILED)._replace(
        level=max(CheckLevel(text.level), violation.at_most, key=list(CheckLevel).index),
        resource=violation.resource,
        node=violation.node,
        item=next((str(words[name]) for name in ("path", "account", "package", "device") if words.get(name)), None),
        sentence=sentence,
        why=Phrase(text.why, **words),
        proof=quotes(data, violation.sources)[:_MAX_LINES],
        fix=for_this_cluster(data, [step.by_default_on(machine) for step in steps]),
        verify=for_this_cluster(data, [step.by_default_on(machine) for step in violation.verify]),
    )


def _result(subject: str, check: str, outcome: CheckOutcome) -> CheckResult:
    text = check_texts(subject)[check]
    return CheckResult(check, outcome, Phrase(text.topic), Phrase(text.title), text.sources)

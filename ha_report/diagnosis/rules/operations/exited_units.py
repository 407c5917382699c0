"""Reports services that failed to start, though systemd and the cluster show them as active."""

from collections.abc import Iterator

from ha_report.diagnosis.advice.fixed_commands import system
from ha_report.diagnosis.advice.resources import restart
from ha_report.diagnosis.rule_definition import rule
from ha_report.incident.event_lookups import quotes
from ha_report.incident.incident import Incident
from ha_report.incident.nodes.unnoticed_failed_starts import UnnoticedFailedStart, unnoticed_failed_starts
from ha_report.incident.results.finding import Basis, Claim, Finding
from ha_report.knowledge.confidence import CAUSE_UNKNOWN
from ha_report.times import utc
from ha_report.translation import Phrase

_MAX_QUOTED = 4  # lines


@rule("start-failed-unnoticed")
def start_failed_unnoticed(incident: Incident) -> Iterator[Finding]:
    """Say that a service is shown as started, though its unit's start command failed and left no process."""
    for failed in unnoticed_failed_starts(incident).values():
        yield Finding(
            confidence=CAUSE_UNKNOWN,
            title=Phrase(
                "{resource} is not running on {node}, though the cluster shows it as started",
                resource=failed.resource,
                node=failed.node,
            ),
            cause=Phrase.joined(list(_cause_sentences(incident, failed))),
            claim=Claim(basis=Basis.NONE),
            resource=failed.resource,
            node=failed.node,
            time=utc(failed.since_us),
            evidence=(*failed.output[-_MAX_QUOTED:], *quotes(incident, failed.sources)),
            remedy=_remedy(incident, failed),
            verify=(
                Phrase('The unit must be "active (running)":'),
                system.UNIT.fill(unit=failed.unit).on(failed.node),
            ),
        )


def _cause_sentences(incident: Incident, failed: UnnoticedFailedStart) -> Iterator[str]:
    yield Phrase(
        'Its start command exited with status {status} and left no process, but systemd keeps {unit} "active (exited)".',
        status=failed.exit_status,
        unit=failed.unit,
    )
    if lines := [incident.fields_of(line.text) for line in failed.output[-_MAX_QUOTED:]]:
        words = " / ".join(line.message for line in lines)
        yield Phrase("{program} logged: {words}", program=lines[0].program, words=words)


def _remedy(incident: Incident, failed: UnnoticedFailedStart) -> tuple[str, ...]:
    return (
        Phrase("On {node}, correct the error that {unit} logged when it started.", node=failed.node, unit=failed.unit),
        Phrase(
            "Then restart {resource}, as a clean-up does not start it. This interrupts whatever depends on it:",
            resource=failed.resource,
        ),
        *restart(incident, failed.resource, failed.node),
    )

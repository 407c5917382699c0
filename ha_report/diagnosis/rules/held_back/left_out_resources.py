"""Says that resources do not run which a status does not list by name, or which the configuration has lost."""

from collections.abc import Iterator

from ha_report.diagnosis.advice import watch
from ha_report.diagnosis.rules.held_back.start_refused import RULE, not_started
from ha_report.incident.event_lookups import quotes
from ha_report.incident.finding import Finding
from ha_report.incident.history.hidden_resources import hidden_resources
from ha_report.incident.history.intentions import vanished
from ha_report.incident.incident import Incident
from ha_report.translation import Phrase


def left_out_resources(incident: Incident) -> Iterator[Finding]:
    """Yield that the status lists only active resources while others do not run; a notice if all of those are disabled."""
    hidden = hidden_resources(incident)
    if hidden is None:
        return
    yield Finding(
        rule=RULE,
        severity="warning" if hidden.missing > hidden.disabled else "notice",
        confidence="likely",
        title=Phrase.counted(
            "{count} of {all} resource instances is not running, and the status does not name it",
            "{count} of {all} resource instances are not running, and the status does not name them",
            hidden.missing,
            all=hidden.configured,
        ),
        cause=Phrase.joined(
            [
                Phrase("This status lists only active resources."),
                Phrase.counted(
                    "{count} is disabled: somebody set its target-role to Stopped.",
                    "{count} are disabled: somebody set their target-role to Stopped.",
                    hidden.disabled,
                )
                if hidden.disabled
                else "",
            ]
        ),
        evidence=quotes(incident, [hidden.source]),
        remedy=(Phrase("Check which ones they are, and what failed:"), watch(incident)),
        verify=(watch(incident),),
    )


def lost_with_configuration(incident: Incident, stopped: list[str]) -> Iterator[Finding]:
    """Yield that the cluster has gone back to a version of its configuration that lacks resources which are down."""
    if names := [name for name in stopped if name in vanished(incident)]:
        last, used = vanished(incident)[names[0]]
        words = {"last": str(last.epoch), "used": str(used.epoch), "file": last.source.file}
        yield not_started(
            incident,
            names,
            Phrase("the cluster has gone back to an older configuration"),
            Phrase("Its version (epoch) fell from {last} to {used}. A deletion would have raised it.", **words),
            quotes(incident, [last.source, used.source]),
            (Phrase("Restore the configuration with cibadmin, crm or pcs. {file} contains version {last}.", **words),),
        )

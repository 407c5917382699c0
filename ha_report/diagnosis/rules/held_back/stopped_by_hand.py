"""Finds resources that an administrator disabled or unmanaged, in the configuration or a status output.

Sources: Pacemaker Explained, on target-role and is-managed; `pe__common_output_text()` of Pacemaker's lib/pengine/native.c for
the flags "disabled" and "unmanaged" in a status.
"""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.diagnosis.advice import manage, start, watch
from ha_report.diagnosis.rules.held_back.start_refused import RULE, in_maintenance
from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration import ConfiguredResource
from ha_report.incident.configuration_lookups import configurations, parents_of, resource_of, states_of
from ha_report.incident.event_lookups import quotes
from ha_report.incident.finding import Finding
from ha_report.incident.incident import Incident
from ha_report.incident.model import Evidence
from ha_report.incident.status_lines import line_of
from ha_report.translation import Phrase

_FALSE = ("false", "off", "no", "0")
_DISABLED = when_used(r"\([^()]*\bdisabled\b|target_role=\"Stopped\"")


class ByHand(NamedTuple):
    """A setting because of which the cluster does not run a resource."""

    is_disabled: bool  # else it is not managed
    why: str
    evidence: tuple[Evidence, ...]
    remedy: tuple[str, ...]


def stopped_by_hand(incident: Incident, name: str) -> ByHand | None:
    """Return the setting that keeps a resource down: its own, or that of its group or clone."""
    resource = resource_of(incident, name)
    for holder in (*([resource] if resource else []), *parents_of(incident, name)):
        if holder.meta.get("target-role", "").lower() == "stopped":
            return _disabled(incident, holder.id, _line_of_meta(incident, holder))
        if holder.meta.get("is-managed", "true").lower() in _FALSE:
            return _unmanaged(incident, holder.id, _line_of_meta(incident, holder))
    return _by_status(incident, name)


def unmanaged_by_configuration(incident: Incident) -> Iterator[Finding]:
    """Yield the resources that a configuration leaves unmanaged, if no status shows what runs."""
    if incident.resources or in_maintenance(incident):
        return
    configured = next(configurations(incident), None)
    for resource in configured.resources if configured is not None else ():
        if resource.meta.get("is-managed", "true").lower() in _FALSE:
            setting = _unmanaged(incident, resource.id, _line_of_meta(incident, resource))
            yield Finding(
                rule=RULE,
                severity="warning",
                confidence="certain",
                title=Phrase(
                    "{resource} is not managed: the cluster neither starts nor recovers it", resource=resource.id
                ),
                cause=Phrase(
                    "The configuration sets is-managed=false for it. This also applies to everything it contains."
                ),
                resource=resource.id,
                evidence=setting.evidence,
                remedy=setting.remedy,
                verify=(watch(incident),),
            )


def _by_status(incident: Incident, name: str) -> ByHand | None:
    shown = [state for state in states_of(incident, name) if state.role == "Stopped"]
    line = line_of(incident, name, "topped")
    if shown and line and _DISABLED.search(line[0].text):
        return _disabled(incident, name, line)
    is_unmanaged = any(state.managed is False for state in shown) and not in_maintenance(incident)
    return _unmanaged(incident, name, line) if is_unmanaged else None


def _disabled(incident: Incident, holder: str, evidence: tuple[Evidence, ...]) -> ByHand:
    return ByHand(
        is_disabled=True,
        why=Phrase("target-role of {resource} is Stopped", resource=holder),
        evidence=evidence,
        remedy=(Phrase("If it should run, start it again:"), *start(incident, holder)),
    )


def _unmanaged(incident: Incident, holder: str, evidence: tuple[Evidence, ...]) -> ByHand:
    return ByHand(
        is_disabled=False,
        why=Phrase("{resource} is not managed (is-managed=false, or maintenance)", resource=holder),
        evidence=evidence,
        remedy=(Phrase("Let the cluster manage it again:"), *manage(incident, holder)),
    )


def _line_of_meta(incident: Incident, resource: ConfiguredResource) -> tuple[Evidence, ...]:
    lines = incident.quotes.around(resource.source, 0, 60)
    meta = next((line for line in lines if "target-role" in line.text or "is-managed" in line.text), None)
    return (meta,) if meta else quotes(incident, [resource.source])

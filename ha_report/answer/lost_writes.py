"""Makes a loss of data the headline, in place of the fault that led to it, once the service is running again.

A `Setback` is a promotion after which the service may lack writes that it had acknowledged, as when an outdated replica
takes over.
"""

from collections.abc import Sequence

from ha_report.answer.data_at_risk import is_about_promotion_of, is_part_of
from ha_report.answer.headline import headline_on
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.common.translation import Phrase
from ha_report.copies.data_warnings import DataWarning, setback_clause, setback_warning
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.setbacks import Setback, setbacks_of
from ha_report.incidents.model import Incident
from ha_report.results.finding import Finding
from ha_report.wording.times import time_formatter
from reports.summary.answer_data import DataLoss, Headline


def lost_writes_headline(
    data: ClusterData, incident: Incident, fault: Finding | None, findings: Sequence[Finding]
) -> tuple[Headline, DataLoss] | None:
    """Return the headline on the first loss of data in `incident`, with that loss.

    Returns None if there is no loss, if something is still down, or if `fault` is already about the loss.
    """
    if any(finding.claim.outages for finding in findings):
        return None
    setback = _first_setback(data, incident)
    if setback is None or any(outage.end is None for outage in incident.outages):
        return None
    warning = setback_warning(data, setback)
    if is_about_promotion_of(warning, fault):
        return None
    brief = Phrase("Possible data loss in {resource}", resource=setback.resource)
    return _headline(data, setback, warning, findings), DataLoss(warning.text, brief)


def _first_setback(data: ClusterData, incident: Incident) -> Setback | None:
    setbacks = []
    for name in replicated_resources(data):
        for setback in setbacks_of(data, name):
            if is_part_of(incident, setback.time_us):
                setbacks.append(setback)
    return min(setbacks, key=lambda setback: setback.time_us, default=None)


def _headline(data: ClusterData, setback: Setback, warning: DataWarning, findings: Sequence[Finding]) -> Headline:
    """Return the headline on the loss of data in `setback`.

    The headline has a finding only while some node may still have the lost writes.
    """
    for finding in findings:
        if is_about_promotion_of(warning, finding):
            return headline_on(finding)
    event = setback_clause(data, setback)
    if setback.since_us:
        since = time_formatter(data)(setback.since_us)
        sentence = Phrase("Changes made after {time} may be lost: {event}", time=since, event=event)
    else:
        sentence = Phrase("Changes may be lost: {event}", event=event)
    return Headline(sentence, "error", None, None, None, quotes(data, setback.sources))

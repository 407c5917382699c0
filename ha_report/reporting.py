"""Diagnoses an incident, builds its report and masks the result."""

from ha_report import __version__
from ha_report.diagnosis.engine import findings_of
from ha_report.diagnosis.why.placement_answers import answers_of
from ha_report.disruptions.model import Disruption
from ha_report.incident.incident import Incident
from ha_report.masking.mask import Mask
from reports.content.build_report import build_report
from reports.write_report import ReportContents, contents_of


def report_on(incident: Incident, mask: Mask | None = None, chosen: Disruption | None = None) -> ReportContents:
    """Return the contents of a report, by default without secrets; the files of the incident must be open."""
    findings = findings_of(incident, chosen)
    report = build_report(incident, findings, version=__version__, answers=answers_of(incident), chosen=chosen)
    return (mask or Mask(incident))(contents_of(incident, report))

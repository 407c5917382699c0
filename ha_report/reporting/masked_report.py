"""Diagnoses a cluster, builds its report and masks the result."""

from ha_report import __version__
from ha_report.answer.event_importance import event_columns_of
from ha_report.answer.subject import Question
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.line_map import in_original_lines
from ha_report.diagnosis.engine import findings_of
from ha_report.diagnosis.why.placement_answers import answers_of
from ha_report.masking.mask import Mask
from ha_report.reporting.page_logs.embedded import all_logs, logs_around_incidents
from ha_report.reporting.page_logs.scope import LineScope
from ha_report.views.build_report import build_report
from ha_report.views.build_summary import ANY_INCIDENT
from reports.content.report_data import Report
from reports.write_report import ReportContents


def report_on(
    data: ClusterData, mask: Mask | None = None, question: Question = ANY_INCIDENT, logs: str = "incidents"
) -> ReportContents:
    """Return the contents of a report, by default without secrets; the files of `data` must be open.

    `logs` says which lines the page holds: "none", those that bear on the "incidents", all those "nearby", or "all".
    """
    findings = findings_of(data, question.incident)
    report = build_report(data, findings, version=__version__, answers=answers_of(data), question=question)
    mask = mask or Mask(data)
    scope, contexts = LineScope(data, report), report.contexts
    report.contexts = {line: scope.narrowed(context) for line, context in contexts.items()}
    report.notes += mask.warnings
    contents, _ = mask((contents_of(data, report), contexts))  # any neighbour can show that a line holds a secret
    if logs == "none":
        return contents
    if logs == "all":
        return contents._replace(logs=all_logs(data, report, mask))
    return contents._replace(logs=logs_around_incidents(data, report, mask, None if logs == "nearby" else scope))


def contents_of(data: ClusterData, report: Report) -> ReportContents:
    """Return what the files of a report are written from, not yet masked."""
    return ReportContents(report, in_original_lines(event_columns_of(data), data.line_maps))

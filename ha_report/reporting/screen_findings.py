"""Diagnoses only as much as the default screen tells.  It is the same screen as after a whole diagnosis."""

from ha_report.answer.subject import Question
from ha_report.answer.subject_choice import choose_subject, likely_subjects
from ha_report.cluster.cluster_data import ClusterData
from ha_report.diagnosis.engine import diagnosis_of, findings_of
from ha_report.diagnosis.findings.postponed_failures import failures_apart_from
from ha_report.incidents.all_incidents import incidents_of
from ha_report.results.finding import Finding
from ha_report.views.build_summary import state_of

_MAX_NAMED_INCIDENTS = 2  # of so many, the screen gives the cause of each


def findings_for_screen(data: ClusterData, question: Question) -> list[Finding]:
    """Return all findings.  Those on failures that the screen will not mention say only how the operation ended."""
    likely = likely_subjects(data, question) if len(incidents_of(data)) > _MAX_NAMED_INCIDENTS else []
    if likely and (postponed := failures_apart_from(data, likely)):
        findings = diagnosis_of(data, question.incident, postponed).findings
        choice = choose_subject(data, findings, state_of(data, findings), question)
        told = (finding for subject in (choice.subject, *choice.others) for finding in subject.findings)
        if choice.subject.incident in likely and all(postponed.isdisjoint(each.claim.facts) for each in told):
            return findings
    return findings_of(data, question.incident)

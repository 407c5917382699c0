"""Builds the headline of a finding from its cause.  Unlike the title, it leaves a program's words to the quotation."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.reasons import with_reason
from ha_report.common.sentence_case import begins_with_pronoun, capitalised
from ha_report.common.translation import Phrase
from ha_report.diagnosis.cause import Decision
from ha_report.diagnosis.causes.triggers.model import Trigger
from ha_report.diagnosis.causes.triggers.wording import trigger_clause
from ha_report.diagnosis.findings.remedy import FindingFrame
from ha_report.diagnosis.findings.title import LONGEST_HEADLINE, cause_clause, failure_clause, framed, with_fencing
from ha_report.history.operations.model import Failure
from ha_report.results.finding import Gist


def gist_of_failures(data: ClusterData, failures: list[Failure], decision: Decision, trigger: Trigger | None) -> Gist:
    """Return the cause of failed operations alone; if none is known, how they ended."""
    cause, clause = decision.cause, failure_clause(decision)
    if cause.headline:
        return Gist(with_fencing(data, failures, cause.headline))
    if cause.basis.names_cause and clause and not begins_with_pronoun(clause):
        return Gist(with_fencing(data, failures, capitalised(clause)), failure=framed(failures, "", None))
    if decision.fact and decision.fact.clause:
        clause = Phrase.joined(["" if cause.quotation else clause, decision.fact.clause], "; ")
    occasion = None if cause.basis.names_cause else trigger_clause(trigger, decision)
    headline = framed(failures, clause, occasion)
    if len(headline) > LONGEST_HEADLINE:
        headline = framed(failures, clause, None)
    return Gist(with_fencing(data, failures, headline))


def gist_of_trouble(decision: Decision, frame: FindingFrame) -> Gist:
    """Return the headline on any other trouble, such as a lost node or a daemon's error."""
    cause = decision.cause
    clause = cause_clause(decision._replace(cause=cause._replace(message=None)), frame) or cause_clause(decision, frame)
    if frame.heading and cause.basis.names_cause:
        return Gist(capitalised(clause), failure=frame.heading)
    if frame.heading:
        clause = with_reason(frame.heading, clause)
    return Gist(clause if cause.basis.names_cause else clause + frame.occasion)

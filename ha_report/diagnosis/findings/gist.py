"""Builds the headline of a finding from its cause.  Unlike the title, it leaves a program's words to the quotation."""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import has_name
from ha_report.common.reasons import with_reason
from ha_report.common.sentence_case import begins_with_pronoun, capitalised, with_subject
from ha_report.common.translation import Phrase, without_wording
from ha_report.diagnosis.cause import Cause, CauseKind, Decision
from ha_report.diagnosis.causes.triggers.model import Trigger
from ha_report.diagnosis.causes.triggers.wording import trigger_clause
from ha_report.diagnosis.findings.remedy import FindingFrame
from ha_report.diagnosis.findings.title import LONGEST_HEADLINE, cause_clause, failure_clause, framed, with_fencing
from ha_report.evidence.troubles.from_lost_nodes import NodeTrouble
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.history.operations.model import Failure
from ha_report.logs.lines.message_form import is_mentioned
from ha_report.results.claim import Basis
from ha_report.results.finding_wording import Gist, Part
from ha_report.wording.times import is_vague


def gist_of_failures(data: ClusterData, failures: list[Failure], decision: Decision, trigger: Trigger | None) -> Gist:
    """Return the cause of failed operations alone; if none is known, how they ended."""
    cause, clause = decision.cause, failure_clause(decision)
    setting = trigger.activity.clause if trigger and trigger.is_setting else None
    if setting and cause.basis.names_cause and (cause.headline or clause):
        return _gist_of_setting(data, failures, setting, cause.headline or clause)
    if cause.headline:
        return Gist(with_fencing(data, failures, cause.headline))
    if cause.basis.names_cause and clause:
        return _gist_of_known_cause(data, failures, cause, clause)
    if _is_exit_reason(decision):
        clause = ""
    if decision.fact and decision.fact.clause:
        clause = Phrase.joined(["" if cause.quotation else clause, decision.fact.clause], "; ")
    occasion = trigger_clause(trigger, decision) if cause.basis is Basis.NONE else None
    headline = framed(failures, clause, occasion)
    if setting:
        headline = framed(failures, clause, setting)
    if len(headline) > LONGEST_HEADLINE:
        headline = framed(failures, "", setting) if setting else framed(failures, clause, None)
    return Gist(with_fencing(data, failures, headline))


def _gist_of_setting(data: ClusterData, failures: list[Failure], setting: str, clause: str) -> Gist:
    """Make the change `setting` the headline, and `clause`, the fault to which it led, the line below."""
    headline = with_fencing(data, failures, framed(failures, "", setting))
    return Gist(headline, failure=_standing_alone(clause, failures[0].resource), has_effects=True)


def _gist_of_known_cause(data: ClusterData, failures: list[Failure], cause: Cause, clause: str) -> Gist:
    """Make the root of a cause the headline, and keep the failure and the effects that lead to it apart."""
    if cause.kind is CauseKind.EARLIER:  # it makes no sense without the operation
        return Gist(with_fencing(data, failures, framed(failures, clause, None)))
    *effects, root = cause.chain or (clause,)
    headline = _standing_alone(root, failures[0].resource)
    if node := _unnamed_faulty_node(cause, failures, headline):
        headline = Phrase("{what} on {node}", what=headline, node=node)
    return Gist(
        with_fencing(data, failures, headline),
        failure=framed(failures, Phrase.joined(effects, "; "), None),
        has_effects=bool(effects),
        with_failure=with_fencing(data, failures, framed(failures, clause, None)),
    )


def gist_of_trouble(decision: Decision, frame: FindingFrame) -> Gist:
    """Return the headline on any other trouble, such as a lost node or a daemon's error."""
    cause = decision.cause
    if cause.quotation and not (cause.clause or cause.rests_on_rule):
        return Gist(frame.heading or "")  # without a heading, the quotation is all that the title says
    clause = cause_clause(without_message(decision), frame)
    if of_node := _about_lost_node(decision):
        occasion = "" if cause.basis.names_cause else frame.occasion
        episode = decision.trouble.episode if isinstance(decision.trouble, NodeTrouble) else None
        has_period = episode is not None and is_vague(episode.fact.begin)
        return Gist(of_node + occasion, frame.title_for(""), clause + occasion, has_period=has_period)
    if frame.heading and cause.basis.names_cause:
        return Gist(capitalised(clause), failure=frame.heading, with_failure=with_reason(frame.heading, clause))
    if frame.heading:
        clause = with_reason(frame.heading, clause)
    return Gist(clause if cause.basis.names_cause else clause + frame.occasion)


def _unnamed_faulty_node(cause: Cause, failures: list[Failure], headline: str) -> str | None:
    """Return the one node of which a cause is true, if its headline would seem to be true of all."""
    nodes = {failure.node for failure in failures}
    if not cause.needs_node or cause.also_on or len(nodes) != 1:
        return None
    node = nodes.pop()
    return None if node is None or has_name(without_wording(headline), node) else node


def _standing_alone(clause: str, subject: str) -> str:
    if not begins_with_pronoun(clause):
        return capitalised(clause)
    return with_subject(clause, subject) or with_reason(subject, clause)


def _about_lost_node(decision: Decision) -> str | None:
    """Return what became of a lost node as a sentence of its own."""
    trouble, cause = decision.trouble, decision.cause
    if trouble.kind is not TroubleKind.LOST_NODE or trouble.node is None or cause.headline or cause.quotation:
        return None
    root = cause.chain[-1] if cause.chain and cause.rests_on_rule else cause.clause
    return with_subject(root, trouble.node)


def with_messages(gist: Gist, decision: Decision, parts: Sequence[Part], told: tuple[str, ...]) -> Gist:
    """Add the message that the cause rests on, and `told`: the messages whose words are already in its clause."""
    quotation = _quotation(decision, [part for part in parts if part.words])
    if not (decision.cause.quotation or _is_exit_reason(decision)):
        return gist._replace(quotation=quotation, told_messages=told)
    if quotation is None:
        return Gist(told_messages=told)  # only the title has the words
    if not gist.headline:
        return Gist(quotation=quotation, told_messages=(*told, quotation.words or ""))
    return gist._replace(quotation=quotation, told_messages=tuple(each for each in told if each != quotation.words))


def without_message(decision: Decision) -> Decision:
    """Return a decision whose cause has only our own words."""
    return decision._replace(cause=decision.cause._replace(message=None))


def _quotation(decision: Decision, said: Sequence[Part]) -> Part | None:
    """Return the part that quotes the message of a cause: the one with the same words, or else one that cites its line."""
    if message := decision.cause.message:
        cited = (part for part in said if any((line.file, line.line) == message.source for line in part.proof))
        return next((part for part in said if part.words == message.words), None) or next(cited, None)
    if _is_exit_reason(decision):
        return next((part for part in said if is_mentioned(decision.cause.clause, part.words or "")), None)
    return None


def _is_exit_reason(decision: Decision) -> bool:
    """Say whether the clause of a cause is only what the agent of a failed operation said."""
    cause = decision.cause
    return decision.trouble.failure is not None and (cause.kind, cause.basis) == (CauseKind.RULE, Basis.QUOTED)

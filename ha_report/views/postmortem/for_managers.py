"""Tells a technical cause by its kind.  The summary has that, and the section on the cause has the finding's words."""

from ha_report.common.translation import Phrase
from ha_report.knowledge.cause_kinds import CLUSTER_SETTINGS, TECHNICAL_RULES, KindOfCause, is_plain, kind_of
from ha_report.results.finding import Finding, Topic
from ha_report.views.postmortem.own_words import has_place_for, own_words, tells_cause

_SETTINGS = ("setting", "constraints", "id", "ticket", "role")  # placeholders for the cluster's configuration
_CODES = ("answer", "status")  # placeholders for an agent's return code and a program's exit status


def kind_of_cause(finding: Finding) -> KindOfCause | None:
    """Return the area in which the cause of a finding lies, if it names one."""
    if not finding.basis.names_cause:
        return None
    if finding.claim.topic is Topic.HELD_BACK:
        words = own_words(finding) or ""
        return CLUSTER_SETTINGS if any(has_place_for(words, name) for name in _SETTINGS) else None
    return kind_of(finding.symptom or finding.rule)


def is_technical(finding: Finding) -> bool:
    """Say whether the words on a cause are only for engineers.  Those of a symptom are, unless it is an everyday one."""
    if not tells_cause(finding):
        return False
    if finding.claim.topic is not Topic.HELD_BACK and "=" in (own_words(finding) or ""):  # it spells out a setting
        return True
    if is_plain(finding.symptom or finding.rule):
        return False
    return bool(finding.symptom or kind_of_cause(finding)) or finding.rule in TECHNICAL_RULES


def needs_author(finding: Finding) -> bool:
    """Say whether a cause is technical and of no known kind, so that only a person can put it plainly."""
    return is_technical(finding) and kind_of_cause(finding) is None


def summary_words(finding: Finding) -> str | None:
    """Return what failed and, as far as plain words can say it, why; None if they can say neither."""
    if not is_technical(finding):
        return _without_code(finding)
    failure, kind = _failure(finding), kind_of_cause(finding)
    if kind is None:
        return failure
    if failure is None:
        return Phrase("There was a problem with {subject}", subject=kind.subject)
    return Phrase("{failure}, because of a problem with {subject}", failure=failure, subject=kind.subject)


def _without_code(finding: Finding) -> str | None:
    """Return the words of a finding, or only what failed if it has a code in place of a cause."""
    words = own_words(finding)
    if tells_cause(finding) or not isinstance(words, Phrase):
        return words
    has_code = any(has_place_for(words.words.get("why", ""), name) for name in _CODES)
    return words.words.get("title", words) if has_code else words


def _failure(finding: Finding) -> str | None:
    if finding.claim.topic is Topic.LOST_NODE and finding.node:
        return Phrase("{node} dropped out of the cluster", node=finding.node)
    words = own_words(finding)
    if finding.claim.topic is Topic.HELD_BACK and isinstance(words, Phrase):
        return words.words.get("title") or words.words.get("state")  # what the cluster did not do
    return finding.gist.failure

"""Names the causes of a fleet: each fault, symptom or rule as a whole phrase that is true for all clusters."""

import re
from functools import cache
from pathlib import Path

from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.cause import OFFERED_BY_RULES, CauseKind
from ha_report.diagnosis.symptom_match import error_class_symptom
from ha_report.knowledge.base import cached_by_site, daemon_symptoms, symptoms
from ha_report.knowledge.confidence import CERTAIN
from ha_report.knowledge.toml_files import parse_toml, rule_texts
from ha_report.results.claim import Basis
from ha_report.results.finding import Finding

WRITTEN_NAMES = Path(__file__).with_suffix(".toml")
FAULT_NAMES = Path(__file__).with_name("fault_names.toml")
# The message at the end of a title.  Its default, such as "see its log", is true of some cases only.
_LAST_WORDS = lazy_compile(r"(?:, line \{line\|\w+\})?: \{\w+\|[^{}]*\}$| \(\{\w+\|see [^{}]*\}\)$")
_WITH_DEFAULT = lazy_compile(r"\{(\w+)\|((?:[^{}]|\{\w+\})*)\}")
# What a title says of one case: where it happened, and the details at its end or in brackets.
_DETAILS = lazy_compile(
    r" on \{nodes?\}| \([^()]*\{\w+\}[^()]*\)|, line \{line\}|(?:: |, such as )\{\w+\}$| '\{\w+\}'$"
)
_PLACEHOLDER = lazy_compile(r"(?:(?P<before>[\w']+) )?(?<![^\s(])\{(?P<name>\w+)\}(?![^\s:,)])")
_LEFT_OVER = lazy_compile(r"\{(\w+)\}")
# After one of these, a placeholder is only the name of the thing.
_NOUNS = frozenset(
    "account address agent array check command configuration container daemon database device directory disk entry file"
    " group groups image instance interface key label library link listener log module name namespace network node option"
    " parameter path point pool port process program property resource script server service setting slot socket system tag"
    " target ticket unit user watchdog".split()
)
_TERMS = {
    "config": "a configuration file",
    "domain": "a virtual machine",
    "fstype": "a file system",
    "ip": "an address",
    "nic": "an interface",
    "peer": "another node",
    "vg": "a volume group",
}
_PLAIN_NAMES = (_NOUNS - {"name", "user"}) | {"client", "clone", "function", "host", "machine", "volume"}


def cause_in_words(rule: str, symptom: str | None = None) -> str:
    """Return the name of `symptom`, or else of `rule`.  The id of an unknown rule is returned unchanged."""
    if symptom and (name := _symptom_names().get(symptom)):
        return name
    return str(rule_texts()[rule]["summary"]) if rule in rule_texts() else rule


def fault_in_words(finding: Finding) -> str | None:
    """Return the name of the fault that the chain of an incident tells for `finding`; None if its symptom or rule has it.

    A rule often knows only how an operation ended, such as with "not installed" or a timeout.  The fault is then the
    class of the error that the program reported, or else what was found wrong on the node.  An error of no known class
    is named after its writer.
    """
    reasoning = finding.claim.reasoning
    chosen = next((cause for cause in reasoning.tested if cause.is_chosen), None)
    has_failed = bool(finding.claim.failures)
    has_only_ending = finding.symptom is None or (has_failed and finding.symptom in _restating_symptoms())
    if chosen is None or not has_only_ending:
        return None
    is_of_rule = CauseKind(chosen.kind) in OFFERED_BY_RULES
    if is_of_rule and not has_failed:
        return None
    # A rule is certain only if the agent's reason says the same as its exit code.
    is_exit_reason = is_of_rule and chosen.status != CERTAIN and chosen.clause in reasoning.quoted_messages
    if finding.basis is Basis.QUOTED or is_exit_reason:
        if symptom := error_class_symptom(chosen.clause):
            return _symptom_names()[symptom.id]
        return _name_of_quotation(finding, chosen.clause) if has_failed else None
    return _name_of_clause(chosen.clause) if finding.basis.names_cause and not is_of_rule else None


def _name_of_quotation(finding: Finding, words: str) -> str:
    """Return a name for an error of which only the `words` are known.  These differ from case to case."""
    quotation = finding.wording.gist.quotation or next(
        (part for part in finding.wording.parts if part.words == words), None
    )
    speaker = quotation.speaker if quotation else None
    return f"an error that {speaker or 'a resource'} reported"


def _name_of_clause(clause: object) -> str | None:
    """Return the name of the fault that `clause` states, or else that the first of the phrases within it does."""
    if not isinstance(clause, Phrase):
        return None
    if clause.template in fault_names():
        return fault_names()[clause.template]
    if clause.template in _symptoms_by_title():  # as of the failed monitor before a failed stop
        return _symptom_names()[_symptoms_by_title()[clause.template]]
    return next(filter(None, map(_name_of_clause, (*clause.parts, *clause.words.values()))), None)


@cache
def fault_names() -> dict[str, str]:
    """Return the name of each fault, by the template of a clause that states it."""
    written = parse_toml(FAULT_NAMES.read_text("utf-8"))
    return {template: name for name, templates in written.items() for template in templates}


@cached_by_site()
def _restating_symptoms() -> set[str]:
    """Return the ids of the symptoms that say only that something failed or ended."""
    return {symptom.id for symptom in symptoms() if symptom.restates}


@cached_by_site()
def _symptoms_by_title() -> dict[str, str]:
    return {symptom.title: symptom.id for symptom in symptoms()}


@cached_by_site()
def _symptom_names() -> dict[str, str]:
    made = {symptom.id: whole_phrase(symptom.title) for symptom in (*symptoms(), *daemon_symptoms())}
    return made | parse_toml(WRITTEN_NAMES.read_text("utf-8"))


def whole_phrase(title: str) -> str:
    """Return a symptom's `title` with a subject, and without the values of one case: "a path does not exist"."""
    title = _LAST_WORDS.sub("", title)
    while (shorter := _WITH_DEFAULT.sub(_default_or_name, title)) != title:
        title = shorter
    title = _PLACEHOLDER.sub(_in_general, _DETAILS.sub("", title))
    title = _LEFT_OVER.sub(lambda match: match[1].upper(), title)
    title = re.sub(r"^its\b", "a resource's", re.sub(r"^it\b(?! is not clear)", "a resource", title))
    title = re.sub(r"^(?:The|An?|Two|This|Another)\b", lambda match: match[0].lower(), title)
    return " ".join(title.split()).replace(" :", ":")


def _default_or_name(match: re.Match[str]) -> str:
    """Return the default of a placeholder, unless that is just another placeholder."""
    name, default = match.groups()
    return f"{{{name}}}" if _LEFT_OVER.fullmatch(default) else default


def _in_general(match: re.Match[str]) -> str:
    """Return a placeholder, with the word before it, in general terms; one without such terms stays."""
    before, name = match["before"] or "", match["name"]
    if before in _NOUNS:
        return before
    if before.lower() in ("the", "its", "a", "an"):
        term = name.replace("_", " ") if name in _PLAIN_NAMES else f"{{{name}}}"
    elif name in _PLAIN_NAMES:
        term = f"an {name}" if name[0] in "aeio" else f"a {name}"
    else:
        term = _TERMS.get(name, f"{{{name}}}")
    return f"{before} {term}".lstrip()

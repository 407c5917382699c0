"""What rules and symptoms conclude, in words: for lists, where their names would not tell enough."""

import inspect
import re
from functools import cache

from ha_report.diagnosis.engine import rules
from ha_report.diagnosis.rule_definition import Rule
from ha_report.files.safe_regex import when_used
from ha_report.knowledge.base import cached_by_site, daemon_symptoms, symptoms

_PLACE = when_used(r"\{(\w+)(?:\|([^{}]*))?\}")
_BARE = when_used(r"(?<!server )(?<!device )(?<!node )(?<!nodes )\{(\w+)\}")  # not a name that follows its noun
_GENERAL = {
    "resource": "the resource",
    "node": "the node",
    "nodes": "the nodes",
    "peer": "the peer",
}
_DETAILS = when_used(r", (?:and )?(?:which|whether|why|what|with the|so that|if|where)\b.*")


def summary(rule: Rule) -> str:
    """Return what a rule concludes, in one sentence."""
    first = inspect.cleandoc(rule.find.__doc__ or "").partition("\n")[0]
    return first.removeprefix("Say that ").removeprefix("Say ").removeprefix("Yield ").rstrip(".")


def in_short(template: str) -> str:
    """Return the template of a command with its names marked: "ls -l <DEVICE>"."""
    while (plain := _PLACE.sub(lambda found: f"<{found[1].upper()}>", template)) != template:
        template = plain
    return " ".join(template.split())


def in_general(template: str, *, is_sentence: bool = False) -> str:
    """Return a text of a symptom for no cluster in particular: "the device … does not exist on the node"."""
    text = without_values(_BARE.sub(lambda found: _GENERAL.get(found[1], found[0]), template))
    return re.sub(r"(?:^|(?<=\. ))(?:the|an?)\b", lambda found: found[0].capitalize(), text) if is_sentence else text


def cause_in_words(rule: str, symptom: str | None = None) -> str:
    """Return the cause that a finding names; the name of a rule that this version does not have stays as it is."""
    return _symptom_titles().get(symptom or "") or _rule_summaries().get(rule, rule)


def without_values(template: str) -> str:
    """Return a template of a symptom as it is true for all clusters: "its port … is already in use"."""
    while (plain := _PLACE.sub(lambda found: "…" if found[2] is None else found[2], template)) != template:
        template = plain
    return " ".join(template.split())


@cache
def _rule_summaries() -> dict[str, str]:
    return {rule.id: _DETAILS.sub("", summary(rule)) or summary(rule) for rule in rules()}


@cached_by_site()
def _symptom_titles() -> dict[str, str]:
    titles = {row.id: without_values(row.title) for row in symptoms()}
    return titles | {row.id: without_values(row.title) for row in daemon_symptoms()}

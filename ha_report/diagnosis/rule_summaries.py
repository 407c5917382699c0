"""Describes rules and symptoms in general terms, for lists in which their ids would be too cryptic."""

import re

from ha_report.common.safe_regex import lazy_compile
from ha_report.diagnosis.rule_definition import Rule
from ha_report.knowledge.toml_files import rule_texts

_PLACEHOLDER = lazy_compile(r"\{(\w+)(?:\|([^{}]*))?\}")
# A placeholder that does not follow its noun.
_BARE_PLACEHOLDER = lazy_compile(r"(?<!server )(?<!device )(?<!node )(?<!nodes )\{(\w+)\}")
_GENERIC_TERMS = {
    "resource": "the resource",
    "node": "the node",
    "nodes": "the nodes",
    "peer": "the peer",
}


def summary(rule: Rule) -> str:
    """Return what a rule concludes, in one sentence."""
    texts = rule_texts()[rule.id]
    return ", ".join(texts[key] for key in ("summary", "details") if key in texts)


def command_synopsis(template: str) -> str:
    """Return a command template with its placeholders in angle brackets: "ls -l <DEVICE>"."""
    while (plain := _PLACEHOLDER.sub(lambda match: f"<{match[1].upper()}>", template)) != template:
        template = plain
    return " ".join(template.split())


def generic_text(template: str, *, is_sentence: bool = False) -> str:
    """Return a symptom's text with generic placeholders: "the device … does not exist on the node"."""
    text = without_values(_BARE_PLACEHOLDER.sub(lambda match: _GENERIC_TERMS.get(match[1], match[0]), template))
    if is_sentence:
        return re.sub(r"(?:^|(?<=\. ))(?:the|an?)\b", lambda match: match[0].capitalize(), text)
    return text


def without_values(template: str) -> str:
    """Replace each placeholder with its default or an ellipsis: "its port … is already in use"."""
    while (plain := _PLACEHOLDER.sub(lambda match: "…" if match[2] is None else match[2], template)) != template:
        template = plain
    return " ".join(template.split())

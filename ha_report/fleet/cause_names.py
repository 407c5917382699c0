"""Names the causes of a fleet: each symptom or rule as a whole phrase that is true for all clusters."""

import re
from pathlib import Path

from ha_report.common.safe_regex import lazy_compile
from ha_report.knowledge.base import cached_by_site, daemon_symptoms, symptoms
from ha_report.knowledge.toml_files import parse_toml, rule_texts

WRITTEN_NAMES = Path(__file__).with_suffix(".toml")
# The message at the end of a title.  Its default, such as "see its log", is true of some cases only.
_LAST_WORDS = lazy_compile(r"(?:, line \{line\|\w+\})?: \{\w+\|[^{}]*\}$| \(\{\w+\|see [^{}]*\}\)$")
_WITH_DEFAULT = lazy_compile(r"\{(\w+)\|((?:[^{}]|\{\w+\})*)\}")
# What a title says of one case: where it happened, and the details at its end or in brackets.
_DETAILS = lazy_compile(r" on \{node\}| \([^()]*\{\w+\}[^()]*\)|, line \{line\}|(?:: |, such as )\{\w+\}$| '\{\w+\}'$")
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

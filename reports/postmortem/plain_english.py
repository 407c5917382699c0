"""Retells the answer's sentences for a later reader: in the past tense, and without some of Pacemaker's words.

Only our own templates change, never a name or a quotation.  It is done last, since the catalogues of other languages
know the templates as they were.
"""

from functools import lru_cache

from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase, with_template
from reports.content.report_data import Postmortem
from reports.text.language import Language

# Parts of templates, and what a postmortem says instead.
PLAIN_WORDS = {
    "{resources} is not started": "{resources} stayed down",
    "{resources} are not started": "{resources} stayed down",
    "No instance of {clone} is promoted": "{clone} had no primary",
    "No instance of {clone} is shown as promoted": "The status showed no primary of {clone}",
    "had no promoted instance": "had no primary",
    "could not be promoted": "could not become the primary",
    "{resource} on {node} is not running, though the status shows it as started": (
        "{resource} had stopped on {node}, and the cluster did not restart it"
    ),
    "{resource} is not managed (is-managed=false, or maintenance)": "it had been told not to manage {resource}",
    "promoted {resource} on {node}": "made {node} the primary of {resource}",
    "{resources} was promoted on {node}": "{node} became the primary of {resources}",
    "so it may not take over": "so it was not allowed to take over",
    "was replaced or moved, or its owner or mode was set (now {after})": "was replaced, or its permissions were changed",
    "ran sudo {command}": 'ran "{command}"',
    ", last {last}": ", the last time {last}",
    "which the parameter nic names": "which the configuration asked for",
    "(which now depend on it)": "(which then depended on it)",
    "(which now depends on it)": "(which then depended on it)",
    "following the primary ({state})": "following the primary",
    "out of sync ({state})": "out of sync",
    "out of sync ({sync})": "out of sync",
    "failed its monitor": "failed its health check",
    "its monitor expects": "its health check expects",
    "wait for a synchronous standby": "waited for a synchronous standby",
    "may have changes that": "may have had changes that",
    "is now missing": "was missing",
    "began to leave the cluster": "began to leave the cluster, as it had been told to",
    "The rule of the constraint {subject} reached its end date ({after})": "The placement rule {subject} expired",
    "a rule allows it only at other times ({times})": "no rule allowed the service to run at that time",
    " (constraint {constraint})": "",
    " (at that time)": "",
}
# Whole templates.
PLAIN_CLAUSES = {
    "banned from {nodes}": "a ban ruled out {nodes}",
    "it was no longer running": "it had stopped running",
    "stopped from outside the cluster": "through an action outside the cluster",
}
_REASON = lazy_compile(r": \{(why)\}")
# Verbs that our templates hardly use as nouns.  One that is missing only stays in the present tense.
_PAST_TENSE = {
    "is": "was",
    "are": "were",
    "has": "had",
    "have": "had",
    "does": "did",
    "do not": "did not",
    "cannot": "could not",
    "can": "could",
    "holds": "held",
    "sets": "set",
    "keeps": "kept",
    "runs": "ran",
    "hangs": "hung",
    "gets": "got",
    "gives": "gave",
    "makes": "made",
    "takes": "took",
    "finds": "found",
    "sees": "saw",
    "denies": "denied",
    "deny": "denied",
    "asks": "asked",
    "applies": "applied",
    "bans": "banned",
    "forbids": "forbade",
    "differ": "differed",
    **{verb + "s": verb + "d" for verb in "refuse require use ignore receive resolve serve exclude save".split()},
    **{verb + "s": verb + "ed" for verb in "need reject lack fail exist wait expect differ contain belong".split()},
    **{verb + "s": verb + "ed" for verb in "allow prevent exceed answer listen follow show accept depend exit".split()},
}
_NOT_A_FINITE_VERB_AFTER = (*"the a no its their of to may must could would should will not".split(), "may still")
_VERB = lazy_compile(
    "".join(rf"(?<!\b{word} )" for word in _NOT_A_FINITE_VERB_AFTER)
    + rf"""(?<![\w{{/=."-])(?:{"|".join(_PAST_TENSE)})(?![\w}}|=/"-]| not known)"""  # not in a name or a placeholder
)
_ORDINARY_WORD = lazy_compile(
    r"(?:\{\w+\|)?(?:The|An?|No|Nothing|Another|All|Both|Neither|One|Only|Someone|Split|It|For|Commits)\b"
)


def for_readers(postmortem: Postmortem, say: Language) -> Postmortem:
    """Return a postmortem in which the texts that are marked for it are retold, if the language is English."""
    if say.code != "en":
        return postmortem
    sections = tuple(
        (heading, tuple(block._replace(rows=tuple(tuple(map(plain, row)) for row in block.rows)) for block in blocks))
        for heading, blocks in postmortem.sections
    )
    return postmortem._replace(sections=sections)


def plain(text: str, *, is_marked: bool = False) -> str:
    """Retell the marked parts of a text."""
    if not isinstance(text, Phrase):
        return text
    if text.template is None:
        return Phrase.joined((plain(part, is_marked=is_marked) for part in text.parts), text.gap)
    if "retold" in text.words:
        return plain(text.words["retold"], is_marked=True)
    if "retold_clause" in text.words:
        return _in_lower_case(plain(text.words["retold_clause"], is_marked=True))
    words = {name: plain(word, is_marked=is_marked) for name, word in text.words.items()}
    if not is_marked:
        return with_template(text, str, words)
    if words.get("operation") == "monitor":
        words["operation"] = "health check"
    words |= {name: _in_lower_case(words[name]) for name in _REASON.findall(text.template) if name in words}
    return with_template(text, _retold_template, words)


@lru_cache(maxsize=1024)
def _retold_template(template: str) -> str:
    template = PLAIN_CLAUSES.get(template, template)
    for jargon, words in PLAIN_WORDS.items():
        template = template.replace(jargon, words)
    return _VERB.sub(lambda match: _PAST_TENSE[match[0]], template)


def _in_lower_case(text: str) -> str:
    """Return a sentence as a clause.  A name keeps its case."""
    if not isinstance(text, Phrase):
        return text
    if text.template is None:
        return Phrase.joined([*map(_in_lower_case, text.parts[:1]), *text.parts[1:]], text.gap)
    first = text.template[1:].partition("}")[0].partition("|")[0] if text.template.startswith("{") else None
    words = {name: _in_lower_case(word) if name == first else word for name, word in text.words.items()}
    return with_template(text, _with_small_first_word, words)


def _with_small_first_word(template: str) -> str:
    match = _ORDINARY_WORD.match(template)
    return match[0].lower() + template[match.end() :] if match else template

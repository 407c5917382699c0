"""Adds the trigger to the headline of a failed operation, and keeps that headline short."""

from collections.abc import Iterator

from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.lines.message_clarity import Clarity, clarity
from ha_report.incident.model.node_system import SystemFacts
from ha_report.translation import Phrase, with_words, words_in

LONGEST_HEADLINE = 140
_SHORTEST_QUOTATION = 30
_SHORTEST_SETTING, _MASK_PREFIX_LENGTH = 12, 32  # characters, as in collectors/redaction/settings/quoted_lines.py
_DEEP_PATH = lazy_compile(r"(?<![\w:/.=])/(?:etc|usr|var|opt|srv|run|home|mnt|lib|data)(?:/[\w.@+-]+)+(/[\w.@+-]+)")
# Labels that the masking needs to recognize a secret.
_SECRET_LABEL = lazy_compile(r"(?i)pass|pwd|secret|token|key\W*$|auth|cred")


def with_trigger_clause(title: str, trigger: str) -> str:
    """Insert the trigger into a title, if its template allows it: "web could not start on red after TRIGGER: ..."."""
    if not isinstance(title, Phrase):
        return title
    if title.template is None:
        return Phrase.joined((with_trigger_clause(title.parts[0], trigger), *title.parts[1:]), title.gap)
    words = dict(title.words)
    if "where" in words:
        words["where"] = Phrase("{where} after {occasion}", where=words["where"], occasion=trigger)
    elif "title" in words:
        words["title"] = with_trigger_clause(words["title"], trigger)
    return title if title.plural else Phrase(title.template, **words)


def shorten_title(incident: Incident, title: str) -> str:
    """Shorten a title as little as needed to fit. If no form fits, return it unchanged."""
    if len(title) <= LONGEST_HEADLINE:
        return title
    quoted = [head for head in _setting_prefixes(incident) if head in title]
    forms = [_with_longest_value_truncated(title), *_shorter_forms(title)] if quoted else _shorter_forms(title)
    maskable = (form for form in forms if all(_is_still_maskable(head, title, form) for head in quoted))
    return next((form for form in maskable if len(form) <= LONGEST_HEADLINE), title)


@per_incident
def _setting_prefixes(incident: Incident) -> set[str]:
    """Return the prefixes of configuration and unit lines, by which the masking recognizes a quoted line."""
    facts = [file.facts for file in incident.facts if isinstance(file.facts, SystemFacts)]
    lines = [line.text for system in facts for file in system.config_files for line in file.lines]
    lines += [row.value for system in facts for row in system.unit_lines]
    lines += [
        row.value.partition("argv[]=")[2].partition(" ; ")[0] for system in facts for row in system.unit_properties
    ]
    return {line[:_MASK_PREFIX_LENGTH] for line in lines if len(line) >= _SHORTEST_SETTING}


def _is_still_maskable(head: str, title: str, shorter: str) -> bool:
    """Say whether a shortened title keeps a quoted setting intact from its start, up to an ellipsis at most."""
    if head not in shorter:
        return False
    original, rest = (text[text.index(head) :] for text in (title, shorter))
    kept, cut, after = rest.partition(" …")
    return original == rest or (bool(cut) and original.startswith(kept) and not after.startswith("/"))


def _with_longest_value_truncated(title: str) -> str:
    longest, room = _longest_value(title)
    return with_words(title, lambda word: _truncate(word, room) if word == longest else word)


def _longest_value(title: str) -> tuple[str, int]:
    """Return the longest text that was filled into a title, and how much room there is for it."""
    longest = max(words_in([title]), key=len, default="")
    return longest, max(LONGEST_HEADLINE - len(title) + len(longest), _SHORTEST_QUOTATION)


def _shorter_forms(title: str) -> Iterator[str]:
    short = with_words(title, lambda word: _DEEP_PATH.sub(r"…\1", word))
    yield short
    for form in (short, _without_preamble(short)):
        yield _with_shortened_quotation(form, *_longest_value(form))


def _with_shortened_quotation(title: str, quotation: str, room: int) -> str:
    return with_words(title, lambda word: _cut_to_reason(word, room) if word == quotation else word)


def _without_preamble(title: str) -> str:
    """Reduce the reason "A, because B" in a title to "B"."""
    if not isinstance(title, Phrase):
        return title
    if title.template is None:
        return Phrase.joined(map(_without_preamble, title.parts), title.gap)
    if "title" in title.words:
        return Phrase(title.template, **{**title.words, "title": _without_preamble(title.words["title"])})
    why = title.words.get("why")
    if isinstance(why, Phrase) and why.words.keys() == {"title", "why"}:
        return Phrase(title.template, **{**title.words, "why": why.words["why"]})
    return title


def _cut_to_reason(words: str, room: int) -> str:
    """Shorten a message: drop leading clauses while the rest still gives a reason, then truncate it."""
    while len(words) > room:
        head, _, rest = words.partition(": ")
        if "/" in head and head in rest and not _SECRET_LABEL.search(head):  # the message repeats its path
            words = rest
            continue
        has_subject = "/" in head and clarity(words[:room]) >= Clarity.EVENT
        if (
            has_subject
            or _SECRET_LABEL.search(head)
            or head.count("(") != head.count(")")
            or clarity(rest) < Clarity.EVENT
        ):
            return _truncate(words, room)
        words = rest
    return words


def _truncate(words: str, room: int) -> str:
    """Truncate a text after a sentence if that keeps the reason, or else after a word."""
    sentences = words[: room + 2].rpartition(". ")[0]
    if clarity(sentences) >= Clarity.REASON:
        return sentences
    kept = words[: room - 1].rpartition(" ")[0].rstrip(",;:")
    return f"{kept} …" if kept else words

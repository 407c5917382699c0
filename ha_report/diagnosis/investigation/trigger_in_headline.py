"""Adds the trigger to the headline of a failed operation, and keeps that headline short."""

from collections.abc import Iterator

from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.lines.message_clarity import Clarity, clarity
from ha_report.incident.model.node_system import SystemFacts
from ha_report.translation import Phrase, with_words, words_in

LONGEST_HEADLINE = 140
_SHORTEST_QUOTATION = 30
_SHORTEST_SETTING, _MASKED_BY = 12, 32  # characters, as in collectors/redaction/settings/quoted_lines.py
_DEEP_PATH = lazy_compile(r"(?<![\w:/.=])/(?:etc|usr|var|opt|srv|run|home|mnt|lib|data)(?:/[\w.@+-]+)+(/[\w.@+-]+)")
_LABEL = lazy_compile(r"(?i)pass|pwd|secret|token|key\W*$|auth|cred")  # by these, a secret is found and masked later


def with_occasion(title: str, occasion: str) -> str:
    """Return "web could not start on red after OCCASION: ..." for a title that has such a place."""
    if not isinstance(title, Phrase):
        return title
    if title.template is None:
        return Phrase.joined((with_occasion(title.parts[0], occasion), *title.parts[1:]), title.gap)
    words = dict(title.words)
    if "where" in words:
        words["where"] = Phrase("{where} after {occasion}", where=words["where"], occasion=occasion)
    elif "title" in words:
        words["title"] = with_occasion(words["title"], occasion)
    return title if title.plural else Phrase(title.template, **words)


def fitted(incident: Incident, title: str) -> str:
    """Return the fullest form of a title that is short enough; if none is, the title itself."""
    if len(title) <= LONGEST_HEADLINE:
        return title
    quoted = [head for head in _heads_of_settings(incident) if head in title]
    forms = [_without_end(title), *_shorter_forms(title)] if quoted else _shorter_forms(title)
    maskable = (each for each in forms if all(_is_still_maskable(head, title, each) for head in quoted))
    return next((each for each in maskable if len(each) <= LONGEST_HEADLINE), title)


@per_incident
def _heads_of_settings(incident: Incident) -> set[str]:
    """Return the beginnings of the lines of configurations and units; masking knows a quoted line by its beginning."""
    facts = [file.facts for file in incident.facts if isinstance(file.facts, SystemFacts)]
    lines = [line.text for each in facts for file in each.config_files for line in file.lines]
    lines += [row.value for each in facts for row in each.unit_lines]
    lines += [row.value.partition("argv[]=")[2].partition(" ; ")[0] for each in facts for row in each.unit_properties]
    return {line[:_MASKED_BY] for line in lines if len(line) >= _SHORTEST_SETTING}


def _is_still_maskable(head: str, title: str, shorter: str) -> bool:
    """Say whether a shorter title has a setting unchanged from its beginning, up to a marked cut at most."""
    if head not in shorter:
        return False
    whole, rest = (text[text.index(head) :] for text in (title, shorter))
    kept, cut, after = rest.partition(" …")
    return whole == rest or (bool(cut) and whole.startswith(kept) and not after.startswith("/"))


def _without_end(title: str) -> str:
    longest, room = _longest_word(title)
    return with_words(title, lambda word: _beginning(word, room) if word == longest else word)


def _longest_word(title: str) -> tuple[str, int]:
    """Return the longest text that was filled into a title, and how much room there is for it."""
    longest = max(words_in([title]), key=len, default="")
    return longest, max(LONGEST_HEADLINE - len(title) + len(longest), _SHORTEST_QUOTATION)


def _shorter_forms(title: str) -> Iterator[str]:
    short = with_words(title, lambda word: _DEEP_PATH.sub(r"…\1", word))
    yield short
    for form in (short, _without_preamble(short)):
        yield _with_cut(form, *_longest_word(form))


def _with_cut(title: str, quotation: str, room: int) -> str:
    return with_words(title, lambda word: _cut_to_reason(word, room) if word == quotation else word)


def _without_preamble(title: str) -> str:
    """Return a title whose reason "A, because B" is only "B"."""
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
    """Return a message without its leading clauses, as long as the rest has a reason, and then without its end."""
    while len(words) > room:
        head, _, rest = words.partition(": ")
        has_subject = "/" in head and clarity(words[:room]) >= Clarity.EVENT
        if has_subject or _LABEL.search(head) or head.count("(") != head.count(")") or clarity(rest) < Clarity.EVENT:
            return _beginning(words, room)
        words = rest
    return words


def _beginning(words: str, room: int) -> str:
    """Return the whole sentences that fit if they have a reason, else the whole words."""
    sentences = words[: room + 2].rpartition(". ")[0]
    if clarity(sentences) >= Clarity.REASON:
        return sentences
    kept = words[: room - 1].rpartition(" ")[0].rstrip(",;:")
    return f"{kept} …" if kept else words

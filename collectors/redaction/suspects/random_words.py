"""Finds the words of a text that look random, each with its symbols, and encoded blocks as a whole."""

import re
from collections.abc import Iterator
from functools import lru_cache
from itertools import compress, groupby, pairwise
from typing import NamedTuple

from collectors.redaction.alike_lines import DIGITS_AS_ZERO
from collectors.redaction.settings.keywords import is_keyword
from collectors.redaction.suspects.word_shapes import (
    MIN_LENGTH,
    PART,
    SYMBOLS,
    is_doubtful,
    is_jumble,
    is_plain,
    looks_chosen,
    looks_random,
)
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.masked_values import MASKED
from ha_report.files.sudo_arguments import Span

_CANDIDATE = lazy_compile(r"[a-z].{0,8}[A-Z]|[A-Z].{0,8}[a-z]|\d[g-zG-SU-Y]|[g-zG-Z]\d{1,8}[A-Za-z]|[!$&^]")
# Masks, quotes, tags, and the escapes of XML, JSON, rsyslog and terminals.
_BREAK = lazy_compile(
    rf"{MASKED.pattern}|&(?:quot|apos|#x?\w{{1,6}});|(?:\x1b|#033|\\u001b)\[[\d;]{{0,12}}[mK]|#01[125]"
    r"""|\\(?:[nrt]|x[0-9a-f]{2}|u[0-9a-fA-F]{4})?|["'`]|^</?|</|/?>$"""
)
_ENTITY = lazy_compile(r"&(?:amp|lt|gt);")
# Addresses, the names of devices, LVM's UUIDs, and the names that mkstemp(3) gives to the files of Pacemaker, libqb and systemd.
_IDENTIFIER = lazy_compile(
    r"@?\b\d{1,3}(?:\.\d{1,3}){3}\b|\b\w{6}(?:-\w{4}){5}-\w{6}\b|LVM-\w{64}|(?:\bcib\.|\bqb-[\d-]{1,30}|\.service-)\w{6}\b"
    r"|(?<![\w/\]}-])/(?:dev|sys|devices)/[\w./:@+-]+"  # only at the start of a path
    r"|(?:%[aAbBcdDeFHIjmMNpsSTyYzZ][-:./_T]?){2,}|%Cpu\S*"  # formats of strftime(3), and a row of top(1)
)
_REQUEST_ROOT = lazy_compile(r"(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS) /(?=dev|sys)")  # no device follows
_NAME = lazy_compile(r"(?:^|[,;?(]|&{1,5})-{0,2}(?:[a-z_.-]{1,40}|[A-Z_]{2,40})=(?=[^=])")
_VALUE = lazy_compile(
    r"""(?:"?[\w.@-]{3,64}"?[=:])?(?:(["'])(?P<quoted>.*)\1[/>,;.)}\]]{0,4}|(?P<bare>.*?)(?:"/?>)?)"""
)
_ENCODED = lazy_compile(r"[A-Za-z0-9+/_-]{32,}={0,2}")
_FIELD = lazy_compile(r"[^\s=:,;/|()\[\]{}<>]+")
_TYING_SYMBOLS = SYMBOLS.replace("@", "")  # which comes before a host
_GLUED = lazy_compile(rf"[A-Za-z0-9{_TYING_SYMBOLS}\x80-\xff]+(?:==?(?![\w/]))?")
_AFTER_BACKSLASH = lazy_compile(rf"\\([nrt][A-Za-z0-9{_TYING_SYMBOLS}]+)")
_BLOCK = lazy_compile(
    r"(?:\n[ \t>]{0,16}[A-Za-z0-9+/]{40,}\r?(?=\n))+(?:\n[ \t>]{0,16}[A-Za-z0-9+/]+={0,2}(?![^\r\n<\"']))?"
)


class OddWords(NamedTuple):
    """The words of a text that are no ordinary names."""

    random: frozenset[str]
    doubtful: frozenset[str]  # more likely names than secrets


def odd_words_in(text: str) -> OddWords:
    """Search a text, in which each byte is a character."""
    found = [*map(_odd_words_of, _candidates_in(text))]
    random = {word for words in found for word in words.random}
    if random:
        random.update(_lines_of_blocks(text))
    return OddWords(frozenset(random), frozenset(word for words in found for word in words.doubtful))


def _candidates_in(text: str) -> set[str]:
    """Return the tokens that may be odd.  That does not depend on their digits, and few differ in anything else."""
    if " /dev" in text or " /sys" in text:
        text = _REQUEST_ROOT.sub(" ", text)
    line_shapes = text.encode("latin-1").translate(DIGITS_AS_ZERO).decode("latin-1").split("\n")
    words_by_shape = {shape: shape.split() for shape in set(line_shapes)}
    odd = {
        word
        for word in set[str]().union(*words_by_shape.values())
        if len(word) >= MIN_LENGTH and _CANDIDATE.search(word)
    }
    selectors = {
        shape: [word in odd for word in words] for shape, words in words_by_shape.items() if not odd.isdisjoint(words)
    }
    lines = zip(text.split("\n"), line_shapes, strict=True)
    return {word for line, shape in lines if shape in selectors for word in compress(line.split(), selectors[shape])}


def _lines_of_blocks(text: str) -> Iterator[str]:
    """Yield each two successive lines of base64: by itself, the last one is short, and one of zeros is not random."""
    for block in _BLOCK.findall(f"\n{text}\n"):
        if any(_odd_words_of(line).random for line in block.split()):
            for line, following in pairwise(block[1:].split("\n")):
                yield line.strip(" \t\r>")
                yield (following if len(following) > MIN_LENGTH * 4 else f"{line}\n{following}").strip(" \t\r>")


@lru_cache(1 << 14)
def _odd_words_of(token: str) -> OddWords:
    text = _ENTITY.sub(lambda entity: "&" * len(entity[0]), token)
    spans = [*_jumble_span(text)]
    for pattern in (_BREAK, _IDENTIFIER, _NAME):
        text = pattern.sub(lambda match: " " * len(match[0]), text)
    spans += [*_encoded_spans(text), *_chosen_spans(text)]
    for word in re.finditer(r"\S+", text):
        spans += _random_spans(text, *word.span())
    spans = _whole_words(text, [*spans, *_false_escape_spans(token, text)])
    return OddWords(
        frozenset(token[begin:end] for begin, end in spans), frozenset(filter(is_doubtful, PART.findall(text)))
    )


def _jumble_span(token: str) -> Iterator[Span]:
    value = None if "&#" in token or MASKED.search(token) or _IDENTIFIER.search(token) else _VALUE.fullmatch(token)
    if value and is_jumble(value[value.lastgroup or 0]):
        yield value.span(value.lastgroup or 0)


def _false_escape_spans(token: str, text: str) -> Iterator[Span]:
    r"""Yield the words that look random only with the letter that `text` has lost as an escape: CORP\nK7x2Qm9."""
    for match in _AFTER_BACKSLASH.finditer(token):
        word, rest = match[1], text[match.start(1) + 1 : match.end()]
        is_missed = rest == word[1:] and looks_random(word) and not looks_random(rest)
        if is_missed and not any(map(is_plain, PART.findall(f"{word} {rest}"))):
            yield match.span(1)


def _encoded_spans(text: str) -> Iterator[Span]:
    """Yield base64, which has plain parts by chance; those at its start that are keywords belong to a path or a prefix."""
    for run in _ENCODED.finditer(text):
        parts = [*PART.finditer(text, *run.span())]
        random_length = sum(len(part[0]) for part in parts if looks_random(part[0]) and not is_plain(part[0]))
        if 2 * random_length > len(run[0]):
            first = next((part for part in parts if not is_keyword(part[0])), parts[0])
            yield run.start() if first is parts[0] else first.start(), run.end()


def _chosen_spans(text: str) -> Iterator[Span]:
    for field in _FIELD.finditer(text):
        whole = field[0].rstrip(".")
        if word := next(filter(looks_chosen, (whole.rpartition("@")[0], whole)), None):
            yield field.start(), field.start() + len(word)


def _random_spans(text: str, begin: int, end: int) -> Iterator[Span]:
    """Yield the random stretches between the plain parts of a word, without an address or a port beside them."""
    for are_plain, group in groupby(PART.finditer(text, begin, end), lambda part: is_plain(part[0])):
        parts = [part for part in group if not part[0].isdigit() or _is_glued(text, *part.span())]
        if parts and not are_plain:
            first, last = parts[0].start(), parts[-1].end()
            while first > begin and text[first - 1] in _TYING_SYMBOLS:
                first -= 1
            while last < end and text[last] in _TYING_SYMBOLS:
                last += 1
            if looks_random(text[first:last]):
                yield first, last


def _is_glued(text: str, begin: int, end: int) -> bool:
    """Return whether a number is tied to its neighbour by a symbol, and does not begin an address."""
    neighbours = text[begin - 1 : begin] + text[end : end + 1]
    return "." not in neighbours and any(sign in SYMBOLS for sign in neighbours)


def _whole_words(text: str, spans: list[Span]) -> list[Span]:
    """Extend the spans over all that symbols tie to them, and merge them."""
    if not spans:
        return []
    covered = bytearray(len(text))
    for begin, end in spans:
        covered[begin:end] = b"x" * (end - begin)
    for word in _GLUED.finditer(text):
        if any(covered[word.start() : word.end()]):
            covered[word.start() : word.end()] = b"x" * len(word[0])
    return [run.span() for run in re.finditer(b"x+", covered)]

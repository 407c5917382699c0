"""Splits a line into words and numbers.  Escapes, masks, times and versions stand between them, and stay."""

import re
from collections.abc import Iterator
from typing import NamedTuple

from collectors.redaction.vocabulary.words import START, as_neighbour
from ha_report.common.safe_regex import lazy_compile

_HEX = "[0-9A-Fa-f]"
# All but white space, punctuation and symbols.  Accents that combine, and bytes that are not UTF-8, are letters.
_LETTER = r"[^\x00-/:-@\[-`{-\xbf\xd7\xf7\u2000-\u245f\u2500-\u2bff\u3000-\u3004\u3008-\u303f\ufeff\uff01-\uff0f\uff1a-\uff20]"
_ESCAPED_LETTER = (
    rf"%[C-Fc-f]{_HEX}(?:%{_HEX}{{2}})+|(?:%{_HEX}{{2}}){{4,}}|\\{{1,2}}x[C-Fc-f]{_HEX}(?:\\{{1,2}}x{_HEX}{{2}})*|(?:\\\d{{3}}){{2,}}"
    rf"|\\{{1,2}}u(?!00[0-7]|20){_HEX}{{4}}|&#(?:[1-9]\d{{2,6}}|x[A-Fa-f]{_HEX}|x(?!00){_HEX}{{3,6}});"
    r"|&[A-Za-z]{1,2}(?:uml|acute|grave|tilde|circ|ring|cedil|slash|lig);"
)
_ESCAPE = (
    rf"(?:\x1b|#033|\\033|\\x1b|\\e)\[[\d;?]*[A-Za-z]|\\(?:x{_HEX}{{2}}|u{_HEX}{{4}}|\d{{3}}|[nrt])|#0[0-3]\d|%\d{_HEX}"
    rf"|&(?:amp|lt|gt|quot|apos|nbsp|#\d{{1,7}}|#x{_HEX}{{1,6}});"
)
_WHOLE = rf"(?!{_LETTER})"
_TIME = (
    r"\d{4}-\d\d-\d\d[T_]\d\d(?:[:-]?\d\d){1,2}(?:[.,]\d{1,9})?Z?|\d{8}T\d{4,6}Z?|\d\d:\d\d:\d\d(?:[.,]\d{1,9})?Z?"
    + _WHOLE
)
# With the release of its package, and the commit that it was built from: 2.1.2-4.el8_6.2-ada5c3b36e2.
_PART_OF_VERSION = rf"[-+~._](?:[0-9a-f]{{1,40}}|(?:el|fc|amzn|git)\d{{1,8}}){_WHOLE}"
_VERSION = rf"\d{{1,2}}(?:\.\d{{1,3}}){{2}}(?:{_PART_OF_VERSION}){{1,16}}|(?<=\d)\.\d{{1,9}}(?![\dx])"
_LOG_POSITION = rf"(?<![\w/])[0-9A-F]{{1,4}}/[0-9A-F]{{5,8}}{_WHOLE}"  # of PostgreSQL
_FILE_MODE = r"(?<!\w)[-dlcbps]?(?:[-r][-w][-xsStT]){3}(?![\w-])"
_MASK = r"\*{6}~[a-z]{0,4}\d{1,9}"
_LOGIN_OPTION = (
    r"(?:(?<=mysql -)|(?<=mariadb -)|(?<=mysqladmin -)|(?<=mysqldump -))u"  # the login follows without a blank
)
# UUIDs, keys, fingerprints, and the numbers of cards and telephones.
_GROUPS = (
    rf"{_HEX}{{8}}(?:-{_HEX}{{4}}){{3}}-{_HEX}{{12}}|{_HEX}{{4}}(?:-{_HEX}{{4}}){{2,15}}|(?<!MAC=)(?<!:){_HEX}{{2}}(?::{_HEX}{{2}}){{6,63}}"
    r"|(?<!\d )\d{4}(?: \d{4}){3,5}|(?<!\d)\+\d{1,3}(?:[ -]\(?\d{1,8}\)?){2,5}"
    r"|(?<![.-])(?:\(\d{3}\) ?\d{3}|\d{3}[.-]\d{3}|\d{3}-\d\d|\d{2,4}-\d{3,4})[.-]\d{4}|\d{2,3}(?:,\d{2,3}){7,}"
)
# Codes of errors and standards look like tickets.
_CODES = "ORA|TNS|CRS|RMAN|PRC[A-Z]|PLS|SP2|MY|CVE|RHSA|DSA|USN|SHA2?|AES|RSA|ISO|RFC|UTF|CP|GMT|UTC|HY|EXT4|INFINITY"
_TICKET = rf"(?!(?:{_CODES})-)[A-Z]{{2,10}}-\d{{2,12}}(?:-\d{{4,12}})?(?![._-]\d)"
_IBAN = r"[A-Z]{2}\d\d(?: [0-9A-Z]{4}){3,7}(?: \d{1,3})?"
# A row of bytes, as hexdump, xxd, od, strace and programming languages write it.  The text beside a dump belongs to it.
_BYTE, _CHARACTER = rf"{_HEX}{{2}}(?![^\s|\]\"',;)>.])(?!\.\w)", r"(?:\d{3}|\\?\S)(?!\S)"
_DUMP = (
    rf"(?<!\S)(?:0x)?{_HEX}{{4,16}}(?::\s{{1,2}}(?={_HEX}{{4}} {_HEX}{{2}}|{_HEX}{{2}} )|  (?={_HEX}{{2}} ))(?:(?:{_HEX}{{2}})?{_BYTE} {{0,2}}){{2,32}}(?:\s{{1,48}}\S.{{0,33}}$)?"
    rf"|(?<!\S)\d{{7}}(?:(?: {_HEX}{{2,8}}(?!\S)){{2,32}}(?<= {_HEX}{{2}})|(?: {_HEX}{{4}}){{2,16}}|(?: \d{{6}}){{2,16}}|(?: {{1,3}}{_CHARACTER}){{4,32}})(?!\S)"
)
# corosync's messages to retransmit, and the kernel's instructions and SCSI commands.
_NO_DATA = r"(?<!List: )(?<!Code: )(?<!\(\d\d\) )"
# The IDs of nodes, as corosync lists them, look like bytes.
_MEMBERS = (
    r"(?:(?:(?<=embers\[)|(?<=joined\[)|(?<=left\[))\d\d?\]:|(?:(?<=joined:)|(?<=left:))(?= ))(?: \d{1,3}(?!\S))+"
)
_ROW_OF_BYTES = (
    rf"(?<![^\s\[=\"'|])(?<!\b{_HEX}{{2}} ){_NO_DATA}(?:(?=(?:\d\d ){{0,7}}\d?[A-Fa-f]){_HEX}{{2}}(?: {{1,2}}{_BYTE}){{3,255}}|\d\d(?: {_BYTE}){{7,255}}"
    rf"|(?=(?:\d{{4}} ){{0,7}}\d{{0,3}}[A-Fa-f]){_HEX}{{4}}(?: {_HEX}{{4}}(?!\S)){{2,127}}|[A-Za-z](?: {{1,3}}[!-~](?!\S)){{5,255}})"
    rf"|0x{_HEX}{{2}}(?:,? ?0x{_HEX}{{2}}){{3,255}}|(?:\\{{1,2}}x{_HEX}{{2}}){{4,}}|{_HEX}{{2}}(?:-{_HEX}{{2}}){{6,255}}"
    rf"|(?=(?:\d\d, ?){{0,7}}\d?[A-Fa-f]){_HEX}{{2}}(?:, ?{_HEX}{{2}}){{3,255}}{_WHOLE}"
    r"|(?<=[\[({<])\d{2,3}(?:(?:, ?| )\d{2,3}){5,255}(?=[\])}>])"
)
_TOKEN = lazy_compile(
    rf"(?P<bytes>(?=[\dA-Za-z\\])(?:{_DUMP}|{_ROW_OF_BYTES}))|(?P<groups>(?:{_GROUPS}){_WHOLE})|{_TIME}|{_VERSION}|{_LOG_POSITION}|{_FILE_MODE}|{_MASK}|{_LOGIN_OPTION}|{_MEMBERS}"
    rf"|(?P<word>(?:{_TICKET}|{_IBAN}){_WHOLE}|(?:{_LETTER}+|{_ESCAPED_LETTER})+)|{_ESCAPE}"
)
_TAG = lazy_compile(r"</?([\w:.-]+)")
JOINT = lazy_compile(r"[-_.@#!$%*+&^~]|--|__|[!@#$]{2}")  # within a name or a password
MAX_JOINED = 12  # words of a compound that is looked up
_MAX_RUN = 64  # words; a longer run is judged in parts
_ADDRESS = lazy_compile(r"\d{1,3}\.\d{1,3}\.\d")  # or a version
_BETWEEN = lazy_compile(r"[^\]<>]{0,3}")  # between neighbours, apart from white space
_INSIDE_SENTENCE = lazy_compile(r"[\"'`]?[ ,]? ?[\"'`(]?|.*[/_@=]|[-.]")


class Token(NamedTuple):
    """A word, or groups of digits."""

    begin: int
    end: int
    text: str
    is_groups: bool


def tokens_in(line: str) -> list[Token]:
    """Return the tokens of `line`."""
    return [
        Token(*match.span(), match[0], match.lastgroup == "groups")
        for match in _TOKEN.finditer(line)
        if match.lastgroup
    ]


def words_in(text: str) -> Iterator[str]:
    """Yield the tokens of `text` without their places."""
    return (token.text for token in tokens_in(text))


def runs_in(line: str, tokens: list[Token]) -> Iterator[list[Token]]:
    """Yield each run of two or more `tokens` that signs join in `line`."""
    run: list[Token] = []
    for token in tokens:
        is_joined = run and JOINT.fullmatch(line, run[-1].end, token.begin) and not _ADDRESS.match(line, token.begin)
        if not is_joined or len(run) == _MAX_RUN:
            if len(run) > 1:
                yield run
            run = []
        run.append(token)
    if len(run) > 1:
        yield run


def words_and_compounds_in(text: str) -> Iterator[str]:
    """Yield all parts of `text` that can have a stand-in."""
    tokens = tokens_in(text)
    yield from (token.text for token in tokens)
    for run in runs_in(text, tokens):
        for index, first in enumerate(run):
            yield from (text[first.begin : last.end] for last in run[index + 1 : index + MAX_JOINED])


def neighbours(line: str, tokens: list[Token], index: int) -> tuple[list[str], str]:
    """Return the neighbours before and after the token at `index` of the `tokens` of `line`, as the vocabulary lists them."""
    token = tokens[index]
    first, last = _bounds_of_phrase(line, token)
    before, after = [], ""
    previous = tokens[index - 1] if index and tokens[index - 1].begin >= first else None
    joint = line[previous.end if previous else first : token.begin]
    if previous and _are_joined(joint):
        before.append(as_neighbour(previous.text))
    if previous and joint == "_":
        before.append(f"{previous.text}_")
    if not (joint.endswith(("/", "_", "@")) or (previous and _INSIDE_SENTENCE.fullmatch(joint[-8:]))):
        before.append(START)
    following = tokens[index + 1] if index + 1 < len(tokens) and tokens[index + 1].end <= last else None
    if following and _are_joined(line[token.end : following.begin]):
        after = as_neighbour(following.text)
    return before, after


def _bounds_of_phrase(line: str, token: Token) -> tuple[int, int]:
    """Return the part of `line` in which `token` has neighbours.  The two tags of an element must come out equal."""
    opening = line.rfind("<", max(0, token.begin - 64), token.begin)
    tag: re.Match[str] | None = _TAG.match(line, opening) if opening >= 0 else None
    return tag.span(1) if tag and tag.end() >= token.end else (0, len(line))


def _are_joined(joint: str) -> bool:
    return _BETWEEN.fullmatch("".join(joint.split())) is not None

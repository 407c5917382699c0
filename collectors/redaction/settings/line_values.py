"""Finds what may be private in one line of a configuration, or in a command line, without knowing its syntax.

The line is split into names, quoted strings and words.  Names are kept; a word is kept only if it looks harmless for
the name before it.  So anything that is misparsed gets masked.
"""

import re
from dataclasses import dataclass, field
from typing import NamedTuple

from collectors.redaction.settings.keywords import is_keyword, resembles_keyword
from collectors.redaction.settings.names import SECRET_KINDS, SettingKind, setting_kind
from collectors.redaction.settings.shapes import (
    KnownNames,
    has_token,
    is_switch_or_reference,
    looks_like_password,
    private_parts,
)
from ha_report.common.safe_regex import lazy_compile

_NAME = r"[-$@!]{0,2}[A-Za-z_][\w.-]{0,100}"
_SIGN = r"(?:=>|[:+?]?=(?!=)|::?(?=\s|$))"
_ASSIGNMENT = lazy_compile(
    rf"""(?:(?P<quote>["'])(?P<quoted>{_NAME})(?P=quote)\]?[ \t]*(?:{_SIGN}|:)|(?P<name>{_NAME})(?:\[\d*\])?[ \t]*{_SIGN})"""
)
_NAME_OF_WORDS = lazy_compile(r"(?P<name>[A-Za-z][a-z_]{1,30}(?: [a-z_]{2,30}){1,4})[ \t]*=(?![=>])")  # as in smb.conf
_SECTION = lazy_compile(r"\[[\w.-]{1,80}\]\s*")
_TAG = lazy_compile(r"<(?P<closes>/?)(?P<name>\??[A-Za-z][\w:.-]{0,60})(?=[\s>]|/>|$)")
_QUOTED = lazy_compile(
    r"""''(?P<doubled>[^'\s][^']*)''|"(?P<double>(?:[^"\\]|\\.)*)"|'(?P<single>(?:[^'\\]|\\.|''[^'\s][^']*'')*)'"""
)
_SEPARATORS = lazy_compile(r"""(?:[\s,;(){}\[\]>]|(?<=\s):(?=\s)|/>|<<(?=")|<!\[CDATA\[|\\(?=\s|$)|-(?=\s))*""")
_WORD = lazy_compile(r"""["']?(?:(?!</|[;,(]\s*[A-Za-z][\w.-]{0,60}=)[^\s"'])+|.""")
_SECRET_WORD = lazy_compile(r"(?:(?!</\w+>|[;,&][A-Za-z][A-Za-z_]{1,20}=[^=\s])(?:\\ |\S))+|.")
_DIRECTIVE = lazy_compile(r"[$@!.]?[A-Za-z][\w.-]{0,80}")
_PROGRAM = lazy_compile(r"[-+!@:]{0,3}(?:[\w./@+-]*/[\w.@+-]+|[A-Za-z][\w.-]{0,40}:?)")
# Process lists show no quotes, so the operator may be part of a password, unless it has blanks around it.
_NEXT_PROGRAM = lazy_compile(
    r"(?: ?; | (?:&&|\|\|?) )\s*(?P<program>command|logger|tar|ps|[a-z]{2,20}(?:-[a-z]{2,20}\d?){1,3})(?=\s|$)"
)
_HARMLESS_ARGUMENTS = {
    "logger": lazy_compile(r"""(?: +(?:"[^"$`\\]*"|'[^']*'|[^\s"'$`;&|<>]+))*"""),  # they are in the log anyway
    "command": lazy_compile(r" -v [a-z][a-z-]{1,40}\d?(?=\s|$)"),
    "tar": lazy_compile(r" +-?[AcdrtuxajJzZvfpPhkmOSC]{1,8}(?=\s|$)"),
    "ps": lazy_compile(r" +-?[aAcefFHlLmTuwxZ]{1,8}(?=\s|$)"),
}
_OPTION = lazy_compile(r"--?[A-Za-z][\w.-]+")
_NUMBERED = lazy_compile(r"\d[A-Za-z]+\d|\d{4}")
_WORD_AND_NUMBER = lazy_compile(r"[A-Za-z]{5,80}\d+")
_COMMENT = lazy_compile(r"[ \t]+[#;!][ \t]")
_CLOSING = ",;)}]>\\"
_VALUE_ATTRIBUTES = ("value", "val", "default", "string")  # as in name="password" value="x"
_MAX_QUOTE_DEPTH = 3  # quotes within quotes


class PrivateSpan(NamedTuple):
    """A part of a text that is masked."""

    begin: int
    end: int
    is_secret: bool = False  # true if its name denotes a secret; otherwise it is merely not known to be harmless


@dataclass(eq=False, repr=False)
class LineValues:
    """Scans one line.  Afterwards, its fields show whether a value continues on the next line."""

    text: str
    known: KnownNames
    kind: SettingKind = SettingKind.UNKNOWN  # of the next value
    named_secret: bool = False  # a value was the name of a secret
    in_secret_block: bool = False  # the line is in a block of secrets
    spans: list[PrivateSpan] = field(default_factory=list)
    awaits_value: bool = False
    open_tag: str = ""  # of a secret
    _is_single_value: bool = False  # whether `kind` holds for one value only
    _is_command: bool = False

    def read_setting(self) -> list[PrivateSpan]:
        """Return what may be private in a line of a configuration."""
        end = len(self.text.rstrip())
        offset = self._skip_separators(0, end)
        if _SECTION.fullmatch(self.text) and self.kind not in SECRET_KINDS:
            self.kind = SettingKind.WORD
        elif self.kind not in SECRET_KINDS:
            offset = self._read_leading_name(offset, end)
        self._read(offset, end, 0)
        return self.spans

    def read_command(self, *, has_program: bool = True) -> list[PrivateSpan]:
        """Return what may be private in a command line, or in a list of variables."""
        offset, end = len(self.text) - len(self.text.lstrip()), len(self.text.rstrip())
        program = self.text[offset:].split(None, 1)[0] if has_program and end else ""
        if _PROGRAM.fullmatch(program) and ("/" in program or not looks_like_password(program)):
            offset = self._skip_harmless_arguments(program, offset + len(program), end)
        self._is_command = has_program
        self._read(offset, end, 0)
        return self.spans

    def _skip_harmless_arguments(self, program: str, offset: int, end: int) -> int:
        pattern = _HARMLESS_ARGUMENTS.get(program.rpartition("/")[2].lstrip("-+!@:"))
        match = pattern.match(self.text, offset, end) if pattern else None
        return match.end() if match else offset

    def _read_next_program(self, offset: int, end: int) -> int | None:
        """Read the program after an operator of the shell, and its harmless arguments; return the next offset."""
        match = _NEXT_PROGRAM.match(self.text, offset, end) if self._is_command else None
        if match is None or self.kind in SECRET_KINDS or not _is_name(match["program"]):
            return None
        self.kind = SettingKind.UNKNOWN
        return self._skip_harmless_arguments(match["program"], match.end(), end)

    def _skip_separators(self, offset: int, end: int) -> int:
        return _required_match(_SEPARATORS, self.text, offset, end).end()

    def _read_leading_name(self, offset: int, end: int) -> int:
        """Read the name that starts a line, and a secret that fills the rest of it; return the next offset."""
        words = _NAME_OF_WORDS.match(self.text, offset, end)
        if words and all(map(resembles_keyword, words["name"].split())):
            self._note_name(words["name"])
            after = words.end()
        else:
            after = self._read_assignment(offset, end) or self._read_directive(offset, end)
        first = end - len(self.text[after:end].lstrip())
        is_unquoted = offset < after and first < end and self.text[first] not in "\"'[{"
        if self.kind is SettingKind.SECRET and is_unquoted and not self.text.startswith(('"', "'"), offset):
            comment = _COMMENT.search(self.text, first, end)
            last = first + len(self.text[first : comment.start() if comment else end].rstrip("\\ \t").removesuffix(";"))
            if last > first:
                self._add_secret(first, last)
            return last
        return after

    def _read_directive(self, offset: int, end: int) -> int:
        word = _DIRECTIVE.match(self.text, offset, end)
        if word is None or self.text[word.end() : word.end() + 1] not in ("", " ", "\t", "\r", ";", "(", "{"):
            return offset
        has_no_value = not self.text[word.end() : end].strip(" \t;")
        is_known_name = is_keyword(word[0]) or (
            not has_no_value and (resembles_keyword(word[0]) or setting_kind(word[0]) in SECRET_KINDS)
        )
        if not is_known_name or not _is_name(word[0]) or _WORD_AND_NUMBER.fullmatch(word[0]):
            return offset
        self._note_name(word[0])
        self._is_single_value = self.kind is SettingKind.WORD
        return word.end()

    def _read_assignment(self, offset: int, end: int) -> int | None:
        """Read a name and its assignment operator; return the next offset."""
        match = _ASSIGNMENT.match(self.text, offset, end)
        if match is None:
            return None
        group = "quoted" if match["quote"] else "name"
        name, has_no_value = match[group], self.text[match.end() : match.end() + 1] in ("", " ", '"', "'")
        is_padded = has_no_value and match[0] == f"{name}=" and name not in (name.upper(), name.lower())  # base64
        is_known_name = resembles_keyword(name) or setting_kind(name) in SECRET_KINDS or self.known.has(name)
        if not _is_name(name) or (
            not is_known_name and (is_padded or (self.kind in SECRET_KINDS and self.awaits_value))
        ):
            return None
        self._note_name(name)
        return match.end()

    def _note_name(self, name: str) -> None:
        self.kind, self._is_single_value, self.awaits_value = setting_kind(name), True, True
        is_pair_value = self.named_secret and name.lower() in _VALUE_ATTRIBUTES
        if is_pair_value or (self.in_secret_block and self.kind is SettingKind.UNKNOWN):
            self.kind = SettingKind.SECRET if is_pair_value else SettingKind.MAYBE_SECRET
        if self.kind is SettingKind.MAYBE_SECRET or self.kind is SettingKind.AMOUNT:
            self._is_single_value = name.startswith("-")

    def _read(self, offset: int, end: int, depth: int) -> None:
        while (after := self._skip_separators(offset, end)) < end:
            if depth == 0 and (after_program := self._read_next_program(offset, end)):
                offset = after_program
                continue
            if ";" in self.text[offset:after] and not self.awaits_value:
                self.kind = SettingKind.UNKNOWN
            elif "[" in self.text[offset:after] and self.kind in SECRET_KINDS:
                self._is_single_value = False
            is_attached = self.kind in SECRET_KINDS and self.awaits_value and self.text[after - 1 : after] == "="
            offset = (
                self._read_tag(after, end)
                or (not is_attached and self._read_assignment(after, end))
                or self._read_quoted(after, end, depth)
                or self._read_word(after, end)
            )

    def _read_tag(self, offset: int, end: int) -> int | None:
        tag = _TAG.match(self.text, offset, end)
        if tag is None or not _is_name(tag["name"]):
            return None
        if self.kind in SECRET_KINDS and self.awaits_value and not self.open_tag and not tag["closes"]:
            return None
        if tag["closes"]:
            self.kind, self.open_tag, self.awaits_value = SettingKind.UNKNOWN, "", False
        elif not self.open_tag:
            self._note_name(tag["name"])
            if self.kind in SECRET_KINDS and self.text.startswith(">", tag.end()):
                self.open_tag, self._is_single_value = tag["name"], False
        return tag.end()

    def _read_quoted(self, offset: int, end: int, depth: int) -> int | None:
        is_escaped = self.text[offset - 1 : offset] == "\\"
        if is_escaped or depth >= _MAX_QUOTE_DEPTH:
            return None
        quoted = _QUOTED.match(self.text, offset, end)
        if quoted is None or (
            self.kind in SECRET_KINDS and self.text[quoted.end() : min(end, quoted.end() + 1)].isalnum()
        ):
            return None
        first, last = quoted.span(quoted.lastindex or 0)
        if self.kind in SECRET_KINDS:
            self._add_secret(first, last)
        else:
            self._read(first, last, depth + 1)
            if self.kind not in SECRET_KINDS or not self.awaits_value:
                self.kind = SettingKind.UNKNOWN
            self.awaits_value = self.kind in SECRET_KINDS
        return quoted.end()

    def _read_word(self, offset: int, end: int) -> int:
        is_secret = self.kind in SECRET_KINDS
        match = _required_match(_SECRET_WORD if is_secret else _WORD, self.text, offset, end)
        word = _without_closing(match[0])
        if word.endswith("(") and not is_secret and len(word) > 1:
            word = word[:-1]
        if _OPTION.fullmatch(word) and word.startswith("--") and not looks_like_password(word) and is_keyword(word):
            is_secret = False
        if is_secret:
            self._add_secret(offset, offset + len(word))
            return offset + len(word)
        parts = [
            PrivateSpan(offset + begin, offset + last) for begin, last in private_parts(word, self.kind, self.known)
        ]
        self.spans += parts
        self._end_value()
        if _OPTION.fullmatch(word) and not parts:
            self._note_name(word)
        elif _DIRECTIVE.fullmatch(word.replace("/", ".").lstrip("-")) and setting_kind(word) in SECRET_KINDS:
            self.kind, self._is_single_value, self.awaits_value, self.named_secret = (
                SettingKind.MAYBE_SECRET,
                False,
                True,
                True,
            )
        return offset + len(word)

    def _add_secret(self, begin: int, end: int) -> None:
        """Record a secret value, without the blanks around it."""
        value = self.text[begin:end]
        begin += len(value) - len(value.lstrip())
        if (value := value.strip()) and not is_switch_or_reference(value):
            self.spans.append(PrivateSpan(begin, begin + len(value), self.kind is SettingKind.SECRET))
        self._end_value()

    def _end_value(self) -> None:
        self.awaits_value = False
        if self._is_single_value:
            self.kind = SettingKind.UNKNOWN


def _is_name(word: str) -> bool:
    is_generated = looks_like_password(word) or has_token(word) or (_NUMBERED.search(word) and word.isalnum())
    return is_keyword(word) or not is_generated


def _without_closing(word: str) -> str:
    """Strip trailing punctuation that ends a statement or list."""
    bare = word.rstrip(_CLOSING)
    if word.startswith("}", len(bare)) and "${" in bare:
        return bare + "}"
    return bare or word


def _required_match(pattern: re.Pattern[str], text: str, offset: int, end: int) -> re.Match[str]:
    match = pattern.match(text, offset, end)
    assert match is not None  # noqa: S101 - these patterns match anywhere
    return match

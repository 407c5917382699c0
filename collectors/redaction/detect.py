"""Finds secrets in a text, by their names (`password=...`) and by patterns (a private key).

A search for literals finds the places where one may begin, and only those are examined, so that logs are searched fast.
"""

import base64
import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cache
from itertools import groupby, islice
from typing import NamedTuple

from collectors.redaction import value_syntax
from collectors.redaction.patterns.keys_and_settings import SECRET_PATTERNS
from collectors.redaction.patterns.model import SecretPattern
from collectors.redaction.patterns.sudo_commands import SUDO_ARGUMENTS
from collectors.redaction.typed_lines import continued_commands
from ha_report.common.literal_search import Match, group_finder, literal_finder
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.masked_values import MASKED
from ha_report.files.secret_names import is_harmless_word, is_secret_name, is_secret_value, reads_like_path
from ha_report.files.sudo_arguments import length_of_names

MASK = b"******"
PRIVATE_KEY = "private key"
LITERALS_PER_SEARCH = 48  # literals per search; this size is fastest
PREFIX_BYTES = 4  # leading bytes of each literal that a search compares at once, or fewer if a literal is shorter
OPERATION_KEY_PREFIXES = (b"transition-", b"transition_", b"operation_", b" op_")  # keys on many lines of Pacemaker
NAME_BYTES = bytes(range(0x30, 0x3A)) + bytes(range(0x41, 0x5B)) + bytes(range(0x61, 0x7B)) + b"_.-"
LONGEST_NAME = 64
ARGUMENT_RANGE = 1024  # bytes after a program that are searched for its arguments
REST_OF_NAME = lazy_compile(rb"[\w.-]{0,64}")
# Parts of secret names; each is looked for in lower case, in capitals and with a capital in front.
NAME_PARTS = (
    "passw passp passc _pass _pw pwd secret token ommunit credential psk bindpw rootpw connectionstring authtok"
    " requirepass storepass keypass masterauth sst_auth cli_auth regcode _cookie key-data"
    " connection_string hexadecimal_kg hexadecimal-kg kennwort wachtwoord contrasena motdepasse pasw pssw passord passowrd"
    " senha contrasenya parola haslo heslo geslo lozinka losenord salasana adgangskode jelszo sifre"
).split()
_IN_SENTENCE = (" is ", " was ", " of ", " for ", " to ")
# Common words, which count only if one of these separators follows.
SEPARATORS_BY_WORD = {
    "pass": ("=", ":", '"', "'", "<", " =", "]"),
    "pw": ("=", ":", '"', *_IN_SENTENCE),
    "key": ("=", ":", '"', "'", "<", " =", " ("),
    "pin": ("=", '"', " =", " code ", *_IN_SENTENCE),
}
SECRET_OPTIONS = (b"-key ", b"-Key ", b"-pass ", b"-pin ", b"pin-value", b"pincode", b"pin_code")
LOGIN_OF_SSHD = lazy_compile(rb"password for (?:invalid user )?[\w.-]{1,64} from ")  # so frequent that a short cut pays
LINE_END = lazy_compile(rb"[\n|;]")
KEY_BREAKS = lazy_compile(rb"(?:\\[nr]|&#x?[0-9aAdD]{1,4};|\s)+")
BASE64 = lazy_compile(rb"(?:[A-Za-z0-9+/]{4}){2,}(?:[A-Za-z0-9+/]{2,3}={0,2})?")
PRINTABLE = lazy_compile(rb"[ -~]{6,}\s?")
MAX_BASE64_BYTES = 8192
USER_AND_PASSWORD = lazy_compile(rb"(?:static:)?[\w.@%-]{1,60}:(?=[^\d\n]*\d)([^\s:]{6,200})")  # user:password
# Such a word may be part of a sentence rather than a value.
PLAIN_WORD = lazy_compile(rb"[A-Za-z]+[.,:;]?|[A-Z]?[a-z]+(?:[-/'][a-z]+)+[.,:;]?")
NEXT_OPTION = lazy_compile(rb"(.{8,200}?)(?:,[a-z_]{2,20})+")  # password=x,ro
MIN_SECRET_FIELD = 8  # bytes; a shorter field is probably a word
MIN_KEY_LINE = 32  # bytes of a line of a private key
MIN_TOKEN_PART = 16  # bytes; a shorter part of a webhook or token is the number of a team
KEY_ADJECTIVE = lazy_compile(rb"(?i)\b(?:private|api|access|pre-?shared|shared|secret|auth|encryption)[ ]$")

# A literal to search for, the patterns that it triggers, and whether it is part of a secret's name.
_Row = tuple[bytes, tuple[SecretPattern, ...], bool]


class Secret(NamedTuple):
    """A secret in a text."""

    begin: int
    end: int
    name: str
    masks_everywhere: bool  # whether to mask the same value wherever it occurs
    context_begin: int  # where its name or its command begins
    mask: bytes = b""  # what replaces it, if not the usual mask

    def moved(self, offset: int) -> Secret:
        """Return the secret with its positions shifted by `offset`."""
        return self._replace(
            begin=self.begin + offset, end=self.end + offset, context_begin=self.context_begin + offset
        )


class SecretFinder:
    """Finds the secrets in a text; `patterns` are regexes for additional secret names, as in hb_report."""

    def __init__(self, patterns: Sequence[str] = ()) -> None:
        self.cluster_names: set[str] = set()  # of nodes and resources, in lower case; they stay in commands of sudo
        # Here .* matches only characters of names; else it would match the value, too.
        custom_names = "|".join(f"(?:{entry})".replace(".*", r"[\w.-]*") for entry in patterns)
        self._custom_names = re.compile(custom_names.encode()) if custom_names else None

    def find(self, text: bytes) -> list[Secret]:
        """Return the secrets of `text` in order."""
        continued = {(secret.begin, secret.end): secret for secret in self._in_continued_commands(text)}
        as_written = self._find_as_written(text)
        if not continued:
            return as_written
        for secret in as_written:
            continued.pop((secret.begin, secret.end), None)
        return sorted([*as_written, *continued.values()])

    def _in_continued_commands(self, text: bytes) -> Iterator[Secret]:
        """Yield the secrets that are found once continued lines are joined, with their positions in `text`."""
        for joined, spans in continued_commands(text):
            for secret in self._find_as_written(joined):
                begin, end = spans[secret.begin][0], spans[secret.end - 1][1]
                yield secret._replace(begin=begin, end=end, context_begin=spans[0][0])

    def _find_as_written(self, text: bytes) -> list[Secret]:
        all_secrets: list[Secret] = []
        for rows, matches in zip(_row_groups(), _search()(text), strict=True):
            tried_until: dict[SecretPattern, int] = {}
            examined_until = 0  # end of the last examined name, which may contain several literals
            for number, begin, end in matches:
                _, patterns, is_name_part = rows[number]
                if patterns:
                    all_secrets += _pattern_secrets(text, begin, patterns, tried_until)
                if is_name_part and begin >= examined_until and not is_harmless_key(text, begin):
                    name_begin, name_end = name_at(text, begin, end)
                    examined_until = name_end
                    if is_secret_name(text[name_begin:name_end]) and not LOGIN_OF_SSHD.match(text, name_begin):
                        secrets, examined_until = _named_secrets(text, name_begin, name_end)
                        all_secrets += secrets
        if self._custom_names:
            all_secrets += self._custom_name_secrets(text, self._custom_names)
        distinct = set(self._without_cluster_names(text, all_secrets))  # a name may have parts in two of the searches
        return sorted(secret for secret in distinct if not _is_masked(text[secret.begin : secret.end]))

    def is_secret_name(self, name: bytes) -> bool:
        """Return whether a whole name denotes a secret, by the built-in names or by the user's patterns."""
        return is_secret_name(name) or bool(self._custom_names and self._custom_names.fullmatch(name))

    def _without_cluster_names(self, text: bytes, secrets: Iterable[Secret]) -> Iterator[Secret]:
        """Yield the secrets, but leave the names of nodes and resources that begin a sudo command's arguments."""
        for secret in secrets:
            if secret.name != SUDO_ARGUMENTS:
                yield secret
                continue
            before = text[max(0, secret.begin - LONGEST_NAME) : secret.begin].decode("latin-1")
            arguments = text[secret.begin : secret.end].decode("latin-1")
            kept = length_of_names(before, arguments, self.cluster_names)
            if arguments[kept:].strip(".* "):
                yield secret._replace(begin=secret.begin + kept)

    def candidate_offsets(self, text: bytes) -> Iterator[int]:
        """Yield the offsets that `find` would examine, in any order; a text without any has no secret."""
        for matches in _search()(text):
            yield from (begin for _, begin, _ in matches if not is_harmless_key(text, begin))
        if self._custom_names:
            yield from (match.start() for match in self._custom_names.finditer(text))

    def _custom_name_secrets(self, text: bytes, custom_names: re.Pattern[bytes]) -> Iterator[Secret]:
        for match in custom_names.finditer(text):
            name_begin, name_end = name_at(text, match.start(), match.end())
            if match.end() > match.start() and match.end() == name_end:
                secrets, _ = _named_secrets(text, name_begin, name_end, is_custom_name=True)
                yield from secrets


def _is_masked(value: bytes) -> bool:
    """Return whether a value consists only of numbered masks; masking it again would lose the numbers."""
    return b"*~" in value and not any(map(str.isalnum, MASKED.sub("", value.decode("latin-1"))))


def is_harmless_key(text: bytes, begin: int) -> bool:
    """Return whether this is "key=" alone, or the key of an operation; this quick test comes first."""
    if not text.startswith(b"key=", begin):
        return False
    stands_alone = text[begin - 1 : begin] in b" (" and not text[begin - 2 : begin - 1].isalpha()
    return stands_alone or text.endswith(OPERATION_KEY_PREFIXES, 0, begin)


@cache
def _search() -> Callable[[bytes], Iterable[Iterable[Match]]]:
    return group_finder([[literal for literal, _, _ in rows] for rows in _row_groups()])


@cache
def _row_groups() -> list[list[_Row]]:
    """Return the rows in the groups whose literals are searched for together.

    Searches are fastest with similar prefixes; one short literal can make a search ten times slower.
    """
    groups = []
    for _, group in groupby(search_rows(), lambda row: _prefix_length(row[0])):
        while rows := list(islice(group, LITERALS_PER_SEARCH)):
            groups.append(rows)
    return groups


@cache
def search_rows() -> list[_Row]:
    """Return all literals that may announce a secret."""
    name_parts = _spelled_name_parts()
    patterns_by_trigger: dict[bytes, tuple[SecretPattern, ...]] = {}
    for pattern in SECRET_PATTERNS:
        for trigger in pattern.triggers:
            patterns_by_trigger[trigger] = (*patterns_by_trigger.get(trigger, ()), pattern)
    find_name_parts = literal_finder(sorted(name_parts))
    rows = []
    for literal in name_parts | patterns_by_trigger.keys():
        has_name_part = any(find_name_parts(literal))  # the trigger of a pattern may contain one, too
        rows.append((literal, patterns_by_trigger.get(literal, ()), has_name_part))
    return sorted(rows, key=lambda row: (_prefix_length(row[0]), row[0]))


def _spelled_name_parts() -> set[bytes]:
    """Return the parts of secret names in each spelling that is searched for."""
    parts = list(NAME_PARTS)
    for word, separators in SEPARATORS_BY_WORD.items():
        parts += [word + separator for separator in separators]
    spellings = {*SECRET_OPTIONS, *(f"PIN{words}".encode() for words in (" code ", *_IN_SENTENCE))}
    for part in parts:
        first_letter = next(index for index, character in enumerate(part) if character.isalpha())
        capitalised = part[:first_letter] + part[first_letter:].capitalize()
        for spelling in (part, part.upper(), capitalised):
            spellings.add(spelling.encode())
    return spellings


def _prefix_length(literal: bytes) -> int:
    return min(len(literal), PREFIX_BYTES)


def name_at(text: bytes, begin: int, end: int) -> tuple[int, int]:
    """Extend a matched part to the whole name around it; return that name's start and end."""
    before = text[max(0, begin - LONGEST_NAME) : begin]
    name_begin = begin - (len(before) - len(before.rstrip(NAME_BYTES)))
    if (blank := text.find(b" ", begin + 1, end)) >= 0:  # "pin of"
        end = blank
    while text[end - 1] not in NAME_BYTES:  # the part may end with a separator, as "key=" does
        end -= 1
    rest = REST_OF_NAME.match(text, end)
    name_end = rest.end() if rest else end
    follows_word = name_begin == begin and before.endswith(b" ") and before[-2:-1].isalpha()
    if follows_word and (adjective := KEY_ADJECTIVE.search(before)):  # a name of two words, such as "private key"
        name_begin = begin - len(adjective[0])
    return name_begin, name_end


def _named_secrets(text: bytes, begin: int, end: int, *, is_custom_name: bool = False) -> tuple[list[Secret], int]:
    """Return the secret values of the name at `begin`:`end`, and the end of the examined text."""
    name = text[begin:end].strip(b".-")
    secrets = []
    for value in value_syntax.values_for_name(text, begin, end):
        content = text[value.begin : value.end]
        if is_custom_name:
            is_secret = bool(content.strip(b"*"))  # any value that is neither empty nor masked
        elif text.endswith(b"/", 0, begin) and reads_like_path(content):  # cp /etc/passwd /root/copy
            is_secret = False
        else:
            is_secret = is_secret_value(name, content)
        if is_secret:
            # If it is a path after all, the lines that only name this path must stay readable.
            is_certain = (value.is_certain or not PLAIN_WORD.fullmatch(content)) and not reads_like_path(content)
            secrets.append(Secret(value.begin, value.end, name.decode("ascii", "replace"), is_certain, begin))
        end = max(end, value.end)
    return secrets, end


def _pattern_secrets(
    text: bytes, begin: int, patterns: tuple[SecretPattern, ...], tried_until: dict[SecretPattern, int]
) -> Iterator[Secret]:
    """Yield the secrets of the patterns triggered at `begin`; `tried_until` records how far each was already tried."""
    for row in patterns:
        if begin < tried_until.get(row, 0):
            continue
        if row.needs and not row.needed.search(text, begin, begin + ARGUMENT_RANGE):
            continue
        match = row.pattern.match(text, begin)
        if match is None:
            tried_until[row] = _next_try_after_failure(row, text, begin)
            continue
        tried_until[row] = match.end()
        for group in row.pattern.groupindex:
            for first, last in _spans_in_group(row, text, *match.span(group)):
                if last > first and text[first:last].strip(b"*"):
                    yield Secret(first, last, row.name, row.masks_everywhere, begin)


def _next_try_after_failure(row: SecretPattern, text: bytes, begin: int) -> int:
    """Return from where to try a pattern again.  If it failed at `begin`, it fails in the rest of that command, too."""
    limit = begin + ARGUMENT_RANGE // 2
    if command_end := LINE_END.search(text, begin, limit):
        return command_end.start()
    return limit if row.needs else begin + 1


def _spans_in_group(row: SecretPattern, text: bytes, begin: int, end: int) -> Iterable[tuple[int, int]]:
    """Return the spans to mask in a matched group: the secrets in its decoded text, some parts of it, or all of it."""
    if row.decode:
        plain, spans = row.decode(text, begin, end)
        return [(spans[secret.begin][0], spans[secret.end - 1][1]) for secret in SecretFinder().find(plain)]
    return row.narrow(text, begin, end) if row.narrow else [(begin, end)]


def embedded_secrets(name: str, value: bytes) -> Iterator[bytes]:
    """Yield the secrets embedded in a secret, such as the password in `Basic` credentials or the lines of a key."""
    if name == PRIVATE_KEY:
        yield re.sub(rb"\\n|\\r|&#x?[0-9aAdD]{1,4};|\s", b"", value)
        yield from (line for line in KEY_BREAKS.split(value) if len(line) >= MIN_KEY_LINE)
    elif name in ("password list", "the whole file", "fence device"):
        yield from _secret_fields(name, value)
    elif credentials := USER_AND_PASSWORD.fullmatch(value):
        yield credentials[1]
    elif b"\n " in value:
        yield value.replace(b"\n ", b"")  # a folded line of LDIF
    elif with_options := NEXT_OPTION.fullmatch(value):
        yield with_options[1]
    if name in ("webhook", "token"):
        yield from (part for part in re.split(rb"[/:@]", value) if len(part) >= MIN_TOKEN_PART and part != value)
    elif name.lower().endswith("auth"):
        yield value.partition(b":")[2]
    if len(value) <= MAX_BASE64_BYTES and BASE64.fullmatch(value):
        decoded = base64.b64decode(value + b"=" * (-len(value) % 4))
        if PRINTABLE.fullmatch(decoded):
            yield from {decoded, decoded.partition(b":")[2]}


def _secret_fields(name: str, value: bytes) -> list[bytes]:
    fields = re.split(rb"""["']?[\s:]+["']?""", value.strip(b"\"'"))
    if name == "fence device":
        del fields[0]  # its address
    return [field for field in fields if len(field) >= MIN_SECRET_FIELD and not is_harmless_word(field)]


def apply_masks(
    text: bytes, secrets: Sequence[Secret], counts: Counter[str], *, binary: bool = False, mask: bytes = MASK
) -> bytes:
    """Mask and count the secrets in `text`; overlapping ones count once.

    A binary file keeps its length.  A text keeps the numbers of its lines, by which messages refer to a configuration;
    only a private key becomes one line.
    """
    pieces, copied_to = [], 0
    # Of the secrets that begin at the same place, the longest comes first, and then one with a mask of its own.
    for secret in sorted(secrets, key=lambda secret: (secret.begin, -secret.end, not secret.mask, secret.name)):
        if secret.end <= copied_to:
            continue
        begin = max(copied_to, secret.begin)
        is_new = secret.begin >= copied_to  # otherwise it overlaps the previous secret, and shares its mask
        if is_new:
            counts[secret.name] += 1
        line_ends = b"" if secret.name == PRIVATE_KEY else b"\n" * text.count(b"\n", begin, secret.end)
        replacement = secret.mask if secret.mask and mask == MASK else mask
        pieces.append(text[copied_to:begin])
        if binary:
            pieces.append(b"*" * (secret.end - begin))
        elif is_new:
            pieces.append(replacement + line_ends)
        else:
            pieces.append(line_ends)
        copied_to = secret.end
    return b"".join((*pieces, text[copied_to:])) if pieces else text

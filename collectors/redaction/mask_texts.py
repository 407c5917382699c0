"""Masks secrets in many short texts, such as those of a report; a secret found in one is masked in all.

The texts are joined for the search for literals, so that only the few with a hit are looked at.
"""

from bisect import bisect_right
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from itertools import accumulate

from collectors.redaction.detect import MASK, Secret, apply_masks, embedded_secrets
from collectors.redaction.excerpts import Excerpts
from collectors.redaction.mask_file import Redactor
from collectors.redaction.repeated_values import MIN_SECRET_LENGTH, KnownSecrets, find_known
from collectors.redaction.settings.masking import merge_secrets
from collectors.redaction.settings.quoted_lines import QuotedLines
from ha_report.common.literal_search import literal_finder
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.secret_names import is_secret_name, is_secret_parameter

TEXT_SEPARATOR = b"\n\xff\n"  # cannot occur in UTF-8
MESSAGE_PREFIX = b"program: "  # put before messages, or "Invalid password given" would parse as a setting
COMMAND_MASK = b"SECRET"  # the mask in commands, where a shell would expand asterisks
PLACEHOLDER = lazy_compile(rb"[A-Z_]+")  # of a command, which the reader replaces
MIN_TRUNCATED_BYTES = 100  # bytes of a text that may have been cut off
ELLIPSIS = lazy_compile(rb"(?: ?\xe2\x80\xa6|\.\.\.)$")


def is_secret(name: bytes, value: bytes) -> bool:
    """Return whether the value of a parameter or attribute is a secret as a whole."""
    return is_secret_name(name) and is_secret_parameter(name, value)


def learn_setting(redactor: Redactor, name: bytes, value: bytes) -> None:
    """Remember the value of a parameter or attribute, if its name is that of a secret or of arguments."""
    redactor.settings.learn_parameter(name, value)
    if is_secret(name, value):
        label = name.decode("ascii", "replace")
        redactor.known.learn_labelled(value, label)
        for secret in embedded_secrets(label, value):
            redactor.known.learn(secret, label)


def mask_detected(
    redactor: Redactor, texts: Sequence[bytes], *, whole_lines: bool, are_commands: bool = False
) -> list[bytes]:
    """Return the texts without the secrets found by name or pattern, and remember these."""
    result, prefix = list(texts), b"" if whole_lines else MESSAGE_PREFIX
    for number in _text_indexes(texts, redactor.finder.candidate_offsets(TEXT_SEPARATOR.join(texts))):
        text = prefix + texts[number]
        secrets = [
            secret
            for secret in redactor.finder.find(text)
            if not (are_commands and PLACEHOLDER.fullmatch(text, secret.begin, secret.end))
        ]
        redactor.remember(text, secrets)
        if whole_lines:
            redactor.excerpts.learn(text, secrets)
        result[number] = _mask_text(text, secrets, is_command=are_commands)[len(prefix) :]
    return result


def mask_lines(redactor: Redactor, lines: Sequence[bytes]) -> list[bytes]:
    """Mask consecutive lines as `redact` masks a file, except that a secret of several lines gets a mask in each."""
    lines = mask_quoted_lines(redactor.settings.lines, lines)
    lines = mask_across_lines(lines, redactor.find_and_remember(b"\n".join(lines)))
    return mask_known_values(redactor.known, lines)


def mask_across_lines(lines: Sequence[bytes], secrets: Sequence[Secret]) -> list[bytes]:
    """Mask `secrets`, whose offsets refer to the lines joined by newlines."""
    if not secrets:
        return list(lines)
    begins = [0, *accumulate(len(line) + 1 for line in lines)]
    by_line = defaultdict(list)
    for secret in secrets:
        for number in range(bisect_right(begins, secret.begin) - 1, bisect_right(begins, secret.end - 1)):
            begin, end = max(secret.begin - begins[number], 0), min(secret.end - begins[number], len(lines[number]))
            if begin < end:
                by_line[number].append(secret._replace(begin=begin, end=end))
    result = list(lines)
    for number, parts in by_line.items():
        result[number] = _mask_text(lines[number], parts, is_command=False)
    return result


def mask_known_values(known: KnownSecrets, texts: Sequence[bytes], *, are_commands: bool = False) -> list[bytes]:
    """Mask the known secret values, including one that is cut off at the end of a text."""
    result, lookup = list(texts), known.lookup()
    if lookup.is_empty:
        return result
    joined = TEXT_SEPARATOR.join(texts)
    for number in _text_indexes(texts, (secret.begin for secret in find_known(joined, lookup))):
        result[number] = _mask_text(texts[number], find_known(texts[number], lookup), is_command=are_commands)
    for number, text in _mask_truncated(known, result):
        result[number] = text
    return result


def mask_quoted_lines(lines: QuotedLines, texts: Sequence[bytes], *, are_commands: bool = False) -> list[bytes]:
    """Mask the private parts of any configuration lines that the texts quote."""
    result = list(texts)
    if not lines:
        return result
    quoting = set(_text_indexes(texts, (secret.begin for secret in lines.within(TEXT_SEPARATOR.join(texts)))))
    for number, text in enumerate(texts):
        if secrets := lines.secrets_of_line(text) or (number in quoting and list(lines.within(text))):
            result[number] = _mask_text(text, secrets, is_command=are_commands)
    return result


def mask_excerpts(excerpts: Excerpts, texts: Sequence[bytes]) -> list[bytes]:
    """Mask the words that are masked in the lines from which the texts were cut."""
    result = list(texts)
    for number in _text_indexes(texts, excerpts.candidate_offsets(TEXT_SEPARATOR.join(texts))):
        text = texts[number]
        result[number] = _mask_text(text, merge_secrets(text, excerpts.within(text)), is_command=False)
    return result


def _mask_truncated(known: KnownSecrets, texts: Sequence[bytes]) -> Iterator[tuple[int, bytes]]:
    """Yield the index and masked form of each long text that ends in the middle of a known secret."""
    values: dict[bytes, list[bytes]] = {}
    for value in known.values:
        if known.needs_word_boundaries(value) is not None:
            values.setdefault(value[:MIN_SECRET_LENGTH], []).append(value)
    heads = list(values)
    find = literal_finder(heads)
    for number in _text_indexes(texts, (begin for _, begin, _ in find(TEXT_SEPARATOR.join(texts)))):
        text = ELLIPSIS.sub(b"", texts[number])
        if len(text) < MIN_TRUNCATED_BYTES:
            continue
        for head, begin, _ in find(text):
            longer_values = (value for value in values[heads[head]] if len(text) - begin < len(value))
            if (
                any(value.startswith(text[begin:]) for value in longer_values)
                and known.needs_word_boundaries(text[begin:]) is not None
            ):
                yield number, text[:begin] + MASK + texts[number][len(text) :]
                break


def _text_indexes(texts: Sequence[bytes], offsets: Iterable[int]) -> list[int]:
    """Map byte offsets in the joined texts to the indexes of the texts."""
    if not (offsets := list(offsets)):
        return []
    ends = list(accumulate(len(text) + len(TEXT_SEPARATOR) for text in texts))
    return sorted({bisect_right(ends, offset) for offset in offsets})


def _mask_text(text: bytes, secrets: Sequence[Secret], *, is_command: bool) -> bytes:
    return apply_masks(text, secrets, Counter(), mask=COMMAND_MASK if is_command else MASK)

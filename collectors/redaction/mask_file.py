"""Masks the secrets of a file of any size, block by block: memory does not grow with it.

First pass, while the file is received: secrets found by name or pattern are masked and remembered.  Second pass, when
all files are there: every remembered value is masked in all files.  A service's configuration is masked only in the second
pass: the names that the bundle knows stay in it, and these must be the same for all nodes.
"""

from collections import Counter, deque
from collections.abc import Callable, Iterator, Sequence
from functools import cached_property
from itertools import chain
from pathlib import PurePath
lazy from hashlib import sha256

from collectors.redaction.block_reader import reader
from collectors.redaction.comments import without_file_comments, without_network_comments
from collectors.redaction.detect import MASK, Secret, SecretFinder, apply_masks, embedded_secrets
from collectors.redaction.excerpts import Excerpts
from collectors.redaction.patterns.command_lines import PROCESS_ARGUMENTS, UNIT_COMMAND
from collectors.redaction.patterns.keys_and_settings import SECRET_FILES
from collectors.redaction.patterns.logged_calls import CALL_ARGUMENTS, LOGGED_LOGIN
from collectors.redaction.patterns.refused_logins import REFUSED_LOGIN
from collectors.redaction.patterns.rejected_lines import REJECTED_SETTING
from collectors.redaction.patterns.resource_arguments import PARAMETER_ARGUMENTS
from collectors.redaction.patterns.typed_commands import TYPED_ARGUMENTS
from collectors.redaction.repeated_values import KnownSecrets, find_known
from collectors.redaction.settings.masking import SERVICE_SETTING, SettingsMask, passwords_in
from collectors.redaction.settings.quoted_lines import MAX_LINES
from collectors.redaction.settings.sections import has_configuration
from collectors.redaction.structure.documents import MAX_DOCUMENT_BYTES, mask_document, may_be_document
from collectors.redaction.structure.xml_secrets import xml_secrets
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.files.bundle_format import first_names
from ha_report.files.masked_values import TOO_MANY_SECRETS
lazy from collectors.redaction.exposing_digests import ExposingDigests

BLOCK = 1 << 21
OVERLAP_BYTES = 1 << 16  # bytes searched again with the next block, as a secret may continue there
MAX_SECRET_BYTES = 8 << 20  # bytes of a secret, at most
HEAD_BYTES = 4096  # bytes that show whether a file is text
CIB = lazy_compile(rb"<cib\b")
WHOLE_FILE = "the whole file"
COMMENT = "comment"
# These are masked by their position, and are mostly ordinary words.
POSITIONAL_KINDS = (
    UNIT_COMMAND,
    PROCESS_ARGUMENTS,
    PARAMETER_ARGUMENTS,
    CALL_ARGUMENTS,
    LOGGED_LOGIN,
    REJECTED_SETTING,
    TYPED_ARGUMENTS,
)
MARKED_FROM_AFAR = (CALL_ARGUMENTS, LOGGED_LOGIN, REJECTED_SETTING)  # a truncated line may lack their marker
MAX_EXCERPTS = 10_000  # entries learnt from whole files
MAX_KEPT_SECRETS = 200_000  # whose places in CIBs are kept

Spans = Callable[[bytes], list[Secret]]
Read = Callable[[int], bytes]


class Redactor:
    """Masks secrets in the files of all nodes; `patterns` are regexes for additional secret names, as in hb_report."""

    def __init__(self, patterns: Sequence[str] = (), *, uses_run_id: bool = True, drops_comments: bool = False) -> None:
        self._drops_comments = drops_comments  # of hosts and firewalls, even without pseudonyms
        self.known = KnownSecrets()
        self.excerpts = Excerpts()
        self.finder = SecretFinder(patterns)
        self.settings = SettingsMask(self.finder, uses_run_id=uses_run_id)
        self._damaged_files: set[str] = set()
        self._secrets_of_cibs: dict[tuple[bytes, int], list[Secret]] = {}
        self._kept_secrets = 0

    @cached_property
    def digests(self) -> ExposingDigests:
        """The digests in the files that cover a masked value; code that writes a bundle lets it learn them."""
        return ExposingDigests(self.finder, self.known)

    @property
    def warnings(self) -> tuple[str, ...]:
        """Sentences for the user, if a limit has ended the learning or a file has lost its structure."""
        is_full = (
            self.known.has_been_full or len(self.excerpts) >= MAX_EXCERPTS or len(self.settings.lines) >= MAX_LINES
        )
        warnings = [TOO_MANY_SECRETS] if is_full else []
        if self._damaged_files:
            warnings.append(
                Phrase(
                    "Masking has damaged the structure of {files}. Keep the originals, and please report this as a bug.",
                    files=first_names(sorted(self._damaged_files)),
                )
            )
        return tuple(warnings)

    def first_pass(self, name: str, read: Read, counts: Counter[str]) -> Iterator[bytes]:
        """Remember the secrets that names and patterns reveal in a file, and yield its contents with them masked.

        A service's configuration is yielded unmasked, since `second_pass` masks it.
        """
        if SECRET_FILES.fullmatch(PurePath(name).name):
            yield from self._mask_whole_file(read, counts)
            return
        head, read = _peek_head(read)
        self.settings.learn_names(name, head)
        if has_configuration(name, head[:HEAD_BYTES]):
            yield from self._learn_configuration(head, read)
        else:
            yield from self._mask_blocks(name, read, self.find_and_remember, counts)

    def _learn_configuration(self, head: bytes, read: Read) -> Iterator[bytes]:
        """Pass a configuration file through unchanged, remembering its secrets."""
        sections = self.settings.sections(head)
        for block in _whole_lines(read):
            masks, secrets = self.settings.find(sections, block)
            self.settings.learn_lines(block, masks)
            self.remember(block, secrets)
            self.find_and_remember(block)
            yield block

    def learn(self, name: str, text: bytes) -> None:
        """Remember the secrets of a file, to mask them where it is quoted."""
        self.learn_file(name, reader(iter([text])))

    def learn_file(self, name: str, read: Read) -> None:
        """Like `learn`, for a file of any size."""
        deque(self.first_pass(name, read, Counter()), maxlen=0)

    def find_and_remember(self, text: bytes) -> list[Secret]:
        """Find and remember the secrets in a text, by name, pattern or position."""
        secrets = self._find_in_cib(text) if CIB.search(text, 0, HEAD_BYTES) else self._find(text)
        self.remember(text, secrets)
        return self.settings.number_command_masks(text, secrets)

    def _find_in_cib(self, text: bytes) -> list[Secret]:
        """Search the configuration in `text` apart from the rest, as most scheduler inputs have that of the one before."""
        if span := _separable_configuration(text):
            begin, end = span
            inside, outside = self._find_once(text[begin:end]), self._find_once(text[:begin] + text[end:])
            may_enter = any(secret.context_begin < begin for secret in outside)
            may_leave = any(secret.end == end - begin for secret in inside)
            if not may_enter and not may_leave:
                return [secret.moved(begin) for secret in inside] + [secret.moved(end - begin) for secret in outside]
        return self._find_once(text)

    def _find_once(self, text: bytes) -> list[Secret]:
        """Search `text` once: each node has a copy of a CIB, and a file is searched again when its masked copy is written."""
        key = sha256(text).digest(), len(self.finder.cluster_names)
        if (secrets := self._secrets_of_cibs.get(key)) is None:
            self.known.learn_common(text)
            secrets = self._find(text)
            if self._kept_secrets < MAX_KEPT_SECRETS:
                self._secrets_of_cibs[key] = secrets
                self._kept_secrets += 1 + len(secrets)
        return list(secrets)

    def _find(self, text: bytes) -> list[Secret]:
        secrets = self.finder.find(text)
        if parsed := xml_secrets(text, self.finder.is_secret_name):
            parsed_spans = {(secret.begin, secret.end) for secret in parsed}
            others = [secret for secret in secrets if (secret.begin, secret.end) not in parsed_spans]
            secrets = sorted([*parsed, *others])
        return secrets

    def remember(self, text: bytes, secrets: Sequence[Secret]) -> None:
        """Remember the secrets that were found in `text`, to mask them elsewhere."""
        for secret in secrets:
            if secret.name == REFUSED_LOGIN:  # anybody can type the name of a node or resource there
                continue
            value = text[secret.begin : secret.end]
            is_argument = secret.name in POSITIONAL_KINDS
            if not is_argument and self.finder.is_secret_name(secret.name.encode()):
                self.known.learn_labelled(value, secret.name, is_certain=secret.masks_everywhere)
            elif not is_argument and secret.masks_everywhere:
                self.known.learn(value, secret.name)
            if secret.name in MARKED_FROM_AFAR and len(self.excerpts) < MAX_EXCERPTS:
                self.excerpts.learn(text, [secret])
            if is_argument or secret.name == SERVICE_SETTING:  # masked by default
                parts = passwords_in(value, secret.name)
            else:
                parts = embedded_secrets(secret.name, value)
            for part in parts:
                self.known.learn(part, secret.name)

    def _mask_whole_file(self, read: Read, counts: Counter[str]) -> Iterator[bytes]:
        """Mask a file that is a secret as a whole, and remember its contents."""
        data = read(BLOCK)
        self.find_and_remember(data)
        if b"\0" in data or not data.isascii():
            self.known.learn(data, WHOLE_FILE)
        if data.isascii():
            words = [word.strip(b"\"'") for word in data.split()]
            for part in (*words, *embedded_secrets(WHOLE_FILE, data)):
                self.known.learn(part, WHOLE_FILE)
        while read(BLOCK):  # discard the rest
            pass
        if data:
            counts[WHOLE_FILE] += 1
            yield MASK + b"\n"

    def second_pass(self, name: str, read: Read, counts: Counter[str], *, by_line: bool = False) -> Iterator[bytes]:
        """Yield the output of `first_pass` with configurations and all remembered values masked.

        With `by_line`, the blocks end at line boundaries.
        """
        head, read = _peek_head(read)
        if has_configuration(name, head[:HEAD_BYTES]):
            read = reader(self._mask_settings(name, head, read, counts))
            read = reader(self._mask_blocks(name, read, self.find_and_remember, counts))
        lookup, lines = self.known.lookup(), self.settings.lines
        if lookup.is_empty and not lines and not by_line:
            yield from iter(lambda: read(BLOCK), b"")
            return
        yield from self._mask_blocks(name, read, lambda text: [*find_known(text, lookup), *lines.within(text)], counts)

    def last_pass(
        self, name: str, read: Read, counts: Counter[str], pseudonymise: Callable[[bytes], bytes] | None
    ) -> Iterator[bytes]:
        """Yield a file as it is written into a bundle: after `second_pass`, and without digests of masked values."""
        if pseudonymise:  # it replaces all digests itself, and drops the comments that `without_file_comments` leaves
            blocks = self.second_pass(name, read, counts, by_line=True)
            return (pseudonymise(without_file_comments(name, block, is_anonymous=True)) for block in blocks)
        has_digests = self.digests.are_present()
        blocks = self.second_pass(name, read, counts, by_line=has_digests or self._drops_comments)
        if self._drops_comments:
            blocks = (_uncommented(name, block, counts) for block in blocks)
        return map(self.digests.replace, blocks) if has_digests else blocks

    def _mask_settings(self, name: str, head: bytes, read: Read, counts: Counter[str]) -> Iterator[bytes]:
        """Yield a file with all configuration values masked, except those known to be harmless."""
        sections = self.settings.sections(head)
        for block in _whole_lines(read):
            masks, _ = self.settings.find(sections, block)
            yield self._masked(name, block, masks, counts)

    def _mask_blocks(self, name: str, read: Read, find: Spans, counts: Counter[str]) -> Iterator[bytes]:
        """Yield the contents that `read` returns, with the secrets that `find` finds masked.

        The end of each block is held back and searched again with the next one, as a secret may continue there.
        """
        held_back, is_binary = b"", False
        next_block = _first_block(read)
        while True:
            text = held_back + next_block
            if next_block:
                next_block = read(BLOCK)  # read ahead, or the end of each file would be searched twice
            is_binary = is_binary or b"\0" in text[:HEAD_BYTES]
            secrets = find(text)
            cut = _safe_split_offset(text, secrets) if next_block else len(text)
            block, secrets = text[:cut], [secret for secret in secrets if secret.end <= cut]
            if is_binary:
                yield apply_masks(block, secrets, counts, binary=True)
            else:
                yield self._masked(name, block, secrets, counts)
            if not next_block:
                return
            held_back = text[cut:]

    def _masked(self, name: str, text: bytes, secrets: Sequence[Secret], counts: Counter[str]) -> bytes:
        masked = mask_document(name, text, secrets, counts)
        if masked.is_damaged:
            self._damaged_files.add(name)
        return masked.text

    def mask_text(self, text: str) -> str:
        """Return a text, such as the standard error of a command, without its secrets."""
        data = text.encode("utf-8", "surrogateescape")
        counts: Counter[str] = Counter()
        data = apply_masks(data, self.find_and_remember(data), counts)
        return apply_masks(data, find_known(data, self.known.lookup()), counts).decode("utf-8", "replace")


def _separable_configuration(text: bytes) -> tuple[int, int] | None:
    """Return the span of the configuration in the CIB `text`; None if a comment or a reference may tie it to the rest."""
    start_tag, end_tag = b"<configuration>", b"</configuration>"
    if not text.startswith(b"<cib ") or any(sign in text for sign in (b"<!", b"<?", b"id-ref")):
        return None
    begin, end = text.find(start_tag), text.find(end_tag)
    return (begin, end + len(end_tag)) if 0 < begin < end and text.count(b"<configuration") == 1 else None


def _uncommented(name: str, text: bytes, counts: Counter[str]) -> bytes:
    """Drop and count the comments of hosts and firewalls."""
    rest = without_network_comments(without_file_comments(name, text, is_anonymous=False))
    if rest != text:
        counts[COMMENT] += sum(old != new for old, new in zip(text.split(b"\n"), rest.split(b"\n"), strict=True))
    return rest


def _peek_head(read: Read) -> tuple[bytes, Read]:
    """Return at least the first HEAD_BYTES of a file, and a function that reads it again from the start."""
    head = read(BLOCK)
    while 0 < len(head) < HEAD_BYTES and (more := read(BLOCK)):
        head += more
    return head, reader(chain([head], iter(lambda: read(BLOCK), b"")))


def _whole_lines(read: Read) -> Iterator[bytes]:
    """Yield the contents in blocks of whole lines; a heading of supportconfig stays with the line below it."""
    pending = b""
    while more := read(BLOCK):
        text = pending + more
        cut = text.rfind(b"\n") + 1 if len(text) >= BLOCK else 0
        last_line_start = text.rfind(b"\n", 0, max(cut - 1, 0)) + 1
        if text.startswith(b"#==[ ", last_line_start):
            cut = min(cut, last_line_start)
        if not cut and len(text) >= MAX_SECRET_BYTES:  # too long to wait for the end of the line
            cut = len(text)
        if cut:
            yield text[:cut]
        pending = text[cut:]
    if pending:
        yield pending


def _first_block(read: Read) -> bytes:
    """Return the first block of a file; all of a document, unless that is very large."""
    blocks = [read(BLOCK)]
    size, is_document = len(blocks[0]), may_be_document(blocks[0])
    while is_document and size < MAX_DOCUMENT_BYTES and (block := read(BLOCK)):
        blocks.append(block)
        size += len(block)
    return b"".join(blocks)


def _safe_split_offset(text: bytes, secrets: list[Secret]) -> int:
    """Return the offset up to which `text` can be emitted without splitting a secret or its name."""
    cut = _line_start(text, len(text) - OVERLAP_BYTES)
    for secret in sorted(secrets, reverse=True):
        if secret.begin < cut < secret.end or secret.context_begin < cut <= secret.begin:
            cut = _line_start(text, min(secret.context_begin, secret.begin))
    if cut <= 0:
        return 0 if len(text) < MAX_SECRET_BYTES else len(text)
    return cut


def _line_start(text: bytes, offset: int) -> int:
    """Return the start of the line that contains `offset`, or `offset` itself if the line is too long."""
    offset = max(0, offset)
    begin = text.rfind(b"\n", max(0, offset - OVERLAP_BYTES), offset) + 1
    if begin:
        return begin
    is_line_too_long = offset > OVERLAP_BYTES
    return offset if is_line_too_long else 0

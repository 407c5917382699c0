"""Goes over finished files: masks the secrets that they still have, checks again, and notes what stays."""

import os
import tempfile
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Container, Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path

from collectors.redaction.check import parameters
from collectors.redaction.check.searches import NameSearch, SecretSearch, Span, word_around
from collectors.redaction.compressed_files import write
from ha_report.errors import UserError
from ha_report.files.bundle_format import first_names
from ha_report.files.compression import DECOMPRESSION_ERRORS, MAGIC_BYTES, compression_of, open_decompressed

FOUND_BY_CHECK = "found by the final check"  # among the names of masked secrets
_BLOCK, _MAX_DOCUMENT_BYTES, _HEAD_BYTES = 1 << 21, 64 << 20, 4096
_MAX_WORDS, _MAX_LISTED_WORDS = 1000, 12


@dataclass
class FinalCheck:
    """The check of one result.  Files are given with the names that messages use."""

    masked: Counter[str] = field(default_factory=Counter)  # how many secrets it has masked in each file
    staying_secrets: list[str] = field(default_factory=list)  # as FILE:LINE
    left_out: list[str] = field(default_factory=list)  # the lines and files that were dropped for their secrets
    staying_names: dict[str, str] = field(default_factory=dict)  # each word with a real name, and its first place
    secret_file_names: list[str] = field(default_factory=list)
    unchecked: dict[str, str] = field(default_factory=dict)  # the files that were dropped for an error, with that error
    found_values: set[bytes] = field(default_factory=set)  # of the parameters that it has masked
    _distinct_markup: dict[frozenset[bytes], frozenset[bytes]] = field(
        default_factory=dict
    )  # most documents have the same
    _markup: dict[str, frozenset[bytes]] = field(default_factory=dict)

    def check_configurations(self, files: Mapping[str, Path]) -> None:
        """Mask the secret parameters that have a value, and note these values."""
        for name, path in files.items():
            found, markup = parameters.parse(_document(path))
            self._markup[name] = self._distinct_markup.setdefault(frozenset(markup), frozenset(markup))
            if found:
                self.found_values |= {parameter.value for parameter in found}
                self._mask(name, path, _open_values)
                staying = parameters.parse(_document(path)).open_parameters
                lines = {*(each.line for each in staying), *_lines_with(path, {each.value for each in staying})}
                self.staying_secrets += [f"{name}:{line}" for line in sorted(lines)]

    def check_texts(self, files: Mapping[str, Path], secrets: SecretSearch, names: NameSearch | None = None) -> None:
        """Mask the `secrets`, and note the `names`."""
        for name, path in files.items():
            self._check_text(name, path, secrets, names)

    def _check_text(self, name: str, path: Path, secrets: SecretSearch, names: NameSearch | None) -> None:
        markup = self._markup.get(name, frozenset())

        def find(text: bytes) -> Iterator[Span]:
            return secrets.spans_in(text, markup)

        if any(secrets.spans_in(path.name.encode("utf-8", "replace"))):
            self.secret_file_names.append(name)
        if count_in(path, find):
            self._mask(name, path, find)
            self.staying_secrets += [f"{name}:{line}" for line, _ in _finds_in(path, find)]
        if names:
            self.note_names(name, path, names, markup)

    def check_names(self, files: Mapping[str, Path], names: NameSearch) -> None:
        """Note the `names` in `files`, which may have been renamed since their secrets were checked."""
        markup = frozenset[bytes]().union(*set(self._markup.values()))
        for name, path in files.items():
            self.note_names(name, path, names, markup)

    def note_names(self, name: str, path: Path, names: NameSearch, markup: Container[bytes]) -> None:
        """Note the words of a file that have one of the `names`, except those of its `markup`."""
        if any(names.spans_in(path.name.encode("utf-8", "replace"))):
            self.staying_names[path.name] = "the name of a file"
        self.note_words(name, _finds_in(path, names.spans_in), markup)

    def note_words(self, name: str, finds: Iterable[tuple[int, bytes]], markup: Container[bytes]) -> None:
        """Note words with a real name, which are given with their lines."""
        for line, word in finds:
            if len(self.staying_names) >= _MAX_WORDS:
                return
            if word not in markup:
                self.staying_names.setdefault(word.decode("utf-8", "replace"), f"{name}:{line}")

    def _mask(self, name: str, path: Path, find: Callable[[bytes], Iterable[Span]]) -> None:
        def masked(block: bytes) -> bytes:
            spans = list(find(block))
            self.masked[name] += len(spans)
            return with_masks(block, spans)

        _rewrite(path, map(masked, blocks_of(path)))

    @contextmanager
    def emptying_on_error(self, name: str, path: Path) -> Iterator[None]:
        """Empty the file that is checked in this context if it cannot be read or masked, as when the disk is full."""
        try:
            yield
        except DECOMPRESSION_ERRORS as error:
            os.truncate(path, 0)
            self.unchecked[name] = str(error)

    def leave_out_secrets(self, files: Mapping[str, Path], secrets: SecretSearch) -> None:
        """Empty the lines of `files` in which a secret stays; where that does not remove it, empty the file."""
        lines_by_file = defaultdict[str, set[int]](set)
        for place in self.staying_secrets:
            name, _, line = place.rpartition(":")
            lines_by_file[name].add(int(line))
        for name, lines in lines_by_file.items():
            path = files[name]
            with self.emptying_on_error(name, path):
                _rewrite(path, _without_lines(blocks_of(path), lines))
                if self._is_clean(name, path, secrets):
                    self.left_out += [f"{name}:{line}" for line in sorted(lines)]
                else:
                    os.truncate(path, 0)
                    self.left_out.append(name)
        self.staying_secrets.clear()

    def _is_clean(self, name: str, path: Path, secrets: SecretSearch) -> bool:
        markup = self._markup.get(name, frozenset())
        has_parameter = parameters.parse(_document(path)).open_parameters
        return not has_parameter and not count_in(path, lambda text: secrets.spans_in(text, markup))

    def refuse_secrets(self) -> None:
        """Raise UserError if a secret could not be masked."""
        if self.staying_secrets:
            raise UserError(
                f"A secret could not be masked in {first_names(self.staying_secrets)}, so nothing was written.\n"
                "Remove it from a copy of the files, and please report this as a bug."
            )

    def warnings(self) -> Iterator[str]:
        """Yield what the user must know about a result that is written all the same."""
        if self.left_out:
            yield f"left out {first_names(self.left_out)}: a secret there could not be masked"
        for error in dict.fromkeys(self.unchecked.values()):
            names = [name for name, why in self.unchecked.items() if why == error]
            yield f"left out {first_names(names)}: the check for secrets failed ({error})"
        if self.secret_file_names:
            yield f"a value that is masked elsewhere stays in the name of {first_names(self.secret_file_names)}"
        if self.staying_names:
            words = [
                f"{word} ({place})" for word, place in sorted(self.staying_names.items(), key=lambda item: len(item[0]))
            ]
            yield f"a name that is replaced elsewhere stays in {first_names(words, _MAX_LISTED_WORDS)}"


def _rewrite(path: Path, blocks: Iterator[bytes]) -> None:
    """Replace the contents of a file with `blocks`, which may be read from it; it keeps its time and its compression."""
    with path.open("rb") as file:
        compression = compression_of(file.read(MAGIC_BYTES))
    with tempfile.TemporaryDirectory(dir=path.parent) as folder:
        write(Path(folder, path.name), blocks, path.stat().st_mtime, compression)
        Path(folder, path.name).replace(path)


def _without_lines(blocks: Iterable[bytes], numbers: Container[int]) -> Iterator[bytes]:
    """Yield `blocks` with the lines of these `numbers` empty, so that the others keep theirs."""
    first = 1
    for block in blocks:
        lines = enumerate(block.split(b"\n"), first)
        yield b"\n".join(b"" if number in numbers else line for number, line in lines)
        first += block.count(b"\n")


def regular_files(folder: Path) -> dict[str, Path]:
    """Return the files below a folder by their names, without links."""
    paths = (path for path in sorted(folder.rglob("*")) if path.is_file() and not path.is_symlink())
    return {str(path.relative_to(folder)): path for path in paths}


def count_in(path: Path, find: Callable[[bytes], Iterable[Span]]) -> int:
    """Return how many finds a file has."""
    return sum(1 for block in blocks_of(path) for _ in find(block))


def _finds_in(path: Path, find: Callable[[bytes], Iterable[Span]]) -> Iterator[tuple[int, bytes]]:
    """Return the line and the word of each find in a file."""
    return finds_in_blocks(blocks_of(path), find)


def finds_in_blocks(
    blocks: Iterable[bytes], find: Callable[[bytes], Iterable[Span]], line: int = 1
) -> Iterator[tuple[int, bytes]]:
    """Yield the line and the word of each find in a text that starts at `line`."""
    for block in blocks:
        counted_to = 0
        for begin, end in find(block):
            line += block.count(b"\n", counted_to, begin)
            counted_to = begin
            yield line, word_around(block, begin, end)
        line += block.count(b"\n", counted_to)


def with_masks(text: bytes, spans: Iterable[Span]) -> bytes:
    """Mask spans that are in order.  A text keeps its lines, and a binary file its length."""
    pieces, copied_to, is_binary = [], 0, b"\0" in text
    for begin, end in spans:
        mask = b"*" * (end - begin) if is_binary else b"******" + b"\n" * text.count(b"\n", begin, end)
        pieces += [text[copied_to:begin], mask]
        copied_to = end
    return b"".join((*pieces, text[copied_to:]))


def _lines_with(path: Path, values: Collection[bytes]) -> Iterator[int]:
    """Yield the lines of a document that have one of `values`, or a default from which a tag can take its value."""
    for number, line in enumerate(_document(path).split(b"\n") if values else (), 1):
        if any(value in line for value in (*values, b"<!ATTLIST")):
            yield number


def _open_values(text: bytes) -> list[Span]:
    return [parameter.span for parameter in parameters.parse(text).open_parameters if parameter.span]


def _is_xml(head: bytes) -> bool:
    return head.lstrip(b"\xef\xbb\xbf\xff\xfe\0 \t\r\n").startswith(b"<")


def _document(path: Path) -> bytes:
    with open_decompressed(path, whole=False) as file:
        head = file.read(_HEAD_BYTES)
        return head + file.read(_MAX_DOCUMENT_BYTES) if _is_xml(head) else b""


def blocks_of(path: Path) -> Iterator[bytes]:
    """Yield a file in blocks of whole lines, and XML in one piece."""
    with open_decompressed(path) as file:
        block = file.read(_BLOCK)
        if len(block) == _BLOCK and _is_xml(block):
            block += file.read(_MAX_DOCUMENT_BYTES)
        while block:
            yield block + file.readline(_BLOCK)
            block = file.read(_BLOCK)

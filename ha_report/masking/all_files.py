"""Learns the secrets of all input files, since a line that no output shows may be the only one that labels a secret."""

import filecmp
from collections.abc import Iterable, Iterator
from contextlib import suppress
from itertools import chain
from pathlib import Path, PurePath

from collectors.redaction.mask_file import BLOCK, Redactor
from collectors.redaction.repeated_elements import RepeatedElements, is_scheduler_input
from collectors.redaction.settings.sections import has_configuration
from ha_report.cluster.cluster_data import SecretSource
from ha_report.files.compression import DECOMPRESSION_ERRORS, open_decompressed
from ha_report.masking.log_sieve import sift_file
from parsers.logs.parallel import MIN_SIFTED_SIZE
from parsers.text.file_head import read_beginning


def learn_files(redactor: Redactor, sources: Iterable[SecretSource], *, may_sift: bool = True) -> None:
    """Remember the secrets of the files, which must be open; a damaged file counts up to the damage.

    The sieve for large logs knows only the built-in names of secrets, so others need `may_sift=False`.
    """
    passages_of_logs = []
    repeated = RepeatedElements()
    for source in _without_copies(sources):
        passages = list(source.passages or ())
        passages_of_logs.append(passages)
        needs_all_lines = source.has_sections or not may_sift
        if source.passages is None or needs_all_lines:
            with suppress(*DECOMPRESSION_ERRORS):
                _learn_file(redactor, source, passages, repeated, needs_all_lines=needs_all_lines)
    # A log may have more tokens than are searched for in all encodings, so the one with the most comes last.
    passages_of_logs.sort(key=len)
    for passage in chain.from_iterable(passages_of_logs):
        redactor.find_and_remember(passage)
    redactor.known.make_room()


def _without_copies(sources: Iterable[SecretSource]) -> Iterator[SecretSource]:
    """Leave out documents with the same name and content as an earlier one, such as the CIB of each further node."""
    first_paths: dict[tuple[str, bool, int], Path] = {}
    for source in sources:
        with suppress(OSError):
            key = PurePath(source.name).name, has_configuration(source.name, b""), source.path.stat().st_size
            first = first_paths.setdefault(key, source.path)
            if first != source.path and not source.is_log and filecmp.cmp(first, source.path, shallow=False):
                continue
        yield source


def _learn_file(
    redactor: Redactor,
    source: SecretSource,
    passages: list[bytes],
    repeated: RepeatedElements,
    *,
    needs_all_lines: bool,
) -> None:
    if source.path.stat().st_size >= MIN_SIFTED_SIZE and source.is_log and not needs_all_lines:
        passages += sift_file(source.path, source.jobs)
        return
    if is_scheduler_input(source.name) and len(text := read_beginning(source.path, BLOCK)[0]) < BLOCK:
        redactor.learn(source.name, repeated.without_repeats(text))
        return
    with open_decompressed(source.path) as file:
        redactor.learn_file(source.name, file.read)

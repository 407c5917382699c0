"""Learns the secrets of all input files, since a line that no output shows may be the only one that labels a secret."""

from collections import deque
from collections.abc import Iterable
from contextlib import suppress
from itertools import chain

from collectors.redaction.mask_file import Redactor
from ha_report.files.compression import DECOMPRESSION_ERRORS, open_decompressed
from ha_report.incident.incident import SecretSource
from ha_report.masking.log_sieve import sift
from parsers.logs.parallel import MIN_SIFTED_SIZE
from parsers.logs.scan import blocks_of


def learn_files(redactor: Redactor, sources: Iterable[SecretSource]) -> None:
    """Remember the secrets of the files, which must be open; a damaged file counts up to the damage."""
    passages_of_logs = []
    for source in sources:
        passages = list(source.passages or ())
        passages_of_logs.append(passages)
        if source.passages is None or source.has_sections:
            with suppress(*DECOMPRESSION_ERRORS):
                _learn_file(redactor, source, passages)
    # A log may have more tokens than can be remembered, so the one with the most comes last.
    passages_of_logs.sort(key=len)
    for passage in chain.from_iterable(passages_of_logs):
        redactor.find_and_remember(passage)
    redactor.known.make_room()


def _learn_file(redactor: Redactor, source: SecretSource, passages: list[bytes]) -> None:
    size = source.path.stat().st_size
    with open_decompressed(source.path) as file:
        if size >= MIN_SIFTED_SIZE and source.is_log and not source.has_sections:
            deque(sift(blocks_of(file.readinto), passages, size), maxlen=0)
        else:
            redactor.learn_file(source.name, file.read)

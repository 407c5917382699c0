"""Puts pseudonyms into large files with several processes.  Only this one numbers them, so the result is the same."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from functools import partial
from itertools import islice
from typing import NamedTuple

from collectors.archives.pack import compressed
from collectors.redaction.digests import with_changed_parameters_marked
from collectors.redaction.free_texts import Descriptions
from collectors.redaction.pseudonyms import Pseudonyms, with_known_qualified_hosts
from ha_report.common.workers import Workers

_BYTES_PER_HOST = 100  # of a block; a longer table of hosts costs more to send than it saves


class _Block(NamedTuple):
    """A text, with all that has got a number before it."""

    text: bytes
    compression: str | None
    descriptions: Descriptions
    qualified_hosts: dict[bytes, bytes]


class _Renamed(NamedTuple):
    text: bytes
    description_count: int
    used_words: set[bytes]
    new_addresses: dict[bytes, bytes] | None  # None if a host lacks a number, so that the last two steps remain


class SharedRenaming(NamedTuple):
    """Does what `Pseudonyms.pseudonymise_file` does, for one block after another."""

    pseudonyms: Pseudonyms
    workers: Workers[_Block, _Renamed]

    def put(self, text: bytes, take: Callable[[bytes], object], compression: str | None = None) -> None:
        """Add a block; `take` gets it with pseudonyms, after all earlier ones."""
        hosts = dict(islice(self.pseudonyms.qualified_hosts.items(), len(text) // _BYTES_PER_HOST))
        block = _Block(text, compression, self.pseudonyms.descriptions.copy(), hosts)
        self.workers.put(block, len(text), lambda renamed: take(self._completed(block, renamed)))

    def _completed(self, block: _Block, renamed: _Renamed) -> bytes:
        pseudonyms = self.pseudonyms
        # A description is new only if a secret in it was masked.
        if not block.descriptions.count == renamed.description_count == pseudonyms.descriptions.count:
            return compressed(pseudonyms.pseudonymise_file(block.text), block.compression)
        pseudonyms.hidden_words.used.update(renamed.used_words)
        if renamed.new_addresses is None:
            text = pseudonyms.with_other_addresses(pseudonyms.with_qualified_hosts(renamed.text))
            return compressed(text, block.compression)
        pseudonyms.addresses.known.update(renamed.new_addresses)
        return renamed.text


@contextmanager
def shared_renaming(pseudonyms: Pseudonyms, processes: int, expected_bytes: int) -> Iterator[SharedRenaming]:
    """Yield the renaming for pseudonyms that have learnt all files.  At the end, all blocks have been taken."""
    pseudonyms.real_names()  # numbers the users before the fork
    with Workers(partial(_renamed, pseudonyms), processes, expected_bytes) as workers:
        yield SharedRenaming(pseudonyms, workers)


def _renamed(original: Pseudonyms, block: _Block) -> _Renamed:
    pseudonyms = replace(original, descriptions=block.descriptions.copy())
    text = pseudonyms.with_known_names(pseudonyms.without_free_texts(with_changed_parameters_marked(block.text)))
    renamed = _Renamed(text, pseudonyms.descriptions.count, pseudonyms.hidden_words.used, None)
    qualified = with_known_qualified_hosts(text, block.qualified_hosts) if pseudonyms.domains else text
    if qualified is None:
        return renamed
    known = pseudonyms.addresses.known
    earlier_count = len(known)
    text = compressed(pseudonyms.with_other_addresses(qualified), block.compression)
    return renamed._replace(text=text, new_addresses=dict(islice(reversed(known.items()), len(known) - earlier_count)))

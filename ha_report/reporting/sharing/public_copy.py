"""Writes the copy that is published: of the one with pseudonyms, it keeps only the words of the software."""

import os
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass, replace
from functools import partial
from itertools import chain
from pathlib import Path
from typing import NamedTuple

from collectors.archives.pack import compressed
from collectors.redaction.address_spellings import packed_ipv4
from collectors.redaction.check.finished_files import blocks_of, regular_files
from collectors.redaction.clean_bundle import BundleCleaner
from collectors.redaction.compressed_files import new_file
from collectors.redaction.node_names import host_and_domain
from collectors.redaction.ordered_names import PrefixedNames
from collectors.redaction.pseudonyms import Pseudonyms
from collectors.redaction.repeated_cibs import RepeatedCibs
from collectors.redaction.source_files import files_of
from collectors.redaction.vocabulary.compounds import Compounds
from collectors.redaction.vocabulary.stand_ins import (
    FoundWords,
    Likenesses,
    StandIns,
    plain_form,
    stand_ins_for,
    words_found_in,
)
from collectors.redaction.vocabulary.tokens import words_and_compounds_in, words_in
from collectors.redaction.vocabulary.unknown_words import Kind, WordFinder
from collectors.redaction.vocabulary.words import software_words
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import configured_resources, known_nodes
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.workers import Workers
from ha_report.masking.text_fields import encoded
from ha_report.reporting.sharing.manifest_updates import note_changes
from ha_report.reporting.sharing.misspellings import misspelt_stand_ins
from ha_report.reporting.sharing.name_order import resource_prefixes
from ha_report.reporting.sharing.published_digests import MatchingDigests, cib_with_digests, has_digests

_COST_OF_DIGESTS = 4  # of a CIB that has them, compared with a log of its size
_WORD_OF_PSEUDONYM = lazy_compile(r"[^\W_]+")
_WORD_JOINED_TO_ADDRESS = lazy_compile(r"[A-Za-z]\d{1,3}(?:[._-]\d{1,3}){3}")


@dataclass(frozen=True)
class PublicNames:
    """All that is replaced in one bundle."""

    cleaner: BundleCleaner
    stand_ins: StandIns
    prefixed: PrefixedNames
    unused_words: list[str]  # that were to be kept, but would not have been replaced
    resources: Collection[str] = ()  # their real names

    def applied_to(self, text: bytes) -> bytes:
        """Return `text`, which has its pseudonyms, as it is published."""
        return self.prefixed.applied_to(self.stand_ins.applied_to(text))

    def of_path(self, path: str) -> str:
        """Return the published form of `path`, which has its pseudonyms.  A folder has one name, whatever is in it."""
        return "/".join(os.fsdecode(self.applied_to(os.fsencode(f"/{part}")))[1:] for part in path.split("/"))

    def of_name(self, name: str) -> str:
        """Return the published form of the real `name` of a file, a node or a resource."""
        return self.of_path(self.cleaner.pseudonymised(name))

    def replaced_words(self, text: str) -> list[str]:
        """Return the words of the original `text` that have stand-ins."""
        return [word for word in dict.fromkeys(words_and_compounds_in(text)) if word in self.stand_ins.by_word]

    def keeping(self, words: Collection[str]) -> PublicNames:
        """Return the same names, except that `words` stay."""
        return replace(self, stand_ins=self.stand_ins.without({plain_form(word) for word in words}))

    def as_json(self) -> str:
        """Return the private map."""
        stand_ins = {encoded(word): encoded(stand_in) for word, stand_in in self.stand_ins.by_word.items()}
        # The stand-in of r192 takes a number from the address in r192.168.0.7, so no other table leads back to that name.
        with_addresses = filter(_WORD_JOINED_TO_ADDRESS.search, self.resources)
        resources = {encoded(name): encoded(self.of_name(name)) for name in with_addresses}
        resources |= self.prefixed.by_real_name
        return _pseudonyms_of(self.cleaner).as_json(stand_ins=stand_ins, resources=resources)


def public_names(
    data: ClusterData, cleaner: BundleCleaner, copy: Path, kept_words: Collection[str], proof: Iterable[str]
) -> PublicNames:
    """Search the `copy` that `cleaner` has made of the files of `data`, and give all but `kept_words` their stand-ins.

    The words in the lines of `proof` get the lowest numbers.
    """
    pseudonyms = _pseudonyms_of(cleaner)
    real_resources = sorted(_resources(data))
    resources = cleaner.pseudonymised("\n".join(real_resources)).split("\n")
    taken = frozenset(_WORD_OF_PSEUDONYM.findall(b" ".join(pseudonyms.all_pseudonyms()).decode()))
    own_names = _own_names(data, pseudonyms, resources)
    ids = set(resources) - _words_of_agents(data)  # an agent must keep its name, even if a resource is called after it
    logins = _logins(pseudonyms)
    compounds = Compounds(software_words(), own_names | logins, resources)
    finder = WordFinder(software_words(), taken, logins, own_names, ids, compounds)

    found = FoundWords(measures=set(_node_ids(pseudonyms)))
    for word in words_found_in(finder, b"\n".join(encoded(f"/{name}") for name in resources)).kinds:
        found.add(word, Kind.RESOURCE)
    parts = dict.fromkeys(part for _, name in files_of(copy) for part in name.split("/"))
    found.update(words_found_in(finder, b"\n".join(os.fsencode(f"/{part}") for part in parts)))
    repeated = RepeatedCibs()
    paths = (path for name, path in regular_files(copy).items() if not repeated.first_like(path, name))
    blocks = chain.from_iterable(map(blocks_of, paths))
    # The workers of both passes inherit the compiled patterns, and the lines that this process has examined.
    found.update(words_found_in(finder, next(blocks, b"")))
    with Workers(partial(words_found_in, finder), cleaner.jobs, cleaner.searched_bytes) as workers:
        for block in blocks:
            workers.put(block, len(block), found.update)

    in_proof = (word for line in proof for word in words_and_compounds_in(line))
    found.kinds = {word: found.kinds[word] for word in in_proof if word in found.kinds} | found.kinds
    likenesses = Likenesses(misspelt_stand_ins(data, found.kinds), dict(zip(real_resources, resources, strict=False)))
    stand_ins = stand_ins_for(finder, found, taken, software_words().own, likenesses)
    public = PublicNames(cleaner, stand_ins, PrefixedNames(), [], real_resources)
    if kept_words:
        replaced = set(map(plain_form, stand_ins.by_word))
        unused = [text for text in kept_words if replaced.isdisjoint(map(plain_form, words_and_compounds_in(text)))]
        public = replace(public, unused_words=unused).keeping([*words_and_compounds_in("\n".join(kept_words))])
    return replace(public, prefixed=resource_prefixes(data, public.of_name))


def _pseudonyms_of(cleaner: BundleCleaner) -> Pseudonyms:
    return cleaner.pseudonyms or Pseudonyms()


def _resources(data: ClusterData) -> set[str]:
    names = {name for row in data.resources for name in (row.id, row.parent)}
    names.update(row.id for row in configured_resources(data))
    names.update(event.resource for event in data.event_rows)
    return set(filter(None, names))


def _logins(pseudonyms: Pseudonyms) -> frozenset[str]:
    """Return the logins without `pseudonyms` that are people's names, such as mark, and not roles, such as backup."""
    logins = (login.decode("latin-1") for login in pseudonyms.keyword_logins)
    return frozenset(filter(software_words().is_also_a_name, logins))


def _own_names(data: ClusterData, pseudonyms: Pseudonyms, resources: list[str]) -> frozenset[str]:
    """Return the words in the names of the bundle, in lower case, except those that the diagnosis may need."""
    names = [*resources, data.cluster.name or "", *(name.decode("utf-8", "replace") for name in pseudonyms.users)]
    names += (host_and_domain(encoded(node))[0].decode("utf-8", "replace") for node in known_nodes(data))
    words = {word.lower() for word in words_in("\n".join(names)) if word.isalpha() and len(word) > 1}
    programs = {word.lower() for word in _words_of_agents(data) if word in software_words().free}
    return frozenset(words - software_words().own - programs)


def _words_of_agents(data: ClusterData) -> set[str]:
    """Return the words in the names of the agents and units in `data`: a resource is often called after its program."""
    agents = {row.agent or "" for row in data.resources} | {row.agent or "" for row in configured_resources(data)}
    return set(words_in(" ".join(agents)))


def _node_ids(pseudonyms: Pseudonyms) -> Iterator[str]:
    """Yield the numbers that corosync would make of the addresses in `pseudonyms`."""
    for address in pseudonyms.addresses.known.values():
        if packed := packed_ipv4(address):
            for number in (int.from_bytes(packed, "big"), int.from_bytes(packed, "little")):
                yield from (str(number), str(number & 0x7FFFFFFF))


class _Block(NamedTuple):
    """A part of a file with pseudonyms."""

    text: bytes
    compression: str | None  # of the published file
    original: Path | None  # the file with the real names, if it is a CIB with digests


def write_public_copy(copy: Path, into: Path, names: PublicNames, originals: Path | None = None) -> list[str]:
    """Write the files and links of `copy`, which has its pseudonyms, into the new directory `into` with the `names`.

    A CIB gets digests that match if those of its file below `originals` do.  Returns the resources whose digests an earlier
    masking has made useless.
    """
    real_files = regular_files(originals) if originals else {}
    by_public_name = {names.of_name(name): path for name, path in real_files.items()}
    unknown_digests, repeated, copies = set[str](), RepeatedCibs(), []

    def take(append: Callable[[bytes], None], result: tuple[bytes, set[str]]) -> None:
        append(result[0])
        unknown_digests.update(result[1])

    publish = partial(_published, names, MatchingDigests())
    with Workers(publish, names.cleaner.jobs, names.cleaner.searched_bytes) as workers:
        for path, name in files_of(copy):
            public_name = names.of_path(name)
            target, original = into / public_name, by_public_name.get(public_name)
            if path.is_symlink():
                target.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
                target.symlink_to(names.of_path(str(path.readlink())))
            elif original and (first := repeated.first_like(original, public_name)):
                copies.append((into / first, target, path.stat().st_mtime))
            else:
                compression, append = names.cleaner.final_compression(path), new_file(target, path.stat().st_mtime)
                for text in blocks_of(path):  # all formats of compression allow several streams in a file
                    block = _Block(text, compression, original if has_digests(text) else None)
                    workers.put(block, len(text) * (_COST_OF_DIGESTS if block.original else 1), partial(take, append))
    for first_target, target, mtime in copies:
        new_file(target, mtime)(first_target.read_bytes())
    note_changes(into)
    return sorted(unknown_digests)


def _published(names: PublicNames, digests: MatchingDigests, block: _Block) -> tuple[bytes, set[str]]:
    """Return `block` as it is published with the `names`, and the resources whose digests are useless."""
    text, resources = names.applied_to(block.text), set[str]()
    if block.original and (original := cib_with_digests(block.original)):
        text, resources = digests.applied_to(original, text)
    return compressed(text, block.compression), resources

"""Searches the anonymised copy for secrets that the masking has not recognised.

In all its words, each character is a byte of a file.
"""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from html import unescape
from pathlib import Path
from typing import NamedTuple

from collectors.redaction.alike_lines import AlikeLines
from collectors.redaction.check.finished_files import blocks_of, regular_files
from collectors.redaction.clean_bundle import BundleCleaner
from collectors.redaction.parameter_names import parameters_in
from collectors.redaction.settings.shapes import KnownNames
from collectors.redaction.suspects.hinted_words import hinted_words_in
from collectors.redaction.suspects.parameter_values import Standing, is_near_secret, suspect_parts
from collectors.redaction.suspects.random_words import OddWords, odd_words_in
from collectors.redaction.suspects.word_shapes import PART, looks_random
from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import configurations, configured_resources, known_nodes
from ha_report.cluster.config.typos import similar_names
from ha_report.common.workers import Workers
from ha_report.diagnosis.checks.agent_metadata import agent_metadata
from ha_report.diagnosis.engine import findings_of
from ha_report.knowledge.stock_agents import stock_parameters
from ha_report.masking.text_fields import encoded

_MIN_LENGTH = 4  # a shorter word is in all files by chance
_OF_EVERY_AGENT = ("trace_ra", "trace_file", "trace_dir", "provides")
_OF_CONTAINERS = rb' (options|run-command)="([^"<]{1,8192})"'
_MAX_PARTS = 12  # of a name


@dataclass
class Suspects:
    """The words that may be secrets."""

    to_mask: set[str] = field(default_factory=set)
    to_list: set[str] = field(default_factory=set)  # names that look random, and what the findings quote


def suspects_in(copy: Path, data: ClusterData, cleaner: BundleCleaner) -> Suspects:
    """Search a copy that `cleaner` has made; `data` is that of the original."""
    files = regular_files(copy)
    names = _with_parts([*files, *cleaner.pseudonymised("\n".join(_identifiers(data))).split("\n")])
    search = _Search(data, cleaner, KnownNames(others=names))
    search.sort(_words_in(encoded("\n".join(files))))
    with Workers(_words_in, cleaner.jobs, cleaner.searched_bytes) as workers:
        for path in files.values():
            for block in blocks_of(path):
                workers.put(block, len(block), search.sort)
    return search.suspects


class _Words(NamedTuple):
    """What may be a secret in one block, whatever the cluster's names."""

    odd: OddWords
    hinted: set[str]
    settings: set[tuple[bytes, bytes]]


def _words_in(block: bytes) -> _Words:
    text = block.decode("latin-1")
    lines = AlikeLines(block)
    settings = set(lines.search(parameters_in))
    if re.search(_OF_CONTAINERS, lines.samples):
        settings.update(re.findall(_OF_CONTAINERS, block))
    return _Words(odd_words_in(text), hinted_words_in(text), settings)


class _Search:
    """Sorts the suspects of one block after another."""

    def __init__(self, data: ClusterData, cleaner: BundleCleaner, known: KnownNames) -> None:
        self.suspects = Suspects()
        self._known = known
        self._quoted = {
            word for finding in findings_of(data) for word in re.findall(r"\b[a-z_]+\b", str(finding.title))
        }
        self._seen: set[tuple[bytes, bytes]] = set()
        self._standings: dict[tuple[str, str | None], Standing] = {}  # by name and value; None stands for other values
        for name, value, standing in _parameters(data):
            self._standings.setdefault((name, None), standing)
            if standing is not self._standings[name, None]:
                self._standings[name, _as_in_files(cleaner.pseudonymised(value))] = standing

    def sort(self, words: _Words) -> None:
        """Note the suspects among the words of a block."""
        self.suspects.to_list |= words.odd.doubtful
        for word in words.odd.random:
            parts = PART.findall(word)
            if all(self._known.has(part) or part.isdigit() for part in parts):
                self.suspects.to_list.update(filter(looks_random, parts))
            else:
                self.suspects.to_mask.add(word)
        for word in words.hinted:
            if not self._known.has(word):
                self._note(word, stays=False)
        settings = words.settings - self._seen
        self._seen |= settings
        for name, value in settings:
            self._read_setting(name.decode("latin-1"), _as_in_files(unescape(value.decode("utf-8", "replace"))))

    def _read_setting(self, name: str, value: str) -> None:
        standing = self._standings.get((name, value)) or self._standings.get((name, None), Standing.UNKNOWN)
        for part in suspect_parts(name, value, standing, self._known):
            is_rejected_option = name.endswith("options") and part in self._quoted and part in value.split(",")
            self._note(part, stays=is_rejected_option)

    def _note(self, word: str, *, stays: bool) -> None:
        if len(word) >= _MIN_LENGTH:
            (self.suspects.to_list if stays else self.suspects.to_mask).add(word)


def _parameters(data: ClusterData) -> Iterator[tuple[str, str, Standing]]:
    settings = ((row.agent, *pair) for row in configured_resources(data) for pair in row.parameters.items())
    return ((name, value, _standing(data, agent, name)) for agent, name, value in dict.fromkeys(settings))


@per_cluster
def _standing(data: ClusterData, agent: str | None, name: str) -> Standing:
    """Return whether an agent knows a parameter.  A misspelt one has the purpose of that which was meant."""
    collected = {parameter.name for row in agent_metadata(data, agent) for parameter in row.parameters or ()}
    declared = collected or set(stock_parameters(agent))
    if not declared:
        return Standing.UNKNOWN
    meant = similar_names(name, declared)
    is_known = name in declared or name in _OF_EVERY_AGENT or (meant and not any(map(is_near_secret, meant)))
    return Standing.DECLARED if is_known else Standing.UNDECLARED


def _identifiers(data: ClusterData) -> set[str]:
    """Return the names that tie the files together, which no mask may replace."""
    names: set[str | None] = {data.cluster.name, *known_nodes(data), *(event.resource for event in data.event_rows)}
    names.update(name for row in data.resources for name in (row.id, row.agent, row.parent))
    names.update(name for row in configured_resources(data) for name in (row.id, row.agent, *row.parameters))
    names.update(row.id for configuration in configurations(data) for row in configuration.constraints)
    return set(filter(None, names))


def _with_parts(names: Iterable[str]) -> frozenset[str]:
    """Return each run of successive parts of the names, in lower case."""
    runs = set()
    for name in (_as_in_files(name).lower() for name in names):
        parts = [*PART.finditer(name)]
        for index, first in enumerate(parts):
            runs |= {name[first.start() : last.end()] for last in parts[index : index + _MAX_PARTS]}
    return frozenset(runs)


def _as_in_files(text: str) -> str:
    return encoded(text).decode("latin-1")

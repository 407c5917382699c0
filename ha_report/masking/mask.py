"""Masks private data between the analysis and the outputs.

It masks the data, not the rendered output: that is escaped, wrapped, truncated and compressed, so masking it could miss
a secret or break its syntax.
"""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from io import BytesIO
from itertools import groupby
from pathlib import PurePath

from collectors.redaction.comments import without_file_comments
from collectors.redaction.detect import MASK
from collectors.redaction.mask_file import Redactor
from collectors.redaction.mask_texts import (
    is_secret,
    learn_setting,
    mask_detected,
    mask_excerpts,
    mask_known_values,
    mask_lines,
    mask_quoted_lines,
)
from collectors.redaction.patterns.resource_arguments import private_spans_in
from ha_report.cluster.config.lookups import configurations, known_nodes
from ha_report.cluster.model.changes import CONFIGURATION_KINDS, SETTING
from ha_report.cluster.model.node_system import SystemFacts
from ha_report.common.safe_regex import lazy_compile
from ha_report.history.changes.all_changes import changes_of
from ha_report.masking.all_files import learn_files
from ha_report.masking.digests import without_digests
from ha_report.masking.input_paths import short_names, shortener
from ha_report.masking.service_files import learn_configurations, learn_quoted_processes
from ha_report.masking.site_patterns import is_site_secret
from ha_report.masking.text_fields import TextKind, Texts, TextWalker, encoded
lazy from collectors.redaction.pseudonyms import Pseudonyms
lazy from ha_report.cluster.cluster_data import ClusterData
lazy from ha_report.cluster.model.core import Evidence
lazy from ha_report.masking.names import description_pseudonyms, learn_names, lines_with_pseudonyms, with_pseudonyms

_KEY_MARKER = lazy_compile(rb"-----(?:BEGIN|END) [A-Z0-9 ]{0,40}PRIVATE KEY-----")


class Mask:
    """A callable that removes secrets and local source directories from data about the given clusters."""

    def __init__(
        self,
        *clusters: ClusterData,
        secrets: bool = True,
        patterns: Sequence[str] = (),
        pseudonyms: Pseudonyms | None = None,
        redactor: Redactor | None = None,
        keeps_paths: bool = False,
    ) -> None:
        """Collect the secrets in the clusters' files, which must be open; with `secrets=False`, none are masked.

        `patterns` match further names of secrets.  `keeps_paths` leaves the local directories in.
        With `pseudonyms`, hosts, users and addresses are replaced too.
        Secrets that a shared `redactor` finds elsewhere are also masked.
        """
        self._redactor = (redactor or Redactor(patterns, uses_run_id=False)) if secrets else None
        self._patterns = patterns
        self._pseudonyms = pseudonyms
        self._clusters = clusters
        names = {} if keeps_paths else short_names([*data.sources for data in clusters])
        files = {entry.path for data in clusters for entry in data.inputs}
        self._shorten_source = shortener(names)
        self._shorten_file = shortener({path: name for path, name in names.items() if path in files})
        for data in clusters:
            settings = dict.fromkeys((encoded(name), encoded(value)) for name, value in _settings_in(data))
            if self._redactor:
                _learn_secrets(self._redactor, data, settings, patterns)
            if pseudonyms:
                learn_names(pseudonyms, data, settings)

    def __call__[T](self, rows: T) -> T:
        """Return `rows` masked, at any depth; a secret found in one text is masked in all of them."""
        walker = TextWalker()
        walker.collect(rows)
        old = {text_kind: [*map(encoded, texts)] for text_kind, texts in walker.texts.items()}
        new = self._shorten_paths(walker, old)
        values = {}
        if self._redactor:
            for data in self._clusters:
                learn_quoted_processes(self._redactor, data, walker.lines)
            new = _without_secrets(self._redactor, new, walker.lines)
            values = {pair: MASK.decode() for pair in walker.named if _is_secret_pair(self._patterns, *pair)}
            new = {kind: self._without_digests(texts) for kind, texts in new.items()}
        if self._pseudonyms:
            new = with_pseudonyms(self._pseudonyms, new)
            descriptions = old.get(TextKind.DESCRIPTION, ())
            new[TextKind.DESCRIPTION] = [*map(self._pseudonyms.descriptions.pseudonym_of, descriptions)]
            values |= description_pseudonyms(self._pseudonyms, walker.named)
        changed = {
            text_kind: _replacements(walker.texts[text_kind], old[text_kind], new[text_kind]) for text_kind in old
        }
        if values or any(changed.values()):
            return walker.replaced(rows, changed, values)
        return rows

    def lines(self, texts: Sequence[str]) -> list[str]:
        """Return whole lines of logs masked; those of one file must be together and in order.

        One call for all lines is much faster than one for each.
        """
        lines = [*map(encoded, texts)]
        if self._redactor:
            lines = self._without_digests(mask_lines(self._redactor, lines))
        if self._pseudonyms:
            lines = lines_with_pseudonyms(self._pseudonyms, lines)
        return [line.decode("utf-8", "replace") for line in lines]

    def file(self, name: str, text: bytes) -> list[str] | None:
        """Return the lines of a whole file, masked as `redact` does; None if they cannot keep their numbers."""
        lines = _split(text)
        if self._redactor:
            masked = _redacted(self._redactor, name, lines)
            if len(masked) != len(lines):  # a private key has become one line
                without_keys = [_KEY_MARKER.sub(MASK, line) for line in mask_lines(self._redactor, lines)]
                masked = _redacted(self._redactor, name, without_keys)
            if len(masked) != len(lines):
                return None
            lines = self._without_digests(masked)
        if self._pseudonyms:
            self._pseudonyms.learn(name, text)
            lines = without_file_comments(name, b"\n".join(lines), is_anonymous=True).split(b"\n")
            lines = lines_with_pseudonyms(self._pseudonyms, lines)
        return [line.decode("utf-8", "replace") for line in lines]

    @property
    def hides_secrets(self) -> bool:
        """Whether secrets are masked."""
        return self._redactor is not None

    @property
    def warnings(self) -> tuple[str, ...]:
        """What the user must know about secrets that may remain."""
        return self._redactor.warnings if self._redactor else ()

    def _without_digests(self, texts: list[bytes]) -> list[bytes]:
        return texts if self._pseudonyms else without_digests(texts)  # pseudonyms replace them all

    def _shorten_paths(self, walker: TextWalker, texts: Texts) -> Texts:
        """Shorten the paths of input files, except in quoted lines and commands, whose paths refer to a node."""
        sources = map(self._shorten_source, walker.texts.get(TextKind.SOURCE, ()))
        others = map(self._shorten_file, walker.texts.get(TextKind.OTHER, ()))
        return texts | {TextKind.SOURCE: [*map(encoded, sources)], TextKind.OTHER: [*map(encoded, others)]}


def _split(text: bytes) -> list[bytes]:
    return text.decode("utf-8", "replace").encode().removesuffix(b"\n").split(b"\n")


def _redacted(redactor: Redactor, name: str, lines: Sequence[bytes]) -> list[bytes]:
    text = b"\n".join(lines) + b"\n"
    for mask_pass in (redactor.first_pass, redactor.second_pass):
        text = b"".join(mask_pass(name, BytesIO(text).read, Counter()))
    return _split(text)


def _without_secrets(redactor: Redactor, texts: Texts, lines: Iterable[Evidence]) -> Texts:
    mask_detected(redactor, [*_consecutive_lines(lines)], whole_lines=True)
    for line in texts.get(TextKind.LINE, ()):
        redactor.excerpts.learn(line, redactor.settings.lines.secrets_of_line(line))
    texts = {
        kind: mask_quoted_lines(redactor.settings.lines, texts[kind], are_commands=kind is TextKind.COMMAND)
        for kind in texts
    }
    if TextKind.LINE in texts:  # first, since the other texts quote them
        texts[TextKind.LINE] = mask_detected(redactor, texts[TextKind.LINE], whole_lines=True)
    for kind in texts:
        if kind is not TextKind.COMMAND:
            texts[kind] = mask_excerpts(redactor.excerpts, texts[kind])
        if kind is not TextKind.LINE:
            texts[kind] = mask_detected(redactor, texts[kind], whole_lines=False, are_commands=kind is TextKind.COMMAND)
    return {
        kind: mask_known_values(redactor.known, texts[kind], are_commands=kind is TextKind.COMMAND) for kind in texts
    }


def _consecutive_lines(lines: Iterable[Evidence]) -> Iterator[bytes]:
    """Yield each run of consecutive lines as one text, since a key or a setting may span several lines."""
    ordered = sorted({(line.file, line.line): line.text for line in sorted(lines)}.items())
    for _, run in groupby(enumerate(ordered), lambda entry: (entry[1][0][0], entry[1][0][1] - entry[0])):
        texts = [text for _, (_, text) in run]
        if len(texts) > 1:
            yield encoded("\n".join(texts))


def _learn_secrets(
    redactor: Redactor, data: ClusterData, settings: Collection[tuple[bytes, bytes]], patterns: Sequence[str]
) -> None:
    for name, value in settings:
        learn_setting(redactor, name, value)
        if is_site_secret(patterns, name.decode("utf-8", "replace")):
            redactor.known.learn(value, name.decode("ascii", "replace"))
    mask_detected(redactor, [value for _, value in settings], whole_lines=False)
    # Include messages that no output shows: a title may repeat a secret without its label.
    messages = [event.text for event in data.event_rows]
    messages += [failed.exit_reason for failed in data.failed_operations if failed.exit_reason]
    mask_detected(redactor, [*map(encoded, dict.fromkeys(messages))], whole_lines=False)
    redactor.known.common.update(encoded(name).lower() for name in _names_in(data))
    for source in data.sources:
        redactor.known.learn_bundle_name(encoded(PurePath(source).name))
    learn_configurations(redactor, data)
    learn_files(redactor, data.secret_sources, may_sift=not patterns)


def _settings_in(data: ClusterData) -> Iterator[tuple[str, str]]:
    """Yield name and value of each parameter, default, attribute and property, also of earlier configurations and of diffs."""
    tables: list[Mapping[str, str]] = []
    for snapshot in data.snapshots:
        tables += snapshot.attributes.values()
    for configuration in configurations(data):
        tables += [configuration.properties, configuration.rsc_defaults, configuration.op_defaults]
        tables += configuration.nodes.values()
        for resource in configuration.resources:
            tables += [resource.parameters, resource.meta, *(operation.more for operation in resource.operations)]
            tables += [{name: value} for name, values in resource.by_rule.items() for value in values]
    for file in data.facts_of_all_times:
        if isinstance(file.facts, SystemFacts):
            for agent in file.facts.agents:
                tables.append({row.name: row.default for row in agent.parameters or () if row.default})
    for change in changes_of(data):
        name = (change.name or "").rpartition(" ")[2] if change.kind == SETTING else "statement"
        tables += [
            {name: value} for value in (change.before, change.after) if value and change.kind in CONFIGURATION_KINDS
        ]
    return (setting for table in tables for setting in table.items())


def _names_in(data: ClusterData) -> Iterator[str]:
    """Yield the cluster, node, resource and agent names; a password equal to one is masked only where it is labelled."""
    if data.cluster.name:
        yield data.cluster.name
    yield from known_nodes(data)
    agents = {resource.id: resource.agent for resource in data.resources}
    for configuration in configurations(data):
        agents |= {resource.id: resource.agent for resource in configuration.resources}
    for resource, agent in agents.items():
        yield from resource.split(":")
        if agent:
            yield from agent.split(":")


def _is_secret_pair(patterns: Sequence[str], name: str, value: str) -> bool:
    """Return whether a value is a secret; `diff` puts the kind of a setting before its name."""
    bare, text = encoded(name.rpartition(" ")[2]), encoded(value)
    if text and is_site_secret(patterns, name):
        return True
    return is_secret(bare, text) or (b" " not in text and private_spans_in(bare, text) == [(0, len(text))])


def _replacements(texts: Iterable[str], old: list[bytes], new: list[bytes]) -> dict[str, str]:
    return {text: now.decode("utf-8", "replace") for text, was, now in zip(texts, old, new, strict=True) if now != was}

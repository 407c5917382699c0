"""Reads text and XML documents other than logs: snapshots, configurations, networks, the membership layer, versions.

supportconfig writes many documents into one file, each below a heading.  Such a file is read section by section, and empty
lines replace the text before each section, so that line numbers are those of the file.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from datetime import tzinfo
from functools import lru_cache, partial
from pathlib import Path

from ha_report.cluster.cluster_data import FileFacts, Readings
from ha_report.cluster.model.configuration import (
    TYPED_COMMANDS,
    Configuration,
    MachineFacts,
    NetworkFacts,
    StackFacts,
    VersionFacts,
)
from ha_report.cluster.model.core import CLUSTER_STOPPED, PARTLY_READ, Evidence, InputFile, Snapshot, Source
from ha_report.cluster.model.node_system import SystemFacts
from ha_report.cluster.model.return_codes import is_degraded_result
from ha_report.cluster.model.transcript import Transcript
from ha_report.placement.cluster_model import ClusterModel
from parsers.bundle_layouts import UNITS, UNRELATED, kind_of_section
from parsers.configuration import cib_sections, cib_tree
from parsers.logs.log_file import EXAMPLE_LENGTH, MAX_EXAMPLES
from parsers.readers_by_format import (
    FORMATS_WITH_TIMES,
    READERS,
    SAR,
    SYSTEM_READERS,
    TITLE,
    pasted_outputs,
    read_as,
    reader_of,
)
from parsers.recognise import CLUSTER_CONF, HEAD_BYTES, HEADING, formats_in, has_sections, text_format, xml_format
from parsers.status import xml as crm_mon_xml
from parsers.status.recognise import looks_like_status
from parsers.status.text import MAX_STATUS_LINE
from parsers.system import tables
from parsers.system.local_times import NodeTime
from parsers.text import xml_tree
from parsers.text.file_head import read_beginning
from parsers.text.later_outputs import text_to_recognise
from parsers.text.xml_beside_text import separate_xml
from parsers.transcripts import Paste, read_paste
lazy from parsers.configuration import cib_configuration, cib_snapshot
lazy from parsers.machine.disks import read_last_output
lazy from parsers.membership import cluster_conf
lazy from parsers.network.reader import is_truncated

_SYSSTATS = "sysstats.txt"
_MAX_PADDING_LINES = 5_000_000  # limit on the padding lines for one file; real files need a few hundred thousand
MAX_DOCUMENT_BYTES = 64 << 20  # bytes that are read; real ones have a few kilobytes

Facts = NetworkFacts | Configuration | StackFacts | VersionFacts | MachineFacts | SystemFacts | Transcript

_CONFIGURATION_FORMATS = ("crm-configure", "pcs-config")
XML_FORMATS = ("cib", "crm_mon-xml", CLUSTER_CONF)


class ParsedDocument:
    """The content of a document."""

    def __init__(self) -> None:
        self.snapshots: list[Snapshot] = []
        self.facts: list[Facts] = []
        self.networks: dict[str, NetworkFacts] = {}  # of the nodes that the prompts of a paste name
        self.undecoded: list[Source] = []
        self.damage: str | None = None  # why it was not read to its end
        self.is_cut_off = False  # its last lines show that more followed


def read_document(
    data: bytes, known_format: str | None, file: str, zone: tzinfo, collected_us: int = 0
) -> ParsedDocument:
    """Return the content of a document; `known_format` is the one that parsers.recognise found, if any.

    Times without a year are before `collected_us`, a naive time.
    """
    document, time = ParsedDocument(), NodeTime(zone, collected_us)
    if known_format == CLUSTER_STOPPED:
        return document  # whether text or truncated XML
    if known_format == SAR:
        return document  # see parsers/metric_files.py
    if known_format in XML_FORMATS:
        _read_xml(data, known_format, file, zone, document)
        return document
    text = data.decode("utf-8", "replace")
    if known_format not in SYSTEM_READERS and has_sections(text[:HEAD_BYTES]):
        for section, kind in _sections(text, document):
            _read_section(section, kind, file, time, document)
    else:
        if known_format not in SYSTEM_READERS and (parts := separate_xml(text)):
            for its_format, xml in parts.documents.items():
                _read_xml(xml.encode(), its_format, file, zone, document)
                for snapshot in document.snapshots[-1:]:  # commands above and below it are ordered by this
                    snapshot.line = xml.count("\n", 0, xml.index("<")) + 1
            text = parts.rest
        _read_section(text, known_format, file, time, document)
        document.is_cut_off = _is_cut_off(text, known_format)
    return document


def _is_cut_off(text: str, known_format: str | None) -> bool:
    if known_format == "ip-addr":
        return is_truncated(text)
    return known_format == "crm-configure" and text.rstrip().endswith("\\")


def _sections(text: str, document: ParsedDocument) -> Iterator[tuple[str, str]]:
    """Yield the text and kind of each relevant section, padded with empty lines to keep the line numbers."""
    headings = list(HEADING.finditer(text))
    ends = [*[match.start() for match in headings[1:]], len(text)]
    lines_above = 0  # the number of lines in text[:counted_to]
    counted_to = 0
    padding_lines = 0  # of all sections so far
    has_units = False
    for heading, end in zip(headings, ends, strict=True):
        begin = heading.end()
        first_line = text[begin + 1 : min(end, begin + MAX_STATUS_LINE)].partition("\n")[0]
        kind = kind_of_section(first_line)
        has_units |= kind == UNITS
        if kind in (UNRELATED, UNITS):
            continue
        lines_above += text.count("\n", counted_to, begin)
        counted_to = begin
        padding_lines += lines_above
        if padding_lines > _MAX_PADDING_LINES:
            document.damage = f"it has too many sections; the unread part begins on line {lines_above + 1}"
            return
        yield "\n" * lines_above + text[begin:end], kind
    if has_units:  # hundreds of sections, which their reader finds by itself
        yield text, UNITS


def _with_unix_line_ends(text: str) -> str:
    """Undo a transfer in text mode.  Where only some lines end in CR, that is a fault on the node, and stays."""
    body = text.lstrip("\n")
    was_converted = body.startswith(TITLE.decode()) and body.count("\r\n") == body.count("\n")
    return text.replace("\r\n", "\n") if was_converted else text


def _read_system_file(text: str, kind: str, file: str, time: NodeTime) -> Facts:
    if not SYSTEM_READERS[kind]:  # the format is known, but has no reader
        return SystemFacts()
    arguments = (file, time) if kind in FORMATS_WITH_TIMES else (file,)
    facts: Facts = reader_of(kind)(_with_unix_line_ends(text).split("\n"), *arguments)
    return facts


def _read_section(text: str, kind: str | None, file: str, time: NodeTime, document: ParsedDocument) -> None:
    """Add to `document` the statuses in a text, the facts of its main format, and other outputs pasted beside them."""
    if kind in SYSTEM_READERS:
        document.facts.append(_read_system_file(text, kind, file, time))
        return
    zone = time.zone
    head = text_to_recognise(text.lstrip("\n"))
    body = re.sub(r"\A(?:#.*\n)+", "", head)  # a section's first lines name its command
    xml = xml_format(body)
    if xml in XML_FORMATS:
        _read_xml(_without_comments(text).encode(), xml, file, zone, document)
        return
    has_status = looks_like_status(body)
    lines = text.split("\n")
    paste = read_paste(lines, file, zone, has_status=has_status)
    _add_paste(paste, document)
    read = paste.outputs.read if paste.outputs else partial(read_as, lines, file)
    if paste.outputs:
        body = text_to_recognise(paste.outputs.text_of_present().lstrip("\n"))
    known_format = kind if kind in READERS else text_format(body)
    facts = read(known_format) if known_format in READERS else None
    if isinstance(facts, Snapshot):
        document.snapshots.append(facts)
    elif facts is not None:
        document.facts.append(facts)
        # The reader does not know the lines of a status in the same text, but those have been decoded above.
        if not has_status and not isinstance(facts, VersionFacts):
            document.undecoded += facts.undecoded
        document.facts += _system_facts(facts, known_format, lines, file)
    if isinstance(facts, NetworkFacts):  # people paste the configuration of an address together with the routes
        document.facts += [read(name) for name in formats_in(body, _CONFIGURATION_FORMATS)[:1]]
    document.facts += pasted_outputs(lines, body, file, known_format, read)
    lasting = paste.outputs.lasting_constraints() if paste.outputs else None
    if lasting and not any(map(_is_shown_configuration, document.facts)):
        document.facts.append(lasting)
    if known_format != "disks" and file.rpartition("/")[2] == _SYSSTATS:
        document.facts += _disks_in_sysstats(lines, file)


def _is_shown_configuration(facts: Facts) -> bool:
    return isinstance(facts, Configuration) and facts.source_format != TYPED_COMMANDS


def _disks_in_sysstats(lines: Sequence[str], file: str) -> list[Facts]:
    disks = read_last_output(lines, file)
    return [disks] if disks.file_systems else []


def _add_paste(paste: Paste, document: ParsedDocument) -> None:
    document.networks |= paste.networks
    if paste.transcript:
        document.facts.append(paste.transcript)
    if paste.snapshots:
        document.snapshots += paste.snapshots
        document.undecoded += paste.snapshots[-1].undecoded


def _system_facts(facts: Facts, known_format: str | None, lines: Sequence[str], file: str) -> list[Facts]:
    """Return the packages in a list of versions, or the mounts that appear below the output of df."""
    if isinstance(facts, VersionFacts):
        system_facts = tables.packages(facts)
    else:
        system_facts = tables.mounts_in_disks_txt(lines, file) if known_format == "disks" else SystemFacts()
    return [system_facts] if any(system_facts) else []


def _without_comments(text: str) -> str:
    """Replace the lines before a document's first element by empty ones, since an XML parser would refuse them."""
    begin = text.index("<")
    return "\n" * text.count("\n", 0, begin) + text[begin:]


def _read_xml(data: bytes, known_format: str, file: str, zone: tzinfo, document: ParsedDocument) -> None:
    if known_format == "cib":
        tree, model = _parsed_cib(data)
    else:
        tree, model = xml_tree.parse(data), None
    document.damage = document.damage or tree.error
    if tree.root is None:
        return
    if known_format == CLUSTER_CONF:
        document.facts.append(cluster_conf.read(tree.root, file))
        return
    if known_format == "cib":
        configuration = cib_configuration.read(tree.root, file)
        document.snapshots.append(cib_snapshot.with_settings(cib_snapshot.read(tree.root, file, model), configuration))
        document.facts.append(configuration)
    else:
        document.snapshots.append(crm_mon_xml.read(tree.root, file, zone))
    document.undecoded += document.snapshots[-1].undecoded


@lru_cache(maxsize=1)  # each node has a copy, which holds the history of all nodes
def _parsed_cib(data: bytes) -> tuple[xml_tree.XmlDocument, ClusterModel | None]:
    tree = cib_sections.parse(data)
    model = cib_snapshot.cluster_model_of(tree.root) if tree.root else None
    return tree, model


def content_of(path: Path, entry: InputFile) -> tuple[bytes, str | None]:
    """Return the content of the file `path`, and why it ends early; set the size in its `entry`."""
    data, damage = read_beginning(path, MAX_DOCUMENT_BYTES + 1)
    if len(data) > MAX_DOCUMENT_BYTES:
        data, damage = data[:MAX_DOCUMENT_BYTES], f"it has over {MAX_DOCUMENT_BYTES >> 20} MB; split it"
    entry.bytes = len(data)
    entry.lines = data.count(b"\n") + (0 if data.endswith(b"\n") else 1)
    return data, damage


def load_document(path: Path, entry: InputFile, zone: tzinfo, collected_us: int) -> ParsedDocument:
    """Read the file `path`, and note its size and unknown lines in its `entry`; times without a zone are in `zone`."""
    data, damage = content_of(path, entry)
    document = read_document(data, entry.format, entry.path, zone, collected_us)
    document.damage = damage or document.damage
    entry.undecoded_count += len(document.undecoded)
    entry.undecoded += _undecoded_examples(data, document.undecoded)
    return document


def add_document(document: ParsedDocument, path: Path, entry: InputFile, readings: Readings) -> None:
    """Add `document`, the content of the file `path`, to `readings` and to its `entry` there."""
    entry.is_cut_off = document.is_cut_off
    if document.damage:
        entry.skipped = f"{PARTLY_READ}: {document.damage}"
    entry.first_time_us = entry.first_time_us or min(_times_of_steps(document), default=None)
    entry.last_time_us = max(filter(None, (entry.last_time_us, *_times_of_steps(document))), default=None)
    for snapshot in document.snapshots:
        entry.events += len(snapshot.operations) + len(snapshot.fencings)
        _set_degraded_results_apart(snapshot)
        entry.first_time_us = entry.first_time_us or snapshot.time_us
        entry.last_time_us = max(filter(None, (entry.last_time_us, snapshot.time_us)), default=None)
        readings.records += snapshot.operations
        if snapshot.format == "cib":
            readings.cibs[entry.path] = partial(cib_tree.read, path)
    readings.snapshots += document.snapshots
    readings.facts += [FileFacts(entry.path, entry.node, None, facts) for facts in document.facts]
    if entry.node is None:
        readings.facts += [FileFacts(entry.path, node, None, facts) for node, facts in document.networks.items()]


def _set_degraded_results_apart(snapshot: Snapshot) -> None:
    records = snapshot.operations
    snapshot.degraded_results = tuple(record for record in records if is_degraded_result(record.rc, record.status))
    snapshot.operations = [record for record in records if not is_degraded_result(record.rc, record.status)]


def _times_of_steps(document: ParsedDocument) -> Iterator[int]:
    for facts in document.facts:
        if isinstance(facts, Transcript):
            yield from (status.snapshot.time_us for status in facts.statuses if status.snapshot.time_us)


def _undecoded_examples(data: bytes, sources: list[Source]) -> Iterable[Evidence]:
    lines = data.decode("utf-8", "replace").split("\n") if sources else []
    return (Evidence(*place, lines[place.line - 1].strip()[:EXAMPLE_LENGTH]) for place in sources[:MAX_EXAMPLES])

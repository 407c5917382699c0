"""Reads text and XML documents other than logs: snapshots, configurations, networks, the membership layer, versions.

supportconfig writes many documents into one file, each below a heading.  Such a file is read section by section, and empty
lines replace the text before each section, so that line numbers are those of the file.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import tzinfo
from functools import lru_cache
from pathlib import Path
from typing import NamedTuple

from ha_report.incident.configuration import Configuration, MachineFacts, NetworkFacts, StackFacts, VersionFacts
from ha_report.incident.model import CLUSTER_STOPPED, Evidence, InputFile, Snapshot, Source
from ha_report.incident.system_facts import SystemFacts
from ha_report.placement.cluster_model import Moment
from parsers.configuration import cib_configuration
from parsers.configuration import text as configuration_text
from parsers.layouts import UNRELATED, kind_of_section
from parsers.logs.log_file import EXAMPLE_LENGTH, EXAMPLES
from parsers.machine import disks, drbd, firewall, manifest, open_files, processes, sbd, sockets, units
from parsers.membership import cluster_conf, versions
from parsers.membership import reader as membership
from parsers.network import reader as network
from parsers.pasted_outputs import pasted_outputs
from parsers.recognise import HEAD, HEADING, has_sections, text_format, xml_format
from parsers.status import hana
from parsers.status import text as crm_mon_text
from parsers.status import xml as crm_mon_xml
from parsers.status.recognise import looks_like
from parsers.system import tables
from parsers.system.formats import SYSTEM_READERS, UNITS
from parsers.system.local_times import NodeTime
from parsers.text import xml_tree
from parsers.text.file_head import read_beginning

_MOST_EMPTY = 5_000_000  # empty lines before all sections of one file; a real one has some hundred thousand
# Characters of a line of crm_mon that are read, as some regexes take quadratic time.  The beginning of a line is enough to
# show which operation failed.  Lines of configurations are not shortened, since half a value would be a wrong one.
LONGEST = 8192

Facts = NetworkFacts | Configuration | StackFacts | VersionFacts | MachineFacts | SystemFacts

# By the format that parsers.recognise finds.
READERS: dict[str, Callable[[Sequence[str], str], Facts]] = {
    "ip-addr": network.read,
    "ip-route": network.read,
    "ip-neigh": network.read,
    "ifconfig": network.read,
    "ping": network.read,
    "crm-configure": configuration_text.read,
    "pcs-config": configuration_text.read,
    "corosync.conf": membership.read,
    "ha.cf": membership.read,
    "quorum": membership.read,
    "cfgtool": membership.read,
    "cl_status": membership.read,
    "members": membership.read,
    CLUSTER_STOPPED: membership.read,
    "versions": versions.read,
    "sockets": sockets.read,
    "open-files": open_files.read,
    "processes": processes.read,
    "firewall": firewall.read,
    "disks": disks.read,
    "sbd-slots": sbd.read_slots,
    "sbd-settings": sbd.read_settings,
    "drbd": drbd.read_state,
    "drbd.conf": drbd.read_conf,
    units.FORMAT: units.read,
    "manifest": manifest.read,
    "hosts": tables.hosts,
}
XML_READ = ("cib", "crm_mon-xml", cluster_conf.FORMAT)


@dataclass
class Document:
    """The content of a document."""

    snapshots: list[Snapshot] = field(default_factory=list)
    facts: list[Facts] = field(default_factory=list)
    undecoded: list[Source] = field(default_factory=list)
    damage: str | None = None  # why it was not read to its end
    is_cut_off: bool = False  # its last lines show that more followed


def read_document(data: bytes, known_format: str | None, file: str, zone: tzinfo, collected_us: int = 0) -> Document:
    """Return the content of a document; `known_format` is the one that parsers.recognise found, if any.

    Times without a year are before `collected_us`, a naive time.
    """
    document, time = Document(), NodeTime(zone, collected_us)
    if known_format == CLUSTER_STOPPED:
        return document  # be it text, or XML that ends early
    if known_format in XML_READ:
        _read_xml(data, known_format, file, zone, document)
        return document
    text = data.decode("utf-8", "replace")
    if known_format not in SYSTEM_READERS and has_sections(text[:HEAD]):
        for section, kind in _sections(text, document):
            _read_section(section, kind, file, time, document)
    else:
        _read_section(text, known_format, file, time, document)
        is_continued = known_format == "crm-configure" and text.rstrip().endswith("\\")
        document.is_cut_off = is_continued or (known_format == "ip-addr" and network.is_cut(text))
    return document


def _sections(text: str, document: Document) -> Iterator[tuple[str, str]]:
    """Yield each section that is about the cluster, with empty lines in place of the text before it, and what it is."""
    headings = list(HEADING.finditer(text))
    ends = [*[found.start() for found in headings[1:]], len(text)]
    lines, counted, empty, has_units = 0, 0, 0, False
    for heading, end in zip(headings, ends, strict=True):
        begin = heading.end()
        kind = kind_of_section(text[begin + 1 : min(end, begin + LONGEST)].partition("\n")[0])
        has_units |= kind == UNITS
        if kind in (UNRELATED, UNITS):
            continue
        lines += text.count("\n", counted, begin)
        counted, empty = begin, empty + lines
        if empty > _MOST_EMPTY:
            document.damage = f"it has too many sections; the unread part begins on line {lines + 1}"
            return
        yield "\n" * lines + text[begin:end], kind
    if has_units:  # hundreds of sections, which their reader finds by itself
        yield text, UNITS


def _read_section(text: str, kind: str | None, file: str, time: NodeTime, document: Document) -> None:
    if kind in SYSTEM_READERS:
        document.facts.append(SYSTEM_READERS[kind](text.split("\n"), file, time))
        return
    zone = time.zone
    head = text.lstrip("\n")[:HEAD]
    body = re.sub(r"\A(?:#.*\n)+", "", head)  # a section's first lines name its command
    xml = xml_format(body)
    if xml in XML_READ:
        _read_xml(_without_comments(text).encode(), xml, file, zone, document)
        return
    lines = text.split("\n")
    has_status = looks_like(body)
    if has_status:
        document.snapshots += crm_mon_text.read_all([line[:LONGEST] for line in lines], file, zone)
        document.undecoded += document.snapshots[-1].undecoded
    known_format = kind if kind in READERS else text_format(body) or ""
    if known_format == hana.FORMAT:
        document.snapshots.append(hana.read(lines, file))
    reader = READERS.get(known_format)
    if reader is not None:
        facts = reader(lines, file)
        document.facts.append(facts)
        # If the text also contains status output, that is unknown to the reader, but not undecoded.
        if not has_status and not isinstance(facts, VersionFacts):
            document.undecoded += facts.undecoded
        document.facts += _of_the_system(facts, known_format, lines, file)
    document.facts += pasted_outputs(lines, body, file, known_format)


def _of_the_system(facts: Facts, known_format: str, lines: Sequence[str], file: str) -> list[Facts]:
    """Return the packages in a list of versions, or the mounts that stand below the output of df."""
    if isinstance(facts, VersionFacts):
        found = tables.packages(facts)
    else:
        found = tables.mounts_among_disks(lines, file) if known_format == "disks" else SystemFacts()
    return [found] if any(found) else []


def _without_comments(text: str) -> str:
    """Replace the lines before a document's first element by empty ones, since an XML parser would refuse them."""
    begin = text.index("<")
    return "\n" * text.count("\n", 0, begin) + text[begin:]


def _read_xml(data: bytes, known_format: str, file: str, zone: tzinfo, document: Document) -> None:
    tree, moment = _parsed_cib(data) if known_format == "cib" else (xml_tree.parse(data), None)
    document.damage = tree.error
    if tree.root is None:
        return
    if known_format == cluster_conf.FORMAT:
        document.facts.append(cluster_conf.read(tree.root, file))
        return
    if known_format == "cib":
        from parsers.configuration import cib_snapshot  # noqa: PLC0415 - a report without a CIB needs no scheduler

        configuration = cib_configuration.read(tree.root, file)
        document.snapshots.append(cib_snapshot.with_settings(cib_snapshot.read(tree.root, file, moment), configuration))
        document.facts.append(configuration)
    else:
        document.snapshots.append(crm_mon_xml.read(tree.root, file, zone))
    document.undecoded += document.snapshots[-1].undecoded


@lru_cache(maxsize=1)  # each node has a copy, which holds the history of all nodes
def _parsed_cib(data: bytes) -> tuple[xml_tree.Document, Moment | None]:
    from parsers.configuration import cib_snapshot  # noqa: PLC0415 - as above

    tree = xml_tree.parse(data)
    return tree, cib_snapshot.moment_of(tree.root) if tree.root else None


LARGEST = 64 << 20  # bytes that are read; real ones have some kilobytes


class DocumentFile(NamedTuple):
    """The content of a file."""

    bytes: int
    lines: int
    damage: str | None  # why it was not read to its end
    document: Document
    examples: list[Evidence]  # of undecoded lines


def read_file(path: Path, entry: InputFile, zone: tzinfo, collected_us: int = 0) -> DocumentFile:
    """Return the content of a file, whose entry in the report is `entry`; times without a zone are in `zone`."""
    data, damage = read_beginning(path, LARGEST)
    document = read_document(data, entry.format, entry.path, zone, collected_us)
    return DocumentFile(
        len(data), data.count(b"\n") + (not data.endswith(b"\n")), damage or document.damage, document,
        list(_examples(data, document.undecoded)),
    )  # fmt: skip


def _examples(data: bytes, places: list[Source]) -> Iterable[Evidence]:
    lines = data.decode("utf-8", "replace").split("\n") if places else []
    return (Evidence(*place, lines[place.line - 1].strip()[:EXAMPLE_LENGTH]) for place in places[:EXAMPLES])

"""Everything that reads strangers' data, as functions of the bytes of one input; what they raise is a find.

Most are single readers, called directly whatever the data looks like; a share goes through the opener, and all the
way to the rendered report.
"""

import bz2
import gzip
import io
import json
import lzma
import os
import random
import sys
import tarfile
import tempfile
from collections import Counter
from compression import zstd
from datetime import UTC
from functools import wraps
from pathlib import Path

from collectors.archives.limits import UnpackLimits
from collectors.archives.recognise import is_archive
from collectors.archives.unpack import unpack
from collectors.node import stream
from collectors.redaction.mask_file import Redactor
from collectors.redaction.pseudonyms import Pseudonyms
from ha_report.answer.event_importance import by_column
from ha_report.cluster.cluster_data import Window
from ha_report.cluster.model.core import InputFile
from ha_report.diagnosis.engine import findings_of
from ha_report.errors import UserError
from ha_report.files import bundle_format
from ha_report.files.compression import DECOMPRESSION_ERRORS, DecompressedStream, compression_of, open_decompressed
from ha_report.knowledge.base import patterns
from ha_report.reading.read_sources import read_cluster_data
from ha_report.views.build_report import build_report
from ha_report.views.compare import compare
from parsers.configuration import cib_configuration, cib_snapshot
from parsers.documents import read_document
from parsers.logs.convert_to_utc import DatedLog, DatingParameters, clues_of
from parsers.logs.guess_year import quoted_year, year_shift_of
from parsers.logs.log_file import read_blocks
from parsers.logs.message_matching import MAX_MESSAGE_LENGTH
from parsers.logs.parsed_log import ParsedLog
from parsers.logs.scan import blocks_of
from parsers.read import ReadOptions, read
from parsers.readers_by_format import READERS, reader_of
from parsers.recognise import is_binary, is_json, text_format, xml_format
from parsers.status import text as crm_mon_text
from parsers.status import xml as crm_mon_xml
from parsers.text import xml_tree
from parsers.text.dates import latest_date, utc_offset
from reports.difference import outputs as difference_outputs
from reports.exports import events_csv, report_json
from reports.html import page
from reports.markdown import ticket
from reports.terminal import full_view

sys.path.insert(0, str(Path(__file__).parent))

from mangling import mangled, seeds

FILE = "node01/file"
LOOKED_AT_US = 1_795_392_000_000_000
DOCUMENT_READERS = list(dict.fromkeys(map(reader_of, READERS)))
PATTERNS = patterns()
PACKERS = (gzip.compress, bz2.compress, lzma.compress, zstd.compress)
WINDOWS = (Window(), Window(LOOKED_AT_US - 10**11, LOOKED_AT_US))
NAMES = ("ha-log", "node01/messages", "node02/pacemaker.log", "node01/cib.xml", "crm_mon.txt", "node02/ip_a.txt", "corosync.conf", "date.txt")  # fmt: skip


def chance_in(raw):
    """Return what chooses where a target has a choice: the same input gives the same."""
    return random.Random(raw[:80])  # noqa: S311 - see above


def in_folder(target):
    """Give the target an empty folder that is gone behind it."""

    @wraps(target)
    def with_folder(raw):
        with tempfile.TemporaryDirectory() as folder:
            target(raw, Path(folder))

    return with_folder


def document(raw):
    """Read what is recognised for what it is."""
    head = raw[:65536].decode("utf-8", "replace")
    is_binary(raw), is_json(head), latest_date(head), utc_offset(head[:400])
    read_document(raw, xml_format(head) or text_format(head), FILE, UTC)


def any_reader(raw):
    """Read it as what it may not be."""
    lines = raw.decode("utf-8", "replace").split("\n")
    reader = chance_in(raw).choice((*DOCUMENT_READERS, None))
    if reader is None:
        crm_mon_text.read(lines, FILE, UTC)
        return
    reader(lines, FILE)


def xml(raw):
    tree = xml_tree.parse(raw)
    if tree.root is not None:
        cib_snapshot.read(tree.root, FILE)
        cib_configuration.read(tree.root, FILE)
        crm_mon_xml.read(tree.root, FILE, UTC)


def log(raw):
    """Read lines of a log, and make instants of their times."""
    parsed = ParsedLog(InputFile(path=FILE))
    read_blocks(blocks_of(io.BytesIO(raw).readinto), parsed)
    clues_of(parsed)
    dated_log = DatedLog(
        parsed, "node01", DatingParameters(UTC, year_shift_of(parsed, quoted_year(parsed), LOOKED_AT_US)), {}
    )
    dated_log.gaps(dated_log.events())
    dated_log.records()
    dated_log.span()


def message(raw):
    """Try as much of the line as is looked at on every row whose anchor it holds: none is behind a header that the scan wants."""
    for line in raw.decode("utf-8", "replace").split("\n")[:20]:
        for row in PATTERNS:
            row.match(line[:MAX_MESSAGE_LENGTH])


def packed(raw):
    """Read a log that is packed, and mangled after that."""
    chance = chance_in(raw)
    stream_of = io.BytesIO(mangled(chance, chance.choice(PACKERS)(raw), seeds()))
    kind = compression_of(stream_of.getvalue())
    try:
        with DecompressedStream(stream_of, kind, fast=chance.random() < 0.5) if kind else stream_of as plain:
            while plain.read(1 << 16):
                pass
    except DECOMPRESSION_ERRORS:
        pass


@in_folder
def archive(raw, folder):
    """Open an archive in which something is wrong."""
    container = io.BytesIO()
    with tarfile.open(fileobj=container, mode="w") as tar:
        for name in ("a/ha-log", "b"):
            member = tarfile.TarInfo(name)
            member.size = len(raw)
            tar.addfile(member, io.BytesIO(raw))
    chance = chance_in(raw)
    whole = mangled(chance, container.getvalue(), [raw])
    if chance.random() < 0.3:
        whole = mangled(chance, chance.choice(PACKERS)(whole), [raw])
    is_archive(whole[: 1 << 20])
    (folder / "archive").write_bytes(whole)
    unpack(folder / "archive", folder / "into", UnpackLimits(total_bytes=1 << 24))
    for path in (folder / "into").rglob("*"):
        assert path.resolve().is_relative_to((folder / "into").resolve())


@in_folder
def bundle_opener(raw, folder):
    """Read a folder of a few files, all of them of this one, with or without a window of time."""
    chance = chance_in(raw)
    for name in chance.sample(NAMES, chance.choice((1, 2, 4))):
        path = folder / name
        path.parent.mkdir(exist_ok=True)
        part = mangled(chance, raw, [raw]) if chance.random() < 0.5 else chance.choice(seeds())
        path.write_bytes(chance.choice(PACKERS)(part) if chance.random() < 0.2 else part)
    read([(folder, "bundle")], chance.choice((None, UTC)), UTC, ReadOptions(chance.choice(WINDOWS)))
    bundle_format.is_bundle(folder)


@in_folder
def report(raw, folder):
    """Go all the way, to each form of the report."""
    (folder / "ha-log").write_bytes(raw)
    try:
        with read_cluster_data([str(folder / "ha-log")], UTC, lambda _: None) as (data, _):
            built = build_report(data, findings_of(data), version="0")
            outputs = (page.render(built), report_json.render(built), ticket.render(built), "".join(events_csv.render(by_column(data.event_rows))),
                    "\n".join(full_view.lines(built, colour=False, encoding="utf-8")))  # fmt: skip
    except UserError:
        return
    for output in outputs:
        assert "\x1b" not in output
        output.encode()
    json.loads(outputs[1])


@in_folder
def difference(raw, folder):
    """Compare it with what it was made of."""
    (folder / "before").write_bytes(raw)
    (folder / "after").write_bytes(mangled(chance_in(raw), raw, seeds()))
    try:
        with (
            read_cluster_data([str(folder / "before")], UTC, lambda _: None) as (before, _),
            read_cluster_data([str(folder / "after")], UTC, lambda _: None) as (after, _),
        ):
            found = compare((before, findings_of(before)), (after, findings_of(after)), version="0")
    except UserError:
        return
    assert "\x1b" not in difference_outputs.render(found) + difference_outputs.markdown(found)
    json.loads(difference_outputs.as_json(found))


def answer(raw):
    """Take it as what a node sends."""
    reading, writing = os.pipe()
    try:
        os.write(writing, (b"ha-report-stream 1 none 1.0 n\n" + raw)[:60_000])
        os.close(writing)
        wire = stream.PipeReader(reading)
        greeting, begun = stream.read_greeting(wire, 1)
        for arrival in stream.stream_members(stream.Frames(wire, greeting.compressor, begun, 1)):
            arrival.read(1 << 16)
    except stream.Garbled, stream.Stalled, stream.TransferTooLarge:
        pass
    finally:
        os.close(reading)


@in_folder
def manifest(raw, folder):
    chance = chance_in(raw)
    (folder / bundle_format.MANIFEST).write_bytes(mangled(chance, _manifest(), seeds()))
    bundle_format.is_bundle(folder)


def _manifest():
    item = {"name": "x", "status": "ok", "bytes": 1, "redacted": {"passwd": 1}}
    node = {"name": "node01", "state": "complete", "items": [item]}
    manifest = {"schema": bundle_format.SCHEMA, "generator": {"version": "1"}, "created": "2026-11-23T00:00:00+00:00", "cluster": None,
            "window": {"from": "2026-11-23T00:00:00+00:00", "to": "2026-11-23T01:00:00+00:00"}, "asked": {}, "nodes": [node]}  # fmt: skip
    return json.dumps(manifest).encode()


def mask(raw):
    """Mask it in both passes, and rename what is in it."""
    redactor = Redactor()
    first = b"".join(redactor.first_pass("messages", io.BytesIO(raw).read, Counter()))
    second = b"".join(redactor.second_pass("log", io.BytesIO(first).read, Counter()))
    names = Pseudonyms()
    names.learn("cib.xml", second)
    names.learn_anywhere(second)
    names.pseudonymise(second)


@in_folder
def files(raw, folder):
    """Open a file of a bundle as the parsers do."""
    (folder / "file").write_bytes(raw)
    try:
        with open_decompressed(folder / "file") as file:
            file.read()
    except DECOMPRESSION_ERRORS:
        pass


# How often each is called of a thousand inputs: the slow ones less.
TARGETS = {
    log: 310,
    any_reader: 180,
    document: 130,
    xml: 70,
    message: 40,
    mask: 45,
    packed: 50,
    answer: 50,
    archive: 50,
    manifest: 25,
    files: 5,
    bundle_opener: 35,
    report: 8,
    difference: 2,
}

"""Makes the parts of an unpacked bundle in which an incident is looked at again."""

import json
import math
import re
import shutil
import tempfile
from collections.abc import Callable
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import NamedTuple

from click.testing import CliRunner

from ha_report.commands.share import share
from tests.incidents.bundle_forms import LOGS, TIME_OF_DAY
from tests.incidents.hindsight.retelling import is_outage
from tests.incidents.hindsight.rows import Listing, listing_in
from tests.lab.truth.spans import NEVER, Moment

_CUT_FILES = {*LOGS, "service_logs.txt"}


class Part(NamedTuple):
    name: str
    intact: Moment  # the period for which it has all that the whole has
    read: Callable[..., Listing]  # takes the options of `listing_in`


def parts_of(bundle, whole, count):
    """Yield the bundle without each node; and, for `count` outages, cut in their middle and as `share` writes it."""
    nodes = sorted({path.parent.name for path in bundle.glob("*/*") if path.name in LOGS})
    for node in nodes if len(nodes) > 1 else ():
        yield Part(f"without {node}", NEVER, partial(_without_node, bundle, node))
    ended = [row for row in whole.rows if is_outage(row) and math.isfinite(row.end - row.begin.earliest)]
    for row in ended[:: max(1, len(ended) // count)][:count]:
        middle = (row.begin.latest + row.end) / 2
        for name, kept in (("head", Moment(-math.inf, middle)), ("tail", Moment(middle, math.inf))):
            yield Part(f"{name} #{row.number}", kept, partial(_cut, bundle, kept))
        yield Part(f"share #{row.number}", Moment(row.begin.earliest, row.end), partial(_shared, bundle, row.number))


def _without_node(bundle, node, **options):
    with tempfile.TemporaryDirectory() as scratch:
        copy = shutil.copytree(bundle, Path(scratch, "bundle"), ignore=shutil.ignore_patterns(node))
        return listing_in(copy, **options)


def _cut(bundle, kept, **options):
    with tempfile.TemporaryDirectory() as scratch:
        return listing_in(write_cut(bundle, kept, Path(scratch, "bundle")), **options)


def write_cut(bundle, kept, copy):
    """Copy a bundle with the log lines of a period, the status and the CIB.  Nothing records the cut."""
    shutil.copytree(bundle, copy, ignore=shutil.ignore_patterns("pe-*"))
    for path in copy.glob("*/*"):
        if path.name in _CUT_FILES:
            text = path.read_bytes()
            path.write_bytes(text[_offset(text, kept.earliest) : _offset(text, kept.latest)])
            shutil.copystat(bundle / path.relative_to(copy), path)
    return copy


def _offset(text, time_s):
    if math.isinf(time_s):
        return len(text) if time_s > 0 else 0
    time = datetime.fromtimestamp(time_s, UTC).strftime("%T").encode()
    return next((line.start() for line in TIME_OF_DAY.finditer(text) if line[2] >= time), len(text))


def _shared(bundle, number, **options):
    with tempfile.TemporaryDirectory() as scratch:
        arguments = [str(bundle), "--incident", str(number), "--timezone", "UTC", "--quiet", "-o", f"{scratch}/out"]
        CliRunner().invoke(share, arguments, catch_exceptions=False)
        return listing_in(Path(scratch, "out.tar.gz"), real_names(Path(scratch, "out.map.json")), **options)


def real_names(map_file):
    """Return a function that undoes the pseudonyms in the name of a node or a resource."""
    tables = (table for table in json.loads(map_file.read_text()).values() if isinstance(table, dict))
    names = {pseudonym: name for table in tables for name, pseudonym in table.items()}
    return partial(re.sub, r"[a-z]+\d+", lambda word: names.get(word[0], word[0]))

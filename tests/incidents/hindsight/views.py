"""Looks at the incidents of a series of bundles later, and in parts of its longest bundle.

later        in the last bundle that covers it
without      without the files of one node
head, tail   in logs that end or begin in the middle of an outage
share        in the archive of `share --incident`, read through its map

A view fails if a row has a false service, beginning, downtime or node of recovery, joins two incidents, or calls one
planned; or if an incident that it covers is lost, or gets another fault or cause.  A view may give each service of an
incident its own row.
"""

import tempfile
from pathlib import Path
from typing import NamedTuple

from collectors.archives.unpack import unpack
from tests.incidents.hindsight.parts import parts_of
from tests.incidents.hindsight.retelling import differences, is_outage, twin_of, vaguer_aspects
from tests.incidents.hindsight.row_judge import Falsehood, falsehoods, reference_of
from tests.incidents.hindsight.rows import listing_in
from tests.support.paths import ROOT, SHARED

# The bundles of each were collected one after another from one cluster.
SERIES = {name: SHARED / "field" / name for name in ("night", "second-night", "third-night", "standbys", "busy")}
SERIES["busy_night"] = ROOT / "tests/data/busy_night"
LAWS = ("later", "without", "head", "tail", "share")


class View(NamedTuple):
    name: str
    faults: list[tuple[str, Falsehood]]  # each with its row
    vaguer: list[str]


def bundles_of(series):
    return sorted(series.glob("*/in/*.tar.*"))


def longest_bundle(series):
    return max(bundles_of(series), key=lambda bundle: bundle.stat().st_size)


def later_views(series, **options):
    """Yield each incident of the first bundle that has it, as the last bundle that covers it tells it."""
    listings = {bundle.parent.parent.name: listing_in(bundle, **options) for bundle in bundles_of(series)}
    names = sorted(listings, key=lambda name: listings[name].period.latest)
    seen = set()
    for index, name in enumerate(names):
        for row in filter(is_outage, listings[name].rows):
            covering = [later for later in names[index + 1 :] if listings[later].period.earliest <= row.begin.earliest]
            if not covering:
                continue
            last = listings[covering[-1]]
            twin = covering[-1], str(twin_of(row, last) or row)
            if twin not in seen:
                seen.add(twin)
                faults = [(str(row), fault) for fault in differences(row, last)]
                yield View(f"later {name} #{row.number}", faults, [*vaguer_aspects(row, last)])


def partial_views(bundle, laws=LAWS, cuts=3, **options):
    with tempfile.TemporaryDirectory() as scratch:
        unpack(bundle, Path(scratch, "whole"))
        [folder] = Path(scratch, "whole").iterdir()
        whole = listing_in(folder, **options)
        for part in parts_of(folder, whole, cuts):
            if part.name.startswith(tuple(laws)):
                yield view_of(part, part.read(**options), whole)


def view_of(part, listing, whole):
    reference = reference_of(whole)
    faults = [(str(row), fault) for row in listing.rows for fault in dict.fromkeys(falsehoods(row, reference))]
    vaguer = []
    for row in filter(is_outage, whole.rows):
        if part.intact.earliest <= row.begin.earliest and row.end <= part.intact.latest:
            faults += [(f"the whole's {row}", fault) for fault in differences(row, listing)]
            vaguer += vaguer_aspects(row, listing)
    return View(part.name, faults, vaguer)

"""The bundles on which the history is checked: the project's own, and those of the outside data."""

from contextlib import contextmanager
from copy import copy
from dataclasses import replace
from datetime import timezone

import pytest

from ha_report.incident.build import build
from parsers.read import ReadOptions, read
from tests.support.incidents import DATA, copied, unpack_archives
from tests.support.paths import ROOT, SHARED

OWN = [
    *(ROOT / "ha_report" / "demo" / name for name in ("nic", "heartbeat")),
    *sorted(case for case in DATA.glob("*/*") if len(list(case.glob("node0*"))) > 1),
]
_OUTSIDE = {
    "lab": ("lab/captures/*/truth.json", "lab/captures-eras/*/*/truth.json"),
    "field": tuple(f"field/{kind}/*/in" for kind in ("whole", "live", "services")),
    "corpus": ("corpus/dev/hb_report*/truth.json",),
}


def outside(*patterns, suite):
    found = (path for pattern in patterns for path in sorted(SHARED.glob(pattern)))
    marks = [pytest.mark.long, getattr(pytest.mark, suite)]
    return [
        pytest.param(path if path.is_dir() else path.parent, id=str(path.parent.relative_to(SHARED)), marks=marks)
        for path in found
    ]


BUNDLES = [
    *(pytest.param(case, id="/".join(case.parts[-2:])) for case in OWN),
    *(case for suite, patterns in _OUTSIDE.items() for case in outside(*patterns, suite=suite)),
]


@contextmanager
def readings_of(case):
    """Give what the parsers make of a case, from which incidents can be built without reading it again."""
    with copied(case) as folder:
        unpack_archives(folder)
        yield read([(folder, "")], None, timezone.utc, ReadOptions(scratch=folder.parent / "texts"))


def built(readings, keeps=lambda _path: True):
    """Return the incident of those files whose path `keeps` accepts."""
    return build(
        [],
        replace(
            readings,
            inputs=[file for file in readings.inputs if keeps(file.path)],
            events=[event for event in readings.events if keeps(event.file)],
            records=[record for record in readings.records if keeps(record.source.file)],
            snapshots=[copy(snapshot) for snapshot in readings.snapshots if keeps(snapshot.file)],
            facts=[file for file in readings.facts if keeps(file.file)],
        ),
    )

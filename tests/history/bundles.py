"""The bundles on which the history is checked: the project's own, and those of the outside data."""

from contextlib import contextmanager
from copy import copy
from dataclasses import replace
from datetime import UTC

from ha_report.reading.build import build
from parsers.read import ReadOptions, read
from tests.support.all_cases import FIELD, LAB, OWN
from tests.support.cluster_data import DATA, copied, unpack_archives
from tests.support.outside import outside_cases
from tests.support.paths import ROOT

CASES = [
    *LAB,
    *(name for name in FIELD if name.split("/")[1] in ("whole", "live", "services")),
    *(name for name in OWN if name.startswith("rules/") and len(list((DATA.parent / name).glob("node0*"))) > 1),
]
OTHER_FOLDERS = [
    *(ROOT / "ha_report" / "demo" / name for name in ("nic", "heartbeat")),
    *(case for case in outside_cases("corpus/dev") if case.name.startswith("hb_report")),
]


@contextmanager
def readings_of(case):
    """Give what the parsers make of a case, from which cluster data can be built without reading it again."""
    with copied(case) as folder:
        unpack_archives(folder)
        yield read([(folder, "")], None, UTC, ReadOptions(scratch=folder.parent / "texts"))


def built(readings, keeps=lambda _path: True):
    """Return the cluster data of those files whose path `keeps` accepts."""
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

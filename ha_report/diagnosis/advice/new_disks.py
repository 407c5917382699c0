"""Points to the makers' procedures that initialise a disk.  No test runs these programs, so there are no commands."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.preconditions import PRECONDITIONS
from ha_report.results.step import Step


def initialise_drbd_disk(data: ClusterData, resource: str, node: str, drbd_resource: str) -> Iterator[Step]:
    """Yield the step for a disk without metadata; none if DRBD has attached it since."""
    names = {"resource": resource, "node": node, "drbd_resource": drbd_resource}
    if PRECONDITIONS["storage.create_drbd_metadata"](data, names):
        sentence = Phrase(
            "Write new metadata only if this disk is new or was replaced, and is not the last copy of the data. Its contents"
            " are lost, and DRBD copies the data from the other node. Follow “Replacing a failed disk” in the DRBD User's"
            " Guide."
        )
        yield Step(sentence, is_outline=True)


def initialise_sbd_disk(data: ClusterData, resource: str, devices: str) -> Iterator[Step]:
    """Yield the step for a disk without a header; none if there are several, or if any node can read it."""
    if PRECONDITIONS["fence_devices.create_sbd_header"](data, {"resource": resource, "devices": devices}):
        sentence = Phrase(
            "Initialise the disk only if it is new and nothing else uses it. This overwrites its beginning, and sets the"
            " timeouts of fencing. Follow “create” in sbd(8)."
        )
        yield Step(sentence, is_outline=True)

"""Words a file system that is full now, and the step against that."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.configuration import FileSystem
from ha_report.common.phrases import abbreviated_list
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import repairs, system
from ha_report.diagnosis.cause import Cause
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.history.nodes.full_file_systems import writers_to
from ha_report.knowledge.confidence import CERTAIN
from ha_report.results.step import Step


def no_space_title(data: ClusterData, node: str | None, disk: FileSystem) -> Phrase:
    """Return that a file system is full, and which services write to it."""
    words = {"mount": disk.mount, "state": _state_of(disk), "node": node or Phrase("a node")}
    title = Phrase("The file system {mount} {state} on {node}", **words)
    if writers := writers_to(data, node, disk.mount) if node else []:
        return Phrase.counted(
            "{title}, and {resources} writes to it",
            "{title}, and {resources} write to it",
            len(writers),
            title=title,
            resources=abbreviated_list(writers),
        )
    return title


def _state_of(disk: FileSystem) -> Phrase:
    return Phrase("has no inodes left") if disk.of_inodes else Phrase("is full")


def no_space_cause(data: ClusterData, node: str, disk: FileSystem, writer: str | None = None) -> Cause:
    """Return the cause for a full file system, or for the service that cannot write to it."""
    words = {"mount": disk.mount, "node": node, "state": _state_of(disk)}
    if writer:
        title = Phrase("{resource} on {node} cannot write to {mount}, which {state}", resource=writer, **words)
    else:
        title = no_space_title(data, node, disk)
    sentence = Phrase(
        "Free up space in {mount} on {node}, or enlarge it. Never delete a database's transaction logs. This lists what takes the most:",
        **words,
    )
    search = repairs.MOST_FILES if disk.of_inodes else repairs.LARGEST_FOLDERS
    show_free = system.FREE_INODES if disk.of_inodes else system.FREE_SPACE
    return state_cause(title, CERTAIN)._replace(
        fix=(Step.by_hand(sentence, search.fill(path=disk.mount).on(node)),),
        verify=(Step.run(Phrase("{mount} must be below 100 %:", **words), show_free.on(node)),),
    )

"""Words a file system that is full now, and the step against that."""

from ha_report.cluster.model.configuration import FileSystem
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import repairs, system
from ha_report.diagnosis.cause import Cause
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.knowledge.confidence import CERTAIN
from ha_report.results.step import Step


def no_space_cause(node: str, disk: FileSystem, writer: str | None = None) -> Cause:
    """Return the cause for a full file system, or for the service that cannot write to it."""
    state = Phrase("has no inodes left") if disk.of_inodes else Phrase("is full")
    words = {"mount": disk.mount, "node": node, "state": state}
    if writer:
        title = Phrase("{resource} on {node} cannot write to {mount}, which {state}", resource=writer, **words)
    else:
        title = Phrase("The file system {mount} {state} on {node}", **words)
    sentence = Phrase(
        "Free up space in {mount} on {node}, or enlarge it. Never delete a database's transaction logs. This lists what takes the most:",
        **words,
    )
    search = repairs.MOST_FILES if disk.of_inodes else repairs.LARGEST_FOLDERS
    show_free = system.FREE_INODES if disk.of_inodes else system.FREE_SPACE
    return state_cause(title, CERTAIN)._replace(
        fix=(Step.run(sentence, search.fill(path=disk.mount).on(node)),),
        verify=(Step.run(Phrase("{mount} must be below 100 %:", **words), show_free.on(node)),),
    )

"""Removes what would fail the start of a stopped database, before the first step that lets the cluster start it.

The scheduler knows none of these obstacles: the cause of the last failure, a full disk, or a setting that the server
has rejected.  A "copy" is the replicated data of one resource on one node.
"""

from collections.abc import Iterable, Iterator, Sequence
from itertools import islice, takewhile

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.phrases import format_time
from ha_report.common.translation import Phrase
from ha_report.copies.directories import data_directory
from ha_report.copies.lock_files import is_locked
from ha_report.copies.postgresql_layout import linked_directories
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.sources import has_server, source_for
from ha_report.diagnosis.advice.repair_by_hand import UNLOCK_PRIMARY
from ha_report.diagnosis.advice.save_copies import lets_rejoin
from ha_report.diagnosis.probes.can_start import inquiry_into
from ha_report.diagnosis.probes.failed_tasks import ENLARGE_DISK
from ha_report.diagnosis.probes.file_systems import probe_file_system
from ha_report.evidence.rejected_settings import rejected_lines
from ha_report.incidents.failure_records import failure_records
from ha_report.incidents.node_records import node_records
from ha_report.placement.rehearsal.edits import affects_placement
from ha_report.plan.procedures import repairs_of
from ha_report.results.finding import Finding
from ha_report.results.step import Step, StepKind, Steps

_MAX_LINES = 3  # rejected configuration lines of one copy that get a step each


def with_faults_repaired(data: ClusterData, steps: Steps, findings: Sequence[Finding]) -> Steps:
    """Return `steps` with repairs before each start of a stopped database: of known causes, and of full disks."""
    for resource, node in _stopped_copies(data):
        if first_start(data, steps, resource, node) is not None:
            steps = before_first_start(data, steps, resource, node, repairs_of_copy(data, resource, node, findings))
            if all(step.key != (ENLARGE_DISK, node) for step in steps):
                steps = before_first_start(data, steps, resource, node, _steps_to_make_room(data, resource, node))
    return steps


def with_settings_corrected(data: ClusterData, steps: Steps) -> Steps:
    """Return `steps` with a correction, before each database's start, of the settings that the server rejected."""
    for resource, node in _stopped_copies(data):
        steps = before_first_start(data, steps, resource, node, _corrections(data, resource, node))
    return steps


def first_start(data: ClusterData, steps: Steps, resource: str, node: str) -> int | None:
    """Return the index of the first of `steps` that can start `resource` on `node`, or None."""
    for index, step in enumerate(steps):
        if any(lets_rejoin(data, command, resource, node) for command in step.commands):
            return index
    return None


def before_first_start(data: ClusterData, steps: Steps, resource: str, node: str, needed: Iterable[Step]) -> Steps:
    """Return `steps` with the `needed` steps before the first step that can start `resource` on `node`.

    A needed step that the plan already has earlier stays there; one that it has later moves up.
    """
    index = first_start(data, steps, resource, node)
    if index is None:
        return steps
    # A step that removes the lock file stays right before the start, so that the lock guards the copy until then.
    if index and steps[index - 1].key == (UNLOCK_PRIMARY, resource, node):
        index -= 1
    done = {step.key for step in steps[:index]}
    missing = {step.key: step.in_place_of(steps[index]) for step in needed if step.key not in done}
    return *steps[:index], *missing.values(), *(step for step in steps[index:] if step.key not in missing)


def repairs_of_copy(data: ClusterData, resource: str, node: str, findings: Sequence[Finding]) -> Iterator[Step]:
    """Yield the repairs on `node` for the known cause of the last failure of `resource` there.

    That failure may belong to an earlier incident.
    """
    last = {record.fact.id for record in failure_records(data, resource, node)[-1:]}
    for finding in findings:
        if finding.is_current and finding.basis.names_cause and last & set(finding.claim.failures):
            # Take only the steps before the first command that affects placement.  Later ones may rely on that
            # command, as a repair relies on a stop.
            first = takewhile(lambda step: not any(map(affects_placement, step.actions)), repairs_of(finding))
            yield from (step for step in first if _repairs_node(step, resource, node))


def _repairs_node(step: Step, resource: str, node: str) -> bool:
    """Say whether `step` is work on `node` alone, other than rejoining or unlocking the copy of `resource`."""
    is_about_data = step.rejoin is not None or step.key == (UNLOCK_PRIMARY, resource, node)
    return step.kind is StepKind.TASK and not is_about_data and all(node in each.nodes for each in step.commands)


def _stopped_copies(data: ClusterData) -> list[tuple[str, str]]:
    """Return the (resource, node) pair of each copy whose database server is not running."""
    copies = ((resource, node) for resource in replicated_resources(data) for node in node_records(data))
    return [copy for copy in copies if not has_server(data, *copy)]


def _steps_to_make_room(data: ClusterData, resource: str, node: str) -> Iterator[Step]:
    """Yield the fixes for the file systems that hold the data of `resource` on `node`, such as a full disk.

    A locked copy that will get new data from another node needs none: the steps for that check for room themselves.
    """
    gets_new_data = is_locked(data, resource, node) and source_for(data, resource, node)
    inquiry = inquiry_into(data, resource, node)
    if gets_new_data or inquiry is None:
        return
    directories = data_directory(data, resource, node), *linked_directories(data, resource, node).values()
    for directory in filter(None, directories):
        if fault := probe_file_system(inquiry, directory).fault:
            yield from fault.fix


def _corrections(data: ClusterData, resource: str, node: str) -> Iterator[Step]:
    """Yield a step for each configuration line that the server of `resource` on `node` rejected in a reload."""
    for line in islice(rejected_lines(data, resource, node), _MAX_LINES):
        sentence = Phrase(
            "On {node}, correct line {number} of {path}, or the start will fail. The server rejected it in a reload"
            " at {time} ({words}).",
            node=node,
            number=line.number,
            path=line.path,
            time=format_time(line.time_us),
            words=line.reason,
        )
        yield Step(sentence)

"""Full file systems, by the output of df(1) in a bundle."""

from collections.abc import Iterator, Sequence
from pathlib import PurePosixPath

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import machine_facts
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.configuration import FileSystem
from ha_report.cluster.nodes.node_lookups import mount_of
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import status_check, system
from ha_report.diagnosis.cause import Cause
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.no_space import no_space_cause, no_space_title
from ha_report.diagnosis.messages.daemon_problems import daemon_problems
from ha_report.diagnosis.messages.disabled_cib_writes import needs_restart_to_save
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.history.nodes.full_file_systems import full_file_systems, writable_devices
from ha_report.knowledge.confidence import CERTAIN
from ha_report.results.claim import Claim, StateAtEnd
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Step

_OUT_OF_SPACE = "No space left on device"
_CIB_FOLDERS = ("/var/lib/pacemaker/cib", "/var/lib/heartbeat/crm")
_WRITTEN_BY_CLUSTER = (
    *_CIB_FOLDERS, "/var/lib/pacemaker/pengine", "/var/lib/corosync", "/var/lib/pengine",
    "/var/log/pacemaker", "/var/log/cluster", "/var/log/corosync", "/var/run", "/var/tmp", "/run", "/tmp", "/dev/shm",  # noqa: S108 - only named
)  # fmt: skip


@rule("disk-full")
def disk_full(data: ClusterData) -> Iterator[Finding]:
    """Say that a file system to which the cluster writes is full, if no daemon reports it."""
    reported = {
        event.writer for problem in daemon_problems(data) for event in problem.events if _OUT_OF_SPACE in event.text
    }
    for node, facts in machine_facts(data):
        for disk in facts.file_systems:
            is_clusters = disk.is_exhausted and _is_written_by_cluster(disk.mount)
            if is_clusters and node not in reported and not _is_apart_from_cib(data, node, disk):
                yield _disk_finding(data, node, disk)


def _is_apart_from_cib(data: ClusterData, node: str | None, disk: FileSystem) -> bool:
    """Say whether the node's mounts show that the configuration is saved on another file system."""
    mounts = [mount_of(data, node, folder) for folder in _CIB_FOLDERS] if node else [None]
    return all(mount is not None and mount.directory != disk.mount for mount in mounts)


@rule("file-system-full", after_others=True)
def file_system_full(data: ClusterData, findings: Sequence[Finding]) -> Iterator[Finding]:
    """Warn of a local, writable file system that has no space or no inodes left, unless another finding names it."""
    if not full_file_systems(data):
        return
    proofs = (proof for each in findings for proof in (each.evidence, *(part.proof for part in each.wording.parts)))
    cited = {(line.file, line.line) for proof in proofs for line in proof}
    for node, full in full_file_systems(data).items():
        devices = {mount: mount for mount in full} | writable_devices(data, node)
        for mounts in grouped(full, devices.get).values():
            if cited.isdisjoint(full[mount].source for mount in mounts):
                disk, claim = full[mounts[0]], Claim(at_end=StateAtEnd(is_live_warning=True))
                draft = Finding(severity="warning", evidence=quotes(data, [disk.source]), claim=claim)
                yield decided_finding(data, trouble_of_state(node=node), draft, _full_disk_cause(data, node, disk))


def _full_disk_cause(data: ClusterData, node: str, disk: FileSystem) -> Cause:
    """Return the cause for `disk`.  Free space is not enough if Pacemaker has given up writing the CIB to it."""
    cause = no_space_cause(data, node, disk)
    may_hold_cib = any(PurePosixPath(folder).is_relative_to(disk.mount) for folder in _CIB_FOLDERS)
    if may_hold_cib and not _is_apart_from_cib(data, node, disk) and needs_restart_to_save(data, node):
        return cause._replace(fix=(*cause.fix, _restart_step(node)))
    return cause


def _restart_step(node: str | None) -> Step:
    sentence = Phrase(
        "Once you have freed space, restart Pacemaker on {node|the node} at a quiet time; until then it saves nothing.",
        node=node,
    )
    return Step(sentence)


def _is_written_by_cluster(mount: str) -> bool:
    """Say whether one of the cluster's directories is at or below a mount point."""
    return any(PurePosixPath(directory).is_relative_to(mount) for directory in _WRITTEN_BY_CLUSTER)


def _disk_finding(data: ClusterData, node: str | None, disk: FileSystem) -> Finding:
    impact = Phrase(
        "Pacemaker keeps its configuration and its logs in /var. After a failed write it no longer saves"
        " configuration changes on that node, and they are lost when all nodes restart."
    )
    trouble = trouble_of_state(node=node)
    offer = state_cause(no_space_title(data, node, disk), CERTAIN)
    draft = Finding(
        wording=FindingWording(parts=(Part(Aspect.MEANING, impact),)),
        evidence=quotes(data, [disk.source]),
        steps=(
            Step.by_hand(
                Phrase(
                    "Free space on {mount}. Never delete a database's transaction logs, or anything below"
                    " /var/lib/pacemaker/cib. Check what is using the space:",
                    mount=disk.mount,
                ),
                system.LARGEST_FILES,
            ),
            _restart_step(node),
        ),
        checks=(
            Step.run(Phrase("{mount} must show less than 100 %:", mount=disk.mount), system.FREE_SPACE),
            status_check(data),
        ),
    )
    return decided_finding(data, trouble, draft, offer)

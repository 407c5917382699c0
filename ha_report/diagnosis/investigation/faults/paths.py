"""Finds faults of files and directories: missing, inaccessible, different from a peer's, or on a full file system."""

import posixpath
import shlex
from collections.abc import Iterator, Sequence

from ha_report.diagnosis.advice import repairs, set_parameter, system
from ha_report.diagnosis.investigation.error_classes import CONTENT_ERRORS, classify_message
from ha_report.diagnosis.investigation.faults.inquiry import Fault, Inquiry
from ha_report.diagnosis.investigation.faults.permissions import (
    execute_bit_fault,
    foreign_owner_fault,
    permission_fault,
    service_access_fault,
)
from ha_report.diagnosis.investigation.faults.service_config import SHARED_FOLDERS, service_lines
from ha_report.diagnosis.investigation.faults.verify_candidate_causes import verify_not_mounted
from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.incident import Incident
from ha_report.incident.lines.gathered_sections import gathered_sections
from ha_report.incident.lines.message_clarity import Clarity, clarity
from ha_report.incident.lines.named_things import Error, Message
from ha_report.incident.model.configuration import FileSystem
from ha_report.incident.model.core import Source
from ha_report.incident.model.node_system import PathStatus
from ha_report.incident.nodes.node_lookups import first_missing_ancestor, full_file_system, mount_of
from ha_report.incident.nodes.node_paths import (
    has_fixed_content,
    is_below,
    is_log_path,
    is_program_path,
    is_volatile,
    provider_of,
    status_of,
    statuses_of,
)
from ha_report.incident.nodes.node_system import system_of
from ha_report.incident.nodes.service_config_differences import config_files
from ha_report.incident.operations.failed_and_healthy_periods import last_good_start
from ha_report.incident.wording.phrases import listed
from ha_report.knowledge.confidence import CERTAIN, LIKELY, POSSIBLE, Confidence
from ha_report.times import SECOND
from ha_report.translation import Phrase

_KERNEL_DIRECTORIES = (
    "/dev",
    "/proc",
    "/sys",
)  # agents create these by activating storage, so their symptoms are more specific
NODE_SPECIFIC_SUFFIXES = (
    ".key",
    ".crt",
    ".pem",
    ".cer",
    ".cert",
    ".csr",
    ".keytab",
    "/debian.cnf",
)  # such files often differ on purpose
_EXECUTION_WORDS = lazy_compile(r"(?i)exec|spawn|\b(?:ba|da)?sh: |line \d+: |: \d+: ")
_OWNER_EXECUTE = 0o100


def path_faults(inquiry: Inquiry) -> Iterator[Fault | None]:
    """Report what is wrong with each path that a message or a parameter names, and with the service's configuration."""
    for find, errors in (
        (missing_path_fault, (Error.MISSING,)),
        (permission_fault, (Error.DENIED,)),
        (execute_bit_fault, (Error.MISSING,)),
        (_read_only_mount_fault, (Error.READ_ONLY,)),
        (content_difference_fault, CONTENT_ERRORS),
    ):
        confidence_by_path = {
            path: confidence
            for confidence, text in reversed([*inquiry.texts(*errors)])
            for path in _paths_in(inquiry, text)
        }
        confidence_by_path = dict.fromkeys(_paths_of_service(inquiry), POSSIBLE) | confidence_by_path
        names_any_path = any(_paths_in(inquiry, message) or message.programs for message in inquiry.messages)
        if inquiry.reports(*errors) and not names_any_path and find is not content_difference_fault:
            # The message has a relative name, or none.  Another node must then show that the path is not as it should be.
            compared = (
                path
                for path in confidence_by_path
                if path_on_peer(inquiry, path) or path in inquiry.parameters.values()
            )
            confidence_by_path |= dict.fromkeys(compared, LIKELY)
        for path, confidence in confidence_by_path.items():
            if not is_below(path, *_KERNEL_DIRECTORIES):
                yield find(inquiry, path, confidence)
    for text in (*inquiry.messages, *inquiry.context):
        if "ermission denied" in text.words:
            yield from (noexec_mount_fault(inquiry, path) for path in text.paths if _is_executed(inquiry, path, text))
    yield from _newly_inaccessible_faults(inquiry)
    yield foreign_owner_fault(inquiry)


def _paths_in(inquiry: Inquiry, message: Message) -> list[str]:
    """Return the paths in a message. For an error, include known paths that it names only by their base name."""
    if not message.errors:
        return message.paths
    names, words = set(message.file_names), set(message.names)
    known = (path for path in statuses_of(inquiry.incident, inquiry.node) if posixpath.basename(path) in names)
    programs = (
        value for value in inquiry.parameters.values() if is_program_path(value) and posixpath.basename(value) in words
    )
    return [*message.paths, *known, *programs]


def _configured_paths(inquiry: Inquiry) -> list[str]:
    return [path for line in service_lines(inquiry) if "/" in line.text for path in Message(line.text).paths]


def _newly_inaccessible_faults(inquiry: Inquiry) -> Iterator[Fault | None]:
    """Report the configured paths that became inaccessible since the last start, unless a message is more specific."""
    worked_us = last_good_start(inquiry.incident, inquiry.resource, None, inquiry.trouble.time_us) or 0
    is_unspecific = not any(
        message.paths or (Error.DENIED not in message.errors and clarity(message.words) >= Clarity.EVENT)
        for message in inquiry.messages
    )
    for path in _configured_paths(inquiry) if is_unspecific and worked_us else ():
        status = status_of(inquiry.incident, inquiry.node, path)
        if status and status.exists and has_fixed_content(path) and (status.changed_us or 0) + SECOND >= worked_us:
            yield service_access_fault(inquiry, path)


def _is_executed(inquiry: Inquiry, path: str, message: Message) -> bool:
    status = status_of(inquiry.incident, inquiry.node, path)
    if status is None:
        # A shell says the same of a file into which it cannot redirect output.
        return is_program_path(path) or (_EXECUTION_WORDS.search(message.words) is not None and not is_log_path(path))
    return status.kind == "file" and bool((status.mode or 0) & _OWNER_EXECUTE)


def noexec_mount_fault(inquiry: Inquiry, path: str) -> Fault | None:
    """Return a fault if a program is on a noexec file system, even one that the cluster has since unmounted."""
    incident = inquiry.incident
    provider, mount = provider_of(incident, path, inquiry.resource), mount_of(incident, inquiry.node, path)
    options = provider.parameters.get("options", "").split(",") if provider else []
    if provider and "noexec" in options:
        directory, source = provider.parameters.get("directory", ""), provider.parameter_sources.get("options")
        others = ",".join(option for option in options if option != "noexec") or "defaults"
        step = Phrase("Remove noexec from the options of {resource}:", resource=provider.id)
        fix = step, *set_parameter(incident, provider.id, "options", others)
    elif mount and "noexec" in mount.options and not provider:
        directory, source = mount.directory, mount.source
        words = {"path": path, "node": inquiry.node, "mount": directory}
        fix = (Phrase("Move {path} to another file system, or mount {mount} on {node} without noexec.", **words),)
    else:
        return None
    fact = Phrase("No program can be run from {mount}, whatever its mode is.", mount=directory)
    title = Phrase("{path} is on {mount}, which is mounted noexec", path=path, mount=directory)
    return Fault(CERTAIN, path, title, (inquiry.fact(fact, source),), fix, kind="no-access")


def _paths_of_service(inquiry: Inquiry) -> Iterator[str]:
    """Yield the known paths below the folders of the files in /etc that parameters name, and those named after the service."""
    folders = {posixpath.dirname(value) for value in inquiry.parameters.values() if value.startswith("/etc/")}
    names = {*inquiry.service_names, inquiry.trouble.agent_type or inquiry.resource}
    for path in statuses_of(inquiry.incident, inquiry.node):
        if is_below(path, *folders - SHARED_FOLDERS) or not names.isdisjoint(path.split("/")):
            yield path
    yield from _configured_paths(inquiry)


def path_on_peer(inquiry: Inquiry, path: str) -> tuple[str, PathStatus] | None:
    """Return the first other node that has a path, and its status there."""
    statuses = ((peer, status_of(inquiry.incident, peer, path)) for peer in inquiry.peers)
    return next(((peer, status) for peer, status in statuses if status and status.exists), None)


def missing_path_fault(inquiry: Inquiry, path: str, confidence: Confidence) -> Fault | None:
    """Report the first part of a path that does not exist, unless the service would create it."""
    missing = first_missing_ancestor(inquiry.incident, inquiry.node, path)
    if missing is None:
        return None
    if link := _dangling_link_fault(inquiry, missing.path, confidence):
        return link
    if unmounted := _unmounted_fault(inquiry, missing.path, confidence):
        return unmounted
    peer_and_status = path_on_peer(inquiry, missing.path)
    is_folder, is_output = missing.path != path, is_log_path(path) or (is_volatile(path) and not is_below(path, "/dev"))
    if is_output and not (is_folder and (confidence == CERTAIN or not is_volatile(path))):
        return None  # the service would make it
    words = {"path": missing.path, "node": inquiry.node}
    title = Phrase("the directory {path} is missing", **words) if is_folder else Phrase("{path} is missing", **words)
    verify = inquiry.on_node(Phrase("{path} must exist:", **words), system.PATH_PARTS.fill(path=missing.path))
    if peer_and_status is not None:
        peer, peer_status = peer_and_status
        differs = Phrase("{peer} has {path}; {node} does not.", peer=peer, **words)
        fix = (
            _steps_to_create_directory(inquiry, peer_status)
            if is_output
            else _steps_to_copy_from_peer(inquiry, peer, peer_status.path)
        )
        return Fault(
            confidence,
            missing.path,
            title,
            (inquiry.difference(differs, missing.source, peer_status.source),),
            fix,
            verify,
            "no-path",
        )
    if confidence == POSSIBLE:
        return None
    step = (
        Phrase("Create the directory {path} on {node}, and let the service's account write to it.", **words)
        if is_output
        else Phrase("Restore {path} on {node}, or correct the setting that names it.", **words)
    )
    fact = inquiry.fact(Phrase("{path} does not exist on {node}.", **words), missing.source)
    return Fault(confidence, missing.path, title, (fact,), (step,), verify, "no-path")


def _steps_to_create_directory(inquiry: Inquiry, peer_status: PathStatus) -> tuple[str, ...]:
    mode = "" if peer_status.mode is None else f"{peer_status.mode:o}"
    names = {"path": peer_status.path, "owner": peer_status.owner or "", "group": peer_status.group or "", "mode": mode}
    step = Phrase(
        "Create {path} on {node}, with the owner and mode of the other node:", path=peer_status.path, node=inquiry.node
    )
    tmpfiles_note = Phrase("/run is emptied at each boot, so add the directory to /etc/tmpfiles.d, too.")
    return inquiry.on_node(
        step,
        repairs.CREATE_DIRECTORY.fill(**names),
        tmpfiles_note if is_below(peer_status.path, "/run", "/var/run") else None,
    )


def _steps_to_copy_from_peer(inquiry: Inquiry, peer: str, path: str) -> tuple[str, ...]:
    """Return the steps to get a path that only the peer has.

    Only static files are copied, because a copy of a service's data would be out of date or inconsistent.
    """
    words = {"path": path, "peer": peer, "node": inquiry.node}
    if is_below(path, "/dev"):
        return (Phrase("Attach the disk to {node}, under the name {path}.", **words),)
    if not has_fixed_content(path):
        return (Phrase("Restore or create {path} on {node}, with the same owner and mode as on {peer}.", **words),)
    copy = repairs.COPY_FROM.fill(peer=peer, remote=shlex.quote(f".{path}"))
    return inquiry.on_node(Phrase("Copy {path} from {peer} to {node}:", **words), copy)


def content_difference_fault(inquiry: Inquiry, path: str, confidence: Confidence) -> Fault | None:
    """Report a file that should be the same as on the other node, and is not."""
    local_status, peer_and_status = status_of(inquiry.incident, inquiry.node, path), path_on_peer(inquiry, path)
    if local_status is None or peer_and_status is None or not has_fixed_content(path):
        return None
    peer, peer_status = peer_and_status
    if (
        None in (local_status.checksum, peer_status.checksum)
        or local_status.checksum == peer_status.checksum
        or inquiry.is_unchanged(local_status)
    ):
        return None
    was_modified_in_period = max(local_status.modified_us or 0, peer_status.modified_us or 0) >= (
        inquiry.incident.window_us[0] or 0
    )
    if confidence == POSSIBLE and not was_modified_in_period and path.endswith(NODE_SPECIFIC_SUFFIXES):
        return None
    texts = (config_files(inquiry.incident, node).get(path) for node in (inquiry.node, peer))
    if all(text and text.is_whole for text in texts):  # their lines are compared
        return None
    fault = differing_file_fault(inquiry, peer, local_status, peer_status)
    is_shorter = local_status.size is not None and local_status.size < (peer_status.size or 0)
    if confidence == CERTAIN and is_shorter and inquiry.reports(Error.SYNTAX):
        sizes = {"size": str(local_status.size), "other": str(peer_status.size)}
        title = Phrase("it rejects {path}, which has {size} bytes ({peer}: {other})", path=path, peer=peer, **sizes)
        fault = fault._replace(title=title)
    replace = inquiry.on_node(
        Phrase("If the file should be the same on all nodes, back it up and copy the one from {peer}:", peer=peer),
        repairs.KEEP_COPY.fill(path=path),
        repairs.COPY_FROM.fill(peer=peer, remote=shlex.quote(f".{path}")),
    )
    return fault if confidence == POSSIBLE else fault._replace(confidence=LIKELY, fix=(*fault.fix, *replace))


def differing_file_fault(inquiry: Inquiry, peer: str, local_status: PathStatus, peer_status: PathStatus) -> Fault:
    """Report that a file differs between two nodes, with the step that compares them."""
    words = {"path": local_status.path, "peer": peer, "node": inquiry.node}
    differs = inquiry.difference(
        Phrase("{path} differs between {node} and {peer}.", **words), local_status.source, peer_status.source
    )
    step = Phrase("Compare {path} on {node} with the one on {peer}:", **words)
    compare = repairs.COMPARE_WITH.fill(peer=peer, remote=shlex.quote(local_status.path), path=local_status.path)
    return inquiry.risk("other-content", local_status.path, differs, step, compare)


def full_disk_fault(inquiry: Inquiry, path: str, confidence: Confidence) -> Fault | None:
    """Report the file system of a path, if it has no space or no inodes left."""
    disk = full_file_system(inquiry.incident, inquiry.node, path)
    mount = mount_of(inquiry.incident, inquiry.node, path)
    if disk is None or (mount and "ro" in mount.options):  # images are always full
        return None
    return no_space_fault(inquiry, disk, confidence)


def no_space_fault(inquiry: Inquiry, disk: FileSystem, confidence: Confidence) -> Fault:
    """Report that a file system has no space or no inodes left."""
    words = {"mount": disk.mount, "node": inquiry.node}
    if disk.of_inodes:
        title = Phrase("the file system {mount} has no inodes left", **words)
        fact = Phrase("df shows that {mount} has no inodes left on {node}.", **words)
        step = Phrase(
            "Delete unneeded files from {mount} on {node}. This lists the directories with the most files:", **words
        )
    else:
        title = Phrase("the file system {mount} is full", **words)
        fact = Phrase("df shows that {mount} is full on {node}.", **words)
        step = Phrase("Free up space in {mount} on {node}, or enlarge it. This lists what takes the most:", **words)
    search = repairs.MOST_FILES if disk.of_inodes else repairs.LARGEST_FOLDERS
    verify = (
        Phrase("{mount} must be below 100 %:", **words),
        system.FREE_INODES if disk.of_inodes else system.FREE_SPACE,
    )
    fix = inquiry.on_node(step, search.fill(path=disk.mount))
    return Fault(
        confidence, disk.mount, title, (inquiry.fact(fact, disk.source),), fix, inquiry.on_node(*verify), "no-space"
    )


def _read_only_mount_fault(inquiry: Inquiry, path: str, confidence: Confidence) -> Fault | None:
    mount = mount_of(inquiry.incident, inquiry.node, path) if inquiry.reports(Error.READ_ONLY) else None
    if mount is None or "ro" not in mount.options:
        return None
    fact = Phrase("{mount} is mounted read-only on {node}.", mount=mount.directory, node=inquiry.node)
    title = Phrase("{mount} is mounted read-only", mount=mount.directory)
    return Fault(confidence, mount.directory, title, (inquiry.fact(fact, mount.source),), ())


def generic_fix_steps(node: str, error: str, files: Sequence[str] = ()) -> tuple[str, ...]:
    """Return a step, if any, for an error that no collected fact explains.

    `files` are the service's configuration files.
    """
    message = classify_message(error)
    words = {"node": node}
    paths = [
        path
        for path in message.paths
        if not is_log_path(path) and not is_program_path(path) and "/usr/lib/python" not in path
    ]
    if len(paths) == 1 and message.errors == {Error.MISSING}:
        return (Phrase("Restore {path} on {node}, or correct the setting that names it.", path=paths[0], node=node),)
    if paths and Error.EXHAUSTED not in message.errors:
        return (Phrase("On {node}, correct what the message reports about {paths}.", paths=listed(paths), **words),)
    if message.errors == {Error.MISSING}:
        return (Phrase("On {node}, restore what the message reports as missing.", **words),)
    if files:
        return (
            Phrase("On {node}, check whether a setting in {paths} causes this error.", paths=listed(files), **words),
        )
    return ()


def _dangling_link_fault(inquiry: Inquiry, path: str, confidence: Confidence) -> Fault | None:
    """Return a fault if a path that seems to be missing is a symbolic link without a target."""
    link = missing_link_target(inquiry.incident, inquiry.node, path)
    if link is None:
        return None
    target, source = link
    words = {"path": path, "target": target, "node": inquiry.node}
    fact = Phrase("On {node}, {path} is a link to {target}, which does not exist.", **words)
    step = Phrase("On {node}, restore {target}, or point {path} to what has replaced it.", **words)
    title = Phrase("the target of the link {path} is missing", **words)
    return Fault(confidence, path, title, (inquiry.fact(fact, source),), (step,), kind="no-path")


def missing_link_target(incident: Incident, node: str, path: str) -> tuple[str, Source] | None:
    """Return the absolute target of a dangling link, and the line that shows it; None for any other path."""
    lines = gathered_sections(incident, node, "culprits.txt").get("links", ())
    links = [(*line.text.partition("\t")[::2], Source(line.file, line.line)) for line in lines]
    links += [(row.word(0), row.word(1), row.source) for row in system_of(incident, node).needs if row.kind == "link"]
    for link, target, source in links:
        if link == path and first_missing_ancestor(incident, node, path):
            return posixpath.normpath(posixpath.join(posixpath.dirname(path), target)), source
    return None


def _unmounted_fault(inquiry: Inquiry, path: str, confidence: Confidence) -> Fault | None:
    """Report the file system that /etc/fstab lists for a missing path, if it is not mounted."""
    result = verify_not_mounted(inquiry._replace(named={"subject": path}))
    if not result.holds:
        return None
    words = {"path": path, "mount": result.names["mount"], "node": inquiry.node}
    title = Phrase("{path} is missing, because {mount} is not mounted", **words)
    step = Phrase("Mount {mount} on {node}.", **words)
    return Fault(confidence, path, title, (inquiry.fact(result.fact, *result.sources),), (step,), kind="no-path")

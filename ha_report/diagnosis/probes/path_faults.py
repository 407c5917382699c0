"""Probes the paths that a failed service names or uses, and judges whether its messages agree with what is broken."""

import posixpath
from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.constraint_graph import is_linked
from ha_report.cluster.model.probe_state import ProbeState
from ha_report.cluster.nodes.node_paths import (
    cluster_links,
    cluster_mounts,
    is_below,
    is_log_path,
    is_program_path,
    is_system_directory,
    provider_of,
    status_of,
    statuses_of,
)
from ha_report.cluster.nodes.service_needs import needs_of
from ha_report.cluster.nodes.shared_volumes import mounted_by_node, shared_volume_of
from ha_report.cluster.nodes.unit_setup import paths_in
from ha_report.common.message_clarity import Clarity, clarity
from ha_report.common.safe_regex import lazy_compile
from ha_report.diagnosis.probes.access import (
    foreign_owner_fault,
    other_rights_fault,
    probe_access,
    wanted_access,
)
from ha_report.diagnosis.probes.file_systems import noexec_mount_fault, read_only_mount_fault
from ha_report.diagnosis.probes.inquiry import Fault, Inquiry, per_inquiry
from ha_report.diagnosis.probes.parameters import PROGRAM_PARAMETER
from ha_report.diagnosis.probes.paths import missing_input_fault, probe_content
from ha_report.diagnosis.probes.service_config import SHARED_FOLDERS, service_lines
from ha_report.diagnosis.symptom_match import CONTENT_ERRORS
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import CERTAIN, LIKELY, POSSIBLE, Confidence
from ha_report.logs.lines.named_things import Error, Message

_KERNEL_DIRECTORIES = (
    "/dev",
    "/proc",
    "/sys",
)  # paths here appear when an agent activates storage; its symptoms cover them
_MAX_NAMED = 3  # more paths in one message are a search path
_EXECUTION_WORDS = lazy_compile(r"(?i)exec|spawn|\b(?:ba|da)?sh: |line \d+: |: \d+: ")
_WRITING_WORDS = lazy_compile(r"(?i)\b(?:writ|creat|mkdir|read-?only)")
_REFUSAL_WORDS = lazy_compile(r"(?i)(?<![/.-])\b(?:denied|forbidden|unauthori[sz]ed|not (?:allowed|permitted))\b")
_PRESENCE_WORDS = lazy_compile(r"(?i)\b(?:exists,? but|already exists|file exists)\b")
_TEXT_SETTINGS = frozenset({"Environment", "Description", "Documentation"})  # systemd opens no path in these
_OWNER_EXECUTE = 0o100
# The errors that each kind of fault causes.
ERRORS_OF_PATH_FAULTS = {
    "no-path": {Error.MISSING, Error.LIBRARY},
    "no-access": {Error.DENIED},
    "other-mount": {Error.MISSING, Error.DENIED, Error.READ_ONLY},
    "other-content": {*CONTENT_ERRORS},
}


def path_faults(inquiry: Inquiry) -> Iterator[Fault | None]:
    """Report what is wrong with each path that a message names or the service uses."""
    naming = _messages_by_path(inquiry)
    used = _used_paths(inquiry)
    mentioned = (path for text in inquiry.context for path in text.paths)
    for path in dict.fromkeys((*naming, *used, *mentioned, *_paths_of_service(inquiry))):
        if is_below(path, *_KERNEL_DIRECTORIES):
            continue
        is_used_or_named = path in used or path in naming
        for fault in filter(None, _faults_of(inquiry, path, naming.get(path, []))):
            is_missing = fault.kind == "no-path"
            if is_missing and not is_used_or_named and _is_cluster_link(inquiry, path):
                continue
            is_needed = is_used_or_named or (is_below(path, "/etc") and posixpath.dirname(path) in used)
            # A new fault counts even if no message agrees with it.  Whether a missing path matters without a message
            # is left to the probe of the recorded needs.
            is_new = fault.is_new and is_needed and not is_missing
            title = fault.title
            if fault.only_locates and _is_in_first_message(inquiry, path):
                title = ""  # that message already says where to look, so its own words are the better title
            yield fault._replace(confidence=agreement(inquiry, fault, path), title=title, is_new=is_new)
    yield foreign_owner_fault(inquiry)


def _is_in_first_message(inquiry: Inquiry, path: str) -> bool:
    """Say whether the first of the messages that the finding quotes names a path."""
    return bool(inquiry.messages) and path in inquiry.messages[0].paths


def shared_volume_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the faults that messages point to on a file system which the service had here, and another node has now."""
    data = inquiry.data
    for directory in sorted(cluster_mounts(data)):
        mounted = mounted_by_node(data, directory)
        holder = next((node for node, is_mounted in mounted.items() if is_mounted), None)
        if holder is None or mounted.get(inquiry.node) is not False or not _moves_with(inquiry, directory):
            continue
        if holder in present_state(data).location(inquiry.resource).running:
            continue  # the files are good enough there
        for fault in path_faults(inquiry._replace(node=holder, peers=())):
            if fault and fault.confidence != POSSIBLE and shared_volume_of(data, fault.culprit) == directory:
                yield fault


def _moves_with(inquiry: Inquiry, directory: str) -> bool:
    """Say whether the cluster mounts a directory wherever it starts the resource, and before that."""
    volume = provider_of(inquiry.data, directory, inquiry.resource)
    kinds = ("order", "colocation")
    return volume is not None and all(is_linked(inquiry.data, kind, inquiry.resource, volume.id) for kind in kinds)


def _is_cluster_link(inquiry: Inquiry, path: str) -> bool:
    """Say whether a resource creates a path as a link, so that it is absent wherever that resource does not run."""
    return is_below(path, *cluster_links(inquiry.data))


def _faults_of(inquiry: Inquiry, path: str, messages: list[Message]) -> Iterator[Fault | None]:
    """Probe a path's mount options, access, existence and content.  `messages` are those that name it."""
    errors = {*message.errors for message in messages}
    if Error.READ_ONLY in errors:
        yield read_only_mount_fault(inquiry, path)
    denials = (text for text in (*messages, *inquiry.context) if "ermission denied" in text.words)
    if any(path in text.paths and _is_executed(inquiry, path, text) for text in denials):
        fault = noexec_mount_fault(inquiry, path)
        yield fault._replace(confidence=CERTAIN) if fault else None
    is_written = any(_WRITING_WORDS.search(message.words) for message in messages)
    wanted = wanted_access(inquiry, path, is_written=is_written)
    if _is_own_program(inquiry, path):
        wanted = "x"
    elif messages and not (is_written or errors):
        wanted = wanted.replace("w", "")  # naming a path does not show that the service wants to write there
    access = probe_access(inquiry, path, wanted)
    content = probe_content(inquiry, path).fault
    is_damaged = content is not None and not content.only_locates
    # Whatever damaged a file may also have changed its owner, which then matters only if a denial is reported.
    if inquiry.reports(Error.DENIED) or not is_damaged:
        yield access.fault
    if access.fault is None and (Error.DENIED in errors or access.state is ProbeState.UNKNOWN):
        yield other_rights_fault(inquiry, path)  # some programs refuse a file that is too open
    yield missing_input_fault(inquiry, path, is_reported=bool(errors & {Error.MISSING, Error.DENIED}))
    yield content


def agreement(inquiry: Inquiry, fault: Fault, path: str) -> Confidence:
    """Return how well the messages agree with the fault of a path, on the object and on the kind of fault."""
    naming, errors = _messages_by_path(inquiry), _errors_of(fault)
    if fault.confidence == CERTAIN or any(message.errors & errors for message in naming.get(path, ())):
        return CERTAIN
    is_ambiguous = fault.kind == "no-path" and _has_namesake(inquiry, path)
    about_path = (each for each in naming.get(path, ()) if path in each.paths or not is_ambiguous)
    if any(_leaves_reason_open(message, fault) for message in about_path):
        return LIKELY
    if fault.kind in ("no-access", "no-path") and _is_own_program(inquiry, path):
        return LIKELY
    names_other_object = bool(naming) or any(message.programs for message in inquiry.messages)
    is_suspect = fault.is_new or fault.rc or path in inquiry.parameters.values()
    reports = (message for message in inquiry.messages if message.errors & errors)
    if is_suspect and not names_other_object and any(_may_concern(inquiry, each, path) for each in reports):
        return LIKELY
    return POSSIBLE


def _may_concern(inquiry: Inquiry, message: Message, path: str) -> bool:
    """Say whether a message that names no path may be about this one.  systemd opens only what the unit tells it to."""
    unit = inquiry.unit
    if unit.is_whole and message.words.startswith(f"{unit.name}: "):
        settings = unit.all(*{line.name for line in unit.lines} - _TEXT_SETTINGS)
        return any(path in paths_in(setting) for setting in settings)
    return True


def _has_namesake(inquiry: Inquiry, path: str) -> bool:
    """Say whether a file of the same name exists, which a message without its directory may mean instead."""
    return posixpath.basename(path) in _existing_names(inquiry.data, inquiry.node)


@per_cluster
def _existing_names(data: ClusterData, node: str) -> frozenset[str]:
    return frozenset(posixpath.basename(each.path) for each in statuses_of(data, node).values() if each.exists)


def _is_own_program(inquiry: Inquiry, path: str) -> bool:
    """Say whether a path is the program that a stock agent has failed to start.  No message needs to blame it."""
    trouble, status = inquiry.trouble, inquiry.status(path)
    if (
        trouble.operation != "start"
        or not trouble.has_agent_of("ocf:heartbeat")
        or (status and status.kind == "directory")
    ):
        return False
    return any(value == path and PROGRAM_PARAMETER.fullmatch(name) for name, value in inquiry.parameters.items())


def _errors_of(fault: Fault) -> set[Error]:
    errors = ERRORS_OF_PATH_FAULTS[fault.kind]
    if fault.kind == "no-path" and is_system_directory(posixpath.dirname(fault.culprit)):
        return errors | {Error.DENIED}  # the service tries to create it there
    if fault.kind == "no-access" and is_program_path(fault.culprit):
        return errors | {Error.MISSING}  # agents report a program that they cannot execute as not found
    return errors


def _leaves_reason_open(message: Message, fault: Fault) -> bool:
    """Say whether a message about a path gives no reason that would contradict its fault."""
    if message.errors:
        return False
    if fault.kind != "no-access" and _REFUSAL_WORDS.search(message.words):
        return False
    if fault.kind == "no-path" and _PRESENCE_WORDS.search(message.words):
        return False
    if fault.kind == "no-access" and not fault.is_new:
        return False  # the access that a service needs is only assumed, and it may always have lacked it
    return fault.kind in ("no-path", "other-content") or clarity(message.words) < Clarity.REASON


@per_inquiry
def _messages_by_path(inquiry: Inquiry) -> dict[str, list[Message]]:
    """Return the messages that name each path, in full or by its base name."""
    naming: dict[str, list[Message]] = {}
    programs = [value for value in inquiry.parameters.values() if is_program_path(value)]
    for message in inquiry.messages:
        paths = message.paths if len(message.paths) <= _MAX_NAMED else []
        if Error.LIBRARY in message.errors:  # the others are where it searched
            paths = [path for path in paths if ".so" in path]
        # A bare file name means a path that the service uses or else, if the message has an error, any known path.
        names = set(message.file_names)
        known = statuses_of(inquiry.data, inquiry.node) if message.errors else ()
        by_name = [path for path in _used_paths(inquiry) if posixpath.basename(path) in names]
        paths += by_name or [path for path in known if posixpath.basename(path) in names]
        paths += [path for path in programs if message.errors and posixpath.basename(path) in message.names]
        for path in paths:
            naming.setdefault(path, []).append(message)
    return naming


@per_inquiry
def _used_paths(inquiry: Inquiry) -> dict[str, None]:
    """Return, in order, the paths that the service's unit, parameters and configuration name, or that it has open."""
    kinds = ("program", "required", "writes", "reads", "cwd", "names", "config", "optional", "usual")
    paths = [need.path for need in needs_of(inquiry.data, inquiry.node, inquiry.resource).paths(*kinds)]
    for peer in inquiry.peers[:1]:
        paths += [need.path for need in needs_of(inquiry.data, peer, inquiry.resource).paths("writes", "reads")]
    return dict.fromkeys(path for path in (*inquiry.parameters.values(), *paths) if path.startswith("/"))


def _paths_of_service(inquiry: Inquiry) -> Iterator[str]:
    """Yield the known paths below the folders of the files in /etc that parameters name, and those named after the service."""
    folders = {posixpath.dirname(value) for value in inquiry.parameters.values() if value.startswith("/etc/")}
    folders -= SHARED_FOLDERS
    names = {*inquiry.service_names, inquiry.trouble.agent_type or inquiry.resource}
    for path in statuses_of(inquiry.data, inquiry.node):
        if is_below(path, *folders) or not names.isdisjoint(path.split("/")):
            yield path
    yield from _configured_paths(inquiry)


def _configured_paths(inquiry: Inquiry) -> list[str]:
    return [*Message(line.text).paths for line in service_lines(inquiry) if "/" in line.text]


def _is_executed(inquiry: Inquiry, path: str, message: Message) -> bool:
    status = status_of(inquiry.data, inquiry.node, path)
    if status is None:
        # A shell says the same of a file into which it cannot redirect output.
        return is_program_path(path) or (_EXECUTION_WORDS.search(message.words) is not None and not is_log_path(path))
    return status.kind == "file" and status.mode is not None and bool(status.mode & _OWNER_EXECUTE)

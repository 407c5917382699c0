"""The probes of a path: whether it exists, and whether its content is what the service needs."""

import posixpath
import shlex
from collections.abc import Iterator
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.need_records import PublicKey
from ha_report.cluster.model.node_system import PathStatus
from ha_report.cluster.nodes.access_results import need_tests_on
from ha_report.cluster.nodes.node_lookups import first_missing_ancestor, packages_of
from ha_report.cluster.nodes.node_paths import (
    has_fixed_content,
    is_below,
    is_system_directory,
    is_volatile,
    path_ancestors,
)
from ha_report.cluster.nodes.service_config_differences import config_files
from ha_report.cluster.nodes.service_needs import needs_of
from ha_report.common.phrases import format_time
from ha_report.common.translation import Phrase
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.states import erased_primary
from ha_report.diagnosis.advice import install_package, repairs, system
from ha_report.diagnosis.advice.packages_and_files import command_to_move_aside
from ha_report.diagnosis.advice.repair_by_hand import steps_after_erasure
from ha_report.diagnosis.probes.file_repairs import step_to_replace_file
from ha_report.diagnosis.probes.file_systems import probe_mount, step_to_mount_as_on
from ha_report.diagnosis.probes.inquiry import NOT_KNOWN, Fault, Inquiry, ProbeResult, broken, sound
from ha_report.diagnosis.probes.key_pairs import step_for_key_pair
from ha_report.diagnosis.probes.own_paths import is_services_alone, may_be_nodes_own, may_copy_from, mount_only_on
from ha_report.files.needed_paths import PATH_KINDS
from ha_report.knowledge.confidence import POSSIBLE
from ha_report.logs.lines.collected_sections import collected_sections
from ha_report.results.step import Step
lazy from ha_report.diagnosis.probes.missing_paths import is_output, step_to_create_at_boot, steps_for_missing_path

_TEXT_SUFFIXES = (".conf", ".cfg", ".cnf", ".ini", ".json", ".toml", ".xml", ".yaml", ".yml", ".pem", ".key")


def probe_path(inquiry: Inquiry, path: str) -> ProbeResult:
    """Probe whether a path exists.  The culprit is its first part that does not."""
    statuses = filter(None, map(inquiry.status, path_ancestors(path)))
    missing = next((status for status in statuses if not status.exists), None)
    if missing is None:
        status = inquiry.status(path)
        return sound(status.source) if status else NOT_KNOWN
    if _works_without(inquiry, path, missing.path):
        return sound()
    on_peer = inquiry.on_peer(missing.path)
    if fault := _dangling_link_fault(inquiry, missing.path) or probe_mount(inquiry, missing.path).fault:
        return broken(fault._replace(culprit=missing.path, is_new=on_peer is not None))
    words = {"path": missing.path, "node": inquiry.node}
    title = Phrase("{path} is missing", **words)
    if missing.path != path:
        title = Phrase("the directory {path} is missing", **words)
    part = inquiry.fact(Phrase("{path} does not exist on {node}.", **words), missing.source)
    if on_peer:
        differs = Phrase("{peer} has {path}; {node} does not.", peer=on_peer[0], **words)
        part = inquiry.difference(differs, missing.source, on_peer[1].source)
        fix = inquiry.on_node(*_steps_to_provide(inquiry, path, *on_peer))
    else:
        fix = steps_for_missing_path(inquiry, path, missing.path)
    verify = inquiry.on_node(Step.run(Phrase("{path} must exist:", **words), system.PATH_PARTS.fill(path=missing.path)))
    return broken(
        Fault(
            POSSIBLE,
            missing.path,
            title,
            parts=(part,),
            fix=fix,
            verify=verify if on_peer or is_output(path) else (),  # else the setting may be what is wrong
            kind="no-path",
            is_new=on_peer is not None,
        )
    )


def _works_without(inquiry: Inquiry, path: str, missing: str) -> bool:
    """Say whether the service runs on a node that names the same path, and lacks it too."""
    peer = inquiry.working_peer
    if peer is None:
        return False
    status = inquiry.status(missing, peer)
    if status is None or status.exists:
        return False
    return any(need.path == path for need in needs_of(inquiry.data, peer, inquiry.resource).paths(*PATH_KINDS))


def missing_input_fault(inquiry: Inquiry, path: str, *, is_reported: bool) -> Fault | None:
    """Return the fault of a missing path, unless the service would create it.

    `is_reported`: a message says that the path is missing, or that access to it is denied.
    """
    fault = probe_path(inquiry, path).fault
    if fault is None or not is_output(path):
        return fault
    if fault.culprit == path:  # only its last part is missing
        is_directory = "." not in posixpath.basename(path) and is_system_directory(posixpath.dirname(path))
        return fault if is_reported and is_directory else None
    return fault if is_reported or not is_volatile(path) else None


def _steps_to_provide(inquiry: Inquiry, path: str, peer: str, status: PathStatus) -> Iterator[Step]:
    """Yield the steps to get what only the peer has.  A service's data is never copied, as it would be out of date."""
    data, tests = inquiry.data, need_tests_on(inquiry.data, peer)
    words = {"path": status.path, "peer": peer, "node": inquiry.node}
    is_replicated_data = status.kind == "directory" and inquiry.resource in replicated_resources(data)
    if is_replicated_data and (erased := erased_primary(data, inquiry.resource)):
        yield from steps_after_erasure(data, inquiry.resource, erased[0])
    elif package := tests.package_of(path) or tests.package_of(path.removeprefix("/usr")):
        yield Step.run(
            Phrase("Install {package} on {node}:", package=package, **words),
            *install_package(data, package, again=package in packages_of(data, inquiry.node)),
        )
    elif is_below(path, "/dev"):
        yield Step(Phrase("Attach the disk to {node}, under the name {path}.", **words))
    elif mount := mount_only_on(inquiry, peer, status.path):
        yield step_to_mount_as_on(inquiry, peer, mount)
    elif with_counterpart := step_for_key_pair(inquiry, path, peer):
        yield with_counterpart
    elif may_copy_from(inquiry, status, peer):
        yield Step.run(
            Phrase("Copy {path} from {peer} to {node}. This needs root's ssh between the nodes:", **words),
            repairs.COPY_FROM.fill(peer=peer, remote=shlex.quote(f".{status.path}")),
        )
        if tests.row("library", posixpath.basename(path)):
            yield Step.run(Phrase("Update the loader's cache on {node}:", **words), repairs.UPDATE_LIBRARY_CACHE)
    elif may_be_nodes_own(inquiry, status, peer):
        yield Step(
            Phrase("Restore {path} on {node}. Copy it from {peer} only if all nodes are to have the same one.", **words)
        )
    elif is_output(path) and status.kind == "directory" and status.mode is not None:
        yield from _steps_to_create_like(inquiry, status, f"{status.mode:o}")
    else:
        yield Step(Phrase("Restore or create {path} on {node}, with the same owner and mode as on {peer}.", **words))


def _steps_to_create_like(inquiry: Inquiry, good: PathStatus, mode: str) -> Iterator[Step]:
    yield Step.run(
        Phrase(
            "Create {path} on {node}, with the owner and mode of the other node:", path=good.path, node=inquiry.node
        ),
        repairs.CREATE_DIRECTORY.fill(path=good.path, owner=good.owner, group=good.group, mode=mode),
    )
    if is_below(good.path, "/run", "/var/run"):
        yield step_to_create_at_boot(inquiry, good.path)


def _dangling_link_fault(inquiry: Inquiry, path: str) -> Fault | None:
    """Return a fault if a path that seems to be missing is a symbolic link without a target."""
    link = missing_link_target(inquiry.data, inquiry.node, path)
    if link is None:
        return None
    target, source = link
    words = {"path": path, "target": target, "node": inquiry.node}
    fact = Phrase("On {node}, {path} is a link to {target}, which does not exist.", **words)
    step = Step(Phrase("On {node}, restore {target}, or point {path} to what has replaced it.", **words))
    is_included = posixpath.dirname(path).endswith(("-enabled", ".d"))  # a wildcard includes whatever is there
    if is_included and is_services_alone(inquiry, PathStatus(path, exists=False, source=source), None):
        sentence = Phrase("If {target} is no longer needed, move the link aside on {node}:", **words)
        step = step.or_else(Step.run(sentence, command_to_move_aside(path)).by_default_on(inquiry.node))
    title = Phrase("the target of the link {path} is missing", **words)
    return Fault(POSSIBLE, path, title, (inquiry.fact(fact, source),), (step,), kind="no-path")


def missing_link_target(data: ClusterData, node: str, path: str) -> tuple[str, Source] | None:
    """Return the absolute target of a dangling link, and the line that shows it; None for any other path."""
    lines = collected_sections(data, node, "culprits.txt").get("links", ())
    links = []
    for line in lines:
        link, _, target = line.text.partition("\t")
        links.append((link, target, Source(line.file, line.line)))
    if tested := need_tests_on(data, node).link(path):
        links.append((tested.path, tested.target, tested.source))
    for link, target, source in links:
        if link == path and (first_missing_ancestor(data, node, path) or need_tests_on(data, node).first_missing(path)):
            return posixpath.normpath(posixpath.join(posixpath.dirname(path), target)), source
    return None


def probe_content(inquiry: Inquiry, path: str) -> ProbeResult:
    """Probe whether a file is empty, of another format, a key that fits no certificate, or just not the peer's."""
    status = inquiry.status(path)
    if status is None or status.kind != "file" or is_output(path):
        return NOT_KNOWN
    on_peer = inquiry.on_peer(path)
    if inquiry.trouble.failure and inquiry.is_unchanged(status):
        fault = _key_fault(inquiry, status)  # its certificate may have changed
    else:
        fault = _format_fault(inquiry, status) or _key_fault(inquiry, status)
        if not fault and on_peer:
            fault = _difference_fault(inquiry, status, *on_peer)
    if fault:
        return broken(fault)
    if on_peer and status.checksum and status.checksum == on_peer[1].checksum:
        return sound(status.source)
    return NOT_KNOWN


def _format_fault(inquiry: Inquiry, status: PathStatus) -> Fault | None:
    """Return a fault if a file is empty or no longer has its format.  Without a peer, it must have just changed."""
    path = status.path
    peer, good = inquiry.on_peer(path) or (None, None)
    if good:
        is_emptied = status.size == 0 and good.size != 0 and has_fixed_content(path)
        is_garbled = status.content == "binary" and good.content not in ("binary", None)
    else:
        has_changed = has_fixed_content(path) and inquiry.has_changed(status)
        is_emptied = has_changed and status.size == 0
        is_garbled = has_changed and status.content == "binary" and path.endswith(_TEXT_SUFFIXES)
    if not (is_emptied or is_garbled):
        return None
    words = {"path": path, "node": inquiry.node, "peer": peer}
    if is_emptied:
        title = Phrase("{path} is empty", **words)
    else:
        title = Phrase("{path} holds binary data of no known format", **words)
    if good:
        sentence = Phrase("{fault} on {node}, but not on {peer}.", fault=title, **words)
        part = inquiry.difference(sentence, status.source, good.source)
    else:
        written = format_time(status.modified_us)
        part = inquiry.fact(Phrase("{path} was last written at {time}.", time=written, **words), status.source)
    step = Step(Phrase("On {node}, keep a copy of {path}, and then restore or rebuild it.", **words))
    if peer and has_fixed_content(path):
        condition = Phrase("Do this only if {path} is meant to be the same on all nodes.", **words)
        copy = step_to_replace_file(inquiry, peer, path)
        step = replace(copy, sentence=Phrase.joined([condition, copy.sentence])).or_else(step)
    return Fault(POSSIBLE, path, title, (part,), (step,), kind="other-content", is_new=True)


def _key_fault(inquiry: Inquiry, status: PathStatus) -> Fault | None:
    """Return a fault if a key does not fit the certificate that it fits on a peer, or else the service's only one."""
    keys, certificates = _public_keys(inquiry, inquiry.node)
    if (key := keys.get(status.path)) is None:
        return None
    expected = _certificates_to_fit(inquiry, status.path, keys, certificates)
    for certificate in filter(None, map(certificates.get, expected)):
        if certificate.checksum != key.checksum:
            words = {"path": certificate.path, "key": status.path, "node": inquiry.node}
            title = Phrase("the certificate {path} does not match the key {key}", **words)
            part = inquiry.fact(
                Phrase("On {node}, {path} and {key} have different public keys.", **words),
                certificate.source,
                key.source,
            )
            step = Step(
                Phrase(
                    "On {node}, install the key that belongs to {path} as {key}, or put the earlier pair back.", **words
                )
            )
            files = filter(None, (status, inquiry.status(certificate.path)))
            blamed = max(files, key=lambda file: file.changed_us or 0) if inquiry.trouble.failure else status
            return Fault(POSSIBLE, blamed.path, title, (part,), (step,), kind="other-content", is_new=True)
    return None


def _certificates_to_fit(
    inquiry: Inquiry, key_path: str, keys: dict[str, PublicKey], certificates: dict[str, PublicKey]
) -> list[str]:
    """Return the certificates that a key fits on a peer.  Without peers, the only pair counts if one of its files changed."""
    if inquiry.peers:
        good_keys, good_certificates = _public_keys(inquiry, inquiry.peers[0])
        good_key = good_keys.get(key_path)
        if not good_key:
            return []
        return [path for path, certificate in good_certificates.items() if certificate.checksum == good_key.checksum]
    if len(keys) == len(certificates) == 1:
        statuses = (inquiry.status(path) for path in (*keys, *certificates))
        if any(status and inquiry.has_changed(status) for status in statuses):
            return list(certificates)
    return []


def _public_keys(inquiry: Inquiry, node: str) -> tuple[dict[str, PublicKey], dict[str, PublicKey]]:
    """Return the checksums of the public keys in the service's key files, and in its certificates, by path."""
    needs = needs_of(inquiry.data, node, inquiry.resource)
    return needs.public_keys("key"), needs.public_keys("certified")


def _difference_fault(inquiry: Inquiry, status: PathStatus, peer: str, good: PathStatus) -> Fault | None:
    """Return a fault that only locates a file which differs from the peer's, if its lines cannot be compared."""
    path = status.path
    if not has_fixed_content(path) or None in (status.checksum, good.checksum) or status.checksum == good.checksum:
        return None
    texts = (config_files(inquiry.data, node).get(path) for node in (inquiry.node, peer))
    if all(text and text.is_whole for text in texts):
        return None
    words = {"path": path, "peer": peer, "node": inquiry.node}
    title = Phrase("{path} differs from that of {peer}", **words)
    part = inquiry.difference(Phrase("{path} differs between {node} and {peer}.", **words), status.source, good.source)
    instruction = Phrase("Compare {path} on {node} with the one on {peer}:", **words)
    fix = inquiry.on_node(
        Step.search(instruction, repairs.COMPARE_WITH.fill(peer=peer, remote=shlex.quote(path), path=path))
    )
    return Fault(POSSIBLE, path, title, (part,), fix, kind="other-content", only_locates=True)

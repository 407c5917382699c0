"""The repair of missing certificates and keys, which work only together."""

import shlex

from ha_report.cluster.nodes.node_paths import path_ancestors
from ha_report.cluster.nodes.service_needs import needs_of
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import repairs
from ha_report.diagnosis.probes.inquiry import Inquiry
from ha_report.results.step import Step


def step_for_key_pair(inquiry: Inquiry, path: str, peer: str) -> Step | None:
    """Return the step for a missing key or certificate whose counterpart is missing, too, or is not the peer's."""
    needs = needs_of(inquiry.data, peer, inquiry.resource)
    files = needs.public_keys("certified") | needs.public_keys("key")
    if path not in files:
        return None
    partners = [other for other in files if other != path and files[other].checksum == files[path].checksum]
    own = needs_of(inquiry.data, inquiry.node, inquiry.resource)
    own_files = own.public_keys("certified") | own.public_keys("key")
    for partner in partners:
        if partner in own_files and own_files[partner].checksum != files[partner].checksum:
            sentence = Phrase(
                "Restore {path} on {node}. The one on {peer} will not do, as it does not match {partner} on {node}.",
                path=path,
                node=inquiry.node,
                peer=peer,
                partner=partner,
            )
            return Step(sentence)
    if any(_missing_parts(inquiry, partner) for partner in partners):
        return _step_to_copy(inquiry, [each for each in files if _missing_parts(inquiry, each)], peer)
    return None


def _missing_parts(inquiry: Inquiry, path: str) -> list[str]:
    """Return the parts of a path that the node lacks, from the first missing directory down to the path itself."""
    parts = path_ancestors(path)
    for index, part in enumerate(parts):
        status = inquiry.status(part)
        if status and not status.exists:
            return parts[index:]
    return []


def _step_to_copy(inquiry: Inquiry, paths: list[str], peer: str) -> Step:
    """Return the step that copies files from a peer, with missing directories: their modes may be all that protects a key."""
    words = {"paths": listed(paths, len(paths)), "node": inquiry.node, "peer": peer}
    entries = dict.fromkeys(part for path in paths for part in _missing_parts(inquiry, path))
    remote = shlex.join(f".{entry}" for entry in entries)
    sentence = Phrase(
        "If the nodes share their certificate, copy {paths} together from {peer} to {node}, with their owners and modes."
        " This needs root's ssh between the nodes:",
        **words,
    )
    own_pair = Step(Phrase("If each node has its own, restore {paths} on {node}, or issue them anew.", **words))
    return Step.run(sentence, repairs.COPY_ALL_FROM.fill(peer=peer, remote=remote)).or_else(own_pair)

"""A value that an error is about, and that a node has in its configuration in place of the one that works on another.

The value is then the fault, and the missing path or the taken port is only its effect.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import has_name
from ha_report.cluster.model.node_system import ConfigLine
from ha_report.cluster.nodes.node_network import ip_of
from ha_report.cluster.nodes.node_paths import cluster_mounts, is_below, status_of
from ha_report.cluster.nodes.service_config_differences import LineDifference, key_of
from ha_report.common.phrases import shortened
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.time_bounds import is_later
from ha_report.common.translation import Phrase
from ha_report.diagnosis.probes.inquiry import Fault, Inquiry
from ha_report.diagnosis.probes.service_config import line_difference_part, line_number_text, service_lines
from ha_report.diagnosis.probes.stale_values import step_to_replace_value
from ha_report.files.masked_values import without_numbers
from ha_report.history.operations.failed_and_healthy_periods import last_good_run
from ha_report.knowledge.confidence import CERTAIN, LIKELY, Confidence
from ha_report.logs.lines.named_things import Error, Message

_VALUE = lazy_compile(r"(?<![\w/])(?<!:(?=//))/[\w./+-]*\w|\w(?:[\w.-]*\w)?")  # a path, or a word, host or number
_LISTEN_KEY = lazy_compile(r"(?i)listen|bind|^(?:(?:http|server)[_.-]?)?(?:port|host|address)$")
_LONGEST_LINE = 45  # characters of a line that a title shows whole


class _DifferingValue(NamedTuple):
    """The one word in which a line differs between a node and a peer on which the service works."""

    line: ConfigLine
    peer_line: ConfigLine
    value: str
    peer: str
    peer_value: str


def differing_value_faults(inquiry: Inquiry, faults: Sequence[Fault]) -> Iterator[Fault]:
    """Report the differing values that an error of `inquiry` names, or that one of `faults` is about."""
    if inquiry.node != inquiry.trouble.node:
        return
    sure_faults = [fault for fault in faults if fault.confidence in (CERTAIN, LIKELY)]  # no other points to a value
    by_culprit = grouped(sure_faults, lambda fault: fault.culprit.rstrip("/"))
    for differing in _differing_values(inquiry):
        nearby = [*by_culprit.get(path, ()) for path in _with_parents(differing.value)]
        confidence = _confidence_in(inquiry, differing, nearby)
        if confidence and _can_take_peer_value(inquiry, differing):
            yield _fault(inquiry, differing, confidence)


def _with_parents(value: str) -> list[str]:
    """Return `value` and, if that is a path, each directory above.  The root is the empty string."""
    parts = value.split("/")
    return ["/".join(parts[:count]) for count in range(len(parts), 0, -1)]


def _confidence_in(inquiry: Inquiry, differing: _DifferingValue, faults: Sequence[Fault]) -> Confidence | None:
    """Return how sure it is that the failure is about `differing`; None if nothing points to it."""
    confidences = {fault.confidence for fault in faults if _is_culprit(differing.value, fault)}
    if CERTAIN in confidences or any(_blames(message, differing) for message in inquiry.messages):
        return CERTAIN
    if LIKELY in confidences or any(_cannot_bind(message, differing) for message in inquiry.messages):
        return LIKELY
    return None


def _differing_values(inquiry: Inquiry) -> Iterator[_DifferingValue]:
    """Yield the values with which the service has not started on this node."""
    for path in dict.fromkeys(line.path for line in service_lines(inquiry)):
        status = status_of(inquiry.data, inquiry.node, path)
        peer = next((peer for peer in inquiry.peers if _has_run_with(inquiry, peer, path)), None)
        if peer is None or (status and inquiry.is_unchanged(status)):
            continue
        for _, line, peer_line in inquiry.evidence.differing_lines(inquiry.node, peer).get(path, ()):
            if line and peer_line and len(pairs := _differing_words(line, peer_line)) == 1:
                yield _DifferingValue(line, peer_line, pairs[0][0], peer, pairs[0][1])


def _has_run_with(inquiry: Inquiry, peer: str, path: str) -> bool:
    """Say whether the resource has run on `peer`, where the file `path` has not been written since that start."""
    run, status = last_good_run(inquiry.data, inquiry.resource, peer, None), status_of(inquiry.data, peer, path)
    return run is not None and not (status and is_later(status.modified_us, run.begin_us))


def _differing_words(line: ConfigLine, peer_line: ConfigLine) -> list[tuple[str, str]]:
    words, peer_words = (_VALUE.findall(without_numbers(each.text)) for each in (line, peer_line))
    if len(words) != len(peer_words):
        return []
    return [(word, peer_word) for word, peer_word in zip(words, peer_words, strict=True) if word != peer_word]


def _is_culprit(value: str, fault: Fault) -> bool:
    return fault.culprit == value or (fault.kind == "no-path" and is_below(value, fault.culprit))


def _blames(message: Message, differing: _DifferingValue) -> bool:
    """Say whether `message` has a known error about the value, which the peer's value would not share."""
    value = differing.value
    if not message.errors or has_name(message.words, differing.peer_value):
        return False
    if value.startswith("/"):
        return any(is_below(path, value) for path in message.paths)
    if value.isdecimal():
        return int(value) in message.ports
    if "." in value:  # a host, an address or a file
        return has_name(message.words, value)
    return value in message.accounts or f"'{value}'" in message.words.replace('"', "'")


def _cannot_bind(message: Message, differing: _DifferingValue) -> bool:
    """Say whether `message` has a bare error of bind(), as Python's, and `differing` is what the service binds to."""
    if message.addresses or message.ports or not _LISTEN_KEY.search(key_of(differing.line)):
        return False
    if differing.value.isdecimal():
        return Error.IN_USE in message.errors
    return Error.NOT_LOCAL in message.errors and ip_of(differing.value) is not None


def _can_take_peer_value(inquiry: Inquiry, differing: _DifferingValue) -> bool:
    """Say whether the peer's path would serve this node.  Each node may have a path of its own, with its data."""
    if not differing.value.startswith("/"):
        return True
    own, peers = inquiry.status(differing.value), inquiry.status(differing.peer_value)
    if peers and not peers.exists and not is_below(differing.peer_value, *cluster_mounts(inquiry.data)):
        return False
    file = inquiry.status(differing.line.path)
    return not (own and own.exists) or (file is not None and inquiry.has_changed(file))


def _fault(inquiry: Inquiry, differing: _DifferingValue, confidence: Confidence) -> Fault:
    line, peer_line, value, peer, peer_value = differing
    is_short = max(len(line.text), len(peer_line.text)) <= _LONGEST_LINE
    title = Phrase(
        '{path} on {node} has "{own}" in line {line}, where {peer} has "{other}"',
        line=line_number_text(line),
        path=line.path,
        node=inquiry.node,
        own=line.text if is_short else shortened(value),
        peer=peer,
        other=peer_line.text if is_short else shortened(peer_value),
    )
    part = line_difference_part(inquiry, peer, LineDifference(line.path, line, peer_line))
    step = step_to_replace_value(inquiry, [line], value, peer_value)
    return Fault(confidence, line.path, title, (part._replace(addition=""),), (step,), is_new=True)

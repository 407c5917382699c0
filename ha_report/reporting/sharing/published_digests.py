"""Gives the CIBs of the finished copy digests on which the scheduler decides as it did on the originals.

The masking has replaced every digest with a stand-in, which matches no parameters.  One that did match is computed
anew from the copy's own values, so it reveals nothing.  The others keep their stand-ins.
"""

import re
from collections.abc import Sequence
from itertools import islice
from operator import add
from pathlib import Path

from collectors.redaction.check.finished_files import blocks_of
from collectors.redaction.structure.whole_cib import CibElement, parse_cib
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.compression import DECOMPRESSION_ERRORS
from ha_report.files.masked_values import REPLACED_DIGEST_PREFIX
from ha_report.placement.cib.digest_sums import RecordedDigest, recorded_digests
from ha_report.placement.cib.digests import has_mask
from ha_report.placement.schedule import read_at_execution_date
from parsers.configuration.cib_sections import configuration_span

_HEAD_BYTES = 4096  # in which a CIB begins
_NO_HISTORY, _HISTORY_END = b"<lrm_resource >", b"</lrm_resource>"
_MAX_HISTORIES = 20_000  # more than 500 resources on 32 nodes have
_VARYING = lazy_compile(rb"<rule|<bundle|remote")
_TAGS = ("lrm_rsc_op", "nvpair")
_START_TAG = lazy_compile(rb"""<(?:lrm_rsc_op|nvpair)(?=[\s/>])(?:[^>"']+|"[^"]*"|'[^']*')*>""")


def cib_with_digests(path: Path) -> bytes | None:
    """Return the text of the file `path`, if that seems to be a CIB with digests."""
    try:
        text = next(blocks_of(path), b"")
    except DECOMPRESSION_ERRORS:  # Pacemaker cannot read it either
        return None
    return text if has_digests(text) else None


def has_digests(text: bytes) -> bool:
    """Say whether `text` seems to be a whole CIB with digests."""
    return b"<cib" in text[:_HEAD_BYTES] and b"digest" in text and text.rstrip().endswith(b"</cib>")


class MatchingDigests:
    """Does what `with_matching_digests` does, once for each history of a resource that scheduler inputs repeat.

    That saves a sixth of the time of `share` on 400 inputs.
    """

    def __init__(self) -> None:
        self._configurations = b"", b""  # the original and the published one
        self._renewed: dict[tuple[bytes, bytes], bytes] = {}  # by the original and the published history

    def applied_to(self, original: bytes, published: bytes) -> tuple[bytes, set[str]]:
        """Return a published CIB with new digests, and the resources with useless ones that no earlier call has named."""
        configurations = _fixed_configuration(original), _fixed_configuration(published)
        (old_frame, old_histories), (frame, histories) = _taken_apart(original), _taken_apart(published)
        if not all(configurations) or len(old_histories) != len(histories):
            return with_matching_digests(original, published)
        if configurations != self._configurations or len(self._renewed) > _MAX_HISTORIES:
            self._configurations, self._renewed = configurations, {}
        pairs, names = list(zip(old_histories, histories, strict=True)), set[str]()
        # An empty history takes the place of each known one.
        unknown = [(_NO_HISTORY, _NO_HISTORY) if pair in self._renewed else pair for pair in pairs]
        if not self._renewed.keys() >= set(pairs) or b"#digests" in original:
            old_rest = _put_together(old_frame, [old for old, _ in unknown])
            rest, names = with_matching_digests(old_rest, _put_together(frame, [new for _, new in unknown]))
            frame, renewed = _taken_apart(rest)
            self._renewed |= zip(unknown, renewed, strict=True)
        return _put_together(frame, [self._renewed[pair] for pair in pairs]), names


def _fixed_configuration(cib: bytes) -> bytes:
    """Return the configuration of `cib`; b"" if the parameters of its resources may depend on the time or the status."""
    begin, end = configuration_span(cib) or (0, 0)
    before, _, rest = cib[begin:end].partition(b"<constraints")
    _, _, after = rest.rpartition(b"</constraints>")
    return b"" if _VARYING.search(before + after) else cib[begin:end]


def _taken_apart(cib: bytes) -> tuple[list[bytes], list[bytes]]:
    """Return the texts around the histories of resources in `cib`, and these histories without their end tags."""
    *pieces, last = cib.split(_HISTORY_END)
    starts = [max(piece.rfind(b"<lrm_resource "), 0) for piece in pieces]
    frame = [piece[:start] for piece, start in zip(pieces, starts, strict=True)]
    return [*frame, last], [piece[start:] for piece, start in zip(pieces, starts, strict=True)]


def _put_together(frame: Sequence[bytes], histories: Sequence[bytes]) -> bytes:
    return _HISTORY_END.join(map(add, frame, [*histories, b""], strict=True))


def with_matching_digests(original: bytes, published: bytes) -> tuple[bytes, set[str]]:
    """Return a published CIB with new digests, and its resources of which it is unknown whether their parameters changed."""
    old_root, new_root = parse_cib(original), parse_cib(published)
    if old_root is None or new_root is None:
        return published, set()
    try:
        old_digests, new_digests = _digests_in(old_root), _digests_in(new_root)
    except RecursionError:  # no real CIB is nested so deeply
        return published, set()
    if len(old_digests) != len(new_digests):  # the masking has damaged the status, which it reports
        return published, set()
    matching: dict[int, list[tuple[RecordedDigest, str]]] = {}  # by the id of the element
    unknown = []
    for old, new in zip(old_digests, new_digests, strict=True):
        if value := _renewed(old, new):
            matching.setdefault(id(new.element), []).append((new, value))
        elif _was_masked(old):
            unknown.append(new)
    names = {digest.resource for digest in unknown if _can_decide(digest, matching.get(id(digest.element), []))}
    elements = (element for element in new_root.iter() if element.tag in _TAGS)
    return _START_TAG.sub(
        lambda tag: _with_digests(tag[0], matching.get(id(next(elements, None)), [])), published
    ), names


def _digests_in(root: CibElement) -> list[RecordedDigest]:
    return list(recorded_digests(read_at_execution_date(root, None)))


def _renewed(old: RecordedDigest, new: RecordedDigest) -> str | None:
    """Return the sum of the published parameters, if the original digest is that of the original ones."""
    number = next((number for number, each in enumerate(old.sums()) if each == old.value), None)
    return None if number is None else next(islice(new.sums(), number, None), None)


def _was_masked(digest: RecordedDigest) -> bool:
    """Return whether a configured resource has lost its digest, or a value that it covers."""
    parameters = next(digest.covered(), None)
    return parameters is not None and (digest.value.startswith(REPLACED_DIGEST_PREFIX) or has_mask(parameters))


def _can_decide(digest: RecordedDigest, matching: list[tuple[RecordedDigest, str]]) -> bool:
    """Return whether crm_simulate acts on a digest that differs.  The secure one overrules it, except for a failure."""
    attributes = digest.element.attrib
    if attributes.get("operation") == "stop" or digest.attribute == "op-secure-digest":
        return False
    if digest.element.tag == "nvpair":
        return attributes["name"] == "#digests-secure"
    is_overruled = any(other.attribute == "op-secure-digest" for other, _ in matching)
    return not is_overruled or attributes.get("id", "").endswith("_last_failure_0")


def _with_digests(tag: bytes, digests: list[tuple[RecordedDigest, str]]) -> bytes:
    for digest, value in digests:
        # In a list, the digest follows the name of its device.
        before = rf"""\s{digest.attribute}\s*=\s*["']""" + (
            rf"""(?:[^"']*,)?{re.escape(digest.resource)}:[^,"']*""" if digest.element.tag == "nvpair" else ""
        )
        tag = re.sub(f"({before}){re.escape(digest.value)}".encode(), rb"\g<1>" + value.encode(), tag, count=1)
    return tag

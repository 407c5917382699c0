"""Decides which of Pacemaker's digests a masked bundle keeps: those that cover no masked value.

crm_simulate compares the digests in a CIB with those of the parameters, so a resource without secrets needs its own.  One
that covers a masked value cannot match anyway, and the scheduler then relies on op-secure-digest.
Source: Pacemaker's lib/pengine/pe_digest.c, and only_sanitized_changed in lib/pacemaker/pcmk_sched_actions.c.
"""

from collections import defaultdict
from collections.abc import Callable, Iterator
from xml.etree.ElementTree import Element

from collectors.redaction.detect import MASK
from collectors.redaction.digests import DigestReplacer
from collectors.redaction.structure.cib_elements import parse_cib
from ha_report.common.safe_regex import lazy_compile

Parameters = list[tuple[str, str]]

# Other sums, such as the IDs of boots and disks, stay.  A file with nothing but a digest is the signature of a CIB.
_DIGEST_MARKER = lazy_compile(rb"[Dd]igest|hash (?:was|now) |Diff: |Parameters to ")
_SIGNATURE = lazy_compile(rb"[0-9a-f]{32}\s*")
_PRIVATE_FENCING_PARAMETERS = ("passwd", "password", "user")  # which #digests-secure leaves out
_REPLICA_SUFFIX = lazy_compile(
    r"-(?:(?:docker|podman|rkt)-\d+|ip-[\w.]+|\d+)$"
)  # of the resources that a bundle implies
_DIGEST_OF_NO_PARAMETERS = b"f2317cad3d54cec5d7d7aa7d0bf35cf8"  # many resources share it
_REFERRED_TAGS = ("template", "instance_attributes", "nvpair")
_RESOURCE_TAGS = ("primitive", "group", "clone", "master", "bundle")


class ExposingDigests:
    """The digests of one bundle; `learn` all files first."""

    def __init__(self) -> None:
        self.are_present = False  # whether a setting of the cluster is masked
        self.changed_lines = 0
        self._replacer = DigestReplacer()
        self._covered_values: defaultdict[bytes, set[str]] = defaultdict(set)
        self._kept: set[bytes] | None = None

    def learn(self, masked: bytes) -> None:
        """Note which values the digests in a text cover, if it is a CIB; its labelled secrets must be masked."""
        if b"<nvpair" not in masked:
            return
        self.are_present = self.are_present or MASK in masked
        root = parse_cib(masked) if b"digest" in masked else None
        if root is not None:
            self._kept = None
            for digest, parameters in _digests_in(root):
                self._covered_values[digest.encode()].update(value for _, value in parameters)

    def replace(self, text: bytes, has_secret: Callable[[bytes], bool]) -> bytes:
        """Replace the digests in whole lines, except for those that are known to cover no secret."""
        if self._kept is None:
            values = set[str]().union(*self._covered_values.values())
            secret = {value for value in values if MASK in value.encode() or has_secret(value.encode())}
            self._kept = {digest for digest, covered in self._covered_values.items() if covered.isdisjoint(secret)}
            self._kept.add(_DIGEST_OF_NO_PARAMETERS)
        if _SIGNATURE.fullmatch(text):
            return self._replaced(text, self._kept)
        if not _DIGEST_MARKER.search(text):
            return text
        lines = text.split(b"\n")
        return b"\n".join(self._replaced(line, self._kept) if _DIGEST_MARKER.search(line) else line for line in lines)

    def _replaced(self, line: bytes, kept: set[bytes]) -> bytes:
        replaced = self._replacer.replace(line, kept)
        self.changed_lines += replaced != line
        return replaced


def _digests_in(cib: Element) -> Iterator[tuple[str, Parameters]]:
    """Yield each digest of a configured resource, with the parameters that it may cover."""
    by_id = {
        element.attrib["id"]: element for element in cib.iter() if element.tag in _REFERRED_TAGS and element.get("id")
    }
    resources = next(cib.iter("resources"), None)
    parameters_of = dict(_resources_in(resources, by_id)) if resources is not None else {}
    for history in cib.iter("lrm_resource"):
        name = history.attrib.get("id", "").partition(":")[0]
        parameters = parameters_of.get(name, parameters_of.get(_REPLICA_SUFFIX.sub("", name)))
        if parameters is not None:
            for operation in history.findall("lrm_rsc_op"):
                yield from _operation_digests(operation, parameters)
    for pair in cib.iter("nvpair"):
        if pair.get("name") in ("#digests-all", "#digests-secure"):
            yield from _unfencing_digests(pair, parameters_of)


def _operation_digests(operation: Element, parameters: Parameters) -> Iterator[tuple[str, Parameters]]:
    if digest := operation.get("op-digest"):
        yield digest, parameters
    if digest := operation.get("op-restart-digest"):
        names = operation.get("op-force-restart")
        yield digest, [pair for pair in parameters if names is None or pair[0] in names.split()]
    if digest := operation.get("op-secure-digest"):
        private = operation.attrib.get("op-secure-params", "").split()
        yield digest, [pair for pair in parameters if pair[0] not in private]


def _unfencing_digests(attribute: Element, parameters_of: dict[str, Parameters]) -> Iterator[tuple[str, Parameters]]:
    """Yield the digests in a node attribute whose value is a list of DEVICE:AGENT:DIGEST."""
    private = _PRIVATE_FENCING_PARAMETERS if attribute.get("name") == "#digests-secure" else ()
    for summary in attribute.attrib.get("value", "").split(","):
        parameters = parameters_of.get(summary.partition(":")[0])
        if parameters is not None:
            yield summary.rpartition(":")[2], [pair for pair in parameters if pair[0] not in private]


def _resources_in(resources: Element, by_id: dict[str, Element]) -> Iterator[tuple[str, Parameters]]:
    """Yield each resource and guest node with its parameters, those of its parents and its template included."""
    pending: list[tuple[Element, Parameters]] = [(resources, [])]
    while pending:
        parent, inherited = pending.pop()
        for resource in (child for child in parent if child.tag in _RESOURCE_TAGS):
            template = by_id.get(resource.attrib.get("template", ""))
            parts = [part for part in resource if part.tag not in _RESOURCE_TAGS]
            parameters = [*inherited, *_settings_in(parts if template is None else [*parts, template], by_id)]
            yield resource.attrib.get("id", ""), parameters
            yield from ((value, parameters) for name, value in parameters if name == "remote-node")
            pending.append((resource, parameters))


def _settings_in(parts: list[Element], by_id: dict[str, Element]) -> Iterator[tuple[str, str]]:
    """Yield the names and values in some elements, and in those that they refer to."""
    pending, followed = list(parts), set()
    while pending:
        for element in pending.pop().iter():
            reference = element.get("id-ref")
            if reference in by_id and reference not in followed:
                followed.add(reference)
                pending.append(by_id[reference])
            if element.tag == "nvpair":
                yield element.attrib.get("name", ""), element.attrib.get("value", "")
            else:  # the options of a container are attributes
                yield from (pair for pair in element.attrib.items() if pair[0] in ("options", "run-command"))

"""Decides which of Pacemaker's digests a masked bundle keeps: those that cover no masked value.

crm_simulate compares the digests in a CIB with those of the parameters, so a resource without secrets needs its own.  One
that covers a masked value cannot match anyway, and the scheduler then relies on op-secure-digest.
Source: Pacemaker's lib/pengine/pe_digest.c, and only_sanitized_changed in lib/pacemaker/pcmk_sched_actions.c.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from xml.etree.ElementTree import Element

from collectors.redaction.detect import MASK, SecretFinder
from collectors.redaction.digests import DigestReplacer, with_changed_parameters_marked
from collectors.redaction.repeated_values import KnownSecrets, find_known
from collectors.redaction.settings.sections import has_configuration
from collectors.redaction.structure.whole_cib import CibElement, parse_cib
from ha_report.common.safe_regex import lazy_compile
lazy from ha_report.placement.cib.digest_sums import recorded_digests
lazy from ha_report.placement.schedule import read_at_execution_date

Parameters = list[tuple[str, str]]

# Other sums, such as the IDs of boots and disks, stay.  A file with nothing but a digest is the signature of a CIB.
DIGEST_MARKER = lazy_compile(rb"[Dd]igest|hash (?:was|now) |Diff: |Parameters to |Local CIB ")
_SIGNATURE = lazy_compile(rb"[0-9a-f]{32}\s*")
_HEAD_BYTES = 4096  # bytes that show what kind of file it is
_VALUE = lazy_compile(rb""" value=("[^"<]+"|'[^'<]+')""")
_PRIVATE_FENCING_PARAMETERS = ("passwd", "password", "user")  # which #digests-secure leaves out
_REPLICA_SUFFIX = lazy_compile(
    r"-(?:(?:docker|podman|rkt)-\d+|ip-[\w.]+|\d+)$"
)  # of the resources that a bundle implies
_DIGEST_OF_NO_PARAMETERS = b"f2317cad3d54cec5d7d7aa7d0bf35cf8"  # many resources share it
# Stands for a private parameter that may have been set when a digest was made.  No value in XML has a NUL.
_REMOVED_VALUE = f"\0{MASK.decode()}"
_REFERRED_TAGS = ("template", "instance_attributes", "nvpair")
_RESOURCE_TAGS = ("primitive", "group", "clone", "master", "bundle")


class ExposingDigests:
    """The digests of one bundle; `learn_from` all files first."""

    def __init__(self, finder: SecretFinder, known: KnownSecrets) -> None:
        self.changed_lines = 0
        self._finder, self._known = finder, known
        self._replacer = DigestReplacer()
        self._has_masked_setting = False
        self._unchecked_values: set[bytes] = set()  # of CIBs; another file may show one to be a secret
        self._covered_values: defaultdict[bytes, set[str]] = defaultdict(set)  # all that a digest may cover
        self._proved_values: dict[bytes, set[str]] = {}  # those from which it was computed again
        self._with_removed_value: set[bytes] = set()  # digests that may cover one, and no masked value
        self._tried: set[tuple[str, frozenset[tuple[str, str]]]] = set()
        self._kept: set[bytes] | None = None

    def learn_from(self, name: str, blocks: Iterable[bytes]) -> Iterator[bytes]:
        """Yield the blocks of a file's first pass, and note the settings and digests of the cluster in them."""
        is_masked = True
        for number, block in enumerate(blocks):
            if number == 0:  # supportconfig has the CIB among configurations, which the second pass masks
                is_masked = not has_configuration(name, block[:_HEAD_BYTES])
            if b"<nvpair" in block or b"/nvpair[" in block:  # in a CIB, or in a logged change of it
                self._learn_settings(block, is_masked=is_masked)
                if is_masked:  # or a password that is a common word would not be recognised
                    self._learn_digests(block)
            elif _has_printed_resource(block):
                self._learn_settings(block, is_masked=is_masked)
            yield block

    def _learn_settings(self, text: bytes, *, is_masked: bool) -> None:
        if self._has_masked_setting:
            return
        if MASK in text or (not is_masked and self._finder.find(text)):
            self._has_masked_setting = True
        else:
            self._unchecked_values.update(_VALUE.findall(text))

    def _learn_digests(self, text: bytes) -> None:
        root = parse_cib(text) if b"digest" in text else None
        if root is None:
            return
        doubted = set()
        for digest, parameters in _digests_in(root):
            key, values = digest.encode(), {value for _, value in parameters}
            if key not in self._covered_values or not values <= self._covered_values[key]:
                self._covered_values[key] |= values
                self._kept = None
            if key not in self._proved_values and MASK.decode() in "\n".join(values):
                doubted.add((digest, frozenset(parameters)))
            if {value for value in values if MASK.decode() in value} == {_REMOVED_VALUE}:
                self._with_removed_value.add(key)
        if untried := doubted - self._tried:
            self._tried |= untried
            self._proved_values |= _values_that_give({digest for digest, _ in untried}, root)
            self._kept = None

    def are_present(self) -> bool:
        """Return whether digests must be replaced: a setting is masked, or a private one may have been removed."""
        if self._unchecked_values and self._has_secret(b"\n".join(self._unchecked_values)):
            self._has_masked_setting = True
        self._unchecked_values.clear()
        return self._has_masked_setting or bool(self._outdated())

    def _outdated(self) -> set[bytes]:
        """Return the digests that may cover a private value which the CIB no longer has."""
        return self._with_removed_value.difference(self._proved_values)

    def _has_secret(self, text: bytes) -> bool:
        return MASK in text or any(find_known(text, self._known.lookup()))

    def replace(self, text: bytes) -> bytes:
        """Replace the digests in whole lines, except for those that are known to cover no secret."""
        if self._kept is None:
            values_of = self._covered_values | self._proved_values
            values = set[str]().union(*values_of.values())
            secret = {value for value in values if self._has_secret(value.encode())}
            self._kept = {digest for digest, covered in values_of.items() if covered.isdisjoint(secret)}
            self._kept.add(_DIGEST_OF_NO_PARAMETERS)
        if _SIGNATURE.fullmatch(text):
            return self._replaced(text, self._kept)
        if not DIGEST_MARKER.search(text):
            return text
        if self._outdated():
            text = with_changed_parameters_marked(text)
        lines = text.split(b"\n")
        return b"\n".join(self._replaced(line, self._kept) if DIGEST_MARKER.search(line) else line for line in lines)

    def _replaced(self, line: bytes, kept: set[bytes]) -> bytes:
        replaced = self._replacer.replace(line, kept)
        self.changed_lines += replaced != line
        return replaced


def _has_printed_resource(text: bytes) -> bool:
    """Return whether a text has a resource's configuration as the crm shell or pcs prints it."""
    return text.startswith(b"primitive ") or b"\nprimitive " in text or b" (class=" in text


def _values_that_give(digests: set[str], cib: CibElement) -> dict[bytes, set[str]]:
    """Return the values of those digests that can be computed from a masked CIB.

    That a secret is no parameter, but a meta attribute, is not enough: it may have been one when the digest was made.
    """
    try:
        return {
            digest.value.encode(): {*parameters.values() for parameters in digest.covered()}
            for digest in recorded_digests(read_at_execution_date(cib, None))
            if digest.value in digests and digest.value in digest.sums()
        }
    except RecursionError:  # no real CIB is nested so deeply
        return {}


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
    private = operation.attrib.get("op-secure-params", "").split()
    if operation.get("op-secure-digest") != operation.get("op-digest"):
        parameters = [*parameters, *((name, _REMOVED_VALUE) for name in private)]
    if digest := operation.get("op-digest"):
        yield digest, parameters
    if digest := operation.get("op-restart-digest"):
        names = operation.get("op-force-restart")
        yield digest, [pair for pair in parameters if names is None or pair[0] in names.split()]
    if digest := operation.get("op-secure-digest"):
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

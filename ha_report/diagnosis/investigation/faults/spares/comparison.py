"""The needs of one service, on a node where it works (its home) and on a spare."""

from functools import cached_property

from ha_report.diagnosis.investigation.faults.inquiry import Fault, Inquiry
from ha_report.files.needed_paths import PATH_KINDS, with_parents
from ha_report.incident.model.core import OcfRc, Source
from ha_report.incident.model.node_system import Need
from ha_report.incident.nodes.need_tests import need_tests_on
from ha_report.incident.nodes.node_paths import is_below
from ha_report.incident.nodes.service_needs import needs_of
from ha_report.knowledge.confidence import POSSIBLE

OBSERVED = "process"  # the origin of a need that a running process shows
DECLARED = "-"  # the origin of one in the parameters or the unit
SECRETS_CHECKSUM, NAMES_CHECKSUM, VALUES_CHECKSUM = 4, 5, 6  # their places in a digest


class SpareComparison:
    """Decides which of the recorded needs apply to the spare, whose configuration may name other things."""

    def __init__(self, inquiry: Inquiry) -> None:
        self.inquiry, self.incident = inquiry, inquiry.incident
        self.home, self.spare = (need_tests_on(inquiry.incident, node) for node in (inquiry.peers[0], inquiry.node))
        self.nodes = {"node": inquiry.node, "peer": inquiry.peers[0]}

    def at_home(self, *kinds: str) -> list[Need]:
        """Return what the home has recorded."""
        return needs_of(self.incident, self.inquiry.peers[0], self.inquiry.resource, *kinds)

    def on_spare(self, *kinds: str) -> list[Need]:
        """Return what the spare has recorded."""
        return needs_of(self.incident, self.inquiry.node, self.inquiry.resource, *kinds)

    def measured(self, kind: str) -> int:
        """Return a figure of the running service; 0 if it is not known."""
        return next((need.number(0) for need in self.at_home(kind)), 0)

    @cached_property
    def accounts(self) -> tuple[str, str]:
        """The account of the service at home, and on the spare."""
        if self.at_home("dynamic"):  # systemd makes one up at each start
            return "root", "root"
        names = (need.thing for need in self.at_home("user", "account"))
        at_home = next((name for name in names if name != "root"), "root")
        return at_home, next((need.thing for need in self.on_spare("user")), at_home)

    @cached_property
    def starts_as_root(self) -> bool:
        """Whether the service, or its agent, can prepare things as root."""
        return all(need.thing == "root" for need in self.on_spare("user"))

    @cached_property
    def keeps_root(self) -> bool:
        """Whether a process of root stays, which can open files for the others."""
        return self.starts_as_root and any(need.thing == "root" for need in self.at_home("account"))

    @cached_property
    def digests(self) -> dict[str, tuple[Need, Need]]:
        """The checksums, at home and on the spare, of the files that both have read with the same key."""
        own = {(need.word(0), need.word(1)): need for need in self.on_spare("digest")}
        pairs = ((need, own.get((need.word(0), need.word(1)))) for need in self.at_home("digest"))
        return {good.word(0): (good, other) for good, other in pairs if other}

    def has_other_settings(self, path: str) -> bool:
        """Say whether a file differs in more than comments, blanks, secrets and each node's own name, address and ID."""
        pair = self.digests.get(path)
        return pair is not None and all(pair[0].word(place) != pair[1].word(place) for place in (2, 3))

    def has_own_version(self, origin: str) -> bool:
        """Say whether the spare does not go by the home's text of a file: it has another text, or none."""
        if origin in self.digests:
            good, own = self.digests[origin]
            return good.thing != own.thing
        return origin == DECLARED or (self.spare.access(origin) == "-" and not self.spare.is_provided(origin))

    @cached_property
    def named_at_home(self) -> set[str]:
        """The paths that the home has recorded."""
        return {need.word(0) for need in self.at_home(*PATH_KINDS)}

    @cached_property
    def paths(self) -> list[Need]:
        """The strongest need for each path that the service would use on the spare."""
        replaced = (*self._configured_otherwise(), *self._other_releases())
        found_there = {need.word(2) for need in self.on_spare("module", "command")}
        inherited = [
            need
            for need in self.at_home(*PATH_KINDS)
            if need.word(2) not in found_there and not is_below(need.word(0), *replaced)
        ]
        strongest: dict[str, Need] = {}
        for need in sorted((*inherited, *self.on_spare(*PATH_KINDS)), key=lambda need: PATH_KINDS.index(need.kind)):
            strongest.setdefault(need.word(0), need)
        return list(strongest.values())

    def _configured_otherwise(self) -> list[str]:
        """Return the paths that only the home's version of a file names."""
        own = {need.word(0) for need in self.on_spare(*PATH_KINDS)}
        named = self.at_home("names", "mentions", "program", "required")
        paths = (need.word(0) for need in named if self.has_own_version(need.word(1)) and need.word(1) != DECLARED)
        declared = (need.word(0) for need in named if need.word(1) == DECLARED and self._has_other_unit)
        return [path for path in (*paths, *declared) if path not in own]

    @cached_property
    def _has_other_unit(self) -> bool:
        good, own = (
            {need.thing for need in rows if "/systemd/" in need.word(0)}
            for rows in (self.at_home("digest"), self.on_spare("digest"))
        )
        return good != own

    def _other_releases(self) -> list[str]:
        """Return the home's directories for which the same link leads to another one on the spare."""
        found = []
        for path in (need.word(0) for need in self.on_spare(*PATH_KINDS)):
            ways = (with_parents(tests.real_path(path)) for tests in (self.home, self.spare))
            forks = [good for good, own in zip(*ways, strict=False) if good != own]
            found += [fork for fork in forks[:1] if fork.count("/") > 1 and not is_below(path, fork)]
        return found

    def fault(
        self, kind: str, thing: str, sentence: str, sources: list[Source | None], *fix: str, is_certain: bool = True
    ) -> Fault:
        """Return an unmet need.  Its sentence does not name the service, so that all services that it hits share it."""
        part, rc = self.inquiry.difference(sentence, *sources), OcfRc.UNKNOWN_ERROR if is_certain else None
        return Fault(POSSIBLE, thing, "", (part,), self.inquiry.here(*fix), kind=kind, rc=rc)

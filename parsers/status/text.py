"""Reads the text that crm_mon, `crm status`, `pcs status` and crm_simulate print, of Pacemaker 1.0 to 3.0.

Parts of such output inside other text are read as well: the meaning of a line follows from its own words and the
heading above it, not from its position.  Unknown lines between known ones are counted as undecoded; text before
and after them is ignored.
"""

from collections.abc import Sequence
from datetime import tzinfo

from ha_report.cluster.model.core import NodeState, OperationRecord, Snapshot, Source
from ha_report.cluster.time_order import is_after
from ha_report.common.safe_regex import lazy_compile
from parsers.status import fencing, nodes, resources
from parsers.status import history as crm_mon_history
from parsers.status.failed_action_lines import read_entry
from parsers.status.failed_actions import ENTRY_START
from parsers.status.header import StatusHeader, begins_snapshot
from parsers.status.history import failure_in_history, merge_with_history
from parsers.status.pasted_lines import StatusLine, restore_lines
from parsers.status.resources import Parent
from parsers.status.retyped_failures import SUBJECT, read_retyped
from parsers.status.sections import StatusSection, is_ignored_line, section_of

FORMAT = "crm_mon-text"

# Both end the output: a shell's prompt, and a paragraph without bullet and indentation that is not a heading.
_PROMPT = lazy_compile(r"\[?[\w.-]+@[\w.-]+[^#$]*[#$](?: |$)|[#$] \S")
_HEADING = lazy_compile(r"[A-Z][A-Za-z /-]+:")
_NO_ENTRY = lazy_compile(r"(?i)\(?none\)?\.?|[-=`~]+")
# Whether all instances are listed: some outputs have only those that run, or count more members of a bundle than they list.
_LISTING = lazy_compile(
    r"(?P<all>^Full [Ll]ist)|(?P<part>^No (?:active )?resources|ontainer(?: bundle)?(?: set)?: |\):\s*Active\b)"
)
_RESOURCE_WORDS = lazy_compile(r"\b(?:ocf|lsb|stonith|systemd)::?\w|(?<!=)(?:Started|Stopped)|FAILED")


def _is_other_text(line: StatusLine) -> bool:
    return not line.bullet and not line.indent and _HEADING.fullmatch(line.bare) is None


class SnapshotReader:
    """Builds a snapshot from lines, and remembers the headings above them."""

    def __init__(self, file: str, zone: tzinfo) -> None:
        self.snapshot, self.zone, self.header = Snapshot(file, FORMAT), zone, StatusHeader()
        self.earlier_snapshots: list[Snapshot] = []  # nodes in the outputs before the last one
        self.newest: Snapshot | None = None  # the latest of the earlier outputs, by its timestamp
        self.history: list[OperationRecord | None] = []  # None: an operation that did not fail
        self._section: StatusSection | None = None  # None: no line of crm_mon yet
        self._node: str | None = None  # in the heading above the current line
        self._resource: str | None = None  # to which the operations in a history belong
        self._parents: list[Parent] = []  # groups and clones around the next resource, outermost first
        self._last_parent: Parent | None = None  # for text that lost its indentation
        self._listing: str | None = None  # the group of _LISTING that matched last
        self._names: set[str] = set()  # of the resources above the failed actions
        self._after_blank = False  # an empty line came after the last known line

    def take(self, lines: Sequence[StatusLine], position: int) -> int:
        """Read the entry at `position`; return how many lines it takes."""
        line = lines[position]
        if line.blank:
            self._end_paragraph()
            return 1
        if begins_snapshot(line.bare) and self._section is not StatusSection.HEADER:
            self._begin_snapshot()
        elif line.bare.startswith("Cluster Name:") and self.snapshot.nodes:
            self._enter_section(StatusSection.FORECAST)  # `pcs config`, whose lists of nodes show no state
        if self._section is StatusSection.FORECAST:
            return 1
        self._note_listing(line.bare)
        if (section := section_of(line.bare)) is not None:
            if section is StatusSection.NODES and self.snapshot.nodes and self._section is not StatusSection.HEADER:
                self._begin_snapshot()  # only the lists of nodes were copied
            self._enter_section(section)
            return 1
        if self._section is StatusSection.FENCING:
            results, line_count = fencing.read_entry(lines, position, self.snapshot.file, self.zone)
            if line_count:
                self.snapshot.fencings += results
                return line_count
        if ENTRY_START.match(line.bare) or (self._section is StatusSection.FAILED and line.starts_entry):
            return self._read_entry(lines, position)
        self._note_if_undecoded(line, is_recognised=self._read_line(line))
        return 1

    def _note_listing(self, bare: str) -> None:
        if listing := _LISTING.search(bare):
            self._listing = listing.lastgroup

    def is_cut_off(self) -> bool:
        """Return whether the output ends before it has listed the resources that its summary counts."""
        snapshot = self.snapshot
        if (
            self._section not in (StatusSection.HEADER, StatusSection.NODES, StatusSection.RESOURCES)
            or self._listing == "part"
        ):
            return False
        if self.header.instances is None:
            return False
        listed_count = len(snapshot.resources) + sum(
            "guest" in node.roles for node in snapshot.nodes
        )  # each guest has a hidden connection resource
        listed_count += len(snapshot.unread_resources)
        return (self._listing == "all" or not snapshot.resources) and listed_count < self.header.instances

    def lacks_resources(self) -> bool:
        """Return whether the output neither lists a resource nor says that there is none."""
        return not (self.snapshot.resources or self._listing == "part" or self.header.instances == 0)

    def _end_paragraph(self) -> None:
        self._after_blank = True
        if self._section in (StatusSection.HEADER, StatusSection.NODES, StatusSection.WARNINGS):
            self._node = None
        if self._section is StatusSection.WARNINGS:
            self._section = StatusSection.HEADER

    def has_output_after(self, time_us: int) -> bool:
        """Return whether one of the earlier outputs has a later timestamp."""
        return self.newest is not None and is_after(self.newest, time_us)

    def _begin_snapshot(self) -> None:
        """Set the state read so far aside, as another output follows."""
        self._section = StatusSection.HEADER
        snapshot = self.snapshot
        if snapshot.nodes or snapshot.resources:
            # Another node may print the nodes differently.
            self.earlier_snapshots.append(
                Snapshot(snapshot.file, FORMAT, self.header.time_us, self.header.facts(), nodes=snapshot.nodes)
            )
            if self.header.time_us and not self.has_output_after(self.header.time_us):
                self.newest = _finish_snapshot(self)
            self.snapshot = Snapshot(
                snapshot.file, FORMAT, operations=snapshot.operations, undecoded=snapshot.undecoded
            )
            self.header, self._listing = StatusHeader(), None

    def _enter_section(self, section: StatusSection | None) -> None:
        self._section, self._node, self._resource, self._last_parent = section, None, None, None
        self._after_blank = False
        self._parents.clear()

    def _source(self, line: StatusLine) -> Source:
        return Source(self.snapshot.file, line.number)

    def _note_if_undecoded(self, line: StatusLine, *, is_recognised: bool) -> None:
        """Count an unknown line as undecoded, unless the output has ended before it."""
        if is_recognised:
            self._after_blank = False
        elif self._may_list_failure(line):
            self._read_retyped(line)
        elif _PROMPT.match(line.bare) or (self._after_blank and _is_other_text(line)):
            self._enter_section(None)
        elif self._section is not None:
            self.snapshot.undecoded.append(self._source(line))
            if self._may_list_resource(line):
                self.snapshot.unread_resources.append(self._source(line))

    def _may_list_failure(self, line: StatusLine) -> bool:
        """Return whether an unknown line begins an entry of the failed actions, and is no remark on the one before."""
        if self._section is not StatusSection.FAILED or _PROMPT.match(line.bare) or _NO_ENTRY.fullmatch(line.bare):
            return False
        if not (self.snapshot.operations or self.snapshot.unread_failures):
            return True
        return not self._after_blank and (line.bullet or SUBJECT.match(line.bare) is not None)

    def _read_retyped(self, line: StatusLine) -> None:
        self._after_blank = False
        self._names = self._names or {state.id for state in self.snapshot.resources}
        if failure := read_retyped(line.bare, self._names):
            self.snapshot.operations.append(failure.record(self.zone, self._source(line)))
        else:
            self.snapshot.undecoded.append(self._source(line))
            self.snapshot.unread_failures.append(self._source(line))

    def _may_list_resource(self, line: StatusLine) -> bool:
        """Return whether an unknown line is in the list of resources, which old versions print without a heading."""
        if self._section is StatusSection.RESOURCES and (line.bullet or line.indent) and not self._after_blank:
            return True
        is_in_list = self._section in (StatusSection.NODES, StatusSection.RESOURCES)
        return is_in_list and (line.bullet or _RESOURCE_WORDS.search(line.bare) is not None)

    def _read_entry(self, lines: Sequence[StatusLine], position: int) -> int:
        failure, line_count = read_entry(lines, position)
        line = lines[position]
        if failure is None:
            self._note_if_undecoded(line, is_recognised=self._read_line(line))
            return 1
        self._after_blank = False
        self._section = self._section or StatusSection.FAILED
        self.snapshot.operations.append(failure.record(self.zone, self._source(line)))
        return line_count

    def _read_line(self, line: StatusLine) -> bool:
        """Read a line by its section, or else by its own words; return whether it is known."""
        if self._section is StatusSection.WARNINGS:
            return True
        if self._section is StatusSection.ATTRIBUTES and self._read_attribute(line):
            return True
        if self._section is StatusSection.HISTORY and self._read_history(line):
            return True
        return (
            self._read_header(line)
            or self._read_nodes(line)
            or self._read_resources(line)
            or is_ignored_line(self._section, line.bare)
        )

    def _read_header(self, line: StatusLine) -> bool:
        if not self.header.take(line.bare, self.zone):
            return False
        self._section = self._section or StatusSection.HEADER
        return True

    def _read_nodes(self, line: StatusLine) -> bool:
        states = nodes.read_list(line.bare)
        if states is None and self._section is StatusSection.NODES:
            states = nodes.read_pcs_list(line.bare)
        if states is not None:
            self._add_nodes(states, None)
            return True
        node = nodes.read_node(line.bare)
        if node is not None:
            self._add_nodes([node], node.name)
        return node is not None

    def _add_nodes(self, states: Sequence[NodeState], heading: str | None) -> None:
        self.snapshot.nodes += states
        self._section, self._node = StatusSection.NODES, heading
        self._parents.clear()

    def _read_resources(self, line: StatusLine) -> bool:
        while self._parents and self._parents[-1].indent >= line.indent:
            self._parents.pop()
        enclosing = self._parents[-1] if self._parents else None
        parent = resources.read_parent(line.bare, line.indent, enclosing)
        if parent is not None:
            self._parents.append(parent)
            self._last_parent = parent
            if self._node is None:
                self._section = StatusSection.RESOURCES
            return True
        return self._read_members(line) or self._read_resource(line)

    def _read_members(self, line: StatusLine) -> bool:
        parent = self._parents[-1] if self._parents else self._last_parent
        states = resources.read_members(line.bare, parent) if parent else None
        self.snapshot.resources += states or []
        return states is not None

    def _read_resource(self, line: StatusLine) -> bool:
        states = resources.read_resource(line.bare, self._parent_of(line), self._node)
        if states is None:
            return resources.is_ignored_line(line.bare) or line.bare == "Resources:"
        self.snapshot.resources += states
        if self._node is None:
            self._section = StatusSection.RESOURCES
        return True

    def _parent_of(self, line: StatusLine) -> Parent | None:
        if self._parents:
            return self._parents[-1]
        name = line.bare.split(maxsplit=1)[0].partition(":")[0]
        if self._last_parent and self._last_parent.child == name:
            return self._last_parent
        return None

    def _read_attribute(self, line: StatusLine) -> bool:
        if self._read_heading(line):
            return True
        pair = crm_mon_history.read_attribute(line.bare) if self._node else None
        if pair is None or self._node is None:
            return False
        self.snapshot.attributes[self._node][pair[0]] = pair[1]
        return True

    def _read_heading(self, line: StatusLine) -> bool:
        """Read the node in the heading above attributes or a history."""
        guests = {node.name for node in self.snapshot.nodes if "guest" in node.roles}
        node = nodes.read_heading(line.bare, guests)
        if node is None:
            return False
        self._node, self._resource = node, None
        if self._section is StatusSection.ATTRIBUTES:
            self.snapshot.attributes.setdefault(node, {})
        return True

    def _read_history(self, line: StatusLine) -> bool:
        if self._read_heading(line) or self._node is None:
            return self._node is not None
        if summary := crm_mon_history.read_summary(line.bare, self._node):
            self._resource, fail_counts = summary
            self.snapshot.fail_counts += fail_counts
            return True
        if self._resource and (fields := crm_mon_history.read_operation(line.bare)):
            self.history.append(failure_in_history(fields, self._node, self._resource, self.zone, self._source(line)))
            return True
        return False


def read(lines: Sequence[str], file: str, zone: tzinfo) -> Snapshot:
    """Return the newest snapshot in the lines; times without a zone are in `zone`."""
    return read_all(lines, file, zone)[-1]


def read_all(lines: Sequence[str], file: str, zone: tzinfo) -> list[Snapshot]:
    """Return any earlier snapshots that contradict the newest one, followed by the newest."""
    reader = SnapshotReader(file, zone)
    status_lines = restore_lines(lines)
    position = 0
    while position < len(status_lines):
        position += reader.take(status_lines, position)
    last = _finish_snapshot(reader)
    last.is_cut_off = reader.is_cut_off()
    last.lacks_resources = reader.lacks_resources()
    if reader.newest and last.time_us and reader.has_output_after(last.time_us):
        reader.earlier_snapshots.append(Snapshot(file, FORMAT, last.time_us, last.cluster, nodes=last.nodes))
        last = reader.newest
    last.resources = resources.without_duplicates(last.resources)
    last.operations = merge_with_history(last.operations, reader.history)
    return [*(snapshot for snapshot in reader.earlier_snapshots if _contradicts(snapshot, last)), last]


def _contradicts(snapshot: Snapshot, other: Snapshot) -> bool:
    """Return whether each of two outputs shows all nodes offline that the other one shows online."""
    online, offline = _online_and_offline(snapshot)
    other_online, other_offline = _online_and_offline(other)
    return bool(online) and bool(other_online) and online <= other_offline and other_online <= offline


def _online_and_offline(snapshot: Snapshot) -> tuple[set[str], set[str]]:
    """Return the names of the nodes that are online, and of those that are offline."""
    offline = {node.name for node in snapshot.nodes if node.is_offline}
    return {node.name for node in snapshot.nodes} - offline, offline


def _finish_snapshot(reader: SnapshotReader) -> Snapshot:
    snapshot = reader.snapshot
    snapshot.time_us = reader.header.time_us
    snapshot.cluster = reader.header.facts()
    snapshot.nodes = [
        node._replace(roles=("DC", *node.roles)) if node.name == snapshot.cluster.dc else node
        for node in snapshot.nodes
    ]
    if reader.header.instances == len(snapshot.resources):  # so the other lines are remarks
        snapshot.unread_resources.clear()
    snapshot.agents = {state.id: state.agent for state in snapshot.resources if state.agent}
    return snapshot

"""Reads the lines of a status in text into excerpts, one entry at a time; `text.py` explains the terms.

The output may be pasted in parts, amid other text. So the meaning of a line follows from its own words and the heading
above it, not from its position. Unknown lines between known ones count as undecoded; other text is ignored.
"""

from collections.abc import Sequence
from datetime import tzinfo

from ha_report.cluster.model.core import NodeState, OperationRecord, ResourceState, Snapshot, Source
from ha_report.common.command_effects import Effect
from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.lines.shell_prompt import name_in_caption
from parsers.status import fencing, nodes, resources
from parsers.status import history as crm_mon_history
from parsers.status.excerpts import Excerpt
from parsers.status.failed_action_lines import read_entry
from parsers.status.failed_actions import ENTRY_START
from parsers.status.header import begins_snapshot
from parsers.status.history import failure_in_history
from parsers.status.pasted_lines import StatusLine
from parsers.status.resources import Parent
from parsers.status.retyped_failures import SUBJECT, read_retyped
from parsers.status.sections import StatusSection, is_ignored_line, section_of
from parsers.text.steps import Step

FORMAT = "crm_mon-text"

# A paragraph without bullet and indentation ends the output, unless it is a heading.
_HEADING = lazy_compile(r"[A-Z][A-Za-z /-]+:")
_NO_ENTRY = lazy_compile(r"(?i)\(?(?:none|no fail(?:ures?|ed (?:resource )?actions?))\)?\.?|[-=`~]+")
# Whether all instances are listed: some outputs have only those that run, or count more members of a bundle than they list.
_LISTING = lazy_compile(
    r"(?P<all>^Full [Ll]ist)|(?P<part>^No (?:active )?resources|ontainer(?: bundle)?(?: set)?: |\):\s*Active\b)"
)
_ONLY_ACTIVE = lazy_compile(r"Active [Rr]esources:|No active resources")
_FILTER = lazy_compile(r"\||--(?:node|resource)\b")
_RESOURCE_WORDS = lazy_compile(r"\b(?:ocf|lsb|stonith|systemd)::?\w|(?<!=)(?:Started|Stopped)|FAILED")


def _is_other_text(line: StatusLine) -> bool:
    return not line.bullet and not line.indent and _HEADING.fullmatch(line.bare) is None


class SnapshotReader:
    """Builds excerpts from the lines of `file`, one entry at a time; `steps` are the commands typed in `file`."""

    def __init__(self, file: str, zone: tzinfo, steps: Sequence[Step] = ()) -> None:
        self.zone = zone
        self._command_at_line = {step.line: step for step in steps}
        self.step_lines = list(self._command_at_line)
        self.failures_in_prose: set[Source] = set()  # failed actions that were quoted outside any status
        self.snapshot = Snapshot(file, FORMAT)  # the one being filled, which belongs to the last excerpt
        self.excerpts = [Excerpt(self.snapshot)]
        self.operations: list[OperationRecord] = []  # of all excerpts: a failure remains a fact
        self.undecoded: list[Source] = []
        self.history: list[OperationRecord | None] = []  # None: an operation that did not fail
        self._section: StatusSection | None = None  # None outside the output of a status command
        self._node: str | None = None  # in the heading above the current line
        self._resource: str | None = None  # to which the operations in a history belong
        self._parents: list[Parent] = []  # groups and clones around the next resource, outermost first
        self._last_parent: Parent | None = None  # for text that lost its indentation
        self._listed: set[tuple[StatusSection, str]] = set()  # the nodes and resources of the last excerpt
        self._names: set[str] = set()  # of all resources so far
        self._guests: set[str] = set()
        self._has_nodes = False
        self._after_blank = False  # an empty line came after the last known line

    def take(self, lines: Sequence[StatusLine], position: int) -> int:
        """Read the entry at `position` in `lines`, and return the number of lines used."""
        line = lines[position]
        if line.blank:
            self._end_paragraph()
            return 1
        if step := self._command_at_line.get(line.number):
            self._begin_command(step)
            return 1
        return self._read_output(lines, position)

    def _read_output(self, lines: Sequence[StatusLine], position: int) -> int:
        """Read the heading or entry at `position` in `lines`, and return the number of lines used."""
        line = lines[position]
        if begins_snapshot(line.bare) and self._section is not StatusSection.HEADER:
            self._begin_status()
        elif line.bare.startswith("Cluster Name:") and self._has_nodes:
            self._enter_section(StatusSection.FORECAST)  # `pcs config`, whose lists of nodes show no state
        if self._section is StatusSection.FORECAST:
            self._note_caption(line)
            return 1
        self._note_listing(line.bare)
        if (section := section_of(line.bare)) is not None:
            if section is StatusSection.NODES and self.snapshot.nodes and self._section is not StatusSection.HEADER:
                self._begin_status()  # only the lists of nodes were copied
            self._enter_section(section)
            return 1
        if self._section is StatusSection.FENCING and (line_count := self._read_fencing(lines, position)):
            return line_count
        if ENTRY_START.match(line.bare) or (self._section is StatusSection.FAILED and line.starts_entry):
            return self._read_failed_action(lines, position)
        self._note_if_undecoded(line, is_recognised=self._read_line(line))
        return 1

    def _read_fencing(self, lines: Sequence[StatusLine], position: int) -> int:
        line = lines[position]
        if target := fencing.pending_target(line.bare):
            self.snapshot.pending_fencings[target] = Source(self.snapshot.file, line.number)
            return 1
        results, line_count = fencing.read_entry(lines, position, self.snapshot.file, self.zone)
        self.snapshot.fencings += results
        return line_count

    def _note_listing(self, bare: str) -> None:
        """Note whether the line `bare` shows that the excerpt lists all resources, or only some."""
        if listing := _LISTING.search(bare):
            self.excerpts[-1].listing = listing.lastgroup
        if _ONLY_ACTIVE.match(bare):
            self.excerpts[-1].lists_only_active = True

    def is_cut_off(self, status: Excerpt) -> bool:
        """Say whether the text ends before the last `status` has listed as many resources as the header counts.

        A shortfall proves that only if the status claims to list all resources, or has listed none yet.  If another
        section follows the resources, the list was not cut.
        """
        snapshot, instances = status.snapshot, status.header.instances
        ends_early = self._section in (StatusSection.HEADER, StatusSection.NODES, StatusSection.RESOURCES)
        if not ends_early or status.listing == "part" or instances is None:
            return False
        guest_count = sum("guest" in node.roles for node in snapshot.nodes)  # each has a hidden connection resource
        listed_count = len(snapshot.resources) + guest_count + len(snapshot.unread_resources)
        return (status.listing == "all" or not snapshot.resources) and listed_count < instances

    def may_be_cut_off(self, status: Excerpt) -> bool:
        """Say whether the text ends within the active resources of `status`, a list whose length cannot be checked."""
        is_in_list = self._section is StatusSection.RESOURCES and not self._after_blank
        return status.lists_only_active and is_in_list and bool(status.snapshot.resources)

    def drop_last_clone(self, snapshot: Snapshot) -> None:
        """Remove the clone in which a truncated `snapshot` ends: the first instances tell nothing of the others."""
        if any(parent.is_cloned for parent in self._parents):
            open_parents = {parent.id for parent in self._parents}
            snapshot.resources = [row for row in snapshot.resources if row.parent not in open_parents]

    def _end_paragraph(self) -> None:
        """Handle an empty line, which ends the resources listed under a node, and the warnings of pcs."""
        self._after_blank = True
        if self._section in (StatusSection.HEADER, StatusSection.NODES, StatusSection.WARNINGS):
            self._node = None
        if self._section is StatusSection.WARNINGS:
            self._section = StatusSection.HEADER

    def _begin_status(self) -> None:
        self._section = StatusSection.HEADER
        self._begin_excerpt()
        self.excerpts[-1].is_beginning = True

    def _begin_excerpt(self, *, is_forced: bool = False) -> None:
        """Begin a new excerpt if the current one lists any node or resource, as another output may follow.

        `is_forced` also ends an excerpt that has only shown a time so far.
        """
        if self.excerpts[-1].lists_states or (is_forced and self.excerpts[-1].line):
            self.snapshot = Snapshot(self.snapshot.file, FORMAT)
            self.excerpts.append(Excerpt(self.snapshot, host=self.excerpts[-1].host))
            self._listed.clear()

    def _begin_command(self, step: Step) -> None:
        """End the output above the command `step`, whose prompt may name the host of the next output."""
        if step.meaning or self._section is not StatusSection.FORECAST:  # a comment in `pcs config` is no prompt
            self._enter_section(None)
        if step.effect is Effect.FENCING_HISTORY:  # its entries have no heading
            self._enter_section(StatusSection.FENCING)
        self._begin_excerpt(is_forced=step.is_change)
        self.excerpts[-1].is_filtered = _FILTER.search(step.command) is not None
        if step.host or step.user:
            self.excerpts[-1].host = step.host

    def _note_caption(self, line: StatusLine) -> None:
        """Begin an excerpt if `line` is a caption, which may name the excerpt's host."""
        name = name_in_caption(line.bare)
        if name or (line.bare.endswith(":") and not (line.bullet or line.indent)):
            self._begin_excerpt()
        if name:
            self.excerpts[-1].host = name

    def note_position(self, line: StatusLine) -> None:
        """Remember `line`, which was just read, if no earlier line of the excerpt showed a time or a state."""
        excerpt = self.excerpts[-1]
        if not excerpt.line and (excerpt.lists_states or excerpt.header.time_us):
            excerpt.line = line.number

    def _note_entries(self, section: StatusSection, names: Sequence[str]) -> None:
        """Begin an excerpt if one of the nodes or resources `names` is listed a second time."""
        entries = {(section, name) for name in names}
        if not self._listed.isdisjoint(entries):
            self._begin_excerpt()
        self._listed |= entries

    def _enter_section(self, section: StatusSection | None) -> None:
        self._section, self._node, self._resource, self._last_parent = section, None, None, None
        self._after_blank = False
        self._parents.clear()

    def _source(self, line: StatusLine) -> Source:
        return Source(self.snapshot.file, line.number)

    def _note_if_undecoded(self, line: StatusLine, *, is_recognised: bool) -> None:
        """Deal with a `line` that was not recognised: a caption, a retyped failure, or prose that ends the output.

        Any other unknown line within the output is counted as undecoded.
        """
        if is_recognised:
            self._after_blank = False
            return
        self._note_caption(line)
        if self._may_list_failure(line):
            self._read_retyped(line)
        elif self._after_blank and _is_other_text(line):
            self._enter_section(None)
            self._begin_excerpt()
        elif self._section is not None:
            self.undecoded.append(self._source(line))
            if self._may_list_resource(line):
                self.snapshot.unread_resources.append(self._source(line))

    def _may_list_failure(self, line: StatusLine) -> bool:
        """Say whether the unknown `line` may begin an entry of the failed actions, rather than be a remark.

        Only a line under that heading can, and "none" or a ruler does not.  Before any failure has been read, every
        other line counts.  Later, a line must have a bullet or match `SUBJECT`, with no empty line above.
        """
        if self._section is not StatusSection.FAILED or _NO_ENTRY.fullmatch(line.bare):
            return False
        is_first_entry = not (self.operations or self.snapshot.unread_failures)
        if is_first_entry:
            return True
        return not self._after_blank and (line.bullet or SUBJECT.match(line.bare) is not None)

    def _read_retyped(self, line: StatusLine) -> None:
        self._after_blank = False
        if failure := read_retyped(line.bare, self._names):
            self.operations.append(failure.record(self.zone, self._source(line)))
        else:
            self.undecoded.append(self._source(line))
            self.snapshot.unread_failures.append(self._source(line))

    def _may_list_resource(self, line: StatusLine) -> bool:
        """Return whether an unknown line is in the list of resources, which old versions print without a heading."""
        if self._section is StatusSection.RESOURCES and (line.bullet or line.indent) and not self._after_blank:
            return True
        is_in_list = self._section in (StatusSection.NODES, StatusSection.RESOURCES)
        return is_in_list and (line.bullet or _RESOURCE_WORDS.search(line.bare) is not None)

    def _read_failed_action(self, lines: Sequence[StatusLine], position: int) -> int:
        """Read the failed action at `position` in `lines`, or else a plain line; return the number of lines used."""
        failure, line_count = read_entry(lines, position)
        line = lines[position]
        if failure is None:
            self._note_if_undecoded(line, is_recognised=self._read_line(line))
            return 1
        self._after_blank = False
        if self._section is None:
            self.failures_in_prose.add(self._source(line))
            self._section = StatusSection.FAILED
        self.operations.append(failure.record(self.zone, self._source(line)))
        return line_count

    def _read_line(self, line: StatusLine) -> bool:
        """Read `line` according to the current section, or else by wording alone; return whether that worked."""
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
        if not self.excerpts[-1].header.take(line.bare, self.zone):
            return False
        self._section = self._section or StatusSection.HEADER
        return True

    def _read_nodes(self, line: StatusLine) -> bool:
        states = nodes.read_list(line.bare)
        if states is None and self._section is StatusSection.NODES:
            states = nodes.read_pcs_list(line.bare)
        if states is not None:
            self._add_nodes(states, None)
            self.snapshot.node_ids |= nodes.ids_in_list(line.bare)
            return True
        node = nodes.read_node(line.bare)
        if node is not None:
            self._add_nodes([node], node.name)
        return node is not None

    def _add_nodes(self, states: Sequence[NodeState], heading: str | None) -> None:
        """Add the nodes `states`. `heading` is a node with a line to itself, under which resources may follow."""
        names = [node.name for node in states]
        if self._section is StatusSection.NODES:  # one list may have a node twice, under an old and a new id
            self._listed.update((StatusSection.NODES, name) for name in names)
        else:
            self._note_entries(StatusSection.NODES, names)
        self.snapshot.nodes += states
        self._has_nodes |= bool(states)
        self._guests.update(node.name for node in states if "guest" in node.roles)
        self._section, self._node = StatusSection.NODES, heading
        self._parents.clear()

    def _read_resources(self, line: StatusLine) -> bool:
        """Read `line` as a group, clone or bundle, a list of instances, or a resource; return whether that worked."""
        while self._parents and self._parents[-1].indent >= line.indent:
            self._parents.pop()
        enclosing = self._parents[-1] if self._parents else None
        parent = resources.read_parent(line.bare, line.indent, enclosing)
        if parent is not None:
            if self._node is None and enclosing is None and ":" not in parent.id:  # "g:0" is an instance of a clone
                self._note_entries(StatusSection.RESOURCES, [parent.id])
            if parent.hides_members:
                self.snapshot.incomplete_groups.append(parent.id)
            self._parents.append(parent)
            self._last_parent = parent
            if self._node is None:
                self._section = StatusSection.RESOURCES
            return True
        return self._read_members(line) or self._read_resource(line)

    def _read_members(self, line: StatusLine) -> bool:
        parent = self._parents[-1] if self._parents else self._last_parent
        states = resources.read_members(line.bare, parent) if parent else None
        self._add_resources(states or [])
        return states is not None

    def _read_resource(self, line: StatusLine) -> bool:
        parent = self._parent_of(line)
        states = resources.read_resource(line.bare, parent, self._node)
        if states is None:
            return resources.is_ignored_line(line.bare) or line.bare == "Resources:"
        if self._expects_single_line(states[0], parent or self._last_parent):
            self._note_entries(StatusSection.RESOURCES, [states[0].id])
        self._add_resources(states)
        if self._node is None:
            self._section = StatusSection.RESOURCES
        return True

    def _expects_single_line(self, state: ResourceState, parent: Parent | None) -> bool:
        """Say whether a second line for the resource of `state` would mean that another output has begun.

        One status may repeat a resource that is listed by node, orphaned, or in a cloned `parent`. Consecutive lines
        for one resource are taken for a clone, too, since grep leaves them without their heading.
        """
        follows_itself = not self._after_blank and any(last.id == state.id for last in self.snapshot.resources[-1:])
        return not (self._node or state.orphaned or follows_itself or (parent and parent.is_cloned))

    def _add_resources(self, states: Sequence[ResourceState]) -> None:
        self.snapshot.resources += states
        self._names.update(state.id for state in states)

    def _parent_of(self, line: StatusLine) -> Parent | None:
        """Return the group or clone of the resource in `line`: by indentation, or else by the clone's child."""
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
        name, value = pair
        self.snapshot.attributes[self._node][name] = value
        return True

    def _read_heading(self, line: StatusLine) -> bool:
        """Read the node in the heading above attributes or a history."""
        node = nodes.read_heading(line.bare, self._guests)
        if node is None:
            return False
        self._node, self._resource = node, None
        if self._section is StatusSection.ATTRIBUTES:
            self.snapshot.attributes.setdefault(node, {})
        return True

    def _read_history(self, line: StatusLine) -> bool:
        if self._read_heading(line):
            return True
        if self._node is None:
            return False
        if summary := crm_mon_history.read_summary(line.bare, self._node):
            self._resource, fail_counts = summary
            self.snapshot.fail_counts += fail_counts
            return True
        if self._resource and (fields := crm_mon_history.read_operation(line.bare)):
            self.history.append(failure_in_history(fields, self._node, self._resource, self.zone, self._source(line)))
            return True
        return False

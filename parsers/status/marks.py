"""Reads the settings that a status shows: flags, bans, maintenance mode, red health, and the warning of pcs on moves.

These are its *marks*.  A flag is a word in parentheses after a resource, such as "disabled" or "unmanaged".

Sources: `ban_list`, `cluster_maint_mode_text` and `node_text` in lib/pengine/pe_output.c of Pacemaker 2.1; `print_ban` in
tools/crm_mon.c of 1.1; `_move_constraints_warnings` in pcs/lib/commands/status.py.
"""

from bisect import bisect_right
from collections.abc import Sequence

from ha_report.cluster.model.core import ListedBan, Source, StatusMarks, base_name
from ha_report.common.safe_regex import lazy_compile
from parsers.status.excerpts import Excerpt
from parsers.status.pasted_lines import StatusLine, restore_lines
from parsers.status.resources import flags_in, read_parent, read_resource
from parsers.text.xml_tree import XmlElement

_ANY_MARK = lazy_compile(
    r"disabled|unmanaged|maintenance|target-role:|not installed|invalid parameter|prevents |Negative [Ll]ocation|DISABLED \*"
    r"|keep all resources|health is RED|still in place|Daemon Status:|Failed (?:Resource )?[Aa]ctions:"
)
_BAN = lazy_compile(
    r"(?P<id>\S+)\s+prevents (?P<resource>\S+) from running (?P<role>as \w+ |in \w+ role )?on (?P<node>[^\s@]+)\S*(?: \(\S+\))?"
)
_RED_NODE = lazy_compile(r"(?:Remote|Guest)?Node (?P<node>[^\s:@]+).*\(health is RED\)")
# The heading of the failed actions, and what pcs prints below them.  With either, no failure was cut off the paste.
_NEAR_FAILURES = (
    "Failed actions:",
    "Failed Actions:",
    "Failed Resource actions:",
    "Failed Resource Actions:",
    "Daemon Status:",
)
_MOVED = "their move constraints are still in place:"
_QUOTED = lazy_compile(r"'([^'\s]+)'")
_STOPPED_MEMBERS = lazy_compile(r"Stopped \((?:not installed|invalid parameter)")


def add_marks(lines: Sequence[str], excerpts: Sequence[Excerpt], step_lines: Sequence[int]) -> None:
    """Add the marks in `lines` to the `excerpts`, the pasted parts of statuses. Commands were typed at `step_lines`.

    A mark belongs to the excerpt that begins above it, except for the warnings that are printed at the top of a status:
    that of pcs on moves, and "DISABLED" after a new command. Those belong to the next excerpt.
    """
    placed = [excerpt for excerpt in excerpts if excerpt.line]
    if not placed or not any(map(_ANY_MARK.search, lines)):
        return
    begins = [excerpt.line for excerpt in placed]
    clone = None
    for line in restore_lines(lines):
        if parent := read_parent(line.bare, line.indent, None):
            clone = parent.child or parent.id
        if not _ANY_MARK.search(line.bare):
            continue
        position = bisect_right(begins, line.number) - 1
        follows_command = bisect_right(step_lines, line.number) > bisect_right(step_lines, begins[position])
        is_above_its_status = position < 0 or _MOVED in line.bare or (follows_command and "DISABLED" in line.bare)
        snapshot = placed[min(position + is_above_its_status, len(placed) - 1)].snapshot
        _read_mark(line, clone, snapshot.marks, Source(snapshot.file, line.number))


def _read_mark(line: StatusLine, clone: str | None, marks: StatusMarks, source: Source) -> None:
    """Add the flags or remark in `line` to `marks`. `clone` is the resource of the latest group or clone heading."""
    text = line.bare
    if parent := read_parent(text, line.indent, None):
        marks.flags[base_name(parent.id)] = parent.flags, source
    elif rows := read_resource(text, None, None):
        marks.flags[base_name(rows[0].id)] = flags_in(text), source
    elif clone and _STOPPED_MEMBERS.match(text):
        marks.flags[clone] = flags_in(text), source
    else:
        _read_remark(text, marks, source)


def _read_remark(text: str, marks: StatusMarks, source: Source) -> None:
    """Add to `marks` what `text`, which is no line of a resource, says at `source`."""
    if "prevents " in text and (ban := _BAN.fullmatch(text)):
        listed = ListedBan(ban["id"], ban["resource"], ban["node"], bool(ban["role"]), None, source)
        marks.bans = marks.bans or []
        marks.bans.append(listed)
    elif text.lower() == "negative location constraints:":
        marks.bans = marks.bans or []
    elif text in _NEAR_FAILURES:
        marks.lists_failures = True
    elif red := _RED_NODE.match(text):
        marks.red_nodes[red["node"]] = source
    elif _MOVED in text:
        marks.moved |= dict.fromkeys(_QUOTED.findall(text), source)
    elif "Resource management is DISABLED" in text:
        marks.maintenance = source
    elif "keep all resources stopped" in text:  # stop-all-resources has the same headline
        marks.maintenance = None


def marks_in_xml(root: XmlElement, file: str) -> StatusMarks:
    """Return the remarks in crm_mon's XML, whose `root` is in `file`."""
    marks = StatusMarks()
    options = (root.find("summary") or root).find("cluster_options")
    if options and options.get("maintenance-mode") == "true":
        marks.maintenance = Source(file, options.line)
    for node in (root.find("nodes") or root).findall("node"):
        if node.get("health") == "red":
            marks.red_nodes[node.attrib.get("name", "")] = Source(file, node.line)
    if bans := root.find("bans"):
        marks.bans = [_listed_ban(ban, file) for ban in bans.findall("ban") if ban.get("id") and ban.get("node")]
    pending = [*(root.find("resources") or XmlElement("resources", {}, root.line)).children]
    for element in pending:
        pending += element.children
        if flags := _flags_of(element):
            marks.flags[base_name(element.attrib.get("id", ""))] = flags, Source(file, element.line)
    return marks


def _listed_ban(ban: XmlElement, file: str) -> ListedBan:
    is_for_promoted_role = "true" in (ban.get("promoted-only"), ban.get("master_only"))
    name, resource, node = (ban.attrib.get(attribute, "") for attribute in ("id", "resource", "node"))
    return ListedBan(name, resource, node, is_for_promoted_role, ban.get("weight"), Source(file, ban.line))


def _flags_of(element: XmlElement) -> frozenset[str]:
    """Return the flags that the text would have for a resource, group or clone `element`."""
    flags = {name for name in ("disabled", "maintenance") if element.get(name) == "true"}
    if element.get("managed") == "false":
        flags.add("unmanaged")
    if role := element.get("target_role"):
        flags.add(f"target-role:{role}")
    return frozenset(flags)

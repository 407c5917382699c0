"""Reads the negative location constraints that crm_mon lists: in its XML, and in its text with --neg-locations.

Sources: `ban_list` in lib/pengine/pe_output.c of Pacemaker 2.1; `print_ban` in tools/crm_mon.c of 1.1.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.model.configuration import BANS_OF_STATUS, Configuration, Constraint
from ha_report.cluster.model.core import Snapshot, Source, base_name
from ha_report.cluster.model.transcript import TypedCommand
from ha_report.common.command_effects import Effect
from ha_report.common.safe_regex import lazy_compile
from parsers.status.pasted_lines import restore_lines
from parsers.text.xml_tree import XmlElement

_BAN = lazy_compile(
    r"(?P<id>\S+)\s+prevents (?P<resource>\S+) from running (?P<role>as \w+ |in \w+ role )?on (?P<node>[^\s@]+)\S*(?: \(\S+\))?"
)
_INFINITE_BAN_PREFIXES = ("cli-ban-", "drbd-fence-by-handler-")
_MINUS_INFINITY = "-1000000"


class _Ban(NamedTuple):
    id: str
    resource: str
    node: str
    is_for_promoted_role: bool
    score: str | None  # the text has none
    line: int


def bans_in_text(lines: Sequence[str], snapshot: Snapshot) -> list[Configuration]:
    """Return the bans in the lines of a status as a partial configuration, if it has any."""
    if not any("prevents " in line for line in lines):
        return []
    bans = []
    for line in restore_lines(lines):
        if match := _BAN.fullmatch(line.bare):
            bans.append(_Ban(match["id"], match["resource"], match["node"], bool(match["role"]), None, line.number))
    return _configurations(bans, snapshot)


def typed_bans(commands: Sequence[TypedCommand], snapshot: Snapshot) -> list[Configuration]:
    """Return the bans that were typed before a status, unless a later command may have lifted them."""
    by_resource: dict[str | None, list[_Ban]] = {}
    for command in commands:
        resource, line = command.resource, command.source.line
        if command.effect is Effect.BAN and resource and line < snapshot.line:
            is_for_role = "--promoted" in command.text or "--master" in command.text
            for node in command.nodes:
                ban = _Ban(f"cli-ban-{resource}-on-{node}", resource, node, is_for_role, None, line)
                by_resource.setdefault(resource, []).append(ban)
        elif command.effect in (Effect.MOVE, Effect.CONFIGURE) and resource:
            by_resource.pop(resource, None)
        elif command.effect in (Effect.MOVE, Effect.CONFIGURE):
            by_resource.clear()
    return _configurations(_unviolated(by_resource.values(), snapshot), snapshot)


def _unviolated(ban_lists: Iterable[list[_Ban]], snapshot: Snapshot) -> list[_Ban]:
    """Return each ban once, except those whose resource runs on the banned node."""
    running = set()
    for row in snapshot.resources:
        if row.runs:
            running.update([(row.id, row.node), (row.parent, row.node)])
    by_id = {}
    for bans in ban_lists:
        for ban in bans:
            if (ban.resource, ban.node) not in running:
                by_id[ban.id] = ban
    return list(by_id.values())


def bans_in_xml(root: XmlElement, snapshot: Snapshot) -> list[Configuration]:
    """Return the bans in the XML of a status as a partial configuration, if it has any."""
    return _configurations(_bans_in(root), snapshot)


def _bans_in(root: XmlElement) -> Iterator[_Ban]:
    for ban in (root.find("bans") or root).findall("ban"):
        name, resource, node = ban.get("id"), ban.get("resource"), ban.get("node")
        is_for_promoted_role = "true" in (ban.get("promoted-only"), ban.get("master_only"))
        if name and resource and node:
            yield _Ban(name, resource, node, is_for_promoted_role, ban.get("weight"), ban.line)


def _configurations(bans: Iterable[_Ban], snapshot: Snapshot) -> list[Configuration]:
    running = {
        base_name(name) for state in snapshot.resources if state.runs for name in (state.id, state.parent) if name
    }
    constraints = tuple(_constraint(ban, snapshot.file) for ban in bans if _is_plain_ban(ban, running))
    return [Configuration(BANS_OF_STATUS, constraints=constraints)] if constraints else []


def _is_plain_ban(ban: _Ban, running: set[str]) -> bool:
    """Say whether an entry is a constraint that keeps its resource off the node.

    crm_mon lists any negative score, even a mere preference.  It also lists the outcome of a rule, such as one on
    connectivity, without the condition that would explain it.
    """
    if ban.id.startswith(_INFINITE_BAN_PREFIXES):
        return True
    if "-rule" in ban.id:
        return False
    if ban.score:
        return ban.score == _MINUS_INFINITY
    return ban.resource not in running  # without a score, a ban is assumed only for a resource that runs nowhere


def _constraint(ban: _Ban, file: str) -> Constraint:
    role = "role=Promoted " if ban.is_for_promoted_role else ""
    text = f"location {ban.id} {ban.resource} {role}-inf: {ban.node}"
    is_score_assumed = ban.score is None and not ban.id.startswith(_INFINITE_BAN_PREFIXES)
    source = Source(file, ban.line)
    return Constraint(ban.id, "location", "-INFINITY", text, (ban.resource,), ban.node, source, is_score_assumed)

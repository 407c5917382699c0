"""Reads which members a node sees, also where the outputs of several nodes stand in one text, each below a shell's prompt.

    [root@node01 ~]# corosync-quorumtool -l          node01:~ # crm_node -p
    Nodeid      Votes Name                           node01 node02
         1          1 node01 (local)

Sources: tools/corosync-quorumtool.c and exec/main.c (runtime.members) of corosync, 1.4 to 3.1; tools/crm_node.c of Pacemaker.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration import Member, MembersSeen, StackFacts
from ha_report.incident.lines.shell_prompt import LONGEST, prompt_in
from ha_report.incident.model import Source
from ha_report.incident.system_facts import Setting
from parsers.membership.builder import StrippedLine, boolean
from parsers.membership.corosync_tools import DEVICE_ROW

_TABLE = when_used(r"Nodeid\s+(?:Votes\s+)?(?:Qdevice\s+)?Name")
_ROW = when_used(
    r"(?P<id>\d{1,10}|0x[0-9a-fA-F]{1,8})\s+(?:\d{1,6}\s+)?(?:[A-Z]+(?:,[A-Z]+)*\s+)?(?P<name>[\w.:-]+)(?P<local> \(local\))?"
)
_DEVICE = ("0", "0x00000000")  # in place of the quorum device's id
_QUORATE = when_used(r"Quorate:\s*(?P<value>\w+)")
_KEY = when_used(r"runtime\.(?:totem\.pg\.mrp\.srp\.)?members\.(?P<id>\d{1,10})\.status\b[^=]{0,20}=\s*(?P<status>\w+)")
_LOADED = when_used(
    r"(?P<name>(?:runtime\.config\.)?(?:totem|quorum|nodelist)\.[\w.]+) \((?:str|[ui]\d+)\) = (?P<value>.*)"
)
_PARTITION = when_used(r"\bcrm_node\s.{0,80}?(?:-p\b|--partition\b)")
_KNOWN = when_used(r"(?P<id>\d{1,10}) (?P<name>[\w.-]{1,255}) (?P<state>member|lost)")  # crm_node -l
_NAMES = when_used(r"[\w.-]{1,255}(?: [\w.-]{1,255}){0,99}")


def is_line_of_members(text: str) -> bool:
    """Return whether a line occurs only in an output that lists the members."""
    return bool(_TABLE.fullmatch(text) or _KNOWN.fullmatch(text) or _KEY.match(text) or _PARTITION.search(text))


@dataclass
class _Reader:
    """The outputs that were read so far, and the prompt above the present line."""

    file: str
    found: list[MembersSeen] = field(default_factory=list)
    host: str | None = None
    command: str = ""
    quorate: bool | None = None
    _open: str = ""  # the kind of output in which the last line was: "table", "keys"

    def take(self, line: StrippedLine) -> None:
        """Read a line."""
        if prompt := prompt_in(line.text):
            self.host, self.command = prompt
            self.quorate, self._open = None, ""
        elif quorate := _QUORATE.fullmatch(line.text):
            self.quorate = boolean(quorate["value"])
        elif _TABLE.fullmatch(line.text):
            self._open = "begin of table"
        elif self._open.endswith("table") and (row := _ROW.fullmatch(line.text)):
            if row["id"] not in _DEVICE:
                self._add("table", row["id"], line, row["name"] if row["local"] else None)
        elif key := _KEY.match(line.text):
            if key["status"] == "joined":
                self._add("keys", key["id"], line)
        elif _PARTITION.search(self.command) and _NAMES.fullmatch(line.text):
            self.found.append(MembersSeen(self.host, tuple(line.text.split()), self._source(line)))
            self.command = ""
        elif not line.text.startswith("runtime."):
            self._open = ""

    def _add(self, kind: str, member: str, line: StrippedLine, local: str | None = None) -> None:
        """Add a member to the present output, or begin a new one."""
        if self._open != kind:
            self._open = kind
            self.found.append(MembersSeen(self.host, (), self._source(line), quorate=self.quorate))
        last = self.found[-1]
        self.found[-1] = last._replace(members=(*last.members, member), local_name=local or last.local_name)

    def _source(self, line: StrippedLine) -> Source:
        return Source(self.file, line.number)


def members_seen(lines: Sequence[StrippedLine], file: str) -> tuple[MembersSeen, ...]:
    """Return the members in each output, in the order of the text."""
    reader = _Reader(file)
    for line in _without_long(lines):
        reader.take(line)
    return tuple(reader.found)


def read_members(lines: Sequence[StrippedLine], file: str) -> StackFacts:
    """Return the nodes that Pacemaker knows, with their ids, the votes of a quorum device, and corosync's settings."""
    found = [
        (known["state"], Member(known["name"], int(known["id"]), (), None, Source(file, line.number)))
        for line in _without_long(lines)
        if (known := _KNOWN.fullmatch(line.text))
    ]
    device = next(((row, line) for line in _without_long(lines) if (row := DEVICE_ROW.fullmatch(line.text))), None)
    loaded = tuple(
        Setting(key["name"], key["value"], Source(file, line.number))
        for line in _without_long(lines)
        if (key := _LOADED.fullmatch(line.text)) and key["name"] != "totem.key"
    )
    pair = next((row for row in loaded if row.name == "quorum.two_node"), None)
    return StackFacts(
        Source(file, lines[0].number),
        nodes=tuple(member for state, member in found if state == "member"),
        lost_nodes=tuple(member for state, member in found if state == "lost"),
        device_votes=int(device[0]["votes"]) if device else None,
        two_node=boolean(pair.value) if pair else None,
        sources=({"device_votes": Source(file, device[1].number)} if device else {})
        | ({"two_node": pair.source} if pair else {}),
        loaded=loaded,
    )


def _without_long(lines: Sequence[StrippedLine]) -> Iterator[StrippedLine]:
    return (line for line in lines if len(line.text) <= LONGEST)

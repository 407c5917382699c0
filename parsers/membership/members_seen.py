"""Reads the members that each node sees; a text may hold the outputs of several nodes, each below a shell prompt.

    [root@node01 ~]# corosync-quorumtool -l          node01:~ # crm_node -p
    Nodeid      Votes Name                           node01 node02
         1          1 node01 (local)

Sources: tools/corosync-quorumtool.c and exec/main.c (runtime.members) of corosync, 1.4 to 3.1; tools/crm_node.c of Pacemaker.
"""

from collections.abc import Iterator, Sequence

from ha_report.cluster.model.configuration import Member, MembersSeen
from ha_report.cluster.model.node_system import Setting
from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.lines.shell_prompt import MAX_PROMPT_LENGTH, parse_host_prompt
from ha_report.placement.cib.values import boolean
from parsers.membership.builder import FactsBuilder, StrippedLine
from parsers.membership.corosync_tools import DEVICE_ROW

_TABLE = lazy_compile(r"Nodeid\s+(?:Votes\s+)?(?:Qdevice\s+)?Name")
_ROW = lazy_compile(
    r"(?P<id>\d{1,10}|0x[0-9a-fA-F]{1,8})\s+(?:\d{1,6}\s+)?(?:[A-Z]+(?:,[A-Z]+)*\s+)?(?P<name>[\w.:-]+)(?P<local> \(local\))?"
)
_QDEVICE_IDS = ("0", "0x00000000")  # in place of the quorum device's id
_QUORATE = lazy_compile(r"Quorate:\s*(?P<value>\w+)")
_CMAP_MEMBER = lazy_compile(
    r"runtime\.(?:totem\.pg\.mrp\.srp\.)?members\.(?P<id>\d{1,10})\.status\b[^=]{0,20}=\s*(?P<status>\w+)"
)
_CMAP_SETTING = lazy_compile(
    r"(?P<name>(?:runtime\.config\.)?(?:totem|quorum|nodelist)\.[\w.]+) \((?:str|[ui]\d+)\) = (?P<value>.*)"
)
_PARTITION = lazy_compile(r"\bcrm_node\s.{0,80}?(?:-p\b|--partition\b)")
_CRM_NODE_ROW = lazy_compile(r"(?P<id>\d{1,10}) (?P<name>[\w.-]{1,255}) (?P<state>member|lost)")  # crm_node -l
_NAMES = lazy_compile(r"[\w.-]{1,255}(?: [\w.-]{1,255}){0,99}")
SIGNATURE_LINE = lazy_compile(
    rf"{_TABLE.pattern}|\d{{1,10}} [\w.-]{{1,255}} (?:member|lost)|{_CMAP_MEMBER.pattern}.*|.*{_PARTITION.pattern}.*"
)


def members_per_output(lines: Sequence[StrippedLine]) -> tuple[MembersSeen, ...]:
    """Return the members in each output, in the order of the text."""
    views: list[MembersSeen] = []
    host, command, quorate = None, "", None  # of the prompt above the current line, and of its output
    state = ""  # the parser's state: "begin of table", "table" or "keys"
    for source, text in _skip_long_lines(lines):
        if prompt := parse_host_prompt(text):
            host, command = prompt
            quorate, state = None, ""
        elif row := _QUORATE.fullmatch(text):
            quorate = boolean(row["value"])
        elif _TABLE.fullmatch(text):
            state = "begin of table"
        elif state.endswith("table") and (row := _ROW.fullmatch(text)):
            if row["id"] not in _QDEVICE_IDS:
                local = row["name"] if row["local"] else None
                _add_member(views, MembersSeen(host, (row["id"],), source, local, quorate), continues=state == "table")
                state = "table"
        elif (row := _CMAP_MEMBER.match(text)) and row["status"] == "joined":
            _add_member(views, MembersSeen(host, (row["id"],), source, quorate=quorate), continues=state == "keys")
            state = "keys"
        elif command and _PARTITION.search(command) and _NAMES.fullmatch(text):
            views.append(MembersSeen(host, tuple(text.split()), source))
            command = ""
        elif not text.startswith("runtime."):
            state = ""
    return tuple(views)


def _add_member(views: list[MembersSeen], view: MembersSeen, *, continues: bool) -> None:
    """Add a member to the current output, or begin a new one."""
    if continues:
        last = views.pop()
        view = last._replace(members=last.members + view.members, local_name=view.local_name or last.local_name)
    views.append(view)


def read_members(lines: Sequence[StrippedLine], facts: FactsBuilder) -> None:
    """Add the nodes that Pacemaker knows, with their ids, the votes of a quorum device, and corosync's settings."""
    nodes_by_state: dict[str, list[Member]] = {"member": [], "lost": []}
    loaded = []
    for source, text in _skip_long_lines(lines):
        if row := _CRM_NODE_ROW.fullmatch(text):
            nodes_by_state[row["state"]].append(Member(row["name"], int(row["id"]), (), None, source))
        elif (row := DEVICE_ROW.fullmatch(text)) and "device_votes" not in facts.values:
            facts.set("device_votes", int(row["votes"]), source)
        elif (row := _CMAP_SETTING.fullmatch(text)) and row["name"] != "totem.key":
            loaded.append(Setting(row["name"], row["value"], source))
    if two_node := next((setting for setting in loaded if setting.name == "quorum.two_node"), None):
        facts.set("two_node", boolean(two_node.value), two_node.source)
    facts.values |= {
        "nodes": tuple(nodes_by_state["member"]),
        "lost_nodes": tuple(nodes_by_state["lost"]),
        "loaded": tuple(loaded),
    }


def _skip_long_lines(lines: Sequence[StrippedLine]) -> Iterator[StrippedLine]:
    return (line for line in lines if len(line.text) <= MAX_PROMPT_LENGTH)

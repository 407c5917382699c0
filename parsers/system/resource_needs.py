"""Reads the accounts and the agents that resources use, from ha-report's bundles and pam.txt of supportconfig.

Sources: id(1), passwd(5), group(5); ra-api.rng of the OCF resource agent API; lib/fencing/st_rhcs.c of Pacemaker.
"""

from collections import defaultdict
from collections.abc import Sequence
from html import unescape

from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import Account, Agent, AgentAction, AgentParameter, Need, SystemFacts
from ha_report.common.safe_regex import lazy_compile
from ha_report.placement.cib.values import milliseconds

_MAX_LENGTH = 4000  # characters of a line
_ID = lazy_compile(r"([^\t]+)\t(?:missing|uid=(\d{1,10})\S* ((?:gid=(\d{1,10}))?.*))")
_NEED = lazy_compile(r"([a-z-]+)\t([^\t]+)\t(\S.*)")
_ID_PREFIX = "id\t-\t"
_GROUP = lazy_compile(r"[=,]\d+\(([^()]+)\)")
_ENTRY = lazy_compile(r"\w[\w.@$-]*:[^:]*:\d{1,10}:")
_GROUP_FIELDS, _PASSWD_FIELDS = 4, 7  # in a line of /etc/group and of /etc/passwd
_AGENT = lazy_compile(r"([a-z]+:\S+) (installed|missing)")
_ATTRIBUTE = lazy_compile(r"""\s([\w-]{1,40}) ?= ?(?:"([^"]*)"|'([^']*)')""")
_TRUE = ("1", "true", "yes")
_PARAMETERS_SET_BY_FENCER = ("action", "plug", "port")  # to a fence agent
_Element = tuple[str, dict[str, str]]  # its tag and attributes


def accounts(lines: Sequence[str], file: str) -> SystemFacts:
    """Return the accounts, each with its primary group first."""
    parsed_accounts = []
    may_be_remote = "directory-service" in lines
    for number, line in enumerate(lines, start=1):
        if row := _ID.fullmatch(line[:_MAX_LENGTH]):
            name, uid_text, group_list, gid_text = row.groups(default="")
            groups = tuple(dict.fromkeys(_GROUP.findall(group_list)))
            uid, gid = (int(text) if text else None for text in (uid_text, gid_text))
            parsed_accounts.append(
                Account(
                    name=name,
                    exists=bool(uid_text),
                    source=Source(file, number),
                    uid=uid,
                    groups=groups,
                    gid=gid,
                    may_be_remote=may_be_remote,
                )
            )
    return SystemFacts(accounts=tuple(parsed_accounts))


def needs(lines: Sequence[str], file: str) -> SystemFacts:
    """Return what each resource uses, the results of the tests, and the accounts that were tested."""
    rows = ((_NEED.fullmatch(line[:_MAX_LENGTH]), Source(file, number)) for number, line in enumerate(lines, start=1))
    ids = [line.removeprefix(_ID_PREFIX).replace(" ", "\t", 1) if line.startswith(_ID_PREFIX) else "" for line in lines]
    return accounts(ids, file)._replace(
        needs=tuple(Need(row[1], row[2], row[3], source) for row, source in rows if row)
    )


def passwd_and_group(lines: Sequence[str], file: str) -> SystemFacts:
    """Return the accounts in a text that has the lines of both /etc/passwd and /etc/group."""
    rows = [(line.split(":"), Source(file, number)) for number, line in enumerate(lines, start=1) if _ENTRY.match(line)]
    group_names, groups_by_user = {}, defaultdict(list)
    for name, _, gid, members in (fields for fields, _ in rows if len(fields) == _GROUP_FIELDS):
        group_names[gid] = name
        for member in members.split(","):
            groups_by_user[member].append(name)
    users = {fields[0]: (fields[2], fields[3], source) for fields, source in rows if len(fields) == _PASSWD_FIELDS}
    return SystemFacts(
        accounts=tuple(
            Account(
                name,
                exists=True,
                source=source,
                uid=int(uid),
                groups=tuple(dict.fromkeys([group_names.get(gid, gid), *groups_by_user[name]])),
            )
            for name, (uid, gid, source) in users.items()
        )
    )


def agents(lines: Sequence[str], file: str) -> SystemFacts:
    """Return the agents; truncated meta-data is ignored."""
    parsed_agents: list[Agent] = []
    elements: list[_Element] = []
    for number, line in enumerate(lines, start=1):
        tag = line.lstrip(" <").partition(" ")[0]
        if row := _AGENT.fullmatch(line):
            parsed_agents.append(Agent(row[1], row[2] == "installed", Source(file, number)))
            elements = []
        elif tag.startswith("/resource-agent") and parsed_agents and elements:
            parsed_agents[-1] = parsed_agents[-1]._replace(
                parameters=_parameters(parsed_agents[-1].name, elements), actions=_actions(elements)
            )
            elements = []
        else:
            pairs = _ATTRIBUTE.findall(line[:_MAX_LENGTH])
            elements.append((tag, {name: unescape(double or single) for name, double, single in pairs}))
    return SystemFacts(agents=tuple(parsed_agents))


def _parameters(agent: str, elements: Sequence[_Element]) -> tuple[AgentParameter, ...]:
    """Return an agent's parameters.

    A renamed parameter counts as optional under both its names, since either may be used.
    """
    optional = {*_PARAMETERS_SET_BY_FENCER} if agent.startswith("stonith:") else set()
    optional.update(
        name for _, row in elements if "obsoletes" in row for name in (row["obsoletes"], row.get("name", ""))
    )
    parameters: list[AgentParameter] = []
    for tag, row in elements:
        if tag == "parameter" and "name" in row:
            required = row.get("required") in _TRUE and row["name"] not in optional
            parameters.append(AgentParameter(row["name"], required, row.get("unique") in _TRUE, None))
        elif tag == "content" and parameters:
            parameters[-1] = parameters[-1]._replace(default=row.get("default") or None)
    return tuple(parameters)


def _actions(elements: Sequence[_Element]) -> tuple[AgentAction, ...]:
    return tuple(
        AgentAction(row["name"], _milliseconds(row.get("timeout")), _milliseconds(row.get("interval")), row.get("role"))
        for tag, row in elements
        if tag == "action" and "name" in row
    )


def _milliseconds(text: str | None) -> int | None:
    return milliseconds(text) if text else None

"""The commands that people ran with sudo, except those that only read, or that a monitoring agent repeats."""

from collections.abc import Iterator, Sequence
from itertools import pairwise
lazy from statistics import median

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.changes import COMMAND, Change
from ha_report.cluster.model.node_system import SystemFacts
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.time_tolerances import QUICK_COMMAND
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.files.sudo_arguments import LEFT_OUT, SHELL_CALL

# Wrappers such as nice and env, which only run the command that follows.
_WRAPPERS = lazy_compile(
    r"^(?:(?:\S*/)?(?:(?:timeout|nice|ionice|nohup|setsid|env)(?: -\S+| [\d.]+[smhd]?| \w+=\S*){0,8} (?=[/a-z])|(?:ba|da)?sh (?=/))){1,4}"
)
_WATCH_SCRIPT = "/var/lib/ha-report/gather"  # by which `watch` collects a bundle
# Commands that only read, and shells, as sudo does not log what is typed into them.
_READ_ONLY_COMMAND = lazy_compile(
    r"(?:cat|less|more|head|tail|[ez]?grep|zcat|ls|stat|df|du|ps|top|ss|netstat|lsof|id|true|test|dmesg|journalctl|diff"
    r"|crm_mon|crm_verify|crm_simulate|crm_report|hb_report|ha-report|sos|sosreport|supportconfig|su|(?:ba|da|z)?sh)(?: |$)"
    r"|(?:systemctl|service|crm|pcs|drbdadm|booth|nmcli|networkctl|zpool|zfs)(?: \S+){0,2}? (?:status|show|list\S*|is-\w+|cat|config$)(?: |$)"
    r"|(?!crm_resource .*--(?:ban|move|clear|set-parameter|delete))"  # there -Q means --quiet
    r"(?:cibadmin|crm_\w+) (?:.* )?(?:-Q\w*|--query|-G|--list|--locate|--why|--info)(?: |$)|corosync-(?:cfg|quorum)tool -s"
    r"|sapcontrol .*-function (?:HA)?(?:Get|Check)"
)
# These count however regularly they run.
_INTERVENTION = lazy_compile(
    r"kill|st(?:op|art)|reload|^(?:crm|pcs|cibadmin|ip|nft|rm|mv|cp|sed|tee|ch(?:mod|own)|u?mount)"
)
_FEWEST_POLLS = 4
_POLL_JITTER = 0.1  # of the interval


@per_cluster
def sudo_commands(data: ClusterData) -> list[Change]:
    """Return the commands of all nodes, node by node."""
    nodes = dict.fromkeys(file.node for file in data.facts if file.node and isinstance(file.facts, SystemFacts))
    commands = {node: list(_sudo_changes(system_of(data, node))) for node in nodes}
    # A command that polls on one node is ignored on all, as another node's log may be too short to show the pattern.
    polls = {*_polls(own) for own in commands.values()}
    distinct = {}
    for node, own in commands.items():
        for command in own:
            if (command.user, command.command_text) not in polls:
                # Several logs can have one entry, with and without fractions of a second.
                distinct[node, command.time_us // SECOND, command.user, command.command] = command._replace(node=node)
    return list(distinct.values())


def _sudo_changes(facts: SystemFacts) -> Iterator[Change]:
    """Yield a change for each command in `facts` that was run with sudo, except commands that only read."""
    for entry in facts.sudo_commands:
        path, blank, arguments = unwrapped(entry.command).partition(" ")
        program = path.rpartition("/")[2]
        command = f"{program}{blank}{arguments}"
        if entry.time_us is not None and path != _WATCH_SCRIPT and not _READ_ONLY_COMMAND.match(command):
            yield Change(
                entry.time_us, COMMAND, "ran", program, user=entry.user, command=command, sources=(entry.source,)
            )


def _polls(commands: Sequence[Change]) -> set[tuple[str | None, str]]:
    """Return each (user, command) that recurs at a fixed interval in `commands`, as a monitoring agent's do."""
    runs = grouped(commands, lambda change: (change.user, change.command_text))
    return {key for key, same in runs.items() if not _INTERVENTION.search(key[1]) and _is_regular(same)}


def _is_regular(runs: Sequence[Change]) -> bool:
    """Say whether `runs` of one command are numerous and evenly spaced enough to come from a program."""
    seconds = sorted({run.time_us // SECOND for run in runs})
    if len(seconds) < _FEWEST_POLLS:
        return False
    intervals_s = [later - earlier for earlier, later in pairwise(seconds)]
    usual_s = median(intervals_s)
    jitter_s = median(abs(each - usual_s) for each in intervals_s)
    return usual_s * SECOND > QUICK_COMMAND and jitter_s <= max(1, usual_s * _POLL_JITTER)


def unwrapped(command: str) -> str:
    """Return the command that wrappers or a shell's -c run; Ansible's scripts begin with an echo that tells nothing."""
    command = _WRAPPERS.sub("", command)
    shell = SHELL_CALL.match(command)
    if shell is None or command.startswith((LEFT_OUT, "echo "), shell.end()):
        return command
    return _WRAPPERS.sub("", command[shell.end() :].removesuffix("'"))

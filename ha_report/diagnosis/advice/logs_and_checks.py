"""Commands that show more about a failure: logs, and checks of the agent.

Sources: tools/crm_resource_runtime.c of Pacemaker 1.1 to 3.0; journalctl(1), systemd.time(7).
"""

from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, tzinfo
from itertools import pairwise
from shlex import quote

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.devices_in_logs import is_logged_device
from ha_report.cluster.config.lookups import agent_of, agent_type, parameters_of
from ha_report.cluster.software_versions import accepts
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import BASELINE_LOOK_BACK, CLUSTER_REACTION, TROUBLE_ONSET
from ha_report.common.phrases import format_time
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import instant
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.command_template import SIDE_EFFECTS, blanks_of
from ha_report.diagnosis.advice.fixed_commands import cluster_daemons
from ha_report.diagnosis.advice.log_files import cluster_logs, has_volatile_journal, may_lose_journal, system_log
from ha_report.diagnosis.advice.tools_and_versions import has_systemd
from ha_report.evidence.voice import voice_of_resource
from ha_report.history.nodes.boots import has_booted_since
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Action, Verb
from ha_report.knowledge.command_forms import JOURNAL_KERNEL_FILTER
from ha_report.knowledge.tool_versions import Form
from ha_report.logs.reader.node_messages import service_messages, system_lines
from ha_report.results.command import Command
from ha_report.results.step import Step, StepKind

_KERNEL_LINE = lazy_compile(r" kernel: ")
_RUN_BY_CRM_RESOURCE = ("ocf", "lsb")  # classes of agents that it can run
SYSTEM_LOGS = ("/journal.log", "/syslog", "/messages")
# Agents whose monitor has no side effects, according to heartbeat/* of resource-agents. Many others do: controld
# reboots the node, Raid1 re-adds disks, mysql and pgsql set promotion scores, and VirtualDomain writes to the CIB.
_READ_ONLY_MONITORS = frozenset(
    "Dummy Filesystem IPaddr IPaddr2 IPsrcaddr LVM Route apache azure-lb crypt iSCSILogicalUnit iSCSITarget named"
    " symlink".split()
)
_AGENTS_WITHOUT_DAEMON = frozenset("Filesystem IPaddr IPaddr2 IPsrcaddr LVM LVM-activate Route crypt symlink".split())
_SIDE_EFFECT_PARAMETERS = (
    "arp_count_refresh",
    "OCF_CHECK_LEVEL",
)  # IPaddr2 announces its address, Filesystem writes a file


def validate(data: ClusterData, resource: str) -> tuple[Command, ...]:
    """Return the command that has the agent validate its parameters, if this Pacemaker version supports it."""
    if not (accepts(data, Form.VALIDATE) and crm_resource_can_run(data, resource)):
        return ()
    return (_run_agent(resource, "--validate"),)


def check(data: ClusterData, resource: str) -> tuple[Command, ...]:
    """Return the command that runs the agent's monitor, if this version supports it and the monitor is read-only."""
    if not (accepts(data, Form.FORCE_CHECK) and _is_monitor_read_only(data, resource)):
        return ()
    return (_run_agent(resource, "--force-check --verbose"),)


def _run_agent(resource: str, options: str) -> Command:
    """Return a command that runs the agent where it is typed."""
    text = f"crm_resource --resource {quote(resource)} {options}"
    action = Action(Verb.READ, resource)
    return Command(
        text, "pacemaker", action, "side effects", blanks=blanks_of(resource), side_effect=SIDE_EFFECTS["agent"]
    )


def _is_monitor_read_only(data: ClusterData, resource: str) -> bool:
    """Say whether a resource's monitor is known to have no side effects.

    For an init script, that is the "status" action.
    """
    agent = agent_of(data, resource)
    if not agent:
        return False
    if agent.startswith("lsb:"):
        return True
    is_upstream = ":" not in agent or agent.startswith(("ocf:heartbeat:", "ocf:pacemaker:"))
    parameters = parameters_of(data, resource) or {}
    return (
        is_upstream
        and agent_type(agent) in _READ_ONLY_MONITORS
        and not any(name in parameters for name in _SIDE_EFFECT_PARAMETERS)
    )


def diagnostic_steps(
    data: ClusterData, resource: str, node: str | None, time_us: int | None, *, with_checks: bool = True
) -> Iterator[Step]:
    """Yield the steps to get more detail on a failed operation than the files contain."""
    is_stopped = node in present_state(data).location(resource).stopped  # a check could only say so
    checks = check(data, resource) if with_checks and not is_stopped else ()
    if checks:
        yield Step.search(
            Phrase("Run the agent's own checks on {node}:", node=node or Phrase("the node")),
            *(command.on(node) for command in checks),
        )
    is_log_available = has_log(data, node, time_us)
    if not is_log_available:
        yield Step.search(
            Phrase(
                "Search the log on {node} for {resource}{at}:",
                node=node or Phrase("the node"),
                resource=resource,
                at=Phrase(" at {time}", time=format_time(time_us)) if time_us is not None else "",
            ),
            agent_log(data, resource).on(node),
        )
    kind, _, unit = (agent_of(data, resource) or "").partition(":")
    if kind == "systemd" and not has_log(data, node, time_us, *SYSTEM_LOGS):
        yield Step.search(
            Phrase("Read the log of {unit} on {node|the node}:", unit=unit, node=node),
            journal(data, time_us, "--unit", unit).on(node),
            *(command.on(node) for command in _search_after_reboot(data, node, time_us, unit)),
        )
    elif is_log_available and not checks:
        yield from unread_log_steps(data, resource, node, time_us)


def unread_log_steps(data: ClusterData, resource: str, node: str | None, time_us: int | None) -> Iterator[Step]:
    """Yield the step to read a service's own log, unless it has none or the files include it."""
    has_daemon = agent_type(agent_of(data, resource)) not in _AGENTS_WITHOUT_DAEMON
    is_unit = (agent_of(data, resource) or "").startswith("systemd:")
    has_journal = is_unit and has_log(data, node, time_us, "/journal.log")
    if has_daemon and not (has_journal or has_service_log(data, resource, node, time_us)):
        yield own_log_step(data, resource, node, time_us)


def own_log_step(data: ClusterData, resource: str, node: str | None, time_us: int | None) -> Step:
    """Return the step for a failure on which the files have nothing from the service."""
    if _discards_output(data, resource):
        sentence = Phrase(
            "The agent discards what {resource} prints. To see why it fails, name a file in its logfile parameter."
            " That change restarts it if it is running.",
            resource=resource,
        )
        return Step(sentence, kind=StepKind.SEARCH)
    sentence = Phrase(
        "Read what the {resource} service wrote to its own log on {node}{at}.",
        resource=resource,
        node=node,
        at=Phrase(" at {time}", time=format_time(time_us)) if time_us is not None else "",
    )
    return Step(sentence, kind=StepKind.SEARCH)


def _discards_output(data: ClusterData, resource: str) -> bool:
    """Say whether the agent "anything" sends all output of its program to /dev/null, as it does by default."""
    parameters = parameters_of(data, resource)
    if agent_type(agent_of(data, resource)) != "anything" or not parameters:
        return False
    return parameters.keys().isdisjoint(("logfile", "errlogfile"))


def has_log(data: ClusterData, node: str | None, time_us: int | None, *names: str) -> bool:
    """Say whether the files include a node's log for the time of an operation. `names` restricts the file names."""
    if time_us is None:
        return False
    logs = (entry for entry in data.inputs if entry.node == node and entry.logs(time_us))
    return any(
        entry.path in data.collected or entry.logs(time_us - BASELINE_LOOK_BACK)
        for entry in logs
        if not names or entry.path.endswith(names)
    )


def has_service_log(data: ClusterData, resource: str, node: str | None, time_us: int | None) -> bool:
    """Say whether the files have what a service wrote to its own log up to the result of an operation."""
    if not (resource and node and time_us):
        return False
    is_own = voice_of_resource(data, resource).has_log
    messages = service_messages(data, node, TimeRange(time_us - TROUBLE_ONSET, time_us), is_own)
    return any(message.origin and is_own(message.origin) for message in messages)


def has_kernel_log(data: ClusterData, node: str | None, time_us: int | None) -> bool:
    """Say whether the files have the kernel's messages of a node at a time; hb_report copies them into ha-log.txt."""
    return has_log(data, node, time_us, *SYSTEM_LOGS) or bool(system_lines(data, node, time_us, _KERNEL_LINE))


def agent_log(data: ClusterData, resource: str) -> Command:
    """Return the command that shows what the cluster's logs have about a resource."""
    files = cluster_logs(data)
    quiet = " -hs" if len(files) > 1 else ""
    text = f"grep{quiet} -e {quote(resource)} {' '.join(map(quote, files))} | less"
    return Command(text, "system", Action(Verb.SEARCH_LOG, resource), blanks=blanks_of(resource))


def journal(data: ClusterData, time_us: int | None, *options: str, words: tuple[str, ...] = ()) -> Command:
    """Return the command that shows the system log around the time of a failure, optionally filtered by `words`.

    Times are in UTC, whatever the node's zone is; if the files do not tell that zone, they are as the node wrote them.
    """
    if not has_systemd(data):
        return _search_of_syslog(data, words)
    program, zone = ("TZ=UTC journalctl", UTC) if data.has_zone else ("journalctl", data.zone)
    text = " ".join([program, *map(quote, (*_time_range_options(time_us, zone), *options))])
    if words:
        text += f" | grep -i{_patterns(words)}"
    units = tuple(value for option, value in pairwise(options) if option == "--unit")
    in_file = _search_of_syslog(data, words or units or (("kernel:",) if JOURNAL_KERNEL_FILTER in options else ()))
    return Command(text, "systemd", blanks=blanks_of(*options, *words), syslog_text=in_file.text)


def _search_of_syslog(data: ClusterData, words: tuple[str, ...]) -> Command:
    if not words:
        return Command(f"less {system_log(data)}", "system")
    return Command(f"grep -i{_patterns(words)} {system_log(data)} | less", "system", blanks=blanks_of(*words))


def _patterns(words: tuple[str, ...]) -> str:
    return "".join(f" -e {quote(word)}" for word in words)


def _search_after_reboot(data: ClusterData, node: str | None, time_us: int | None, unit: str) -> tuple[Command, ...]:
    """Return the search of syslog's file for a unit, if a reboot may have emptied the journal since."""
    is_lost = node is not None and has_booted_since(data, node, time_us) and may_lose_journal(data)
    return (_search_of_syslog(data, (unit,)),) if is_lost else ()


def log_before_boot(data: ClusterData, time_us: int | None) -> tuple[Command, ...]:
    """Return the commands that show what a machine logged at a time after which it may have been rebooted."""
    in_journal = () if has_volatile_journal(data) else (replace(journal(data, time_us), syslog_text=None),)
    in_file = (cluster_daemons.SYSLOG_BEFORE_BOOT,) if may_lose_journal(data) else ()
    return *in_journal, *in_file


def _time_range_options(time_us: int | None, zone: tzinfo) -> tuple[str, ...]:
    """Return the options of journalctl for the time of a failure; if it is not known, for the latest lines."""
    if time_us is None:
        return ("--lines=50",)
    moments = (("since", time_us - TROUBLE_ONSET), ("until", time_us + CLUSTER_REACTION))
    return tuple(f"--{name}={instant(moment).astimezone(zone):%Y-%m-%d %H:%M:%S}" for name, moment in moments)


def kernel_log(data: ClusterData, _resource: str, time_us: str | int | None = None) -> Command:
    """Return the command that shows a node's kernel messages near the time of a failure."""
    if not has_systemd(data):
        return journal(data, None, words=("kernel:",))
    around_us = int(time_us) if time_us else None
    return journal(data, around_us, JOURNAL_KERNEL_FILTER)


def nfs_exports(_data: ClusterData, _resource: str, device: str) -> Command | None:
    """Return the command that lists the exports of a file server; None for a device that is not on another machine."""
    server, colon, _ = device.rpartition(":/")
    return Command(f"showmount --exports {quote(server)}", "system") if colon and server else None


def crm_resource_can_run(data: ClusterData, resource: str) -> bool:
    """Say whether crm_resource can run a resource's agent. It supports only OCF and LSB agents."""
    agent = agent_of(data, resource)
    if agent is None and is_logged_device(data, resource):
        return False
    return agent is None or agent.partition(":")[0] in _RUN_BY_CRM_RESOURCE or ":" not in agent

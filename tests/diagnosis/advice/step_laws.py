"""The laws by which a step fits this agent, this node and this moment.

Each law yields the steps that break it.  It reads what is printed, and the files as plainly as it can.
"""

import re
from ipaddress import ip_interface

from ha_report.cluster.config.lookups import agent_of, corosync_node_list
from ha_report.cluster.ip_addresses import address_resources
from ha_report.cluster.nodes.drbd_status import drbd_connections
from ha_report.cluster.nodes.node_network import last_networks
from ha_report.cluster.nodes.node_paths import cluster_mounts, status_of
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.nodes.service_needs import needs_of
from ha_report.history.operations.folded_failures import failures_at
from ha_report.history.run_intervals import run_intervals_of
from ha_report.knowledge.actions import CLUSTER_TOOLS, Verb
from ha_report.knowledge.stock_agents import stock_parameters
from ha_report.logs.reader.positions import last_lines
from ha_report.results.step import without_void

# Pacemaker, the shell functions of all agents or the fencing library read these.
OF_ANY_AGENT = re.compile(r"pcmk_\w+|trace_(?:ra|file|dir)|OCF_CHECK_LEVEL|stonith-timeout")
LOG_TAG = re.compile(r"(?<![^ ])([\w-]+)(?:\([^()]+\))?\[\d+\]: .*\b(?:INFO|WARNING|ERROR): ")
EDITS = re.compile(r"(?i)\b(?:correct|remove|change|comment out) line \d+ of (/[^\s:,]+[^\s:,.])|sed -i .* (/\S+)$")
PROVIDES = re.compile(r"\b(?:Copy|Restore)\b")
REMOVES_ADDRESS = re.compile(r"ip addr del ([\da-f.:]+)/\d+")
PENDING = re.compile(r"(?:reboot|off) of (\S+) (?:for \S+ )?(?:last )?pending")
NO_DEVICE_VOTE = re.compile(r"^\s*0\s+0\s+Qdevice")
SHORT_FILE = 1000  # lines


def broken_laws(data, steps, resource=None):
    """Return each step that breaks a law, as text, with the law.  `resource` is what the steps are about."""
    steps = without_void(steps)
    choices = [choice for step in steps for choice in (step, *step.alternatives)]
    return [(text_of(step), law) for law, find in LAWS.items() for step in find(data, choices, resource)]


def text_of(step):
    return "\n".join([step.sentence, *(command.text for command in step.commands)])


def short_texts(data):
    short = [entry for entry in data.inputs if entry.skipped is None and entry.lines <= SHORT_FILE]
    return [line.text for entry in short for line in last_lines(data, entry.path, SHORT_FILE)]


def foreign_parameters(data, steps, _resource):
    """Where nothing tells the agent's parameters, any is accepted."""
    for step in steps:
        for command in step.commands:
            action = command.action
            if action.verb is not Verb.SET_PARAMETER or action.value is None or action.name in command.blanks:
                continue
            known = parameters_of_agent(data, action.resource)
            if known and action.name not in known and not OF_ANY_AGENT.fullmatch(action.name):
                yield step


def parameters_of_agent(data, resource):
    """Return them by the meta-data, else by all releases.  An agent that no file names is one of those that logged."""
    agent = agent_of(data, resource)
    if agent is None:
        tags = {match[1] for match in map(LOG_TAG.search, short_texts(data)) if match}
        return {name for tag in tags for name in stock_parameters(f"ocf:heartbeat:{tag}")}
    described = [each for node in data.nodes for each in system_of(data, node.name).agents if each.name == agent]
    names = {parameter.name for each in described for parameter in each.parameters or ()}
    return names or set(stock_parameters(agent if ":" in agent else f"ocf:heartbeat:{agent}"))


def edits_of_working_files(data, steps, resource):
    """A file works where the service was started with it, and never failed.  Another node must have the same."""
    for step in steps if resource else ():
        for line in text_of(step).splitlines():
            if edit := EDITS.search(line):
                statuses = {node.name: status_of(data, node.name, edit[1] or edit[2]) for node in data.nodes}
                sums = {node: status.checksum for node, status in statuses.items() if status and status.checksum}
                working = {sums[node] for node in sums if has_worked_with(data, resource, node, statuses[node])}
                failed = {sums[node] for node in sums if failures_at(data, resource, node)}
                if failed and failed <= working:
                    yield step


def has_worked_with(data, resource, node, status):
    starts = [run.begin_us for run in run_intervals_of(data, resource) if run.node == node and run.first.is_exact]
    is_older = bool(starts and status.changed_us) and status.changed_us < max(starts)
    return is_older and not failures_at(data, resource, node)


def paths_that_are_not_mounted(data, steps, _resource):
    """The mount point itself is there on each node.  Where the mounts of a node are not known, nothing is judged."""
    for step in steps:
        for command in step.commands:
            if command.tool in CLUSTER_TOOLS or command.script or command.text.startswith(("umount ", "findmnt ")):
                continue
            for directory in cluster_mounts(data):
                if not re.search(rf"(?<![\w./-]){re.escape(directory)}/\w", command.text):
                    continue
                mounts = [{mount.directory for mount in system_of(data, node).mounts} for node in command.nodes]
                if any(mounted and directory not in mounted for mounted in mounts):
                    yield step


def halves_of_pairs(data, steps, resource):
    """A key belongs to the certificate with the same public key."""
    for step in steps if resource else ():
        text = text_of(step)
        if not PROVIDES.search(step.sentence):
            continue
        for pair in key_pairs(data, resource):
            statuses = [[status_of(data, node.name, path) for path in pair] for node in data.nodes]
            lacks_both = any(all(status and not status.exists for status in of_node) for of_node in statuses)
            if lacks_both and sum(path in text for path in pair) == 1:
                yield step


def key_pairs(data, resource):
    for node in data.nodes:
        needs = needs_of(data, node.name, resource)
        for key, public in needs.public_keys("key").items():
            for certificate, certified in needs.public_keys("certified").items():
                if public.checksum == certified.checksum and key != certificate:
                    yield key, certificate


def removals_of_own_addresses(data, steps, _resource):
    for step in steps:
        for command in step.commands:
            removal = REMOVES_ADDRESS.search(command.text)
            if removal and any(is_own_address(data, node, removal[1]) for node in command.nodes):
                yield step


def is_own_address(data, node, address):
    """It is that of corosync, or the node's only one in a network in which another node has one of its own."""
    if any(address in member.addresses for member in corosync_node_list(data)):
        return True
    floating = {ip for _, ip in address_resources(data)}
    holders = set()
    for network in last_networks(data):
        for row in network.addresses:
            subnet = ip_interface(f"{row.address}/{row.prefix}").network if row.prefix else ()
            if row.address not in floating and ip_interface(address).ip in subnet:
                holders.add(network.node)
    return bool(holders) and node not in holders


def confirmations_during_fencing(data, steps, _resource):
    """Once an attempt has failed, the cluster repeats it for ever, so the confirmation may follow other steps."""
    confirmations = [step for step in steps if any(action.verb is Verb.CONFIRM_OFF for action in step.actions)]
    if not confirmations:
        return
    pending = {match[1] for match in map(PENDING.search, short_texts(data)) if match}
    failed = {event.node for snapshot in data.snapshots for event in snapshot.fencings if event.status == "failed"}
    for step in confirmations:
        nodes = pending.intersection(action.node for action in step.actions)
        if nodes and (step is steps[0] or not nodes <= failed):
            yield step


def discards_without_split_brain(data, steps, _resource):
    """An Inconsistent copy has no changes of its own.  DRBD's log has the last word."""
    for step in steps:
        victim = re.search(r"if (\S+) is still Secondary, discard its changes", step.sentence)
        disks = {row.disk for node, row in drbd_connections(data) if victim and node == victim[1]}
        if disks == {"Inconsistent"} and not any(event.kind == "drbd-split-brain" for event in data.event_rows):
            yield step


def quorum_against_the_device(data, steps, _resource):
    for step in steps:
        if "corosync-quorumtool -e" in text_of(step) and any(map(NO_DEVICE_VOTE.match, short_texts(data))):
            yield step


LAWS = {
    "the agent has no such parameter": foreign_parameters,
    "the file is the same where the service works": edits_of_working_files,
    "the file system is not mounted there": paths_that_are_not_mounted,
    "a certificate and its key belong together": halves_of_pairs,
    "the address is the node's own": removals_of_own_addresses,
    "the fencing is under way": confirmations_during_fencing,
    "an Inconsistent copy is no side of a split brain": discards_without_split_brain,
    "the quorum device may have voted for the other side": quorum_against_the_device,
}

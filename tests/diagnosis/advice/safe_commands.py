"""Tells which commands of a remedy do harm where they stand; the rules for that know nothing of how commands are made."""

import re
from typing import NamedTuple

from ha_report.results.step import commands_in, without_void
from tests.diagnosis.advice.step_laws import broken_laws

# Each starts, mounts, activates, promotes, repairs or moves something that the cluster may run at the same moment.
# NODE_ADDRESS is a blank for the static address of a node, which the cluster does not run.
BESIDE_THE_CLUSTER = re.compile(
    r"""--force-(?:start|stop|promote|demote)\b
    |(?:^|[ ;&|])mount\ +[-\w/].*/
    |\bvirsh\b.*\ (?:create|start|migrate|restore|destroy|undefine|reset)\b
    |\bpg_?ctl(?:cluster)?\b.*\b(?:start|restart|promote)\b|\b(?:mysqld(?:_safe)?|(?<!,)mariadbd)\ +-(?!-version)
    |\bip\ (?:-\S+\ )*a(?:ddr|ddress)?\ (?:add|replace|change)\b(?!\ NODE_ADDRESS/)|\bifconfig\ \S+\ +[\d.]+|\bifup\b
    |\b(?:vg|lv)change\b.*\ (?:-\w*a(?!\ ?n)|--activate(?![ =]n))
    |\bdrbd(?:adm|setup)\b.*\ (?:primary|up|adjust|attach)\b
    |\b(?:fsck|e2fsck|xfs_repair)\b(?!.*\ -n\b)|\bmkfs|\bmdadm\b.*\ --(?:assemble|create|run)\b|\bexportfs\ -
    |\bsystemctl\ (?:re)?start\ (?!pacemaker\b|corosync\b|sbd\b|pcsd\b|libvirtd\b)|\bapachectl\ (?:re)?start
    """,
    re.VERBOSE,
)
STOPPED = re.compile(
    r"crm resource stop |pcs resource disable |crm_resource .*--set-parameter target-role --parameter-value Stopped"
)
HELD = re.compile(r"crm_resource .*--ban --node|(?:node|cluster) standby ")
VERIFIED = re.compile(r"crm_resource .*--locate")
RUNS_AGAIN = re.compile(r"crm resource start |pcs resource enable |crm_resource .*--delete-parameter target-role")
POWERS_OFF = re.compile(
    r"stonith_admin .*--(?:reboot|fence)\b|\bcrm node fence|pcs stonith fence|--action=(?:off|reboot)|\bsbd\b.* message \S+ (?!clear\b)"
)
SAYS_HOW_IT_FENCES = re.compile(r"powers|off from the shared disks")
UNSAFE_SETTING = re.compile(r"(?:stonith|fencing)-enabled[= ](?:false|off|no|0)\b|no-quorum-policy[= ]ignore")
CONFIRMS_OFF = re.compile(r"stonith_admin .*--confirm|--replace .*<node_state|pcs stonith confirm")
CONDITION = re.compile(r"(?i)\b(?:if|only (?:once|while|then))\b")
LEAVES_STOPPED = re.compile(r" (?:stop|disable|Stopped|standby(?!.* --delete)|down|del|umount)\b")
# A recursive chown or chmod wipes out the differences within a tree; with --from, it changes only the files of one owner.
DESTROYS = re.compile(
    r"""stonith_admin\ .*--confirm|--replace\ .*<node_state|crm_ticket\ .*--grant|\ >\ |\bch(?:own(?![^;&|]*\ --from=)|mod)\b.*\ (?:-\w*R|--recursive)|\brm\b|\bfsck\b(?!.*\ -n\b)
    |\bmkfs|create-md|--discard-my-data|primary\ --force|\bsbd\ .*\ create$""",
    re.VERBOSE,
)
# A word in capitals that stands for a value, as an argument or the value of one.
STANDS_FOR_VALUE = re.compile(
    r"(?<=[ =,@:])(?:ADDRESS|CLONE|DEVICES?|DIRECTORY|DISK|FILE|INTERFACE|IP|NAME|NIC|NODE|NUMBER|PATH|PGDATA|PID|PLUG"
    r"|PORT|PREFIX|PROGRAM|RESOURCE|SCRIPT|UNIT|VALUE)(?![\w=.-])"
)
UNFILLED_SLOT = re.compile(r"(?<![$%])\{\w+[|}]|[ =](?:''|None)(?: |$)")


class Harm(NamedTuple):
    """A command without what makes it safe."""

    command: str
    why: str


def harms_of(finding, online=()):
    """Yield the commands of a finding that do harm; `online` are the nodes that are in the cluster."""
    yield from harms_in(finding.steps, online)
    for command in commands_in(finding.checks):
        if command.effect not in ("reads", "side effects"):
            yield Harm(command.line, "a verification changes something")
    yield from harms_in(finding.checks, online)


def harms_in(steps, online=()):
    """Yield the commands among the steps of a remedy that do harm."""
    lines, commands = [], []
    for choice in (choice for step in without_void(steps) for choice in (step, *step.alternatives)):
        lines.append(choice.full_sentence)
        commands += [(number, command, lines[-1]) for number, command in enumerate(choice.commands, len(lines))]
        lines += [command.line for command in choice.commands]
    for number, command, before in commands:
        line = command.line
        is_out_of_reach = is_done_while_stopped(lines, number) or is_private_server(lines, number)
        if BESIDE_THE_CLUSTER.search(line) and not is_out_of_reach:
            yield Harm(line, "the cluster may run the resource")
        if UNSAFE_SETTING.search(line):
            yield Harm(line, "it weakens the cluster's safety")
        if POWERS_OFF.search(line) and not SAYS_HOW_IT_FENCES.search(before):
            yield Harm(line, "nothing says that it powers a node off")
        if (POWERS_OFF.search(line) or CONFIRMS_OFF.search(line)) and set(line.split()) & set(online):
            yield Harm(line, "the node is online")
        if CONFIRMS_OFF.search(line) and "really off" not in before:
            yield Harm(line, "nothing asks to make sure that the node is off")
        yield from harms_by_effect(line, command.effect, before, lines[:number])


def harms_by_effect(line, effect, sentence, earlier):
    if DESTROYS.search(line) and effect != "destroys":
        yield Harm(line, "its label does not say that it can destroy data")
    if effect == "interrupts" and not any("interrupt" in text for text in earlier):
        yield Harm(line, "nothing says that it interrupts a service")
    if needs_condition(line, effect) and not CONDITION.search(sentence):
        yield Harm(line, "its own step does not say when it is right")


def needs_condition(line, effect):
    """Say whether a command destroys data, powers a node off, or leaves something stopped."""
    return effect in ("destroys", "powers off") or (effect == "interrupts" and bool(LEAVES_STOPPED.search(line)))


def is_done_while_stopped(lines, number):
    """Say whether the cluster stops the resource before a command, which is verified, and runs it again after it."""
    stopped = [place for place, line in enumerate(lines[:number]) if STOPPED.search(line)]
    verified = any(VERIFIED.search(line) for line in lines[stopped[-1] : number]) if stopped else False
    return verified and any(RUNS_AGAIN.search(line) for line in lines[number:])


def is_private_server(lines, number):
    """Say whether a server runs without a network, after the cluster was told to keep its own off the node."""
    return "--skip-networking" in lines[number] and any(HELD.search(line) for line in lines[:number])


def harms_of_report(data, findings):
    """Return what does harm in the findings on a cluster, and the commands that can be pasted though they lack a value."""
    misfits = [Harm(*each) for finding in findings for each in broken_laws(data, finding.steps, finding.resource)]
    return [*harms_on_nodes(data.nodes, findings), *misfits]


def harms_of_plan(data, answer):
    """Return the steps of an answer's plan that break a law.  It has some that are in no finding."""
    finding = answer.headline.finding
    return [Harm(*each) for each in broken_laws(data, answer.plan, finding and finding.resource)]


def harms_on_nodes(nodes, findings):
    online = {node.name for node in nodes if node.state == "online"}
    steps = [step for finding in findings for step in (*finding.steps, *finding.checks)]
    return [
        *(harm for finding in findings for harm in harms_of(finding, online)),
        *(Harm(command.line, "it lacks a value") for command in commands_in(steps) if has_unmarked_gap(command)),
    ]


def has_unmarked_gap(command):
    return bool(UNFILLED_SLOT.search(command.text) or set(STANDS_FOR_VALUE.findall(command.text)) - set(command.blanks))

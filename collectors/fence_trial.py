"""Has a node ask a fence device for the power state of another node, as Pacemaker's fencer would.

Nothing can be switched: the action is always "status", and agents, parameters and values are limited to those of
fence_parameters.py.  The node takes the values from its own CIB; its part is node/fence_trial.sh.
"""

import re
import shlex
from collections.abc import Iterable, Sequence

from collectors.fence_parameters import HARMLESS_AGENTS, is_left_out, runs_a_program, safe_value_regex
from collectors.node import ssh, stream
from collectors.node.conversation import Conversation
from collectors.node.item import Item
from collectors.node.program import CollectionScope, assemble_program
from ha_report.common.translation import Phrase

ON, OFF = 0, 2  # exit statuses of the action
_LONGEST_WAIT_S = 180
_DEFAULT_TIMEOUT_S = 60  # Pacemaker's for all actions of a device
_MAX_BYTES = 1 << 16
_HOST_ARGUMENTS = ("port", "plug", "nodename", "ip", "ipaddr", "uuid")  # the names under which a plug may be passed
_NOISE = re.compile(r"^\s*$|Please use '-h'|Ignoring unknown option|^Traceback|^\s|Warning")
_TIME_AND_LEVEL = re.compile(r"^[\d :,-]{19,24}[A-Z]+: ")


def ask(
    access: ssh.Access,
    node: str | None,
    device: str,
    agent: str,
    target: str,
    *,
    plug: str,
    parameters: Iterable[str],
    timeout_s: int = _DEFAULT_TIMEOUT_S,
) -> tuple[int | None, str]:
    """Return the agent's exit status and last message, or None and the reason why the device was not tried.

    `node` is None for this machine.  `parameters` are the names of the device's parameters, and `timeout_s` is how long
    the cluster would wait for it.
    """
    names = list(parameters)
    passed_names = [name for name in names if not is_left_out(name)]
    if reason := _reason_to_skip(agent, passed_names, target, plug):
        return None, reason
    values = {
        "device": device,
        "agent": agent,
        "target": target,
        "plug": plug,
        "shapes": _value_regex_table(agent, passed_names),
        "plug_shapes": _value_regex_table(agent, _HOST_ARGUMENTS),
        "has_host_argument": "yes" if "pcmk_host_argument" in names else "",
    }
    settings = " ".join(f"{name}={shlex.quote(value)}" for name, value in values.items())
    return _run_on_node(access, node, f"{settings}\ntry_fence_device", timeout_s)


def _reason_to_skip(agent: str, names: Sequence[str], target: str, plug: str) -> str | None:
    """Return why a device must not be tried, as far as that is clear without the values of its parameters."""
    if agent not in HARMLESS_AGENTS:
        return Phrase("ha-report does not know that the status action of {agent} only reads", agent=agent)
    if name := next(filter(runs_a_program, names), None):
        return Phrase("its parameter {name} names a program that the agent would run as root", name=name)
    if name := next((name for name in names if safe_value_regex(agent, name) is None), None):
        return Phrase("ha-report does not know that its parameter {name} is harmless", name=name)
    return None if (plug + target).isprintable() else _refusal_message("value", "plug")


def _value_regex_table(agent: str, names: Iterable[str]) -> str:
    return "\n".join(f"{name} {safe_value_regex(agent, name)}" for name in names)


def _run_on_node(access: ssh.Access, node: str | None, command: str, timeout_s: int) -> tuple[int | None, str]:
    texts, statuses = [""], [""]

    def receive(member: stream.StreamMember) -> None:
        if member.kind == "out":
            texts.append(member.read(_MAX_BYTES).decode("utf-8", "replace"))
        elif member.kind == "status":
            statuses.append(member.text())

    item = Item("answer.txt", command, limit_s=min(timeout_s, _LONGEST_WAIT_S))
    program = assemble_program(CollectionScope(0, 0, 0), {"trial": (item,)}, ["phase trial"])
    if problem := Conversation(access, node, receive, lambda _: None).run(program):
        return None, problem
    if "timed-out" not in "".join(statuses):
        return _parse_result(texts[-1])
    if timeout_s > item.limit_s:
        return None, Phrase(
            "ha-report gave up after {waited} s, but the cluster would wait {timeout} s",
            waited=item.limit_s,
            timeout=timeout_s,
        )
    return 1, f"no answer within {timeout_s} s"


def _parse_result(output: str) -> tuple[int | None, str]:
    *lines, last = output.splitlines() or [Phrase("the reason is not known")]
    if refused := re.fullmatch(r"refused (\S+) (\S*)", last):
        return None, _refusal_message(*refused.groups())
    if not re.fullmatch(r"exit \d{1,3}", last):
        return None, last
    messages = [_TIME_AND_LEVEL.sub("", line).strip() for line in lines if not _NOISE.search(line)]
    status = int(last.removeprefix("exit "))
    if messages:
        return status, messages[-1]
    return status, f"exit status {status}, without a message"


def _refusal_message(why: str, name: str) -> str:
    """Return in words why the node did not run the agent."""
    if why == "not-root":
        return Phrase("only root can run the agent as the cluster does")
    if why == "unread":
        return Phrase("its parameter {name} could not be read from the CIB", name=name)
    return Phrase("ha-report does not know that the value of its parameter {name} is harmless", name=name)

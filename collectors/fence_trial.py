"""Has a node ask a fence device for the power state of another node, as Pacemaker's fencer would pass the arguments.

Nothing can be switched: the action is always "status", and only agents are run whose source shows that this action only
reads.  The node takes the parameters from its own CIB, and gives them to the agent on standard input.

Sources: `make_args()` in lib/fencing/st_actions.c and lib/common/cib_secrets.c of Pacemaker; `fence_action()` and
`_parse_input_stdin()` in lib/fencing.py of fence-agents, and `main()` and `get_power_status()` of each agent.
"""

import re
import shlex
from collections.abc import Iterable

from collectors.node import ssh, stream
from collectors.node.conversation import Conversation
from collectors.node.item import Item
from collectors.node.program import Window, assembled

# Never the action "monitor": with it, fence_azure_arm may unfence a node.  fence_halab is that of this project's lab.
HARMLESS_AGENTS = frozenset(
    f"fence_{name}"
    for name in (
        "ipmilan ipmilanplus idrac imm ilo ilo2 ilo3 ilo4 ilo5 ilo_mp ilo_ssh ilo3_ssh ilo4_ssh ilo5_ssh drac5 redfish"
        " cisco_ucs lpar apc apc_snmp tripplite_snmp eaton_snmp virsh vmware_rest vmware_soap rhevm pve aws gce azure_arm"
        " sbd dummy halab"
    ).split()
)
ON, OFF = 0, 2  # exit statuses of the action
_LIMIT_S = 60  # Pacemaker's default for pcmk_status_timeout
_MOST_BYTES = 1 << 16
_FILE = "answer.txt"
# Only plain names are passed on.  No action under any name, no delay, and no debugging, which prints passwords.
_PASSED = re.compile(
    r"(?!(?i:action|option|nodename|delay|verbose.*|debug.*|provides|pcmk_.*|CRM_meta_.*)$)[A-Za-z][\w-]*", re.ASCII
)
_SCRIPT = r"""
find_agent stonith - "$agent"
[ -x "$agent_file" ] || { printf '%s\n' "$agent is not installed, or not executable" 'exit 127'; exit 0; }
newline='
' arguments='' secrets='' has_plug=''
for name in $names; do
    given=$(step crm_resource --resource "$device" --get-parameter "$name") || { echo "$name could not be read from the CIB"; exit 0; }
    [ "$given" != lrm:// ] || given=$(copy "/var/lib/pacemaker/lrm/secrets/$device/$name") ||
        { printf '%s\n' "the secret $name is not stored on this node" 'exit 1'; exit 0; }
    case $given in *[[:cntrl:]]*) echo "$name has a control character"; exit 0 ;; esac
    case $name:$given in
    pcmk_host_argument:*) case $given in port | plug | none | nodename | ip | ipaddr | uuid) plug_name=$given ;; esac; continue ;;
    port:dynamic | plug:dynamic | *:) continue ;;
    port:* | plug:*) has_plug=yes ;;
    *[Pp]ass* | *[Ss]ecret* | *[Tt]oken* | *[Kk]ey* | community:*) secrets="$secrets$given$newline" ;;
    esac
    arguments="$arguments$name=$given$newline"
done
[ -n "$has_plug" ] || [ "$plug_name" = none ] || arguments="$plug_name=$plug$newline$arguments"
ask() { printf 'nodename=%s\n%saction=status\n' "$target" "$arguments" | "$agent_file"; }
said=$(ask 2>&1)
result=$?
set -f
IFS=$newline
for secret in $secrets; do
    rest=$said said=''
    while case $rest in *"$secret"*) ;; *) false ;; esac; do said="$said${rest%%"$secret"*}******" rest=${rest#*"$secret"}; done
    said=$said$rest
done
printf '%s\nexit %s\n' "$said" "$result"
"""
_NOISE = re.compile(r"^\s*$|Please use '-h'|Ignoring unknown option|^Traceback|^\s|Warning")
_TIME_AND_LEVEL = re.compile(r"^[\d :,-]{19,24}[A-Z]+: ")


def ask(
    access: ssh.Access, node: str | None, device: str, agent: str, target: str, *, plug: str, parameters: Iterable[str]
) -> tuple[int | None, str]:
    """Return the agent's exit status and its last words; None with the reason if it was not run.

    `node` is None for this machine.  `parameters` are the names of those of the device.
    """
    if agent not in HARMLESS_AGENTS:
        return None, f"ha-report does not know that the status action of {agent} only reads"
    if not (plug + target).isprintable():
        return None, "its plug has a control character"
    texts, statuses = [""], [""]

    def receive(arrival: stream.Arrival) -> None:
        if arrival.kind == "out":
            texts.append(arrival.read(_MOST_BYTES).decode("utf-8", "replace"))
        elif arrival.kind == "status":
            statuses.append(arrival.text())

    names = " ".join(name for name in parameters if _PASSED.fullmatch(name) or name == "pcmk_host_argument")
    values = {"device": device, "agent": agent, "target": target, "plug": plug, "names": names, "plug_name": "port"}
    settings = " ".join(f"{name}={shlex.quote(value)}" for name, value in values.items())
    text = assembled(Window(0, 0, 0), {"trial": (Item(_FILE, settings + _SCRIPT, limit_s=_LIMIT_S),)}, ["phase trial"])
    if problem := Conversation(access, node, receive, lambda _: None).run(text):
        return None, problem
    if "timed-out" in "".join(statuses):
        return 1, f"no answer within {_LIMIT_S} s"
    *lines, last = texts[-1].splitlines() or ["the node gave no answer"]
    if not re.fullmatch(r"exit \d{1,3}", last):
        return None, last
    said = [_TIME_AND_LEVEL.sub("", line).strip() for line in lines if not _NOISE.search(line)]
    status = int(last.removeprefix("exit "))
    return status, said[-1] if said else f"exit status {status}, without a message"

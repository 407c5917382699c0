"""Defines `Command`, a shell command in a remedy, with its tool, its effect and the node on which it must run.

A template has names in braces, like the texts of symptoms: "{device}", or "{device|{devices}}" for the first that is
known; "{option|}" is a word that may be missing.
The values come from logs, so they are quoted for the shell.  For that reason a name must not be inside quotes.
Sources: uc_node() and modprobe_drbd() in user/v9 of drbd-utils; ngx_init_cycle() of nginx; multipath/main.c of
multipath-tools; exec/main.c of corosync; libzfs_init() of OpenZFS; RTSRoot of rtslib; libvirtd(8), on socket activation;
iscsid.startup in iscsid.conf.  bundle-files.md has what the collector knows of the others.
"""

from __future__ import annotations

import re
import shlex
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any, Literal

from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.knowledge.model import Effect

if TYPE_CHECKING:
    from typing_extensions import Self

Tool = Literal["pacemaker", "crm", "pcs", "fence agent", "system"]

_PACEMAKER = lazy_compile(r"(?:crm_\w+|stonith_admin|attrd_updater|cibadmin)$")
_STARTS_NODE = lazy_compile(r"systemctl start (?:corosync|pacemaker)|service (?:corosync|pacemaker|heartbeat) start")
_RESUMES = lazy_compile(
    r"crm_resource .*--(?:cleanup|refresh|clear|un-move|delete-parameter target-role)\b"
    r"|crm (?:node (?:online|ready)|resource (?:start|manage)) |pcs \w+ (?:unstandby|unmaintenance|enable|manage) "
    r"|(?:crm configure property|pcs property set) (?:maintenance-mode|stop-all-resources)=false"
)
_SETTLES_FENCING = lazy_compile(r"stonith_admin .*--(?:confirm|reboot|fence)\b|pcs stonith (?:confirm|fence) ")
_PLACEHOLDER = lazy_compile(r"\{(\w+)(?:\|([^{}]*))?\}")
_OPTIONAL_WORD = lazy_compile(r" \{(\w+)\|\}(?= |$)")
_VALUE_MARKER = lazy_compile("\0(\\d+)\0")
_UNKNOWN = "\0?\0"
# Parameters with several disks, which external/sbd separates by semicolons, and fence agents by commas or spaces.
_DISK_LISTS = ("sbd_device", "devices")
_DISK = lazy_compile(r"[^\s,;]+")
# Patterns for the start of a command, compiled on first use.
_SIDE_EFFECTS = (
    (r"crm_resource .* --(?:force-check|validate)\b", Phrase("runs the agent, which may make changes")),
    (r"drbdadm (?:status|cstate|dstate|dump) ", Phrase("reads; may load DRBD and register the node at usage.drbd.org")),
    (r"multipath -ll", Phrase("reads; tests each path, and may load a kernel module")),
    (r"(?:nft list|iptables -S|ss|zpool|targetcli)(?: |$)", Phrase("reads; may load a kernel module")),
    (r"(?:pvs|vgs|lvs)\b", Phrase("reads; may wait for locks and repair LVM metadata")),
    (r"(?:virsh .*(?:list|domstate)|docker|iscsiadm -m discovery)\b", Phrase("reads; may start its daemon")),
    (r"corosync -t|.* -k parse -f ", Phrase("tests; may create its log")),  # the second is Squid, under any path
    (r".* -t -c ", Phrase("tests; may create logs and directories, and change their owner")),  # nginx, under any path
)


class Command(str):
    """A command as a line that begins with "$ ", so that outputs can treat it as a plain `str`."""

    __slots__ = ("_effect", "node", "warning")
    _effect: Effect
    node: str | None  # where to run it; None means any node, or the node named in the preceding sentence
    warning: str | None  # a sentence that `for_this_cluster` puts before it

    def __new__(cls, text: str, effect: Effect = "reads", node: str | None = None, warning: str | None = None) -> Self:
        """Return the command; `text` is what to type in a shell."""
        command = str.__new__(cls, f"$ {text}")
        command._effect, command.node, command.warning = effect, node, warning  # noqa: SLF001 - its own
        return command

    @property
    def effect(self) -> Effect:
        """The worst effect that running the command can have."""
        return "side effects" if self.side_effect else self._effect

    @property
    def side_effect(self) -> str | None:
        """The possible side effect of a command that is meant only to show something."""
        return _side_effect_of(self.text) if self._effect == "reads" else None

    @property
    def text(self) -> str:
        """What to type in a shell."""
        return self.removeprefix("$ ")

    @property
    def tool(self) -> Tool:
        """The tool to which the program belongs."""
        program = self.text.partition(" ")[0]
        if program in ("crm", "pcs"):
            return "crm" if program == "crm" else "pcs"
        if program.lstrip("'").startswith("fence_"):
            return "fence agent"
        return "pacemaker" if _PACEMAKER.match(program) else "system"

    @property
    def starts_node(self) -> bool:
        """Whether it starts the cluster on a node."""
        return bool(_STARTS_NODE.match(self.text))

    @property
    def resumes(self) -> bool:
        """Whether it lets the cluster run a resource again, and repairs nothing."""
        return self.starts_node or bool(_RESUMES.match(self.text))

    @property
    def settles_fencing(self) -> bool:
        """Whether it fences a node, or declares it to be off, so that the cluster can recover its resources."""
        return bool(_SETTLES_FENCING.match(self.text))

    def on(self, node: str | None) -> Command:
        """Return the same command, to be run on `node`."""
        return Command(self.text, self._effect, node, self.warning)

    def with_text(self, text: str) -> Command:
        """Return a copy with a different text."""
        return Command(text, self._effect, self.node, self.warning)

    def with_warning(self, warning: str) -> Command:
        """Return the same command with a warning."""
        return Command(self.text, self._effect, self.node, warning)

    def fill_or_none(self, names: Mapping[str, str]) -> Command | None:
        """Fill in the placeholders, or return None if a value is missing."""
        text = fill_template(self.text, {name: shlex.quote(value) for name, value in concrete_values(names).items()})
        return None if text is None else self.with_text(text)

    def for_each_disk(self, names: Mapping[str, str]) -> tuple[Command, ...]:
        """Fill in the placeholders once for each disk of a list. The result is empty if a value is missing."""
        list_parameter = next((name for name in _DISK_LISTS if f"{{{name}" in self and names.get(name)), None)
        variants = [names]
        if list_parameter:
            variants = [{**names, list_parameter: disk} for disk in _DISK.findall(names[list_parameter])]
        return tuple(dict.fromkeys(filter(None, map(self.fill_or_none, variants))))

    def fill(self, **names: str | None) -> Command:
        """Fill in the placeholders. A missing value appears in capitals for the reader to replace, as in "ADDRESS"."""
        values = {name: value or name.upper() for name, value in names.items()}
        return self.fill_or_none(values) or self

    def __reduce__(self) -> tuple[Any, ...]:
        return Command, (self.text, self._effect, self.node, self.warning)


def concrete_values(names: Mapping[str, str]) -> dict[str, str]:
    """Return only the values that come from the data, without generic Phrases such as "the node"."""
    return {name: value for name, value in names.items() if value and not isinstance(value, Phrase)}


def fill_template(template: str, names: Mapping[str, str]) -> str | None:
    """Fill in a template's placeholders, innermost first, or return None if a value is missing.

    Values are not filled in again, even if they contain a name in braces.
    """
    values: list[str] = []

    def substitute(match: re.Match[str]) -> str:
        if match[1] not in names:
            return _UNKNOWN if match[2] is None else match[2]
        values.append(names[match[1]])
        return f"\0{len(values) - 1}\0"

    template = _OPTIONAL_WORD.sub(lambda match: match[0] if match[1] in names else "", template)
    while _PLACEHOLDER.search(template):
        template = _PLACEHOLDER.sub(substitute, template)
    if _UNKNOWN in template:
        return None
    return _VALUE_MARKER.sub(lambda match: values[int(match[1])], template)


def is_command(line: str) -> bool:
    """Say whether a line of a remedy is a command, also if it is plain text from a report."""
    return line.startswith("$ ")


def _side_effect_of(command: str) -> Phrase | None:
    """Return the label that replaces "reads only" for a command with side effects, or None."""
    return next((label for beginning, label in _SIDE_EFFECTS if re.match(beginning, command, re.DOTALL)), None)

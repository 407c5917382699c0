"""A command that still has its template, so that it can be filled in, and spelt for a cluster without systemd.

The values come from logs, so they are quoted for the shell.  For that reason a name must not be inside quotes.
Sources on side effects: uc_node() and modprobe_drbd() in user/v9 of drbd-utils; ngx_init_cycle() of nginx;
multipath/main.c of multipath-tools; exec/main.c of corosync; libzfs_init() of OpenZFS; RTSRoot of rtslib; libvirtd(8), on
socket activation; iscsid.startup in iscsid.conf.  bundle-files.md has what the collector knows of the others.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field, fields, replace
from functools import lru_cache
from shlex import quote

from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.knowledge.actions import CLUSTER_TOOLS, READ, Action, Place
from ha_report.knowledge.command_forms import forms_of
from ha_report.knowledge.row_steps import Shell
from ha_report.knowledge.templates import command_blanks, concrete_values, fill_template, needed_names, value_blanks
from ha_report.results.command import Blank, Command

# The labels that replace "reads only", by the `side_effect` of a command in knowledge/data/commands/.
SIDE_EFFECTS = {
    "agent": Phrase("runs the agent, which may make changes"),
    "drbd": Phrase("reads; may load DRBD and register the node at usage.drbd.org"),
    "paths": Phrase("reads; tests each path, and may load a kernel module"),
    "module": Phrase("reads; may load a kernel module"),
    "lvm": Phrase("reads; may wait for locks and repair LVM metadata"),
    "daemon": Phrase("reads; may start its daemon"),
    "log": Phrase("tests; may create its log"),
    "directories": Phrase("tests; may create logs and directories, and change their owner"),
}
# Parameters with several disks, which external/sbd separates by semicolons, and fence agents by commas or spaces.
_DISK_LISTS = ("sbd_device", "devices")
_DISK = lazy_compile(r"[^\s,;]+")


@dataclass(frozen=True)
class CommandTemplate(Command):
    """A command from a template.  It is always fit to print: a value that it lacks is a blank."""

    template: str = field(default="", compare=False, repr=False)
    action_template: Action = field(default=READ, compare=False, repr=False)
    values: Mapping[str, str] = field(default_factory=dict, compare=False, repr=False)

    def fill(self, /, **names: str | None) -> CommandTemplate:
        """Fill in the placeholders. A missing value appears in capitals for the reader to replace, as in "ADDRESS"."""
        values = concrete_values({name: value or Blank(name.upper()) for name, value in names.items()})
        used = {name: values.get(name) or Blank(name.upper()) for name in needed_names(self.template, values)}
        verb, *templates = self.action_template
        return replace(
            self,
            text=fill_template(self.template, {name: quote(value) for name, value in used.items()}) or "",
            action=Action(verb, *(each and fill_template(each, used) for each in templates)),
            blanks=tuple(dict.fromkeys((*blanks_of(*used.values()), *command_blanks(self.template, used)))),
            values=used,
        )

    def fill_or_none(self, names: Mapping[str, str]) -> CommandTemplate | None:
        """Fill in the placeholders, or return None if a value is missing."""
        values = concrete_values(names)
        needed = needed_names(self.template, values)
        if any(name not in values for name in needed):
            return None
        return self.fill(**{name: values[name] for name in needed})

    def for_each_disk(self, names: Mapping[str, str]) -> tuple[CommandTemplate, ...]:
        """Fill in the placeholders once for each disk of a list. The result is empty if a value is missing."""
        values = concrete_values(names)
        variants = [values]
        for name in needed_names(self.template, values):
            if name in _DISK_LISTS and name in values and not isinstance(values[name], Blank):
                variants = [{**values, name: disk} for disk in _DISK.findall(values[name])]
        return tuple(dict.fromkeys(filter(None, map(self.fill_or_none, variants))))

    def respelt(self, template: str) -> CommandTemplate:
        """Return the command from another template that does the same."""
        return replace(self, template=template, tool=forms_of(template).tool).fill(**self.values)


@lru_cache(maxsize=1024)
def template_of(entry: Shell) -> CommandTemplate:
    """Return the command of an entry, with its defaults and blanks."""
    tool = forms_of(entry.command).tool
    machine = entry.on or (Place.ANY_NODE if tool in (*CLUSTER_TOOLS, "fence agent") else None)
    return CommandTemplate(
        "",
        tool,
        effect="side effects" if entry.side_effect else entry.effect,
        place=machine if isinstance(machine, Place) else None,
        side_effect=SIDE_EFFECTS[entry.side_effect] if entry.side_effect else None,
        template=entry.command,
        action_template=entry.action,
    ).fill()


def plain(command: Command) -> Command:
    """Return a command without its template and raw values."""
    if not isinstance(command, CommandTemplate):
        return command
    return Command(**{each.name: getattr(command, each.name) for each in fields(Command)})


def blanks_of(*values: object) -> tuple[str, ...]:
    """Return the words to be replaced in those values that are blanks.  "NODE:PLUG" has two."""
    blanks = (value for value in values if isinstance(value, Blank))
    return tuple(dict.fromkeys(word for blank in blanks for word in value_blanks(blank, {}) or (str(blank),)))

"""A change to the cluster or to a node, and the sentence that describes it."""

from typing import NamedTuple

from ha_report.cluster.model.core import TRUE, Source
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.files.masked_values import are_comparable, has_numbered_mask, without_numbers

SETTING, RESOURCE, CONSTRAINT, OBJECT = "setting", "resource", "constraint", "object"  # object: a node, a tag, an alert
TICKET, RULE, PACKAGE, FILE, COMMAND, BOOT, KERNEL = "ticket", "rule", "package", "file", "command", "boot", "kernel"
CONFIGURATION_KINDS = frozenset({SETTING, RESOURCE, CONSTRAINT, OBJECT})
NODE_KINDS = frozenset({PACKAGE, FILE, COMMAND, BOOT, KERNEL})
ADDED, CHANGED, DELETED = "added", "changed", "deleted"
TYPED = "typed"  # the effect of a command in a pasted session
EDITORS = frozenset("vi vim vim.basic vim.tiny nvim nano pico emacs ed joe mcedit editor sudoedit visudo".split())

# Their earlier arguments are sources, or a script that may look like a path.
_WRITE_LAST_ARGUMENT = frozenset({"cp", "install", "ln", "rsync", "scp", "sed"})
_MASK = lazy_compile(r"\*{4,}")  # as collectors write it in place of a secret
# Characters of a value in a sentence.  A longer one is left out, as a cut could hide that it is a secret.
_MAX_VALUE_LENGTH = 300
_BAN = lazy_compile(r"location \S+ (?P<resource>\S+) (?:role=Started )?-inf: (?P<node>\S+)")
_TIMEOUT = lazy_compile(r"(?P<head>(?:\S+ )*)timeout=(?P<seconds>\d{1,9})s?(?P<tail>(?: .*)?)")
_MOVE = lazy_compile(r"location cli-prefer-\S+ (?P<resource>\S+) (?:role=Started )?inf: (?P<node>\S+)")

SENTENCES = {
    (TICKET, "granted"): "The ticket {subject} was granted",
    (TICKET, "revoked"): "The ticket {subject} was revoked",
    (TICKET, "standby"): "The ticket {subject} was put in standby",
    (TICKET, "activated"): "The ticket {subject} was taken out of standby",
    (RULE, "ended"): "The rule of the constraint {subject} reached its end date ({after})",
    (RULE, "began"): "The rule of the constraint {subject} reached its start date ({after})",
    (PACKAGE, "installed"): "The package {subject} was installed",
    (PACKAGE, "removed"): "The package {subject} was removed",
    (PACKAGE, "upgraded"): "The package {subject} was upgraded from {before|?} to {after|?}",
    (PACKAGE, "downgraded"): "The package {subject} was downgraded from {before|?} to {after|?}",
    (FILE, "modified"): "{subject} was modified",
    (FILE, CHANGED): "{subject} was replaced or moved, or its owner or mode was set (now {after})",
    (COMMAND, "ran"): "{user} ran sudo {command}",
    (COMMAND, TYPED): '{user|Someone} ran "{command}"',
    (BOOT, "booted"): "{subject} booted",
    (KERNEL, CHANGED): "{subject} booted the kernel {after} (before: {before})",
}
SENTENCES_WITH_USER = {
    (TICKET, "granted"): "{user} granted the ticket {subject}",
    (TICKET, "revoked"): "{user} revoked the ticket {subject}",
    (PACKAGE, "installed"): "{user} installed the package {subject}",
    (PACKAGE, "removed"): "{user} removed the package {subject}",
    (PACKAGE, "upgraded"): "{user} upgraded the package {subject} from {before|?} to {after|?}",
    (PACKAGE, "downgraded"): "{user} downgraded the package {subject} from {before|?} to {after|?}",
    (FILE, "modified"): "{user} edited {subject}",
    (FILE, CHANGED): "{user} replaced {subject} or set its owner or mode (now {after})",
    (BOOT, "booted"): "{subject} came up from the reboot by {user}",
    (KERNEL, CHANGED): "{user} rebooted {subject} into the kernel {after} (before: {before})",
}
FALLBACK_SENTENCE = "{subject} was changed"


class Change(NamedTuple):
    """Something that was changed.  It is a fact, and says nothing about causes."""

    time_us: int
    kind: str  # one of the names above
    effect: str  # ADDED, CHANGED or DELETED for the configuration; else as in SENTENCES
    subject: str  # a resource, constraint, node, ticket, package, path or program; "": the cluster
    name: str | None = None  # in the crm shell's syntax: "params ip" for a setting, "location" for an object
    before: str | None = None  # None: there was none, or it is not known
    after: str | None = None  # for an object, its statement in the crm shell's syntax
    node: str | None = None  # where the change was made
    user: str | None = None
    command: str | None = None  # the command that sudo ran, else the program that wrote the CIB
    # The earliest possible time, if `time_us` is only the latest.  For a reboot, the time of its command.
    since_us: int | None = None
    resources: tuple[str, ...] = ()  # the resources that the change names
    sources: tuple[Source, ...] = ()

    @property
    def name_text(self) -> str:
        """The name as a text to search or split; empty if the change has none."""
        return self.name or ""

    @property
    def command_text(self) -> str:
        """The command as a text to search or split; empty if it is not known."""
        return self.command or ""

    @property
    def written_paths(self) -> list[str]:
        """The absolute paths among the arguments of the command, without those that the command only reads."""
        words = [word.strip("'\";>") for word in self.command_text.split()[1:]]
        if self.subject in _WRITE_LAST_ARGUMENT:
            words = words[-1:]
        return [word for word in words if word.startswith("/") and not word.startswith("/dev/")]

    @property
    def raises_timeout(self) -> bool:
        """Whether an operation got more time, and nothing else changed."""
        seconds = _changed_timeout(self)
        return seconds is not None and seconds[0] < seconds[1]

    @property
    def is_unspecified(self) -> bool:
        """Whether all that is known is that somebody edited the configuration."""
        return self.kind == OBJECT and not self.subject and self.name is None

    @property
    def what(self) -> Phrase:
        """Who changed what, without time and node, and without a full stop.  The command is in the lines of `sources`."""
        if self.is_unspecified:
            return _edit_sentence(self)
        if self.kind == SETTING:
            return _mode_sentence(self) or _timeout_sentence(self) or _members_sentence(self) or _setting_sentence(self)
        if self.kind in CONFIGURATION_KINDS:
            return _ban_or_move_sentence(self) or _object_sentence(self)
        if (self.kind, self.effect) == (FILE, CHANGED) and (sentence := _chown_or_chmod_sentence(self)):
            return sentence
        arguments = {"before": self.before, "after": self.after, "user": self.user, "command": self.command}
        key = self.kind, self.effect
        if self.user and key in SENTENCES_WITH_USER:
            template = SENTENCES_WITH_USER[key]
        else:
            template = SENTENCES.get(key, FALLBACK_SENTENCE)
        return Phrase(template, subject=self.subject, **{name: word for name, word in arguments.items() if word})

    @property
    def sentence(self) -> Phrase:
        """Who changed what and where, without a full stop."""
        if self.kind in (BOOT, KERNEL):
            return describe_change(self, None)
        return describe_change(self, self.node)


def describe_change(change: Change, nodes: str | None, when: str | None = None) -> Phrase:
    """Return who changed what, with the nodes that it changed and the time."""
    what = change.what
    if change.kind in NODE_KINDS and nodes:
        what = Phrase("{change} on {node}", change=what, node=nodes)
    return Phrase("{change} {when}", change=what, when=when) if when else what


def _edit_sentence(change: Change) -> Phrase:
    if " " in change.command_text:  # a whole command line from sudo's log, not just the name of a program
        return Phrase(SENTENCES[COMMAND, "ran"], user=change.user, command=change.command)
    program = Phrase(" with {program}", program=change.command) if change.command else ""
    return Phrase("{user|Someone} changed the configuration{program}", user=change.user, program=program)


def _chown_or_chmod_sentence(change: Change) -> Phrase | None:
    """Return what was done to a file, if the command shows it."""
    program = change.command_text.partition(" ")[0].rpartition("/")[2]
    arguments = {"user": change.user, "subject": change.subject, "after": change.after}
    if program == "chown":
        return Phrase("{user|Someone} changed the owner of {subject} (now {after})", **arguments)
    if program == "chmod":
        return Phrase("{user|Someone} changed the mode of {subject} (now {after})", **arguments)
    return None


def _mode_sentence(change: Change) -> Phrase | None:
    """Describe a change of standby, maintenance or target-role as an action; None for other settings."""
    arguments = {"user": change.user, "subject": change.subject or Phrase("the cluster")}
    value = (change.after or "").lower()
    if change.name == "attributes standby":
        if value in TRUE:
            return Phrase("{user|Someone} put {subject} in standby", **arguments)
        return Phrase("{user|Someone} took {subject} out of standby", **arguments)
    if change.name in ("attributes maintenance", "meta maintenance", "property maintenance-mode"):
        if value in TRUE:
            return Phrase("{user|Someone} put {subject} in maintenance mode", **arguments)
        return Phrase("{user|Someone} took {subject} out of maintenance mode", **arguments)
    if change.name == "meta target-role":
        if value == "stopped":
            return Phrase("{user|Someone} stopped {subject}", **arguments)
        was_stopped = (change.before or "").lower() == "stopped"
        if value == "started" or (was_stopped and not value):
            return Phrase("{user|Someone} told the cluster to start {subject}", **arguments)
    return None


def _changed_timeout(change: Change) -> tuple[int, int] | None:
    """Return the seconds before and after `change`, if that altered only the timeout of an operation."""
    before, after = _TIMEOUT.fullmatch(change.before or ""), _TIMEOUT.fullmatch(change.after or "")
    if not (change.name_text.startswith("op ") and before and after):
        return None
    if before.group("head", "tail") != after.group("head", "tail"):  # more than the timeout has changed
        return None
    return int(before["seconds"]), int(after["seconds"])


def _timeout_sentence(change: Change) -> Phrase | None:
    """Return the change of an operation of which only the timeout differs."""
    seconds = _changed_timeout(change)
    if seconds is None:
        return None
    before, after = seconds
    arguments = {"user": change.user, "subject": change.subject, "operation": change.name_text.split(" ")[1]}
    arguments |= {"before": str(before), "after": str(after)}
    if after < before:
        return Phrase("{user|Someone} cut {subject}'s {operation} timeout from {before} s to {after} s", **arguments)
    return Phrase("{user|Someone} raised {subject}'s {operation} timeout from {before} s to {after} s", **arguments)


def _members_sentence(change: Change) -> Phrase | None:
    """Describe members that were added to a group or taken from it.  It claims no order that may not be known."""
    if change.name != "members" or change.before is None or change.after is None:
        return None
    before, after = change.before.split(), change.after.split()
    added = [name for name in after if name not in before]
    removed = [name for name in before if name not in after]
    arguments = {"user": change.user, "group": change.subject}
    if removed and not added:
        return Phrase("{user|Someone} took {names} out of {group}", names=listed(removed), **arguments)
    if removed or not added:  # members were exchanged, or only reordered
        return None
    following = after[after.index(added[-1]) + 1 :]
    if following and len(added) > 1:
        names = {"names": listed(added), "following": listed(following)}
        return Phrase("{user|Someone} added {names} to {group} before {following}", **names, **arguments)
    if following:
        return Phrase.counted(
            "{user|Someone} added {names} to {group} before {following} (which now depends on it)",
            "{user|Someone} added {names} to {group} before {following} (which now depend on it)",
            len(following),
            names=listed(added),
            following=listed(following),
            **arguments,
        )
    return Phrase("{user|Someone} added {names} to {group}", names=listed(added), **arguments)


def _setting_sentence(change: Change) -> Phrase:
    arguments = {"user": change.user, "subject": change.subject or Phrase("the cluster")}
    before, after = (_name_and_value(change.name_text, value) for value in (change.before, change.after))
    if change.effect == DELETED:
        return Phrase("{user|Someone} removed {setting} from {subject}", setting=before, **arguments)
    if change.before is None:
        return Phrase("{user|Someone} set {setting} for {subject}", setting=after, **arguments)
    if change.name_text.startswith("op "):
        before = _elide_if_long(change.before)
    return Phrase(
        "{user|Someone} set {setting} for {subject} (it was {before})", before=before, setting=after, **arguments
    )


def _name_and_value(name: str, value: str | None) -> str:
    """Return "name=value".  The two stay together, as secrets are recognised and masked by their names."""
    keyword, _, bare_name = name.partition(" ")
    if keyword == "op":
        return Phrase("the operation {name}", name=f"{bare_name} {_elide_if_long(value or '')}".rstrip())
    if not keyword.endswith("_defaults"):
        name = bare_name or name
    return name if value is None else f"{name}={quoted(_elide_if_long(value))}"


def quoted(value: str) -> str:
    """Return a value as one word of the crm shell."""
    if value.split() == [value] and '"' not in value:
        return value
    return '"' + value.replace('"', r"\"") + '"'


def _elide_if_long(text: str) -> str:
    return text if len(text) <= _MAX_VALUE_LENGTH else "…"


def _ban_or_move_sentence(change: Change) -> Phrase | None:
    """Describe a location constraint as a ban or a move; None for any other change."""
    arguments = {"user": change.user, "constraint": change.subject}
    if change.effect == ADDED and change.after and (move := _MOVE.fullmatch(change.after)):
        return Phrase("{user|Someone} told the cluster to move {resource} to {node}", **arguments, **move.groupdict())
    statement = change.after or change.before
    if change.effect == CHANGED or not statement:
        return None
    ban = _BAN.fullmatch(statement)
    if ban is None:
        return None
    arguments |= ban.groupdict()
    if change.effect == ADDED:
        return Phrase("{user|Someone} banned {resource} from {node} (constraint {constraint})", **arguments)
    return Phrase("{user|Someone} allowed {resource} on {node} again (constraint {constraint})", **arguments)


def _object_sentence(change: Change) -> Phrase:
    arguments = {"kind": change.name, "name": change.subject, "resources": listed(change.resources)}
    if change.kind == CONSTRAINT and change.resources:
        thing = Phrase("the {kind} constraint {name} for {resources}", **arguments)
    elif change.name == "primitive":
        thing = Phrase("the resource {name}", **arguments)
    else:
        thing = Phrase("the {kind} {name}", **arguments)
    if change.effect == ADDED:
        return Phrase("{user|Someone} added {thing}", user=change.user, thing=thing)
    if change.effect == DELETED:
        return Phrase("{user|Someone} deleted {thing}", user=change.user, thing=thing)
    return Phrase("{user|Someone} changed {thing}", user=change.user, thing=thing)


def values_differ(before: str | None, after: str | None) -> bool:
    """Return whether two values are known to differ; where only one file has a secret masked, it may be the same."""
    if before is None or after is None or before == after:
        return before != after
    if has_numbered_mask(before) and has_numbered_mask(after):
        return are_comparable([before, after]) or without_numbers(before) != without_numbers(after)
    before, after = without_numbers(before), without_numbers(after)
    return not (_matches_masked(before, after) or _matches_masked(after, before))


def _matches_masked(masked: str, value: str) -> bool:
    """Return whether `value` equals `masked` before its first mask and after its last one."""
    parts = _MASK.split(masked)
    return len(parts) > 1 and value.startswith(parts[0]) and value.endswith(parts[-1])

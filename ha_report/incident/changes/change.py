"""A change to the cluster or to a node, and the sentence that tells it."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from ha_report.files.safe_regex import when_used
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.model import Source

SETTING, RESOURCE, CONSTRAINT, OBJECT = "setting", "resource", "constraint", "object"  # object: a node, a tag, an alert
TICKET, RULE, PACKAGE, FILE, COMMAND, BOOT, KERNEL = "ticket", "rule", "package", "file", "command", "boot", "kernel"
OF_CONFIGURATION = frozenset({SETTING, RESOURCE, CONSTRAINT, OBJECT})
OF_NODE = frozenset({PACKAGE, FILE, COMMAND, BOOT, KERNEL})
ADDED, CHANGED, DELETED = "added", "changed", "deleted"

_MASK = when_used(r"\*{4,}")  # as collectors write it in place of a secret
_LONGEST = 300  # characters of a value in a sentence; a longer one is left out, as a cut could hide that it is a secret

SENTENCES = {
    (TICKET, "granted"): "The ticket {subject} was granted",
    (TICKET, "revoked"): "The ticket {subject} was revoked",
    (TICKET, "standby"): "The ticket {subject} was put in standby",
    (TICKET, "activated"): "The ticket {subject} was taken out of standby",
    (RULE, "ended"): "The rule of the constraint {subject} reached its end date ({after})",
    (RULE, "began"): "The rule of the constraint {subject} reached its start date ({after})",
    (PACKAGE, "installed"): "The package {subject} was installed",
    (PACKAGE, "removed"): "The package {subject} was removed",
    (
        PACKAGE,
        "upgraded",
    ): "The package {subject} was upgraded from {before|?} to {after|?}",
    (
        PACKAGE,
        "downgraded",
    ): "The package {subject} was downgraded from {before|?} to {after|?}",
    (FILE, "modified"): "{subject} was modified",
    (FILE, CHANGED): "{subject} was replaced, or its owner or mode was set (now {after})",
    (COMMAND, "ran"): "{user} ran sudo {command}",
    (BOOT, "booted"): "{subject} booted",
    (KERNEL, CHANGED): "{subject} booted the kernel {after} (before: {before})",
}
OTHERWISE = "{subject} was changed"


class Change(NamedTuple):
    """Something that was changed.  It is a fact, and says nothing about causes."""

    time_us: int
    kind: str  # one of the names above
    effect: str  # ADDED, CHANGED or DELETED for the configuration; else as in SENTENCES
    subject: str  # a resource, constraint, node, ticket, package, path or program; "": the cluster
    name: str | None = None  # of a setting as in the crm shell, "params ip"; of an object its keyword, "location"
    before: str | None = None  # None: there was none, or it is not known
    after: str | None = None  # of an object its statement in the crm shell's syntax
    node: str | None = None  # on which it was done
    user: str | None = None
    command: str | None = None  # that sudo ran, else the program that wrote the CIB
    since_us: int | None = (
        None  # if `time_us` is not exact: it happened between the two; of a reboot, when it was asked for
    )
    resources: tuple[str, ...] = ()  # that it names
    sources: tuple[Source, ...] = ()

    @property
    def what(self) -> Phrase:
        """What was changed, without time, node and user, and without a full stop."""
        if self.kind == SETTING:
            return _setting(self)
        if self.kind in OF_CONFIGURATION:
            return _object(self)
        words = {"before": self.before, "after": self.after, "user": self.user, "command": self.command}
        template = SENTENCES.get((self.kind, self.effect), OTHERWISE)
        return Phrase(template, subject=self.subject, **{name: word for name, word in words.items() if word})

    @property
    def sentence(self) -> Phrase:
        """What was changed, where and by whom, without a full stop."""
        return attributed(self, None if self.kind in (BOOT, KERNEL) else self.node)


def attributed(change: Change, nodes: str | None, when: str | None = None) -> Phrase:
    """Return what was changed, with the nodes, the time, the user and the command as far as they are known."""
    return with_author(change.what, change, nodes, when)


def with_author(what: Phrase, change: Change, nodes: str | None, when: str | None = None) -> Phrase:
    """Return the same with other words for what was changed."""
    if change.kind in OF_NODE and nodes:
        what = Phrase("{change} on {node}", change=what, node=nodes)
    if when:
        what = Phrase("{change} {when}", change=what, when=when)
    if change.kind == COMMAND:
        return what
    by = [
        Phrase("by {user}", user=change.user) if change.user else "",
        Phrase("from {node}", node=nodes) if nodes and change.kind not in OF_NODE else "",
        Phrase("with {command}", command=_short(change.command)) if change.command else "",
    ]
    return Phrase("{change}, {how}", change=what, how=Phrase.joined(by)) if any(by) else what


def _setting(change: Change) -> Phrase:
    name, subject = change.name or "", change.subject or Phrase("the cluster")
    if change.effect == DELETED:
        return Phrase("{setting} was deleted from {subject}", setting=_pair(name, change.before), subject=subject)
    words = {"setting": _pair(name, change.after), "subject": subject}
    if change.before is None:
        return Phrase("{setting} was set for {subject}", **words)
    before = _short(change.before) if name.startswith("op ") else _pair(name.rpartition(" ")[2], change.before)
    return Phrase("{setting} was set for {subject} (before: {before})", before=before, **words)


def _pair(name: str, value: str | None) -> str:
    if value is None:
        return name
    if name.startswith("op ") or name in ("agent", "members"):
        return f"{name} {_short(value)}"
    return f"{name}={quoted(_short(value))}"


def quoted(value: str) -> str:
    """Return a value as one word of the crm shell."""
    return value if value.split() == [value] and '"' not in value else '"' + value.replace('"', r"\"") + '"'


def _short(text: str) -> str:
    return text if len(text) <= _LONGEST else "…"


def _object(change: Change) -> Phrase:
    before, after = (_statement(change, text) for text in (change.before, change.after))
    if change.kind == CONSTRAINT and change.effect == ADDED:
        return Phrase('The constraint "{statement}" was added', statement=after)
    if change.kind == CONSTRAINT and change.effect == DELETED:
        return Phrase('The constraint "{statement}" was deleted', statement=before)
    if change.effect == ADDED:
        return Phrase("{statement} was added", statement=after)
    if change.effect == DELETED:
        return Phrase("{statement} was deleted", statement=before)
    if change.before is None:
        return Phrase("{statement} was set", statement=after)
    return Phrase("{statement} was set (before: {before})", statement=after, before=before)


def _statement(change: Change, text: str | None) -> str:
    """Return an object's statement; of a resource, or if it is long, only keyword and name."""
    return text if text and change.kind != RESOURCE and len(text) <= _LONGEST else f"{change.name} {change.subject}"


def differ(before: str | None, after: str | None) -> bool:
    """Return whether two values are known to differ; where only one file has a secret masked, it may be the same."""
    if before is None or after is None or before == after:
        return before != after
    return not (_may_stand_for(before, after) or _may_stand_for(after, before))


def _may_stand_for(masked: str, value: str) -> bool:
    """Return whether `value` has the text before the first mask of `masked`, and that behind its last one."""
    parts = _MASK.split(masked)
    return len(parts) > 1 and value.startswith(parts[0]) and value.endswith(parts[-1])

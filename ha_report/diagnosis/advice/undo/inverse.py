"""Derives the inverse of an edit of the configuration, with the least loss: a new resource is disabled, not deleted."""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple
from xml.etree.ElementTree import Element

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import parents_of, resource_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.changes import ADDED, CHANGED, CONSTRAINT, DELETED, RESOURCE, SETTING, Change
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.resources import remove_constraint, stop
from ha_report.diagnosis.advice.undo.groups import Regrouping
from ha_report.diagnosis.advice.undo.objects import (
    constraint_restored,
    known_former_element,
    pairs_in,
    resource_recreated,
)
from ha_report.diagnosis.advice.undo.operations import operations_undone
from ha_report.diagnosis.advice.undo.part import NoInverse, Part
from ha_report.diagnosis.advice.undo.settings import commands_to_set, setting_undone
from ha_report.history.changes.edits import members_around, names_in
from ha_report.incidents.present_state import present_state
from ha_report.results.command import Command

_WRAPPERS = ("clone", "master", "bundle")


class Inverse(NamedTuple):
    """What reverses an edit."""

    clauses: tuple[str, ...]  # such as "take vip out of shop"
    commands: tuple[Command, ...]
    added: frozenset[str]  # the resources that the edit has added, and that are not to run afterwards


def inverse_of(data: ClusterData, changes: Sequence[Change]) -> Inverse | None:
    """Return the inverse of the net `changes`; None unless all of them have one, as half an undo can do harm."""
    inversion = _Inversion(data, changes)
    try:
        parts = [part for part in inversion.parts() if part.commands]
    except NoInverse:
        return None
    commands = tuple(command for part in parts for command in part.commands)
    clauses = tuple(part.clause for part in parts if part.clause)
    return Inverse(clauses, commands, inversion.new_resources) if commands else None


class _Inversion:
    """Puts the parts of one inverse in an order in which nothing starts without what it needs."""

    def __init__(self, data: ClusterData, changes: Sequence[Change]) -> None:
        self._data, self._changes = data, changes
        self._added = {change.subject: change for change in self._of(RESOURCE, ADDED)}
        self._deleted = {change.subject: change for change in self._of(RESOURCE, DELETED)}
        self.new_resources = frozenset(name for name in self._added if self._is_all_new(name))
        self._inside_wrappers: set[str] = set()  # come back with their clone or bundle

    def _of(self, kind: str, *effects: str) -> list[Change]:
        return [change for change in self._changes if change.kind == kind and change.effect in effects]

    def _is_all_new(self, name: str) -> bool:
        """Say whether the resource `name` was added, and holds no older one."""
        resource = resource_of(self._data, name)
        inner = members_around(self._added[name])[1] or (resource.children if resource else ())
        return all(each in self._added and each != name and self._is_all_new(each) for each in inner)

    def parts(self) -> Iterator[Part]:
        """Yield the parts in the order in which to run them."""
        self._check_kinds()
        yield from self._disablings()
        yield from map(self._removal, self._of(CONSTRAINT, ADDED))
        # A constraint must leave a new group before that is dissolved, or the tools would delete it.
        early = [each for each in self._of(CONSTRAINT, CHANGED) if not self._added.keys().isdisjoint(each.resources)]
        yield from (constraint_restored(self._data, change) for change in early)
        elements = self._deleted_elements()
        waiting = [element for element in elements if self._needs_more_commands(element)]
        yield from (resource_recreated(self._data, each, is_disabled=each in waiting) for each in elements)
        yield from self._regrouping()
        late = (change for change in self._of(CONSTRAINT, CHANGED, DELETED) if change not in early)
        yield from (constraint_restored(self._data, change) for change in late)
        yield from self._settings()
        yield from map(self._enabling, waiting)

    def _check_kinds(self) -> None:
        """Refuse what has no inverse here: nodes, templates, tags and the like, and a clone around an older resource."""
        for change in self._changes:
            if change.kind == RESOURCE and change.name not in ("primitive", "group", *_WRAPPERS):
                raise NoInverse
            if change.kind not in (RESOURCE, CONSTRAINT, SETTING):
                raise NoInverse
        if any(change.name in _WRAPPERS and name not in self.new_resources for name, change in self._added.items()):
            raise NoInverse

    def _disablings(self) -> Iterator[Part]:
        for name in (name for name in self._added if name in self.new_resources):
            resource = resource_of(self._data, name)
            is_disabled = resource is not None and resource.meta.get("target-role", "").lower() == "stopped"
            if not is_disabled and self.new_resources.isdisjoint(each.id for each in parents_of(self._data, name)):
                commands = stop(self._data, name)
                if not present_state(self._data).location(name).running:
                    commands = tuple(command.with_effect("changes") for command in commands)
                yield Part(Phrase("disable {resource}", resource=name), commands)

    def _removal(self, change: Change) -> Part:
        clause = Phrase("remove the constraint {name}", name=change.subject)
        return Part(clause, remove_constraint(self._data, change.subject))

    def _deleted_elements(self) -> list[Element]:
        """Return the deleted resources that one command each creates.  A group is made by its first member."""
        wrappers = [known_former_element(self._data, each) for each in self._deleted.values() if each.name in _WRAPPERS]
        for wrapper in wrappers:
            inner = {each.attrib["id"] for each in wrapper.iter() if each.tag in ("primitive", "group")}
            if not inner <= self._deleted.keys():  # only the clone around them was removed
                raise NoInverse
            self._inside_wrappers |= inner
        primitives = (each for each in self._deleted.values() if each.name == "primitive")
        others = (change for change in primitives if change.subject not in self._inside_wrappers)
        return [*wrappers, *(known_former_element(self._data, change) for change in others)]

    def _needs_more_commands(self, element: Element) -> bool:
        """Say whether the deleted resource `element` must wait for its group or its constraints before it starts."""
        name = element.attrib["id"]
        is_enabled = pairs_in(element, "meta").get("target-role", "").lower() != "stopped"
        return is_enabled and any(change.subject != name and name in names_in(change) for change in self._changes)

    def _enabling(self, element: Element) -> Part:
        role = pairs_in(element, "meta").get("target-role")
        return Part("", commands_to_set(self._data, "meta", element.attrib["id"], "target-role", role))

    def _regrouping(self) -> Iterator[Part]:
        settled = self.new_resources | self._inside_wrappers
        changes = [each for each in self._changes if each.name in ("members", "group") and each.subject not in settled]
        former = {*members_around(change)[0] for change in changes}
        absent = {name for name in former if name not in self._deleted and self._is_gone(name)}
        yield from Regrouping(self._data, changes, absent).parts()
        for change in (change for change in changes if change.effect == DELETED):
            element = known_former_element(self._data, change)
            for section, kind in (("params", "instance"), ("meta", "meta")):
                for name, value in pairs_in(element, kind).items():
                    yield Part("", commands_to_set(self._data, section, change.subject, name, value))

    def _is_gone(self, name: str) -> bool:
        return resource_of(self._data, name) is None

    def _settings(self) -> Iterator[Part]:
        settings = [
            change
            for change in self._of(SETTING, ADDED, CHANGED, DELETED)
            if change.name != "members" and change.subject not in (*self._added, *self._deleted)
        ]
        yield from (setting_undone(self._data, each) for each in settings if not each.name_text.startswith("op "))
        yield from self._operations(each for each in settings if each.name_text.startswith("op "))

    def _operations(self, changes: Iterable[Change]) -> Iterator[Part]:
        for resource, own in grouped(changes, lambda change: change.subject).items():
            yield from operations_undone(self._data, resource, own)

"""Gives groups the members that they had before an edit, in their earlier order.  Later members stay where they are.

Sources: crm(8); pcs(8).  pcs moves a resource between groups in one command, and deletes a group that becomes empty.
"""

from collections.abc import Collection, Iterator, Sequence
from difflib import SequenceMatcher
from shlex import join

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import parents_of
from ha_report.cluster.model.changes import ADDED, Change
from ha_report.cluster.software_versions import accepts
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.shell_syntax import for_each_shell
from ha_report.diagnosis.advice.undo.part import Part
from ha_report.history.changes.edits import members_around, members_now
from ha_report.knowledge.actions import Action, Verb
from ha_report.knowledge.tool_versions import Form


class Regrouping:
    """Reverses `changes` of groups, and keeps track of the members while it does."""

    def __init__(self, data: ClusterData, changes: Sequence[Change], absent: Collection[str]) -> None:
        """Prepare the reversal.  The resources in `absent` no longer exist, so they rejoin no group."""
        self._data, self._changes, self._absent = data, changes, absent
        self._members = {change.subject: members_now(data, change.subject) for change in changes}

    def parts(self) -> Iterator[Part]:
        """Yield the commands.  Members return before others leave, so that no older group is ever empty."""
        for change in self._changes:
            yield from self._returns(change)
        for change in self._changes:
            yield from self._departures(change)

    def _returns(self, change: Change) -> Iterator[Part]:
        before, after = members_around(change)
        group, members = change.subject, self._members[change.subject]
        is_order_unrevised = [each for each in members if each in after] == [each for each in after if each in members]
        blocks = SequenceMatcher(None, before, after, autojunk=False).get_matching_blocks()
        in_place = {name for start, _, size in blocks for name in before[start : start + size]}
        predecessor = None
        for name in before:
            is_reordered = name in after and name in members and name not in in_place and is_order_unrevised
            is_taken_out = name not in after and name not in members and self._is_free(name)
            if is_reordered or is_taken_out:
                yield self._join(group, name, predecessor)
            if name in members:
                predecessor = name

    def _is_free(self, name: str) -> bool:
        """Say whether the resource `name` exists, and no later edit has put it in a group."""
        groups = {parent.id for parent in parents_of(self._data, name) if parent.kind == "group"}
        return name not in self._absent and groups <= self._members.keys()

    def _join(self, group: str, name: str, predecessor: str | None) -> Part:
        crm = [self._leave(other, name) for other, members in self._members.items() if name in members]
        members = self._members[group]
        if not members:
            place, clause = [], Phrase("put {resource} back in {group}", resource=name, group=group)
        elif predecessor:
            place = ["after", predecessor]
            clause = Phrase(
                "put {resource} back in {group} after {other}", resource=name, group=group, other=predecessor
            )
        else:
            place = ["before", members[0]]
            clause = Phrase("put {resource} back at the start of {group}", resource=name, group=group)
        crm.append(
            self._modgroup(group, "add", name, *place) if members else join(["crm", "configure", "group", group, name])
        )
        members.insert(members.index(predecessor) + 1 if predecessor else 0, name)
        pcs = ["pcs", "resource", "group", "add", group, name]
        if place:
            pcs += f"--{place[0]}", place[1]
        action = Action(Verb.JOIN_GROUP, name, name=group, value=predecessor)
        return Part(clause, for_each_shell(self._data, action, " && ".join(dict.fromkeys(crm)), join(pcs)))

    def _departures(self, change: Change) -> Iterator[Part]:
        before, after = members_around(change)
        group, members = change.subject, self._members[change.subject]
        leaving = [name for name in members if name in after and name not in before]
        if leaving and leaving == members and change.effect == ADDED:
            crm, pcs = join(["crm", "configure", "delete", group]), join(["pcs", "resource", "ungroup", group])
            commands = for_each_shell(self._data, Action(Verb.LEAVE_GROUP, name=group), crm, pcs)
            yield Part(Phrase("dissolve the group {group}", group=group), commands)
            return
        for name in leaving:
            # A typed change shows only its own member, so there are others.
            crm = self._leave(group, name) if change.before else self._modgroup(group, "remove", name)
            pcs = join(["pcs", "resource", "group", "remove", group, name])
            commands = for_each_shell(self._data, Action(Verb.LEAVE_GROUP, name, name=group), crm, pcs)
            yield Part(Phrase("take {resource} out of {group}", resource=name, group=group), commands)

    def _leave(self, group: str, name: str) -> str:
        """Note that `name` leaves `group`, and return crmsh's command for that."""
        self._members[group].remove(name)
        if self._members[group]:
            return self._modgroup(group, "remove", name)
        return join(["crm", "configure", "delete", group])

    def _modgroup(self, group: str, *words: str) -> str:
        if accepts(self._data, Form.CRM_MODGROUP):
            return join(["crm", "configure", "modgroup", group, *words])
        return join(["crm", "configure", "edit", group])

"""Extends a plan until each copy of replicated data follows its primary again.

A "copy" is the data of one resource on one node, and its "recipe" is the steps that make it rejoin.  A copy that needs
new data is held back before any step could start it.  The rest of its recipe follows in one piece, once the service is
back and the causes are repaired.

A `Rejoin` names a copy and the `Means` that it needs: for example, a plain start, a start only after the primary is
back, or new data from the primary. The "hold" is the first step of a recipe that has to keep the copy stopped, by a ban
or a standby.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import name_and_parent_names
from ha_report.cluster.config.lookups import clone_of
from ha_report.common.translation import Phrase
from ha_report.copies.directories import erasure_of
from ha_report.copies.lock_files import has_logged_results, is_locked, lock_file
from ha_report.copies.postgresql_layout import layout_of
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.sources import awaited_primary, has_server, source_for, successor
from ha_report.copies.states import copy_at, copy_history
from ha_report.diagnosis import advice
from ha_report.diagnosis.advice.fixed_commands import databases
from ha_report.diagnosis.advice.recipes import bundle_around, recipe_agent, steps_to_rejoin
from ha_report.diagnosis.advice.save_copies import lets_rejoin
from ha_report.incidents.failure_records import failure_records
from ha_report.incidents.node_records import node_record, node_records
from ha_report.knowledge.actions import Action, Means, Verb
from ha_report.knowledge.recipes import recipe_for
from ha_report.plan.before_starts import before_first_start, repairs_of_copy
from ha_report.plan.held_replicas import ban_removal, sparing_hold
from ha_report.results.finding import Finding
from ha_report.results.step import LOCK_NOTICE, Purpose, Rejoin, Step, StepKind, Steps, commands_in, without_void

_URGENT = (Purpose.PROTECT, Purpose.RESTORE, Purpose.REJOIN)


def with_redundancy(data: ClusterData, steps: Steps, findings: Sequence[Finding]) -> Steps:
    """Return `steps` with a recipe added for each copy that needs one, of the resources that the steps deal with."""
    for resource in replicated_resources(data) if steps else ():
        if agent := recipe_agent(data, resource):
            for node in sorted({*node_records(data), *copy_history(data, resource)}):
                if source_for(data, resource, node) or awaited_primary(data, resource, node):
                    steps = _Replica(data, resource, node, agent, findings).added_to(steps)
        elif bundle := bundle_around(data, resource):
            steps = _with_limit_stated(steps, resource, bundle, findings)
    return steps


def _with_limit_stated(steps: Steps, resource: str, bundle: str, findings: Sequence[Finding]) -> Steps:
    """Return `steps` with a caution that there is no recipe, if a copy of `resource` in `bundle` is broken."""
    lasting = (each for each in findings if each.resource == resource and each.is_current)
    broken = (each for each in lasting if each.claim.failures or each.claim.at_end.lacks_redundancy)
    told = {step.key for step in steps}
    nodes = [each.node for each in broken if each.node and any(step.key in told for step in each.steps)]
    if not nodes:
        return steps
    sentence = Phrase(
        "ha-report has no procedure to rebuild a copy of {resource}, as it runs in the containers of {bundle}. If a"
        " copy does not rejoin, save its data and follow your platform's procedure.",
        resource=resource,
        bundle=bundle,
    )
    end = sum(step.purpose is not Purpose.PREVENT for step in steps)
    limit = replace(Step.caution(sentence), purpose=Purpose.REJOIN, rejoin=Rejoin(resource, nodes[0], Means.COPY))
    return *steps[:end], limit, *steps[end:]


class _Replica:
    """Fits the recipe for one copy into a plan."""

    def __init__(self, data: ClusterData, resource: str, node: str, agent: str, findings: Sequence[Finding]) -> None:
        self._data, self._resource, self._node = data, resource, node
        self._names = set(name_and_parent_names(data, resource))
        self._end_of_standby = Action(Verb.SET_NODE_ATTRIBUTE, node=node, name="standby")
        self._lasting = [each for each in findings if each.is_current]
        # `_own` are the lasting findings on this copy, and `_damage` are those of them that new data would cure.
        self._own = [each for each in self._lasting if (each.resource, each.node) == (resource, node)]
        self._damage = [each for each in self._own if each.symptom in recipe_for(agent).cured_by_copy]

    def added_to(self, steps: Steps) -> Steps:
        """Return `steps` with this copy's recipe added, if the copy needs one.

        Nothing is added unless the plan touches the resource or brings the node back. A recipe that replaces the data
        or delays the start is fitted in by `_with_copy_held`. Any other follows the repairs, with a clean-up if it
        needs one.
        """
        is_concerned = any(self._is_about_resource(step) or self._brings_node_back(step) for step in steps)
        # If another node is about to become the primary, any step that may start this copy concerns it, even the end
        # of the whole cluster's maintenance.
        if successor(self._data, self._resource):
            is_concerned = is_concerned or any(map(self._may_start, steps))
        rejoin = self._need(steps) if is_concerned else None
        recipe = steps_to_rejoin(self._data, rejoin) if rejoin else ()
        if rejoin is None or not recipe:
            return steps
        if not has_server(self._data, self._resource, self._node):
            steps = self._with_causes_repaired(steps)
        if rejoin.means.replaces_data or rejoin.means is Means.LATE_START:
            return self._with_copy_held(steps, recipe)
        if any(step.key == recipe[-1].key for step in steps):
            return steps
        if rejoin.means is Means.START and self._has_failure() and not any(map(self._clears_failure, steps)):
            clean_up = advice.clean_up_step(advice.cleanup(self._data, self._resource, self._node))
            recipe = replace(clean_up, rejoin=rejoin), *recipe
        end = self._end_of_repairs(steps)
        added = (step.with_purpose(Purpose.REJOIN) for step in recipe)
        steps = *self._with_standby_adopted(steps[:end], rejoin), *added, *steps[end:]
        return before_first_start(self._data, steps, self._resource, self._node, self._look_for_lock())

    def _look_for_lock(self) -> Iterator[Step]:
        """Yield a check for the lock file, if the copy has failed and nothing shows whether it was the primary."""
        place = self._data, self._resource, self._node
        if self._has_failure() and is_locked(*place) is None and not has_logged_results(*place):
            sentence = Phrase(
                "Check whether {node} has the lock file of a former primary. If so, a clean-up only leads to a failed"
                " start: copy the primary's data with pg_basebackup first, and then remove that file:",
                node=self._node,
            )
            lock = lock_file(self._data, self._resource)
            yield Step.by_hand(sentence, databases.POSTGRESQL_LOCK.fill(lock=lock).on(self._node))

    def _need(self, steps: Steps) -> Rejoin | None:
        """Return how this copy must rejoin; None if the copy needs nothing.

        The plan's `steps`, the steps of the lasting findings and the copy's state may each call for a `Means`. The most
        drastic wins: if one asks for a start and another for new data, the copy gets new data.
        """
        advised = (*steps, *(step for finding in self._lasting for step in finding.steps))
        needs = [step.rejoin for step in advised if step.rejoin and self._is_of_recipe(step)]
        if means := self._means_by_state(steps):
            needs.append(Rejoin(self._resource, self._node, means))
        return max(needs, key=lambda need: [*Means].index(need.means), default=None)

    def _means_by_state(self, steps: Steps) -> Means | None:
        """Return what this copy needs, judging by the copy's state and the plan's `steps`; None if nothing.

        - FOLLOW: it runs, and the steps restart or repair it.
        - LATE_START: it is stopped, and must not start before the last primary does.
        - COPY: it is to run again, but its data is damaged, erased or locked.
        - START: it is to run again with the data that it has.
        """
        place = self._data, self._resource, self._node
        if has_server(*place):
            is_restarted = any(
                action.verb is Verb.RESTART and self._is_own(action) for step in steps for action in step.actions
            )
            is_repaired = copy_at(*place).counts_as_broken and any(map(self._may_repair, steps))
            return Means.FOLLOW if is_restarted or is_repaired else None
        if self._could_overtake_primary(steps):
            return Means.LATE_START
        if not self._is_to_return(steps):
            return None
        return Means.COPY if self._damage or self._is_erased() or is_locked(*place) else Means.START

    def _could_overtake_primary(self, steps: Steps) -> bool:
        """Say whether `steps` restore the last primary, and let this stale copy compete for promotion."""
        primary = awaited_primary(self._data, self._resource, self._node)
        if primary is None or not self._is_to_return(steps):
            return False
        restoring = [step for step in steps if step.purpose is Purpose.RESTORE]
        starts_primary = any(lets_rejoin(self._data, each, self._resource, primary) for each in commands_in(restoring))
        return starts_primary and any(map(self._may_start, steps))

    def _may_repair(self, step: Step) -> bool:
        """Say whether `step` is work on this resource that may make a running but broken copy follow again.

        The recipe for such a copy only waits until it follows. If no step repairs it, that wait would never end.
        """
        is_work = step.kind is StepKind.TASK and bool(step.actions or not step.commands)
        is_related = self._is_about_resource(step) or not self._names.isdisjoint(step.restores)
        return is_work and is_related and step.purpose is not Purpose.PROTECT

    def _is_to_return(self, steps: Steps) -> bool:
        """Say whether this stopped copy is meant to run once `steps` are done.

        The first case that applies decides:
        1. The node has neither a failure of the resource nor a known copy: no.
        2. The node is in standby: only if a step ends the standby. Otherwise somebody wants the node idle.
        3. The node is down: only if a step brings it back.
        4. Otherwise: if the copy has a failure on record, if a step lifts its ban, or if a step may start it while
           another node is about to become the primary.
        """
        data, node = self._data, self._node
        if not (self._has_failure() or node in copy_history(data, self._resource)):
            return False
        if node_record(data, node).is_in_standby:
            return any(self._end_of_standby in step.actions for step in steps)
        if node_record(data, node).is_up is False:
            return any(map(self._brings_node_back, steps))
        lifts_ban = any(self._lifts_ban(action) for step in steps for action in step.actions)
        is_replaced = successor(data, self._resource) is not None and any(map(self._may_start, steps))
        return self._has_failure() or lifts_ban or is_replaced

    def _with_causes_repaired(self, steps: Steps) -> Steps:
        """Add the repair of the copy's last failure, which may belong to an earlier incident."""
        told, end = {step.key for step in steps}, self._end_of_repairs(steps)
        repairs = repairs_of_copy(self._data, self._resource, self._node, self._own)
        missing = (step.with_purpose(Purpose.REPAIR) for step in repairs if step.key not in told)
        return *steps[:end], *missing, *steps[end:]

    def _with_copy_held(self, steps: Steps, recipe: Steps) -> Steps:
        """Return `steps` merged with a `recipe` that begins by holding the copy back.

        The hold goes before the first step that could start the copy, and the rest of the recipe after the repairs.
        Steps that the recipe replaces or that would lift the hold are dropped. So are the recipe's commands that
        earlier steps have already run.
        """
        taken_over = {action for step in recipe for action in step.actions if action.resumes}
        taken_over.discard(Action(Verb.START_NODE, node=self._node))
        if any(action.verb is Verb.BAN for action in recipe[0].actions):  # other services need not wait for the node
            taken_over.discard(self._end_of_standby)
        others = [step for step in steps if not self._is_replaced(step, taken_over)]
        hold, *rest = (step.with_purpose(Purpose.REJOIN) for step in recipe)
        for action in hold.actions:
            others = [*sparing_hold(self._data, others, action)]
        end = self._end_of_repairs(others)
        before = self._with_standby_adopted(others[:end], hold.rejoin)
        done = {*step.actions for step in before if self._brings_node_back(step)}
        if any(map(self._clears_failure, before)):
            done.add(Action(Verb.CLEAR_FAILURES, self._resource, self._node))
        remaining = without_void(
            step.with_commands(lambda command: None if done.issuperset(command.actions) else command) for step in rest
        )
        return *self._with_hold(before, hold), *remaining, *others[end:]

    def _with_standby_adopted(self, steps: Sequence[Step], rejoin: Rejoin | None) -> Steps:
        """Return `steps` with the last one made part of `rejoin`, if that step only ends the standby of this node.

        This applies only to a step with the purpose REPAIR. One that restores a service keeps its purpose.
        """
        for last in steps[-1:]:
            if last.purpose is Purpose.REPAIR and last.actions == (self._end_of_standby,):
                return *steps[:-1], replace(last, purpose=Purpose.REJOIN, rejoin=rejoin)
        return tuple(steps)

    def _with_hold(self, steps: Sequence[Step], hold: Step) -> Steps:
        """Put the hold before the first step that could start the copy."""
        for index, step in enumerate(steps):
            if self._may_start(step):
                return *steps[:index], replace(hold.in_place_of(step), rejoin=step.rejoin), *steps[index:]
        return *steps, hold

    def _is_replaced(self, step: Step, taken_over: set[Action]) -> bool:
        """Say whether `step` must leave the plan because the recipe replaces that step.

        `taken_over` are the recipe's actions that let the cluster carry on, such as a clean-up. The first case that
        applies decides:
        1. An earlier step of this copy's recipe, or the notice of its lock file, is replaced.
        2. A step that protects data or prevents a recurrence stays.
        3. A step that has only such actions is replaced if all are in `taken_over`.
        4. Any other step is replaced if it repairs damage that new data cures anyway.
        """
        if self._is_of_recipe(step) or step.key == (LOCK_NOTICE, self._resource, self._node):
            return True
        if step.purpose in (Purpose.PROTECT, Purpose.PREVENT):
            return False
        if step.actions and all(action.resumes for action in step.actions):
            return taken_over.issuperset(step.actions)
        return any(step.key == other.key for finding in self._damage for other in finding.steps)

    def _end_of_repairs(self, steps: Sequence[Step]) -> int:
        """Return the index in `steps` at which the recipe belongs.

        That is after the last step that protects data, brings back a service or node, repairs this resource, or is a
        repair that may start this copy.
        """

        def precedes(step: Step) -> bool:
            is_task = step.purpose is Purpose.REPAIR and step.kind is not StepKind.SEARCH
            return step.purpose in _URGENT or (is_task and (self._is_about_resource(step) or self._may_start(step)))

        return max((number for number, step in enumerate(steps, 1) if precedes(step)), default=0)

    def _is_erased(self) -> bool:
        """Say whether this copy's data is gone, and the server will not fetch the data automatically."""
        if (layout := layout_of(self._data, self._resource, self._node)) and layout.is_unfinished:
            return True
        erasure = erasure_of(self._data, self._resource, self._node)
        needs_files = bool(replicated_resources(self._data)[self._resource].essential_file)
        return needs_files and bool(erasure and erasure.is_missing)

    def _has_failure(self) -> bool:
        return any(each.is_on_record for each in failure_records(self._data, self._resource, self._node))

    def _is_of_recipe(self, step: Step) -> bool:
        """Say whether `step` is part of a recipe for this copy."""
        return step.rejoin is not None and (step.rejoin.resource, step.rejoin.node) == (self._resource, self._node)

    def _is_about_resource(self, step: Step) -> bool:
        """Say whether `step`, unless a prevention, names the resource or a parent, or lifts this copy's ban."""
        names = {step.subject, *(action.resource for action in step.actions)}
        is_named = not self._names.isdisjoint(names) or any(map(self._lifts_ban, step.actions))
        return is_named and step.purpose is not Purpose.PREVENT

    def _brings_node_back(self, step: Step) -> bool:
        """Say whether `step` reopens this copy's node as a whole, as by starting the node or ending a standby."""
        return any(action.resumes and (action.resource, action.node) == (None, self._node) for action in step.actions)

    def _may_start(self, step: Step) -> bool:
        return any(lets_rejoin(self._data, command, self._resource, self._node) for command in step.commands)

    def _clears_failure(self, step: Step) -> bool:
        return any(action.verb is Verb.CLEAR_FAILURES and self._covers(action) for action in step.actions)

    def _lifts_ban(self, action: Action) -> bool:
        if action.verb is Verb.CLEAR_BANS:
            return self._covers(action)
        return action == ban_removal(clone_of(self._data, self._resource), self._node)

    def _is_own(self, action: Action) -> bool:
        """Say whether `action` names both this copy's resource (or a parent) and this copy's node."""
        return action.resource in self._names and action.node == self._node

    def _covers(self, action: Action) -> bool:
        """Say whether `action` applies to this copy, by name or by applying to all resources or all nodes."""
        return action.resource in (None, *self._names) and action.node in (None, self._node)

"""What a recording says in the terms of the facts: when a service ran, a node was a member, a ban held."""

import math
from collections.abc import Callable
from itertools import groupby

from ha_report.cluster.config.durations import parse_duration_ms
from tests.lab.truth import tolerances
from tests.lab.truth.plan import MEMBERS, SERVICES
from tests.lab.truth.recording import Action, Recording, View
from tests.lab.truth.spans import Moment, spans_of
from tests.lab.truth.timeline import UNKNOWN, Timeline, all_of, any_of
from tests.lab.truth.views import CIB_PERIOD_S, INFINITY


class World:
    def __init__(self, recording: Recording) -> None:
        self.recording = recording
        token_s = recording.chosen.get("token_ms", 1000 * tolerances.UNNOTED_TOKEN_S) / 1000
        self.loss_s, self.join_s = tolerances.loss_s(token_s), tolerances.join_s(token_s)
        self.end = recording.collected.earliest  # all files reach at least this far
        self.known: dict[tuple[str, str | None], Timeline] = {}

    def up(self, thing: str, node: str | None = None) -> Timeline:
        if (thing, node) not in self.known:
            self.known[thing, node] = Timeline.of(self.recording.up(thing, node))
        return self.known[thing, node]

    def done(self, *words: str) -> list[Action]:
        return [action for action in self.recording.did(*words) if action.status == 0]

    def switched(self, on: tuple[str, ...], off: tuple[str, ...]) -> Timeline:
        """Return the time from one kind of action to another."""
        states = [(a.moment, True) for a in self.done(*on)] + [(a.moment, False) for a in self.done(*off)]
        return Timeline.of(spans_of(sorted(states)))

    def since(self, actions: list[Action]) -> Timeline:
        return Timeline.perhaps(Moment(action.moment.earliest, math.inf) for action in actions)

    # Resources

    def runs(self, resource: str, node: str | None = None, role: str = "") -> Timeline:
        """Return when a resource ran.  While its health check fails, it may be taken for running or not."""
        if node is None:
            return any_of(self.runs(resource, machine, role) for machine in self.recording.machines)
        return all_of(
            self.up(service + role, node)
            & ~self.switched(("break", service, node, "monitor"), ("repair", service, node, "monitor")).doubted()
            for service in MEMBERS.get(resource, [resource])
        )

    def down(self, resource: str, role: str = "") -> Timeline:
        """Return when a resource ran nowhere.  Before its first start, that may be called an outage or not."""
        runs = self.runs(resource, role=role)
        first = runs.possibly[0].earliest if runs.possibly else math.inf
        return ~(runs | Timeline.perhaps([Moment(-math.inf, first)]))

    def harmed(self, service: str, node: str) -> Timeline:
        return self.since(self.recording.did("kill", service, node) + self.done("break", service, node))

    def disabled(self, resource: str) -> Timeline:
        """Return when target-role stopped it.  Setting that of a group may or may not override that of a member."""
        family = next(({parent, *own} for parent, own in MEMBERS.items() if resource in (parent, *own)), {resource})
        named = [owner for owner in sorted(family) if self.done("target-role", owner)]
        stopped = any_of(self.switched(("target-role", o, "Stopped"), ("target-role", o, "Started")) for o in named)
        return (
            stopped.doubted() if len(named) > 1 else Timeline() if (named, resource) == (["shop"], "vip") else stopped
        )

    def failed_with(self, on_fail: str, node: str | None = None) -> Timeline:
        """Return from when an operation with this on-fail may have failed."""
        chosen, nodes = self.recording.chosen, [node] if node else self.recording.machines
        services = [s for s in SERVICES if on_fail in (chosen[s]["monitor on-fail"], chosen[s]["stop on-fail"])]
        harmed = any_of(self.harmed(service, each) for service in services for each in nodes)
        lost = any_of(~self.member(remote) for remote in self.recording.remotes if services)  # its operations fail, too
        return harmed | lost.doubted(after_s=math.inf) if lost.possibly else harmed

    def maintenance(self) -> Timeline:
        return self.switched(("maintenance", "true"), ("maintenance", "false"))

    # Nodes

    def cut(self, node: str) -> Timeline:
        """Return when a node had none of its links, which is also the case while it is off."""
        links = self.recording.links if node in self.recording.nodes else ["link"]
        return ~any_of(self.up(link, node) for link in links)

    def apart(self, node: str, other: str) -> Timeline:
        """Return when two nodes had no link in common, or may not have met again."""
        common = any_of(self.up(link, node) & self.up(link, other) for link in self.recording.links)
        starting = (~self.up("corosync", node) | ~self.up("corosync", other)).doubted(after_s=self.join_s)
        return ~common | (~common).doubted(after_s=self.join_s) | starting

    def member(self, node: str) -> Timeline:
        """Return when a node was a member.  While it starts, stops or is one of two equal sides, it may be called so."""
        if node in self.recording.remotes:
            in_use = any_of(self.up(service, node) for service in SERVICES) & ~self.cut(node)
            return self.up("remoted", node) & (in_use & all_of(map(self.member, self.recording.nodes)) | UNKNOWN)
        stopped, cut = ~self.up("pacemaker", node), self.cut(node)
        doubts = stopped.doubted(tolerances.EXIT_S) | cut.doubted() | self.joining(node)
        if len(self.recording.nodes) == 2:
            other = next(each for each in self.recording.nodes if each != node)
            doubts |= (self.cut(other) & self.up("corosync", other)).doubted(after_s=self.join_s)
        else:
            majority = all_of(self.up("corosync", other) for other in self.recording.nodes if other != node)
            long = (each for each in cut.surely if each.latest - each.earliest > self.loss_s)
            noticed = tuple(filter(majority.may_hold, long))  # without the third node, the sides are equal
            doubts |= Timeline(noticed, noticed)
        return self.up("corosync", node) & ~doubts

    def lacks_a_node(self) -> Timeline:
        return any_of(~self.member(node) for node in self.recording.nodes)

    def joining(self, node: str) -> Timeline:
        after_a_cut = (self.cut(node) & self.up("corosync", node)).doubted(after_s=self.join_s)
        if not self.recording.views:
            return after_a_cut | (~self.up("pacemaker", node)).doubted(after_s=self.join_s)
        starting = (~self.up("pacemaker", node)).doubted(after_s=self.join_s)
        has_dc = self.seen(node, "cib", lambda view: view["dc"])
        quorate = self.seen(node, "corosync", lambda view: view["quorate"])
        return after_a_cut | (starting & ~has_dc).doubted(after_s=tolerances.RESULT_S) | (~quorate).doubted()

    def notice_s(self, node: str) -> float:
        """Return how long it can take the cluster to notice that a node is gone."""
        return tolerances.REMOTE_LOSS_S if node in self.recording.remotes else self.loss_s

    # What only the cluster knows

    def seen(self, node: str, source: str, holds: Callable[[View], object]) -> Timeline:
        return Timeline.of(self.recording.seen(node, source, holds))

    def agreed(self, holds: Callable[[View], object]) -> Timeline:
        """Return when something held in the CIB.  That is in doubt while the nodes disagree, or none answers."""
        yes = any_of(self.seen(node, "cib", holds) for node in self.recording.nodes)
        no = any_of(self.seen(node, "cib", lambda view: not holds(view)) for node in self.recording.nodes)
        return Timeline((yes & ~no).surely, (yes | ~no).possibly)

    def dc(self, node: str) -> Timeline:
        itself = self.seen(node, "cib", lambda view: view["dc"] == node)
        another = self.seen(node, "cib", lambda view: view["dc"] not in (node, None))
        either = Timeline(itself.surely, (~another).possibly)
        changing = either.doubted(tolerances.ELECTION_S) & (~either).doubted(*[tolerances.ELECTION_S] * 2)
        for each in self.recording.nodes:  # sides that meet again elect anew, and exchange their stale CIBs
            changing |= (self.cut(each) & self.up("corosync", each)).doubted(after_s=self.join_s) & ~self.cut(each)
        steady = Timeline((either & ~changing).surely, (either | changing).possibly)
        return steady & self.up("pacemaker", node)

    def without_quorum(self, node: str) -> Timeline:
        if not self.recording.views or node in self.recording.remotes:
            return self.up("corosync" if node in self.recording.nodes else "remoted", node).doubted()
        lacks = self.seen(node, "corosync", lambda view: not view["quorate"])
        unwatched = (~self.seen(node, "corosync", lambda _view: True)).doubted()
        restarting = (~self.up("pacemaker", node)).doubted(tolerances.EXIT_S, tolerances.OPERATION_S)
        return (lacks & ~restarting | lacks.doubted() | unwatched) & self.up("corosync", node)

    def banned_by_failures(self, service: str, node: str) -> Timeline:
        limit = self.recording.chosen[service]["migration-threshold"] or INFINITY
        if not self.recording.views:
            at_the_end = (Moment(self.recording.collected.latest, math.inf),)
            is_banned = self.recording.last_fail_count(service, node) >= limit
            return self.harmed(service, node) | (Timeline(at_the_end, at_the_end) if is_banned else Timeline())
        counted = self.agreed(lambda view: view["fail_counts"].get(service, {}).get(node, 0) >= limit)
        counted &= self.unexpired(service, node)
        # The count is written a moment after the failure, and may be erased before the next look.
        calls = (c for c in self.recording.agent_calls if (c.subject, c.node) == (service, node) and c.status)
        fresh = Timeline.perhaps(Moment(call.begin, (call.end or call.begin) + tolerances.RESULT_S) for call in calls)
        if service == "shop":  # a unit notes no calls, so a count that is cleaned up between two looks leaves no trace
            broken = self.switched(("break", service, node, "start"), ("repair", service, node, "start"))
            unseen = Timeline.perhaps(action.moment.widened(CIB_PERIOD_S) for action in self.done("cleanup", service))
            fresh |= unseen & broken.doubted(after_s=tolerances.OPERATION_S)
        gone = (~self.member(node)).doubted(after_s=tolerances.RESULT_S)  # its counts go when the cluster notices
        return (counted & ~gone | counted.doubted(tolerances.RESULT_S) | fresh) & (
            self.harmed(service, node) | counted | gone
        )

    def unexpired(self, service: str, node: str) -> Timeline:
        """After the failure-timeout, the scheduler ignores a fail count, although that stays until it next runs."""
        timeout = self.recording.chosen[service]["failure-timeout"]
        own = (call for call in self.recording.agent_calls if (call.subject, call.node) == (service, node))
        changes = (next(run) for _, run in groupby(own, key=lambda call: (call.action, call.status)))
        calls = [call for call in changes if call.status]  # a monitor's unchanged result is not counted again
        if not (timeout and calls):
            return ~Timeline()
        recent = (Moment(call.begin, call.begin + parse_duration_ms(timeout) / 1000) for call in calls)
        return any_of(Timeline((each,), (each,)) for each in recent) | UNKNOWN

    def constrained(self, constraint: str) -> Timeline:
        if self.recording.views:
            return self.agreed(lambda view: constraint in view["constraints"])
        resource, _, node = constraint.removeprefix("cli-ban-").rpartition("-on-")
        banned = self.switched(("ban", resource, node), ("clear", resource))
        return banned & ~self.since(self.done("move", resource, node))

"""Judges the verdict that `status` gave in the middle of a history: its incident, what it calls down, and since when.

occasion           `status` is asked                                  its cause must be
hanging            while a crashed service's stop or start hangs      about that service
restarted          right after a crashed service runs again           about it, while the failure is on record
fencing, booting   while the fence agent runs; when Pacemaker has     about that node, while it is away
                   started on the fenced node
maintenance        in maintenance mode, after the collection          no error, and no earlier incident
rebooting, alone   on another node and on the node itself, after a    about no service, and no earlier incident
                   clean reboot that leaves it unable to join

Each service and node that it calls down must be so, and since the time that it gives, within the time that the cluster
needs to notice a loss.  One that was down throughout must be named.
"""

import math
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from itertools import combinations
from typing import Any

from tests.lab.truth import tolerances
from tests.lab.truth.judge import Grade, Verdict
from tests.lab.truth.of_incidents import bystander_down
from tests.lab.truth.of_resources import PROMOTED
from tests.lab.truth.plan import MEMBERS, SERVICES
from tests.lab.truth.questions import Occasion
from tests.lab.truth.recording import Action
from tests.lab.truth.spans import Moment, clock
from tests.lab.truth.timeline import Timeline, any_of
from tests.lab.truth.world import World

Entry = dict[str, Any]
RULES_ON_SERVICES = ("start-refused", "service-down")

# What was done to begin planned work; any other occasion belongs to an incident.
PLANNED = {
    Occasion.MAINTENANCE: ("maintenance", "true"),
    Occasion.REBOOTING: ("reboot",),
    Occasion.ALONE: ("reboot",),
}


def seconds_of(time: str) -> float:
    return datetime.fromisoformat(time).timestamp()


def holds_throughout(timeline: Timeline, moment: Moment) -> bool:
    return any(each.earliest <= moment.earliest and moment.latest <= each.latest for each in timeline.surely)


def is_same_service(name: str, other: str) -> bool:
    return not {name, *MEMBERS.get(name, ())}.isdisjoint({other, *MEMBERS.get(other, ())})


@dataclass(frozen=True)
class StatusJudge:
    world: World
    occasion: Occasion
    asked: Moment  # the state may be of any time in it

    @property
    def lagging(self) -> Moment:
        """The times of which the status may tell: the cluster learns of a start or a join a little later."""
        return self.asked.widened(tolerances.STATUS_LAG_S, tolerances.ROUNDING_S)

    @property
    def noticed(self) -> Moment:
        """What held throughout this time must be in the status."""
        return self.asked.widened(max(self.world.loss_s, tolerances.MONITOR_S) + tolerances.RESULT_S)

    @property
    def outset(self) -> Action:
        """The beginning of the incident, or of the planned work."""
        actions = self.world.recording.did(*PLANNED.get(self.occasion, ("incident",)))
        return [action for action in actions if action.moment.earliest < self.asked.earliest][-1]

    def down(self, resource: str) -> Timeline:
        is_promotable = is_same_service(resource, "db") and self.world.recording.chosen["promotable"]
        return self.world.down(resource, PROMOTED if is_promotable else "")

    def absent(self, node: str) -> Timeline:
        return ~self.world.member(node)

    def outages(self, reported: list[Entry]) -> Iterator[Verdict]:
        for outage in reported:
            name, trouble = outage["resource"], outage["trouble"]
            if name in self.world.recording.bystanders and trouble != "not monitored":
                period = Moment(self.outset.moment.earliest, self.asked.latest)
                yield bystander_down(f"{name} is {trouble}", period, self.world)
                continue
            truth = self.world.maintenance() if trouble == "not monitored" else self.down(name)
            if trouble == "down":
                truth = self.world.down(name)
            elif trouble == "unsure":  # it may have run on a node that the cluster has lost, or be about to stop
                truth |= any_of(self.absent(node) & self.world.runs(name, node) for node in self.world.recording.nodes)
                truth = truth.doubted(before_s=tolerances.OPERATION_S)
            yield from self.period(f"{name} is {trouble}", outage["since"], truth)
        for service in SERVICES:
            is_reported = any(is_same_service(service, outage["resource"]) for outage in reported)
            if holds_throughout(self.down(service), self.noticed) and not is_reported:
                yield Verdict(Grade.MISSING, f"{service} is down", self.down(service).near(self.asked))

    def nodes(self, state: Entry) -> Iterator[Verdict]:
        for node in state["nodes_down"]:
            name = node["node"]
            # Only the node that was taken away; in a pair, the recording has doubts about the other one, too.
            truth = self.absent(name) | self.awaits_fencing(name) if name in self.outset.words else Timeline()
            yield from self.period(f"{name} is away", node["since"], truth)
        reported = {node["node"] for node in state["nodes_down"]} | {
            node for side in state["partitions"] for node in side
        }
        for name in self.world.recording.nodes:
            if holds_throughout(self.absent(name), self.noticed) and name not in reported:
                yield Verdict(Grade.MISSING, f"{name} is away", self.absent(name).near(self.asked))

    def partitions(self, sides: list[list[str]]) -> Iterator[Verdict]:
        """Only a cut separates nodes: one that is booting or joining is no second cluster."""
        for side, other in combinations(sides, 2):
            truth = any_of(self.world.cut(node) for node in (*side, *other))
            yield from self.period(
                f"{side} and {other} cannot see each other", None, truth.doubted(after_s=self.world.loss_s)
            )

    def awaits_fencing(self, node: str) -> Timeline:
        """Return when the cluster waited for the answer of the fence agent: a node may have booted by then."""
        calls = self.world.recording.switchings(node)
        return Timeline.perhaps(Moment(call.begin, call.end or math.inf) for call in calls)

    def period(self, said: str, since: str | None, truth: Timeline) -> Iterator[Verdict]:
        """Judge something that is said to hold now, and its beginning: that is known as exactly as a loss is noticed."""
        periods = [each for each in truth.possibly if each.meets(self.lagging)]
        if not periods:
            yield Verdict(Grade.FALSE, said, truth.near(self.asked))
            return
        yield Verdict(Grade.TRUE, said)
        if since is None:
            return
        slack_s = self.world.loss_s + tolerances.RESULT_S
        sure = [each.earliest for each in truth.surely if each.meets(self.lagging)]
        begin = Moment(max(periods[0].earliest, self.outset.moment.earliest), max(sure, default=self.asked.latest))
        reported = seconds_of(since)
        grade = Grade.TRUE if begin.meets(Moment(reported, reported), slack_s) else Grade.FALSE
        yield Verdict(grade, f"{said} since {clock(reported)}", f"since {begin}")

    def must_be_reported(self) -> bool:
        """Say whether the incident lasted, or its failure was on record, all the while."""
        _, _, node, *service = self.outset.words
        if not service:
            return holds_throughout(self.absent(node), self.noticed)
        on_record = self.world.agreed(lambda view: view["fail_counts"].get(service[0], {}).get(node, 0))
        return holds_throughout(on_record | self.down(service[0]), self.asked)

    def incident(self, cause: Entry | None) -> Verdict:
        outset = self.outset
        recorded = f"it was asked at {self.asked}, after '{' '.join(outset.words)}' at {outset.moment}"
        if cause is None:
            is_missing = self.occasion not in PLANNED and self.must_be_reported()
            return Verdict(Grade.MISSING if is_missing else Grade.TRUE, "no incident", recorded)
        subject = [cause[field] for field in ("rule", "resource", "node") if cause[field]]
        said = " ".join([*subject, *([f"at {clock(seconds_of(cause['time']))}"] if cause["time"] else [])])
        is_earlier = cause["time"] and seconds_of(cause["time"]) < outset.moment.earliest - self.world.loss_s
        return Verdict(Grade.FALSE if is_earlier or not self.is_about(cause) else Grade.TRUE, said, recorded)

    def is_about(self, cause: Entry) -> bool:
        """Say whether a finding concerns what was done."""
        words = self.outset.words
        if self.occasion is Occasion.MAINTENANCE:
            return cause["severity"] != "error"
        if self.occasion in PLANNED:  # the node cannot join, but no service lacks a place to run
            return cause["resource"] is None and cause["rule"] not in RULES_ON_SERVICES
        _, _, node, *service = words
        if service:
            return is_same_service(service[0], cause["resource"] or "")
        return cause["node"] == node


def judge_status(verdict: Entry, notes: Entry, world: World) -> Iterator[Verdict]:
    """Judge the output of `status --format json`; `notes` are those of its question."""
    judge = StatusJudge(world, Occasion(notes["occasion"]), Moment(notes["begin"], notes["end"]))
    yield judge.incident(verdict["cause"])
    yield from judge.outages(verdict["state"]["outages"])
    yield from judge.nodes(verdict["state"])
    yield from judge.partitions(verdict["state"]["partitions"])

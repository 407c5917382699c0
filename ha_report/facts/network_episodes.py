"""Finds the facts that belong to a split or a network failure, and lost links or tokens with no logged outcome."""

from collections.abc import Iterator
from itertools import pairwise
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.configured_tolerances import attribute_reaction_us, longest_detection_us
from ha_report.cluster.event_lookups import START_OF_TIME, between, distinct_events, events_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.nodes.membership_changes import name_if_known, node_names
from ha_report.cluster.time_order import follows_within, is_after
from ha_report.cluster.time_tolerances import CAUSE_TO_SPLIT, CLOCK_SKEW, LONGEST_BOOT, ONE_MOMENT, ROUNDING
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.facts.all_facts import facts_during
from ha_report.facts.episodes import episodes, episodes_during
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_cluster import split_facts
from ha_report.facts.specifics import BrokenLink
from ha_report.history.nodes.absences import absence_at
from ha_report.history.nodes.partitions import Partition
from ha_report.logs.lines.timestamps import stamp_of
from ha_report.logs.reader.pasted_text import pasted_text

_BOOT_MARK = lazy_compile(r"\s*-- (?:Boot [0-9a-f]{32}|Reboot) --\s*")
_CONNECTIVITY_KINDS = ("link-lost", "token-lost", "membership", "link-state", "stack-started")


class Silence(NamedTuple):
    """A node's report of a lost link or token, after which its log shows no new membership."""

    report: Event
    fenced: list[Fact]  # the fencings that followed


def fact_of_partition(data: ClusterData, partition: Partition) -> Fact:
    """Return the split; if the files name only one side, the loss of the other."""
    loss = episodes(data)[partition.departures[0]].fact
    return split_facts(data).get(partition) or loss.with_onset(Onset.LOST)


def links_of_split(data: ClusterData, partition: Partition) -> list[Fact]:
    """Return one fact for each link that was down when the cluster split."""
    down = facts_during(data, (partition.begin_us, partition.begin_us), FactKind.LINK_DOWN)
    return [link_facts[0] for link_facts in grouped(down, lambda fact: fact.specifics_as(BrokenLink).number).values()]


def is_part_of_departure(data: ClusterData, link: Fact) -> bool:
    """Say whether a link went down as a node left or the cluster split, and had not come back when the others reported that."""
    failure_span = link.span[0], link.time_us or START_OF_TIME
    splits = facts_during(data, (failure_span[0], failure_span[1] + CLOCK_SKEW), FactKind.SPLIT)
    if any(not is_after(split, link.span[1]) for split in splits):
        return True
    endpoints = {link.node, *link.others}
    has_unknown_end = not link.others or name_if_known(link.others[0]) is None
    return any(
        (has_unknown_end or episode.node in endpoints) and link.span[1] >= episode.departure.time_us - CLOCK_SKEW
        for episode in episodes_during(data, failure_span)
    )


def last_silences(data: ClusterData) -> Iterator[Silence]:
    """Yield the reports of lost links or tokens that belong to no departure."""
    if not events_of(data, "link-lost", "token-lost"):
        return
    reports = distinct_events(events_of(data, *_CONNECTIVITY_KINDS, "setup-limit"))
    reports = [event for event in reports if event.kind != "setup-limit" or _is_start_up(event)]
    at_boot = set(_reports_at_boot(data))
    reports = [event for event in reports if event not in at_boot]
    for node_reports in grouped(reports, lambda event: event.writer).values():
        for report in _unresolved_loss_reports(node_reports):
            time_us = report.time_us
            if time_us is not None and not _belongs_to_departure(data, report, time_us):
                yield Silence(
                    report, facts_during(data, (time_us, time_us + longest_detection_us(data)), FactKind.FENCED)
                )


def _reports_at_boot(data: ClusterData) -> Iterator[Event]:
    """Yield the first "has no active links" below each of journalctl's marks of a boot: corosync logs them as it starts."""
    for file, reports in grouped(events_of(data, "link-lost"), lambda event: event.file).items():
        by_line, lines = {report.line: report for report in reports}, pasted_text(data).get(file, [])
        booted = first = None
        for above, line in pairwise(lines):
            if _BOOT_MARK.fullmatch(above.text):
                booted, first = stamp_of(line.text), None
            if booted and (report := by_line.get(line.line)) and (stamp := stamp_of(line.text)):
                first = first or report
                if booted.is_near(stamp, LONGEST_BOOT // SECOND, 0) and follows_within(first, report, ONE_MOMENT):
                    yield report


def _belongs_to_departure(data: ClusterData, report: Event, time_us: int) -> bool:
    """Say whether a loss was reported in time, or the files show how the silent node had left."""
    absence = absence_at(data, node_names(data).get(report.value_text), time_us)
    has_left = absence is not None and absence.onset is not Onset.UNKNOWN
    return has_left or bool(episodes_during(data, (time_us, time_us + longest_detection_us(data))))


def _unresolved_loss_reports(events: list[Event]) -> list[Event]:
    """Return a node's reports since its last line about members or links.  A corosync that starts has no links at first."""
    reports: list[Event] = []
    is_starting = False
    for event in events:
        if event.kind not in ("link-lost", "token-lost"):
            reports = []
            is_starting = _is_start_up(event) or (is_starting and event.kind == "membership")
        elif "processor failed" in event.text or (event.kind == "link-lost" and event.value and not is_starting):
            reports.append(event)
    return reports


def _is_start_up(event: Event) -> bool:
    """Say whether a line is one of a start.  A log of warnings has only those of `wd_exec_init_fn()` in exec/wd.c."""
    return event.kind == "stack-started" or (event.kind == "setup-limit" and "[WD " in event.text)


def links_of_node(data: ClusterData, node: str | None, time_us: int) -> list[Fact]:
    """Return the links of a node that were down when it reported a lost network."""
    return [
        fact for fact in facts_during(data, (time_us, time_us), FactKind.LINK_DOWN) if node in (fact.node, *fact.others)
    ]


def outages_after_network_loss(data: ClusterData, node: str | None, time_us: int) -> list[Fact]:
    """Return the outages that the scheduler began on a node that had reported a lost network."""
    first_us, last_us = time_us - ROUNDING, time_us + attribute_reaction_us(data)
    outages = facts_during(data, (first_us, last_us), FactKind.DOWN, FactKind.UNSEEN, FactKind.NOT_PROMOTED)
    return [fact for fact in outages if fact.node == node and fact.follows is None and first_us <= order_of(fact)]


def planned_moves_off(data: ClusterData, node: str | None, time_us: int) -> list[Event]:
    """Return the planned moves off a node around its report of a lost network; they can precede the report."""
    plans = between(events_of(data, "action-planned"), time_us - CAUSE_TO_SPLIT, time_us + attribute_reaction_us(data))
    return [plan for plan in distinct_events(plans) if plan.operation == "Move" and f"{node} ->" in plan.value_text]

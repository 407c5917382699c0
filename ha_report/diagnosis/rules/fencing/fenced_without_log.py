"""A fencing that only the history of a status shows.

Source: crm_mon(8), --fence-history.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import boot_history
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.rule import Rule
from ha_report.incident.event_lookups import quotes
from ha_report.incident.finding import Aspect, Finding, Part
from ha_report.incident.history.last_state import is_node_up
from ha_report.incident.nodes.fencing import Fencing, fencings
from ha_report.incident.phrases import clock
from ha_report.times import utc
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident


def fenced_without_log(incident: Incident) -> Iterator[Finding]:
    """Say that a node that is back up was fenced in the period that the files cover, and no log shows why.

    The history keeps a fencing until the whole cluster is stopped, so earlier ones are left out.
    """
    begin_us, end_us = incident.window_us
    for fencing in fencings(incident):
        is_recent = begin_us is not None and end_us is not None and begin_us <= fencing.end_us <= end_us
        is_unlogged = fencing.only_listed and not any(file.logs(fencing.end_us) for file in incident.inputs)
        if fencing.done and is_recent and is_unlogged and is_node_up(incident, fencing.node):
            yield _finding(incident, fencing)


def _finding(incident: Incident, fencing: Fencing) -> Finding:
    return Finding(
        rule="fenced-without-log",
        severity="notice" if fencing.client else "warning",
        confidence=OPEN_CAUSE,
        title=Phrase("{node} was fenced at {time}", node=fencing.node, time=clock(fencing.end_us)),
        cause="",
        parts=(
            Part(
                Aspect.OPEN,
                Phrase("The fencing history lists it. No logs from that time were read, so the reason is not known."),
            ),
        ),
        node=fencing.node,
        time=utc(fencing.end_us),
        evidence=quotes(incident, fencing.results[:1]),
        remedy=(
            Phrase("Provide the cluster logs for that time from all nodes."),
            Phrase("On {node}:", node=fencing.node),
            boot_history(incident),
        ),
    )


RULES = (
    Rule(
        id="fenced-without-log",
        find=fenced_without_log,
        looks_at=(
            "a successful fencing in the history of a status, between the first and the last time in the files",
            "that no log of the cluster covers that time; with one, the finding is node-lost",
        ),
        example="* reboot of node02 successful: delegate=node01, client=pacemaker-controld.96, origin=node01",
    ),
)

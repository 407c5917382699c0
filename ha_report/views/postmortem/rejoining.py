"""Tells of a node that booted during an incident, and stayed out of the cluster until somebody started it."""

from collections.abc import Iterator

from ha_report.cluster.event_lookups import between, written_by
from ha_report.cluster.nodes.node_lookups import unit_of
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import facts_during
from ha_report.facts.model import FactKind, order_of
from ha_report.incidents.account.commands import joining_command
from ha_report.incidents.model import of_kind
from ha_report.views.postmortem.review import Review


def late_rejoin_texts(review: Review) -> Iterator[str]:
    """Yield a sentence for each lost node of `review` that did not rejoin by itself, with the reason if that remains."""
    data = review.data
    for absence in of_kind(review.incident.troubles if review.incident else (), FactKind.ABSENT):
        command = joining_command(data, absence) if absence.end and absence.node else None
        if command is None:
            continue
        node, started_us = str(absence.node), order_of(command)
        boots = [
            fact for fact in facts_during(data, (absence.span[0], started_us), FactKind.BOOTED) if fact.node == node
        ]
        if not boots:
            continue
        booted_us = order_of(boots[-1])
        if between(written_by(data, node, ("stack-started",)), booted_us, started_us - 1):
            continue
        unit = unit_of(data, node, "systemd:pacemaker")
        words = {"node": node, "time": review.clock(booted_us)}
        if unit and unit.state == "disabled":
            yield Phrase(
                "{node} booted at {time}, but did not rejoin by itself: pacemaker is not enabled at boot", **words
            )
        elif started_us - booted_us > SETTLED:
            yield Phrase("{node} booted at {time}, but did not rejoin by itself", **words)

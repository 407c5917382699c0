"""Resources that a status marks as failed, while no file has the operation that failed."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import CLEAN_UP, cleanup, look_closer, watch
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.impact.blocked_resources import blocked_nodes, held_up, until_clean_up
from ha_report.diagnosis.rule import Rule
from ha_report.incident.claim import Depth
from ha_report.incident.finding import Aspect, Finding, Part
from ha_report.incident.operations.failures import failures
from ha_report.incident.phrases import listed
from ha_report.incident.resource_names import base_name
from ha_report.incident.status_lines import lines_marking
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident


def shown_failed(incident: Incident) -> Iterator[Finding]:
    """Say that a status shows a resource as FAILED, if nothing shows which operation failed and why.

    The list of failed actions at the end of a status has both.  People often leave it out when they copy.  What ran on
    a remote node fails with the connection to it.
    """
    known = {failure.resource for failure in failures(incident)}
    marked = [state for state in incident.resources if state.failed and not known & {base_name(state.id), state.node}]
    unknown = Phrase(
        "The status marks it as FAILED. The failed operation and the agent's reason are in the list of failed actions,"
        " which is not part of the input."
    )
    for name in dict.fromkeys(base_name(state.id) for state in marked):
        nodes = [state.node for state in marked if base_name(state.id) == name and state.node]
        blocked = blocked_nodes(incident, name)
        impact = (until_clean_up(blocked), *held_up(incident, name)) if blocked else ()
        where = Phrase(" on {nodes}", nodes=listed(nodes)) if nodes else ""
        yield Finding(
            rule="shown-failed",
            severity="error",
            confidence=OPEN_CAUSE,
            title=Phrase(
                "{resource} failed{where} and is blocked; the reason is not in these files", resource=name, where=where
            )
            if blocked
            else Phrase("{resource} failed{where}; the reason is not in these files", resource=name, where=where),
            cause="",
            parts=(Part(Aspect.OPEN, unknown), *(Part(Aspect.IMPACT, sentence) for sentence in impact)),
            resource=name,
            node=nodes[0] if nodes else None,
            evidence=lines_marking(incident, name, "FAILED", 'failed="true"'),
            remedy=(
                Phrase("Get the full status, and read the failed actions at its end:"),
                watch(incident),
                *look_closer(incident, name, nodes[0] if nodes else None, None),
                *((CLEAN_UP, *(cleanup(incident, name, node) for node in blocked)) if blocked else ()),
            ),
            verify=(watch(incident),),
        )


RULES = (
    Rule(
        id="shown-failed",
        find=shown_failed,
        depth=Depth.STATE,
        looks_at=(
            "resources that a status output marks as FAILED",
            "that no failed operation of theirs is known",
        ),
        example="     pgsqld\t(ocf::heartbeat:pgsqlms):\tFAILED node01",
    ),
)

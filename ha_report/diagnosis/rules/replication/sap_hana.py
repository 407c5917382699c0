"""SAP HANA databases with a broken system replication, by their node attributes.

Sources: SAPHana/SAPHana and man/SAPHanaSR.7 of SUSE/SAPHanaSR: hana_SID_sync_state is PRIM, SOK or SFAIL; the second field of
hana_SID_roles is P (primary), S (secondary) or N (no replication).
"""

from collections.abc import Iterator
from functools import partial
from typing import NamedTuple

from ha_report.diagnosis.advice import sap, watch_attributes
from ha_report.diagnosis.findings.from_failures import finding_from, related_failures
from ha_report.diagnosis.rule_definition import rule
from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.history.remaining_effects import end_of_failures
from ha_report.incident.incident import Incident
from ha_report.incident.lines.status_lines import status_line_of
from ha_report.incident.model.core import Evidence
from ha_report.incident.operations.failure_wording import failure_title
from ha_report.incident.operations.folded_failures import lines_of_agent
from ha_report.incident.operations.model import Failure
from ha_report.incident.results.finding import Aspect, Finding, Part
from ha_report.incident.wording.phrases import listed
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.translation import Phrase

_ATTRIBUTE = lazy_compile(r"hana_(?P<sid>\w+)_(?P<name>sync_state|roles)")
_AGENTS = ("SAPHana", "SAPHanaController")
_NO_REPLICATION = "N"
_NEEDS_SYNC = Phrase(
    "The agent starts and promotes a database only if the replication state shows which database has the latest data."
)
_NO_FAILOVER = Phrase("Until that is fixed, the cluster will not fail over to the other database.")


class Replication(NamedTuple):
    """The state of a database's replication, from the node attributes."""

    sid: str
    not_in_sync: list[str]  # nodes with the sync state SFAIL
    without_replication: list[str]  # nodes with a database without replication


@rule("hana-replication")
def hana_replication(incident: Incident) -> Iterator[Finding]:
    """Say that the databases of SAP HANA are not in sync, and which failures of their resource follow from that.

    The agent starts or promotes a database only if the replication shows which one has the latest data.
    """
    for replication in _replications(incident):
        if not replication.not_in_sync and not replication.without_replication:
            continue
        draft, lines = _draft(incident, replication), _attribute_lines(incident, replication)
        failed = list(related_failures(incident, partial(_may_follow_from_state, incident), whole=True))
        for failures in failed:
            conclusion = draft._replace(
                confidence=LIKELY, title=failure_title(failures, draft.title), cause=_NEEDS_SYNC
            )
            finding = finding_from(incident, failures, conclusion)
            yield finding._replace(evidence=(*finding.evidence, *lines))
        if not failed:
            node = (replication.without_replication or replication.not_in_sync)[0]
            yield draft._replace(
                severity="warning", parts=(Part(Aspect.MEANING, _NO_FAILOVER),), node=node, evidence=lines
            )


def _replications(incident: Incident) -> Iterator[Replication]:
    values: dict[str, dict[str, dict[str, str]]] = {}
    for node, attributes in incident.attributes.items():
        for name, value in attributes.items():
            if name.startswith("hana_") and (match := _ATTRIBUTE.fullmatch(name)):
                values.setdefault(match["sid"], {}).setdefault(match["name"], {})[node] = value.strip()
    for sid, by_attribute in values.items():
        modes = {node: roles.split(":")[1:2] for node, roles in by_attribute.get("roles", {}).items()}
        failed = [node for node, state in by_attribute.get("sync_state", {}).items() if state == "SFAIL"]
        yield Replication(sid, failed, [node for node, mode in modes.items() if mode == [_NO_REPLICATION]])


def _may_follow_from_state(incident: Incident, failure: Failure) -> bool:
    """Say whether the last state can explain a failure: not one that is over, or a monitor with a reason of its own."""
    if not _is_hana_database(failure) or end_of_failures(incident, [failure]):
        return False
    return failure.operation != "monitor" or not lines_of_agent(incident, failure)


def _is_hana_database(failure: Failure) -> bool:
    """Say whether the resource is a HANA database: by its agent, or if that is not known, by its name."""
    if failure.agent is not None:
        return failure.agent_type in _AGENTS
    return "saphana" in failure.resource.lower() and "topology" not in failure.resource.lower()


def _state_clause(replication: Replication) -> str:
    if replication.without_replication:
        return Phrase(
            "HANA is not part of any system replication on {nodes} (role N, standalone)",
            nodes=listed(replication.without_replication),
        )
    return Phrase(
        "HANA's system replication is broken: {nodes} is not in sync (SFAIL)", nodes=listed(replication.not_in_sync)
    )


def _draft(incident: Incident, replication: Replication) -> Finding:
    """Return the draft finding that is used whether or not operations failed."""
    show = sap.HANA_REPLICATION.fill_or_none({"sid": replication.sid})
    return Finding(
        confidence=CERTAIN,
        title=_state_clause(replication),
        remedy=(
            Phrase("Check the replication state on each node:"),
            *([show] if show else []),
            Phrase(
                "First decide which database has the latest data. Register the other one as its secondary, as SAP's guide"
                " describes. Then clean up the resource."
            ),
        ),
        verify=(Phrase("The sync state must be PRIM on one node and SOK on the other:"), watch_attributes(incident)),
        references=("SAPHanaSR(7), SAPHanaSR-showAttr(8)",),
    )


def _attribute_lines(incident: Incident, replication: Replication) -> tuple[Evidence, ...]:
    roles = status_line_of(incident, f"hana_{replication.sid}_roles", ":N:") if replication.without_replication else ()
    return (*status_line_of(incident, "SFAIL"), *roles)

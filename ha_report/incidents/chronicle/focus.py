"""What a chronicle is about, and what its reader is told anyway."""

from collections.abc import Collection, Sequence
from typing import NamedTuple

from ha_report.facts.model import Fact
from ha_report.incidents.account.model import IncidentAccount
from ha_report.incidents.model import Incident
from ha_report.incidents.service_records import ServiceRecord
from ha_report.results.finding import Finding


class Focus(NamedTuple):
    """The subject of a chronicle.  An event that only repeats what stands above the table gets a lower rank."""

    incident: Incident | None
    account: IncidentAccount | None  # of the incident
    background: IncidentAccount | None  # without an incident: of the outage behind the finding
    finding: Finding | None  # of the headline
    is_error: bool  # the headline is one, so planned work is beside the point
    services: Sequence[ServiceRecord]  # whose present state matters
    has_surroundings: bool  # it reaches beyond the incident, back to the oldest hold and on to the last stop or move
    may_follow_session: bool  # the steps of a pasted session may take the place of the account's links
    has_dated_messages: bool
    recorded_failures: Sequence[Fact]
    failures_with_steps: Sequence[Fact]  # that the plan cleans up
    shown_findings: Sequence[Finding]
    claims_in_notes: Collection[int]  # the numbers of the findings whose causes stand below the screen's table
    told_causes: Collection[str]  # the headlines of the findings in the chain, and of those above the table
    facts_in_state: Collection[str]  # the ids of those that the lines on what is down state
    facts_in_node_lines: Collection[str]

    @property
    def resources(self) -> set[str]:
        """The primitives of the services."""
        return {*record.service.resources for record in self.services}

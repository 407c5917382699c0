"""Quorum devices that give no vote, so that the loss of one more node can end the quorum.

Sources: corosync-qdevice(8), and the flags and votes of corosync-quorumtool(8).
"""

from collections.abc import Iterator

from ha_report.diagnosis.advice import QUORUM, cluster_daemons
from ha_report.diagnosis.reason_chain.origins import why_no_device_vote
from ha_report.diagnosis.rule_definition import rule
from ha_report.incident.cluster_config.lookups import stack_facts
from ha_report.incident.event_lookups import quotes
from ha_report.incident.incident import Incident
from ha_report.incident.model.core import Source
from ha_report.incident.results.finding import Aspect, Claim, Finding, Part
from ha_report.knowledge.confidence import CAUSE_UNKNOWN
from ha_report.translation import Phrase


@rule("quorum-device-silent")
def quorum_device_silent(incident: Incident) -> Iterator[Finding]:
    """Say that the configured quorum device gives no vote: the nodes do not reach its server, or it votes for others."""
    outputs = stack_facts(incident)
    silent = [facts for facts in outputs if facts.device_votes == 0]
    if silent and not any(facts.device_votes for facts in outputs):
        facts = silent[-1]
        votes = Phrase(
            "The nodes expect {expected} votes but have only {total}.",
            expected=facts.expected_votes,
            total=facts.total_votes,
        )
        reasons = Phrase(
            "Possible causes: corosync-qdevice is not running, it cannot reach the qnetd server (port 5403), its"
            " certificate is rejected, or the server is not running."
        )
        finding = Finding(
            severity="warning",
            confidence=CAUSE_UNKNOWN,
            title=Phrase("The quorum device gives no vote")
            if facts.quorate is False
            else Phrase("The quorum device gives no vote: if one more node is lost, the others can lose quorum"),
            cause=votes if facts.expected_votes and facts.total_votes else "",
            parts=(Part(Aspect.OPEN, reasons),),
            evidence=quotes(incident, [facts.sources["device_votes"], facts.sources.get("total_votes")]),
            remedy=(
                Phrase("Check on each node whether the device is connected, and if not, why:"),
                cluster_daemons.QDEVICE_STATUS,
            ),
            verify=(Phrase("The Qdevice row must show a vote:"), QUORUM),
            claim=Claim(lacks_redundancy=bool(facts.quorate)),
        )
        yield _with_known_cause(incident, finding)


def _with_known_cause(incident: Incident, finding: Finding) -> Finding:
    """Return the finding with the cause that the files show, in place of the possible causes."""
    reason = next(why_no_device_vote(incident), None)
    if reason is None or not (reason.file and reason.line):
        return finding
    cause = Part(Aspect.CAUSE, reason.text + ".", quotes(incident, [Source(reason.file, reason.line)]))
    return finding._replace(parts=(cause,), remedy=reason.steps)

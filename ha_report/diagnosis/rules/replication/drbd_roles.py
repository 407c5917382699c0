"""A mount by hand that DRBD refused, because the node is Secondary.

Source: drbd_open() in drbd/drbd_main.c gives EMEDIUMTYPE to whoever opens a Secondary for reading.
"""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.core import Evidence
from ha_report.cluster.nodes.drbd_status import DrbdStatus, drbd_statuses
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import storage
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.logs.lines.shell_prompt import parse_any_prompt
from ha_report.logs.reader.pasted_text import pasted_text
from ha_report.results.finding import Finding
from ha_report.results.step import Step


class _Refusal(NamedTuple):
    """The answer of mount to a typed command."""

    host: str | None
    line: Evidence


@rule("drbd-mount-on-secondary")
def drbd_mount_on_secondary(data: ClusterData) -> Iterator[Finding]:
    """Say that a mount by hand failed because DRBD is Secondary on that node, and which node is Primary."""
    for refusal in list(_refusals(data))[-1:]:
        local = [each for statuses in drbd_statuses(data).values() for each in statuses if each.node == refusal.host]
        secondaries = [status for status in local if status.own.role == "Secondary"]
        if secondaries or not local:  # otherwise it has been promoted since
            yield _finding(data, refusal, secondaries[0] if len(secondaries) == 1 else None)


def _refusals(data: ClusterData) -> Iterator[_Refusal]:
    for lines in pasted_text(data).values():
        for index, line in enumerate(lines):
            if line.text.startswith("mount: ") and "Wrong medium type" in line.text:
                prompts = (parse_any_prompt(above.text.strip()) for above in reversed(lines[:index]))
                prompt = next(filter(None, prompts), None)
                if prompt and "/dev/drbd" in prompt.command:
                    yield _Refusal(prompt.host, line)


def _finding(data: ClusterData, refusal: _Refusal, status: DrbdStatus | None) -> Finding:
    rows = [row for row in status.connections if row.peer_role == "Primary"] if status else []
    words = {"node": refusal.host, "device": status.own.device if status else None}
    headline = Phrase(
        "{device|The DRBD device} is Secondary on {node|this node}, and only the Primary can mount it", **words
    )
    if rows:
        primary = rows[0].peer or Phrase("the other node")
        details = Phrase("It is Primary on {primary}.", primary=primary)
        step = Step(
            Phrase(
                "Use the data on {primary}. To have it on {node|this node}, let the cluster move the service; do not"
                " promote DRBD by hand.",
                primary=primary,
                **words,
            )
        )
    else:
        details = Phrase("DRBD answers a mount on a Secondary with this error.")
        sentence = Phrase("Check which node is Primary and whose disk is UpToDate. Do not force a promotion:")
        step = Step.search(sentence, *(each.on(Place.EACH_NODE) for each in (storage.DRBD_ROLES, storage.DRBD_DISKS)))
    proof = quotes(data, [status.source if status else None, *(row.source for row in rows[:1])])
    draft = Finding(severity="warning", evidence=(refusal.line, *proof), steps=(step,))
    cause = state_cause(headline, CERTAIN if status else LIKELY, details)
    return decided_finding(data, trouble_of_state(TroubleKind.MESSAGE, node=refusal.host), draft, cause)

"""Shared sentences for the node rules, about machines that were shut down or whose log ends abruptly."""

from collections.abc import Iterator
from functools import partial

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.state_causes import Onset
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.findings.fact_sentences import headline
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.remedy import FindingFrame
from ha_report.evidence.troubles.from_lost_nodes import NodeTrouble
from ha_report.evidence.troubles.from_states import as_state
from ha_report.facts.model import Fact
from ha_report.history.nodes.reboot_causes import BootEnd, ShutdownKind
from ha_report.history.remaining_effects import NodeOutsideCluster, outside_cluster
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.results.claim import Basis
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, Part
from ha_report.wording.recorded_absences import LogEnd


def with_requester_named(data: ClusterData, draft: Finding, trouble: NodeTrouble, fact: Fact) -> Finding:
    """Word the draft on a shutdown with who requested it, or with a note that this is unknown."""
    request = trouble.request
    offer = Cause(CauseKind.RULE, Basis.STATED, CERTAIN if request else LIKELY, headline(fact))
    if request and request.reason:
        return decided_finding(
            data, trouble, draft, offer, frame=FindingFrame(partial(headline, fact), after=draft.steps)
        )
    if request and (request.of_machine or request.job):
        sentence = Phrase("ha-report could not tell from these files who asked for it.")
        if request.running_job:
            sentence = Phrase.joined([sentence, request.running_job])
        draft = draft.reworded(parts=(*draft.wording.parts, Part(Aspect.OPEN, sentence)))
    return decided_finding(data, as_state(trouble, facts=trouble.facts), draft, offer)


def abrupt_log_end_part(data: ClusterData, end: BootEnd) -> Part:
    """Return what is known of a machine whose log just ends."""
    if end.how is ShutdownKind.UNKNOWN:
        return Part(Aspect.OPEN, Phrase("ha-report did not find its last lines before the boot in these files."))
    sentence = Phrase(
        "ha-report found no shutdown or reset at the end of its system log, and no crash dump in these files."
        " A freeze or a loss of power leaves none."
    )
    return Part(Aspect.OPEN, sentence, quotes(data, end.sources))


def log_end_of(end: BootEnd | None) -> LogEnd | None:
    """Return the record that a machine's log breaks off.  Without the next boot, the file may only be cut short."""
    return None if end is None or end.how in (ShutdownKind.UNKNOWN, ShutdownKind.REQUEST) else LogEnd(end)


def loss_headline(absent: Fact, why: str | None) -> Phrase:
    """Return the title for a lost node. If a cause is given, the title itself omits how the node was lost."""
    if why and absent.onset in (Onset.PANIC, Onset.WATCHDOG, Onset.LOST):
        absent = absent.with_onset(Onset.LOST)._replace(others=())
    return headline(absent, why)


def not_enabled_clause(outside: NodeOutsideCluster) -> Phrase:
    """Return the clause about the units that keep the cluster from starting at boot."""
    names = [unit.name.removesuffix(".service") for unit in outside.disabled]
    if masked := [name for name, unit in zip(names, outside.disabled, strict=True) if unit.state == "masked"]:
        return Phrase.counted("{units} is masked", "{units} are masked", len(masked), units=listed(masked))
    return Phrase.counted(
        "{units} is not enabled at boot", "{units} are not enabled at boot", len(names), units=listed(names)
    )


def no_rejoin_parts(data: ClusterData, end: BootEnd | None) -> Iterator[Part]:
    """Yield why the cluster did not start after a boot, if its units show that."""
    outside = outside_cluster(data, end.boot.node) if end else None
    if end and outside and outside.boot == end.boot and outside.disabled:
        yield Part(
            Aspect.MEANING,
            Phrase("{node} does not rejoin by itself: {why}.", node=end.boot.node, why=not_enabled_clause(outside)),
        )

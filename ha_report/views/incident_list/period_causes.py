"""Groups the incidents of a period by their causes, and says of each cause whether it is still there."""

from collections.abc import Hashable, Iterator, Mapping, Sequence
from operator import attrgetter
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.grouping import grouped
from ha_report.common.phrases import abbreviated_list, listed
from ha_report.common.sentence_case import capitalised
from ha_report.common.time_bounds import Bounds
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import fact_with_id, facts_of_resource
from ha_report.facts.effects import OUTAGES
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.specifics import Operation
from ha_report.incidents.account.circumstances import FaultyChange, Hindrance, HindranceKind
from ha_report.incidents.account.commands import starts_cluster, unconfirmed_clean_up
from ha_report.incidents.account.faulty_changes import can_alter
from ha_report.incidents.account.model import AccountLink, LinkRole, Tie
from ha_report.incidents.chain.model import ChainRole
from ha_report.incidents.chain.of_findings import finding_link
from ha_report.incidents.model import of_kind
from ha_report.logs.lines.message_form import without_varying_numbers
from ha_report.results.claim import Basis, Topic
from ha_report.results.finding import Finding
from ha_report.wording.statements import describe_end, describe_start
from ha_report.wording.times import time_formatter, when_phrase
from reports.incident_list.model import IncidentEntry, PeriodCause


class _Occurrence(NamedTuple):
    """One cause of one incident."""

    key: Hashable  # equal for the same cause
    cause: PeriodCause


class _State(NamedTuple):
    """Whether a cause is still there, and the record that says so."""

    stands: bool | None
    text: str


def period_causes(
    data: ClusterData, entries: Sequence[IncidentEntry], findings: Sequence[Finding]
) -> tuple[PeriodCause, ...]:
    """Return the causes of the incidents `entries`, those that still stand first.  The latest incident tells the state."""
    by_number = {each.number: each for finding in findings for each in (finding, *finding.links.repeats)}
    occurrences = (each for entry in entries for each in _occurrences(data, entry, by_number))
    causes = []
    for same in grouped(occurrences, attrgetter("key")).values():
        numbers = dict.fromkeys(number for each in same for number in each.cause.incidents)
        causes.append(same[-1].cause._replace(incidents=tuple(numbers)))
    return tuple(sorted(causes, key=lambda cause: (True, None, False).index(cause.stands)))


def _occurrences(
    data: ClusterData, entry: IncidentEntry, findings: Mapping[int | None, Finding]
) -> Iterator[_Occurrence]:
    """Yield the fault of `entry`, unless that was only a planned or unexplained stop, and whatever prevented a failover."""
    circumstances, numbers = entry.circumstances, (entry.number or 0,)
    faults = [link for link in entry.account if link.role is LinkRole.FAULT][:1]
    if circumstances.planned_stop:
        faults = []
    second_failures = {each.claim for each in circumstances.hindrances if each.followed_fault}
    later = [link for link in entry.account if link.claim is not None and link.claim in second_failures]
    blamed_on_change = later if circumstances.change and circumstances.change.broke_restart else faults
    for link in (*faults, *later):
        finding = None if link.claim is None else findings.get(link.claim)
        change = circumstances.change if link in blamed_on_change else None
        if link.kind in OUTAGES and finding is None and change is None:
            continue
        text = finding_link(ChainRole.FAULT, finding).text if finding else link.statement.text
        if change and not change.is_named_in(text):
            text = Phrase.joined([Phrase("{sentence}.", sentence=change.clause), text])
        state = _state_of_change(data, change) or _state_of_fault(data, entry, link, finding)
        if state.stands is False and change and change.is_file_left_as_edited:  # a workaround may have let it start
            state = _State(stands=None, text=Phrase("no later edit of {path} was found", path=change.subject))
        key = change.made.statement.facts if change else _key_of(finding) or (entry.number, link.statement.facts)
        yield _Occurrence(key, PeriodCause(text, numbers, *state, proof=link.proof))
    for hindrance in (each for each in circumstances.hindrances if not each.followed_fault):
        cause = PeriodCause(capitalised(hindrance.clause), numbers, *_state_of_hindrance(data, hindrance))
        yield _Occurrence(hindrance.facts, cause)


def _key_of(finding: Finding | None) -> Hashable | None:
    """Return what the findings on one cause share; None if `finding` says too little to be compared."""
    if finding is None:
        return None
    faulty = finding.claim.reasoning.faulty_object
    if finding.basis is Basis.QUOTED:
        words = next((part.words for part in finding.wording.parts if part.words), None)
        return (finding.resource, without_varying_numbers(words)) if words else None
    if finding.is_explained and faulty:
        return finding.resource or finding.node, faulty
    if finding.symptom:
        return finding.resource or finding.node, finding.symptom
    return (finding.resource or finding.node, finding.headline) if finding.is_explained else None


def _state_of_hindrance(data: ClusterData, hindrance: Hindrance) -> _State:
    if hindrance.lasts and hindrance.kind is HindranceKind.OLD_FAILURE:
        command = unconfirmed_clean_up(data, fact_with_id(data, hindrance.facts[0]))
        if command:
            typed = _dated_text(data, describe_start([command], None).text, command.begin)
            return _State(stands=None, text=Phrase("{what}, but the files do not show the result", what=typed))
    if hindrance.lasts:
        return _State(stands=True, text=Phrase("it is still in place"))
    if hindrance.end_us is None:
        return _State(stands=None, text="")
    return _State(stands=False, text=Phrase("it ended at {time}", time=time_formatter(data)(hindrance.end_us)))


def _state_of_change(data: ClusterData, change: FaultyChange | None) -> _State | None:
    if change is None:
        return None
    if change.correction and change.unrepaired_nodes:
        words = {"path": change.subject, "node": listed(change.unrepaired_nodes)}
        return _State(stands=None, text=Phrase("no later edit of {path} was found on {node}", **words))
    if undo := change.correction or (change.successor if change.is_setting else None):
        return _State(stands=False, text=_dated_text(data, undo.statement.text, undo.time))
    if change.is_setting:
        return _State(stands=True, text=Phrase("the setting has not been changed since"))
    if change.is_one_off:
        return _State(stands=False, text=Phrase("the command left nothing to undo"))
    return None


def _state_of_fault(data: ClusterData, entry: IncidentEntry, fault: AccountLink, finding: Finding | None) -> _State:
    """Judge by the end of the files, by a later start that worked, and by what people changed."""
    if finding and finding.claim.outages:
        return _State(stands=True, text=Phrase("{names} cannot run", names=abbreviated_list(finding.claim.outages)))
    repairs = [link for link in entry.account if _is_correction(data, link)]
    repair = _dated_text(data, repairs[-1].statement.text, repairs[-1].time) if repairs else ""
    facts = [fact_with_id(data, each) for each in fault.statement.facts]
    if state := _state_of_lost_nodes(data, of_kind(facts, FactKind.ABSENT), finding):
        return state
    failures = of_kind(facts, FactKind.FAILED)
    if failures and failures[0].operation is Operation.START:
        if start := _later_start(data, failures):
            return _State(stands=False, text=Phrase.joined([repair, start], "; "))
        if not repair and entry.is_uncorrected:
            words = {"resource": failures[0].resource, "node": listed(str(fact.node) for fact in failures)}
            return _State(stands=True, text=Phrase("{resource} has not started on {node} since", **words))
    return _State(stands=None, text=repair or Phrase("no repair was found in these files"))


def _state_of_lost_nodes(data: ClusterData, absences: Sequence[Fact], finding: Finding | None) -> _State | None:
    """Judge the loss of nodes by their return.  That says nothing about a known cause, such as a firewall's rule."""
    if not absences or finding is None or finding.claim.topic is not Topic.LOST_NODE or finding.is_explained:
        return None
    if away := [str(fact.node) for fact in absences if fact.lasts]:
        return _State(stands=True, text=Phrase("{names} did not rejoin the cluster", names=abbreviated_list(away)))
    rejoined = describe_end(absences[-1:], time_formatter(data))
    return _State(stands=False, text=rejoined.text) if rejoined else None


def _later_start(data: ClusterData, failures: Sequence[Fact]) -> str | None:
    """Return a clause on the first good start after `failures`, on one of their nodes."""
    failed_us = {fact.node: fact.span[1] for fact in failures}
    for run in facts_of_resource(data, str(failures[0].resource), FactKind.RAN):
        if run.node in failed_us and run.was_started and order_of(run) > failed_us[run.node]:
            started = Phrase("{resource} started on {node}", resource=run.resource, node=run.node)
            return _dated_text(data, started, run.begin)
    return None


def _is_correction(data: ClusterData, link: AccountLink) -> bool:
    """Say whether `link` is a repair that alters a resource or a node, unlike a clean-up or the end of a standby."""
    if (link.role, link.kind) != (LinkRole.REPAIR, FactKind.CHANGED) or link.was_in_vain or link.tie is Tie.TIME:
        return False
    fact = fact_with_id(data, link.statement.facts[0])
    return can_alter(data, fact) and not starts_cluster(data, fact)


def _dated_text(data: ClusterData, text: str, time: Bounds) -> str:
    return Phrase("{what} {when|}", what=text, when=when_phrase(time, time_formatter(data)))

"""Builds the postmortem as plain data.  Each sentence states a fact of this incident, or marks a gap for its author."""

import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from itertools import groupby

from ha_report.incident.configuration_lookups import multi_node_resources
from ha_report.incident.finding import Aspect, Finding, Topic
from ha_report.incident.incident import Incident
from ha_report.incident.story.step import Step
from ha_report.knowledge.base import symptoms
from ha_report.times import TimeWord, microseconds
from ha_report.translation import Phrase
from reports.finding_parts import reworded, without_clue
from reports.formatting import list_text
from reports.no_failure import has_logs
from reports.postmortem import impact
from reports.postmortem.factors import Checker, factors_of, recovery, repairs
from reports.postmortem.sequence import sequence_rows
from reports.postmortem.subject import Subject
from reports.report_data import Block, Postmortem, Report

MOST_SERVICES = 12  # rows of the table
MOST_FACTS = 3  # sentences on the cause
MOST_QUOTATIONS = 2
MOST_OTHERS = 3  # further errors
# In the sense of Pacemaker Explained.
_TERMS = {
    r"Pacemaker|corosync": Phrase("Pacemaker and corosync: the cluster software, which runs on each server (node)."),
    r"resources?": Phrase("Resource: a service, address or file system that the cluster runs."),
    r"agents?": Phrase("Agent: the script with which the cluster starts, stops and checks a service."),
    r"monitors?|probes?": Phrase("Monitor, probe: a health check that the cluster runs."),
    r"fenc\w+|stonith|sbd": Phrase(
        "Fencing: forcing a node off or restarting it, so that it cannot damage shared data."
    ),
    r"quorum|quorate": Phrase("Quorum: the majority of votes that nodes normally need to run services."),
    r"standby": Phrase("Standby: a mode in which a node stays in the cluster, but runs no services."),
    r"maintenance mode": Phrase("Maintenance mode: a mode in which the cluster neither checks nor recovers services."),
    r"\w*constraints?|colocation": Phrase("Constraint: a rule on where, or in which order, services run."),
    r"promot\w+": Phrase("Promotion: making one copy of a replicated service the primary."),
    r"clones?": Phrase("Clone: a service that runs on several nodes at once."),
    r"tickets?": Phrase("Ticket: the permission for one site to run a service."),
    r"token": Phrase("Token timeout: how long a node may be silent before the others consider it lost."),
    r"CIB": Phrase("CIB: the cluster's configuration and recorded state."),
    r"DRBD": Phrase("DRBD: the software that mirrors a disk between nodes."),
    r"UNCLEAN": Phrase("UNCLEAN: the state of a lost node that may still be running services."),
}


def postmortem_of(incident: Incident, report: Report, story: Sequence[Step], checker: Checker) -> Postmortem:
    """Return the postmortem of the incident that the headline of the report is about."""
    subject = Subject(incident, report, story)
    if report.verdict.severity != "error" and not (report.state.has_trouble or subject.finding):
        summary = _paragraph([_sentence(report.verdict.sentence), *_period(subject)])
        return Postmortem(_title(subject, None), ((Phrase("Summary"), summary),))
    factors = factors_of(subject, checker)
    sections = {
        Phrase("Summary"): (*_paragraph(_summary(subject)), *_paragraph(_period(subject))),
        Phrase("Impact"): tuple(_impact(subject)),
        Phrase("Sequence of events"): _table((Phrase("Time"), Phrase("Event")), sequence_rows(subject)),
        Phrase("Root cause"): tuple(_root_cause(subject)),
        Phrase("Other failures at that time"): _list(_other_failures(subject)),
        Phrase("Contributing factors"): _list(factor.fact for factor in factors),
        Phrase("Limits of the records"): _list(_limits(subject)),
        Phrase("Actions now"): tuple(_actions(subject)),
        Phrase("Actions to prevent a repeat"): _list(factor.prevention or "" for factor in factors),
    }
    blocks = [block for section in sections.values() for block in section]
    own_words = (cell for block in blocks if block.kind != "quotation" for row in block.rows for cell in row)
    sections[Phrase("Terms")] = _list(terms_in(" ".join(own_words), {row.id for row in incident.resources}))
    title = _title(subject, subject.onset_us)
    if any(block.kind == "gap" for block in blocks):
        title = Phrase("Draft: {title}", title=title)
    return Postmortem(title, tuple(entry for entry in sections.items() if entry[1]))


def _title(subject: Subject, onset_us: int | None) -> str:
    name = subject.report.cluster.name
    title = Phrase("Incident report for the cluster {name}", name=name) if name else Phrase("Incident report")
    return Phrase("{title}, {time}", title=title, time=TimeWord(onset_us, dated=True)) if onset_us else title


def _sentence(title: str) -> str:
    """Return a title as a sentence: without an added quotation, and with "health check" for Pacemaker's "monitor"."""
    plain = reworded(without_clue(title), "failed its monitor", Phrase("failed a health check"))
    return plain if plain.endswith((".", "!", "?")) else Phrase("{sentence}.", sentence=plain)


def _paragraph(sentences: Iterable[str]) -> tuple[Block, ...]:
    text = Phrase.joined(sentences)
    return (Block("paragraph", ((text,),)),) if text else ()


def _gap(task: str) -> Block:
    return Block("gap", ((Phrase("To be completed: {task}", task=task),),))


def _list(items: Iterable[str]) -> tuple[Block, ...]:
    rows = tuple((item,) for item in dict.fromkeys(items) if item)
    return (Block("list", rows),) if rows else ()


def _table(head: tuple[str, ...], rows: Sequence[tuple[str, ...]]) -> tuple[Block, ...]:
    return (Block("table", (head, *rows)),) if rows else ()


def _summary(subject: Subject) -> Iterator[str]:
    yield _sentence(subject.finding.title if subject.finding else subject.report.verdict.sentence)
    yield from () if subject.down else impact.longest_interruption(subject)
    yield from impact.final_state(subject)


def _period(subject: Subject) -> Iterator[str]:
    report = subject.report
    begin, end = (TimeWord(microseconds(time), dated=True) if time else None for time in report.window)
    if begin and end and begin != end:
        yield Phrase("This report is based on the cluster's records from {begin} to {end}.", begin=begin, end=end)
    if begin:
        yield Phrase("All times are in {zone}.", zone=report.zone.tzname(None))
    if others := len(report.chapters[1:]):
        yield Phrase.counted(
            "The records show one more incident, which is not covered here.",
            "The records show {count} more incidents, which are not covered here.",
            others,
        )


def _impact(subject: Subject) -> Iterator[Block]:
    rows = impact.downtime_rows(subject)
    yield from _table(impact.HEAD, rows[:MOST_SERVICES])
    notes = list(impact.earlier_signs(subject))
    if len(rows) > MOST_SERVICES:
        notes.append(Phrase("Further services were down; report.json lists all of them."))
    if doubles := list(dict.fromkeys(step.resource or "" for step in subject.steps if step.sentence_key == "double")):
        notes.append(Phrase("{services} ran on two nodes at once, which can damage data.", services=list_text(doubles)))
    if not (rows or notes) and impact.is_uninterrupted(subject):
        notes.append(Phrase("The records show no interruption of a service."))
    yield from _paragraph(notes)
    clones = multi_node_resources(subject.incident)
    if failed := list(dict.fromkeys(failure.resource for failure in subject.failures if failure.resource in clones)):
        yield _gap(Phrase("state how long {services} was unavailable to users.", services=list_text(failed)))
    elif not (rows or notes):
        yield _gap(Phrase("state which services were affected, and for how long."))


def _root_cause(subject: Subject) -> Iterator[Block]:
    finding = subject.finding
    if finding and subject.origin:
        yield from _paragraph([_sentence(subject.origin.title), Phrase("This followed:"), _sentence(finding.title)])
    elif finding:
        details = [*_quotations(subject, finding), *_paragraph(_circumstances(subject, finding))]
        if details or _names_cause(subject, finding):
            yield from _paragraph([_sentence(finding.title), *_facts(subject, finding)])
        yield from details
    if finding is None or not _names_cause(subject, finding):
        yield _gap(Phrase("find the cause. The records show what happened, but do not prove why."))
    elif not subject.is_cause_known:
        yield _gap(Phrase("confirm the cause. The records suggest it, but do not prove it."))


def _names_cause(subject: Subject, finding: Finding) -> bool:
    """Say whether a title says why something happened, and not only how it failed."""
    claim = finding.claim
    has_symptom = finding.symptom and any(row.id == finding.symptom and not row.restates for row in symptoms())
    is_of_operation = claim.topic is Topic.FAULT and any(each.resource == finding.resource for each in subject.failures)
    is_explained = has_symptom or claim.faulty or not is_of_operation
    return not claim.is_cause_unknown and bool(is_explained or finding.confidence == "certain")


def _circumstances(subject: Subject, finding: Finding) -> Iterator[str]:
    """Yield what differs, the change of what is at fault, and for an open cause what is ruled out."""
    yield from (part.sentence for part in subject.parts(Aspect.DIFFERS))
    if subject.is_cause_known:
        faulty = finding.claim.faulty
        yield from [part.sentence for part in subject.changes if faulty and faulty in part.sentence][-1:]
        return
    untold = [part for part in subject.changes[-1:] if part.sentence.rpartition(" at ")[0] not in finding.title]
    yield from (Phrase("A change that may be related: {change}", change=part.sentence) for part in untold)
    yield from (part.sentence for part in subject.parts(Aspect.RULED_OUT))


def _facts(subject: Subject, finding: Finding) -> list[str]:
    """Return the sentences on the cause that are about this incident: those of a row or a result code fit any."""
    is_computed = finding.symptom is None and finding.claim.topic is not Topic.FAULT and subject.is_cause_known
    return [part.sentence for part in subject.parts(Aspect.CAUSE) if part.proof or is_computed][:MOST_FACTS]


def _quotations(subject: Subject, finding: Finding) -> Iterator[Block]:
    """Yield the programs' own words, whole, unless the title has them."""
    title = without_clue(finding.title)
    said = [part for part in subject.parts(Aspect.SAID) if part.words and part.words not in title]
    for speaker, parts in groupby(said[:MOST_QUOTATIONS], lambda part: part.speaker):
        yield from _paragraph([Phrase("{speaker|The log} reported:", speaker=speaker)])
        yield Block("quotation", tuple((part.words or "",) for part in parts))


def _other_failures(subject: Subject) -> list[str]:
    """Return the other errors; what failed for the same reason as the headline adds nothing."""
    lead = subject.finding
    known = {line for part in subject.parts(Aspect.SAID) if (line := part.words)}
    return [
        _sentence(other.title)
        for other in subject.other_errors
        if other is not subject.origin
        if not (lead and other.symptom and _reason(other) == _reason(lead))
        if not (other.resource == subject.resource and known & {part.words for part in other.parts})
    ][:MOST_OTHERS]


def _reason(finding: Finding) -> tuple[str | None, ...]:
    return finding.resource, finding.symptom, finding.claim.faulty


def _limits(subject: Subject) -> Iterator[str]:
    report = subject.report
    if not report.state.has_status:
        yield Phrase("No status of the cluster was collected, so its state afterwards is not known.")
    if not has_logs(subject.incident):
        yield Phrase("No log was collected, so the records do not show what led up to this.")
    yield from (_sentence(other.title) for other in report.other_findings if other.claim.topic is Topic.MISSING_DATA)


def _actions(subject: Subject) -> Iterator[Block]:
    fixes = repairs(subject)
    if subject.origin or (subject.is_cause_known and not fixes and subject.report.verdict.severity == "error"):
        yield _gap(Phrase("decide how to correct the cause."))
    yield from _list([*fixes, *recovery(subject, fixes)])


def terms_in(text: str, names: Collection[str] = ()) -> list[str]:
    """Return the explanation of each term that occurs in an English text as a word, and not as or within a name."""
    words = {*re.findall(r"maintenance mode|[\w/.=-]*\w", re.sub(r"`[^`]*`", "", text), re.IGNORECASE)} - {*names}
    return [
        explanation
        for term, explanation in _TERMS.items()
        if any(re.fullmatch(term, word, re.IGNORECASE) for word in words)
    ]

"""Builds the postmortem as plain data.  Each sentence states a fact of this incident: stock explanations are left out."""

from __future__ import annotations

from itertools import islice
from typing import TYPE_CHECKING

from ha_report.files.safe_regex import when_used
from ha_report.incident.claim import Topic
from ha_report.incident.finding import Aspect
from ha_report.incident.history.clones import multi_node_resources
from ha_report.incident.history.model import Cause
from ha_report.times import TimeWord, microseconds
from ha_report.translation import Phrase
from reports.finding_parts import without_clue
from reports.formatting import list_text
from reports.no_failure import has_logs
from reports.postmortem.actions import actions_now, preventions
from reports.postmortem.factors import factors_of
from reports.postmortem.impact import HEAD, downtime_rows, final_state, longest_interruption
from reports.postmortem.sequence import sequence_rows
from reports.postmortem.subject import Subject
from reports.report_data import Block, Postmortem

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Sequence

    from ha_report.incident.finding import Finding
    from ha_report.incident.incident import Incident
    from ha_report.incident.story.step import Step
    from reports.report_data import Report

MOST_SERVICES = 12  # rows of the table
MOST_FACTS = 2  # sentences on the cause
MOST_OTHERS = 3  # further errors
_PRONOUN = when_used(r"^its?\b|\bthat it\b")  # for which a cause needs its title
_EXPLAINING = (Aspect.SAID, Aspect.DIFFERS, Aspect.CHANGED)


def postmortem_of(incident: Incident, report: Report, story: Sequence[Step]) -> Postmortem:
    """Return the postmortem of the incident that the headline of the report is about."""
    subject = Subject(incident, report, story)
    if report.verdict.severity == "notice" and not report.state.has_trouble:
        summary = _paragraph([_sentence(report.verdict.sentence), Phrase("The records show no incident.")])
        return Postmortem(_title(subject, None), ((Phrase("Summary"), (*summary, *_paragraph(_period(subject)))),))
    factors = factors_of(subject)
    sections = {
        Phrase("Summary"): (*_paragraph(_summary(subject)), *_paragraph(_period(subject))),
        Phrase("Impact"): _impact(subject),
        Phrase("Sequence of events"): _table((Phrase("Time"), Phrase("Event")), sequence_rows(subject)),
        Phrase("Root cause"): tuple(_root_cause(subject)),
        Phrase("Contributing factors"): _list(factor.fact for factor in factors),
        Phrase("What the records do not show"): _list(_unknowns(subject)),
        Phrase("Actions now"): _list(actions_now(subject)),
        Phrase("Actions to prevent a repeat"): _list(preventions(subject, factors)),
    }
    return Postmortem(_title(subject, subject.onset_us), tuple(entry for entry in sections.items() if entry[1]))


def _title(subject: Subject, onset_us: int | None) -> str:
    name = subject.report.cluster.name
    title = Phrase("Incident report for the cluster {name}", name=name) if name else Phrase("Incident report")
    return Phrase("{title}, {time}", title=title, time=TimeWord(onset_us, dated=True)) if onset_us else title


def _sentence(clause: str) -> str:
    return Phrase("{sentence}.", sentence=clause)


def _plain(title: str) -> str:
    """Return a title without a quotation, and with "health check" for Pacemaker's "monitor"."""
    title = without_clue(title)
    if not isinstance(title, Phrase):
        return title
    if title.template is None:
        return Phrase.joined(map(_plain, title.parts), title.gap)
    if title.words.get("attempted") == "failed its monitor":
        return Phrase(title.template, **{**title.words, "attempted": Phrase("failed a health check")})
    if title.template == "{resource} failed its monitor{where}: it was no longer running":
        return Phrase("{resource} failed a health check{where}: it was no longer running", **title.words)
    return title


def _paragraph(sentences: Iterable[str]) -> tuple[Block, ...]:
    text = Phrase.joined(sentences)
    return (Block("paragraph", ((text,),)),) if text else ()


def _list(items: Iterable[str]) -> tuple[Block, ...]:
    rows = tuple((item,) for item in dict.fromkeys(items) if item)
    return (Block("list", rows),) if rows else ()


def _table(head: tuple[str, ...], rows: Sequence[tuple[str, ...]]) -> tuple[Block, ...]:
    return (Block("table", (head, *rows)),) if rows else ()


def _summary(subject: Subject) -> Iterator[str]:
    yield _sentence(_plain(subject.finding.title if subject.finding else subject.report.verdict.sentence))
    yield from longest_interruption(subject)
    yield from final_state(subject)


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


def _impact(subject: Subject) -> tuple[Block, ...]:
    rows = downtime_rows(subject)
    doubles = list(dict.fromkeys(step.resource or "" for step in subject.steps if step.sentence_key == "double"))
    notes = []
    if len(rows) > MOST_SERVICES:
        notes.append(Phrase("Further services were down; report.json lists all of them."))
    if doubles:
        notes.append(Phrase("{services} ran on two nodes at once, which can damage data.", services=list_text(doubles)))
    elif not rows:
        is_open = subject.report.state.outages or subject.failures or not subject.report.state.has_status
        notes.append(
            Phrase("The records do not show how long services were interrupted, if at all.")
            if is_open or any(step.resource for step in subject.steps if subject.covers(step.time_us, 0))
            else Phrase("The records show no interruption of a service.")
        )
    return (*_table(HEAD, rows[:MOST_SERVICES]), *_paragraph(notes))


def _root_cause(subject: Subject) -> Iterator[Block]:
    finding = subject.finding
    if finding is None:
        yield from _paragraph([Phrase("The cause has not been identified.")])
        return
    facts = () if finding.claim.is_cause_unknown else islice(_facts_of_cause(finding), MOST_FACTS)
    yield from _paragraph([_conclusion(subject, finding), *facts])
    marked = subject.report.proof(finding.evidence).marked
    yield from _quotation(finding, marked)
    if finding.symptom and marked and not any(part.aspect is Aspect.SAID for part in finding.parts):
        yield from _paragraph([Phrase("{speaker|The log} reported:")])
        yield Block("quotation", (("; ".join(marked),),))
    for aspect in (Aspect.DIFFERS, Aspect.CHANGED, Aspect.RULED_OUT):
        yield from _paragraph(part.sentence for part in finding.parts if part.aspect is aspect)
    # What failed for the same reason adds nothing.
    others = [
        other
        for other in subject.other_errors
        if (other.resource, other.symptom) != (finding.resource, finding.symptom) or other.symptom is None
    ]
    if others:
        yield from _paragraph([Phrase("Also found for the same period:")])
        yield from _list(_sentence(_plain(other.title)) for other in others[:MOST_OTHERS])


def _quotation(finding: Finding, deciding: Sequence[str]) -> Iterator[Block]:
    """Yield a program's own words; of several lines of its output, those with the `deciding` words."""
    for part in [part for part in finding.parts if part.aspect is Aspect.SAID and part.words][:1]:
        lines = (part.words or "").split("; ")
        words = "; ".join([line for line in lines if any(words in line for words in deciding)] or lines)
        yield from _paragraph([Phrase("{speaker|The log} reported:", speaker=part.speaker)])
        yield Block("quotation", ((words,),))


def _conclusion(subject: Subject, finding: Finding) -> str:
    """Return the cause, and how sure it is."""
    title = without_clue(finding.title)
    cause, is_certain = _why(title), finding.confidence == "certain"
    if finding.claim.is_cause_unknown:
        return Phrase("The cause has not been identified.")
    if title != finding.title and not finding.symptom:  # the quotation that follows says more than the title
        return Phrase("The records show how {resource} failed, but do not prove why.", resource=finding.resource)
    if cause is not title and not _PRONOUN.search(cause):
        if is_certain:
            return Phrase("The evidence confirms the cause: {cause}.", cause=cause)
        return Phrase("The records point to this cause, but do not prove it: {cause}.", cause=cause)
    if is_certain:
        return Phrase("The evidence confirms the cause stated in the summary.")
    is_explained = finding.symptom or any(part.aspect in _EXPLAINING and part.proof for part in finding.parts)
    if not is_explained and any(failure.resource == finding.resource for failure in subject.failures):
        return Phrase("The records show how {resource} failed, but do not prove why.", resource=finding.resource)
    return Phrase("The records point to the cause given in the summary, but do not prove it.")


def _why(title: str) -> str:
    """Return the part of a title that names the cause; the whole title if it has no such part."""
    if isinstance(title, Phrase) and title.template is None and title.parts:
        why = _why(title.parts[0])
        return title if why is title.parts[0] else why
    return (title.words.get("why") or title) if isinstance(title, Phrase) else title


def _facts_of_cause(finding: Finding) -> Iterator[str]:
    """Yield the sentences on the cause that a line proves; the others hold for any such incident."""
    return (part.sentence for part in finding.parts if part.aspect is Aspect.CAUSE and part.proof)


def _unknowns(subject: Subject) -> Iterator[str]:
    report, finding = subject.report, subject.finding
    yield from (part.sentence for part in (finding.parts if finding else ()) if part.aspect is Aspect.OPEN)
    if subject.down:
        yield Phrase("Whether and when service was restored after the records end.")
    if any(gap.cause in (Cause.FAILURE, Cause.LOST_NODE) for gap in subject.gaps):
        yield Phrase(
            "When users were first affected. Downtime counts from when the cluster considered a service down; the service may"
            " have been unusable before that."
        )
    clones = multi_node_resources(subject.incident)
    if failed := list(dict.fromkeys(failure.resource for failure in subject.failures if failure.resource in clones)):
        yield Phrase("The downtime of {services}, which can run on several nodes.", services=list_text(failed))
    if not report.state.has_status:
        yield Phrase("The state of the cluster afterwards: no status output was collected.")
    if not has_logs(subject.incident):
        yield Phrase("What led up to the failure: no log was collected.")
    missing = (other for other in report.other_findings if other.claim.topic is Topic.MISSING_DATA)
    yield from (_sentence(other.title) for other in missing)

"""A finding as all outputs lay it out: a title of at most two lines, and its explanation in labelled parts."""

from collections.abc import Callable
from itertools import filterfalse, groupby
from textwrap import shorten
from typing import NamedTuple

from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.results.finding import Aspect, Basis, Finding, Part
from ha_report.translation import Phrase, with_words, words_in
from reports.summary.summary_data import Summary, Verdict

LONGEST_TITLE = 140  # characters: two lines of a terminal, or of the page on a laptop
LONGEST_LEAD = 440  # characters of a title that leads an output: what failed, a fact, and a whole quotation
SHORTEST_QUOTATION = 30  # characters that a title keeps of a message
_BUG_NUMBER = lazy_compile(r"^K-\d+:? ")
MIN_ROOM_FOR_QUOTATION = 70  # characters; with less, the quotation is dropped from the title
LABELS = {
    Aspect.CAUSE: Phrase("Cause"),
    Aspect.SAID: Phrase("The log says"),
    Aspect.DIFFERS: Phrase("What differs"),
    Aspect.CHANGED: Phrase("What changed"),
    Aspect.RULED_OUT: Phrase("Ruled out"),
    Aspect.OPEN: Phrase("Still open"),
    Aspect.IMPACT: Phrase("Impact"),
    Aspect.MEANING: Phrase("What it means"),
}


class LabelledParts(NamedTuple):
    """The parts of an explanation that share a label."""

    aspect: Aspect
    label: str
    parts: tuple[Part, ...]

    @property
    def text(self) -> str:
        """The sentences of all parts; for a quotation, only the quoted words."""
        return Phrase.joined(part.words or part.sentence for part in self.parts)


def labelled_parts(subject: Finding | Verdict) -> list[LabelledParts]:
    """Return the explanation of a finding or a verdict by label; without parts, all of it is the cause."""
    finding = subject.finding if isinstance(subject, Verdict) else subject
    if isinstance(subject, Verdict) and subject.is_healthy and finding is None and subject.cause:
        return [LabelledParts(Aspect.CAUSE, Phrase("Details"), (Part(Aspect.CAUSE, subject.cause),))]
    parts = finding.parts if finding and finding.parts else (Part(Aspect.CAUSE, subject.cause or ""),)
    runs = groupby((part for part in parts if part.sentence), lambda part: (part.aspect, _label(part, finding)))
    return [LabelledParts(aspect, label, tuple(run)) for (aspect, label), run in runs]


def parts_not_in_state_lines(subject: Finding | Verdict, summary: Summary) -> list[LabelledParts]:
    """Return the explanation without the impact that the state lines already report."""
    reported_facts = {fact for line in summary.state_lines if line.kind == "bad" for fact in line.facts}

    def is_reported(part: Part) -> bool:
        return part.aspect is Aspect.IMPACT and bool(part.facts) and reported_facts.issuperset(part.facts)

    return _without_parts(labelled_parts(subject), is_reported)


def parts_not_in_proof(subject: Finding | Verdict, summary: Summary) -> list[LabelledParts]:
    """Return the explanation without what the state lines and the deciding line already show."""
    shown = "".join(line.text for line in summary.proof(subject.evidence).deciding)
    return _without_parts(
        parts_not_in_state_lines(subject, summary), lambda part: bool(part.words and part.words in shown)
    )


def _without_parts(groups: list[LabelledParts], is_redundant: Callable[[Part], bool]) -> list[LabelledParts]:
    """Remove the redundant parts, and the groups that this leaves empty."""
    trimmed = (group._replace(parts=tuple(filterfalse(is_redundant, group.parts))) for group in groups)
    return [group for group in trimmed if group.parts]


def _label(part: Part, finding: Finding | None) -> str:
    if part.aspect is Aspect.CAUSE and finding and finding.claim.lacks_cause:
        return Phrase("Details")
    if part.aspect is Aspect.SAID and part.speaker and part.words:
        return Phrase("{speaker} said", speaker=part.speaker)
    return LABELS[part.aspect]


def further_reading(finding: Finding) -> list[str]:
    """Return the references of a finding without ha-report's internal symptom and bug ids."""
    symptom_prefix = f"{finding.symptom}: "
    return [
        _BUG_NUMBER.sub("", reference) for reference in finding.references if not reference.startswith(symptom_prefix)
    ]


def without_quotation(title: str) -> str:
    """Return a title without the log message that was appended to it."""
    if not isinstance(title, Phrase):
        return title
    if title.template is None:
        return Phrase.joined(map(without_quotation, title.parts), title.gap)
    return title.words["title"] if title.words.keys() in ({"title", "words"}, {"title", "quotation"}) else title


def reword_failure(title: str, operation: str, predicate: str) -> str:
    """If a title reports a failure of `operation`, replace its verb phrase ("could not start") with `predicate`."""
    if not isinstance(title, Phrase) or title.number is not None or not title:
        return title
    if title.template is None:
        return Phrase.joined([reword_failure(title.parts[0], operation, predicate), *title.parts[1:]], title.gap)
    if "title" in title.words:  # another title, with something added to it
        inner = reword_failure(title.words["title"], operation, predicate)
        return Phrase(title.template, **{**title.words, "title": inner})
    if title.words.get("failed_operation") != operation:
        return title
    return Phrase(title.template, **{**title.words, "attempted": predicate})


def short_title(title: str, most: int = LONGEST_TITLE) -> str:
    """Shorten a title to about `most` characters, by cutting its longest message or dropping an appended quotation.

    Mask the title first: masking would not recognise half a secret.
    """
    if len(title) <= most:
        return title
    if len(without_quotation(title)) > most - MIN_ROOM_FOR_QUOTATION:
        title = without_quotation(title)
    longest = max((word for word in words_in([title]) if " " in word), key=len, default="")
    room = max(len(longest) - (len(title) - most), SHORTEST_QUOTATION)
    if len(longest) <= room:
        return title
    return with_words(title, lambda word: shorten(word, room, placeholder=" …") if word == longest else word)


def lead_title(title: str) -> str:
    """Return the title that stands above its own explanation.  It keeps the end of a quotation, which has the reason."""
    return short_title(title, LONGEST_LEAD)


def certainty_label(finding: Finding) -> str:
    """Return how sure the cause of a finding is, as a text to translate."""
    if finding.basis is Basis.QUOTED:
        return Phrase("in the program's words")
    if finding.basis is Basis.NONE:
        return Phrase("cause not known")
    return finding.confidence


def title_without_recovery(finding: Finding) -> str:
    """Return a title without its last part, which says by when the trouble was over."""
    title = finding.title
    if finding.claim.over_us is not None and isinstance(title, Phrase) and title.parts:
        return title.parts[0]
    return title

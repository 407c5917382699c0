"""A finding as all outputs lay it out: its explanation in labelled parts, and the labels beside its title."""

from collections.abc import Callable, Sequence
from itertools import filterfalse, groupby
from typing import NamedTuple

from ha_report.common.elision import elide_around_error
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase, with_words, words_in
from ha_report.facts.model import FactKind
from ha_report.incidents.account.model import AccountLink
from ha_report.results.claim import Basis
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import WHAT_LED_TO_IT, Aspect, Part
from reports.summary.answer_data import Headline, finding_of
from reports.summary.summary_data import Summary

LONGEST_TITLE = 140  # characters: two lines of a terminal, or of the page on a laptop
SHORTEST_QUOTATION = 50  # characters that a title keeps of a message
_BUG_NUMBER = lazy_compile(r"^K-\d+:? ")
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


def labelled_parts(subject: Finding | Headline) -> list[LabelledParts]:
    """Return the explanation of a finding or a headline by label; without parts, all of it is the cause."""
    finding = finding_of(subject)
    if isinstance(subject, Headline) and subject.is_healthy and finding is None and subject.cause:
        return [LabelledParts(Aspect.CAUSE, Phrase("Details"), (Part(Aspect.CAUSE, subject.cause),))]
    if finding and finding.wording.parts:
        parts = finding.wording.parts
    elif subject.cause:
        parts = (Part(Aspect.CAUSE, subject.cause),)
    else:
        return []
    runs = groupby((part for part in parts if part.sentence), lambda part: (part.aspect, _label(part, finding)))
    return [LabelledParts(aspect, label, tuple(run)) for (aspect, label), run in runs]


def parts_not_in_state_lines(subject: Finding | Headline, summary: Summary) -> list[LabelledParts]:
    """Return the explanation without the impact that the state lines already report."""

    def is_reported(part: Part) -> bool:
        return part.aspect is Aspect.IMPACT and bool(part.facts) and summary.wrong_now.issuperset(part.facts)

    return without_parts(labelled_parts(subject), is_reported)


def parts_not_in_account(groups: list[LabelledParts], links: Sequence[AccountLink]) -> list[LabelledParts]:
    """Return an explanation without the impact and the changes that the account beside it tells."""
    facts = {*link.statement.facts for link in links}
    lines = {*link.statement.sources for link in links if link.kind is FactKind.CHANGED}

    def is_shown_already(part: Part) -> bool:
        if part.aspect is Aspect.CHANGED and not part.is_trigger:
            return any((line.file, line.line) in lines for line in part.proof[:1])
        return part.aspect is Aspect.IMPACT and bool(part.facts) and facts.issuperset(part.facts)

    return without_parts(groups, is_shown_already)


def parts_not_in_proof(subject: Finding | Headline, summary: Summary) -> list[LabelledParts]:
    """Return the explanation without what the state lines and the deciding line already show."""
    shown = "".join(line.text for line in summary.proof(subject.evidence).deciding)
    return without_parts(
        parts_not_in_state_lines(subject, summary), lambda part: bool(part.words and part.words in shown)
    )


def without_parts(groups: list[LabelledParts], is_redundant: Callable[[Part], bool]) -> list[LabelledParts]:
    """Remove the redundant parts, and the groups that this leaves empty."""
    trimmed = (group._replace(parts=tuple(filterfalse(is_redundant, group.parts))) for group in groups)
    return [group for group in trimmed if group.parts]


def _label(part: Part, finding: Finding | None) -> str:
    if part.aspect is Aspect.CAUSE and finding and finding.claim.lacks_cause:
        return Phrase("Details")
    return speaker_label(part)


def speaker_label(part: Part) -> str:
    """Return who wrote a quoted message, or else the label of a part's aspect."""
    if part.aspect is Aspect.SAID and part.speaker and part.words:
        return Phrase("{speaker} said", speaker=part.speaker)
    return LABELS[part.aspect]


def further_reading(finding: Finding) -> list[str]:
    """Return the references of a finding without ha-report's internal symptom and bug ids."""
    symptom_prefix = f"{finding.symptom}: "
    return [
        _BUG_NUMBER.sub("", reference) for reference in finding.references if not reference.startswith(symptom_prefix)
    ]


def short_title(title: str, most: int = LONGEST_TITLE) -> str:
    """Fit a sentence into a row of about `most` characters.  Its longest message loses the middle, not the reason.

    Mask the title first: masking would not recognise half a secret.
    """
    if len(title) <= most:
        return title
    longest = max((word for word in words_in([title]) if " " in word), key=len, default="")
    room = max(len(longest) - (len(title) - most), SHORTEST_QUOTATION)
    if len(longest) <= room:
        return title
    return with_words(title, lambda word: elide_around_error(word, room) if word == longest else word)


def certainty_label(finding: Finding) -> str:
    """Return how sure the cause of a finding is, as a text to translate: certain, likely, unconfirmed or not known."""
    if finding.basis is Basis.NONE:
        if finding.wording.open_question and finding.wording.open_question != WHAT_LED_TO_IT:
            return finding.wording.open_question  # says which part of the cause is not known
        return Phrase("cause not known")
    if finding.basis is Basis.QUOTED or finding.confidence == "possible":
        return Phrase("unconfirmed")
    return finding.confidence


def row_title(finding: Finding) -> str:
    """Return a finding as a row of a list: its title and its outcome."""
    if finding.wording.outcome is None:
        return short_title(finding.title)
    return Phrase("{title} ({outcome})", title=short_title(finding.title), outcome=finding.wording.outcome)

"""A finding as all outputs lay it out: a title of at most two lines, and its explanation in labelled parts."""

from itertools import groupby
from textwrap import shorten
from typing import NamedTuple

from ha_report.files.safe_regex import when_used
from ha_report.incident.results.finding import Aspect, Finding, Part
from ha_report.translation import Phrase, with_words, words_in
from reports.summary.summary_data import Summary, Verdict

LONGEST_TITLE = 140  # characters: two lines of a terminal, or of the page on a laptop
SHORTEST_QUOTATION = 30  # characters that a title keeps of a message
_BUG_NUMBER = when_used(r"^K-\d+:? ")
ROOM_FOR_CLUE = 70  # characters from which the beginning of a quoted line is worth keeping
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
    """The parts of an explanation that stand under one label."""

    aspect: Aspect
    label: str
    parts: tuple[Part, ...]

    @property
    def text(self) -> str:
        """The sentences of all parts; of a quotation, the words alone."""
        return Phrase.joined(part.words or part.sentence for part in self.parts)


def labelled_parts(subject: Finding | Verdict) -> list[LabelledParts]:
    """Return the explanation of a finding or a verdict by label; without parts, all of it is the cause."""
    finding = subject.finding if isinstance(subject, Verdict) else subject
    if isinstance(subject, Verdict) and subject.is_healthy and finding is None and subject.cause:
        return [LabelledParts(Aspect.CAUSE, Phrase("Details"), (Part(Aspect.CAUSE, subject.cause),))]
    parts = finding.parts if finding and finding.parts else (Part(Aspect.CAUSE, subject.cause or ""),)
    runs = groupby((part for part in parts if part.sentence), lambda part: (part.aspect, _label(part)))
    return [LabelledParts(aspect, label, tuple(run)) for (aspect, label), run in runs]


def parts_below_state(subject: Finding | Verdict, summary: Summary) -> list[LabelledParts]:
    """Return the explanation without the impact that the state lines tell."""
    told = {fact for line in summary.answer if line.kind == "bad" for fact in line.facts}
    groups = []
    for group in labelled_parts(subject):
        is_impact = group.aspect is Aspect.IMPACT
        parts = tuple(part for part in group.parts if not (is_impact and part.facts and told.issuperset(part.facts)))
        if parts:
            groups.append(group._replace(parts=parts))
    return groups


def parts_beside_proof(subject: Finding | Verdict, summary: Summary) -> list[LabelledParts]:
    """Return the parts below the state lines, without the quotations that the deciding line shows."""
    shown = "".join(line.text for line in summary.proof(subject.evidence).deciding)
    groups = parts_below_state(subject, summary)
    return [group for group in groups if not all(part.words and part.words in shown for part in group.parts)]


def _label(part: Part) -> str:
    if part.aspect is Aspect.SAID and part.speaker and part.words:
        return Phrase("{speaker} said", speaker=part.speaker)
    return LABELS[part.aspect]


def further_reading(finding: Finding) -> list[str]:
    """Return the references of a finding without the ids by which ha-report itself knows symptoms and bugs."""
    own = f"{finding.symptom}: "
    return [_BUG_NUMBER.sub("", reference) for reference in finding.references if not reference.startswith(own)]


def without_clue(title: str) -> str:
    """Return a title without the words of a log that were added to it: "...; the log has: ..."."""
    if not isinstance(title, Phrase):
        return title
    if title.template is None:
        return Phrase.joined(map(without_clue, title.parts), title.gap)
    return title.words["title"] if title.words.keys() in ({"title", "words"}, {"title", "quotation"}) else title


def reworded(title: str, attempted: str, instead: str) -> str:
    """Return the title of a failure with other words for what was `attempted`, such as "could not start"."""
    if not isinstance(title, Phrase) or title.number is not None or not title:
        return title
    if title.template is None:
        return Phrase.joined([reworded(title.parts[0], attempted, instead), *title.parts[1:]], title.gap)
    if "title" in title.words:  # another title, with something added to it
        return Phrase(title.template, **{**title.words, "title": reworded(title.words["title"], attempted, instead)})
    is_meant = title.words.get("attempted") == attempted
    return Phrase(title.template, **{**title.words, "attempted": instead}) if is_meant else title


def short_title(title: str, most: int = LONGEST_TITLE) -> str:
    """Return a title of at most two lines: with its longest message cut, or without an added quotation that has no room.

    Call it on masked data: half a secret has no known look.
    """
    if len(title) <= most:
        return title
    if len(without_clue(title)) > most - ROOM_FOR_CLUE:
        title = without_clue(title)
    longest = max((word for word in words_in([title]) if " " in word), key=len, default="")
    room = max(len(longest) - (len(title) - most), SHORTEST_QUOTATION)
    if len(longest) <= room:
        return title
    return with_words(title, lambda word: shorten(word, room, placeholder=" …") if word == longest else word)

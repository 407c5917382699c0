"""Chooses the clues that stand under a headline, and lays them out with the finding's own parts.

The labels say only what a clue is.  The parts take turns, so that none pushes out another.
"""

from collections.abc import Iterable, Sequence
from datetime import timezone
from itertools import groupby
from typing import NamedTuple

from ha_report.files.masked_values import without_numbers
from ha_report.files.safe_regex import lazy_compile
from ha_report.logs.lines.message_form import elide_middle
from ha_report.results.finding import Aspect, Basis, Finding, Part
from ha_report.results.trouble_evidence import Clue, TroubleEvidence
from ha_report.times import TimeWord, microseconds
from ha_report.translation import Phrase, with_words
from reports.findings.labelled_parts import LABELS, LabelledParts, parts_not_in_proof
from reports.summary.summary_data import Summary, Verdict

MOST_CLUES = 12
_CLUES_FOR_CONFIRMED_CAUSE = 3
_MINOR_CLUES = 2  # of a part
_LONGEST_MESSAGE, _LONGEST_VALUE = 320, 160  # characters
_THING = lazy_compile(r"/[\w./@+-]*\w|\b\d+(?:\.\d+){3}\b")  # a path or an address
_TURNS = ("waited", "said", "differs", "unusual", "done")
_ASPECTS = {
    "said": Aspect.SAID,
    "unusual": Aspect.SAID,
    "done": Aspect.CHANGED,
    "differs": Aspect.DIFFERS,
    "waited": Aspect.SAID,
}
_LABELS = {"done": Phrase("Done before"), "waited": Phrase("Meanwhile")}
_PREFIX_LENGTH = 24  # characters of a message, such as its level, that a title may lack and still tell it


class _Entry(NamedTuple):
    aspect: Aspect
    label: str
    part: Part


def with_clues(
    groups: Sequence[LabelledParts], finding: Finding | None, most: int = MOST_CLUES, shown: Iterable[Part] = ()
) -> list[LabelledParts]:
    """Add up to `most` clues to the parts of a masked finding; none that these, its title or `shown` tell already."""
    if finding is None or finding.observed is None:
        return list(groups)
    entries = [_Entry(group.aspect, group.label, part) for group in groups for part in group.parts]
    told = [*shown, *(entry.part for entry in entries)]
    chosen = _chosen_clues(finding, finding.observed, told)[:most]
    for name, clues in finding.observed.parts.items():
        entries += [_entry_of(name, clue, finding.observed) for clue in clues if clue in chosen]
    passage = {line: number for number, clue in enumerate(finding.observed.said) for line in clue.proof}

    def place(entry: _Entry) -> tuple[int, int]:
        """Put the finding's own quotation where it stands in the passage."""
        numbers = (passage[line] for line in entry.part.proof if entry.aspect is Aspect.SAID and line in passage)
        default_place = -1 if entry.part in told else len(passage)
        return list(Aspect).index(entry.aspect), next(numbers, default_place)

    runs = groupby(sorted(entries, key=place), lambda entry: entry[:2])
    return [LabelledParts(aspect, label, tuple(entry.part for entry in run)) for (aspect, label), run in runs]


def parts_beside_proof(subject: Finding | Verdict, summary: Summary) -> list[LabelledParts]:
    """Return the explanation and the clues for a page, which also shows the deciding line."""
    deciding = [Part(Aspect.SAID, line.text) for line in summary.proof(subject.evidence).deciding]
    finding = subject.finding if isinstance(subject, Verdict) else subject
    return with_clues(parts_not_in_proof(subject, summary), finding, shown=deciding)


def _chosen_clues(finding: Finding, evidence: TroubleEvidence, told: Sequence[Part]) -> list[Clue]:
    """Return the clues that are worth their room, the most telling first."""
    places = {}
    for turn, name in enumerate(_TURNS):
        new = [clue for clue in _worthwhile(name, finding, evidence) if not _is_told(name, clue, finding, told)]
        for number, clue in enumerate(new):
            position = number // 2 if name == "said" else number
            # The service's own words get two turns for each of the others, and minor clues miss one.
            places[clue] = position + clue.is_minor, clue.is_minor, number, turn
    best = sorted(places, key=places.__getitem__)
    if finding.basis is Basis.CONFIRMED:
        return best[:_CLUES_FOR_CONFIRMED_CAUSE]
    return best


def _worthwhile(name: str, finding: Finding, evidence: TroubleEvidence) -> list[Clue]:
    """Return the clues of a part by rank.  The surer the cause of a failure, the closer to it they must be."""
    clues = sorted(evidence.parts[name], key=lambda clue: clue.rank)
    telling = [clue for clue in clues if not clue.is_minor]
    minor = [clue for clue in clues if clue.is_minor and not (telling and clue.program == "systemd")]
    if finding.basis is not Basis.CONFIRMED:
        if telling and finding.basis.names_cause:
            return telling
        return [*telling, *minor[:_MINOR_CLUES]]
    if finding.resource is None:  # why a machine went down is often in a line that does not sound like an error
        return [*telling, *minor[:_MINOR_CLUES]] if name == "unusual" else telling
    if name in ("said", "waited"):
        return telling
    if name in ("done", "differs") and (not finding.claim.faulty or finding.claim.faulty not in finding.title):
        return telling[:1]
    things = set(_THING.findall(" ".join((finding.title, *(clue.text for clue in evidence.said)))))
    return [clue for clue in telling if not things.isdisjoint(_THING.findall(clue.text))]


def _is_told(name: str, clue: Clue, finding: Finding, told: Sequence[Part]) -> bool:
    if clue.program is None:
        return any(_tells(part, name, clue) for part in told)
    words = " ".join(clue.text.split()).rstrip(".! ")
    ending = words[min(_PREFIX_LENGTH, len(words) // 3) :]
    passage = " ".join(part.words for part in told if part.words)  # a message may be quoted line by line
    texts = (finding.title, passage, *(part.words or part.sentence for part in told))
    is_quoted = any(part.words and clue.proof[-1] in part.proof and "…" not in part.words for part in told)
    return is_quoted or any(ending in " ".join(text.split()) for text in texts)


def _tells(part: Part, name: str, clue: Clue) -> bool:
    """Say whether a part rests on the same lines as a clue.  That a file changed or differs does not tell how."""
    if set(part.proof).isdisjoint(clue.proof):
        return False
    if (setting := clue.proof[0].text.strip()) in clue.text:
        return setting in part.sentence
    is_comparison = name == "differs" and len(clue.proof) > 1
    return not (is_comparison and part.aspect is Aspect.CHANGED)


def _entry_of(name: str, clue: Clue, evidence: TroubleEvidence) -> _Entry:
    aspect = _ASPECTS[name]
    if clue.program is None:
        sentence = with_words(clue.text, _short_value)
        if name == "done":
            sentence = Phrase.joined((_time_word(clue, evidence), sentence))
        label = _LABELS.get(name, LABELS[aspect])
        return _Entry(aspect, label, Part(aspect, sentence, clue.proof))
    words = elide_middle(" ".join(clue.text.split()), _LONGEST_MESSAGE)
    if name == "unusual":
        quotation = Phrase("{label}: {text}", label=clue.program, text=Phrase("“{words}”", words=words))
        sentence = Phrase.joined((_time_word(clue, evidence), quotation))
        return _Entry(aspect, Phrase("Shortly before"), Part(aspect, sentence, clue.proof))
    label = Phrase("{speaker} said", speaker=clue.program) if clue.time else Phrase("End of {log}", log=clue.program)
    return _Entry(aspect, label, Part(aspect, words, clue.proof, speaker=clue.program, words=words))


def _short_value(word: str) -> str:
    if isinstance(word, TimeWord):
        return word
    return elide_middle(without_numbers(word), _LONGEST_VALUE)


def _time_word(clue: Clue, evidence: TroubleEvidence) -> str:
    """Return the time of a clue in the zone that it has; with the date if that is not the trouble's."""
    if clue.time is None:
        return ""
    is_other_day = clue.time.date() != evidence.time.date()
    return TimeWord(microseconds(clue.time), dated=is_other_day, zone=clue.time.tzinfo or timezone.utc)

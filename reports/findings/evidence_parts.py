"""Lays out the chosen clues of a finding with its own parts.  The labels say only what a clue is."""

from collections.abc import Collection, Iterator, Sequence
from datetime import UTC
from itertools import groupby
from typing import NamedTuple

from ha_report.cluster.model.core import Evidence
from ha_report.common.elision import elide_middle
from ha_report.common.phrases import abbreviated_list
from ha_report.common.times import TimeWord, microseconds
from ha_report.common.translation import Phrase, with_words
from ha_report.files.masked_values import without_numbers
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.trouble_evidence import Clue, EmptySearch, TroubleEvidence
from reports.findings.labelled_parts import LABELS, LabelledParts, parts_not_in_proof
from reports.summary.answer_data import Headline, finding_of
from reports.summary.summary_data import Summary

MOST_CLUES = 12
_LONGEST_MESSAGE, _LONGEST_VALUE = 320, 160  # characters
_EXIT_REASON_MARKER = "ocf-exit-reason:"
_ASPECTS = {
    "said": Aspect.SAID,
    "unusual": Aspect.SAID,
    "done": Aspect.CHANGED,
    "differs": Aspect.DIFFERS,
    "waited": Aspect.SAID,
}
_LABELS = {"done": Phrase("Recent activity"), "waited": Phrase("Meanwhile")}


class _Entry(NamedTuple):
    aspect: Aspect
    label: str
    part: Part


def with_clues(
    groups: Sequence[LabelledParts],
    finding: Finding | None,
    most: int = MOST_CLUES,
    shown: Collection[Evidence] = (),
    *,
    has_bystanders: bool = True,
) -> list[LabelledParts]:
    """Add the `most` best clues to the parts of a masked finding, except messages whose lines are `shown` anyway."""
    if finding is None or finding.observed is None:
        return list(groups)
    entries = [_Entry(group.aspect, group.label, part) for group in groups for part in group.parts]
    chosen = {
        clue.place: _entry_of(name, clue, finding.observed)
        for name, clues in finding.observed.parts.items()
        for clue in clues
        if clue.place is not None and clue.place < most and not _is_shown(clue, shown)
        if has_bystanders or not clue.is_bystander
    }
    entries += [chosen[place] for place in sorted(chosen)]
    if search := finding.observed.empty_search:
        entries += _search_entries(search, finding.observed, names_logs=has_bystanders)
    # Within an aspect, the finding's own parts come first, and then each label where its best clue stands.
    labels = list(dict.fromkeys(entry[:2] for entry in entries))
    entries.sort(key=lambda entry: (list(Aspect).index(entry.aspect), labels.index(entry[:2])))
    runs = groupby(entries, lambda entry: entry[:2])
    return [LabelledParts(aspect, label, tuple(entry.part for entry in run)) for (aspect, label), run in runs]


def _search_entries(search: EmptySearch, evidence: TroubleEvidence, *, names_logs: bool) -> Iterator[_Entry]:
    for clue in search.last_lines:
        yield _entry_of("unusual", clue, evidence)._replace(label=Phrase("Its last lines"))
    if not names_logs:
        return
    names = dict.fromkeys(path.rpartition("/")[2] for path in search.logs)
    yield _Entry(Aspect.OPEN, Phrase("Logs searched"), Part(Aspect.OPEN, abbreviated_list(list(names))))


def _is_shown(clue: Clue, shown: Collection[Evidence]) -> bool:
    return clue.program is not None and all(line in shown for line in clue.proof)


def parts_beside_proof(subject: Finding | Headline, summary: Summary) -> list[LabelledParts]:
    """Return the explanation and the clues for a page, which also shows the deciding line."""
    deciding = summary.proof(subject.evidence).deciding
    finding = finding_of(subject)
    return with_clues(parts_not_in_proof(subject, summary), finding, shown=deciding)


def _entry_of(name: str, clue: Clue, evidence: TroubleEvidence) -> _Entry:
    aspect = Aspect.CHANGED if clue.is_change else _ASPECTS[name]
    if clue.program is None:
        sentence = with_short_values(clue.text)
        if name == "done":
            sentence = Phrase.joined((_time_word(clue, evidence), sentence))
        label = _LABELS.get(name, LABELS[aspect])
        return _Entry(aspect, label, Part(aspect, sentence, clue.proof))
    words = elide_middle(" ".join(clue.text.replace(_EXIT_REASON_MARKER, "").split()), _LONGEST_MESSAGE)
    if name == "unusual":
        writer = Phrase("{resource} on {node}", resource=clue.program, node=clue.node) if clue.node else clue.program
        quotation = Phrase("{label}: {text}", label=writer, text=Phrase("“{words}”", words=words))
        sentence = Phrase.joined((_time_word(clue, evidence), quotation))
        return _Entry(aspect, Phrase("Shortly before"), Part(aspect, sentence, clue.proof))
    label = Phrase("{speaker} said", speaker=clue.program) if clue.time else Phrase("End of {log}", log=clue.program)
    return _Entry(aspect, label, Part(aspect, words, clue.proof, speaker=clue.program, words=words))


def with_short_values(sentence: str) -> str:
    """Return a masked sentence of ours with its long values, such as a command, cut in the middle."""
    return with_words(sentence, _short_value)


def _short_value(word: str) -> str:
    if isinstance(word, TimeWord):
        return word
    return elide_middle(without_numbers(word), _LONGEST_VALUE)


def _time_word(clue: Clue, evidence: TroubleEvidence) -> str:
    """Return the time of a clue in the zone that it has; with the date unless it is that of the trouble and of the report."""
    if clue.time is None:
        return ""
    is_other_day = any(time.date() != clue.time.date() for time in (evidence.time, evidence.as_of) if time)
    return TimeWord(microseconds(clue.time), dated=is_other_day, zone=clue.time.tzinfo or UTC)

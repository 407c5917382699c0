"""Recognises a message that several logs or programs have passed on, each with its own frame."""

from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import words_in
from ha_report.results.finding_wording import Aspect, Part
from reports.findings.labelled_parts import LabelledParts, without_parts

_WORD = lazy_compile(r"[\w/.-]*\w")
_PASSAGE_LENGTH = 8  # words; the text of an errno, which different messages share, is shorter


def without_repeated_messages(groups: list[LabelledParts], quoted: Part | None) -> list[LabelledParts]:
    """Drop each message that has a passage of the `quoted` one, or of one before it."""
    seen = _passages(quoted) if quoted else set()

    def is_repeat(part: Part) -> bool:
        passages = _passages(part)
        if not seen.isdisjoint(passages):
            return True
        seen.update(passages)
        return False

    return without_parts(groups, is_repeat)


def _passages(part: Part) -> set[tuple[str, ...]]:
    # A bystander's message is the last value of its sentence, after its time and its program.
    values = words_in([part.sentence]) if part.aspect is Aspect.SAID else []
    words = _WORD.findall(part.words or "".join(values[-1:]))
    if part.words and 0 < len(words) < _PASSAGE_LENGTH:
        return {(part.speaker or "", *words)}
    return {tuple(words[start : start + _PASSAGE_LENGTH]) for start in range(len(words) - _PASSAGE_LENGTH + 1)}

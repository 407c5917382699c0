"""Judges words that signs join, such as sap-prod-db or admin@2024, as a whole: known parts make no known name.

A run of joined words may be cut only where the software joins things itself, as in fail-count-web#start_0.  Each piece
between two cuts must be one word, or a compound that the software has.  The values of digits do not matter.
"""

from collections.abc import Collection, Iterator
from functools import lru_cache
from itertools import pairwise
from typing import NamedTuple

from collectors.redaction.vocabulary.affixes import AFFIX, BESIDE_RESOURCE, KINDS_OF_RESOURCES, UNITS_OF_PATHS
from collectors.redaction.vocabulary.terms import is_term, joins_anything
from collectors.redaction.vocabulary.tokens import MAX_JOINED, Token, runs_in, tokens_in
from collectors.redaction.vocabulary.words import Vocabulary, as_compound, software_compounds
from ha_report.common.safe_regex import lazy_compile

Span = tuple[int, int]
_CACHED_RUNS = 1 << 16
_AS_ZEROS = str.maketrans("123456789", "0" * 9)
_HAS_WORD = lazy_compile(
    r"(?<![^\W_])(?![fF]{4})[^\W\d_]{2}|[G-Zg-z]0+\W[A-Za-z]0"
)  # or r12-u07, but not 10s, x64 or 0x1f


class _Piece(NamedTuple):
    """The best way to cut a run up to some word."""

    unknown_words: int
    unknown: tuple[Span, ...]


class Compounds:
    """Finds the unknown compounds in the lines of one bundle, which have zeros for their digits."""

    def __init__(self, vocabulary: Vocabulary, names: Collection[str], resources: Collection[str]) -> None:
        """Take the `names` that are replaced anywhere, in lower case, and the ids of the `resources`."""
        self._vocabulary, self._names = vocabulary, names
        self._in_run = lru_cache(_CACHED_RUNS)(self._unknown_in_run)
        ids = {name.translate(_AS_ZEROS) for name in resources}
        ids -= {f"{name}-0" for name in ids}  # the nodes of a bundle
        self._unknown_by_id = {name: self._unknown_in_id(name) for name in ids}

    def unknown_in(self, line: str, tokens: list[Token]) -> Iterator[Span]:
        """Yield the spans of the unknown compounds among the `tokens` of `line`."""
        for run in runs_in(line, tokens):
            offset = run[0].begin
            yield from ((offset + begin, offset + end) for begin, end in self._in_run(line[offset : run[-1].end]))

    def _unknown_in_id(self, name: str) -> tuple[Span, ...]:
        """Return the unknown compounds in the id of a resource.  That of vip_sap_prod is sap_prod, and g_web has none."""
        unknown: list[Span] = []
        for run in runs_in(name, tokens_in(name)):
            kinds = {index for index, word in enumerate(run) if len(word.text) == 1 and word.text != "0"}
            kinds |= {index for index, word in enumerate(run) if word.text.lower().rstrip("0") in KINDS_OF_RESOURCES}
            unknown += self._best_cut(name, run, self._cuts(name, run) | kinds | {index + 1 for index in kinds}, {})
        return tuple(unknown)

    def _unknown_in_run(self, text: str) -> tuple[Span, ...]:
        """Return the unknown compounds of one run.  A resource has the same ones wherever it stands."""
        run = tokens_in(text)
        if text in self._unknown_by_id:
            return self._unknown_by_id[text]
        cuts, resources = self._cuts(text, run), dict(self._resources_in(text, run))
        for first, after in resources.items():
            is_renamed = bool(self._unknown_by_id[text[run[first].begin : run[after - 1].end]])
            if is_renamed or (first and _is_beside_resource(run, first - 1, resources)):
                cuts.add(first)
            if is_renamed or (after < len(run) and _is_beside_resource(run, after, resources)):
                cuts.add(after)
            if is_renamed:
                cuts -= set(range(first + 1, after))
        return self._best_cut(text, run, cuts, resources)

    def _resources_in(self, text: str, run: list[Token]) -> Iterator[Span]:
        """Yield the index of the first word of each resource in `run`, and that after its last."""
        first = 0
        while first < len(run):
            ends = range(min(len(run), first + MAX_JOINED), first, -1)
            after = next(
                (end for end in ends if text[run[first].begin : run[end - 1].end] in self._unknown_by_id), None
            )
            if after:
                yield first, after
            first = after or first + 1

    def _cuts(self, text: str, run: list[Token]) -> set[int]:
        """Return the indexes of the words before which `run` may be cut."""
        cuts = {0, len(run)}
        index_after = {word.end: index + 1 for index, word in enumerate(run)}
        for first, word in enumerate(run):
            if self._stands_apart(word):
                cuts |= {first, first + 1}
            if first and as_compound(text[run[first - 1].begin : word.end]) in software_compounds().pairs:
                cuts.add(first)
            if (affix := AFFIX.match(text, word.begin)) and affix.end() in index_after:
                cuts |= {first, index_after[affix.end()]}
            for last in run[first + 1 : first + MAX_JOINED]:
                if self._is_looked_for(text[word.begin : last.end]):
                    after = index_after[last.end]
                    is_numbered = any(
                        each.text.isdigit() for each in (*run[first - 1 : first], *run[after : after + 1])
                    )
                    cuts |= set() if is_numbered else {first, after}
        return cuts | set(_weak_joints(text, run, cuts))

    def _stands_apart(self, word: Token) -> bool:
        """Return whether `word` is replaced by itself, or is a pseudonym, a device or a release."""
        if word.is_groups or word.text.lower() in self._names or joins_anything(word.text):
            return True
        if word.text.isalpha():
            return not self._vocabulary.may_keep(word.text) and not is_term(word.text, self._vocabulary)
        return not word.text.isdigit() and not is_term(word.text, self._vocabulary)

    def _is_looked_for(self, compound: str) -> bool:
        """Return whether ha-report looks for `compound`, as for fail-count.  It stays in a name, unless that only numbers it."""
        return "0" not in compound and compound in self._vocabulary.free

    def _best_cut(self, text: str, run: list[Token], cuts: set[int], resources: dict[int, int]) -> tuple[Span, ...]:
        """Return the unknown pieces of `run`, if it is cut at some of `cuts` so that they have the fewest words."""
        places = sorted(cuts)
        best = {0: _Piece(0, ())}
        for number, (previous, after) in enumerate(pairwise(places), 1):
            span = run[previous].begin, run[after - 1].end
            choices = [_Piece(best[previous].unknown_words + after - previous, (*best[previous].unknown, span))]
            for first in places[max(0, number - MAX_JOINED) : number]:
                begin, end = run[first].begin, run[after - 1].end
                if resources.get(first) == after:
                    inside = ((begin + start, begin + stop) for start, stop in self._unknown_by_id[text[begin:end]])
                    choices.append(_Piece(best[first].unknown_words, (*best[first].unknown, *inside)))
                elif first + 1 == after or self._is_known(text, begin, end):
                    choices.append(best[first])
            best[after] = min(choices)
        return best[len(run)].unknown

    def _is_known(self, text: str, begin: int, end: int) -> bool:
        piece = text[begin:end]
        if not _HAS_WORD.search(piece) or ((affix := AFFIX.match(text, begin)) and affix.end() == end):
            return True
        compound = as_compound(piece)
        spellings = {compound}
        if "0" not in compound:  # at the start of a sentence, or as a constant
            spellings.add(compound.lower() if compound.isupper() else compound[0].lower() + compound[1:])
        return any(each in software_compounds().whole or each in self._vocabulary.free for each in spellings)


def _weak_joints(text: str, run: list[Token], cuts: set[int]) -> Iterator[int]:
    """Yield the indexes of the words before which a weaker sign joins two names, as in vg_data-lv_data and totem.token_hold."""
    signs = ["", *(text[left.end : right.begin] for left, right in pairwise(run)), ""]
    for index in range(1, len(run)):
        beside = {signs[other] for other in (index - 1, index + 1) if other not in cuts}
        if (signs[index] == "." and beside & {"-", "_"}) or (
            signs[index] == "-" and ("_" in beside or text.endswith(UNITS_OF_PATHS))
        ):
            yield index


def _is_beside_resource(run: list[Token], index: int, resources: dict[int, int]) -> bool:
    """Return whether the word at `index` is one of another resource, or one that the tools put beside a resource."""
    return run[index].text in BESIDE_RESOURCE or index in resources or index + 1 in resources.values()

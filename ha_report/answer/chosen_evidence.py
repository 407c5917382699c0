"""Chooses the clues that stand under a finding's title, once for all outputs.

The parts of the evidence (`_TURNS`) take turns, so that none crowds out the others.  If the cause is known, a clue
that mentions none of its objects is marked as a bystander: it is probably unrelated.
"""

from collections.abc import Callable, Collection, Iterable, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import words_in
from ha_report.evidence.last_lines import empty_search_for
from ha_report.evidence.on_trouble import evidence_on
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.incidents.cause_objects import CauseObjects, objects_of_cause
from ha_report.incidents.decided_troubles import as_decided, trouble_of_finding
from ha_report.logs.lines.message_form import clause_of, without_varying_numbers
from ha_report.results.finding import Aspect, Basis, Finding, Part, Topic
from ha_report.results.trouble_evidence import Clue, TroubleEvidence

_CLUES_FOR_KNOWN_CAUSE = 3
_MINOR_CLUES = 2  # of a part
_TURNS = ("waited", "said", "differs", "unusual", "done")
_UNIT_END = lazy_compile(r"process exited, code=\w+, status=\d")
_GIST_LENGTH = 100  # characters
_PREFIX_LENGTH = 24  # characters of a message, such as its level, that a quotation may lack and still stand for it


def with_evidence(data: ClusterData, findings: Sequence[Finding]) -> list[Finding]:
    """Add the evidence on its trouble to each finding."""
    completed = list(findings)
    for index, finding in enumerate(findings):
        if finding.observed:
            continue
        trouble = shown_trouble(data, finding)
        if trouble is None:
            continue
        evidence = evidence_on(*as_decided(data, finding, trouble)).clues
        if not evidence:
            continue
        judged = _with_bystanders(finding, evidence, objects_of_cause(data, finding))
        observed = _with_places(finding, data.series.citing_kept_files(judged))
        if _has_found_nothing(finding, evidence):
            observed = observed._replace(empty_search=empty_search_for(data, trouble))
        completed[index] = finding._replace(observed=observed)
    return completed


def _has_found_nothing(finding: Finding, evidence: TroubleEvidence) -> bool:
    """Say whether a finding has no cause, no part of one, and no message to quote."""
    has_message = evidence.said or any(part.words for part in finding.parts)
    return finding.basis is Basis.NONE and not (has_message or finding.open_question)


def shown_trouble(data: ClusterData, finding: Finding) -> Trouble | None:
    """Return the trouble of a finding, unless its own lines say it all: a lone message, a warning, a Heartbeat script."""
    trouble = trouble_of_finding(data, finding)
    if trouble is None or trouble.kind is TroubleKind.MESSAGE:
        return None
    is_warning = finding.claim.topic is Topic.MESSAGE and finding.severity != "error"
    is_script = trouble.kind is TroubleKind.OPERATION and trouble.failure is None
    return None if is_warning or is_script else trouble


def _with_bystanders(finding: Finding, evidence: TroubleEvidence, objects: CauseObjects | None) -> TroubleEvidence:
    """Mark the clues that a first screen leaves out."""
    if objects is None:
        quoted = {part.speaker for part in finding.parts if part.words}  # such a program is no bystander
        unusual = []
        for clue in evidence.unusual:
            unusual.append(clue._replace(is_bystander=False) if clue.program in quoted else clue)
        return evidence._replace(unusual=tuple(unusual))

    def judged(name: str, clues: Sequence[Clue]) -> Iterable[Clue]:
        for clue in clues:
            yield clue if objects.shares_clue(name, clue) else clue._replace(is_bystander=True)

    return _with_parts(evidence, judged)


def _with_places(finding: Finding, evidence: TroubleEvidence) -> TroubleEvidence:
    """Number the chosen clues in the order of display.  Bystanders come last, and displace no other clue."""

    def without_bystanders(_name: str, clues: Sequence[Clue]) -> list[Clue]:
        return [clue for clue in clues if not clue.is_bystander]

    chosen = _chosen_clues(finding, _with_parts(evidence, without_bystanders))
    if finding.basis.names_cause:
        chosen = chosen[:_CLUES_FOR_KNOWN_CAUSE]
    chosen += [clue for clue in _chosen_clues(finding, evidence) if clue.is_bystander]
    places = {clue: place for place, clue in enumerate(chosen)}

    def numbered(_name: str, clues: Sequence[Clue]) -> list[Clue]:
        return [clue._replace(place=places.get(clue)) for clue in clues]

    return _with_parts(evidence, numbered)


def _with_parts(evidence: TroubleEvidence, new: Callable[[str, Sequence[Clue]], Iterable[Clue]]) -> TroubleEvidence:
    """Return the evidence with the clues of each part replaced by `new(name of the part, its clues)`."""
    parts = {name: tuple(new(name, clues)) for name, clues in evidence.parts.items()}
    return TroubleEvidence(evidence.time, evidence.has_logs, empty_search=None, as_of=evidence.as_of, **parts)


class _ClueOrder(NamedTuple):
    """The sort key of a chosen clue."""

    round: int
    is_minor: bool
    rank_in_part: int
    turn_of_part: int


def _chosen_clues(finding: Finding, evidence: TroubleEvidence) -> list[Clue]:
    """Return the clues that are worth showing, the most revealing first."""
    order: dict[Clue, _ClueOrder] = {}
    for turn, name in enumerate(_TURNS):
        clues = []
        for clue in _worthwhile(name, finding, evidence):
            if not _is_in_explanation(name, clue, finding.parts):
                clues.append(clue)
        clues_per_round = 2 if name == "said" else 1  # the service's own messages get two turns
        for rank, clue in enumerate(_without_repeats(clues, finding)):
            round_number = rank // clues_per_round
            if clue.is_minor:
                round_number += 1
            order[clue] = _ClueOrder(round_number, clue.is_minor, rank, turn)
    return sorted(order, key=order.__getitem__)


def _worthwhile(name: str, finding: Finding, evidence: TroubleEvidence) -> list[Clue]:
    """Return the clues of a part by rank."""
    clues = sorted(evidence.parts[name], key=lambda clue: clue.rank)
    major = [clue for clue in clues if not clue.is_minor]
    minor = [clue for clue in clues if clue.is_minor][:_MINOR_CLUES]
    if finding.resource is None:  # why a machine went down is often in a line that does not sound like an error
        is_open = name == "said" and not finding.is_cause_settled
        return [*major, *minor] if name == "unusual" or is_open else major
    return [*major, *_minor_clues(name, finding, evidence)]


def _minor_clues(name: str, finding: Finding, evidence: TroubleEvidence) -> list[Clue]:
    """Return the best minor clues of a part: what people did and, if the cause is unknown, messages that are no errors."""
    is_remark_beside_cause = finding.basis.names_cause and name != "done"
    if name == "differs" or is_remark_beside_cause:
        return []
    minor = [clue for clue in evidence.parts[name] if clue.is_minor]
    minor.sort(key=lambda clue: clue.rank)
    if name == "done":
        return [clue for clue in minor if clue.is_by_person][:_MINOR_CLUES]
    has_complaint = any(not clue.is_minor and clue.program != "systemd" for clue in evidence.said)
    is_unexplained = finding.basis is Basis.NONE and not finding.open_question
    may_be_in_remark = name == "said" and is_unexplained  # the complaints have led nowhere
    return minor[:_MINOR_CLUES] if may_be_in_remark or not has_complaint else []


def _without_repeats(clues: Sequence[Clue], finding: Finding) -> list[Clue]:
    """Drop the messages that say no more than the headline, a quotation of the finding, or a better clue."""
    gists = {_gist(part.words) for part in finding.parts if part.words}
    kept = []
    for clue in clues:
        if clue.program is None:
            kept.append(clue)
        elif not _is_in_cause(clue, finding):
            gist = _gist(clue.text)
            if not _starts_with_any(gist, gists):
                kept.append(clue)
                gists.add(gist)
    return kept


def _starts_with_any(gist: str, known_gists: Collection[str]) -> bool:
    return any(known and gist.startswith(known) for known in known_gists)


def _gist(message: str) -> str:
    """Return the beginning of a message without its tags and numbers; empty if that is too little to compare."""
    gist = " ".join(without_varying_numbers(clause_of(message)).split())[:_GIST_LENGTH]
    return gist if len(gist) >= _PREFIX_LENGTH else ""


def _is_in_cause(clue: Clue, finding: Finding) -> bool:
    """Say whether a message is the source of the chosen cause, or of how the process ended."""
    tested = finding.claim.reasoning.tested
    if clue.program == "systemd" and _UNIT_END.search(clue.text):
        return any(each.kind == "ending" for each in tested) or clue.proof[0] in finding.evidence
    taken = " ".join(words_in(finding.claim.chosen_clauses))  # what the cause took from the files
    words = " ".join(clause_of(clue.text).split())
    has_quoted_line = any(part.words and not set(part.proof).isdisjoint(clue.proof) for part in finding.parts)
    is_quoted_in_part = has_quoted_line and words[-_PREFIX_LENGTH:] in taken
    return words in taken or is_quoted_in_part


def _is_in_explanation(name: str, clue: Clue, parts: Sequence[Part]) -> bool:
    """Say whether the `parts` of a finding's explanation already say what a clue says."""
    if clue.program is None:
        return any(_covers(part, name, clue) for part in parts)
    words = " ".join(clue.text.split()).rstrip(".! ")
    ending = words[min(_PREFIX_LENGTH, len(words) // 3) :]
    quotations, texts = [], []
    for part in parts:
        if part.words:
            if "…" not in part.words and clue.proof[-1] in part.proof:
                return True  # the part quotes this very line in full
            quotations.append(part.words)
        texts.append(part.words or _taken_from_files(part))
    texts.append(" ".join(quotations))  # a message may be quoted line by line
    return any(ending in " ".join(text.split()) for text in texts)


def _covers(part: Part, name: str, clue: Clue) -> bool:
    """Say whether a part rests on the same lines as a clue.  That a file changed or differs does not say how."""
    if set(part.proof).isdisjoint(clue.proof):
        return False
    setting = clue.proof[0].text.strip()
    if setting in clue.text:
        return setting in _taken_from_files(part)
    is_comparison = name == "differs" and len(clue.proof) > 1
    return not (is_comparison and part.aspect is Aspect.CHANGED)


def _taken_from_files(part: Part) -> str:
    """Return the values that a part's sentence is filled with, which do not depend on its wording."""
    return " ".join(words_in([part.sentence]))

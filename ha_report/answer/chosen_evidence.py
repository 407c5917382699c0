"""Chooses the clues that stand under a finding's title, once for all outputs.

The clues come in sections, such as what was "said" and what was "done".  The sections take turns, so that none crowds
out the others.  If the cause is known, a clue that mentions none of its objects is marked as a bystander: it is probably
unrelated.  A "part" here is always a `Part` of the finding's explanation, which the clues should not repeat.

The other sections are what an operation "waited" for, what "differs" between nodes, and what was "unusual". A clue is
"minor" if it is neither a complaint nor about the service. Its `place` is its position in the display; a clue without
one is not chosen. The "objects" of a cause are the things that it is about, such as a path or a port.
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
from ha_report.results.claim import Basis, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.trouble_evidence import Clue, TroubleEvidence

_CLUES_FOR_KNOWN_CAUSE = 3
_MAX_MINOR_CLUES = 2  # of a section
_SECTIONS_IN_TURN = ("waited", "said", "differs", "unusual", "done")
_UNIT_END = lazy_compile(r"process exited, code=\w+, status=\d")
# Lengths in characters.
_MAX_GIST_LENGTH = 100
_MIN_GIST_LENGTH = 24  # a shorter gist is too little to compare
_QUOTED_TAIL_LENGTH = 24  # a cause that has this much of the end of a message counts as quoting it
_MAX_OMITTED_PREFIX = 24  # a quotation may lack the beginning of a message, such as its level, and still stand for it


def with_evidence(data: ClusterData, findings: Sequence[Finding]) -> list[Finding]:
    """Return `findings`, each with the clues around the finding's trouble filled in as `observed`."""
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
        if finding.claim.reasoning.was_told_to_stop:
            judged = _without_faults_of_service(judged)
        observed = _with_places(finding, data.series.citing_kept_files(judged))
        if _has_found_nothing(finding, evidence):
            observed = observed._replace(empty_search=empty_search_for(data, trouble))
        completed[index] = finding._replace(observed=observed)
    return completed


def _has_found_nothing(finding: Finding, evidence: TroubleEvidence) -> bool:
    """Say whether a finding has no cause, no open question, and no message to quote."""
    has_message = evidence.said or any(part.words for part in finding.wording.parts)
    return finding.basis is Basis.NONE and not (has_message or finding.wording.open_question)


def shown_trouble(data: ClusterData, finding: Finding) -> Trouble | None:
    """Return the trouble whose clues are shown under `finding`, or None.

    A lone message, a warning and a Heartbeat script get no clues, as the finding's own lines say it all.
    """
    trouble = trouble_of_finding(data, finding)
    if trouble is None or trouble.kind is TroubleKind.MESSAGE:
        return None
    is_warning = finding.claim.topic is Topic.MESSAGE and finding.severity != "error"
    is_script = trouble.kind is TroubleKind.OPERATION and trouble.failure is None
    return None if is_warning or is_script else trouble


def _with_bystanders(finding: Finding, evidence: TroubleEvidence, objects: CauseObjects | None) -> TroubleEvidence:
    """Return `evidence` with the clues that mention none of the cause's `objects` marked as bystanders.

    Without known objects, no clue is newly marked, and the unusual messages of a program that `finding` quotes lose the
    mark.
    """
    if objects is None:
        quoted = {part.speaker for part in finding.wording.parts if part.words}  # such a program is no bystander
        unusual = []
        for clue in evidence.unusual:
            unusual.append(clue._replace(is_bystander=False) if clue.program in quoted else clue)
        return evidence._replace(unusual=tuple(unusual))

    def judged(section: str, clues: Sequence[Clue]) -> Iterable[Clue]:
        for clue in clues:
            yield clue if objects.shares_clue(section, clue) else clue._replace(is_bystander=True)

    return _map_sections(evidence, judged)


def _without_faults_of_service(evidence: TroubleEvidence) -> TroubleEvidence:
    """Mark the complaints and the differing files of a service as bystanders: it ran until it was told to stop."""

    def judged(section: str, clues: Sequence[Clue]) -> Iterable[Clue]:
        for clue in clues:
            yield clue._replace(is_bystander=True) if section in ("said", "differs") else clue

    return _map_sections(evidence, judged)


def _with_places(finding: Finding, evidence: TroubleEvidence) -> TroubleEvidence:
    """Return `evidence` with the chosen clues numbered for display.  Bystanders come last, displacing no other clue."""

    def without_bystanders(_section: str, clues: Sequence[Clue]) -> list[Clue]:
        return [clue for clue in clues if not clue.is_bystander]

    chosen = _chosen_clues(finding, _map_sections(evidence, without_bystanders))
    if finding.basis.names_cause:
        chosen = chosen[:_CLUES_FOR_KNOWN_CAUSE]
    chosen += [clue for clue in _chosen_clues(finding, evidence) if clue.is_bystander]
    places = {clue: place for place, clue in enumerate(chosen)}

    def numbered(_section: str, clues: Sequence[Clue]) -> list[Clue]:
        return [clue._replace(place=places.get(clue)) for clue in clues]

    return _map_sections(evidence, numbered)


def _map_sections(evidence: TroubleEvidence, new: Callable[[str, Sequence[Clue]], Iterable[Clue]]) -> TroubleEvidence:
    """Return the evidence with the clues of each section replaced by `new(section, clues)`."""
    sections = {section: tuple(new(section, clues)) for section, clues in evidence.parts.items()}
    return TroubleEvidence(evidence.time, evidence.has_logs, empty_search=None, as_of=evidence.as_of, **sections)


class _ClueOrder(NamedTuple):
    """The sort key of a chosen clue."""

    round: int  # in each round, every section offers its next clue; a minor clue waits one round longer
    is_minor: bool
    rank_in_section: int
    turn_of_section: int


def _chosen_clues(finding: Finding, evidence: TroubleEvidence) -> list[Clue]:
    """Return the clues that are worth showing, the most revealing first."""
    order: dict[Clue, _ClueOrder] = {}
    for turn, section in enumerate(_SECTIONS_IN_TURN):
        clues = []
        for clue in _worthwhile(section, finding, evidence):
            if not _is_in_explanation(section, clue, finding.wording.parts):
                clues.append(clue)
        clues_per_round = 2 if section == "said" else 1  # the service's own messages get two turns
        for rank, clue in enumerate(_without_repeats(clues, finding)):
            round_number = rank // clues_per_round
            if clue.is_minor:
                round_number += 1
            order[clue] = _ClueOrder(round_number, clue.is_minor, rank, turn)
    return sorted(order, key=order.__getitem__)


def _worthwhile(section: str, finding: Finding, evidence: TroubleEvidence) -> list[Clue]:
    """Return the major clues of a section by rank, and then the best minor ones that may matter."""
    clues = sorted(evidence.parts[section], key=lambda clue: clue.rank)
    major = [clue for clue in clues if not clue.is_minor]
    minor = [clue for clue in clues if clue.is_minor]
    if finding.resource is None:
        minor = _minor_clues_on_node(section, minor, finding)
    else:
        minor = _minor_clues_on_resource(section, minor, finding, evidence)
    return [*major, *minor[:_MAX_MINOR_CLUES]]


def _minor_clues_on_node(section: str, minor: list[Clue], finding: Finding) -> list[Clue]:
    """Return the `minor` clues of `section` that are worth showing for a `finding` on a node.

    Why a machine went down is often in a line that does not sound like an error.
    """
    may_reveal_cause = section == "said" and not finding.is_cause_settled
    return minor if section == "unusual" or may_reveal_cause else []


def _minor_clues_on_resource(
    section: str, minor: list[Clue], finding: Finding, evidence: TroubleEvidence
) -> list[Clue]:
    """Return the `minor` clues of `section` that are worth showing for a `finding` on a resource.

    The first case that applies decides:
    1. Of what was "done": only what a person did.
    2. Of what "differs", or of any section if the finding names a cause: none.
    3. Of what was "said", if the finding has no quotation and no open question either: all.
    4. Otherwise: all, unless `evidence` has a major message from a program other than systemd, which says more.
    """
    if section == "done":
        return [clue for clue in minor if clue.is_by_person]
    if section == "differs" or finding.basis.names_cause:
        return []
    is_unexplained = finding.basis is Basis.NONE and not finding.wording.open_question
    if section == "said" and is_unexplained:
        return minor
    has_complaint = any(not clue.is_minor and clue.program != "systemd" for clue in evidence.said)
    return [] if has_complaint else minor


def _without_repeats(clues: Sequence[Clue], finding: Finding) -> list[Clue]:
    """Return `clues` without the messages that repeat the cause or a quotation of `finding`, or a better clue."""
    gists = {_gist(part.words) for part in finding.wording.parts if part.words}
    kept = []
    for clue in clues:
        if clue.program is None:  # a sentence of ours, not a message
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
    """Return the beginning of `message` without tags and numbers; empty if too little is left to compare."""
    gist = " ".join(without_varying_numbers(clause_of(message)).split())[:_MAX_GIST_LENGTH]
    return gist if len(gist) >= _MIN_GIST_LENGTH else ""


def _is_in_cause(clue: Clue, finding: Finding) -> bool:
    """Say whether a message is the source of the chosen cause, or of how the process ended."""
    tested = finding.claim.reasoning.tested
    if clue.program == "systemd" and _UNIT_END.search(clue.text):
        return any(each.kind == "ending" for each in tested) or clue.proof[0] in finding.evidence
    quoted_in_cause = " ".join(words_in(finding.claim.chosen_clauses))
    message = " ".join(clause_of(clue.text).split())
    if message in quoted_in_cause:
        return True
    is_line_quoted = any(part.words and not set(part.proof).isdisjoint(clue.proof) for part in finding.wording.parts)
    return is_line_quoted and message[-_QUOTED_TAIL_LENGTH:] in quoted_in_cause


def _is_in_explanation(section: str, clue: Clue, parts: Sequence[Part]) -> bool:
    """Say whether the `parts` of a finding's explanation already say what a clue says."""
    if clue.program is None:  # a sentence of ours, not a message
        return any(_covers(part, section, clue) for part in parts)
    message = " ".join(clue.text.split()).rstrip(".! ")
    prefix_length = min(_MAX_OMITTED_PREFIX, len(message) // 3)
    without_prefix = message[prefix_length:]
    quotations, texts = [], []
    for part in parts:
        if part.words:
            if "…" not in part.words and clue.proof[-1] in part.proof:
                return True  # the part quotes this very line in full
            quotations.append(part.words)
        texts.append(part.words or _taken_from_files(part))
    texts.append(" ".join(quotations))  # a message may be quoted line by line
    return any(without_prefix in " ".join(text.split()) for text in texts)


def _covers(part: Part, section: str, clue: Clue) -> bool:
    """Say whether the `part` of the explanation makes `clue`, a sentence of ours in `section`, needless.

    The two must cite a common line. If the clue quotes its first line, such as a setting, the part must quote it too.
    Otherwise the common line is enough, with one exception: a part that only says that a file changed does not cover a
    clue that compares the versions.
    """
    if set(part.proof).isdisjoint(clue.proof):
        return False
    setting = clue.proof[0].text.strip()
    if setting in clue.text:
        return setting in _taken_from_files(part)
    is_comparison = section == "differs" and len(clue.proof) > 1
    return not (is_comparison and part.aspect is Aspect.CHANGED)


def _taken_from_files(part: Part) -> str:
    """Return the values filled into the sentence of `part`, without the template's own words."""
    return " ".join(words_in([part.sentence]))

"""Chooses the clues that stand under a finding's title, once for all outputs.

The parts of the evidence take turns, so that none pushes out another.
"""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.evidence.gather import evidence_on
from ha_report.files.safe_regex import lazy_compile
from ha_report.results.finding import Aspect, Finding, Part, Topic
from ha_report.results.trouble_evidence import Clue, TroubleEvidence
from ha_report.troubles.decided import trouble_of_finding
from ha_report.troubles.model import Trouble, TroubleKind

_CLUES_FOR_SETTLED_CAUSE = 3
_MINOR_CLUES = 2  # of a part
_THING = lazy_compile(r"/[\w./@+-]*\w|\b\d+(?:\.\d+){3}\b")  # a path or an address
_TURNS = ("waited", "said", "differs", "unusual", "done")
_PREFIX_LENGTH = 24  # characters of a message, such as its level, that a quotation may lack and still tell it


def with_evidence(data: ClusterData, findings: Sequence[Finding]) -> list[Finding]:
    """Add the evidence on its trouble to each finding."""
    completed = list(findings)
    for index, finding in enumerate(findings):
        if finding.observed:
            continue
        trouble = shown_trouble(data, finding)
        if trouble and (evidence := evidence_on(data, trouble).clues):
            completed[index] = finding._replace(observed=_with_places(finding, evidence))
    return completed


def shown_trouble(data: ClusterData, finding: Finding) -> Trouble | None:
    """Return the trouble of a finding, unless its own lines say it all: a lone message, a warning, a Heartbeat script."""
    trouble = trouble_of_finding(data, finding)
    if trouble is None or trouble.kind is TroubleKind.MESSAGE:
        return None
    is_warning = finding.claim.topic is Topic.MESSAGE and finding.severity != "error"
    is_script = trouble.kind is TroubleKind.OPERATION and trouble.failure is None
    return None if is_warning or is_script else trouble


def _with_places(finding: Finding, evidence: TroubleEvidence) -> TroubleEvidence:
    places = {clue: place for place, clue in enumerate(_chosen_clues(finding, evidence))}
    parts = {
        name: tuple(clue._replace(place=places.get(clue)) for clue in clues) for name, clues in evidence.parts.items()
    }
    return TroubleEvidence(evidence.time, evidence.has_logs, **parts)


def _chosen_clues(finding: Finding, evidence: TroubleEvidence) -> list[Clue]:
    """Return the clues that are worth their room, the most telling first."""
    places = {}
    for turn, name in enumerate(_TURNS):
        new = [clue for clue in _worthwhile(name, finding, evidence) if not _is_told(name, clue, finding.parts)]
        for number, clue in enumerate(new):
            position = number // 2 if name == "said" else number
            # The service's own words get two turns for each of the others, and minor clues miss one.
            places[clue] = position + clue.is_minor, clue.is_minor, number, turn
    best = sorted(places, key=places.__getitem__)
    if finding.is_cause_settled:
        return best[:_CLUES_FOR_SETTLED_CAUSE]
    return best


def _worthwhile(name: str, finding: Finding, evidence: TroubleEvidence) -> list[Clue]:
    """Return the clues of a part by rank.  The surer the cause of a failure, the closer to it they must be."""
    clues = sorted(evidence.parts[name], key=lambda clue: clue.rank)
    telling = [clue for clue in clues if not clue.is_minor]
    minor = [clue for clue in clues if clue.is_minor and not (telling and clue.program == "systemd")]
    if not finding.is_cause_settled:
        if telling and finding.basis.names_cause:
            return telling
        return [*telling, *minor[:_MINOR_CLUES]]
    if finding.resource is None:  # why a machine went down is often in a line that does not sound like an error
        return [*telling, *minor[:_MINOR_CLUES]] if name == "unusual" else telling
    if name in ("said", "waited"):
        return telling
    culprit = finding.claim.faulty or ""
    is_traceable = culprit.isdecimal() or _THING.search(culprit)  # a port, a path or an address
    if name in ("done", "differs") and not is_traceable:
        return telling[:1]
    things = set(_THING.findall(" ".join((culprit, *(clue.text for clue in evidence.said)))))
    return [clue for clue in telling if not things.isdisjoint(_THING.findall(clue.text))]


def _is_told(name: str, clue: Clue, told: Sequence[Part]) -> bool:
    if clue.program is None:
        return any(_tells(part, name, clue) for part in told)
    words = " ".join(clue.text.split()).rstrip(".! ")
    ending = words[min(_PREFIX_LENGTH, len(words) // 3) :]
    passage = " ".join(part.words for part in told if part.words)  # a message may be quoted line by line
    texts = (passage, *(part.words or part.sentence for part in told))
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

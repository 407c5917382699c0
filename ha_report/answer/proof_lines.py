"""Orders the evidence for display: the deciding line with its key words highlighted, two more lines, then the rest."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import events_at
from ha_report.cluster.model.core import Event, Evidence, Source
from ha_report.common.phrases import join_escaped_lines
from ha_report.common.safe_regex import lazy_compile
from ha_report.knowledge.base import daemon_symptoms, symptoms
from ha_report.knowledge.model import Symptom
from ha_report.results.finding import Aspect, Finding, Topic
from reports.summary.answer_data import Headline
from reports.summary.summary_data import FIRST_LINES, Proof
from reports.text.formatting import message_text

MIN_FRAGMENT_LENGTH = 8  # characters of a part of a message that is marked by itself
# Where a header ends and a message can begin: "nginx(web)[1575]: ERROR: ...", "error output [ ... ]".
_AFTER_HEADER = lazy_compile(r"(?:: +|\[ |\] +)(?=\S)")
_MAX_HEADERS = 8
_RESULT_KINDS = ("operation-", "action-")  # how the kinds of these events begin
_ATTRIBUTE = lazy_compile(r"""([\w-]+)=["']?[^\s"'<>]+["']?""")
_SUBSYSTEM = lazy_compile(r"^\[[A-Z ]{2,6}\] +|^RA output: \(\S+\) +")  # of corosync, and of Heartbeat's executor
_USAGE_TEXT = lazy_compile(r"\s-\w, --\w")  # the help of a program that an agent called with wrong options
# Messages that say why nodes lost each other, or that they ran apart: they can be the deciding line at any position.
_DECISIVE_MESSAGE = lazy_compile(r"was not scheduled (?:\(\S+\) )?for [\d.]+ ms|Another DC detected")
# What keeps resources stopped, as configurations and statuses write it.
_BLOCKING_SETTING = lazy_compile(
    r"""(?:standby|maintenance|maintenance-mode|stop-all-resources)(?:" value)?="?(?:on|true)\b"?|target[-_]role(?:" value)?="?Stopped"?"""
    r"""|(?:is-managed|symmetric-cluster)(?:" value)?="?false"?|score="-INFINITY"|-inf(?:inity)?:|(?i:without quorum)"""
)


def proofs_of(data: ClusterData, findings: Sequence[Finding], headline: Headline) -> dict[tuple[Evidence, ...], Proof]:
    """Return the proof of each finding and of the headline, keyed by its evidence."""
    evidence = [headline.evidence, *(finding.evidence for finding in findings)]
    events = events_at(data, {Source(line.file, line.line) for lines in evidence for line in lines})
    failures = data.failed_operations
    reasons = {source: failed.exit_reason for failed in failures if failed.exit_reason for source in failed.sources}
    ids = {finding.symptom for finding in findings} - {None}
    symptoms_by_id = {}
    if ids:
        symptoms_by_id = {row.id: row for row in (*symptoms(), *daemon_symptoms()) if row.id in ids}
    results = {source for failed in failures for source in failed.sources}
    rulesets = {entry.path for entry in data.inputs if entry.format == "firewall"}  # the rule that drops is the proof
    exit_reasons = _exit_reason_candidates(headline.evidence, reasons)
    proofs = {headline.evidence: _build_proof(headline.evidence, exit_reasons, events, results)}
    for finding in reversed(findings):
        symptom = symptoms_by_id.get(finding.symptom) if finding.symptom else None
        candidates = (
            *_quotation_candidates(finding, symptom),
            *_symptom_candidates(finding.evidence, symptom),
            *_exit_reason_candidates(finding.evidence, reasons),
            *((line, match[0]) for line in finding.evidence if (match := _DECISIVE_MESSAGE.search(line.text))),
            *_setting_candidates(finding, events),
            *((line, line.text.strip()) for line in finding.evidence[:1] if line.file in rulesets),
        )
        proofs[finding.evidence] = _build_proof(finding.evidence, candidates, events, results)
    return proofs


def _build_proof(
    evidence: Sequence[Evidence],
    candidates: Iterable[tuple[Evidence, str]],
    events: Mapping[Source, Event],
    results: Collection[Source],
) -> Proof:
    """Return a proof led by the first of `candidates` (a line and the words to highlight), or else by its first line."""
    if not evidence:
        return Proof((), (), ())
    informative = [line for line in evidence if not _USAGE_TEXT.search(line.text)] or [*evidence]
    like_first_line = [
        line for line in informative if _equivalence_key(line, events) == _equivalence_key(evidence[0], events)
    ]
    deciding, words = next(iter(candidates), ((like_first_line or informative)[0], ""))
    source = Source(deciding.file, deciding.line)
    event = events.get(source)
    logs_result = event is not None and event.kind.startswith(_RESULT_KINDS)
    has_result = source in results or logs_result
    is_result = has_result and not words
    marked = _fragments_in_line(words, deciding)
    if not marked and event:
        marked = _fragments_in_line(_SUBSYSTEM.sub("", message_text(event.text)), deciding)
    by_kind: dict[str, Evidence] = {}
    for line in (deciding, *informative):
        by_kind.setdefault(_equivalence_key(line, events), line)
    by_message: dict[str, Evidence] = {}
    for line in (*by_kind.values(), *evidence):
        by_message.setdefault(message_text(line.text).rpartition(": ")[2], line)
    first = tuple(dict.fromkeys((*by_kind.values(), *by_message.values())))[:FIRST_LINES]
    if len(evidence) <= FIRST_LINES:
        first = tuple(dict.fromkeys((*first, *evidence)))
    rest = tuple(line for line in evidence if line not in first)
    states_claim = bool(words or event or is_result)  # any other line only shows that something happened
    return Proof(first, rest, marked, states_claim=states_claim, is_result=is_result)


def _equivalence_key(line: Evidence, events: Mapping[Source, Event]) -> str:
    """Return a key that is equal for equivalent lines: duplicates in other logs, and the same message on other nodes."""
    event = events.get(Source(line.file, line.line))
    if event is None:
        return "".join(re.findall("[A-Za-z]", line.text.rpartition(": ")[2]))
    return "agent" if "agent" in event.kind else event.kind


def _fragments_in_line(words: str, line: Evidence) -> tuple[str, ...]:
    """Return the parts of `words` that occur in `line`; a quotation may join several lines with "; "."""
    whole = words.strip().removesuffix("…").strip(" .:")
    if whole and whole in line.text:
        return (whole,)
    pieces = (piece.strip(" .") for piece in re.split(r"; |\\n|\n", whole))
    return tuple(piece for piece in pieces if len(piece) >= MIN_FRAGMENT_LENGTH and piece in line.text)


def _quotation_candidates(finding: Finding, symptom: Symptom | None) -> Iterator[tuple[Evidence, str]]:
    """Yield the lines that the finding quotes, with the quoted words; those that match its symptom come first."""
    quotations = [
        (line, part.words or "") for part in finding.parts if part.aspect is Aspect.SAID for line in part.proof
    ]
    preferred = None if finding.claim.reasoning.faulty_object else symptom
    yield from _symptom_candidates([line for line, _ in quotations], preferred)
    yield from quotations


def _symptom_candidates(evidence: Iterable[Evidence], symptom: Symptom | None) -> Iterator[tuple[Evidence, str]]:
    """Yield the lines that have the message of a symptom, with the words that it matches."""
    if not symptom:
        return
    for line in evidence:
        text = join_escaped_lines(line.text)
        starts = [0, *(match.end() for match in _AFTER_HEADER.finditer(text))][:_MAX_HEADERS]
        matches = (symptom.search(text[start:]) for start in reversed(starts) if symptom)
        if match := next(filter(None, matches), None):
            yield line, match[0]


def _exit_reason_candidates(
    evidence: Sequence[Evidence], reasons: Mapping[Source, str]
) -> Iterator[tuple[Evidence, str]]:
    """Yield the lines that have the exit reason of a failure that the proof reports."""
    for reason in dict.fromkeys(filter(None, (reasons.get(Source(line.file, line.line)) for line in evidence))):
        yield from ((line, reason) for line in evidence if _fragments_in_line(reason, line))


def _setting_candidates(finding: Finding, events: Mapping[Source, Event]) -> Iterator[tuple[Evidence, str]]:
    """Yield the lines with the setting that keeps a resource stopped, or that the claim names.  An nvpair has only one."""
    if finding.claim.topic is Topic.HELD_BACK:
        yield from ((line, match[0]) for line in finding.evidence if (match := _BLOCKING_SETTING.search(line.text)))
    for line in finding.evidence[:1]:
        name = "value" if "nvpair" in line.text else finding.claim.scope.setting
        if name and Source(line.file, line.line) not in events:
            yield from ((line, pair[0]) for pair in _ATTRIBUTE.finditer(line.text) if pair[1] == name)

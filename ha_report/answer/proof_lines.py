"""Orders the evidence for display: the deciding line with its key words highlighted, two more lines, then the rest.

The "deciding" line is the one that best proves a finding. Each `_..._candidates` function offers lines for that role,
with the words to highlight, and `proofs_of` lists these functions in order of precedence. The first offer wins.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import events_at
from ha_report.cluster.model.core import Event, Evidence, Source
from ha_report.common.phrases import join_escaped_lines
from ha_report.common.safe_regex import lazy_compile
from ha_report.knowledge.base import daemon_symptoms, symptoms
from ha_report.knowledge.model import Symptom
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect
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
# Messages that say why nodes lost each other, that they ran apart, or that an address was gone when IPaddr2 came to stop
# it: they can be the deciding line at any position.
_DECISIVE_MESSAGE = lazy_compile(r"was not scheduled (?:\(\S+\) )?for [\d.]+ ms|Another DC detected|IP status = no")
# What keeps resources stopped, as configurations and statuses write it.
_BLOCKING_SETTING = lazy_compile(
    r"""(?:standby|maintenance|maintenance-mode|stop-all-resources)(?:" value)?="?(?:on|true)\b"?|target[-_]role(?:" value)?="?Stopped"?"""
    r"""|(?:is-managed|symmetric-cluster)(?:" value)?="?false"?|score="-INFINITY"|-inf(?:inity)?:|(?i:without quorum)"""
)


def proofs_of(data: ClusterData, findings: Sequence[Finding], headline: Headline) -> dict[tuple[Evidence, ...], Proof]:
    """Return the proof of `headline` and of each of `findings`, keyed by the tuple of evidence lines."""
    sources = {Source(line.file, line.line) for line in headline.evidence}
    for finding in findings:
        sources.update(Source(line.file, line.line) for line in finding.evidence)
    events = events_at(data, sources)
    results: set[Source] = set()
    reasons: dict[Source, str] = {}
    for failed in data.failed_operations:
        results.update(failed.sources)
        if failed.exit_reason:
            reasons.update(dict.fromkeys(failed.sources, failed.exit_reason))
    ids = {finding.symptom for finding in findings} - {None}
    symptoms_by_id = {}
    if ids:
        symptoms_by_id = {row.id: row for row in (*symptoms(), *daemon_symptoms()) if row.id in ids}
    rulesets = {entry.path for entry in data.inputs if entry.format == "firewall"}
    exit_reasons = _exit_reason_candidates(headline.evidence, reasons)
    proofs = {headline.evidence: _build_proof(headline.evidence, exit_reasons, events, results)}
    for finding in reversed(findings):  # if several have the same evidence, the first one's proof stays
        symptom = symptoms_by_id.get(finding.symptom) if finding.symptom else None
        candidates = (
            *_quotation_candidates(finding, symptom),
            *_symptom_candidates(finding.evidence, symptom),
            *_exit_reason_candidates(finding.evidence, reasons),
            *_decisive_candidates(finding.evidence),
            *_setting_candidates(finding, events),
            *_firewall_candidates(finding.evidence, rulesets),
        )
        proofs[finding.evidence] = _build_proof(finding.evidence, candidates, events, results)
    return proofs


def _build_proof(
    evidence: Sequence[Evidence],
    candidates: Iterable[tuple[Evidence, str]],
    events: Mapping[Source, Event],
    results: Collection[Source],
) -> Proof:
    """Arrange `evidence` as a proof, led by the first of `candidates` or else by the first line.

    A candidate is a line with the words to highlight.

    `events` has the known event at each line. `results` are the lines that record a failed operation.
    """
    if not evidence:
        return Proof((), (), ())
    informative = [line for line in evidence if not _USAGE_TEXT.search(line.text)] or [*evidence]
    best = next(iter(candidates), None)
    if best:
        deciding, words = best
    else:
        deciding, words = _first_equivalent(evidence[0], informative, events), ""
    source = Source(deciding.file, deciding.line)
    event = events.get(source)
    logs_result = event is not None and event.kind.startswith(_RESULT_KINDS)
    has_result = source in results or logs_result
    is_result = has_result and not words
    marked = _fragments_in_line(words, deciding)
    if not marked and event:
        marked = _fragments_in_line(_SUBSYSTEM.sub("", message_text(event.text)), deciding)
    first = _first_lines(deciding, informative, evidence, events)
    rest = tuple(line for line in evidence if line not in first)
    states_claim = bool(words or event or is_result)  # any other line only shows that something happened
    return Proof(first, rest, marked, states_claim=states_claim, is_result=is_result)


def _first_lines(
    deciding: Evidence, informative: Sequence[Evidence], evidence: Sequence[Evidence], events: Mapping[Source, Event]
) -> tuple[Evidence, ...]:
    """Return the few lines that are shown first, chosen to differ as much as possible.

    After the deciding line comes one informative line of each other kind.  Any room that is left goes to lines with
    other messages.  Lines that repeat a message are included only if all the evidence fits.
    """
    by_kind: dict[str, Evidence] = {}
    for line in (deciding, *informative):
        by_kind.setdefault(_equivalence_key(line, events), line)
    by_message: dict[str, Evidence] = {}
    for line in (*by_kind.values(), *evidence):
        message = message_text(line.text).rpartition(": ")[2]
        by_message.setdefault(message, line)
    most_different_first = tuple(dict.fromkeys((*by_kind.values(), *by_message.values())))
    first = most_different_first[:FIRST_LINES]
    if len(evidence) <= FIRST_LINES:
        return tuple(dict.fromkeys((*first, *evidence)))
    return first


def _first_equivalent(wanted: Evidence, lines: Sequence[Evidence], events: Mapping[Source, Event]) -> Evidence:
    """Return the first of `lines` that is equivalent to `wanted`, or else simply the first."""
    key = _equivalence_key(wanted, events)
    for line in lines:
        if _equivalence_key(line, events) == key:
            return line
    return lines[0]


def _equivalence_key(line: Evidence, events: Mapping[Source, Event]) -> str:
    """Return a key that is equal for equivalent lines: duplicates in other logs, and the same message on other nodes."""
    event = events.get(Source(line.file, line.line))
    if event is None:
        message = line.text.rpartition(": ")[2]
        return "".join(re.findall("[A-Za-z]", message))  # only its letters, as its numbers may vary
    return "agent" if "agent" in event.kind else event.kind


def _fragments_in_line(words: str, line: Evidence) -> tuple[str, ...]:
    """Return the parts of `words` that occur in `line`; a quotation may join several lines with "; "."""
    whole = words.strip().removesuffix("…").strip(" .:")
    if whole and whole in line.text:
        return (whole,)
    fragments = []
    for part in re.split(r"; |\\n|\n", whole):
        fragment = part.strip(" .")
        if len(fragment) >= MIN_FRAGMENT_LENGTH and fragment in line.text:
            fragments.append(fragment)
    return tuple(fragments)


def _quotation_candidates(finding: Finding, symptom: Symptom | None) -> Iterator[tuple[Evidence, str]]:
    """Yield the lines that the finding quotes, with the quoted words.

    Those that match its symptom come first, unless the files show a faulty object to be the cause.
    """
    quotations = []
    for part in finding.wording.parts:
        if part.aspect is Aspect.SAID:
            for line in part.proof:
                quotations.append((line, part.words or ""))
    preferred = None if finding.claim.reasoning.faulty_object else symptom
    yield from _symptom_candidates([line for line, _ in quotations], preferred)
    yield from quotations


def _symptom_candidates(evidence: Iterable[Evidence], symptom: Symptom | None) -> Iterator[tuple[Evidence, str]]:
    """Yield the lines of `evidence` that match `symptom`, each with the matching words."""
    if not symptom:
        return
    for line in evidence:
        text = join_escaped_lines(line.text)
        header_ends = [header.end() for header in _AFTER_HEADER.finditer(text)]
        starts = [0, *header_ends][:_MAX_HEADERS]
        for start in reversed(starts):  # the last first, so that the match includes as few headers as possible
            match = symptom.search(text[start:])
            if match:
                yield line, match[0]
                break


def _exit_reason_candidates(
    evidence: Sequence[Evidence], reasons: Mapping[Source, str]
) -> Iterator[tuple[Evidence, str]]:
    """Yield the lines that have the exit reason of a failure that the proof reports."""
    own_reasons = [reasons.get(Source(line.file, line.line)) for line in evidence]
    for reason in dict.fromkeys(own_reasons):
        if not reason:
            continue
        for line in evidence:
            if _fragments_in_line(reason, line):
                yield line, reason


def _decisive_candidates(evidence: Sequence[Evidence]) -> Iterator[tuple[Evidence, str]]:
    """Yield the lines of `evidence` that have a `_DECISIVE_MESSAGE`."""
    for line in evidence:
        match = _DECISIVE_MESSAGE.search(line.text)
        if match:
            yield line, match[0]


def _firewall_candidates(evidence: Sequence[Evidence], rulesets: Collection[str]) -> Iterator[tuple[Evidence, str]]:
    """Yield the first line of `evidence` if a firewall's ruleset is the source: the dropping rule is the proof."""
    if evidence and evidence[0].file in rulesets:
        yield evidence[0], evidence[0].text.strip()


def _setting_candidates(finding: Finding, events: Mapping[Source, Event]) -> Iterator[tuple[Evidence, str]]:
    """Yield the lines with the setting that keeps a resource stopped, or with the setting that the finding names."""
    if not finding.evidence:
        return
    if finding.claim.topic is Topic.HELD_BACK:
        for line in finding.evidence:
            match = _BLOCKING_SETTING.search(line.text)
            if match:
                yield line, match[0]
    first = finding.evidence[0]
    name = "value" if "nvpair" in first.text else finding.claim.scope.setting  # an nvpair holds only one setting
    if name and Source(first.file, first.line) not in events:
        for attribute in _ATTRIBUTE.finditer(first.text):
            if attribute[1] == name:
                yield first, attribute[0]

"""Makes a link of a finding, with the finding's own proof and confidence."""

from collections.abc import Iterator

from ha_report.cluster.model.core import Source
from ha_report.common.reasons import with_reason
from ha_report.common.sentence_case import as_clause, begins_with_pronoun, capitalised, with_subject
from ha_report.common.translation import Phrase, values_in
from ha_report.incidents.chain.model import DOUBTS, ChainLink, ChainRole
from ha_report.results.claim import Basis, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import WHETHER_FAULT_CAUSED_IT, Aspect, Gist

_LONGEST_QUOTING_TEXT = 220  # characters; a longer one is no short sentence


def finding_link(role: ChainRole, finding: Finding) -> ChainLink:
    """Return what failed and why, according to `finding`."""
    return ChainLink(
        role=role,
        text=_text(finding),
        facts=finding.claim.facts,
        proof=finding.evidence,
        claim=finding.number,
        confidence=finding.confidence if finding.basis.names_cause else None,
        detail=_detail(finding),
        short_texts=_short_texts(finding),
        lone_texts=tuple(_lone_texts(finding)),
    )


def links_on_changes(finding: Finding) -> list[ChainLink]:
    """Return the last change or job that the files connect with the known cause of `finding`, if there is one."""
    links = []
    for part in finding.wording.parts:
        if part.is_trigger and part.change:
            sources = tuple(Source(line.file, line.line) for line in part.proof)
            links.append(ChainLink(ChainRole.TRIGGER, capitalised(part.change.text), part.facts, sources, part.proof))
    return links[-1:] if finding.is_explained else []


def link_omits_quotation(finding: Finding) -> bool:
    """Say whether the cause in `finding` is a quotation that is too long for its link."""
    return finding.basis is Basis.QUOTED and len(finding.title) > _LONGEST_QUOTING_TEXT


def _text(finding: Finding) -> str:
    if finding.basis is Basis.QUOTED and not link_omits_quotation(finding):
        return _with_speaker(finding)
    text = finding.wording.gist.with_failure or finding.headline
    if finding.wording.open_question == WHETHER_FAULT_CAUSED_IT:  # or the fault that was found would read as the reason
        return Phrase("{title} ({outcome})", title=text, outcome=WHETHER_FAULT_CAUSED_IT)
    return text


def _with_speaker(finding: Finding) -> str:
    """Return the title of `finding`, in which the words of an agent must not pass for our reason."""
    gist = finding.wording.gist
    if gist.quotation is None or finding.title != with_reason(gist.headline, gist.quotation.words):
        return finding.title
    words = {"what": gist.headline, "speaker": gist.quotation.speaker, "words": gist.quotation.words}
    return Phrase("{what}; {speaker|its agent} said “{words}”", **words)


def _detail(finding: Finding) -> str | None:
    """Return the cause of a finding whose headline has only a change, or only that nodes lost contact."""
    gist = finding.wording.gist
    if not finding.is_explained:
        return None
    if gist.failure and _is_about_change(gist):
        return _with_doubt(finding, capitalised(gist.failure))
    if finding.claim.topic is not Topic.NETWORK:
        return None
    causes = (part for part in finding.wording.parts if part.aspect is Aspect.CAUSE and not part.needs_context)
    return next((part.sentence for part in causes), None)


def _short_texts(finding: Finding) -> tuple[str, ...]:
    """Return the cause alone; without one, the program's words or what became of its process."""
    claim, gist = finding.claim, finding.wording.gist
    if claim.topic is Topic.HELD_BACK and claim.outages:  # its headline begins with what is down
        clauses = [clause for clause in claim.chosen_clauses if not begins_with_pronoun(clause)]
        return tuple(_with_doubt(finding, text) for text in (*clauses, finding.headline))
    if finding.basis is Basis.QUOTED:
        return (_text(finding),) if claim.failures else (_text(finding), finding.headline)
    is_bare_failure = finding.basis is Basis.NONE and bool(claim.failures)
    if is_bare_failure and finding.resource:
        clauses = [each.clause for each in claim.reasoning.tested if each.is_chosen and each.kind != "rule"]
        return tuple(filter(None, (with_subject(clause, finding.resource) for clause in clauses)))
    if _is_about_change(gist):
        return tuple(filter(None, (finding.headline, gist.failure and _with_doubt(finding, gist.failure))))
    return tuple(filter(None, (_with_doubt(finding, finding.headline), gist.failure)))


def _lone_texts(finding: Finding) -> Iterator[str]:
    """Yield what failed where and why, ever shorter."""
    gist = finding.wording.gist
    yield _with_doubt(finding, _text(finding))
    is_cause_alone = gist.with_failure is not None and finding.resource not in set(values_in(finding.headline))
    if finding.resource and is_cause_alone:
        subject = finding.resource
        if finding.node and len(finding.claim.failures) == 1:
            subject = Phrase("{resource} on {node}", resource=subject, node=finding.node)
        yield _with_doubt(finding, with_reason(subject, as_clause(finding.headline)))
    yield from _short_texts(finding)


def _with_doubt(finding: Finding, cause: str) -> str:
    """Return a wording of the `cause` in `finding` that is no surer than the finding."""
    doubt = DOUBTS.get(finding.confidence) if finding.basis.names_cause else None
    return Phrase("{title} ({outcome})", title=cause, outcome=doubt) if doubt else cause


def _is_about_change(gist: Gist) -> bool:
    return gist.has_effects and gist.with_failure is None

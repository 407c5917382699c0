"""Makes a link of a finding, with the finding's own proof and confidence."""

from ha_report.cluster.model.core import Source
from ha_report.common.sentence_case import begins_with_pronoun, capitalised, with_subject
from ha_report.incidents.chain.model import ChainLink, ChainRole
from ha_report.results.claim import Basis, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect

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
    )


def links_on_changes(finding: Finding) -> list[ChainLink]:
    """Return the last change or job that the files connect with the known cause of `finding`, if there is one."""
    links = []
    for part in finding.wording.parts:
        if part.is_trigger and part.change:
            sources = tuple(Source(line.file, line.line) for line in part.proof)
            links.append(ChainLink(ChainRole.TRIGGER, capitalised(part.change.text), part.facts, sources, part.proof))
    return links[-1:] if finding.is_explained else []


def _text(finding: Finding) -> str:
    if finding.basis is Basis.QUOTED and len(finding.title) <= _LONGEST_QUOTING_TEXT:
        return finding.title
    return finding.wording.gist.with_failure or finding.headline


def _detail(finding: Finding) -> str | None:
    """Return the cause of a finding whose headline has only a change, or only that nodes lost contact."""
    gist = finding.wording.gist
    if not finding.is_explained:
        return None
    is_about_change = gist.has_effects and gist.with_failure is None
    if gist.failure and is_about_change:
        return capitalised(gist.failure)
    if finding.claim.topic is not Topic.NETWORK:
        return None
    causes = (part for part in finding.wording.parts if part.aspect is Aspect.CAUSE and not part.needs_context)
    return next((part.sentence for part in causes), None)


def _short_texts(finding: Finding) -> tuple[str, ...]:
    """Return the cause alone; without one, the program's words or what became of its process."""
    claim, gist = finding.claim, finding.wording.gist
    if claim.topic is Topic.HELD_BACK and claim.outages:  # its headline begins with what is down
        return *(clause for clause in claim.chosen_clauses if not begins_with_pronoun(clause)), finding.headline
    if finding.basis is Basis.QUOTED:
        return (_text(finding),) if claim.failures else (_text(finding), finding.headline)
    is_bare_failure = finding.basis is Basis.NONE and bool(claim.failures)
    if is_bare_failure and finding.resource:
        clauses = [each.clause for each in claim.reasoning.tested if each.is_chosen and each.kind != "rule"]
        return tuple(filter(None, (with_subject(clause, finding.resource) for clause in clauses)))
    return tuple(text for text in (finding.headline, gist.failure) if text)

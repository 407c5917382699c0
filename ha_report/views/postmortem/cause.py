"""Says why it happened: the second sentence of the summary, and the section with the details."""

from collections.abc import Iterator
from collections.abc import Set as AbstractSet

from ha_report.cluster.model.core import Source
from ha_report.common.phrases import abbreviated_list, alternatives
from ha_report.common.translation import Phrase
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.specifics import HoldCause, Operation, StopCause
from ha_report.history.model import BanCause
from ha_report.history.time_bounds import Bounds
from ha_report.incidents.account.model import LinkRole
from ha_report.knowledge.cause_kinds import STOPPED_SERVICE_RULE
from ha_report.results.finding import Aspect, Basis, Finding, Part, Topic
from ha_report.views.postmortem.actions import change_in, is_stop_command, is_work, main_trigger, trigger_clause
from ha_report.views.postmortem.blocks import (
    Blocks,
    ListItem,
    SummarySentence,
    bullets,
    gap,
    labelled,
    retold,
    retold_clause,
)
from ha_report.views.postmortem.for_managers import needs_author, summary_words
from ha_report.views.postmortem.maintenance import time_in_maintenance
from ha_report.views.postmortem.own_words import has_place_for, own_words, quotes_a_line, tells_cause
from ha_report.views.postmortem.review import Review, is_explained
from ha_report.wording.statements import Statement
from ha_report.wording.times import length_text
from reports.incident_list.entry_texts import WHY_IT_LASTED

_LONGEST_SENTENCE = 260  # characters; beyond them, the trigger is left to the timeline
_MAX_DETAILS = 3  # of each finding
_LONGEST_QUOTATION = 100  # characters of a message that only supports a cause
_INFERRED_CAUSES = (Topic.LOST_NODE, Topic.SPLIT, Topic.NETWORK)  # records seldom state them, so reasoning counts


def cause_sentence(review: Review) -> SummarySentence:
    """Return what failed and why, after which action, and what then kept the service down."""
    fault = _fault_text(review)
    text = _with_sequel(review, fault and retold(fault))
    trigger = main_trigger(review)
    if fault and trigger and not _names_an_occasion(review, fault):
        clause = trigger_clause(review, trigger)
        if len(clause) + len(text) <= _LONGEST_SENTENCE:
            text = Phrase("After {action}, {what}", action=clause, what=_with_sequel(review, retold_clause(fault)))
    if side_effect := _side_effect_of_fencing(review):
        text = Phrase("{first}; {later}", first=text, later=side_effect) if text else side_effect
    return SummarySentence(text, _open_question(review))


def _side_effect_of_fencing(review: Review) -> str | None:
    """Return which other services went down with a node that was fenced after a failed stop."""
    stops = {fact.node: fact for fact in review.incident_facts(FactKind.FAILED) if fact.operation is Operation.STOP}
    fencing = next((fact for fact in review.incident_facts(FactKind.FENCED) if fact.node in stops), None)
    if fencing is None or (review.fault and review.fault.claim.topic is Topic.LOST_NODE):
        return None
    stop = stops[fencing.node]

    def went_with_node(fact: Fact) -> bool:
        is_later = (fact.time_us or 0) >= (stop.time_us or 0)
        return is_later and fact.stop_cause is StopCause.LOST_NODE and fact.node == stop.node

    own = {outage.service for outage in review.outages if any(fact.resource == stop.resource for fact in outage.facts)}
    hit = [outage.service for outage in review.outages if outage.service not in own and went_with_node(outage.facts[0])]
    if not hit:
        return None
    services = abbreviated_list(list(dict.fromkeys(hit)))
    return Phrase("the cluster then fenced {node}, which also took down {services}", node=stop.node, services=services)


def _fault_text(review: Review) -> str:
    if review.fault and (words := own_words(review.fault)):
        later = sequel(review)
        has_later_cause = bool(later and review.entry and later.headline.casefold() in words.casefold())
        if review.has_cause or not has_later_cause:  # a cause is told once, with the failure that it explains
            return _plain_stop(review) or _summary_clause(review.fault) or _first_event(review)
    if review.entry is None and review.fault:
        return Phrase("A program on {node|a node} reported a problem", node=review.fault.node)
    if review.entry is None:
        return review.report.headline.sentence
    first = review.links(LinkRole.FAULT)[0]
    return review.entry.full_title if _had_nowhere_to_run(review) else first.row_text or first.statement.text


def _plain_stop(review: Review) -> str | None:
    """Return only that a service stopped, if a stop command came first.  Its failed health check is then no news."""
    fault, trigger = review.fault, main_trigger(review)
    if fault is None or trigger is None or not is_stop_command(change_in(review, trigger)):
        return None
    if fault.rule != STOPPED_SERVICE_RULE or fault.symptom or not (review.has_cause and fault.resource):
        return None
    return Phrase("{resource} stopped running on {node|its node}", resource=fault.resource, node=fault.node)


def _first_event(review: Review) -> str:
    """Return the first fault as the timeline has it, unless that is the finding's technical text."""
    return next((link.statement.text for link in review.links(LinkRole.FAULT)[:1] if link.kind), "")


def _had_nowhere_to_run(review: Review) -> bool:
    """Say whether nothing failed, and the cluster's own records say what kept the service off every node."""
    if review.entry is None or review.fault:
        return False
    return review.links(LinkRole.FAULT)[0].is_outage and bool(review.entry.course.obstacles)


def _summary_clause(finding: Finding) -> str:
    words = summary_words(finding) or ""
    return words if needs_author(finding) else _with_doubt(words, finding)


def _with_doubt(text: str, finding: Finding) -> str:
    if not tells_cause(finding) or finding.confidence == "certain":
        return text
    doubt = Phrase("the likely cause") if finding.confidence == "likely" else Phrase("a possible cause")
    return Phrase("{title} ({outcome})", title=text, outcome=doubt)


def sequel(review: Review) -> Finding | None:
    """Return the later trouble that the summary names: not a mere wait, nor the first obstacle for another service."""
    later, fault = next(iter(review.setbacks), None), review.fault
    if later is None or not own_words(later) or (later.claim.at_end.is_pending and not is_explained(later)):
        return None
    is_same_obstacle = fault is not None and later.claim.topic is Topic.HELD_BACK and later.rule == fault.rule
    has_several_sentences = ". " in (own_words(later) or "")
    return None if is_same_obstacle or has_several_sentences else later


def _is_for_summary(later: Finding) -> bool:
    """Say whether a later trouble can be told in one plain clause."""
    words = summary_words(later)
    return words is not None and "; " not in words and not needs_author(later)


def _with_sequel(review: Review, text: str) -> str:
    later = sequel(review)
    if later and _is_for_summary(later):
        clause = _summary_clause(later)
        return Phrase("{first}; then {later}", first=text, later=retold_clause(clause)) if text else retold(clause)
    delay = _main_delay(review)
    if wait := delay.text if delay else _maintenance_clause(review):
        return Phrase("{first}; {later}", first=text, later=retold_clause(wait)) if text else retold(wait)
    return text


def _maintenance_clause(review: Review) -> str | None:
    if (length_us := time_in_maintenance(review)) is None:
        return None
    return Phrase(
        "The cluster did not step in for {length}, as the service was in maintenance or unmanaged",
        length=length_text(Bounds(length_us, None)),
    )


def _main_delay(review: Review) -> Statement | None:
    """Return the wait that the summary names, if it has no later trouble.  A ban after the failure itself is no news."""
    delays = review.entry.course.delays if review.entry and not sequel(review) else ()

    def is_news(fact: Fact) -> bool:
        return fact.kind is not FactKind.BANNED or fact.ban_cause is BanCause.CONSTRAINT

    return next((delay for delay in delays if any(map(is_news, review.facts_of(delay)))), None)


def _names_an_occasion(review: Review, fault: str) -> bool:
    """Say whether the words on the fault already tell what people did."""
    changes = filter(None, (change_in(review, link) for link in review.links(LinkRole.TRIGGER)))
    return has_place_for(fault, "occasion") or any(
        change.user and f"{change.user} " in fault for change in changes if change.user != "root"
    )


def _open_question(review: Review) -> str:
    later = sequel(review)
    question = _question_on_unknown_cause(review, later)
    questions = [question]
    if review.fault and needs_author(review.fault):
        questions.append(Phrase("What was the reason, in plain words? The technical one is under Cause."))
    if later and not _is_for_summary(later):
        questions.append(Phrase("What else went wrong, in plain words? The details are under Cause."))
    return Phrase.joined(filter(None, questions)) if any(questions) else ""


def _question_on_unknown_cause(review: Review, later: Finding | None) -> str:
    if (review.has_cause and review.fault and tells_cause(review.fault)) or _had_nowhere_to_run(review):
        return Phrase("What caused the second fault?") if later and not is_explained(later) else ""
    if review.fault and review.fault.claim.topic is Topic.LOST_NODE:
        return Phrase("What exactly happened to {node|the node}?", node=review.fault.node)
    if later and is_explained(later):
        return Phrase("What caused the first fault?")
    return Phrase("What was the underlying cause?")


def cause_section(review: Review) -> Blocks:
    """Return what supports the cause, the other troubles, why the outage lasted, and the gap for the background."""
    told = [finding for finding in (review.fault, sequel(review)) if finding]
    items = [item for finding in told for item in _detail_items(review, finding)]
    items += (_trouble_item(Phrase("Also in the way"), each) for each in review.setbacks if each not in told)
    items += _delay_items(review)
    is_known = review.has_cause or _had_nowhere_to_run(review)
    return *bullets(items), *(gap(_background_question(review)) if is_known else ())


def _detail_items(review: Review, finding: Finding) -> Iterator[ListItem]:
    """Yield what the summary leaves out of a finding, the evidence for a cause, and the message that it rests on."""
    technical = own_words(finding)
    if technical and finding is not review.fault and not _is_for_summary(finding):
        yield ListItem(labelled(Phrase("Also in the way"), retold_clause(_with_doubt(technical, finding))))
    elif technical and (summary_words(finding) != technical or (finding is review.fault and _plain_stop(review))):
        yield ListItem(labelled(Phrase("In detail"), retold_clause(_with_doubt(technical, finding))))
    details = [part for part in finding.parts if _is_detail(part, finding)] if is_explained(finding) else []
    changed = (link for link in review.account if link.role is LinkRole.TRIGGER or link.kind is FactKind.CHANGED)
    in_timeline = {source for link in changed for source in link.statement.sources}
    proven = [part for part in details if part.proof and not _is_among(part, in_timeline)]
    if evidence := [part.sentence for part in proven][:_MAX_DETAILS]:
        yield ListItem(labelled(Phrase("From the records"), retold(Phrase.joined(evidence))))
    reasoning = [part.sentence for part in details if not part.proof][:_MAX_DETAILS]
    is_ailing = finding.claim.topic is Topic.FAULT and finding.severity == "warning"
    is_unnoticed = is_ailing and review.incident is None  # no outage shows what it meant for clients
    needs_reasoning = is_unnoticed or finding.claim.topic in _INFERRED_CAUSES
    if reasoning and finding is review.fault and needs_reasoning:
        yield ListItem(labelled(Phrase("Explanation"), Phrase.joined(reasoning)))
    changes = [part for part in finding.parts if part.aspect is Aspect.CHANGED and part.proof]
    changes = [
        part for part in changes if (part.is_trigger or is_explained(finding)) and not _is_among(part, in_timeline)
    ]
    if changes:
        yield ListItem(
            labelled(Phrase("What changed"), retold(Phrase.joined(part.sentence for part in changes[:_MAX_DETAILS])))
        )
    said = finding.gist.quotation
    is_cut_short = own_words(finding) is None or (finding.basis.names_cause and not tells_cause(finding))
    if is_cut_short and not (said and said.words and said.words in finding.title):
        yield ListItem(labelled(Phrase("In detail"), retold(finding.title)))
    if said and said.speaker == "sudo":  # the timeline has the command
        return
    if said and said.words and not (is_explained(finding) and (evidence or len(said.words) > _LONGEST_QUOTATION)):
        words = said.words.rstrip(".")
        yield ListItem(Phrase('Message from {speaker|the log}: "{words}"', speaker=said.speaker, words=words))


def _is_among(part: Part, sources: AbstractSet[Source]) -> bool:
    return Source(part.proof[0].file, part.proof[0].line) in sources


def _is_detail(part: Part, finding: Finding) -> bool:
    """Say whether a part adds to the cause, and can be read without the screen that it was written for."""
    is_cause = part.aspect is Aspect.CAUSE or (part.aspect is Aspect.DIFFERS and finding.basis is Basis.CONFIRMED)
    is_new = bool(part.sentence) and part.addition != "" and part.claim is None
    return is_cause and is_new and not (part.needs_context or quotes_a_line(part.sentence))


def _trouble_item(label: str, finding: Finding) -> ListItem:
    return ListItem(labelled(label, retold_clause(own_words(finding) or finding.title)))


def _delay_items(review: Review) -> Iterator[ListItem]:
    delays = review.entry.course.delays if review.entry else ()
    delays = tuple(delay for delay in delays if delay is not _main_delay(review))
    if sentences := [retold(delay.sentence) for delay in delays] or list(_lasting_obstacles(review)):
        facts = tuple(fact for delay in delays for fact in delay.facts)
        yield ListItem(labelled(WHY_IT_LASTED, Phrase.joined(sentences)), facts)
    yield from (
        ListItem(labelled(label, retold(text))) for label, text in review.report.answer.notes if label != WHY_IT_LASTED
    )


def _lasting_obstacles(review: Review) -> Iterator[str]:
    """Yield what keeps a service down besides the fault: the cluster has given up, or has no other node."""
    facts = [fact for link in review.links(LinkRole.OBSTACLE) for fact in review.facts(link) if fact.lasts]
    if bans := [
        fact for fact in facts if fact.ban_cause is BanCause.FAILURES and fact.resource in review.stopped_parts
    ]:
        yield Phrase(
            "After these failures, the cluster would not try {resources} on {nodes|any node} again until it was told to.",
            resources=abbreviated_list(list(dict.fromkeys(str(fact.resource) for fact in bans))),
            nodes=alternatives(sorted({fact.node for fact in bans if fact.node})),
        )
    if blocked := [str(fact.resource) for fact in facts if fact.hold_cause is HoldCause.BLOCKED]:
        names = abbreviated_list(list(dict.fromkeys(blocked)))
        yield Phrase("The cluster had blocked {resources}, and would do no more until it was told to.", resources=names)
    away = [fact for fact in facts if fact.kind in (FactKind.STANDBY, FactKind.ABSENT)] if bans else []
    for fact in away:
        if fact.kind is FactKind.STANDBY:
            yield Phrase("{node} could not take over, as it was in standby.", node=fact.node)
        else:
            yield Phrase("{node} could not take over, as it was out of the cluster.", node=fact.node)


def _background_question(review: Review) -> str:
    trigger = main_trigger(review)
    change = change_in(review, trigger) if trigger else None
    if change and change.user and is_work(review, trigger):
        return Phrase("What was the purpose of the administrator's action, and why was its effect not foreseen?")
    return Phrase("How did this come about, and why was it not noticed earlier?")

"""Words triggers: their clause in a title, their parts of an explanation, and the steps against them."""

from collections.abc import Iterator, Sequence
from itertools import dropwhile, takewhile

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.changes import CONFIGURATION_KINDS, FILE, SETTING, Change, describe_change
from ha_report.common.phrases import format_time, listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.time_bounds import within
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import networking
from ha_report.diagnosis.cause import Decision
from ha_report.diagnosis.causes.triggers.model import Trigger
from ha_report.diagnosis.causes.triggers.own_files import with_step_to_undo_edit
from ha_report.diagnosis.messages.service_endings import was_ended_from_outside
from ha_report.evidence.activities import edits_accounts, is_file_change
from ha_report.evidence.troubles.model import Trouble
from ha_report.logs.lines.message_form import without_header
from ha_report.results.finding_wording import Aspect, DatedChange, Part
from ha_report.results.step import Step, Steps
from ha_report.wording.times import is_vague, time_formatter, when_phrase

_FIREWALL = lazy_compile(r"\b(?:ip6?tables|nft(?:ables)?|firewalld?|ufw|netfilter)\b")


def trigger_clause(trigger: Trigger | None, decision: Decision) -> str | None:
    """Return the clause for the title, if the trigger touched the object and says more than that it changed."""
    if trigger is None or not trigger.touched_object:
        return None
    change, culprit = trigger.activity.change, (decision.fact or decision.cause).culprit
    if trigger.is_setting or (change and change.user and change.kind == FILE):
        return trigger.activity.clause
    subject = change.subject if change else trigger.activity.name
    return None if subject == culprit else trigger.activity.clause


def trigger_parts(data: ClusterData, trigger: Trigger, trouble: Trouble) -> Iterator[Part]:
    """Yield what the trigger did and when, after the job or package that was under way."""
    if trigger.parent:
        yield _trigger_part(data, Trigger(trigger.parent), trouble)
    yield _trigger_part(data, trigger, trouble)


def _trigger_part(data: ClusterData, trigger: Trigger, trouble: Trouble) -> Part:
    activity = trigger.activity
    words = {"node": trouble.node, "time": format_time(activity.begin_us)}
    if activity.change:
        changes = activity.change, *trigger.other_edits
        told = activity.change.sentence
        if trigger.other_edits:
            told = describe_change(activity.change, listed(sorted(str(change.node) for change in changes)))
        what = told
        if activity.change.kind == SETTING and activity.change.name is None:
            what = Phrase("The cluster found the definition of {resource} changed", resource=activity.change.subject)
        sentence = _dated_sentence(data, what, activity.change)
        if is_file_change(activity) and activity.change.command:  # sed -i, for one, replaces a link with a file
            program = activity.change.command.partition(" ")[0]
            sentence = Phrase("{change} at {time}, with {program}.", change=told, program=program, **words)
            what = Phrase("{change}, with {program}", change=what, program=program)
        row = DatedChange(activity.begin_us, what)
        proof = quotes(data, (source for change in changes for source in change.sources))
        return Part(Aspect.CHANGED, sentence, proof, is_trigger=True, change=row)
    first = activity.texts[0].source
    sentence = Phrase("On {node}, {occasion} at {time}.", occasion=activity.clause, **words)
    what = Phrase("{change} on {node}", change=activity.clause, node=trouble.node)
    if trigger.words and (trigger.source != first or edits_accounts(activity)):
        sentence = Phrase(
            "On {node}, {occasion} at {time}: {words}.", occasion=activity.clause, words=trigger.words, **words
        )
        what = Phrase("{label}: {text}", label=what, text=trigger.words)
    row = DatedChange(activity.begin_us, what)
    part = Part(Aspect.CHANGED, sentence, quotes(data, (first, trigger.source)), is_trigger=True, change=row)
    return part._replace(occasion=activity.clause) if trigger.touched_object else part


def triggering_change_part(data: ClusterData, change: Change) -> Part:
    """Return the part that tells a change which a rule has found to be the trigger."""
    sentence = _dated_sentence(data, change.sentence, change)
    row = DatedChange(change.time_us, change.sentence)
    return Part(Aspect.CHANGED, sentence, quotes(data, change.sources), is_trigger=True, change=row)


def _dated_sentence(data: ClusterData, what: str, change: Change) -> Phrase:
    """Return `what` with the time of `change`, or with both bounds if only two saved configurations show it."""
    time = within(change.since_us or change.time_us, change.time_us)
    if change.kind in CONFIGURATION_KINDS and is_vague(time):
        when = when_phrase(time, time_formatter(data))
        return Phrase("{change}.", change=Phrase("{change} {when}", change=what, when=when))
    return Phrase("{change} at {time}.", change=what, time=format_time(change.time_us))


def with_trigger_step(data: ClusterData, steps: Steps, trigger: Trigger, decision: Decision) -> Steps:
    """Add to `steps` the undoing of an edit, or a step about a job or a tool that would do the same again."""
    actor, trouble, culprit = trigger.activity, decision.trouble, decision.cause.culprit or ""
    if trigger.edited_file:
        return with_step_to_undo_edit(data, steps, trigger, decision)
    if actor.change or edits_accounts(actor) or culprit.isdecimal() or not trigger.touched_object:
        return steps  # it does not recur, or the step that frees the port disables it
    words = {"name": actor.name, "resource": trouble.resource, "node": trouble.node}
    repairs = takewhile(lambda step: not step.is_clean_up, steps)
    rest = dropwhile(lambda step: not step.is_clean_up, steps)
    if was_ended_from_outside(data, trouble) and not culprit.startswith("/"):
        step = Step(
            Phrase("Check where {name} stops or signals the {resource} service, and change that on all nodes.", **words)
        )
        return step, *rest
    step = Step(
        Phrase("Review what {name} did on {node}. Correct or disable it on all nodes before it runs again.", **words)
    )
    return *repairs, step, *rest


def complaint_part(data: ClusterData, trigger: Trigger, trouble: Trouble) -> Part:
    """Return the part on what happened just before a running service began to complain."""
    activity, time = trigger.activity, format_time(trigger.activity.begin_us)
    if trigger.touched_object and (change := activity.change):
        sentence = Phrase("{change} at {time}.", change=change.what, time=time)
        proof = tuple(map(data.quotes.evidence, change.sources[:2]))
        return Part(
            Aspect.CHANGED, sentence, proof, is_trigger=True, change=DatedChange(activity.begin_us, change.what)
        )
    sentence = Phrase("On {node}, {occasion} at {time}.", node=trouble.node, occasion=activity.clause, time=time)
    row = DatedChange(activity.begin_us, Phrase("{change} on {node}", change=activity.clause, node=trouble.node))
    return Part(Aspect.CHANGED, sentence, quotes(data, (source for _, source in activity.texts[:1])), change=row)


def loss_clause(triggers: Sequence[Trigger]) -> str:
    """Return the end of the title of a loss; empty if it has no trigger."""
    return next((Phrase("; just before, {change}", change=change.sentence) for change in _changes(triggers)), "")


def loss_parts(data: ClusterData, triggers: Sequence[Trigger], *, is_in_headline: bool = False) -> Iterator[Part]:
    """Yield what was changed before a loss, and what the log says after that.  A headline has only the first change."""
    for position, change in enumerate(_changes(triggers)):
        when = Phrase("at {time}", time=format_time(change.time_us))
        sentence = Phrase("{change} {when}", change=change.sentence, when=when)
        addition = Phrase("That change was made {when}.", when=when) if is_in_headline and position == 0 else None
        proof = quotes(data, change.sources)
        row = None if addition else DatedChange(change.time_us, change.sentence)
        part = Part(Aspect.CHANGED, Phrase("{change}.", change=sentence), proof, addition=addition, change=row)
        if _FIREWALL.search(change.command or change.subject) and change.node:
            part = part._replace(occasion=Phrase("a firewall change on {node}", node=change.node))
        yield part
    for line in filter(None, (trigger.later_line for trigger in triggers)):
        yield Part(Aspect.CAUSE, Phrase("After that change the log says: {line}.", line=without_header(line)), (line,))


def loss_steps(triggers: Sequence[Trigger]) -> Iterator[Step]:
    """Yield the steps that check what was changed before a loss."""
    for change in _changes(triggers):
        yield from _steps_to_check_change(change.node, is_firewall=changes_firewall(triggers))


def changes_firewall(triggers: Sequence[Trigger]) -> bool:
    """Say whether a trigger is a command or a package of a firewall."""
    return any(_FIREWALL.search(change.command or change.subject) for change in _changes(triggers))


def _changes(triggers: Sequence[Trigger]) -> Iterator[Change]:
    return (trigger.activity.change for trigger in triggers if trigger.activity.change)


def _steps_to_check_change(node: str | None, *, is_firewall: bool) -> Iterator[Step]:
    if is_firewall:
        yield Step.run(
            Phrase(
                "The firewall on {node} must let corosync through (by default UDP 5404 to 5412), also with the rules that"
                " it loads at boot. List its rules:",
                node=node,
            ),
            networking.NFTABLES_RULES.on(node),
            networking.IPTABLES_RULES.on(node),
        )
    else:
        yield Step(
            Phrase(
                "Check what that change does to {node} and its network. Before the next such change, stop the cluster there.",
                node=node,
            )
        )

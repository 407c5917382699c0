"""Sentences for facts about resources: for their start, their end and their present state."""

from ha_report.cluster.model.state_causes import BanCause
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import FailureMode, HoldCause, Operation, OperationFailure, Run
from ha_report.wording.slots import Slots, Wording

_OPERATION_NOUNS: dict[Operation | None, Phrase] = {
    Operation.MONITOR: Phrase("health check"),
    Operation.PROMOTE: Phrase("promotion"),
    Operation.DEMOTE: Phrase("demotion"),
    Operation.MIGRATE_TO: Phrase("migration"),
    Operation.MIGRATE_FROM: Phrase("migration"),
}


def _describe_start(slots: Slots) -> Phrase:
    if slots.fact.was_started:
        return Phrase("{resources} started on {node|a node} {when|}", **slots.words)
    return Phrase.counted(
        "{resources} was found running on {node|a node} {when|}",
        "{resources} were found running on {node|a node} {when|}",
        slots.number,
        **slots.words,
    )


def _describe_stop(slots: Slots) -> Phrase | None:
    is_end_known = slots.fact.end is not None and slots.fact.end.latest_us is not None
    if not is_end_known:
        return None
    return Phrase("{resources} stopped on {node|a node} {when|}", **slots.words)


def _describe_ongoing_run(slots: Slots) -> Phrase:
    if slots.fact.specifics_as(Run).is_unpromoted:
        return Phrase("The unpromoted instance of {resources} on {node} has not taken over", **slots.words)
    return Phrase.counted(
        "{resources} runs on {node|a node}", "{resources} run on {node|a node}", slots.number, **slots.words
    )


def _describe_promotion(slots: Slots) -> Phrase:
    return Phrase.counted(
        "{resources} was promoted on {node} {when|}",
        "{resources} were promoted on {node} {when|}",
        slots.number,
        **slots.words,
    )


def _describe_demotion(slots: Slots) -> Phrase:
    return Phrase("{resources} lost the promoted role on {node} {when|}", **slots.words)


def _describe_promoted_state(slots: Slots) -> Phrase:
    return Phrase.counted(
        "{resources} is promoted on {node}", "{resources} are promoted on {node}", slots.number, **slots.words
    )


def _describe_failure(slots: Slots) -> Phrase:
    failure = slots.fact.specifics_as(OperationFailure)
    words = slots.words | {"node": slots.words["node"] or Phrase("its node")}
    operation = _OPERATION_NOUNS.get(failure.operation, failure.operation_name)
    if slots.fact.resource is None:
        what = Phrase("A resource agent reported an error on {node}", node=words["node"])
    elif failure.mode is FailureMode.REPORTED:
        what = Phrase("The agent of {resources} reported an error on {node}", **words)
    elif operation is None:
        what = Phrase("{resources} failed on {node}", **words)
    elif failure.mode is FailureMode.TIMED_OUT:
        what = Phrase("The {operation} of {resources} timed out on {node}", operation=operation, **words)
    elif failure.mode is FailureMode.NOT_RUNNING and failure.operation is Operation.MONITOR:
        what = Phrase("A health check found {resources} not running on {node}", **words)
    elif failure.operation is Operation.START:
        what = Phrase("{resources} failed to start on {node}", **words)
    elif failure.operation is Operation.STOP:
        what = Phrase("{resources} failed to stop on {node}", **words)
    else:
        what = Phrase("The {operation} of {resources} failed on {node}", operation=operation, **words)
    return with_count_and_time(what, slots)


def describe_one_failure_each(slots: Slots, times: Slots) -> Phrase:
    """Return the sentence on an operation that failed once on each of several nodes."""
    what = _describe_failure(slots)
    if times.when and times.last and times.when != times.last:
        return Phrase("{what}, first {when} and last {last}", what=what, when=times.when, last=times.last)
    if times.last and not times.when:
        return Phrase("{what}, last {last}", what=what, last=times.last)
    return Phrase("{what} {when|}", what=what, when=times.when)


def how_often(count: int) -> Phrase:
    """Return "twice", "3 times"."""
    if count == 2:  # noqa: PLR2004 - it has a word of its own
        return Phrase("twice")
    return Phrase("{count} times", count=f"{count:,}")


def with_count_and_time(what: Phrase, slots: Slots) -> Phrase:
    """Return what happened with its time, and how often if that was more than once."""
    if slots.fact.occurrences == 1:
        return Phrase("{what} {when|}", what=what, when=slots.when) if slots.when else what
    words = {"what": what, "often": how_often(slots.fact.occurrences), "when": slots.when, "last": slots.last}
    if slots.when and slots.last and slots.when != slots.last:
        return Phrase("{what} {often}, first {when} and last {last}", **words)
    if slots.when and not slots.last:
        return Phrase("{what} {often}, first {when}", **words)
    if slots.last and not slots.when:
        return Phrase("{what} {often}, last {last}", **words)
    return Phrase("{what} {often} {when|}", **words)


def _describe_outage(slots: Slots) -> Phrase:
    if slots.length:
        return Phrase.counted(
            "{resources} was down {length}", "{resources} were down {length}", slots.number, **slots.words
        )
    if slots.fact.begin.earliest_us is None and slots.fact.node is None:  # it may never have run
        return Phrase.counted(
            "{resources} was not running", "{resources} were not running", slots.number, **slots.words
        )
    return Phrase("{resources} went down {when|}", **slots.words)


def _describe_ongoing_outage(slots: Slots) -> Phrase:
    if slots.since:
        return Phrase.counted(
            "{resources} has been down {since}", "{resources} have been down {since}", slots.number, **slots.words
        )
    return Phrase.counted(
        "{resources} is not running anywhere", "{resources} are not running anywhere", slots.number, **slots.words
    )


def _describe_unknown_period(slots: Slots) -> Phrase:
    if not slots.fact.lasts:  # the files show what came afterwards
        return Phrase("{service} may have been down {length|}", service=slots.resources, length="")
    return Phrase("It is not known whether {resources} ran anywhere afterwards", **slots.words)


def _describe_unknown_state(slots: Slots) -> Phrase:
    if slots.fact.others:
        return Phrase("{resources} may still be running on {nodes}", nodes=listed(slots.fact.others), **slots.words)
    return Phrase.counted(
        "It is not known whether {resources} is running",
        "It is not known whether {resources} are running",
        slots.number,
        **slots.words,
    )


def _describe_unpromoted_period(slots: Slots) -> Phrase:
    return Phrase("{resources} had no promoted instance {length|}", **slots.words)


def _describe_unreachable(slots: Slots) -> Phrase:
    return Phrase("clients cannot reach {resources} on {node}", **slots.words)


def _describe_unpromoted_state(slots: Slots) -> Phrase:
    if slots.since:
        return Phrase.counted(
            "{resources} has had no promoted instance {since}",
            "{resources} have had no promoted instance {since}",
            slots.number,
            **slots.words,
        )
    return Phrase.counted(
        "{resources} is not promoted anywhere", "{resources} are not promoted anywhere", slots.number, **slots.words
    )


def _describe_move(slots: Slots) -> Phrase:
    return Phrase("{resources} moved from {source} to {node} {when|}", source=listed(slots.fact.others), **slots.words)


def _describe_restart(slots: Slots) -> Phrase:
    return Phrase("{resources} started again on {node} {when|}", **slots.words)


def _describe_double_run(slots: Slots) -> Phrase:
    return Phrase(
        "{resources} ran on {source} and {node} at once {length|}", source=listed(slots.fact.others), **slots.words
    )


def _describe_ongoing_double_run(slots: Slots) -> Phrase:
    words = slots.words | {"source": listed(slots.fact.others)}
    return Phrase.counted(
        "{resources} is running on {source} and {node} at once",
        "{resources} are running on {source} and {node} at once",
        slots.number,
        **words,
    )


def _describe_ban(slots: Slots) -> Phrase:
    words = slots.words | {"node": slots.words["node"] or Phrase("all nodes")}
    what = Phrase.counted(
        "{resources} was banned from {node} {when|}",
        "{resources} were banned from {node} {when|}",
        slots.number,
        **words,
    )
    if slots.fact.constraint:
        return Phrase("{what} by the constraint {constraint}", what=what, constraint=slots.fact.constraint)
    return what


def _describe_ban_end(slots: Slots) -> Phrase:
    if slots.fact.ban_cause is not BanCause.CONSTRAINT:  # they expired, or somebody cleared them
        return Phrase("The failures of {resources} on {node|all nodes} were cleared or expired {when|}", **slots.words)
    return Phrase("The ban of {resources} from {node|all nodes} ended {when|}", **slots.words)


def _describe_ongoing_ban(slots: Slots) -> Phrase:
    words = slots.words | {"node": slots.words["node"] or Phrase("all nodes")}
    if slots.fact.is_requested:
        return Phrase("A command asked to ban {resources} from {node}", **words)
    what = Phrase.counted(
        "{resources} is banned from {node}", "{resources} are banned from {node}", slots.number, **words
    )
    if slots.fact.ban_cause is not BanCause.CONSTRAINT:
        return Phrase("{what} until the failures are cleared", what=what)
    if slots.fact.constraint:
        return Phrase("{what} by the constraint {constraint}", what=what, constraint=slots.fact.constraint)
    return what


def _describe_hold(slots: Slots) -> Phrase:
    words, number = slots.words, slots.number
    sentences = {
        HoldCause.DISABLED: Phrase.counted(
            "{resources} was disabled {when|}", "{resources} were disabled {when|}", number, **words
        ),
        HoldCause.REMOVED: Phrase.counted(
            "{resources} was deleted {when|}", "{resources} were deleted {when|}", number, **words
        ),
        HoldCause.UNMANAGED: Phrase("The cluster stopped managing {resources} {when|}", **words),
        HoldCause.BLOCKED: Phrase.counted(
            "{resources} was blocked on {node|its node} {when|}",
            "{resources} were blocked on {node|their node} {when|}",
            number,
            **words,
        ),
        HoldCause.STOPPED_BY_ON_FAIL: Phrase("on-fail=stop kept {resources} stopped {length|}", **words),
        HoldCause.NO_QUORUM: Phrase("{resources} could not be started without quorum", **words),
    }
    return sentences[slots.fact.specifics_as(HoldCause)]


def _describe_ongoing_hold(slots: Slots) -> Phrase:
    words, number = slots.words, slots.number
    sentences = {
        HoldCause.DISABLED: Phrase.counted("{resources} is disabled", "{resources} are disabled", number, **words),
        HoldCause.REMOVED: Phrase.counted(
            "{resources} has been deleted", "{resources} have been deleted", number, **words
        ),
        HoldCause.UNMANAGED: Phrase("The cluster does not manage {resources}", **words),
        HoldCause.BLOCKED: Phrase.counted(
            "{resources} is blocked on {node|its node} until a clean-up",
            "{resources} are blocked on {node|their node} until a clean-up",
            number,
            **words,
        ),
        HoldCause.STOPPED_BY_ON_FAIL: Phrase(
            "on-fail=stop keeps {resources} stopped until the failure is cleared", **words
        ),
        HoldCause.NO_QUORUM: Phrase("{resources} cannot be started without quorum", **words),
    }
    return sentences[slots.fact.specifics_as(HoldCause)]


def _describe_clean_up(slots: Slots) -> Phrase:
    if slots.fact.follows:
        return Phrase("The failures of {resources} on {node|a node} were cleaned up {when|}", **slots.words)
    return Phrase("The history of {resources} on {node|a node} was erased {when|}", **slots.words)


START_WORDINGS: dict[FactKind, Wording] = {
    FactKind.RAN: _describe_start,
    FactKind.PROMOTED: _describe_promotion,
    FactKind.FAILED: _describe_failure,
    FactKind.DOWN: _describe_outage,
    FactKind.UNSEEN: _describe_unknown_period,
    FactKind.NOT_PROMOTED: _describe_unpromoted_period,
    FactKind.UNREACHABLE: _describe_unreachable,
    FactKind.MOVED: _describe_move,
    FactKind.RESTARTED: _describe_restart,
    FactKind.RAN_TWICE: _describe_double_run,
    FactKind.BANNED: _describe_ban,
    FactKind.HELD: _describe_hold,
    FactKind.CLEANED_UP: _describe_clean_up,
}
END_WORDINGS: dict[FactKind, Wording] = {
    FactKind.RAN: _describe_stop,
    FactKind.PROMOTED: _describe_demotion,
    FactKind.BANNED: _describe_ban_end,
}
STATE_WORDINGS: dict[FactKind, Wording] = {
    FactKind.RAN: _describe_ongoing_run,
    FactKind.PROMOTED: _describe_promoted_state,
    FactKind.DOWN: _describe_ongoing_outage,
    FactKind.UNSEEN: _describe_unknown_state,
    FactKind.NOT_PROMOTED: _describe_unpromoted_state,
    FactKind.UNREACHABLE: _describe_unreachable,
    FactKind.RAN_TWICE: _describe_ongoing_double_run,
    FactKind.BANNED: _describe_ongoing_ban,
    FactKind.HELD: _describe_ongoing_hold,
}

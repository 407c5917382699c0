"""Finds a start that failed because the cluster started what it needs only afterwards.

The proof has two halves: a message says that a daemon is not up, and a resource of that name began to run on the same node
within the same transition.
"""

from collections.abc import Iterable
from itertools import pairwise

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.constraint_graph import is_linked, name_and_parent_names, outermost_resource
from ha_report.cluster.config.lookups import agent_of, resource_of
from ha_report.cluster.event_lookups import END_OF_TIME, TimeIndex
from ha_report.cluster.service_names import matches_program_name, service_names
from ha_report.cluster.time_tolerances import ONE_TRANSITION
from ha_report.common.phrases import format_time
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import add_order
from ha_report.diagnosis.cause import Cause, CauseKind, MessageOrigin, ProgramMessage
from ha_report.diagnosis.messages.program_messages import messages_of
from ha_report.evidence.troubles.model import Trouble
from ha_report.history.run_intervals import RunInterval, all_run_intervals
from ha_report.knowledge.confidence import LIKELY
from ha_report.logs.lines.shell_prompt import parse_any_prompt
from ha_report.logs.reader.pasted_text import pasted_text
from ha_report.results.claim import Basis
from ha_report.results.step import MISSING_ORDER, Step

_NOT_UP = lazy_compile(
    r"(?i)not running|connection refused|(?:can(?:no|')t|could ?n[o']t|unable to|failed to) (?:connect|reach|contact)"
    r"|connect(?:\(\)|ion)? .{0,120}?failed|sock.{0,120}no such file|no local IP address has been set|control daemon"
)
# Words that stand for a daemon in the errors of its clients.
_DAEMONS_BY_WORDS = {
    "cluster locking": "clvmd",
    "PGSQL": "postgres",
    "psql": "postgres",
    "5432": "postgres",
    "MySQL": "mysqld",
    "3306": "mysqld",
    "6379": "redis",
    "5672": "rabbitmq",
    "Docker daemon": "dockerd",
}
_ADDS_ORDER = lazy_compile(r"\b(?:pcs constraint|crm configure) order (?!remove |delete )")
_WORD = lazy_compile(r"[a-z][a-z\d_]{2,30}")
_MAX_LENGTH = 600  # characters of a message that are searched


def missing_order_cause(data: ClusterData, trouble: Trouble) -> Cause | None:
    """Return the cause of a failed start whose messages miss a resource that started just afterwards."""
    failed_us = trouble.time_us
    if trouble.operation != "start" or failed_us is None:
        return None
    for line in messages_of(data, trouble):
        words = _words_of_missing(line.words[:_MAX_LENGTH])
        if not words or line.origin is MessageOrigin.BYSTANDER:
            continue
        for run in _starts(data).overlapping(failed_us + 1, failed_us + ONE_TRANSITION):
            is_missed = run.node == trouble.node and _is_named(data, trouble, run.resource, words)
            if is_missed and not (
                _ran_before(data, run, failed_us) or _is_ordered(data, trouble.resource, run.resource)
            ):
                return _cause(data, trouble, run, line)
    return None


def was_order_typed(data: ClusterData, resource: str, needed: str) -> bool:
    """Say whether a pasted session has a command that orders `resource` after `needed`, or their groups or clones."""
    first, then = ({*name_and_parent_names(data, name), f"{name}-clone"} for name in (needed, resource))
    for words in _typed_orders(data):
        if any(word in first and not then.isdisjoint(words[position:]) for position, word in enumerate(words)):
            return True
    return False


@per_cluster
def _typed_orders(data: ClusterData) -> list[list[str]]:
    """Return the words of each pasted command that added an order.  A paste of logs has no transcript to ask."""
    orders = []
    for lines in pasted_text(data).values():
        for text, answer in pairwise([*(line.text.strip() for line in lines), ""]):
            prompt = parse_any_prompt(text)
            if prompt and _ADDS_ORDER.search(prompt.command) and not answer.lower().startswith("error"):
                orders.append(prompt.command.replace(":", " ").split())
    return orders


def _ran_before(data: ClusterData, start: RunInterval, failed_us: int) -> bool:
    """Say whether the resource of a later `start` was already running on that node at a failure."""
    runs = _runs(data).overlapping(failed_us, failed_us)
    return any((run.resource, run.node) == (start.resource, start.node) for run in runs)


def _is_ordered(data: ClusterData, one: str, other: str) -> bool:
    return is_linked(data, "order", one, other) or is_linked(data, "order", other, one)


@per_cluster
def _runs(data: ClusterData) -> TimeIndex[RunInterval]:
    return TimeIndex(all_run_intervals(data), lambda run: (run.begin_us, run.end_us or END_OF_TIME))


@per_cluster
def _starts(data: ClusterData) -> TimeIndex[RunInterval]:
    logged = (run for run in all_run_intervals(data) if run.first.is_exact and run.first.operation == "start")
    return TimeIndex(logged, lambda run: (run.begin_us, run.begin_us))


def _words_of_missing(message: str) -> list[str]:
    """Return the words of a message that says that something is not up, and the daemons that they stand for."""
    if not _NOT_UP.search(message):
        return []
    daemons = [daemon for words, daemon in _DAEMONS_BY_WORDS.items() if words in message]
    return [*_WORD.findall(message.lower()), *daemons]


def _is_named(data: ClusterData, trouble: Trouble, resource: str, words: Iterable[str]) -> bool:
    """Say whether one of `words` is a name of `resource`, and not also of the resource that failed."""
    names = service_names(data, resource, agent_of(data, resource)) - trouble.speakers
    return any(matches_program_name(word, names) or f"{word}d" in names for word in words)


def _cause(data: ClusterData, trouble: Trouble, needed: RunInterval, message: ProgramMessage) -> Cause:
    words = {"resource": trouble.resource, "needed": needed.resource}
    if resource_of(data, trouble.resource) and resource_of(data, needed.resource):
        first, then = outermost_resource(data, needed.resource), outermost_resource(data, trouble.resource)
        step = Step.run(Phrase("Order {resource} after {needed}:", **words), *add_order(data, first, then))
    else:  # a constraint must name the clones, which only the configuration shows
        step = Step(Phrase("Add a constraint that orders {resource} after {needed}, or after its clone.", **words))
    return Cause(
        CauseKind.PROBE,
        Basis.CONFIRMED,
        LIKELY,
        Phrase("{resource} was started before {needed}, which it needs", **words),
        Phrase(
            "{needed} came up at {time}, and no order made {resource} wait for it. A clean-up alone helps only until"
            " both are started again.",
            time=format_time(needed.begin_us),
            **words,
        ),
        culprit=needed.resource,
        node=trouble.node,
        message=message,
        sources=(needed.source,),
        fix=(step.named(MISSING_ORDER, trouble.resource, needed.resource),),
    )

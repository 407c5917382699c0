"""Lets rules state facts in a title or as part of a finding. The wording and the times come from the facts."""

from collections.abc import Iterable, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.nodes.fence_devices import resources_awaiting_fencing
from ha_report.common.phrases import abbreviated_list
from ha_report.common.reasons import with_reason
from ha_report.common.translation import Phrase
from ha_report.facts.model import Fact
from ha_report.results.finding_wording import Aspect, Part
from ha_report.wording.statements import describe_end, describe_start, describe_state

_MAX_TITLE_LENGTH_WITH_TIME = (
    120  # characters; a headline has at most 140, and the engine may add that the trouble is over
)


def headline(fact: Fact, cause: str | None = None, alike: Sequence[Fact] = ()) -> Phrase:
    """Return a title that states a fact, those `alike`, and the cause. The time is omitted if that would be too long."""
    title = with_reason(describe_start([fact, *alike]).text, cause)
    if len(title) <= _MAX_TITLE_LENGTH_WITH_TIME:
        return title
    return with_reason(describe_start([fact, *alike], None).text, cause)


def state_headline(facts: Sequence[Fact], why: str | None = None) -> Phrase:
    """Return a title without a time for similar facts: in the present tense if they still hold, else in the past."""
    return with_reason((describe_state(facts, None) or describe_start(facts, None)).text, why)


def fact_parts(data: ClusterData, facts: Iterable[Fact | None], aspect: Aspect = Aspect.CAUSE) -> list[Part]:
    """Return a part for each fact, which says in the past tense that it began or happened."""
    statements = (describe_start([fact]) for fact in facts if fact)
    return [
        Part(aspect, statement.sentence, quotes(data, statement.sources), facts=statement.facts)
        for statement in statements
    ]


def end_parts(facts: Iterable[Fact]) -> list[Part]:
    """Return an impact statement for each fact that has ended."""
    statements = filter(None, (describe_end([fact]) for fact in facts))
    return [Part(Aspect.IMPACT, statement.sentence, facts=statement.facts) for statement in statements]


def awaiting_fencing_part(data: ClusterData, node: str) -> Part:
    """Return the part that says which resources cannot be recovered until a node is fenced."""
    sentence = Phrase(
        "{resources|Its resources} cannot be recovered until {node} is fenced or comes back.",
        resources=abbreviated_list(resources_awaiting_fencing(data, node)),
        node=node,
    )
    return Part(Aspect.MEANING, sentence)

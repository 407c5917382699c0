"""Adds to a chronicle the changes and jobs that a finding names, in its explanation or among its clues."""

from collections.abc import Iterator
from operator import attrgetter
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Evidence, Source
from ha_report.common.time_bounds import at
from ha_report.common.times import microseconds
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import facts_during
from ha_report.facts.model import Fact, FactKind
from ha_report.incidents.account.circumstances import dated
from ha_report.incidents.account.model import AccountLink, LinkRole, Tie, link_of
from ha_report.incidents.chronicle.details import add_origin
from ha_report.incidents.chronicle.model import Chronicle, Rank
from ha_report.results.finding import Finding
from ha_report.results.trouble_evidence import CLUES_ON_SCREEN
from ha_report.wording.statements import Statement


class _NamedChange(NamedTuple):
    time_us: int
    text: str
    proof: tuple[Evidence, ...]
    clue_place: int | None = None  # None: it is a part of the explanation

    @property
    def sources(self) -> tuple[Source, ...]:
        return tuple(Source(line.file, line.line) for line in self.proof)


def with_changes_behind(data: ClusterData, chronicle: Chronicle, finding: Finding, *, is_headline: bool) -> Chronicle:
    """Return `chronicle` with the changes that `finding` names.  The screen has those behind its headline."""
    events = list(chronicle.events)
    cited = {*link.statement.sources for link in chronicle.for_screen}
    for change in sorted(_changes_named_by(finding), key=attrgetter("proof")):  # the order within one second
        is_worth_screen = change.sources[0] not in cited and (change.clue_place or 0) < CLUES_ON_SCREEN
        link = _link_on(data, change)
        if is_headline and is_worth_screen:
            add_origin(data, events, link, Rank.CONTEXT)
        elif link.statement.facts:
            add_origin(data, events, link, Rank.DETAIL)
    return chronicle._replace(events=tuple(events))


def _changes_named_by(finding: Finding) -> Iterator[_NamedChange]:
    """Yield the changes that bear on `finding`.  Without a known cause, its explanation gives only the triggers."""
    for part in finding.wording.parts:
        is_tied = part.is_trigger or finding.is_explained
        is_idle = part.addition == ""  # such as a change with which the cluster had long been running
        is_event = is_tied and not is_idle and bool(part.proof)  # outputs know an event by its line
        if part.change and is_event:
            yield _NamedChange(part.change.time_us, part.change.text, part.proof)
    for clue in finding.observed.done if finding.observed else ():
        is_shown = clue.place is not None and not clue.is_bystander
        is_event = is_shown and bool(clue.proof)
        if clue.time and is_event:
            yield _NamedChange(microseconds(clue.time), clue.text, clue.proof, clue.place)


def _link_on(data: ClusterData, change: _NamedChange) -> AccountLink:
    """Return the link on `change`.  A job or a shell is no fact, so its link rests on its lines alone."""
    text = change.text if isinstance(change.text, Phrase) else Phrase.joined([change.text])
    if fact := _fact_on(data, change):
        if change.clue_place is not None:  # a clue leaves out its node
            text = dated(fact).statement.text
        link = link_of(LinkRole.TRIGGER, fact.begin, Statement(text, (fact.id,), change.sources), [fact])
    else:
        link = AccountLink(LinkRole.TRIGGER, at(change.time_us), Statement(text, (), change.sources), tie=Tie.TIME)
    return link._replace(is_from_finding=True, proof=change.proof)


def _fact_on(data: ClusterData, change: _NamedChange) -> Fact | None:
    """Return the fact that has the time of `change` and one of its lines, if any."""
    facts = facts_during(data, (change.time_us, change.time_us), FactKind.CHANGED)
    citing = [fact for fact in facts if not set(change.sources).isdisjoint(fact.sources)]
    # One edit makes several facts.
    return max(citing, key=lambda fact: dated(fact).statement.text == change.text, default=None)

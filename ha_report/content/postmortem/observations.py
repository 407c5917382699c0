"""What was done and logged just before a trouble, for the postmortem's Cause section.  It claims no cause."""

from collections.abc import Iterable, Iterator

from ha_report.cluster.time_tolerances import SETTLED
from ha_report.content.postmortem.blocks import bullets, paragraph
from ha_report.content.postmortem.scope import PostmortemScope
from ha_report.incidents.all_incidents import incidents_of
from ha_report.results.finding import Aspect, Finding
from ha_report.results.trouble_evidence import Clue
from ha_report.times import microseconds
from ha_report.translation import Phrase
from ha_report.wording.times import time_formatter
from reports.content.report_data import PostmortemBlock

_CLUES_OF_A_PART = 2
_LONGEST_CLUE = 240  # characters; a longer one is left out, as masking would not recognise half a secret


def observation_blocks(scope: PostmortemScope, finding: Finding) -> Iterator[PostmortemBlock]:
    """Yield the most telling clues that the section does not have yet, in order of time."""
    evidence = finding.observed
    if evidence is None:
        return
    told = [
        *scope.parts(Aspect.SAID)[:1],
        *scope.parts(Aspect.CAUSE),
        *(part for part in finding.parts if part.is_trigger),
    ]
    cited = {line for part in told for line in part.proof}
    speakers = {part.speaker for part in told}
    onset_us = microseconds(evidence.time)
    if scope.incident:
        onset_us = min(onset_us, scope.incident.span[0])
    recent = (clue for clue in evidence.done if clue.time and microseconds(clue.time) >= onset_us - SETTLED)
    clues = [*(_best(recent) or _last_action(scope, finding)), *_best(evidence.unusual)]
    if finding.resource is None and not clues:  # why a machine stood still seldom sounds like an error
        clues += [clue for clue in evidence.unusual if clue.time and microseconds(clue.time) >= onset_us][:1]
    if not finding.basis.names_cause:
        said = (clue for clue in evidence.said if clue.time and microseconds(clue.time) >= onset_us)
        others = (clue for clue in said if clue.program not in (*speakers, "systemd"))
        clues += sorted(others, key=lambda clue: clue.rank)[:1]
    quoted = tuple(part.words for part in told if part.words)
    yield from _blocks(
        scope, (clue for clue in clues if not clue.text.endswith(quoted) and cited.isdisjoint(clue.proof))
    )


def last_action_blocks(scope: PostmortemScope, finding: Finding) -> Iterator[PostmortemBlock]:
    """Yield what was last done before a later failure of the incident."""
    return _blocks(scope, _last_action(scope, finding))


def _last_action(scope: PostmortemScope, finding: Finding) -> list[Clue]:
    """Return the most telling thing done since the previous incident, if a failed start has no known cause.

    A running service does not notice what breaks its next start, so that can have been long before.
    """
    if finding.observed is None or scope.incident is None or finding.basis.names_cause:
        return []
    if not any(fact.detail == "start" and fact.id in finding.claim.facts for fact in scope.incident.troubles):
        return []
    ends = (each.span[1] for each in incidents_of(scope.data))
    since_us = max((end_us for end_us in ends if end_us < scope.incident.span[0]), default=0)
    done = (clue for clue in finding.observed.done if clue.time and microseconds(clue.time) > since_us)
    return sorted(done, key=lambda clue: (clue.is_minor, clue.rank))[:1]


def _blocks(scope: PostmortemScope, clues: Iterable[Clue]) -> Iterator[PostmortemBlock]:
    timed = sorted(
        (microseconds(clue.time), _text(clue)) for clue in clues if clue.time and len(clue.text) <= _LONGEST_CLUE
    )
    if timed:
        clock = time_formatter(scope.data)
        yield from paragraph([Phrase("The records also show the following, which may be related:")])
        yield from bullets(Phrase("{what} ({time}).", what=text, time=clock(time_us)) for time_us, text in timed)


def _best(clues: Iterable[Clue]) -> list[Clue]:
    return sorted((clue for clue in clues if not clue.is_minor), key=lambda clue: clue.rank)[:_CLUES_OF_A_PART]


def _text(clue: Clue) -> str:
    if clue.program is None:
        return clue.text
    return Phrase("{program} logged “{words}”", program=clue.program, words=clue.text)

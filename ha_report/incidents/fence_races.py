"""Describes fence delays, and two nodes that asked to fence each other.

Source: `schedule_stonith_command()` in daemons/fenced/fenced_commands.c of Pacemaker, which logs a delay and its parts.
"""

from collections.abc import Collection, Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import between, events_of, time_or_end
from ha_report.cluster.model.core import Event
from ha_report.cluster.time_tolerances import CLOCK_SKEW, FENCING_PENDING
from ha_report.common.phrases import duration_text, listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.facts.model import Fact, FactKind, distinct_sources, order_of
from ha_report.history.nodes.fencing import is_unfencing
from ha_report.incidents.model import Incident, of_kind
from ha_report.wording.statements import Statement, statement_of

_DELAY = lazy_compile(r"(\d{1,9})(m?)s")
_DELAY_PARTS = lazy_compile(r"(?:requested_delay=(\d{1,9})s,? )?base=(\d{1,9})m?s,? max=(\d{1,9})")


def delay_statement(line: Event, fact: Fact) -> Statement:
    """Return a statement on the fence delay that `line` logs: the length, and the settings responsible."""
    settings = []
    match = _DELAY_PARTS.search(line.text)
    if match:
        requested, base, most = map(int, match.groups("0"))
        used = {"priority-fencing-delay": requested > 0, "pcmk_delay_base": base > 0, "pcmk_delay_max": most > base}
        settings = [name for name, is_used in used.items() if is_used]
    length = duration_text(delay_s(line))
    text = Phrase("{node|A node} had to wait {length} before fencing", node=line.writer, length=length)
    if settings:
        text = Phrase("{what} ({why})", what=text, why=listed(settings))
    return Statement(text, (fact.id,), distinct_sources(line))


def watchdog_statement(line: Event, fencing: Fact) -> Statement:
    """Return a statement on the wait for the watchdog, from the fencer's `line` until `fencing`."""
    text = Phrase(
        "The cluster waited {length} for the watchdog to reset {node} (stonith-watchdog-timeout)",
        length=duration_text((order_of(fencing) - time_or_end(line)) / SECOND),
        node=fencing.node,
    )
    return Statement(text, (fencing.id,), distinct_sources(line))


def delays_between(data: ClusterData, begin_us: int, end_us: int) -> dict[str | None, Event]:
    """Return each node's line on a fence delay.  The detail log has the longer one, with the settings."""
    lines = between(events_of(data, "fencing-delayed"), begin_us - CLOCK_SKEW, end_us)
    return {line.writer: line for line in sorted(lines, key=lambda line: len(line.text))}


def _rival_of(node: str | None, requests: Collection[tuple[str | None, str | None]]) -> str | None:
    """Return the first node that `node` asked to fence and that asked the same in return, by `requests`."""
    for asker, target in requests:
        if asker == node and (target, asker) in requests:
            return target
    return None


def race_statements(data: ClusterData, incident: Incident) -> Iterator[Statement]:
    """Yield statements on a fence race in `incident`: which two nodes raced, and what decided the winner."""
    fenced = of_kind(incident.troubles, FactKind.FENCED)
    if not fenced:
        return
    first, end_us = fenced[0], order_of(fenced[0])
    requests: dict[tuple[str | None, str | None], int] = {}
    for line in between(events_of(data, "fencing-requested"), incident.span[0], end_us):
        is_against_peer = line.writer != line.node and not is_unfencing(line)
        if line.time_us and is_against_peer:
            requests.setdefault((line.writer, line.node), line.time_us)
    loser = first.node
    winner = _rival_of(loser, requests)
    if winner is None:
        return
    nodes = {"winner": winner, "loser": loser}
    if any(fact.node == winner and order_of(fact) - end_us <= FENCING_PENDING for fact in fenced):
        yield statement_of(Phrase("{winner} and {loser} fenced each other", **nodes), fenced)
        return
    yield statement_of(Phrase("{winner} and {loser} asked to fence each other, and {winner} won", **nodes), [first])
    delays = delays_between(data, incident.span[0], end_us)
    lead_us = requests[loser, winner] - requests[winner, loser]
    if delay_s(delays.get(loser)) > delay_s(delays.get(winner)):
        yield delay_statement(delays[loser], first)
    elif lead_us > CLOCK_SKEW:
        length = duration_text(lead_us / SECOND)
        yield statement_of(Phrase("{winner} asked {length} earlier", winner=winner, length=length), [first])


def delay_s(line: Event | None) -> float:
    """Return the length of the fence delay that a line announces; 0 without one."""
    if line is None or not line.value:
        return 0
    match = _DELAY.fullmatch(line.value)
    if match is None:
        return 0
    number, is_in_milliseconds = int(match[1]), bool(match[2])
    return number / 1000 if is_in_milliseconds else number

"""Caps the number of events in memory, keeping failures, rare kinds, and the latest of the rest."""

from collections import Counter
from collections.abc import Sequence

from parsers.logs.parsed_log import ParsedLog

MAX_EVENTS = 1_000_000
_OVERSHOOT = 1.25  # a log may exceed the limit by this factor while it is read, so that trimming is rare
_SEVERE_LEVELS = frozenset({"error", "crit"})

EventClass = tuple[bool, str, int]  # whether the event is a failure, its kind, and the number of its log


def trim_if_full(log: ParsedLog) -> bool:
    """Trim a log that has far too many events; return whether it was trimmed."""
    if is_full := len(log.times) > MAX_EVENTS * _OVERSHOOT:
        trim_events([log], MAX_EVENTS)
    return is_full


def trim_events(logs: Sequence[ParsedLog], limit: int) -> None:
    """Remove events of `logs` until at most `limit` are left in all."""
    if sum(len(log.times) for log in logs) <= limit:
        return
    classes = [_event_classes(number, log) for number, log in enumerate(logs)]
    quotas = _quotas(Counter(event_class for log_classes in classes for event_class in log_classes), limit)
    for log, log_classes in zip(logs, classes, strict=True):
        _apply_quotas(log, log_classes, quotas)


def _event_classes(number: int, log: ParsedLog) -> list[EventClass]:
    failed = {index for index, _, _ in log.records}
    return [
        (index in failed or header.level in _SEVERE_LEVELS, event.kind, number)
        for index, (header, event) in enumerate(zip(log.headers, log.event_fields, strict=True))
    ]


def _quotas(counts: Counter[EventClass], limit: int) -> Counter[EventClass]:
    """Return how many events of each class may stay: all of the rare classes, and equally many of the others."""
    quotas: Counter[EventClass] = Counter()
    for is_failure in (True, False):
        rarest_first = sorted(
            (count, event_class) for event_class, count in counts.items() if event_class[0] == is_failure
        )
        for index, (count, event_class) in enumerate(rarest_first):
            quotas[event_class] = min(count, (limit - quotas.total()) // (len(rarest_first) - index))
    return quotas


def _apply_quotas(log: ParsedLog, classes: list[EventClass], quotas: Counter[EventClass]) -> None:
    """Keep the latest events of each class, and subtract them from `quotas`."""
    kept = []
    for index in range(len(classes) - 1, -1, -1):
        if quotas[classes[index]] > 0:
            quotas[classes[index]] -= 1
            kept.append(index)
        else:
            log.left_out[classes[index][1]] += 1
    log.keep(kept[::-1])


def dropped_event_notes(logs: Sequence[ParsedLog], limit: int) -> list[str]:
    """Return the note for the report on events that were left out; nothing if there are none."""
    left_out: Counter[str] = sum((log.left_out for log in logs), Counter())
    if not left_out:
        return []
    kinds = ", ".join(f"{kind} {count:,}" for kind, count in left_out.most_common(5))
    more = f" and {len(left_out) - 5} other kinds" if len(left_out) > 5 else ""  # noqa: PLR2004 - as many as fit a line
    note = (
        f"{left_out.total():,} events are left out, as no more than {limit:,} are kept: {kinds}{more}. "
        "Failures, rare kinds and the latest of the rest are kept. Use --from and --to to see everything in a shorter period."
    )
    return [note]

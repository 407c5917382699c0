"""Builds the `Trouble` for a fault that a status, a setting or a record shows."""

from dataclasses import replace

from ha_report.evidence.troubles.model import NO_RESOURCE, Trouble, TroubleKind


def trouble_of_state(
    kind: TroubleKind = TroubleKind.STATE,
    *,
    resource: str | None = None,
    node: str | None = None,
    time_us: int | None = None,
    facts: tuple[str, ...] = (),
    context: tuple[str, ...] = (),
) -> Trouble:
    """Return the trouble of a state.  Without a time, it holds at the end of the files."""
    return Trouble(kind, resource or NO_RESOURCE, node, time_us, facts=facts, context=context, is_state=True)


def as_state(origin: Trouble, *, facts: tuple[str, ...] = ()) -> Trouble:
    """Return the trouble of a state that arose with `origin`, and so has its subject and its period."""
    return replace(origin, facts=facts, context=origin.facts, is_state=True)

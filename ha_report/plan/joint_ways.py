"""Divides a way that was searched for several groups of services at once, although they have no cause in common.

Each group gets the steps that its own findings ask for. The others, such as the end of a standby, serve all groups.
"""

from collections import defaultdict
from collections.abc import Hashable, Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.grouping import grouped
from ha_report.diagnosis import advice
from ha_report.incidents.client_services import ClientService
from ha_report.results.finding import Finding
from ha_report.results.step import Step, Steps


class CauseGroup(NamedTuple):
    """Services with a cause in common, and the findings that keep them down."""

    services: Sequence[ClientService]
    findings: Sequence[Finding]


class Share(NamedTuple):
    """A step of a way, and the services that it restores."""

    step: Step
    services: Sequence[ClientService]


def shares_of(steps: Steps, groups: Sequence[CauseGroup]) -> list[Share]:
    """Divide `steps` among `groups`, keeping the steps of each group together.

    A step for several groups comes before the steps of single groups, unless it followed them all.
    """
    if len(groups) == 1:
        return [Share(step, groups[0].services) for step in steps]
    owners = _Owners(groups)
    parts = [*owners.parts_of(step) for step in steps]
    end_of_own = max((index + 1 for index, part in enumerate(parts) if len(part.groups) == 1), default=0)
    shared = [part for part in parts[:end_of_own] if len(part.groups) > 1]
    own = sorted((part for part in parts if len(part.groups) == 1), key=lambda part: part.groups)
    shares = []
    for step, positions in (*shared, *own, *parts[end_of_own:]):
        shares.append(Share(step, [*groups[position].services for position in positions]))
    return shares


class _Part(NamedTuple):
    step: Step
    groups: tuple[int, ...]  # the positions of the groups that it serves


class _Owners:
    """Knows which groups ask for a step, and which for the clean-up of a resource."""

    def __init__(self, groups: Sequence[CauseGroup]) -> None:
        self._all = tuple(range(len(groups)))
        self._by_step: dict[Hashable, set[int]] = defaultdict(set)
        self._by_cleared: dict[str | None, set[int]] = defaultdict(set)
        for position, group in enumerate(groups):
            for step in (step for finding in group.findings for step in finding.steps):
                self._by_step[_key_of(step)].add(position)
                if step.is_clean_up:
                    for command in step.commands:
                        self._by_cleared[command.action.resource].add(position)

    def parts_of(self, step: Step) -> Iterator[_Part]:
        """Yield `step` with the groups that it serves.  A clean-up for several groups is divided among them."""
        if not step.is_clean_up or step.alternatives:
            yield _Part(step, self._or_all(self._by_step[_key_of(step)]))
            return
        by_owners = grouped(step.commands, lambda command: self._or_all(self._by_cleared[command.action.resource]))
        for positions, commands in by_owners.items():
            yield _Part(advice.clean_up_step(*commands) if len(by_owners) > 1 else step, positions)

    def _or_all(self, positions: set[int]) -> tuple[int, ...]:
        return tuple(sorted(positions)) or self._all


def _key_of(step: Step) -> Hashable:
    return step.key, step.resources

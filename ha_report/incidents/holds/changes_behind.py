"""Finds the change of the configuration, or the command, with which a standby, a ban or a maintenance began or ended."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.changes import CONFIGURATION_KINDS
from ha_report.cluster.model.core import Source
from ha_report.facts.all_facts import facts_during
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.of_changes_and_jobs import change_facts, change_of
from ha_report.history.changes.sudo_commands import sudo_commands


def change_that_began(data: ClusterData, state: Fact) -> Fact | None:
    """Return the change or the command that brought about `state`, if the files have it."""
    edit = change_at(data, state.time_us, state.constraint)
    has_first_line = state.begin.earliest_us is not None and bool(state.sources)
    if edit or not has_first_line:
        return edit
    return _commands_by_line(data).get(state.sources[0])


def change_that_ended(data: ClusterData, state: Fact) -> Fact | None:
    """Return the change or the command that ended `state`, if the files have it."""
    if state.end is None:
        return None
    edit = change_at(data, state.end.latest_us, state.constraint)
    if edit or not state.sources:
        return edit
    command = _commands_by_line(data).get(state.sources[-1])
    return command if command and command != change_that_began(data, state) else None


def change_at(data: ClusterData, time_us: int | None, constraint: str | None = None) -> Fact | None:
    """Return the configuration change made exactly at `time_us`; of several, the one to `constraint`."""
    if not time_us:
        return None
    changes = facts_during(data, (time_us, time_us), FactKind.CHANGED)
    edits = [fact for fact in changes if fact.change_kind in CONFIGURATION_KINDS]
    exact = [fact for fact in edits if fact.time_us == time_us]
    if len(exact) > 1:  # one command can clear several bans
        exact = [fact for fact in exact if change_of(data, fact).subject == constraint]
    return exact[0] if len(exact) == 1 else None


def is_line_of_command(data: ClusterData, source: Source | None) -> bool:
    """Say whether `source` is the line of a command in sudo's log."""
    return source in _commands_by_line(data)


@per_cluster
def _commands_by_line(data: ClusterData) -> dict[Source, Fact]:
    """Return the facts on the commands in sudo's log, by sudo's line.  A command may be merged with its edit."""
    lines = {*command.sources for command in sudo_commands(data)}
    return {line: fact for change, fact in change_facts(data).items() for line in change.sources if line in lines}

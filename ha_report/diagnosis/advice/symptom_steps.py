"""Turns the steps of a symptom's row into steps for this cluster."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import known_nodes
from ha_report.common.translation import Phrase, words_in
from ha_report.diagnosis import advice
from ha_report.diagnosis.advice.command_template import SIDE_EFFECTS, CommandTemplate, template_of
from ha_report.diagnosis.advice.own_layouts import fitting_command
from ha_report.diagnosis.advice.preconditions import PRECONDITIONS
from ha_report.knowledge.actions import CLUSTER_TOOLS, Place, Verb
from ha_report.knowledge.base import commands
from ha_report.knowledge.row_steps import Advice, CommandStep, Machine, RowCommand, RowStep, Shell
from ha_report.knowledge.templates import concrete_values, fill_template, needed_names, value_blanks
from ha_report.results.command import Blank, Command, Where
from ha_report.results.step import Purpose, Step, StepKind, without_void

_Names = Mapping[str, str]
_KINDS = {"search": StepKind.SEARCH, "caution": StepKind.CAUTION}
_LAST_ARGUMENT_IS_OPTIONAL = ("allow_more_time", "cleanup", "kernel_log", "try_fence_device")


def expand_steps(
    data: ClusterData, steps: Iterable[RowStep], names: _Names, skip: Callable[[RowCommand], bool] | None = None
) -> Iterator[Step]:
    """Yield a symptom's steps with their placeholders filled in.

    A command is omitted if a value is missing or its precondition is not met, and so is a sentence that introduces
    only such commands.  `skip` selects further commands to omit; the first of a step takes the whole step with it.
    """
    expanded: list[Step] = []
    for row_step in steps:
        new_steps = _expand_step(data, _without(row_step, skip) if skip else row_step, names)
        if row_step.role == "or" and expanded:
            expanded.append(expanded.pop().or_else(*new_steps))
        else:
            expanded += (_in_role(step, row_step) for step in new_steps)
    yield from without_void(expanded)


def command_of(entry: CommandStep | Shell) -> CommandTemplate:
    """Return the command that an entry of a row stands for."""
    return template_of(entry if isinstance(entry, Shell) else commands()[entry.name])


def _without(step: RowStep, skip: Callable[[RowCommand], bool]) -> RowStep:
    if step.commands and skip(step.commands[0]):
        return step._replace(commands=(), needs_commands=True)
    return step._replace(commands=tuple(entry for entry in step.commands if not skip(entry)))


def _in_role(step: Step, row_step: RowStep) -> Step:
    if row_step.role == "prevent":
        return step.with_purpose(Purpose.PREVENT)
    return replace(step, kind=_KINDS.get(row_step.role, step.kind))


def _expand_step(data: ClusterData, row_step: RowStep, names: _Names) -> list[Step]:
    """Return the step, which may be void, among the whole steps that its advice brings."""
    parts = [
        _with_machine(part, _machine(data, entry.on, names), _machine(data, row_step.on, names))
        for entry in row_step.commands
        for part in _expand_command(data, entry, names)
    ]
    words = {name: value for name, value in names.items() if value}
    step = Step(
        Phrase(row_step.sentence, **words) if row_step.sentence else "",
        tuple(part for part in parts if isinstance(part, Command)),
        needs_commands=row_step.needs_commands,
        changes_by_hand=row_step.asks_for_change,
    )
    advised = [part for part in parts if isinstance(part, Step)]
    follows_advice = step.needs_commands and step.commands and isinstance(parts[0], Step)
    return [*advised, step] if follows_advice else [step, *advised]


def _machine(data: ClusterData, machine: Machine, names: _Names) -> Where:
    """Look up a machine that is given as the name of a value."""
    if not isinstance(machine, str):
        return machine
    value = names.get(machine)
    if value and not isinstance(value, Phrase):
        return value
    if nodes := words_in([value]):  # a list of names, which may be cut short
        return nodes if set(nodes) <= set(known_nodes(data)) else Place.UNKNOWN
    return None if machine in ("node", "nodes") else Place.UNKNOWN


def _with_machine(part: Command | Step, given: Where, of_sentence: Where) -> Command | Step:
    """Apply the machine that the row gives; without one, that of the sentence, unless the command needs another."""

    def place(command: Command) -> Command:
        if given:
            return command.on(given)
        may_be_local = command.tool not in CLUSTER_TOOLS or command.action.verb is Verb.SITE_COMMAND
        is_free = command.place is Place.ANY_NODE and may_be_local
        if is_free and of_sentence is not Place.UNKNOWN:
            return command.on(of_sentence)
        return command.by_default_on(of_sentence)

    return place(part) if isinstance(part, Command) else part.with_commands(place)


def _expand_command(data: ClusterData, entry: RowCommand, names: _Names) -> Iterable[Command | Step]:
    if isinstance(entry, Advice):
        return _call_advice(data, entry, concrete_values(names))
    if isinstance(entry, CommandStep) and entry.name in PRECONDITIONS and not PRECONDITIONS[entry.name](data, names):
        return ()
    if isinstance(entry, CommandStep):
        if (name := fitting_command(entry.name, names)) is None:
            return ()
        entry = CommandStep(name)
    filled = command_of(entry).for_each_disk(names)
    if isinstance(entry, CommandStep) and entry.name.startswith("containers.") and names.get("agent_type") == "docker":
        return map(_through_docker, filled)
    return filled


def _through_docker(command: CommandTemplate) -> Command:
    """Label a query for which the agent chooses the program: unlike podman, docker has a daemon."""
    if command.effect != "reads" or "agent_type" not in command.values:
        return command
    return replace(command, effect="side effects", side_effect=SIDE_EFFECTS["daemon"])


def _call_advice(data: ClusterData, entry: Advice, names: _Names) -> Iterable[Command | Step]:
    """Call the advice function that a row names. The result is empty if an argument has a missing value."""
    values = []
    for number, template in enumerate(entry.arguments, 1):
        value, is_last = fill_template(template, names), number == len(entry.arguments)
        may_be_empty = is_last and (not template or entry.function in _LAST_ARGUMENT_IS_OPTIONAL)
        if value is None or not (value or may_be_empty):
            return ()
        is_value = is_last and entry.function != "delete_parameter"  # a parameter may really be called SID
        is_unknown_file = value == "FILE" and not needed_names(template, names)  # the default of "{name|FILE}"
        is_example = value_blanks(template, names) if is_value else template == "NAME" or is_unknown_file
        has_blank = any(isinstance(names[name], Blank) for name in needed_names(template, names))
        values.append(Blank(value) if is_example or has_blank else value)
    result = getattr(advice, entry.function)(data, *values)
    return (result,) if isinstance(result, Command | Step) else result or ()

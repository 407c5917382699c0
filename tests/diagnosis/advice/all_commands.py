"""Lists all commands that a report can print."""

from ha_report.diagnosis import advice
from ha_report.diagnosis.advice import Command
from ha_report.knowledge.base import commands as named_commands
from tests.diagnosis.advice.clusters import CALLS, data_with


def advice_for(pacemaker, shell=None):
    """Return what a report on such a cluster can advise: for each call its commands, with names filled in."""
    data = data_with(pacemaker, shell)
    results = [getattr(advice, name)(data, *given) for name, calls in CALLS.items() for given in calls]
    lines = [[result] if isinstance(result, str) else [*result] for result in results]
    return [[line for line in each if line.startswith("$ ")] for each in lines]


def commands_for(pacemaker, shell=None):
    """Return each of these commands once."""
    return list(dict.fromkeys(command for commands in advice_for(pacemaker, shell) for command in commands))


def fixed_commands():
    """Return the commands that are the same for all clusters, with names in braces."""
    return list(dict.fromkeys(Command(*command) for command in named_commands().values()))

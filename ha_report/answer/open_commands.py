"""The first line of an answer to a paste that ends with commands: what was asked for, and that no result is shown.

Such commands are "open": no status follows them. A resource is "released" if they may have let the cluster start it.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.command_effects import Effect
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.incidents.end_record import end_record
from reports.summary.answer_data import StateLine
from reports.text.formatting import list_text

_MAX_COMMANDS = 3


def open_command_lines(data: ClusterData) -> Iterator[StateLine]:
    """Yield the line on the commands in `data` that follow the last status."""
    end = end_record(data)
    commands = end.open_commands
    if not commands:
        return
    quoted = listed([f'"{command.text}"' for command in commands], _MAX_COMMANDS)
    text = Phrase("The paste shows no status after {commands}, so the result is not known", commands=quoted)
    yield StateLine("caveat", None, text, end.open_command_facts, comes_first=True)
    if unknown := [f'"{command.text}"' for command in commands if command.effect is Effect.UNKNOWN]:
        text = Phrase("ha-report does not know the effect of {commands}", commands=listed(unknown, _MAX_COMMANDS))
        yield StateLine("caveat", None, text, comes_first=True)


def released_lines(data: ClusterData) -> Iterator[StateLine]:
    """Yield the line on the stopped resources that the cluster may have started after the paste's last commands."""
    if names := end_record(data).released:
        yield StateLine(
            "doubtful", Phrase("Stopped at the last status"), list_text(names), end_record(data).open_command_facts
        )

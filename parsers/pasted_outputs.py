"""Reads the outputs of commands that also count where they stand in a log, or below an output of another format."""

from collections.abc import Callable, Sequence

from ha_report.incident.configuration import MachineFacts
from parsers.machine import open_files, processes, sbd, units
from parsers.recognise import formats_in

PASTED: dict[str, Callable[[Sequence[str], str], MachineFacts]] = {
    "open-files": open_files.read,
    "processes": processes.read,
    "sbd-settings": sbd.read_settings,
    units.FORMAT: units.read,
}


def pasted_outputs(lines: Sequence[str], head: str, file: str, known_format: str | None = None) -> list[MachineFacts]:
    """Return the facts of outputs that stand in a text of another format, such as `known_format`."""
    found = [PASTED[name](lines, file) for name in formats_in(head, PASTED) if name != known_format]
    return [facts for facts in found if any(facts)]

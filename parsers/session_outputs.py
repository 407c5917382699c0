"""Reads each output of a pasted session on its own, and combines the facts of those that hold at its end.

parsers/outdated_outputs.py says which do.  Formats that no change outdates, such as versions, are read from the whole text.
"""

from collections.abc import Callable, Sequence
from dataclasses import fields, is_dataclass, replace
from itertools import pairwise
from typing import Any

from ha_report.cluster.model.configuration import Configuration, MachineFacts, NetworkFacts
from ha_report.cluster.model.core import Source
from ha_report.common.command_effects import Effect
from ha_report.history.settings.constraints import keys_of_constraint
from parsers import combined_facts
from parsers.outdated_outputs import ERROR_LINES, Standing
from parsers.readers_by_format import READERS, reader_of
from parsers.text.steps import Step
lazy from parsers.configuration.text import reader_for as configuration_reader_for
lazy from parsers.machine import drbd
lazy from parsers.membership.reader import reader_for as membership_reader_for

_Reader = Callable[[Sequence[str], str], Any]


class SessionOutputs:
    """The outputs of a session, each with its command.  `standings` has those that are over, by the command's line."""

    def __init__(self, lines: Sequence[str], file: str, steps: Sequence[Step], standings: dict[int, Standing]) -> None:
        self._lines, self._file, self._standings = lines, file, standings
        self._outputs = _outputs_in(steps, len(lines))

    def text_of_present(self) -> str:
        """Return the outputs that hold, by which to choose the readers."""
        return "\n".join(self._lines_of(Standing.PRESENT))

    def read(self, text_format: str) -> Any:
        """Return what the reader of `text_format` finds of the present."""
        reader = READERS[text_format]
        if reader == READERS["ip-addr"]:
            return self._network()
        if reader == READERS["crm-configure"]:
            return self._configuration(Standing.PRESENT)
        if reader == READERS["drbd"]:
            return self._replicas()
        if reader == READERS["quorum"]:
            return combined_facts.combined_stacks(self._facts(membership_reader_for(self._lines_of(Standing.PRESENT))))
        if reader == READERS["units"]:
            return combined_facts.combined_machines(self._facts(reader_of(text_format)))
        if reader == READERS["hana-attributes"]:
            return combined_facts.combined_attributes(self._facts(reader_of(text_format)))
        return reader_of(text_format)(self._lines, self._file)

    def lasting_constraints(self) -> Configuration | None:
        """Return the bans and preferences in a configuration that was edited since.

        The history decides by their position whether they still hold.  Without ids it could not tell which was removed.
        """
        if Standing.EDITED not in self._standings.values():
            return None
        shown = self._configuration(Standing.EDITED)
        rows = tuple(row for row in shown.constraints if keys_of_constraint(row))
        return Configuration(shown.source_format, constraints=rows) if rows and all(row.id for row in rows) else None

    def _facts(self, reader: _Reader, standing: Standing = Standing.PRESENT) -> list[Any]:
        """Return what `reader` finds in each output that has a `standing`."""
        return [read_output(reader, self._lines, output, self._file) for output in self._outputs_of(standing)]

    def _outputs_of(self, standing: Standing) -> list[range]:
        return [output for output in self._outputs if self._standings.get(output.start, Standing.PRESENT) is standing]

    def _lines_of(self, standing: Standing) -> list[str]:
        return [self._lines[number - 1] for output in self._outputs_of(standing) for number in output]

    def _network(self) -> NetworkFacts:
        """Return the present network, with all pings: one in the background goes on below later commands."""
        reader = reader_of("ip-addr")
        network = combined_facts.combined_networks(self._facts(reader))
        return network._replace(pings=reader(self._lines, self._file).pings) if network.pings else network

    def _configuration(self, standing: Standing) -> Configuration:
        read_as_session = configuration_reader_for(self._lines_of(standing))

        def read(lines: Sequence[str], file: str) -> Configuration:
            """Read the `lines` of either shell.  Some outputs of pcs lack a heading that would tell the shell."""
            own = configuration_reader_for(lines)(lines, file)
            return own if combined_facts.has_entries(own) else read_as_session(lines, file)

        return combined_facts.combined_configurations(self._facts(read, standing))

    def _replicas(self) -> MachineFacts:
        """Return DRBD's present connections.  The name of a device and the caption may be outside an output."""
        names = drbd.device_names(self._lines)
        parts = self._facts(lambda lines, file: drbd.connections_in(lines, file, names))
        rows = [*part for part in parts]
        return MachineFacts(drbd_connections=tuple(drbd.with_captions(rows, self._lines)))


def read_output(reader: _Reader, lines: Sequence[str], numbers: range, file: str) -> Any:
    """Return what `reader` finds in the `lines` with these `numbers`, with the line numbers of `file`."""
    return _moved_down(reader(lines[numbers.start - 1 : numbers.stop - 1], file), numbers.start - 1)


def _moved_down(facts: Any, line_count: int) -> Any:
    """Return `facts` with each source `line_count` lines further down."""
    if isinstance(facts, Source):
        return Source(facts.file, facts.line + line_count)
    if isinstance(facts, tuple):
        moved = tuple(_moved_down(value, line_count) for value in facts)
        return type(facts)(*moved) if hasattr(facts, "_fields") else moved
    if isinstance(facts, dict):
        return {key: _moved_down(value, line_count) for key, value in facts.items()}
    if is_dataclass(facts) and not isinstance(facts, type):
        values = {field.name: _moved_down(getattr(facts, field.name), line_count) for field in fields(facts)}
        return replace(facts, **values)
    return facts


def _outputs_in(steps: Sequence[Step], line_count: int) -> list[range]:
    """Return the line numbers of each command in `steps` with its output, and of the text that belongs to none."""
    starts = {1, line_count + 1}
    above: Step | None = None
    for step in steps:
        if _is_comment(step, above):
            continue
        starts.add(step.line)
        if step.effect is Effect.STATUS and step.was_refused and step.output:  # more than its error is not its output
            starts.add(step.output[:ERROR_LINES].stop)
        above = step
    return [range(start, stop) for start, stop in pairwise(sorted(starts))]


def _is_comment(step: Step, above: Step | None) -> bool:
    """Say whether `step` is rather a comment in a file or a configuration that the step `above` has printed."""
    if not step.may_be_comment or step.meaning:
        return False
    if above is None or above.effect is None:
        return True
    if above.effect is Effect.CONFIGURATION:
        return not above.may_be_comment
    return not above.effect.is_output

"""Masks messages, and packs them by column for the page's view of the logs."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.line_map import LineMaps, in_original_lines
from ha_report.evidence.routine import UsualMessages
from ha_report.logs.reader.merged_logs import LogReader
from ha_report.logs.reader.message import LogMessage
from ha_report.masking.mask import Mask
from ha_report.masking.masked_messages import masked_messages
from reports.html.embedded_data import DataBlock, data_block, encode_column, time_deltas

ROUTINE, UNUSUAL, COMPLAINT = range(3)  # as in logs_data.js


class Packed(NamedTuple):
    """Data for the page's scripts, and the lines that it holds."""

    blocks: tuple[DataBlock, ...]
    lines: Mapping[str, set[int]]  # by the name that a file has in the report

    @property
    def size(self) -> int:
        """The bytes that it adds to the page."""
        return sum(len(block.text.encode()) for block in self.blocks)


def packed_messages(
    data: ClusterData,
    reader: LogReader,
    messages: Sequence[LogMessage],
    mask: Mask,
    names: Mapping[str, str],
    *,
    usual: UsualMessages,
) -> Packed:
    """Return the messages, which are in order of time.  `names` has the name that each file has in the report."""
    masked = [_as_cited(message, data.line_maps) for message in masked_messages(reader, messages, mask)]
    codes = {path: code for code, path in enumerate(reader.logs)}
    lines: defaultdict[str, set[int]] = defaultdict(set)
    others: list[int] = []  # message, file and line of each later line of a message, and of its copies in other logs
    for number, message in enumerate(masked):
        lines[names[message.lines[0].file]].add(message.lines[0].line)
        for file, line in (*(later[:2] for later in message.lines[1:]), *message.twins):
            lines[names[file]].add(line)
            others += number, codes[file], line
    columns = {
        "time": time_deltas(message.time_us for message in messages),
        "node": _masked_column([message.node for message in messages], mask),
        "program": _masked_column(list(map(_writer_of, messages, masked, strict=False)), mask),
        "resource": _masked_column([message.resource for message in messages], mask),
        "level": encode_column([message.level for message in messages]),
        "text": [message.text for message in masked],
        "file": {"values": [names[path] for path in codes], "codes": [codes[each.lines[0].file] for each in messages]},
        "line": [message.lines[0].line for message in masked],
        "others": others,
        "mark": [_mark_of(usual, message) for message in messages],
    }
    # The headers are a block of their own, which the page unpacks only when it needs them.
    return Packed((data_block("lines-data", columns), data_block("headers-data", [*map(_header_of, masked)])), lines)


def _as_cited(message: LogMessage, maps: LineMaps) -> LogMessage:
    if message.lines[0].file in maps or any(twin.file in maps for twin in message.twins):
        return in_original_lines(message, maps)
    return message


def _masked_column(values: Sequence[str | None], mask: Mask) -> dict[str, list[object]]:
    column = encode_column(values)
    return column | {"values": mask(column["values"])}


def _writer_of(message: LogMessage, masked: LogMessage) -> str | None:
    """Return the program, unless the word that was taken for one has been masked."""
    return message.program if message.program == masked.program else None


def _mark_of(usual: UsualMessages, message: LogMessage) -> int:
    if usual.is_routine(message):
        return ROUTINE
    return COMPLAINT if usual.is_trouble(message) else UNUSUAL


def _header_of(message: LogMessage) -> str | list[str]:
    """Return what the log has before the text; the whole lines if they differ from it in more than that."""
    if len(message.lines) == 1 and message.lines[0].text.endswith(message.text):
        return message.lines[0].text.removesuffix(message.text)
    return [line.text for line in message.lines]

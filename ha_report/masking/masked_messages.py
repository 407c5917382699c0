"""Masks the messages that the reader of logs yields."""

from collections.abc import Iterator, Sequence

from ha_report.logs.reader.merged_logs import LogReader
from ha_report.logs.reader.message import LogMessage
from ha_report.masking.mask import Mask


def masked_messages(reader: LogReader, messages: Sequence[LogMessage], mask: Mask) -> Iterator[LogMessage]:
    """Yield the messages with their lines masked, and their texts read anew from these.  Paths stay as they are."""
    lines = sorted(line for message in messages for line in message.lines)
    texts = zip(lines, mask.lines([line.text for line in lines]), strict=True)
    changed = {line: line._replace(text=text) for line, text in texts if text != line.text}
    for message in messages:
        if changed and not changed.keys().isdisjoint(message.lines):
            masked_lines = [changed.get(line, line) for line in message.lines]
            yield reader.message_of(masked_lines, message.time_us)._replace(twins=message.twins)
        else:
            yield message

"""Masks the messages that the reader of logs yields."""

from collections.abc import Sequence

from ha_report.logs.reader.merged_logs import LogReader
from ha_report.logs.reader.message import LogMessage
from ha_report.masking.mask import Mask


def masked_messages(reader: LogReader, messages: Sequence[LogMessage], mask: Mask) -> Sequence[LogMessage]:
    """Return the messages with their lines masked, and their texts read anew from these.  Paths stay as they are."""
    lines = sorted([*message.lines for message in messages])
    texts = [line.text for line in lines]
    masked_texts = mask.lines(texts)
    if masked_texts == texts:
        return messages
    changed = {line: text for line, text in zip(lines, masked_texts, strict=True) if text != line.text}

    def read_anew(message: LogMessage) -> LogMessage:
        masked_lines = [line._replace(text=changed.get(line, line.text)) for line in message.lines]
        return reader.message_of(masked_lines, message.time_us)._replace(twins=message.twins)

    return [message if changed.keys().isdisjoint(message.lines) else read_anew(message) for message in messages]

"""Detects messages that appear in several logs of a node, such as syslog, the journal and pacemaker.log."""

from ha_report.assistant.text_file import TextFile
from ha_report.incident.model.core import LineFields
from ha_report.times import SECOND
from parsers.logs.unknown_errors import DAEMONS


class Repeats:
    """The messages seen so far while building one answer."""

    def __init__(self) -> None:
        self._first_in: dict[tuple[str | None, int, str], TextFile] = {}
        self.count = 0

    def is_repeat(self, file: TextFile, time_us: int, fields: LineFields) -> bool:
        """Return whether another log has had the same message from the same node in the same second."""
        # Pacemaker adds details after a bar, and only in its own log.
        message = fields.message.partition(" | ")[0] if fields.program in DAEMONS else fields.message
        key = fields.node or file.node, time_us // SECOND, " ".join(message.split())
        is_repeat = self._first_in.setdefault(key, file) is not file
        self.count += is_repeat
        return is_repeat

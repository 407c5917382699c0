"""Recognises the cib.xml that each further node has as well, so that its content is searched and masked once."""

from pathlib import Path

from collectors.redaction.settings.sections import has_configuration
from collectors.redaction.source_files import head_of
from ha_report.files.bundle_format import sha256_of


class RepeatedCibs:
    """Remembers the CIBs of one bundle by their digests."""

    def __init__(self) -> None:
        self._first_files: dict[str, str] = {}

    def first_like(self, path: Path, file: str) -> str | None:
        """Return the name of an earlier CIB with the same bytes as `path`, whose name in the bundle is `file`."""
        if path.name != "cib.xml" or has_configuration(file, b""):  # its place would decide how it is masked
            return None
        if not head_of(path).startswith(b"<"):  # compressed or damaged
            return None
        first = self._first_files.setdefault(sha256_of([path]), file)
        return None if first == file else first

"""Reads a file for `redact` as `show` would read it."""

from pathlib import Path

from collectors.redaction.file_forms import FileForm
from parsers.readers_by_format import TITLE
from parsers.recognise import describe_unsupported, is_saved_scheduler_input
from parsers.source_files import Origin
from parsers.text import journal_file
from parsers.text.encodings import encoding_of
from parsers.text.file_head import BINARY, NESTED_ARCHIVE, read_head
from parsers.text.forms.html_page import HTML_PAGE
from parsers.text.forms.mail import MAIL, QUOTED_PRINTABLE, UUENCODED
from parsers.text.forms.recording import RECORDING
from parsers.text.forms.rtf import RTF
from parsers.text.restored_text import forms_of, restore

_OPAQUE_FORMS = frozenset(form.name for form in (MAIL, QUOTED_PRINTABLE, UUENCODED, RTF, HTML_PAGE))


def read_form(path: Path, into: Path, named_encoding: str | None = None) -> FileForm | None:
    """Return the form of a file, whose text is written into the new directory `into`; None for plain text."""
    head, reason = read_head(path)
    if head.startswith(journal_file.SIGNATURE):
        text, problem = journal_file.convert(path, into)
        return FileForm(journal_file.NOT_CONVERTED if text else str(problem), text, is_opaque=True, damage=problem)
    if reason and (reason == NESTED_ARCHIVE or describe_unsupported(head)):
        return FileForm(f"{reason.partition(':')[0]}, which cannot be masked", is_opaque=True)
    if not head or head.startswith(TITLE) or is_saved_scheduler_input(path.name, head):
        return None
    restored = restore(path, head, into, named_encoding=named_encoding)
    if restored is None or read_head(restored.path)[1] == BINARY:
        return FileForm(BINARY) if reason and b"\0" in head else None
    encoding = restored.encoding or "text"
    is_wide = encoding.startswith(("utf-16", "utf-32"))
    name = encoding.upper() if is_wide else next(iter(restored.forms), encoding)
    # The keys of a recording may spell a secret in pieces, or one that was rubbed out.
    is_recording = RECORDING in forms_of(head, encoding_of(head), path.stat().st_size, Origin.UNKNOWN)
    is_opaque = is_wide or is_recording or not _OPAQUE_FORMS.isdisjoint(restored.forms)
    return FileForm(name, restored.path, is_opaque, restored.size.damage)

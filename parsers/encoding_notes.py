"""Says where the encoding of a file is a guess, or does not fit all of its lines."""

from collections.abc import Sequence

from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from parsers.file_kinds import BundleFile

_MAX_NAMED = 3
_UNDECODED = "\N{REPLACEMENT CHARACTER}"


def encoding_caveats(files: Sequence[BundleFile]) -> list[str]:
    """Return one caveat for all files that were read in a guessed encoding."""
    guesses = {
        file.found.name: file.restored.guessed_encoding
        for file in files
        if file.restored and file.restored.guessed_encoding and file.input.skipped is None
    }
    if not guesses:
        return []
    return [
        Phrase(
            "the encoding of {files} is a guess: {encodings} (specify it with --encoding)",
            files=listed(list(guesses), _MAX_NAMED),
            encodings=listed(sorted(set(guesses.values())), _MAX_NAMED),
        )
    ]


def undecoded_notes(files: Sequence[BundleFile]) -> list[str]:
    """Return one note for all files with bytes that are no text in the encoding in which they were read."""
    names = [file.found.name for file in files if file.input.skipped is None and _has_undecoded_bytes(file)]
    if not names:
        return []
    return [
        Phrase(
            "Some characters in {files} could not be decoded. If the encoding is wrong, specify it with --encoding.",
            files=listed(names, _MAX_NAMED),
        )
    ]


def _has_undecoded_bytes(file: BundleFile) -> bool:
    """Of a file that was not converted, only the beginning and the events are looked at."""
    if file.restored and file.restored.size.undecoded:
        return True
    if _UNDECODED in file.head[:-1]:  # it may end within a character
        return True
    return file.log is not None and any(_UNDECODED in event.text for event in file.log.event_fields)

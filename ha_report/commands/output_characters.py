"""Replaces characters that a terminal's encoding lacks, so that none ends the program."""

import codecs
import io
import sys

# Typographic characters of reports, and what an old terminal shows instead of them.
_SIMPLER = {
    "–": "-", "—": "-", "…": "...", "‘": "'", "’": "'", "“": '"', "”": '"', "•": "*", "·": ".", "→": "->", "←": "<-", "×": "x", "≥": ">=",
    "≤": "<=", "\u00a0": " ", "\u202f": " ",
}  # fmt: skip
_HANDLER = "ha-report.simpler"


def _simpler(problem: UnicodeError) -> tuple[str, int]:
    if not isinstance(problem, UnicodeEncodeError):
        raise problem
    missing = problem.object[problem.start : problem.end]
    return "".join(_SIMPLER.get(character, "?") for character in missing), problem.end


def replace_unknown_characters() -> None:
    """Let standard output and standard error replace what their encoding lacks."""
    codecs.register_error(_HANDLER, _simpler)
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(errors=_HANDLER)

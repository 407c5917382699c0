"""What standard input and output are connected to: width, colours, encoding, the pager, and piped input."""

import codecs
import io
import os
import shutil
import stat
import sys
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from itertools import chain, islice

import click

PIPED_WIDTH = 80
MIN_WIDTH = 40
_LINES_AT_ONCE = 500
PAGER_HELP = "On a terminal, show long output in a pager. [default: yes]"
# As in git: quit if the text fits, pass colours on, and leave the text on the screen.
_LESS_OPTIONS = "-FRX"
# Typographic characters of reports, and what an old terminal shows instead of them.
_ASCII_FALLBACKS = {
    "–": "-", "—": "-", "…": "...", "‘": "'", "’": "'", "“": '"', "”": '"', "•": "*", "·": ".", "→": "->", "←": "<-", "×": "x", "≥": ">=",
    "≤": "<=", "\u00a0": " ", "\u202f": " ",
}  # fmt: skip
_ENCODING_ERROR_HANDLER = "ha-report.simpler"


def supports_escapes(*, errors: bool = False) -> bool:
    """Return whether standard output, or standard error, is a terminal that understands escape sequences."""
    stream = sys.stderr if errors else sys.stdout
    return stream.isatty() and os.environ.get("TERM") != "dumb"


def wants_colour() -> bool:
    """Return whether to print in colour: on a terminal, unless NO_COLOR has a value."""
    return supports_escapes() and not os.environ.get("NO_COLOR")


def terminal_width() -> int | None:
    """Return the columns of the terminal; None if the output goes elsewhere, and COLUMNS does not give them."""
    is_width_known = sys.stdout.isatty() or os.environ.get("COLUMNS", "").lstrip("0").isdecimal()
    if not is_width_known:
        return None
    return max(shutil.get_terminal_size().columns, MIN_WIDTH)


def width() -> int:
    """Return the columns to wrap text to."""
    return terminal_width() or PIPED_WIDTH


def has_piped_input() -> bool:
    """Return whether standard input is a pipe or a redirected file."""
    try:
        mode = os.fstat(sys.stdin.fileno()).st_mode
    except AttributeError, OSError, ValueError:  # closed, or no file at all
        return False
    return stat.S_ISFIFO(mode) or stat.S_ISREG(mode)


def needs_pager(row_count: int) -> bool:
    """Return whether standard output is a terminal that cannot show so many rows and a prompt."""
    return supports_escapes() and row_count >= shutil.get_terminal_size().lines


def print_paged(text: str, *, pager: bool = True) -> None:
    """Print a text; through the user's pager if it is too long for the terminal."""
    if pager and needs_pager(text.count("\n") + 1):
        _page(text)
    else:
        click.echo(text)


def stream_paged(lines: Iterator[str], *, pager: bool) -> None:
    """Like `print_paged`, for more lines than memory holds: they are made as fast as they are read."""
    head = list(islice(lines, _LINES_AT_ONCE))
    if len(head) < _LINES_AT_ONCE:
        print_paged("\n".join(head), pager=pager)
        return
    blocks = map("\n".join, chain([head], iter(lambda: list(islice(lines, _LINES_AT_ONCE)), [])))
    if pager and supports_escapes():
        _page(f"{block}\n" for block in blocks)
    else:
        for block in blocks:
            click.echo(block)


def _page(text: Iterable[str]) -> None:
    os.environ.setdefault("LESS", _LESS_OPTIONS)
    with _stdin_from_terminal():
        click.echo_via_pager(text)


@contextmanager
def _stdin_from_terminal() -> Iterator[None]:
    """Read standard input from /dev/tty, since click starts no pager otherwise; piped input has been read by now."""
    original_stdin = sys.stdin
    with ExitStack() as stack:
        with suppress(OSError):
            sys.stdin = stack.enter_context(open("/dev/tty", encoding="utf-8"))  # noqa: PTH123
        try:
            yield
        finally:
            sys.stdin = original_stdin


def _ascii_fallback(problem: UnicodeError) -> tuple[str, int]:
    if not isinstance(problem, UnicodeEncodeError):
        raise problem
    missing = problem.object[problem.start : problem.end]
    return "".join(_ASCII_FALLBACKS.get(character, "?") for character in missing), problem.end


def replace_unknown_characters() -> None:
    """Let standard output and standard error replace what their encoding lacks."""
    codecs.register_error(_ENCODING_ERROR_HANDLER, _ascii_fallback)
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(errors=_ENCODING_ERROR_HANDLER)

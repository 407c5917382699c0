"""Plays a recording of `script` or the like, and gives what the screen showed.

A shell redraws the line whenever somebody corrects it, pastes it or recalls it from the history, so only the result is
the command.  Of a program that takes the whole window, such as `watch` or crm_mon, the last picture counts.

Sources: ECMA-48, section 8.3; xterm's "Control Sequences"; recordings of bash 5.2 with script 2.38.
"""

from collections.abc import Iterator

from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.lines.shell_prompt import parse_any_prompt
from parsers.text.forms.model import Form, Lines, NumberedLine
from parsers.text.forms.screen import Screen

_HEADER = lazy_compile(r"Script started on .{10,60}?(?: \[.*)?\r?")
_TRAILER = "Script done on "
_COLUMNS = lazy_compile(r' COLUMNS="(?P<count>[1-9]\d{1,2})"')
# Bracketed paste, the second screen, a rubbed-out character, and an inserted or deleted one.
_SIGN_OF_TYPING = lazy_compile(r"\x1b\[\?(?:2004|1049)h|\x08\x1b\[K|\x1b\[\d{0,3}[P@]")
_TOKEN = lazy_compile(
    r"(?P<text>[^\x00-\x08\x0b-\x1f\x7f]+)"
    r"|\x1b\[(?P<parameters>[0-?]*)[ -/]*(?P<function>[@-~])"
    r"|\x1b[\]P_^k][^\x07\x1b]*(?:\x07|\x1b\\)?"  # titles of windows
    r"|\x1b[()*+].|\x1b.|."
)
_SECOND_SCREEN = ("?1049", "?1047", "?47")
_UNKNOWN_WIDTH = 1000  # columns
_NARROWEST = 60  # columns of a window whose width has to be guessed
_MAX_COUNT = 250  # of one movement or repetition, so that a few bytes cannot become very many


def _is_recording(head: str) -> bool:
    if head.startswith("Script ") and _HEADER.fullmatch(head.partition("\n")[0]):
        return True
    return "\x1b" in head and _SIGN_OF_TYPING.search(head) is not None


def _played(lines: Lines) -> Iterator[NumberedLine]:
    player = _Player()
    for number, text in lines:
        if _HEADER.fullmatch(text):
            columns = _COLUMNS.search(text)
            player.set_width(int(columns["count"]) if columns else _UNKNOWN_WIDTH)
        elif not text.startswith(_TRAILER):
            yield from player.play(number, text)
    yield from player.finish()


class _Player:
    """Applies the characters and control functions of a recording to the shell's screen, or to a program's own."""

    def __init__(self) -> None:
        self._shell = self._screen = Screen(_UNKNOWN_WIDTH, 1)

    def set_width(self, columns: int) -> None:
        self._shell.width = columns

    def play(self, number: int, line: str) -> Iterator[NumberedLine]:
        """Yield the lines that are complete after a line of the recording."""
        self._shell.number = self._screen.number = number
        for token in _TOKEN.finditer(line):
            screen = self._screen
            if token["text"]:
                screen.write(token["text"])
            elif token["function"]:
                yield from self._control(token["function"], token["parameters"])
            elif token[0] == "\b":
                screen.move_to(screen.row, screen.column - 1)
            elif token[0] == "\r":
                self._return(line[token.end() : token.end() + 2])
            elif token[0] == "\x1bM":
                screen.feed_in_region(-1)
        if self._screen is self._shell:
            self._shell.new_line()
            yield from self._shell.take_settled()
        else:
            self._screen.feed_in_region(1)

    def finish(self) -> Iterator[NumberedLine]:
        """Yield all that is left, and return to the shell's screen."""
        yield from self._shell.take_all()
        if self._screen is not self._shell:
            yield from ((self._screen.number, text) for _, text in self._screen.take_all())
            self._screen = self._shell

    def _return(self, following: str) -> None:
        """Go to the first column, before the `following` characters of the recording.

        A shell wraps a long command by writing a space beyond the last column and then a carriage return.  That
        reveals the width of the window.
        """
        screen = self._screen
        is_after_space = _NARROWEST < screen.column == len(screen.text) and screen.text.endswith(" ")
        goes_on = following.isprintable() and not screen.text.startswith(following)
        if is_after_space and goes_on and parse_any_prompt(screen.text):
            screen.wrap_before_cursor()
        screen.move_to(screen.row, 0)

    def _control(self, function: str, parameters: str) -> Iterator[NumberedLine]:
        if function in "hl" and parameters in _SECOND_SCREEN:
            yield from self.finish()
            if function == "h":
                self._screen = Screen(self._shell.width, self._shell.number)
            return
        first, _, second = parameters.partition(";")
        erases_below = function == "J" and not _number(first)
        if function in "ABCDG@PXKb" or erases_below:
            _edit(self._screen, function, _number(first))
        elif self._screen is not self._shell:
            _draw(self._screen, function, _number(first), _number(second))
        elif function in "HfdEFJ":  # the window is cleared or drawn anew; what it showed is still part of the story
            yield from self._shell.take_all()


def _number(parameter: str) -> int:
    return min(int(parameter[:4]), _MAX_COUNT) if parameter.isdecimal() else 0


def _edit(screen: Screen, function: str, parameter: int) -> None:
    """Apply a function that works from the cursor."""
    count = parameter or 1
    if function == "A":
        screen.move_to(screen.row - count, screen.column)
    elif function == "B":
        screen.move_down(count)
    elif function in "CD":
        direction = 1 if function == "C" else -1
        screen.move_to(screen.row, screen.column + direction * count)
    elif function == "G":
        screen.move_to(screen.row, count - 1)
    elif function == "@":
        screen.insert(count)
    elif function == "P":
        screen.delete(count)
    elif function == "X":
        screen.erase(count)
    elif function == "K":
        screen.erase_in_row(parameter)
    elif function == "J":
        screen.erase_below()
    else:  # "b" repeats the character before the cursor
        screen.write(screen.text[screen.column - 1 : screen.column] * count)


def _draw(screen: Screen, function: str, first: int, second: int) -> None:
    """Apply a function that needs to know where the window begins."""
    count = first or 1
    if function in "Hf":
        screen.jump_to(count - 1, (second or 1) - 1)
    elif function == "d":
        screen.jump_to(count - 1, screen.column)
    elif function == "J":
        screen.take_all()
    elif function == "r":
        screen.set_region(count - 1, (second or _MAX_COUNT) - 1)
    elif function in "ST":
        screen.scroll(count if function == "S" else -count)
    elif function in "ML":
        screen.scroll(count if function == "M" else -count, screen.row)


RECORDING = Form("a terminal's record", _is_recording, _played)

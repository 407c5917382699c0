"""Finds the gist of a message of several lines, such as the exception of a stack trace, and a program's advice."""

from collections.abc import Sequence
from typing import NamedTuple

from ha_report.common.message_clarity import Clarity, clarity, has_path_or_quoted_name
from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.lines.message_form import clause_of, is_generic_error

_MAX_SEARCHED_LENGTH = 2048  # characters of a line
_MAX_JOINED_LINES = 6  # lines of prose
TRACEBACK = "Traceback (most recent call last)"
# Of Java and JavaScript, Python, Ruby and Go.
_FRAME = lazy_compile(
    r"(?:#011|\s)*(?:at (?:async |new )?\S+ ?\(.*\)|at \S+:\d+|\.\.\. \d+ (?:more|common frames)|File \".*\", line \d|[~^]+$"
    r"|from \S+:\d+:in |goroutine \d+ \[|\S+\.go:\d+)"
)
EXCEPTION = lazy_compile(
    r"(?:#011|\s)*(?:Caused by: |Exception in thread \"[^\"]*\" )?(?:[a-z_][\w$]*\.)*(?P<words>(?:[A-Z][\w$]*)?(?:Error|Exception)(?:: .*|$))"
    r"|\S+:\d+:in [`'][^']*': (?P<of_ruby>.* \([A-Z][\w:]*\))$"
)
_PROGRAMMING_ERROR = lazy_compile(r"(?:Import|Attribute|Syntax|Indentation|Name)Error: ")
_PYTHON_FILE = lazy_compile(r'File "(/[^"]+)"')
DETAIL_OR_HINT = lazy_compile(r"(?:^|[\] ])(?P<kind>DETAIL|HINT): +(?P<words>.*)")
# A heading between rows of signs, which only announces an error.
_BANNER = lazy_compile(r"(?i)([*=!#])\1{2,} .{0,60}\b(?:error|fatal|failure)\b.{0,60} \1{3,}$")
_SENTENCE_END = lazy_compile(r"(?<=[.!?;]) +(?=[A-Z])")
_ADVICE = lazy_compile(
    r"(?i)(?:^|[:,;] (?:then )?|\bplease |\byou (?:must|should|need to|can|may|might)(?: need to| want to| have to)? )"
    r"(?:(?:re-?)?run|use|try|delete|remove|set|increase|raise|reduce|make (?:a|sure)|add|install|execute|consider|create|upgrade|specify)"
    r" (?!of\b|failed|error|to\b|again|later)\S+"
)
_REFERS_ELSEWHERE = lazy_compile(
    r"(?i)--help|\s-h\b|for (?:more )?(?:details|information|help)\W*$|journalctl|systemctl status"
)


class MultilineMessage(NamedTuple):
    """A message of one or more lines; `line_indexes` has the indexes of its lines in the input."""

    line_indexes: range
    main_index: int  # the index of the line that `words` comes from
    words: str
    hint: str = ""
    is_exception: bool = False


def is_stack_frame(message: str) -> bool:
    """Say whether a line is a frame of a stack trace."""
    return _FRAME.match(message[:_MAX_SEARCHED_LENGTH]) is not None


def is_banner(message: str) -> bool:
    """Say whether a line announces an error that the next lines describe."""
    return _BANNER.match(message.strip()) is not None


def gist_of(indexes: range, messages: Sequence[str]) -> MultilineMessage:
    """Return the words that stand for some lines that belong together."""
    if TRACEBACK in messages[0] and len(messages) > 1 and not is_stack_frame(messages[-1]):
        return MultilineMessage(
            indexes, indexes[-1], _faulty_file_prefix(messages) + clause_of(messages[-1]), is_exception=True
        )
    matches = zip(indexes, map(EXCEPTION.match, messages), strict=True)
    exceptions = [(index, match["words"] or match["of_ruby"]) for index, match in matches if match]
    if exceptions:  # the innermost one, unless only one further out has a reason in its text
        index, words = max(
            reversed(exceptions),
            key=lambda exception: clarity(exception[1].split(": ", 1)[-1].replace("Error: ", "")) >= Clarity.REASON,
        )
        return MultilineMessage(indexes, index, clause_of(words), is_exception=True)
    if is_banner(messages[0]) and len(messages) > 1:
        return _gist_below_banner(indexes, messages)
    words, hint = clause_of(messages[0]), ""
    for message in [message for message in messages[1:] if not is_stack_frame(message)][:_MAX_JOINED_LINES]:
        addition = DETAIL_OR_HINT.search(message)
        if addition and addition["kind"] == "HINT":
            hint = " ".join(addition["words"].split())
        elif hint and not addition:
            hint += f" {message.strip()}"
        else:
            words += f": {addition['words']}" if addition else _continuation(words, message)
    if len(messages) > 1:
        words = clause_of(words)
    return MultilineMessage(indexes, indexes[0], words, hint.rstrip(". "))


def _gist_below_banner(indexes: range, messages: Sequence[str]) -> MultilineMessage:
    """Return the lines that a banner announces.  The first that names a path or quotes something stands for them."""
    lines = [clause_of(message) for message in messages[1 : _MAX_JOINED_LINES + 1]]
    culprit = next((number for number, line in enumerate(lines) if has_path_or_quoted_name(line)), 0)
    return MultilineMessage(indexes, indexes[1 + culprit], clause_of(" ".join(lines)))


def advice_in(message: str) -> str | None:
    """Return the sentence in which a program says what to do."""
    for sentence in _SENTENCE_END.split(message[:_MAX_SEARCHED_LENGTH]):
        if (match := _ADVICE.search(sentence)) and not _REFERS_ELSEWHERE.search(sentence):
            return sentence[match.start() + 1 if match[0][0] in ":;" else 0 :].strip(" .")
    return None


def _continuation(words: str, message: str) -> str:
    rest = clause_of(message)
    if words.endswith(":"):
        return f" {rest}"
    return f": {rest}" if is_generic_error(rest) else f" {message.strip()}"


def _faulty_file_prefix(traceback: Sequence[str]) -> str:
    """Return "FILE: " for a Python traceback whose exception is a mistake in the code of its last frame."""
    files = [match[1] for line in traceback if (match := _PYTHON_FILE.search(line))]
    return f"{files[-1]}: " if files and _PROGRAMMING_ERROR.match(traceback[-1]) else ""

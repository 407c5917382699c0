"""Joins multi-line messages: stack traces, DETAIL and HINT lines, and indented lines.  Also finds a program's advice."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.lines.message_clarity import Clarity, clarity
from ha_report.incident.lines.message_form import clause_of, is_complaint, is_general

_SEARCHED = 2048  # characters of a line
_MAX_JOINED = 6  # lines of prose
_INDENTED = lazy_compile(r"(?:[^\[]{0,120}\[\d+\]: )?(?:[ \t]|#011)")  # also behind the header of a system log
_TRACEBACK = "Traceback (most recent call last)"
# Of Java and JavaScript, Python, Ruby and Go.
_FRAME = lazy_compile(
    r"(?:#011|\s)*(?:at (?:async |new )?\S+ ?\(.*\)|at \S+:\d+|\.\.\. \d+ (?:more|common frames)|File \".*\", line \d|[~^]+$"
    r"|from \S+:\d+:in |goroutine \d+ \[|\S+\.go:\d+)"
)
_EXCEPTION = lazy_compile(
    r"(?:#011|\s)*(?:Caused by: |Exception in thread \"[^\"]*\" )?(?:[a-z_][\w$]*\.)*(?P<words>(?:[A-Z][\w$]*)?(?:Error|Exception)(?:: .*|$))"
    r"|\S+:\d+:in [`'][^']*': (?P<of_ruby>.* \([A-Z][\w:]*\))$"
)
_PROGRAMMING_ERROR = lazy_compile(r"(?:Import|Attribute|Syntax|Indentation|Name)Error: ")
_PYTHON_FILE = lazy_compile(r'File "(/[^"]+)"')
_ADDITION = lazy_compile(r"(?:^|[\] ])(?P<kind>DETAIL|HINT): +(?P<words>.*)")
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
    """A message of one or more lines; `places` has the indexes of its lines in the input."""

    places: range
    deciding: int  # the index of the line that `words` comes from
    words: str
    hint: str = ""
    is_exception: bool = False


def whole_messages(lines: Sequence[tuple[str, str]]) -> Iterator[MultilineMessage]:
    """Yield the messages in consecutive lines of one program; each line is a pair of its full text and its message."""
    first = 0
    for index in range(1, len(lines) + 1):
        if index == len(lines) or not _continues(lines[first], lines[index - 1], lines[index]):
            yield _read(range(first, index), [message[:_SEARCHED] for _, message in lines[first:index]])
            first = index


def is_frame(message: str) -> bool:
    """Say whether a line is a frame of a stack trace."""
    return _FRAME.match(message[:_SEARCHED]) is not None


def _continues(head: tuple[str, str], before: tuple[str, str], line: tuple[str, str]) -> bool:
    text, message = line
    is_indented = _INDENTED.match(text) is not None
    if _TRACEBACK in head[1]:  # the exception is the first line that is not indented
        return before is head or _INDENTED.match(before[0]) is not None
    if _TRACEBACK in message:
        return False
    if before is head and _is_split_error(head[1], message):
        return True
    if is_frame(message) or _ADDITION.search(message[:_SEARCHED]) or message.lstrip().startswith("Caused by: "):
        return True
    if (found := _EXCEPTION.match(message[:_SEARCHED])) and found["of_ruby"]:
        return is_frame(before[1])
    is_below_its_report = found is not None and before is head and not _EXCEPTION.match(head[1][:_SEARCHED])
    return is_below_its_report or (is_indented and not _INDENTED.match(head[0]))


def _read(places: range, messages: Sequence[str]) -> MultilineMessage:
    if _TRACEBACK in messages[0] and len(messages) > 1 and not is_frame(messages[-1]):
        return MultilineMessage(
            places, places[-1], _faulty_module(messages) + clause_of(messages[-1]), is_exception=True
        )
    matches = zip(places, map(_EXCEPTION.match, messages), strict=True)
    exceptions = [(index, found["words"] or found["of_ruby"]) for index, found in matches if found]
    if exceptions:  # the innermost one, unless only one further out has a reason in its text
        index, words = max(
            reversed(exceptions),
            key=lambda exception: clarity(exception[1].split(": ", 1)[-1].replace("Error: ", "")) >= Clarity.REASON,
        )
        return MultilineMessage(places, index, clause_of(words), is_exception=True)
    words, hint = clause_of(messages[0]), ""
    for message in [message for message in messages[1:] if not is_frame(message)][:_MAX_JOINED]:
        addition = _ADDITION.search(message)
        if addition and addition["kind"] == "HINT":
            hint = " ".join(addition["words"].split())
        elif hint and not addition:
            hint += f" {message.strip()}"
        else:
            words += f": {addition['words']}" if addition else _continuation(words, message)
    return MultilineMessage(places, places[0], clause_of(words) if len(messages) > 1 else words, hint.rstrip(". "))


def advice_in(message: str) -> str | None:
    """Return the sentence in which a program says what to do."""
    for sentence in _SENTENCE_END.split(message[:_SEARCHED]):
        if (found := _ADVICE.search(sentence)) and not _REFERS_ELSEWHERE.search(sentence):
            return sentence[found.start() + 1 if found[0][0] in ":;" else 0 :].strip(" .")
    return None


def _is_split_error(first: str, second: str) -> bool:
    """Say whether one error spans two lines: the first names the object, and the second says what is wrong with it."""
    return is_complaint(first[:_SEARCHED]) and (first.endswith(":") or is_general(clause_of(second)))


def _continuation(words: str, message: str) -> str:
    rest = clause_of(message)
    if words.endswith(":"):
        return f" {rest}"
    return f": {rest}" if is_general(rest) else f" {message.strip()}"


def _faulty_module(traceback: Sequence[str]) -> str:
    """Return "FILE: " for a Python traceback whose exception is a mistake in the code of its last frame."""
    files = [found[1] for line in traceback if (found := _PYTHON_FILE.search(line))]
    return f"{files[-1]}: " if files and _PROGRAMMING_ERROR.match(traceback[-1]) else ""

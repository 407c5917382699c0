"""Shortens a long message without losing its reason."""

from ha_report.common.message_clarity import Clarity, clarity, clearest_words
from ha_report.common.safe_regex import lazy_compile

_EXCEPTION_PACKAGE = lazy_compile(r"^(?:[a-z_]\w{0,40}\.){1,8}(?=[A-Z]\w{0,80}: )")  # as in "urllib.error.URLError: "
_INNER_ASIDE = lazy_compile(r"\([^()]+(?= \()")  # up to a parenthesis within another
_SENTENCE_END = lazy_compile(r"[.;]\s")


def elide_middle(message: str, max_length: int) -> str:
    """Return a long message up to the sentence with its reason, or else its beginning and its end.

    If only the middle has a reason, return that instead.
    """
    if len(message) <= max_length:
        return message
    for end in _SENTENCE_END.finditer(message, 0, max_length):
        if clarity(message[: end.start()]) >= Clarity.REASON:
            lines = message[: end.start()].split("; ")  # of a tool's output; the one before a reason names its object
            return f"{'; '.join(lines[-2:])} …"
    half = max_length // 2 - 2
    ends = f"{message[:half].rsplit(' ', 1)[0]} … {_last_words(message, half)}"
    grade, position = clearest_words(message)
    if grade <= clearest_words(ends)[0]:
        return ends
    return _words_around(message, position, max_length - len("…  …"))


def _last_words(message: str, length: int) -> str:
    """Return the whole words at the end of a message, or the last parts of a path that is too long."""
    end = message[-length:]
    if " " in end or "/" not in end:
        return end.split(" ", 1)[-1]
    return end[end.index("/") :]


def _words_around(message: str, position: int, length: int) -> str:
    """Return the whole words around a position, most of them after it."""
    earliest = max(min(position - length // 3, len(message) - length), 0)
    begin = (message.find(" ", earliest - 1, position) + 1 or position) if earliest else 0
    kept = message[begin:]
    if len(kept) > length:
        kept = f"{kept[: length + 1].rsplit(' ', 1)[0]} …"
    return f"… {kept}" if begin else kept


def elide_around_error(message: str, max_length: int) -> str:
    """Shorten a message like `elide_middle()`, but keep an error in its middle: "bind failed (98: in use (while …))"."""
    if len(message) > max_length:
        message = _EXCEPTION_PACKAGE.sub("", message)
    error = _INNER_ASIDE.search(message)
    if len(message) <= max_length or error is None or clarity(error[0]) <= clarity(message[error.end() :]):
        return elide_middle(message, max_length)
    action, reason = elide_middle(message[: error.start()], max_length), elide_middle(error[0], max_length)
    return f"{action}{reason} …)"

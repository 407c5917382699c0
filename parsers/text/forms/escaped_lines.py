r"""Undoes what makes one line of a text: a program printed "\n" for each newline."""

from collections.abc import Iterator

from parsers.text.forms.form import Form, Lines, NumberedLine

_MOST_LINES, _FEWEST_ESCAPED = 2, 3
_ESCAPED = (("\\t", "\t"), ('\\"', '"'), ("\\'", "'"), ("\\r", ""))


def _is_escaped(head: str) -> bool:
    return head.count("\\n") >= _FEWEST_ESCAPED and head.rstrip().count("\n") < _MOST_LINES


def _with_newlines(lines: Lines) -> Iterator[NumberedLine]:
    for number, text in lines:
        for part in text.split("\\n"):
            plain = part
            for escaped, character in _ESCAPED:
                plain = plain.replace(escaped, character)
            yield number, plain


ESCAPED_LINES = Form("text with escaped newlines", _is_escaped, _with_newlines)

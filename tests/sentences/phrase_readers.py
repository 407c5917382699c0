"""Lists the product's functions that search or cut a `Phrase` while the samples are reported on.

It changes `Phrase` and `re` for good, so it runs in a process of its own: python -m tests.sentences.phrase_readers
"""

import ast
import inspect
import re
import sys
from functools import cache
from pathlib import Path

from ha_report.common.translation import Phrase

# Lazy, since their patterns must be compiled after `watch`.
lazy from ha_report import demo
lazy from reports.html import page
lazy from reports.markdown import ticket
lazy from reports.postmortem import as_markdown
lazy from reports.terminal import default_view
lazy from reports.terminal.style import Terminal
lazy from tests.reports.postmortem.web_cluster import report_of

PACKAGES = ("ha_report", "collectors", "parsers", "reports")
# The plain result of the last three could be searched unseen.
STRING_METHODS = (
    "__contains__ __getitem__ count endswith find index partition removeprefix removesuffix replace rfind rindex"
    " rpartition rsplit split startswith casefold lower upper"
).split()
REGEX_METHODS = "findall finditer fullmatch match search split sub subn".split()
_places = set()


def _is_product(frame):
    return frame.f_globals.get("__name__", "").partition(".")[0] in PACKAGES


def _watched(function, text_of):
    def call(*arguments, **options):
        if any(isinstance(each, Phrase) for each in text_of(arguments)):
            frame = inspect.currentframe().f_back
            if _is_product(frame):
                _places.add((frame.f_globals["__name__"], frame.f_code.co_filename, frame.f_lineno))
        return function(*arguments, **options)

    return call


class _WatchedPattern:
    def __init__(self, pattern):
        self._pattern = pattern
        for name in REGEX_METHODS:
            setattr(self, name, _watched(getattr(pattern, name), tuple))

    def __getattr__(self, name):
        return getattr(self._pattern, name)


def watch():
    """Note from now on where a phrase is read.  Only patterns that are compiled later are watched."""
    for name in STRING_METHODS:
        setattr(Phrase, name, _watched(getattr(str, name), lambda arguments: arguments[:1]))
    for name in REGEX_METHODS:
        setattr(re, name, _watched(getattr(re, name), tuple))
    original = re.compile

    def compiled(pattern, flags=0):
        result = original(pattern, flags)
        is_watched = isinstance(pattern, str) and _is_product(inspect.currentframe().f_back)
        return _WatchedPattern(result) if is_watched else result

    re.compile = compiled


@cache
def _functions(file):
    return [node for node in ast.walk(ast.parse(Path(file).read_bytes())) if isinstance(node, ast.FunctionDef)]


def readers():
    """Return the outermost function around each place, as "module:function"."""
    return {
        f"{module}:{next((node.name for node in _functions(file) if node.lineno <= line <= node.end_lineno), '')}"
        for module, file, line in _places
    }


def report_on(sources):
    for source in (*map(demo.path, ("nic", "outage", "morning")), *sources):
        report = report_of(source)
        list(default_view.lines(report, Terminal(width=100)))
        page.render(report)
        ticket.render(report)
        as_markdown.render(report)


if __name__ == "__main__":
    watch()
    report_on(sys.argv[1:])
    sys.stdout.write("".join(f"{name}\n" for name in sorted(readers())))

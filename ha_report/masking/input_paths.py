"""Shortens the paths of sources in outputs, since local directories may be named after users and customers."""

import os
import re
from collections import Counter
from collections.abc import Callable, Collection, Mapping
from pathlib import PurePath

PIPES = ("/dev/fd/", "/dev/stdin")


def short_names(sources: Collection[str]) -> dict[str, str]:
    """Map each source outside the current directory to its shortest unique path suffix."""
    parts = {source: _parts(source) for source in sources}
    endings = Counter(names[start:] for names in set(parts.values()) for start in range(len(names)))
    short = {}
    for source in filter(_is_outside_cwd, parts):
        names = parts[source]
        start = next((start for start in reversed(range(len(names))) if endings[names[start:]] == 1), 0)
        short[source] = "/".join(names[start:]) or source
    return short


def _is_outside_cwd(source: str) -> bool:
    """Return whether a path is absolute or contains ".."; pipes such as /dev/fd/63 do not count."""
    return (source.startswith("/") and not source.startswith(PIPES)) or ".." in PurePath(source).parts


def _parts(source: str) -> tuple[str, ...]:
    if _is_outside_cwd(source):
        return PurePath(os.path.abspath(source)).parts[1:]  # noqa: PTH100 - a link keeps its name
    return PurePath(source).parts


def shortener(names: Mapping[str, str]) -> Callable[[str], str]:
    """Return a function that replaces the paths in `names` in a text, except inside longer paths."""
    if not names:
        return str
    paths = "|".join(map(re.escape, sorted(names, key=len, reverse=True)))
    pattern = re.compile(rf"(?<![\w./-])(?:{paths})(?![\w/-]|\.\w)")
    return lambda text: pattern.sub(lambda match: names[match[0]], text) if "/" in text or ".." in text else text

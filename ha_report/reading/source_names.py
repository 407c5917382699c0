"""Names the directories and archives that the user gave, so that the names of their files differ."""

import os
from collections.abc import Callable, Iterable
from pathlib import Path

from ha_report.cluster.grouping import grouped


def distinct_names(sources: Iterable[str], base_name: Callable[[str], str]) -> dict[str, str]:
    """Return the base name of each source; if several share it, with the directories in which their paths differ."""
    names: dict[str, str] = {}
    for name, namesakes in grouped(sources, base_name).items():
        paths = [Path(source).absolute().parent.resolve() / name for source in namesakes]
        common = os.path.commonpath([path.parent for path in paths])
        names.update(zip(namesakes, (str(path.relative_to(common)) for path in paths), strict=True))
    return names

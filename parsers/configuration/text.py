"""Reads the configuration that `crm configure show` or `pcs config` prints; the headings of pcs distinguish the two."""

from collections.abc import Callable, Sequence

from ha_report.cluster.model.configuration import Configuration
from ha_report.common.safe_regex import lazy_compile
lazy from parsers.configuration import crm, pcs

_PCS = lazy_compile(
    r"\s*(?:(?:Resource|Group|Clone|Master|Bundle): \S+(?: \(.*\))?|Cluster Name:.*|Stonith Devices:"
    r"|(?:Location|Ordering|Order|Colocation|Ticket)(?: Set)? Constraints:|Cluster Properties:.*|Resources Defaults:)\s*"
)


def read(lines: Sequence[str], file: str) -> Configuration:
    """Return the configuration in the lines; an empty one for any other text."""
    return reader_for(lines)(lines, file)


def reader_for(lines: Sequence[str]) -> Callable[[Sequence[str], str], Configuration]:
    """Return the reader for the shell that printed `lines`."""
    if any(_PCS.fullmatch(line) for line in lines):
        return pcs.read
    return crm.read

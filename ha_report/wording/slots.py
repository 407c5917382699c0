"""The values that are filled into the sentence templates of facts."""

from collections.abc import Callable
from typing import Any, NamedTuple

from ha_report.common.phrases import abbreviated_list
from ha_report.common.translation import Phrase
from ha_report.facts.model import Fact


class Slots(NamedTuple):
    """Template values for facts that differ only in resource and node.  Times are empty if unknown or shown separately."""

    fact: Fact  # the first of them
    resources: str
    number: int  # of resources
    nodes: tuple[str, ...]
    when: str = ""  # "at 12:00:05"
    since: str = ""  # "since 12:00:05"
    length: str = ""  # "for 34 s"; of a move or restart, that of its downtime
    last: str = ""  # when it happened last, if that was more than once

    @property
    def words(self) -> dict[str, Any]:
        """The values for a template."""
        times = {"when": self.when, "since": self.since, "length": self.length, "last": self.last}
        return {
            "resources": self.resources,
            "node": abbreviated_list(self.nodes) or None,
            "reason": self.fact.reason,
            **times,
        }


Wording = Callable[[Slots], Phrase | None]  # None: there is nothing to say

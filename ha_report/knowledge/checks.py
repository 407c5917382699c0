"""Reads the texts of checks from `data/checks/`.  A file is read when its first text is needed."""

from collections.abc import Iterator, Mapping
from functools import cache
from typing import Any, NamedTuple

from ha_report.knowledge.toml_files import Table, read_data_file


class FaultText(NamedTuple):
    """What a check says about one kind of fault; names in braces are filled in."""

    level: str  # "will fail", "at risk", "advice"
    sentence: str
    why: str
    fix: str | None = None  # precedes the commands; None: they have their own sentences
    plural: str | None = None  # of `sentence`, if it counts something


class CheckText(NamedTuple):
    """The texts of a check."""

    topic: str
    title: str
    sources: tuple[str, ...]
    faults: Mapping[str, FaultText]
    values: Mapping[str, Any]  # the check's data: properties of agents, and values that vendors recommend

    def sentences(self) -> Iterator[str | tuple[str, str]]:
        """Yield all translatable texts."""
        yield from (self.topic, self.title)
        for fault in self.faults.values():
            yield (fault.sentence, fault.plural) if fault.plural else fault.sentence
            yield from filter(None, (fault.why, fault.fix))


@cache
def check_texts(subject: str) -> dict[str, CheckText]:
    """Return the texts of the checks of a subject, by their ids."""
    content = read_data_file(f"checks/{subject}.toml")
    topic = content.pop("topic")
    return {name: _check_text(topic, row) for name, row in content.items()}


def _check_text(topic: str, row: Table) -> CheckText:
    faults = {name: FaultText(**fault) for name, fault in row.items() if isinstance(fault, dict) and name != "values"}
    return CheckText(topic, row["title"], tuple(row["sources"]), faults, row.get("values", {}))

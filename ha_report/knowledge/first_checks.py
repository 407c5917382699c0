"""Reads `data/first_checks.toml`: what to look at first if an agent fails for an unknown reason."""

from functools import cache
from typing import Literal

from ha_report.knowledge.row_steps import RowStep, parse_steps
from ha_report.knowledge.toml_files import read_data_file

Occasion = Literal["error", "timeout", "monitor_timeout", "stop"]


@cache
def all_first_checks() -> dict[tuple[str, str], tuple[RowStep, ...]]:
    """Return the steps by the type or class of an agent, and the occasion."""
    return {
        (agent, occasion): parse_steps(entries, "search")
        for row in read_data_file("first_checks.toml")["checks"]
        for occasion, entries in row.items()
        if occasion != "agents"
        for agent in row["agents"]
    }


def first_checks_of(agent: str, occasion: Occasion) -> tuple[RowStep, ...]:
    """Return the steps for an agent such as "ocf:heartbeat:apache", "apache" or "systemd:httpd"."""
    standard, colon, _ = agent.partition(":")
    name = standard + colon if colon and standard != "ocf" else agent.rpartition(":")[2]
    if occasion == "monitor_timeout" and (name, occasion) not in all_first_checks():
        occasion = "timeout"
    return all_first_checks().get((name, occasion), ())

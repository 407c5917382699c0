"""The agents of the provider heartbeat in all releases of resource-agents: their names, parameters and programs."""

from functools import cache

from ha_report.knowledge.toml_files import DATA, Table, read_data_file

_HEARTBEAT = "ocf:heartbeat:"


def stock_parameters(agent: str | None) -> dict[str, str]:
    """Return the parameters that an agent has in any release, with the defaults that are known."""
    name = _name_of(agent)
    words = _parameters().get(name, ()) if name else ()
    return {parameter: default for parameter, _, default in (word.partition("=") for word in words)}


def programs_of(agent: str | None) -> str | None:
    """Return the programs that an agent requires, such as "pg_ctl and psql"; None if they are not known."""
    name = _name_of(agent)
    return name and _programs()["programs"].get(name)


def is_unknown_agent(agent: str | None) -> bool:
    """Say whether no release has an agent of this name; somebody may have written it, or misspelt it."""
    name = _name_of(agent)
    return name is not None and name not in _names()


def nearest_agent(agent: str) -> str | None:
    """Return the stock agent with the most similar name, ignoring case."""
    from difflib import get_close_matches  # noqa: PLC0415 - only for unknown agents

    names = {name.lower(): name for name in _names()}
    found = get_close_matches(agent.rpartition(":")[2].lower(), names, n=1, cutoff=0.75)
    return _HEARTBEAT + names[found[0]] if found else None


def _name_of(agent: str | None) -> str | None:
    return agent.removeprefix(_HEARTBEAT) if agent and agent.startswith(_HEARTBEAT) else None


def _names() -> set[str]:
    return {*_parameters(), *_programs()["programs"], *_programs()["others"]}


@cache
def _parameters() -> dict[str, list[str]]:
    rows = (line.split() for line in (DATA / "agent_parameters.txt").read_text("utf-8").splitlines())
    return {name: words for name, *words in rows if name != "#"}


@cache
def _programs() -> Table:
    return read_data_file("agent_programs.toml")

"""The agents of the provider heartbeat in all releases of resource-agents: their names, parameters and programs."""

from functools import cache
lazy from difflib import get_close_matches

from ha_report.knowledge.toml_files import DATA, Table, read_data_file

_HEARTBEAT = "ocf:heartbeat:"


def stock_parameters(agent: str | None) -> dict[str, str]:
    """Return the parameters that an agent has in any release, with the defaults that are known."""
    name = _heartbeat_agent_name(agent)
    words = _parameter_table().get(name, ()) if name else ()
    return {parameter: default for parameter, _, default in (word.partition("=") for word in words)}


def stock_values(agent: str | None) -> Table:
    """Return what `parameter_values.toml` knows of the values of an agent's parameters, by parameter."""
    values: Table = _value_table().get(_heartbeat_agent_name(agent) or "", {})
    return values


def required_programs_text(agent: str | None) -> str | None:
    """Return the programs that an agent requires, such as "pg_ctl and psql"; None if they are not known."""
    name = _heartbeat_agent_name(agent)
    return name and _program_table()["programs"].get(name)


def is_unknown_agent(agent: str | None) -> bool:
    """Say whether no release has an agent of this name; somebody may have written it, or misspelt it."""
    name = _heartbeat_agent_name(agent)
    return name is not None and name not in _stock_agent_names()


def nearest_agent(agent: str) -> str | None:
    """Return the stock agent with the most similar name, ignoring case."""
    names = {name.lower(): name for name in _stock_agent_names()}
    matches = get_close_matches(agent.rpartition(":")[2].lower(), names, n=1, cutoff=0.75)
    return _HEARTBEAT + names[matches[0]] if matches else None


def _heartbeat_agent_name(agent: str | None) -> str | None:
    if agent and agent.startswith(_HEARTBEAT):
        return agent.removeprefix(_HEARTBEAT)
    return None


def _stock_agent_names() -> set[str]:
    return {*_parameter_table(), *_program_table()["programs"], *_program_table()["others"]}


@cache
def _parameter_table() -> dict[str, list[str]]:
    rows = (line.split() for line in (DATA / "agent_parameters.txt").read_text("utf-8").splitlines())
    return {name: words for name, *words in rows if name != "#"}


@cache
def _program_table() -> Table:
    return read_data_file("agent_programs.toml")


@cache
def _value_table() -> Table:
    return read_data_file("parameter_values.toml")

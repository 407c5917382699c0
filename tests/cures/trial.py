"""Reads tables of trials.  README.md describes their keys."""

import re
from dataclasses import dataclass, field, fields
from pathlib import Path

from ha_report.knowledge.toml_files import parse_toml

HEALTHY = Path(__file__).with_name("healthy.toml")
TABLES = sorted(Path(__file__).with_name("trials").glob("*.toml"))
VIEWS = ("status", "syslog", "logs", "bundle")
OPERATIONS = ("start", "monitor", "stop")
NO_MATCH = "(?!)"


class TableError(Exception):
    """A table cannot be used."""


@dataclass
class Trial:
    name: str
    agent: str
    params: dict
    cause: str
    healthy: str = ""
    packages: tuple = ()
    meta: dict = field(default_factory=dict)
    disk: str = ""
    timeout: int = 20
    setup: str = ""
    fails: str = "start"
    fault: str = ""
    change: dict = field(default_factory=dict)
    change_meta: dict = field(default_factory=dict)
    check: str = ""
    differs: tuple = ()
    ports: tuple = ()
    answers: dict = field(default_factory=dict)
    vague: str = NO_MATCH
    never: str = NO_MATCH
    views: tuple = VIEWS
    tries: tuple = ()
    known: str = ""

    @property
    def faulty_params(self):
        return self.params | self.change


def trials_in(path):
    """Return the trials of a table.  Its own healthy set-ups add to those of healthy.toml."""
    try:
        table = parse_toml(Path(path).read_text())
    except (OSError, ValueError) as error:
        raise TableError(f"{path}: {error}") from error
    shared = parse_toml(HEALTHY.read_text())
    set_ups = shared["healthy"] | table.get("healthy", {})
    if "trial" not in table:
        raise TableError(f"{path}: there is no [trial.NAME]")
    return [_trial(name, row, set_ups, shared["packages"]) for name, row in table["trial"].items()]


def _trial(name, row, set_ups, packages_by_agent):
    if not re.fullmatch(r"[\w.-]+", name):
        raise TableError(f"{name}: a name has only letters, digits, dots and hyphens")
    if "healthy" in row and row["healthy"] not in set_ups:
        raise TableError(f"{name}: there is no [healthy.{row['healthy']}]")
    healthy = set_ups.get(row.get("healthy"), {})
    keys = healthy | row
    for key in ("params", "answers"):
        keys[key] = healthy.get(key, {}) | row.get(key, {})
    if isinstance(keys.get("differs"), str):
        raise TableError(f"{name}: differs is a list of patterns")
    keys["differs"] = (*healthy.get("differs", ()), *row.get("differs", ()))
    keys["setup"] = "\n".join(filter(None, (healthy.get("setup"), row.get("setup"))))
    for key in keys.keys() & {"params", "answers", "change", "meta", "change_meta"}:
        if not all(isinstance(value, str) for value in keys[key].values()):
            raise TableError(f"{name}: the values of {key} need quotation marks")
    if unknown := keys.keys() - {each.name for each in fields(Trial)[1:]}:
        raise TableError(f"{name}: unknown key {min(unknown)}")
    if missing := {"agent", "cause"} - keys.keys():
        raise TableError(f"{name}: {min(missing)} is missing")
    packages = {*packages_by_agent.get(keys["agent"], ()), *healthy.get("packages", ()), *row.get("packages", ())}
    trial = Trial(name, **keys | {"packages": tuple(sorted(packages))})
    _check(trial)
    return trial


def _check(trial):
    name = trial.name
    for pattern in (trial.cause, trial.vague, trial.never, *trial.differs):
        try:
            re.compile(pattern)
        except re.error as error:
            raise TableError(f"{name}: {pattern}: {error}") from error
    if trial.fails not in OPERATIONS or not set(trial.views) <= set(VIEWS):
        raise TableError(f"{name}: fails is one of {', '.join(OPERATIONS)}; views are {', '.join(VIEWS)}")
    if trial.fails != "start" and (trial.change or trial.change_meta):
        raise TableError(f"{name}: a change restarts the resource, so only a start can fail by it")

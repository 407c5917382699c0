"""Loads the packages of the extra `fleet`, or says how to install them."""

import importlib
import importlib.util
import shlex
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from ha_report.errors import UserError

# As in pyproject.toml, which an installed program does not have.
PACKAGES = ("dask>=2027.1", "distributed>=2027.1", "duckdb>=2.0", "fsspec>=2027.1", "pyarrow>=27.0")


class MissingExtra(UserError):
    """The packages of an extra are not installed."""


def require_packages(*modules: str) -> None:
    """Raise MissingExtra for the first of `modules` that is not installed, without loading any."""
    for name in modules:
        if importlib.util.find_spec(name) is None:
            raise missing_package_error(name)


def missing_package_error(name: str) -> MissingExtra:
    """Return the error for a package that is not installed."""
    return MissingExtra(f"{name} is not installed. {install_instructions('what fleets need', PACKAGES)}")


def install_instructions(what: str, requirements: Sequence[str]) -> str:
    """Return how to add the packages of an extra to this installation.

    The commands name the packages, not ha-report[fleet]: that would ask a registry for a program called ha-report.
    """
    packages = " ".join(map(shlex.quote, requirements))
    environment = Path(sys.prefix)
    python = shlex.quote(sys.executable)
    if not _can_add_packages(environment):
        return f"This package of ha-report cannot take {what}: install ha-report with pipx, uv or pip."
    if (environment / "pipx_metadata.json").is_file():  # pipx: src/pipx/pipx_metadata_file.py
        command = f"pipx inject {shlex.quote(environment.name)} {packages}"
    elif (environment / "uv-receipt.toml").is_file() or importlib.util.find_spec("pip") is None:  # uv: crates/uv-tool
        command = f"uv pip install --python {python} {packages}"
    else:
        command = f"{python} -m pip install {packages}"
    return f"Install {what}:\n{command}"


def _can_add_packages(environment: Path) -> bool:
    """Return whether this is a pip installation or a checkout, rather than the single file or a distribution's package."""
    folder = Path(__file__).parents[2]
    is_checkout = (folder / "pyproject.toml").is_file()
    return is_checkout or (folder.name.endswith("-packages") and folder.is_relative_to(environment))


def import_optional(module: str) -> Any:
    """Return a module of the extra `fleet`; raises MissingExtra when it is not installed."""
    try:
        return importlib.import_module(module)
    except ModuleNotFoundError as error:
        name = module.partition(".")[0]
        if error.name is None or error.name.partition(".")[0] != name:
            raise  # the module is installed but broken
        raise missing_package_error(name) from error

"""Finds the rows of every module below a package, so that adding one is adding one file."""

import importlib
import pkgutil
from types import ModuleType
from typing import Any


def rows_of(package: ModuleType, name: str) -> tuple[Any, ...]:
    """Return the tuples called `name` of all modules in the subpackages of `package`, joined, in order of module name.

    A module without such a tuple only helps the others.  One that does not import raises ImportError: a row that is silently
    missing would hide a failure.
    """
    subjects = (importlib.import_module(found.name) for found in _modules(package))
    modules = sorted((found.name for subject in subjects for found in _modules(subject)), key=_own_name)
    return tuple(row for module in modules for row in getattr(importlib.import_module(module), name, ()))


def _modules(package: ModuleType) -> list[pkgutil.ModuleInfo]:
    return list(pkgutil.iter_modules(package.__path__, f"{package.__name__}."))


def _own_name(module: str) -> str:
    return module.rpartition(".")[2]

"""Makes a package look as if it were not installed."""

import sys
from pathlib import Path


def hide_package(monkeypatch, package, *users):
    """Make `package` fail to import, also in the modules `users`, whose `lazy import` of it may have been resolved."""
    monkeypatch.setitem(sys.modules, package, None)
    for module in users:
        lines = [line for line in Path(module.__file__).read_text().splitlines() if line.startswith("lazy ")]
        [statement] = [line for line in lines if line.split()[2] == package]
        unresolved = {"__name__": module.__name__}
        exec(statement, unresolved)  # noqa: S102 - a line of our own source
        name = statement.split()[-1]
        monkeypatch.setitem(vars(module), name, unresolved[name])

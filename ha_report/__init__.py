"""ha-report: says what failed in a Pacemaker cluster, where, why, and what to do about it."""

# Python 3.6, the default of RHEL 8 and SLES 15, must be able to read this file, so it cannot say `lazy import`.
__lazy_modules__ = ["importlib.util", "pathlib"]

import sys
from importlib.util import find_spec
from pathlib import Path

if sys.version_info < (3, 15):  # noqa: UP036
    sys.exit(
        f"ha-report needs Python 3.15 or later, and this is {sys.version_info[0]}.{sys.version_info[1]}: "
        'use a newer one, or the portable tarball, which has its own (see "Install" in README.md).'
    )

__version__ = "0.13.0"  # the latest release, for a bare checkout
try:
    from ha_report._version import __version__ as _built  # written when a wheel is built, and by an editable install
except ModuleNotFoundError:
    pass
else:
    __version__ = _built


def __getattr__(name: str) -> object:
    """Import `load` on first use, because it needs pandas, which is slow to import."""
    if name == "load":
        _refuse_hidden_packages()
        return __import__("ha_report.notebook", fromlist=["load"]).load
    raise AttributeError(f"module {__name__!r} has no attribute {name!r}")


def _refuse_hidden_packages() -> None:
    """Raise ImportError if another module, such as a notebook's own reports.py, hides one of our packages."""
    for package in ("collectors", "parsers", "reports"):
        ours = Path(__file__).parents[1] / package / "__init__.py"
        found = find_spec(package)
        if found and found.origin and Path(found.origin).resolve() != ours.resolve():
            raise ImportError(
                f"{found.origin} hides ha-report's package {package!r}. Rename or move it, and restart Python."
            )

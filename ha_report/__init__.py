"""ha-report: says what failed in a Pacemaker cluster, where, why, and what to do about it."""

__version__ = "0.3.0"  # the latest release, for a bare checkout
try:
    from ha_report._version import __version__ as _built  # written when a wheel is built, and by an editable install
except ModuleNotFoundError:
    pass
else:
    __version__ = _built


def __getattr__(name: str) -> object:
    """Import `load` on first use, because it needs pandas, which is slow to import."""
    if name == "load":
        return __import__("ha_report.notebook", fromlist=["load"]).load
    raise AttributeError(f"module {__name__!r} has no attribute {name!r}")

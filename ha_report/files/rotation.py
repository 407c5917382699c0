"""The names that logrotate gives to the older files of a log."""

from functools import lru_cache

from ha_report.common.safe_regex import lazy_compile

_SUFFIX = lazy_compile(r"[-._](?:\d+(?:[.-]\d+)*|gz|bz2|xz|zst|old)\b")  # messages-20261101.gz, syslog.2.gz
_COUNT = lazy_compile(r"\.(\d{1,3})(?:\.[a-z]\w*)?$")  # without dateext, the higher number is the older file


def unrotated(name: str) -> str:
    """Return the name that a file had before it was rotated."""
    return _SUFFIX.sub("", name)


@lru_cache(maxsize=4096)
def file_order(path: str) -> str:
    """Return a key that sorts files by name, and the rotated files of one log oldest first."""
    folder, slash, name = path.rpartition("/")
    log, count = unrotated(name), _COUNT.search(name)
    if log == name:  # the current file
        age = "2"
    elif count:
        age = f"1{999 - int(count[1]):03}"
    else:  # dated files sort by name
        age = "0"
    return f"{folder}{slash}{log}\0{age}{name}"


def is_next_in_rotation(older: str, newer: str) -> bool:
    """Say whether the numbers of two files show that none lies between them, as with syslog.2.gz and syslog.1."""
    count, newer_count = _COUNT.search(older), _COUNT.search(newer)
    if count is None:
        return False
    newer_log, number = (newer[: newer_count.start()], int(newer_count[1])) if newer_count else (newer, 0)
    return older[: count.start()] == newer_log and int(count[1]) == number + 1

"""Keeps two runs from writing to one destination.  Source: flock(2).

A command reserves all that it will write before it checks what is there, and until its result is in place.
"""

import os
import zlib
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from importlib.util import find_spec
from pathlib import Path
lazy import fcntl

from ha_report.errors import DestinationExists

_LOCK_PREFIX, _LOCK_SUFFIX = ".ha-report-", ".lock"


@contextmanager
def reserved(*destinations: Path | None) -> Iterator[None]:
    """Reserve each file or directory with a lock file beside it; raises DestinationExists if another run has done so.

    The lock ends with the process, so a file that a crash leaves behind reserves nothing.
    """
    if find_spec("fcntl") is None:  # only POSIX has it, and reading files needs no POSIX
        destinations = ()
    with ExitStack() as stack:
        for dest in dict.fromkeys(filter(None, destinations)):
            try:
                _reserve(dest, stack)
            except BlockingIOError:
                raise DestinationExists(
                    f"Another run of ha-report is writing {dest}.\nWait until it has finished, or choose another name."
                ) from None
            except OSError:  # the command says why it cannot write there
                continue
        yield


def is_lock_file(name: str) -> bool:
    """Return whether a file is a reservation.  It is no input, though a destination may be inside a source."""
    return name.startswith(_LOCK_PREFIX) and name.endswith(_LOCK_SUFFIX)


def _reserve(dest: Path, stack: ExitStack) -> None:
    named = dest if dest.name not in ("", "..") else dest.resolve()
    for folder in reversed(named.parents):
        if not folder.exists():
            folder.mkdir(exist_ok=True)
            stack.callback(_remove_if_empty, folder)
    # A checksum, since the name may already be as long as the file system allows.
    path = named.parent / f"{_LOCK_PREFIX}{zlib.crc32(os.fsencode(named.name)):08x}{_LOCK_SUFFIX}"
    if os.access(named.parent, os.W_OK):
        stack.callback(_release, _lock(path, os.O_WRONLY | os.O_CREAT), path)
    else:  # only a directory that is already there can be written
        stack.callback(os.close, _lock(named, os.O_RDONLY | os.O_DIRECTORY))


def _lock(path: Path, flags: int) -> int:
    """Return a descriptor that holds the lock of `path`; raises BlockingIOError if another does."""
    while True:
        descriptor = os.open(path, flags | os.O_NOFOLLOW | os.O_NONBLOCK, 0o600)
        try:
            fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            os.close(descriptor)
            raise
        except OSError:  # a file system without locks must not prevent a result
            return descriptor
        with suppress(FileNotFoundError):  # the previous holder may have removed the file before it let go
            if os.path.samestat(os.fstat(descriptor), path.lstat()):
                return descriptor
        os.close(descriptor)


def _release(descriptor: int, path: Path) -> None:
    with suppress(OSError):
        path.unlink()
    with suppress(OSError):
        os.close(descriptor)


def _remove_if_empty(folder: Path) -> None:
    with suppress(OSError):
        folder.rmdir()

"""Keeps the records in numbered files of a bounded total size.  A slow or full disk costs records, and delays no tick."""

# ruff: noqa: PTH103, PTH123, PTH208 - the directory is held open, and its files are named relative to it

import fcntl
import os
import queue
import re
import threading
import time
from contextlib import suppress

from collectors.recorder.kernel_files import link
from ha_report.files.recorder_format import TITLE, VERSION, record_line

FILE_BYTES, MAX_FILES = 1_000_000, 48
RESERVE_BYTES = 100_000_000  # the cluster needs the last free space more
_MAX_WAITING, _MAX_WAITING_BYTES = 500, 2_000_000
_NAME = re.compile(r"\d{10}\.txt")


class Store:
    """The directory of the records."""

    def __init__(self, folder: str) -> None:
        """Open the directory; raises OSError if it is another user's, or another recorder has it."""
        os.makedirs(folder, 0o700, exist_ok=True)
        self._folder = os.open(folder, os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW)
        if os.fstat(self._folder).st_uid != os.geteuid():
            raise PermissionError(0, "it belongs to another user")
        fcntl.flock(self._folder, fcntl.LOCK_EX | fcntl.LOCK_NB)
        os.fchmod(self._folder, 0o700)
        self._file: int | None = None
        self._is_full = False
        self._waiting: queue.Queue[str] = queue.Queue(_MAX_WAITING)
        self._writer = threading.Thread(target=self._write_waiting, daemon=True)
        self._writer.start()

    def write(self, lines: str) -> None:
        """Have lines written soon; they are dropped if too many wait for the disk."""
        if lines and sum(map(len, self._waiting.queue.copy())) < _MAX_WAITING_BYTES:
            with suppress(queue.Full):
                self._waiting.put_nowait(lines)

    @property
    def is_removed(self) -> bool:
        """Whether the directory is gone, as after `watch off --delete-saved`."""
        return not self._writer.is_alive()

    def close(self, within_s: float = 2) -> None:
        """Write what is waiting, if the disk allows."""
        with suppress(queue.Full):
            self._waiting.put_nowait("")
        self._writer.join(within_s)

    def _write_waiting(self) -> None:
        while (lines := self._waiting.get()) and not link(f"/proc/self/fd/{self._folder}").endswith(" (deleted)"):
            with suppress(OSError):
                self._append(lines.encode())
        with suppress(OSError):
            if self._file is not None:
                os.fdatasync(self._file)
                os.close(self._file)
        os.close(self._folder)

    def _append(self, content: bytes) -> None:
        space = os.fstatvfs(self._folder)
        was_full, self._is_full = self._is_full, space.f_bavail * space.f_frsize < RESERVE_BYTES
        if self._is_full and was_full:
            return
        if self._is_full:  # otherwise the silence would look like the end of the node
            content = record_line(time.time(), "stop", {"reason": "disk-full"}).encode()
        elif was_full:
            content = b"\n" + content  # the last line may have been cut
        if self._file is None or os.fstat(self._file).st_size + len(content) > FILE_BYTES:
            self._file = self._next_file()
        os.write(self._file, content)
        if self._waiting.empty():
            os.fdatasync(self._file)

    def _next_file(self) -> int:
        if self._file is not None:
            finished, self._file = self._file, None
            with open(finished, "ab"):
                os.fdatasync(finished)
        names = sorted(filter(_NAME.fullmatch, os.listdir(self._folder)))
        number = int(names[-1][:-4]) if names else 0
        # After a restart the last file is continued: a node that reboots in a loop must not lose its history.
        if not names or os.stat(names[-1], dir_fd=self._folder).st_size > FILE_BYTES // 2:
            number += 1
            for name in names[: 1 - MAX_FILES]:
                os.unlink(name, dir_fd=self._folder)
        flags = os.O_WRONLY | os.O_CREAT | os.O_APPEND | os.O_NOFOLLOW
        with open(os.open(f"{number:010}.txt", flags, 0o600, dir_fd=self._folder), "ab", buffering=0) as file:
            file.write(f"{'' if file.tell() else TITLE}\nformat {VERSION}\n".encode())
            os.fsync(self._folder)
            return os.dup(file.fileno())

"""Saves the text of a compressed log while it is scanned, so that nothing has to unpack it again."""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from ha_report.files.compression import is_compressed
from ha_report.files.destination import free_temporary_bytes
from parsers.logs.newlines import Buffer

MIN_PACKED_BYTES = 1 << 16  # a smaller log is quickly unpacked again
MAX_TOTAL_BYTES = 1 << 30  # of all copies: many rotated logs are never looked at again


@dataclass(eq=False, repr=False)
class UnpackedCopy:
    """A plain copy in a private directory.  It is given up if it outgrows its room, or cannot be written."""

    path: Path
    bytes_left: int
    is_usable: bool = False

    def watch(self, blocks: Iterable[Buffer]) -> Iterator[Buffer]:
        """Yield the blocks unchanged, and save them; so the offsets that the scanner notes are those of the copy."""
        for number, block in enumerate(blocks):
            if self.is_usable or number == 0:  # a task whose worker died starts afresh
                self.is_usable = self._write(block, "ab" if number else "wb")
            yield block

    def _write(self, block: Buffer, mode: str) -> bool:
        self.bytes_left -= len(block)
        if self.bytes_left >= 0:
            with suppress(OSError):
                self.path.parent.mkdir(exist_ok=True)
                with self.path.open(mode) as file:
                    file.write(block)
                return True
        with suppress(OSError):
            self.path.unlink()
        return False


def planned_copies(paths: Sequence[Path], folder: Path | None) -> list[UnpackedCopy | None]:
    """Return a copy for each large compressed log.  Several processes write them, so each has a fixed share of the room."""
    sizes = [_packed_size(path) for path in paths]
    if folder is None or not any(sizes):
        return [None] * len(paths)
    room, total = min(free_temporary_bytes() // 4, MAX_TOTAL_BYTES), sum(sizes)
    return [
        UnpackedCopy(folder / f"unpacked-{number}", room * size // total) if size else None
        for number, size in enumerate(sizes)
    ]


def _packed_size(path: Path) -> int:
    """Return the size of a large compressed file; 0 for any other."""
    with suppress(OSError):
        if (size := path.stat().st_size) >= MIN_PACKED_BYTES and is_compressed(path):
            return size
    return 0

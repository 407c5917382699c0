"""Gives an aged lab ten times as many old logs.  The rotated ones are copies of the oldest, with earlier times."""

import os
import shutil
from pathlib import Path

from history import DAY, JOURNAL_DAYS, SHARE, STORE, copy_to_earlier_days, stamp

FACTOR = 10


def add_rotated_files(log: Path) -> None:
    """Continue the rotated files of a log into the past."""
    rotated = sorted(log.parent.glob(f"{log.name}-*.gz"))
    for week in range(1, len(rotated) * (FACTOR - 1) + 1):
        changed = rotated[0].stat().st_mtime - week * 7 * DAY
        copy = shutil.copy(rotated[0], f"{log}-{stamp('%Y%m%d', changed + 1)}.gz")
        os.utime(copy, (changed, changed))


for node in SHARE:
    for name in ("messages", "secure", "cron", "pacemaker/pacemaker.log"):
        add_rotated_files(STORE / node / name)
    copy_to_earlier_days(next((STORE / node).glob("journal/*/system@day0.journal")), JOURNAL_DAYS * FACTOR - 1)

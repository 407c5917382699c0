"""bind.py PID SOURCE TARGET [ro]: show a directory of this machine inside the node whose init is PID."""

import ctypes
import os
import subprocess
import sys
from pathlib import Path

OPEN_TREE, MOVE_MOUNT, CWD, CLONE, EMPTY_PATH = 428, 429, -100, 1, 4
libc = ctypes.CDLL(None, use_errno=True)


def checked(result: int) -> int:
    """Return the result of a system call, or exit with its error."""
    if result < 0:
        sys.exit(f"bind: {os.strerror(ctypes.get_errno())}")
    return result


pid, source, target = sys.argv[1:4]
tree = checked(libc.syscall(OPEN_TREE, CWD, source.encode(), CLONE))
for namespace in [os.open(f"/proc/{pid}/ns/{kind}", os.O_RDONLY) for kind in ("pid", "mnt")]:
    checked(libc.setns(namespace, 0))
Path(target).mkdir(parents=True, exist_ok=True)
checked(libc.syscall(MOVE_MOUNT, tree, b"", CWD, target.encode(), EMPTY_PATH))
subprocess.run(["/bin/mount", "--make-private", target], check=True)
if sys.argv[4:] == ["ro"]:
    subprocess.run(["/bin/mount", "-o", "remount,bind,ro", target], check=True)

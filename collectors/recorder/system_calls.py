"""The kind of system call in which a thread sleeps.  /proc/PID/syscall shows registers; no pointer in them is followed."""

import os
from typing import NamedTuple

from collectors.recorder.kernel_files import read

# "descriptor": the first argument is one, as for read, write, fsync, flock and connect.  "poll" includes select and epoll.
_NUMBERS = {
    "x86_64": {
        "descriptor": "0 1 3 5 16 17 18 19 20 42 44 45 46 47 72 73 74 75 77 217 306",
        "poll": "7 23 232 270 271 281",
        "sleep": "35 230",
    },
    "aarch64": {
        "descriptor": "25 29 32 46 57 61 63 64 65 66 67 68 80 82 83 203 206 207 211 212 267",
        "poll": "22 72 73",
        "sleep": "101 115",
    },
    "ppc64le": {
        "descriptor": "3 4 6 54 55 93 108 118 143 145 146 148 179 180 202 328 334 335 336 337 341 342",
        "poll": "142 167 238 280 281 303",
        "sleep": "162 248",
    },
    "s390x": {
        "descriptor": "3 4 6 54 55 93 108 118 143 145 146 148 180 181 220 362 369 370 371 372",
        "poll": "142 168 251 301 302 312",
        "sleep": "162 262",
    },
}
_KINDS = {number: kind for kind, numbers in _NUMBERS.get(os.uname().machine, {}).items() for number in numbers.split()}
_KINDS_BY_CHANNEL = {"poll": "poll", "select": "poll", "nanosleep": "sleep"}
# Before Linux 5.16, kernels without frame pointers often show no wait channel.  The name of the call then stands in for it.
_NAMES = {
    "x86_64": {73: "flock", 72: "fcntl", 202: "futex", 65: "semtimedop", 220: "semtimedop", 56: "clone", 58: "vfork"},
    "aarch64": {32: "flock", 25: "fcntl", 98: "futex", 192: "semtimedop", 193: "semtimedop", 220: "clone"},
    "ppc64le": {143: "flock", 55: "fcntl", 221: "futex", 120: "clone", 189: "vfork"},
    "s390x": {143: "flock", 55: "fcntl", 238: "futex", 120: "clone", 190: "vfork"},
}.get(os.uname().machine, {}) | {435: "clone"}
_WAITING_LOCK_COMMANDS = ("0x7", "0x26")  # F_SETLKW and F_OFD_SETLKW


class Call(NamedTuple):
    """Where a thread sleeps."""

    kind: str  # a key of the table, or empty
    channel: str  # the kernel's function, or else the name of the call
    descriptor: int | None


def call_of(thread: int) -> Call:
    """Return where a thread sleeps."""
    channel = read(f"/proc/{thread}/wchan").partition(".")[0].removeprefix("0")
    number, *arguments = read(f"/proc/{thread}/syscall").split() or [""]
    kind = _KINDS.get(number) or next((kind for word, kind in _KINDS_BY_CHANNEL.items() if word in channel), "")
    descriptor = int(arguments[0], 16) if kind == "descriptor" else None
    return Call(kind, channel or _name_of(number, arguments), descriptor)


def _name_of(number: str, arguments: list[str]) -> str:
    name = _NAMES.get(int(number), "") if number.isdigit() else ""
    if name == "fcntl":
        return "setlk" if arguments[1] in _WAITING_LOCK_COMMANDS else ""
    return name

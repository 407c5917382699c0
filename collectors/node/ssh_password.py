"""Gives ssh its password through an askpass script, on one node at a time until one has accepted it.

Source: SSH_ASKPASS in ssh(1).
"""

import contextlib
import os
import re
import time
from collections.abc import Mapping
from dataclasses import dataclass, field

from collectors.node.password_turns import POLL_S, PasswordTurns

_WAS_GIVEN = "ha-report-gave-the-password"  # on standard error; a login with a key proves nothing about the password
# Answers password prompts only; the user must accept host keys personally.
ASKPASS = f'#!/bin/sh\ncase $1 in *[Pp]assword*) echo {_WAS_GIVEN} >&2; printf "%s\\n" "$HA_REPORT_PASSWORD" ;; *) exit 1 ;; esac\n'
NOT_TRIED = "the password was not tried here"
_DENIAL = re.compile(r"Permission denied \([\w,@.-]*(?:password|keyboard-interactive)")


@dataclass(eq=False)
class SshPassword(PasswordTurns):
    """The password of the logins."""

    environment: Mapping[str, str] = field(repr=False)  # with which ssh gets it


class PasswordLogin:
    """The use of the password by one session.  Where it is withheld, a key may still get in."""

    def __init__(self, password: SshPassword, node: str) -> None:
        """Wait for the node's turn."""
        self._password, self._node = password, node
        while not password.take_turn(self):
            time.sleep(POLL_S)
        self._refuser = password.refuser_for(node)

    @property
    def is_withheld(self) -> bool:
        """Whether ssh must not get the password."""
        return self._refuser is not None

    def succeeded(self, errors: str) -> None:
        """Note that ssh has logged in; `errors` is its standard error so far."""
        if _WAS_GIVEN in errors:
            self._password.is_accepted = True
        self._password.end_turn(self)

    def failed(self, errors: str) -> str:
        """Note that ssh has given up, and return the errors to explain."""
        is_denied = bool(_DENIAL.search(errors))
        is_last_try = _WAS_GIVEN in errors and "Too many authentication failures" in errors
        if (is_denied or is_last_try) and not self.is_withheld:
            self._password.refused_on.append(self._node)
        self._password.end_turn(self)
        if is_denied and self._refuser not in (None, self._node):
            return f"{NOT_TRIED}: {self._refuser} refused it, and more failures could lock the account"
        return errors


def without_mark(errors: str) -> str:
    """Return a session's standard error without the line of the askpass script."""
    return errors.replace(f"{_WAS_GIVEN}\n", "")


def askpass_place() -> str | None:
    """Return a directory from which a script can be run, if there is one.  Hardened machines mount /tmp noexec."""
    for variable, default in (("TMPDIR", "/tmp"), ("XDG_RUNTIME_DIR", ""), ("HOME", "")):  # noqa: S108 - for mkdtemp
        place = os.environ.get(variable) or default
        with contextlib.suppress(OSError):
            if not os.statvfs(place).f_flag & getattr(os, "ST_NOEXEC", 0) and os.access(place, os.W_OK):
                return place
    return None


def askpass_environment(password: str, folder: str) -> dict[str, str]:
    """Write an askpass script to `folder`; return the environment that makes ssh get `password` from it."""
    script = os.path.join(folder, "askpass")  # noqa: PTH118 - a string for the environment
    with os.fdopen(os.open(script, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o700), "w") as file:
        file.write(ASKPASS)
    # Before OpenSSH 8.4 (SSH_ASKPASS_REQUIRE), ssh uses askpass only with a DISPLAY and without a terminal.
    return {
        "SSH_ASKPASS": script, "SSH_ASKPASS_REQUIRE": "force", "DISPLAY": os.environ.get("DISPLAY", ":0"),
        "HA_REPORT_PASSWORD": password,
    }  # fmt: skip

"""Gives sudo its password, which shares standard input with the node's program but must never reach it.

Nothing is written until standard error shows who reads it:

    the node prints     we write
    _LOGGED_IN          an empty line, when it is this node's turn; it then runs sudo
    _PROMPT             the password, once; sudo may also ask for none
    _IS_ROOT            the program

Source: sudo(8).
"""

import os
import re
import time
from collections.abc import Callable
from dataclasses import dataclass, field

from collectors.node.password_turns import POLL_S, PasswordTurns

# `ssh -v` and sudo's errors repeat the command, so no pattern matches the command's own text.
_LOGGED_IN = re.compile(r"ha-report-logged-in\n")
_PROMPT = re.compile(r"\[ha-report asks for ([^%\]\n]{1,64})\]")
_IS_ROOT = re.compile(r"ha-report-is-root\n")
# It is one line without "!" or a single quote, so that any login shell passes it on, even csh.
SCRIPT = (
    "[ /dev/fd/1 -ef /dev/fd/2 ] && echo ha-report-has-no-stderr && exit 1;"
    ' unset TMOUT; echo ha-report-logged-in >&2; read go && LC_ALL=C exec sudo -S -p "[ha-report asks for %p]" --'
    ' /bin/sh -c "echo ha-report-is-root >&2; exec /bin/sh -s"'
)
REFUSED = "sudo refused the password"
_MAX_BYTES = 1 << 20  # of a banner


@dataclass(eq=False)
class SudoPassword(PasswordTurns):
    """The password for sudo."""

    text: str = field(repr=False)
    accounts: dict[str, str] = field(default_factory=dict)  # by node: the one whose password sudo asked for

    def problem_on(self, node: str) -> str | None:
        """Return why the password cannot be used on a node; None if it may be tried."""
        refuser = self.refuser_for(node)
        if refuser == node:
            account = self.accounts[node]
            return (
                f"{REFUSED}; either it is not the one that {account} has there, or that account is locked;"
                f" before you try again, check that as root: faillock --user {account}"
            )
        return refuser and f"{REFUSED} on {refuser}, so it was not tried here, which could lock the account"


@dataclass
class SudoDialogue:
    """The exchange with the sudo of one session."""

    password: SudoPassword
    node: str
    error_file: int  # which the session's standard error goes to
    has_ended: Callable[[], bool]
    problem: str | None = None

    def become_root(self, input_pipe: int) -> bool:
        """Return whether the root shell now reads the input.  If the password is why not, `problem` says so."""
        if not self._wait_until(_LOGGED_IN.search):
            return False
        if not self._wait_until(lambda _: self.password.take_turn(self)):
            return False
        try:
            return self._run_sudo(input_pipe)
        finally:
            self.password.end_turn(self)

    def _run_sudo(self, input_pipe: int) -> bool:
        self.problem = self.password.problem_on(self.node)
        if self.problem:
            return False
        os.write(input_pipe, b"\n")
        self._wait_until(lambda errors: _PROMPT.search(errors) or _IS_ROOT.search(errors))
        if _IS_ROOT.search(self._errors()):
            return True
        prompt = _PROMPT.search(self._errors())
        return prompt is not None and self._answer(prompt, input_pipe)

    def _answer(self, prompt: re.Match[str], input_pipe: int) -> bool:
        os.write(input_pipe, os.fsencode(f"{self.password.text}\n"))
        self._wait_until(lambda errors: _IS_ROOT.search(errors) or _is_refusal(errors[prompt.end() :]))
        if _IS_ROOT.search(self._errors()):
            self.password.is_accepted = True
            return True
        if _is_refusal(self._errors()[prompt.end() :]):
            self.password.accounts[self.node] = prompt[1]
            self.password.refused_on.append(self.node)
            self.problem = self.password.problem_on(self.node)
        return False

    def _wait_until(self, condition: Callable[[str], object]) -> bool:
        """Wait until standard error meets a condition; return False if the session ends first."""
        while not condition(self._errors()):
            if self.has_ended():
                return False
            time.sleep(POLL_S)
        return True

    def _errors(self) -> str:
        size = min(os.fstat(self.error_file).st_size, _MAX_BYTES)
        return os.pread(self.error_file, size, 0).decode(errors="replace")


def _is_refusal(after_prompt: str) -> bool:
    return bool(_PROMPT.search(after_prompt)) or "incorrect password attempt" in after_prompt


def without_dialogue(errors: str) -> str:
    """Return a session's standard error without our own marks."""
    for mark in (_LOGGED_IN, _PROMPT, _IS_ROOT):
        errors = mark.sub("", errors)
    return errors

"""Runs a program on one node and passes on its output, for as long as the node makes progress.

A machine that is off accepts no connection, which shows within seconds.  One that is overloaded accepts it, and may then
take a minute for the login, so it gets much more time.
"""

import re
import time
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from datetime import datetime

from collectors.node import login_errors, ssh, stream
from collectors.node.program import with_block_reads
from collectors.node.stream import escape_controls

LOGIN = "the login"
# What ssh says when the node has accepted the connection, and sshd was too slow for ConnectTimeout.
_SLOW_SSHD = re.compile(r"timed out during banner exchange|Connection to \S+ port \d+ timed out")
_REPORT_WAIT_AFTER_S = 3  # shorter waits are not reported
_STALE_AFTER_S = 20  # after this long, the node's last progress message is stale


@dataclass
class Conversation:
    """One run of a program on one node."""

    access: ssh.Access
    node: str | None  # None: this machine
    receive: Callable[[stream.StreamMember], None]
    on_wait: Callable[[str], None] = lambda _: None  # called about once a second with what is pending
    note_session: Callable[[ssh.Session], None] = lambda _: None  # lets the caller stop the session
    limits: stream.StreamLimits = stream.LIMITS
    greeting: stream.Greeting | None = None  # None: the node has not answered
    has_ended: bool = False  # the program has said that it reached its end
    _pipe: stream.PipeReader | None = field(default=None, repr=False)
    _login_output: str = ""  # what a failed login printed in place of the greeting
    _waits_for: str = LOGIN
    _last_progress_at: float = 0.0  # when the node last said what it works on

    @property
    def received_bytes(self) -> int:
        """How much has come over the wire."""
        return self._pipe.received_bytes if self._pipe else 0

    def run(self, program: str) -> str | None:
        """Return what went wrong and what to do about it, None if nothing did; raises UserError if there is no ssh."""
        self.access, program = self.access.for_node(self.node), with_block_reads(program)
        problem, status, errors = self._attempt(program, is_slow=False)
        address = self.access.addresses.get(self.node, "") if self.node else ""
        if self.greeting is None and "Could not resolve hostname" in errors and ssh.NODE_NAME.fullmatch(address):
            self.access = replace(self.access, options=(*self.access.options, f"-o HostName={address}"))
            problem, status, errors = self._attempt(program, is_slow=False)
        is_expected = self.node not in self.access.lost_nodes  # a frozen machine accepts connections, too
        if self.greeting is None and is_expected and _SLOW_SSHD.search(errors):
            problem, status, errors = self._attempt(program, is_slow=True)
        if problem is None and status == 0:
            return None if self.has_ended else "its program stopped before the end"
        if not problem and self.greeting:
            is_silent = "not responding" in errors  # ssh has noticed it first
            problem = self._timeout_message() if is_silent else f"the connection was lost at {_now()}"
        if problem:
            return escape_controls(problem)
        login = self.access if self.node else None
        return escape_controls(login_errors.explain_failure(errors, status, self.node or "", login, self._login_output))

    def _attempt(self, program: str, *, is_slow: bool) -> tuple[str | None, int, str]:
        session = ssh.start(self.access, self.node, is_slow=is_slow)
        self.note_session(session)
        session.feed(program if self.node else f"chosen_compressor=none\n{program}")
        problem = self._receive_stream(session)
        return problem, *session.end(grace_s=0.0 if problem else self.access.idle_timeout_s)

    def _receive_stream(self, session: ssh.Session) -> str | None:
        """Receive the stream; return an error message, "" if only the exit status can explain it, or None on success."""
        self._pipe = pipe = stream.PipeReader(
            session.output, self.limits, lambda since: self._is_progressing(session, since)
        )
        try:
            self.greeting, initial_bytes = stream.read_greeting(pipe, self.access.idle_timeout_s)
            session.note_login()
            for member in stream.stream_members(
                stream.Frames(pipe, self.greeting.compressor, initial_bytes, self.access.idle_timeout_s)
            ):
                if member.kind == stream.END:
                    self.has_ended = True
                else:
                    self.receive(member)
        except stream.ShortRead:
            return "a file could not be read to its end"
        except stream.TransferTooSlow:
            return f"it had sent only {pipe.received_bytes // 1000} kB after {self.limits.grace_s // 60:.0f} minutes"
        except stream.Stalled:
            return self._timeout_message()
        except stream.TransferTooLarge as error:
            return str(error)
        except stream.Garbled as error:
            if pipe.ended:  # in mid-stream, or after the words of a login script
                self._login_output = "" if self.greeting else str(error)
                return ""
            return f"what it sent cannot be read ({error})" if str(error) else ""
        except OSError as error:
            return f"what it sent could not be written here: {error.strerror}"
        return None

    def _is_progressing(self, session: ssh.Session, last_data: float) -> bool:
        """Return whether the node has reported progress since the last call."""
        activity = session.waits_for()
        if activity:
            self._waits_for, self._last_progress_at = escape_controls(activity), time.monotonic()
        elif self.greeting and time.monotonic() - max(self._last_progress_at, last_data) >= _STALE_AFTER_S:
            self._waits_for = f"a sign of life (at most {self.access.idle_timeout_s} s)"
        if time.monotonic() - last_data >= _REPORT_WAIT_AFTER_S:
            self.on_wait(self._waits_for)
        return bool(activity)

    def _timeout_message(self) -> str:
        if self.greeting is None or self.node in self.access.lost_nodes:
            return login_errors.no_answer_message(self.access, self.node)
        return f"it was given up at {_now()}, after {self.access.idle_timeout_s} s without progress (see --ssh-timeout)"


def _now() -> str:
    return f"{datetime.now().astimezone():%H:%M:%S}"

"""Lets the nodes take turns with a password until one has accepted it: each refusal counts towards locking the account."""

import threading
import time
from dataclasses import dataclass, field

POLL_S = 0.005
_TURN_S = 20  # a node that hangs holds up the others no longer than this


@dataclass(eq=False, kw_only=True)
class PasswordTurns:
    """How the nodes have taken a password so far.  All sessions of a command share it."""

    is_accepted: bool = False  # by some node
    refused_on: list[str] = field(default_factory=list)
    _holder: object = field(default=None, repr=False)  # of the turn
    _turn_ends_at: float = 0.0
    _lock: threading.Lock = field(default_factory=threading.Lock, repr=False)

    def take_turn(self, session: object) -> bool:
        """Return whether a session may go ahead now."""
        with self._lock:
            is_open = not (self.is_accepted or self.refused_on)
            if is_open and self._holder and time.monotonic() < self._turn_ends_at:
                return False
            self._holder, self._turn_ends_at = session, time.monotonic() + _TURN_S
            return True

    def end_turn(self, session: object) -> None:
        """Let the next session go ahead."""
        with self._lock:
            if self._holder is session:
                self._holder = None

    def refuser_for(self, node: str) -> str | None:
        """Return the node whose refusal keeps the password from `node`, which may be that one itself."""
        if node in self.refused_on:
            return node
        return self.refused_on[0] if self.refused_on and not self.is_accepted else None

"""Defers Ctrl-C during work that must not be interrupted."""

import signal
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager

# Each ends the program as Ctrl-C does, see __main__.py.  Only POSIX has SIGHUP.
SIGNALS = tuple(getattr(signal, name) for name in ("SIGINT", "SIGTERM", "SIGHUP") if hasattr(signal, name))


@contextmanager
def on_interrupt(callback: Callable[[], object]) -> Iterator[None]:
    """Within the context, call `callback` on Ctrl-C instead of raising KeyboardInterrupt."""
    if threading.current_thread() is not threading.main_thread():
        yield  # only the main thread gets signals
        return
    previous_handlers = {number: signal.getsignal(number) for number in SIGNALS}
    for number, handler in previous_handlers.items():
        if handler not in (signal.SIG_IGN, None):
            signal.signal(number, lambda _number, _frame: callback())
    try:
        yield
    finally:
        for number, handler in previous_handlers.items():
            signal.signal(number, handler)


def raise_interrupt() -> None:
    """Raise KeyboardInterrupt; pass this to a nested `on_interrupt` to restore the default behaviour."""
    raise KeyboardInterrupt

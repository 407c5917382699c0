"""Defers Ctrl-C during work that must not be interrupted."""

import signal
import threading
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager

# Each ends the program as Ctrl-C does, see __main__.py.  Only POSIX has SIGHUP and SIGQUIT.
SIGNALS = tuple(getattr(signal, name) for name in ("SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT") if hasattr(signal, name))


def on_interrupt(callback: Callable[[], object]) -> AbstractContextManager[None]:
    """Within the context, call `callback` on Ctrl-C instead of raising KeyboardInterrupt."""
    return _handled_by(lambda _number: callback())


@contextmanager
def uninterrupted() -> Iterator[None]:
    """Hold back the signals that end the program until the context ends."""
    received: list[int] = []
    try:
        with _handled_by(received.append):
            yield
    finally:
        if received:
            signal.raise_signal(received[0])


@contextmanager
def _handled_by(callback: Callable[[int], object]) -> Iterator[None]:
    if threading.current_thread() is not threading.main_thread():
        yield  # only the main thread gets signals
        return
    handlers = {number: signal.getsignal(number) for number in SIGNALS}
    replaced = {number: handler for number, handler in handlers.items() if handler not in (signal.SIG_IGN, None)}
    for number in replaced:
        signal.signal(number, lambda received, _frame: callback(received))
    try:
        yield
    finally:
        for number, handler in replaced.items():
            signal.signal(number, handler)


def raise_interrupt() -> None:
    """Raise KeyboardInterrupt; pass this to a nested `on_interrupt` to restore the default behaviour."""
    raise KeyboardInterrupt

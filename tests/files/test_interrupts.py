"""While something must not be lost, a signal calls a function instead of ending the program."""

import signal
from concurrent.futures import ThreadPoolExecutor

import pytest

from ha_report.files.interrupts import on_interrupt


@pytest.fixture
def calls():
    """Who got a SIGHUP; the handler from before is back afterwards."""
    names = []
    before = signal.signal(signal.SIGHUP, lambda _number, _frame: names.append("outside"))
    yield names
    signal.signal(signal.SIGHUP, before)


def test_a_signal_calls_the_function_inside_and_the_earlier_handler_afterwards(calls):
    with on_interrupt(lambda: calls.append("inside")):
        signal.raise_signal(signal.SIGHUP)
    signal.raise_signal(signal.SIGHUP)
    assert calls == ["inside", "outside"]


def test_a_signal_that_nohup_ignores_stays_ignored(calls):
    signal.signal(signal.SIGHUP, signal.SIG_IGN)
    with on_interrupt(lambda: calls.append("inside")):
        signal.raise_signal(signal.SIGHUP)
    assert calls == []


def test_another_thread_leaves_the_signals_alone(calls):
    def work():
        with on_interrupt(lambda: calls.append("inside")):
            return signal.getsignal(signal.SIGHUP)

    with ThreadPoolExecutor(1) as pool:
        assert pool.submit(work).result() is signal.getsignal(signal.SIGHUP)

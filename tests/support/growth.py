"""How the time of some work grows with its size.  A limit in seconds would depend on the machine, and on who else uses it."""

import time


def seconds(work, size):
    """Return the processor's time of `work(size)`, the least of three."""
    took = []
    for _ in range(3):
        begin = time.process_time()
        work(size)
        took.append(time.process_time() - begin)
    return min(took)


def grows_evenly(work, size):
    """Return whether `work(4 * size)` takes about four times as long as `work(size)`, not 16; an odd measurement is repeated."""
    return any(seconds(work, 4 * size) < 8 * seconds(work, size) + 0.01 for _ in range(3))


def holds_up(work, text_of, size, *, above):
    """Return whether `work(text_of(size))` takes more than `above` seconds, and its time grows faster than the text.

    The seconds only spare the many quick cases a second look: a slow machine does not make even growth uneven.
    """
    text = text_of(size)
    begin = time.process_time()
    work(text)
    return time.process_time() - begin > above and not grows_evenly(lambda part: work(text_of(part)), size // 4)

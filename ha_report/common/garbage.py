"""Frees cyclic garbage early, in a program that otherwise collects seldom."""

import gc
from collections.abc import Iterator
from contextlib import contextmanager

_YOUNG_OBJECTS = 20_000


@contextmanager
def frequent_collections() -> Iterator[None]:
    """Collect garbage often within the context.  The first collections also scan all older objects."""
    young, *older = gc.get_threshold()
    gc.set_threshold(min(young, _YOUNG_OBJECTS), *older)
    try:
        yield
    finally:
        gc.set_threshold(young, *older)

"""A fixture that reads a few lines as the data of a cluster."""

from contextlib import ExitStack
from itertools import count

import pytest

lazy from tests.support.cluster_data import data_of, set_date


@pytest.fixture
def read(tmp_path):
    """Return a function that reads the lines of a log, and other files by their paths."""
    numbers = count()

    def read_files(*lines, files=None):
        folder = tmp_path / str(next(numbers))
        for name, text in (({"messages": "".join(lines)} if lines else {}) | (files or {})).items():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_text(text, encoding="utf-8")
        set_date(folder)
        return stack.enter_context(data_of(folder))

    with ExitStack() as stack:
        yield read_files

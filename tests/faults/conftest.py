"""Each test of a fault works in a folder of its own."""

from functools import partial

import pytest

from tests.faults.inputs import copy_of


@pytest.fixture(autouse=True)
def given(tmp_path, monkeypatch):
    """A function that puts the files of a fault into the current directory."""
    monkeypatch.chdir(tmp_path)
    return partial(copy_of, folder=tmp_path)

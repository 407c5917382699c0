"""This checkout, at work in a folder with what one release has stored."""

import json
import tarfile

import pytest

from tests.contracts.releases import RELEASES, STORED, Program


@pytest.fixture(params=RELEASES)
def read_then(request, tmp_path):
    """What a release read from its own files, which are unpacked into `tmp_path`."""
    with tarfile.open(STORED / f"{request.param}.tar.xz") as archive:
        archive.extractall(tmp_path, filter="data")
    return json.loads((tmp_path / "read.json").read_text())


@pytest.fixture
def program(tmp_path):
    return Program(tmp_path)

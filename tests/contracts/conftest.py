"""This checkout and each release, as programs."""

import pytest

from tests.contracts.releases import RELEASES, Program, unpack
from tests.support.paths import ROOT


@pytest.fixture(scope="session")
def new(tmp_path_factory):
    return Program(ROOT, tmp_path_factory.mktemp("new"))


@pytest.fixture(scope="session", params=RELEASES)
def old(request, tmp_path_factory):
    sources = unpack(request.param, tmp_path_factory.mktemp("release"))
    program = Program(sources, tmp_path_factory.mktemp("old"))
    assert program.python("-c", "import ha_report; print(ha_report.__file__)").stdout.startswith(str(sources))
    return program

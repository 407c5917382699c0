"""docs/fleet.md explains each question."""

import pytest

from ha_report.fleet.run_query import ready_queries
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

PAGE = (ROOT / "docs/fleet.md").read_text()


@pytest.mark.parametrize("name", ready_queries())
def test_every_question_is_explained(name):
    assert f"| `{name}" in PAGE

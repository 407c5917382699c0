"""docs/fleet.md explains each question."""

from pathlib import Path

import pytest

from ha_report.fleet.query import ready_queries

PAGE = (Path(__file__).resolve().parent.parent.parent / "docs/fleet.md").read_text()


@pytest.mark.parametrize("name", ready_queries())
def test_every_question_is_explained(name):
    assert f"| `{name}" in PAGE

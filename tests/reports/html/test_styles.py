"""Sizes of text follow the size that readers have set in their browser."""

import re

import pytest

from reports.html.environment import TEMPLATES

# The timeline places its rows by pixels, and paper has its own sizes.
SCREEN = [path for path in sorted(TEMPLATES.glob("styles/*.css")) if not path.name.startswith(("timeline", "print"))]


@pytest.mark.parametrize("path", SCREEN, ids=lambda path: path.name)
def test_no_text_has_a_size_in_pixels(path):
    assert re.findall(r"font(?:-size)?:[^;]*\dpx[^;]*;", path.read_text()) == []

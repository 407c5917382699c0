"""The check of the contracts can fail, and says what it lacks."""

import subprocess

import pytest

from tests.contracts.releases import RELEASES, releases_missing
from tests.contracts.shapes import broken_fields


@pytest.mark.parametrize(
    ("new", "broken"),
    [
        ({"nodes": [{"id": 1.5, "name": "red", "more": True}]}, []),
        ({"nodes": []}, []),
        ({"nodes": [{"id": None, "name": "red"}]}, []),
        ({"nodes": [{"id": "1", "name": "red"}]}, [".nodes[].id was number, and is str"]),
        ({"nodes": [{"id": 1}]}, [".nodes[].name is gone"]),
        ({}, [".nodes is gone"]),
    ],
)
def test_a_field_may_be_added_but_neither_removed_nor_given_another_type(new, broken):
    assert [*broken_fields({"nodes": [{"id": 1, "name": None}]}, new)] == broken


def test_a_clone_without_the_releases_is_told_how_to_get_them(tmp_path):
    assert "no clone" in releases_missing(tmp_path)
    subprocess.run(["git", "init", "--quiet", tmp_path], check=True)
    assert f"lacks the commits of {', '.join(RELEASES)};" in releases_missing(tmp_path)
    assert "git fetch --unshallow" in releases_missing(tmp_path)

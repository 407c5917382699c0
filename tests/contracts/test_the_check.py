"""The check of the contracts says what it lacks."""

import subprocess

from tests.contracts.releases import RELEASES, releases_missing


def test_a_clone_without_the_releases_is_told_how_to_get_them(tmp_path):
    assert "no clone" in releases_missing(tmp_path)
    subprocess.run(["git", "init", "--quiet", tmp_path], check=True)
    assert f"lacks the commits of {', '.join(RELEASES)};" in releases_missing(tmp_path)
    assert "git fetch --unshallow" in releases_missing(tmp_path)

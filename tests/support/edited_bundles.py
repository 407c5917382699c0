"""Unpacks a stored bundle, so that a test can change single files of it."""

import shutil

from tests.support.paths import ROOT


def unpacked_bundle(stored, folder):
    """Return the top folder of the bundle.tar.xz in `stored`, a path below tests/data."""
    shutil.unpack_archive(ROOT / "tests/data" / stored / "bundle.tar.xz", folder)
    return folder / "bundle"


def replace_in(path, old, new):
    text = path.read_text()
    assert old in text
    path.write_text(text.replace(old, new))


def append_to(path, *lines):
    path.write_text("\n".join([path.read_text().rstrip("\n"), *lines, ""]))

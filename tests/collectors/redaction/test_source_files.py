"""No file of a directory is passed over in silence."""

import errno
from pathlib import Path

from collectors.redaction.source_files import files_of


def test_a_file_in_a_directory_that_can_be_listed_but_not_entered_is_named(tmp_path, monkeypatch):
    def denied(path):  # permissions do not stop root
        raise PermissionError(errno.EACCES, "Permission denied", str(path))

    (tmp_path / "ha-log").touch()
    monkeypatch.setattr(Path, "lstat", denied)
    named = []
    assert list(files_of(tmp_path, lambda name, _why: named.append(name))) == []
    assert named == ["ha-log"]

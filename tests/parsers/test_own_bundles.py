"""Files that a manifest vouches for are not searched for signs of mailing or pasting."""

from datetime import UTC, datetime
from pathlib import Path

import pytest

from ha_report.files.bundle_format import ItemRecord, Manifest, NodeRecord
from parsers.own_bundles import with_origins
from parsers.source_files import Origin, files_of

NOW = datetime(2026, 11, 23, tzinfo=UTC)


@pytest.mark.parametrize(("listed_bytes", "origin"), [(12, Origin.COLLECTED_OUTPUT), (11, Origin.UNKNOWN)])
def test_inputs_of_the_scheduler_count_as_collected_while_their_total_size_is_unchanged(
    tmp_path: Path, listed_bytes: int, origin: Origin
) -> None:
    node = NodeRecord("node01", items=[ItemRecord("pengine/", "ok", bytes=listed_bytes)])
    Manifest("1.0", None, NOW, NOW, NOW, nodes=[node]).save(tmp_path)
    (tmp_path / "node01/pengine").mkdir(parents=True)
    for name in ("pe-input-1", "pe-input-2"):
        (tmp_path / "node01/pengine" / name).write_text("<cib/>")
    files = with_origins(list(files_of(tmp_path, "")))
    assert [file.origin for file in files if "pengine" in file.folders] == [origin, origin]

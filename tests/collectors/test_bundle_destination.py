"""Where a bundle may be written, what -Z replaces, and how it is packed."""

import tarfile
from datetime import UTC, datetime
from pathlib import Path

import pytest

from collectors.archives import destination
from collectors.archives.pack import pack, pack_folder
from ha_report.errors import DestinationExists
from ha_report.files.bundle_format import ItemRecord, Manifest, NodeRecord, sha256_of
from ha_report.files.compression import compression_of
from tests.collectors.collecting import files_below
from tests.support.archives import member, tar_of

NOW = datetime(2026, 11, 23, tzinfo=UTC)


@pytest.fixture
def bundle(tmp_path):
    folder = tmp_path / "incident"
    (folder / "node01").mkdir(parents=True)
    for name in ("node01/hosts", "index.html", "description.txt"):
        (folder / name).write_text(name)
    Manifest("1", None, NOW, NOW, NOW, {}, [NodeRecord("node01", items=[ItemRecord("hosts", "ok")])]).save(folder)
    return folder


def test_a_bundle_is_not_replaced_with_a_log_that_was_added_to_a_node(bundle):
    destination.check(bundle, None, force=True)
    (bundle / "node01/shop.log").touch()
    with pytest.raises(DestinationExists, match=r"did not create \(node01/shop\.log\)"):
        destination.check(bundle, None, force=True)


@pytest.mark.parametrize(
    ("added", "named"), [("pengine/notes.txt", "node01/pengine/ has changed"), ("app/shop.log", "node01/app/shop.log")]
)
def test_a_bundle_is_not_replaced_with_a_file_that_was_added_in_a_folder_of_a_node(bundle, added, named):
    for name in ("pengine", "app"):
        (bundle / "node01" / name).mkdir()
    collected = bundle / "node01/pengine/pe-input-1"
    collected.write_text("<cib/>")
    items = [ItemRecord("hosts", "ok"), ItemRecord("pengine/", "ok", sha256=sha256_of([collected]))]
    (bundle / "manifest.json").unlink()
    Manifest("1", None, NOW, NOW, NOW, {}, [NodeRecord("node01", items=items)]).save(bundle)
    destination.check(bundle, None, force=True)
    (bundle / "node01" / added).write_text("mine")
    with pytest.raises(DestinationExists, match=named):
        destination.check(bundle, None, force=True)


@pytest.mark.parametrize("name", [".", "..", "/", "bundles/..", "new\nline"])
def test_an_invalid_directory_name_is_refused_as_a_bundle_name(name):
    with pytest.raises(DestinationExists, match="cannot be the name of a bundle"):
        destination.check_name(Path(name))


@pytest.mark.parametrize("force", [False, True])
@pytest.mark.parametrize("name", ["new", "empty"])
def test_a_new_or_empty_folder_takes_a_bundle(tmp_path, name, force):
    (tmp_path / "empty").mkdir()
    destination.check(tmp_path / name, tmp_path / f"{name}.tar.xz", force=force)


def test_an_unrelated_directory_is_not_replaced_even_with_force(tmp_path):
    (tmp_path / "notes").touch()
    with pytest.raises(DestinationExists, match=r"contains files that ha-report did not create \(notes\)"):
        destination.check(tmp_path, None, force=True)


@pytest.mark.parametrize("ending", ["xz", "gz", "zst"])
def test_a_bundle_and_its_archive_are_replaced_by_force_alone(bundle, ending):
    archive = destination.archive_of(bundle, ending)
    pack(bundle, archive)
    destination.check(bundle, archive, force=True)
    with pytest.raises(DestinationExists, match="already contains a bundle"):
        destination.check(bundle, archive, force=False)
    bundle.rename(bundle.with_name("moved"))
    with pytest.raises(DestinationExists, match=r"already exists\.\n.*-Z/--force"):
        destination.check(bundle, archive, force=False)


@pytest.mark.parametrize(
    "data", [b"mine", tar_of(), tar_of(member("other/manifest.json"))], ids=["text", "empty", "other"]
)
def test_another_archive_is_not_replaced_even_by_force(tmp_path, data):
    (tmp_path / "incident.tar.gz").write_bytes(data)
    with pytest.raises(DestinationExists, match=r"choose another name for the bundle\.$"):
        destination.check(tmp_path / "incident", tmp_path / "incident.tar.gz", force=True)


def test_the_manifest_is_packed_first_and_the_rest_by_name(bundle, tmp_path):
    pack(bundle, tmp_path / "incident.tar.gz")
    with tarfile.open(tmp_path / "incident.tar.gz") as tar:
        names = [name.removeprefix("incident/") for name in tar.getnames()]
    assert names == ["manifest.json", "description.txt", "index.html", "node01", "node01/hosts"]


@pytest.mark.parametrize("compression", [None, "gzip", "bzip2", "xz"])
def test_a_folder_is_packed_by_name_with_the_compression_that_is_asked_for(tmp_path, compression):
    (tmp_path / "folder").mkdir()
    for name in "cafebd":
        (tmp_path / "folder" / name).touch()
    pack_folder(tmp_path / "folder", tmp_path / "packed", compression)
    assert compression_of((tmp_path / "packed").read_bytes()) == compression
    with tarfile.open(tmp_path / "packed") as tar:
        assert tar.getnames() == list("abcdef")


def test_a_bundle_is_copied_without_excluded_files(bundle, tmp_path):
    destination.copy_bundle(bundle, tmp_path / "copy", leave=("index.html", "manifest.json"))
    assert files_below(tmp_path / "copy") == ["description.txt", "node01/hosts"]

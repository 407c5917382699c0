import os
import tarfile

import pytest

from ha_report.errors import UserError
from ha_report.fleet.bundle_sources import digest_of, find_bundles, local_copy, without_password
from ha_report.fleet.remote_bundles import copy_bundle

pytestmark = pytest.mark.bulk


def log(path):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text("Nov 23 02:01:26 node01 corosync[71]: [MAIN] ready\n")
    return path


def names(given, below):
    return [os.path.relpath(bundle.name, below) for bundle in find_bundles(str(given))]


def test_a_folder_with_folders_of_nodes_is_one_bundle(tmp_path):
    log(tmp_path / "incident/node01/ha-log")
    log(tmp_path / "incident/node02/ha-log")
    assert names(tmp_path / "incident", tmp_path) == ["incident"]


def test_a_folder_of_bundles_gives_each_at_any_depth_and_archives_too(tmp_path):
    log(tmp_path / "2026-10/one/node01/ha-log")
    log(tmp_path / "2026-11/two/node01/pacemaker.log")
    log(tmp_path / "2026-11/README")
    log(tmp_path / "2026-11/three.tar.bz2")
    assert names(tmp_path, tmp_path) == ["2026-10/one", "2026-11/three.tar.bz2", "2026-11/two"]


def test_a_folder_of_bundles_that_a_program_made_is_no_bundle(tmp_path):
    """A manifest in each of them tells that they are no nodes' folders."""
    for name in ("one", "two"):
        log(tmp_path / name / "manifest.json")
        log(tmp_path / name / "ha-log")
    assert names(tmp_path, tmp_path) == ["one", "two"]


def test_a_pattern_names_bundles(tmp_path):
    for name in ("web1", "web2", "db1"):
        log(tmp_path / name / "node01/ha-log")
    assert names(f"{tmp_path}/web*", tmp_path) == ["web1", "web2"]


def test_an_existing_name_is_not_treated_as_a_pattern(tmp_path):
    log(tmp_path / "web[1]/node01/ha-log")
    assert names(tmp_path / "web[1]", tmp_path) == ["web[1]"]


def test_a_loop_of_links_ends(tmp_path):
    log(tmp_path / "one/node01/ha-log")
    (tmp_path / "one/node01/again").symlink_to(tmp_path)
    assert names(tmp_path, tmp_path) == ["one"]


@pytest.mark.parametrize("given", ["nothing-here", "nothing-*", "memory://nothing-here"])
def test_a_missing_source_is_reported(tmp_path, given):
    with pytest.raises(UserError, match="nothing"):
        list(find_bundles(given if "://" in given else str(tmp_path / given)))


def test_a_source_that_cannot_be_reached_is_not_called_missing(tmp_path):
    (tmp_path / "loop").symlink_to("loop")
    with pytest.raises(UserError, match="loop: too many levels of symbolic links"):
        list(find_bundles(str(tmp_path / "loop")))


def test_an_empty_folder_has_no_bundle(tmp_path):
    with pytest.raises(UserError, match="no bundle there"):
        list(find_bundles(str(tmp_path)))


def test_a_stamp_changes_with_any_file(tmp_path):
    file = log(tmp_path / "one/node01/ha-log")
    [before] = find_bundles(str(tmp_path))
    os.utime(file, (0, 0))
    [after] = find_bundles(str(tmp_path))
    assert before.stamp != after.stamp


def test_the_hash_is_of_names_and_contents_alone(tmp_path):
    file = log(tmp_path / "one/ha-log")
    log(tmp_path / "two/ha-log")
    os.utime(file, (0, 0))
    assert digest_of(tmp_path / "one") == digest_of(tmp_path / "two")
    (tmp_path / "two/ha-log").rename(tmp_path / "two/ha-log.1")
    assert digest_of(tmp_path / "one").sha256 != digest_of(tmp_path / "two").sha256


def test_the_hash_of_an_archive_is_that_of_sha256sum(tmp_path):
    """So that a bundle in the index can be named from any shell."""
    (tmp_path / "a.tar").write_bytes(b"abc")
    expected = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"
    assert digest_of(tmp_path / "a.tar").sha256 == expected


def test_a_fifo_in_a_bundle_is_not_waited_for(tmp_path):
    log(tmp_path / "one/ha-log")
    os.mkfifo(tmp_path / "one/pipe")
    assert digest_of(tmp_path / "one").files == 1


@pytest.fixture
def memory():
    """A file system elsewhere, empty."""
    fsspec = pytest.importorskip("fsspec")
    system = fsspec.filesystem("memory")
    yield system
    system.rm("/", recursive=True)


def put(system, path, text="Nov 23 02:01:26 node01 corosync[71]: [MAIN] ready\n"):
    system.pipe_file(path, text.encode())


def test_remote_bundles_are_distinguished_like_local_ones(memory):
    put(memory, "/b/one/node01/ha-log")
    put(memory, "/b/one/node02/ha-log")
    put(memory, "/b/deep/two/manifest.json")
    put(memory, "/b/deep/two/node01/ha-log")
    put(memory, "/b/three.tar.gz")
    put(memory, "/b/README")
    assert sorted(bundle.name for bundle in find_bundles("memory://b")) == [
        "memory:///b/deep/two",
        "memory:///b/one",
        "memory:///b/three.tar.gz",
    ]
    assert sorted(bundle.name for bundle in find_bundles("memory://b/*.tar.gz")) == ["memory:///b/three.tar.gz"]


def test_a_remote_bundle_is_copied_in_full_and_cleaned_up(memory):
    put(memory, "/b/one/node01/ha-log", "first")
    put(memory, "/b/one/node02/ha-log", "second")
    [found] = find_bundles("memory://b/one")
    with local_copy(found.url) as path:
        assert [(path / node / "ha-log").read_text() for node in ("node01", "node02")] == ["first", "second"]
    assert not path.exists()


def test_a_changed_remote_bundle_has_a_new_stamp(tmp_path):
    log(tmp_path / "one/node01/ha-log")
    [before] = find_bundles(tmp_path.as_uri())
    os.utime(tmp_path / "one/node01/ha-log", (1, 1))
    [after] = find_bundles(tmp_path.as_uri())
    assert (before.size_bytes, before.name) == (after.size_bytes, after.name)
    assert before.stamp != after.stamp


def test_a_time_of_creation_is_no_stamp(memory):
    """It stays the same when a file is overwritten."""
    put(memory, "/b/one/node01/ha-log")
    [found] = find_bundles("memory://b")
    assert found.stamp is None


def test_bundles_are_read_from_a_web_server(tmp_path, web_server):
    pytest.importorskip("aiohttp")
    log(tmp_path / "one/node01/ha-log")
    with tarfile.open(tmp_path / "one.tar.gz", "w:gz") as archive:
        archive.add(tmp_path / "one", "one")
    [found] = find_bundles(f"{web_server}/one.tar.gz")
    with local_copy(found.url) as path:
        assert digest_of(path) == digest_of(tmp_path / "one.tar.gz")


def test_a_folder_of_a_web_server_is_a_bundle_like_any(tmp_path, web_server):
    """Its paths have two slashes in them."""
    pytest.importorskip("aiohttp")
    log(tmp_path / "all/one/node01/ha-log")
    log(tmp_path / "all/two/node01/ha-log")
    found = list(find_bundles(f"{web_server}/all"))
    assert [bundle.name for bundle in found] == [f"{web_server}/all/one", f"{web_server}/all/two"]
    with local_copy(found[0].url) as path:
        assert digest_of(path) == digest_of(tmp_path / "all/one")


def test_a_file_system_s_own_error_is_reported_without_the_password():
    fsspec = pytest.importorskip("fsspec")

    class Refused(Exception):
        pass

    class Closed(fsspec.AbstractFileSystem):
        def __init__(self, **_options):
            raise Refused("sftp://me:secret@host lets nobody in.")

    fsspec.register_implementation("closed", Closed, clobber=True)
    with pytest.raises(UserError) as error:
        list(find_bundles("closed://me:secret@host/a"))
    assert error.value.message.splitlines()[0] == "closed://host/a: sftp://host lets nobody in."


SHOWN = {
    "sftp://me:secret@host/a": "sftp://me:***@host/a",
    "s3://bucket/a": "s3://bucket/a",
    "https://h/a?X-Amz-Signature=abc&id=5": "https://h/a?X-Amz-Signature=***&id=5",
    "zip://in::https://me:pw@h/a.zip": "zip://in::https://me:***@h/a.zip",
}


@pytest.mark.parametrize(("url", "expected"), SHOWN.items())
def test_no_password_is_stored(url, expected):
    assert without_password(url) == expected


def test_the_bundles_of_a_pattern_come_by_name(tmp_path):
    for name in "caebd":
        log(tmp_path / f"{name}.tar")
    assert names(tmp_path / "*.tar", tmp_path) == [f"{name}.tar" for name in "abcde"]


def test_an_archive_that_changed_has_another_stamp_and_size(tmp_path):
    (tmp_path / "shop.tar").write_text("first")
    [before] = find_bundles(str(tmp_path))
    (tmp_path / "shop.tar").write_text("second")
    [after] = find_bundles(str(tmp_path))
    assert (before.size_bytes, after.size_bytes) == (5, 6)
    assert before.stamp != after.stamp


def test_the_target_of_a_link_counts_for_the_hash(tmp_path):
    for target in ("node01", "node02"):
        (tmp_path / target).mkdir()
        (tmp_path / target / "DC").symlink_to(target)
    assert digest_of(tmp_path / "node01").sha256 != digest_of(tmp_path / "node02").sha256


def test_a_bundle_of_this_machine_is_not_copied(tmp_path):
    with local_copy(str(log(tmp_path / "shop.tar"))) as path:
        assert path == tmp_path / "shop.tar"


def test_a_remote_archive_keeps_its_size_and_name(memory):
    put(memory, "/b/shop.tar", "first")
    [found] = find_bundles("memory://b/shop.tar")
    with local_copy(found.url) as path:
        assert (found.size_bytes, path.name, path.read_text()) == (5, "shop.tar", "first")


def test_a_listed_name_that_leads_out_of_the_bundle_is_copied_into_it(memory, tmp_path):
    put(memory, "/b/shop/node01/ha-log")
    put(memory, "/b/shop/../../outside")
    copy_bundle("memory://b/shop", tmp_path / "scratch/copy")
    files = sorted(str(path.relative_to(tmp_path)) for path in tmp_path.rglob("*") if path.is_file())
    assert files == ["scratch/copy/shop/node01/ha-log", "scratch/copy/shop/outside"]

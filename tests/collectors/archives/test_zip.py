"""Zip archives are unpacked as tar archives are: as far as they are whole, within limits, and below one folder."""

import io
import stat
import zipfile

import pytest

from collectors.archives.limits import UnpackLimits
from tests.collectors.collecting import LOG, files_below


def zip_of(*members, compression=zipfile.ZIP_DEFLATED):
    """Return a zip archive of pairs of a name or ZipInfo, and contents."""
    output = io.BytesIO()
    with zipfile.ZipFile(output, "w", compression) as archive:
        for name, data in members:
            archive.writestr(name, data)
    return output.getvalue()


def link(name, target):
    info = zipfile.ZipInfo(name)
    info.external_attr = (stat.S_IFLNK | 0o777) << 16
    return info, target


def of_windows(name, data):
    info = zipfile.ZipInfo("x")
    info.create_system, info.filename = 0, name
    return info, data


def test_files_come_with_their_times(unpacked):
    info = zipfile.ZipInfo("node01/ha-log", (2026, 11, 23, 2, 1, 34))
    done = unpacked(zip_of((info, LOG), of_windows("node02\\ha-log", LOG)))
    assert files_below(done.root) == ["node01/ha-log", "node02/ha-log"]
    assert (done.root / "node01/ha-log").read_bytes() == LOG
    assert (done.root / "node01/ha-log").stat().st_mtime % 60 == 34
    assert (done.refused, done.damage) == ([], None)


@pytest.mark.parametrize(
    ("member", "why"),
    [
        (("/ha-report-was-here", b""), "absolute"),
        (("../evil", b""), "points outside"),
        (of_windows("..\\evil", b""), "points outside"),
        (("ha-log\nnode99", b""), "control characters"),
        (link("passwd", "/etc/passwd"), "points outside"),
        (link("loop", "loop"), "leads nowhere"),
    ],
)
def test_an_escaping_member_is_refused_and_the_rest_is_kept(unpacked, member, why):
    done = unpacked(zip_of(member, ("ha-log", LOG)))
    assert [why in refusal.why for refusal in done.refused] == [True]
    assert files_below(done.root) == ["ha-log"]


@pytest.mark.parametrize("method", [zipfile.ZIP_DEFLATED, zipfile.ZIP_BZIP2, zipfile.ZIP_LZMA, zipfile.ZIP_ZSTANDARD])
def test_a_damaged_member_is_named_whatever_its_compression(unpacked, method):
    data = bytearray(zip_of(("ha-log", LOG * 50), ("other", LOG), compression=method))
    contents = 30 + len("ha-log")
    data[contents + 4 : contents + 14] = b"\xff" * 10
    done = unpacked(bytes(data))
    assert "ha-log is damaged" in done.damage
    assert (done.root / "other").read_bytes() == LOG


def test_an_encrypted_member_is_named(unpacked):
    data = bytearray(zip_of(("ha-log", LOG), ("secret", b"x")))
    for mark, offset in ((b"PK\x03\x04", 6), (b"PK\x01\x02", 8)):
        data[data.rindex(mark) + offset] |= 1
    done = unpacked(bytes(data))
    assert files_below(done.root) == ["ha-log"]
    assert "password" in done.refused[0].why


def test_the_intact_part_of_a_damaged_archive_is_kept(unpacked):
    data = zip_of(("first", LOG), ("second", LOG), compression=zipfile.ZIP_STORED)
    damaged = unpacked(data.replace(LOG, LOG[:-1] + b"?", 1))
    assert "first is damaged" in damaged.damage
    assert (damaged.root / "second").read_bytes() == LOG


def test_an_archive_without_its_end_is_named(unpacked):
    assert "truncated" in unpacked(zip_of(("ha-log", LOG))[:-30]).damage


def test_a_bomb_ends_at_the_limit(unpacked):
    done = unpacked(zip_of(("zeros", bytes(3 << 20)), ("ha-log", LOG)), UnpackLimits(total_bytes=1 << 20))
    assert "more than" in done.damage
    assert sum(path.stat().st_size for path in done.root.rglob("*")) <= 2 << 20

"""An archive may reach each of its limits, and what the system refuses is reported in its words."""

import gzip
import io
import zipfile
from contextlib import closing

import pytest

from collectors.archives.limits import UnpackLimits
from collectors.archives.tar_source import HEADER_BYTES, StopUnpacking, TarSource
from collectors.archives.unpack import unpack
from ha_report.errors import UserError
from tests.collectors.collecting import files_below
from tests.support.archives import link, member, tar_of


def test_the_depth_limit_is_exact(unpacked, tmp_path):
    done = unpacked(tar_of(member("a/b/log"), member("a/b/c/log")), UnpackLimits(depth=3))
    assert files_below(tmp_path / "into") == ["a/b/log"]
    assert [(refusal.name, refusal.why) for refusal in done.refused] == [
        ("a/b/c/log", "it is nested deeper than 3 directories")
    ]


@pytest.mark.parametrize(("names", "is_whole"), [("ab", True), ("abc", False)])
def test_a_zip_archive_may_have_as_many_members_as_the_limit_and_no_more(unpacked, tmp_path, names, is_whole):
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w") as archive:
        for name in names:
            archive.writestr(zipfile.ZipInfo(name), "x")
    done = unpacked(data.getvalue(), UnpackLimits(members=2))
    assert files_below(tmp_path / "into") == (["a", "b"] if is_whole else [])
    assert (done.damage is None) == is_whole


@pytest.mark.parametrize(
    ("limits", "why"),
    [
        (UnpackLimits(total_bytes=1000), "more than 1000 bytes"),
        (UnpackLimits(ratio=2, ratio_from_bytes=1000), "more than 2 times its size"),
    ],
)
def test_an_archive_may_unpack_to_its_limit_and_not_to_a_byte_more(limits, why):
    with closing(TarSource(io.BytesIO(gzip.compress(bytes(2000))), limits)) as source:
        assert source.read(1000) == bytes(1000)
        with pytest.raises(StopUnpacking, match=why):
            source.read(1)


def test_a_header_may_reach_its_limit_and_not_pass_it():
    source = TarSource(io.BytesIO(bytes(HEADER_BYTES + 1)), UnpackLimits())
    assert len(source.read(HEADER_BYTES)) == HEADER_BYTES
    with pytest.raises(StopUnpacking, match="a header is longer"):
        source.read(1)


@pytest.mark.parametrize("too_long", [member("x" * 300), link("latest", "x" * 5000)], ids=["name", "target"])
def test_an_overlong_name_is_refused_with_the_system_s_message(unpacked, tmp_path, too_long):
    done = unpacked(tar_of(too_long, member("log")))
    assert [refusal.why for refusal in done.refused] == ["File name too long"]
    assert files_below(tmp_path / "into") == ["log"]


def test_a_folder_that_may_not_be_written_to_is_not_called_full(ordinary_user):
    (ordinary_user / "archive").write_bytes(tar_of(member("log")))
    (ordinary_user / "into").mkdir(mode=0o500)
    with pytest.raises(UserError, match=r"could not be unpacked into .*: Permission denied"):
        unpack(ordinary_user / "archive", ordinary_user / "into")

"""A time without a zone takes that of the other times in the input, or else stays as it was written."""

import time

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main

STATUS = """\
Cluster Summary:
  * Current DC: red (version 2.0.5) - partition with quorum
  * Last updated: Mon May  4 10:05:00 2026
Node List:
  * Online: [ red blue ]
Full List of Resources:
  * mail\t(systemd:postfix):\t Stopped
Failed Resource Actions:
  * mail_start_0 on red 'not running' (7): call=4, status='complete', exitreason='', last-rc-change='{}', queued=0ms, exec=9ms
"""
NAIVE = "Mon May  4 10:02:00 2026"


@pytest.fixture(params=["UTC", "America/Chicago"])
def show(request, tmp_path):
    """Shows a status on a machine in some zone."""

    def output(failed_at, *options):
        (tmp_path / "status.txt").write_text(STATUS.format(failed_at))
        return CliRunner().invoke(main, ["show", "--all", *options, str(tmp_path)]).stdout

    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("TZ", request.param)
        time.tzset()
        yield output
    time.tzset()


@pytest.mark.parametrize(
    ("offset", "name", "since"),
    [(" +09:00", "UTC+09:00", "01:00:00"), (" -04:00", "UTC-04:00", "14:00:00"), ("Z", "UTC", "10:00:00")],
)
def test_the_offset_of_a_failure_is_that_of_the_whole_status(show, offset, name, since):
    text = show(f"2026-05-04 10:02:00{offset}")
    assert f"10:05:00 {name}\n" in text
    assert f"TZ=UTC journalctl '--since=2026-05-04 {since}'" in text


def test_without_a_clue_no_zone_is_named_and_commands_have_the_times_of_the_node(show):
    text = show(NAIVE)
    assert "2026-05-04 10:05:00" in text
    assert "journalctl '--since=2026-05-04 10:00:00'" in text
    assert "UTC" not in text


def test_the_zone_that_the_user_names_counts_as_known(show):
    assert "TZ=UTC journalctl '--since=2026-05-04 01:00:00'" in show(NAIVE, "--timezone=Asia/Tokyo")

"""The zone that a status tells."""

import pytest

from ha_report.common.times import instant, is_known
from tests.support.cluster_data import data_of

STATUS = """\
Cluster Summary:
  * Current DC: red (version 2.0.5) - partition with quorum
  * Last updated: {day} 15:12:30 2023
Node List:
  * Online: [ red ]
Failed Resource Actions:
  * web_start_0 on red 'error' (1): call=7, status='complete', last-rc-change='2023-05-16 15:09:44 +02:00', exec=0ms
"""


@pytest.mark.parametrize(("day", "has_zone"), [("Tue May 16", True), ("Wed May 17", True), ("Tue Dec 12", False)])
def test_only_a_recent_failure_gives_the_zone_and_each_time_is_shown_as_written(tmp_path, day, has_zone):
    (tmp_path / "status.txt").write_text(STATUS.format(day=day))
    with data_of(tmp_path) as data:
        [status] = data.snapshots
        times = status.time_us, status.operations[0].time_us
        assert is_known(data.zone) is has_zone
        assert [f"{instant(time_us).astimezone(data.zone):%T}" for time_us in times] == ["15:12:30", "15:09:44"]

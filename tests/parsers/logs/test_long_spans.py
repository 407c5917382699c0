"""A log without years can cover many months."""

import pytest

from ha_report.common.times import utc
from tests.support.cluster_data import data_of, set_date


@pytest.mark.parametrize(
    ("months", "years"),
    [
        ("Jan Mar May Jul Sep", [2026] * 5),
        ("May Aug Nov Feb Apr Jun", [2025] * 3 + [2026] * 3),
    ],
)
def test_its_beginning_and_its_events_have_the_same_years(tmp_path, months, years):
    lines = (f"{month}  3 02:01:35 node01 crmd[7]:   error: Something is wrong\n" for month in months.split())
    (tmp_path / "messages").write_text("".join(lines))
    set_date(tmp_path)
    with data_of(tmp_path) as data:
        [log] = data.inputs
        times = [utc(event.time_us) for event in data.event_rows]
    assert [time.year for time in times] == years
    assert (utc(log.first_time_us), utc(log.last_time_us)) == (times[0], times[-1])

"""Logs get the instants at which they were written: across changes of the clocks, zones, rotations and years."""

import csv
import os
from datetime import UTC, datetime

import pytest

from ha_report.common.times import instant, named_zone
from ha_report.reading.read_sources import read_cluster_data

BERLIN = named_zone("Europe/Berlin")
COLLECTED = datetime(2026, 12, 1, tzinfo=UTC).timestamp()
CRON = "CRON[5]: session opened"
FAILED = "crmd[7]:  notice: Result of start operation for r_ip on node01: error | call=6 key=r_ip_start_0 rc=1"


def result(operation="start", resource="r_ip", node="node01"):
    return f"crmd[7]:  notice: Result of {operation} operation for {resource} on {node}: ok"


def recorded(time):
    return f"pengine[8]:  warning: Unexpected result (error) was recorded for start of r_ip on node01 at {time}"


def last_failure(time):
    seconds = int(datetime.fromisoformat(time).replace(tzinfo=UTC).timestamp())
    return f"attrd[9]:  notice: Setting last-failure-r_ip#start_0[node01]: (unset) -> {seconds}"


def ring(number):
    return f"corosync[6]:   [TOTEM ] A new membership (1.{number}) was formed. Members joined: 2"


def log(*rows, host="node01"):
    return "".join(f"{time} {host} {message}\n" for time, message in rows)


def read(folder, files, zone=None):
    for name, text in files.items():
        (folder / name).parent.mkdir(exist_ok=True)
        (folder / name).write_text(text)
        os.utime(folder / name, (COLLECTED, COLLECTED))
    with read_cluster_data([str(folder)], zone, print) as (data, _):
        return data


def times(data, form="%H:%M:%S"):
    """Return the times of the events in UTC, in the order of their lines."""
    rows = sorted(data.event_rows, key=lambda event: (event.file, event.line))
    return [f"{instant(event.time_us):{form}}" for event in rows]


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        pytest.param([("02:59:59", result()), ("02:00:00", result())], ["00:59:59", "01:00:00"], id="a step back"),
        pytest.param(
            [("02:10:00", result()), ("02:55:00", CRON), ("02:05:00", CRON), ("02:40:00", result())],
            ["00:10:00", "01:40:00"],
            id="only other lines step back",
        ),
        pytest.param(
            [("02:59:58", result()), ("02:00:00", result()), ("02:59:59", result()), ("02:00:01", result())],
            ["00:59:58", "01:00:00", "00:59:59", "01:00:01"],
            id="a line is written late",
        ),
        pytest.param([("02:30:01", result()), ("02:30:00", result())], ["00:30:01", "00:30:00"], id="no change"),
        pytest.param([("02:30:00", result()), ("03:01:00", result())], ["01:30:00", "02:01:00"], id="rotated in it"),
        pytest.param([("02:30:00", last_failure("2026-10-25 01:30:00"))], ["01:30:00"], id="seconds since 1970"),
    ],
)
def test_the_repeated_hour_in_autumn_is_resolved_by_line_order(tmp_path, rows, expected):
    text = log(*((f"Oct 25 {time}", message) for time, message in rows))
    assert times(read(tmp_path, {"messages": text}, BERLIN)) == expected


def test_a_failure_that_is_quoted_in_the_repeated_hour_is_one_failure_and_the_status_follows_it(tmp_path):
    rows = [("02:59:59", result("stop")), ("02:00:03", FAILED), ("02:00:03", recorded("Oct 25 02:00:03 2026"))]
    status = "Last updated: Sun Oct 25 02:05:00 2026\nCurrent DC: node01 - partition with quorum\nOnline: [ node01 ]\n"
    files = {"messages": log(*((f"Oct 25 {time}", text) for time, text in rows)), "status": status}
    data = read(tmp_path, files, BERLIN)
    assert [f"{failed.time:%H:%M:%S}" for failed in data.failed_operations] == ["01:00:03"]
    assert f"{instant(data.snapshots[0].time_us):%H:%M}" == "01:05"


@pytest.mark.parametrize(
    ("before", "after", "seconds"),
    [
        ("Mar 29 01:59:59", "Mar 29 03:00:00", 1),
        ("Oct 25 02:59:59", "Oct 25 02:00:00", 1),
        ("Mar  8 01:59:59", "Mar  8 03:00:00", 1),  # in North America
        ("Mar 28 01:59:59", "Mar 28 03:00:00", 3601),
        ("Mar 29 11:59:59", "Mar 29 13:00:00", 3601),
    ],
)
def test_a_jump_of_an_hour_when_clocks_change_is_no_time_that_passed(tmp_path, before, after, seconds):
    data = read(tmp_path, {"messages": log((before, result("stop")), (after, result()))})
    stop, start = data.event_rows
    assert (stop.operation, start.time_us - stop.time_us) == ("stop", seconds * 1_000_000)
    assert any("clocks change" in note for note in data.notes) == (seconds == 1)


@pytest.mark.parametrize(
    "times",
    [
        ("Mar 29 01:00:00", "2026-03-29T01:59:59", "2026-03-29T03:00:00"),
        ("2026-03-29T01:00:00", "Mar 29 01:59:59", "Mar 29 03:00:00"),
        ("Mar 29 01:00:00", "Mar 29 01:59:59", "2026-03-29T03:00:00"),
    ],
)
def test_a_change_of_the_clocks_is_found_in_a_log_in_which_only_some_lines_have_a_year(tmp_path, times):
    data = read(tmp_path, {"messages": log(*zip(times, (CRON, result("stop"), result()), strict=True))})
    stop, start = data.event_rows
    assert start.time_us - stop.time_us == 1_000_000


@pytest.mark.parametrize(
    "other",
    [
        pytest.param(log(("Mar 29 02:30:00", result(node="node02")), host="node02"), id="a line in that hour"),
        pytest.param(log(("2026-03-29T01:00:00+09:00", result(node="node02")), host="node02"), id="another zone"),
    ],
)
def test_a_silence_of_an_hour_stays_if_other_files_show_that_the_clocks_did_not_change(tmp_path, other):
    silent = log(("Mar 29 01:59:59", result("stop")), ("Mar 29 03:00:00", result()))
    data = read(tmp_path, {"a": silent, "b": other})
    stop, start = (event.time_us for event in data.event_rows if event.writer == "node01")
    assert start - stop == 3601 * 1_000_000


RINGS = ring(9), ring(13)


def two_nodes(first, second, messages=RINGS):
    """Return the logs of two nodes that have the same messages ten seconds apart, from these minutes on."""
    return {
        f"{node}/messages": log(*((f"{begin}:{step}0", text) for step, text in enumerate(messages)), host=node)
        for node, begin in (("node01", first), ("node02", second))
    }


@pytest.mark.parametrize("zone", [None, UTC])
def test_nodes_in_different_zones_are_aligned_by_the_events_that_both_logged(tmp_path, zone):
    data = read(tmp_path, two_nodes("Nov 22 21:04", "Nov 23 02:34"), zone)
    assert times(data)[:2] == times(data)[2:]
    assert any("node02" in note and "-5:30 h" in note and "2 events" in note for note in data.notes)


def test_hosts_of_a_central_log_are_aligned_too(tmp_path):
    found = times(read(tmp_path, {"central": "".join(two_nodes("Nov 23 02:04", "Nov 23 11:04").values())}))
    assert found[:2] == found[2:]


def test_the_node_whose_zone_is_known_stays_and_the_status_of_the_other_moves_with_its_log(tmp_path):
    status = "Last updated: Sun Nov 22 21:05:00 2026\nCurrent DC: node01 - partition with quorum\nOnline: [ node01 ]\n"
    files = two_nodes("Nov 22 21:04", "Nov 23 11:04")
    files |= {"node02/date.txt": "Mon Nov 23 11:10:00 JST 2026\n", "node01/status": status}
    data = read(tmp_path, files)
    assert times(data) == ["02:04:00", "02:04:10"] * 2
    assert f"{instant(data.snapshots[0].time_us):%H:%M}" == "02:05"


def test_times_stay_where_only_events_that_can_recur_suggest_another_zone(tmp_path):
    found = times(read(tmp_path, two_nodes("Nov 23 02:04", "Nov 23 03:04", [result(), result("stop")])))
    assert found[:2] != found[2:]


def test_a_difference_of_seven_minutes_is_a_wrong_clock_and_no_zone(tmp_path):
    data = read(tmp_path, two_nodes("Nov 23 02:04", "Nov 23 02:11"))
    assert any("clocks on node02 and node01 differ by 7 min" in caveat for caveat in data.caveats)
    assert not any("zone" in note for note in data.notes)


@pytest.mark.parametrize("viewed", ["2026-11-22T21:01:35-0500", "11/23/2026, 11:01:35 AM"])
def test_a_failure_stays_one_if_the_time_column_is_in_the_zone_of_the_viewer(tmp_path, viewed):
    with (tmp_path / "export.csv").open("w") as file:
        rows = [(viewed, "node01", message) for message in (FAILED, recorded("Nov 23 02:01:35 2026"))]
        csv.writer(file).writerows([("time", "host", "message"), *rows])
    assert len(read(tmp_path, {}).failed_operations) == 1


def test_the_zone_of_a_viewer_is_not_that_of_the_other_files(tmp_path):
    files = {
        "export.csv": f"time,host,message\n2026-11-22T21:01:35-0500,node01,{result()}\n",
        "messages": log(("Nov 23 11:01:35", result(node="node02")), host="node02"),
        "date.txt": "Mon Nov 23 11:10:00 JST 2026\n",
    }
    assert times(read(tmp_path, files)) == ["02:01:35"] * 2


def test_lines_that_two_files_of_a_rotated_log_have_count_once(tmp_path):
    seconds = (10, 11, 11, 11, 12)
    rows = [(f"Nov 23 02:01:{second}", result(resource=name)) for second, name in zip(seconds, "abbcd", strict=True)]
    data = read(tmp_path, {"messages.1": log(*rows[:3]), "messages": log(*rows[1:])})
    assert [event.resource for event in data.event_rows] == list("abbcd")
    assert sum(entry.events for entry in data.inputs) == len(rows)


def test_lines_of_one_second_keep_their_order_across_a_rotation(tmp_path):
    older = log(("Nov 23 02:01:00", result()), ("Nov 23 02:01:11", result("stop")))
    newer = log(("Nov 23 02:01:11", result()), ("Nov 23 02:01:12", CRON))
    data = read(tmp_path, {"messages.1": older, "messages": newer})
    assert [event.operation for event in data.event_rows] == ["start", "stop", "start"]
    assert [resource.role for resource in data.resources] == ["Started"]


@pytest.mark.parametrize(
    ("message", "year", "is_guess"),
    [
        (CRON, "2026", True),
        (recorded("Nov 20 02:01:35 2019"), "2019", False),
        (last_failure("2019-11-20 02:01:35"), "2019", False),
        ("kernel: audit: type=1400 audit(1574215295.123:4): denied", "2019", False),
        ("app[3]: 2019-11-20 02:01:35 connection closed", "2019", False),
        ("app[3]: the certificate expired on 2019-03-01 00:00:00", "2026", True),
        (recorded("Dec 30 02:01:35 2018"), "2019", True),
    ],
)
def test_a_year_inside_a_line_is_used_and_any_other_is_shown_as_a_guess(tmp_path, message, year, is_guess):
    files = {
        "node01/messages": log(("Nov 20 02:01:35", message), ("Nov 23 02:01:35", result())),
        "node02/messages": log(("Nov 26 02:01:35", result(node="node02")), host="node02"),
    }
    data = read(tmp_path, files)
    assert set(times(data, "%Y")) == {year}
    assert ("the year is a guess" in data.caveats) == is_guess


@pytest.mark.parametrize(
    ("sample", "failures"),
    [("azure-tokyo.csv", 1), ("splunk-table.csv", 1), ("fall-after", 1), ("spring-during", 1), ("rotation-overlap", 1), ("two-zones", 0)],
)  # fmt: skip
def test_a_sample_from_the_field_is_one_incident_of_less_than_a_minute(field, sample, failures):
    with read_cluster_data([str(field / "samples/times" / sample)], None, print) as (data, _):
        instants = [event.time_us for event in data.event_rows]
        assert (len(data.failed_operations), max(instants) - min(instants) < 60_000_000) == (failures, True)
        assert {resource.role for resource in data.resources} == {"Started"}

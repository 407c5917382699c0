import base64
import gzip
import json

import pytest

from ha_report.views.build_report import build_report
from reports.exports import report_json
from reports.html.embedded_data import COMPRESSED, JSON, data_block, report_blocks, text_block
from tests.reports.sample_data import NO_ROUTE, START, VERSION, cluster_data, crowded, hostile, nic_none


def text_of(made):
    """Return the JSON in a block, without the packing or escaping that a script element needs."""
    if made.type == JSON:
        return str(made.text).replace("\\u003c", "<")
    return gzip.decompress(base64.b64decode(made.text)).decode()


def read(made):
    """Return what a script reads of a block."""
    return json.loads(text_of(made))


def data_of(report):
    return {made.id: read(made) for made in report_blocks(report)}


def event_tuples(events):
    """Return the rows of the columns, less their times."""
    names = ("node", "kind", "text", "resource", "file")
    columns = [[events[name]["values"][code] for code in events[name]["codes"]] for name in names]
    return list(zip(*columns, events["line"], strict=True))


def test_the_columns_hold_every_event_in_report_order(report):
    embedded_data = json.loads(report_json.render(report))["timeline"]
    names = ("node", "kind", "text", "resource")
    wanted = [(*(row[name] for name in names), row["source"]["file"], row["source"]["line"]) for row in embedded_data]
    assert event_tuples(data_of(report)["events-data"])[: report.events.size] == wanted


def test_times_are_distances_in_microseconds():
    late = START._replace(time_us=START.time_us + 7, line=400)
    timeless = START._replace(time_us=None, line=401)
    embedded_data = data_of(build_report(cluster_data([START, late, timeless]), [], version=VERSION))["events-data"]
    assert embedded_data["time"] == [START.time_us, 7, None]


def test_a_line_in_two_logs_is_quoted_from_one():
    embedded_data = data_of(build_report(nic_none(), [NO_ROUTE], version=VERSION))["events-data"]
    rows = event_tuples(embedded_data)
    shown_by = {rows[int(other)][4:]: rows[lead][4:] for other, lead in embedded_data["same"].items()}
    assert shown_by["node02/ha-log", 115] == ("node02/pacemaker.log", 365)


@pytest.mark.parametrize(("events", "form"), [(10, JSON), (5_000, COMPRESSED)])
def test_report_json_is_embedded_as_it_is_written(events, form):
    report = build_report(crowded(events), [NO_ROUTE], version=VERSION)
    _events, made = report_blocks(report)
    assert made.type == form
    assert text_of(made) == report_json.render(report)


def test_the_parts_of_a_text_are_read_as_one():
    parts = ['a,"b \\ ü"\n', "", "</script>\r\n"]
    assert read(text_block("x", parts)) == "".join(parts)


def test_a_short_block_is_readable_and_a_long_one_packed():
    short, long = (report_blocks(build_report(crowded(number), [], version=VERSION))[0] for number in (10, 5_000))
    assert (short.type, long.type) == (JSON, COMPRESSED)
    assert len(long.text) < 100_000


@pytest.mark.parametrize("text", ["</script><script>alert(1)</script>", "<!-- <script", "\u2028"])
def test_no_text_can_close_its_script_block(text):
    made = data_block("x", {"text": text})
    assert "<" not in made.text
    assert read(made) == {"text": text}


def test_hostile_events_round_trip_except_for_invalid_unicode():
    embedded_data = data_of(build_report(hostile(), [], version=VERSION))["events-data"]
    assert embedded_data["text"]["values"][0] == "<script>alert(1)</script>"

"""An export of a log viewer gives the lines of the log, the oldest first, whatever its shape and order."""

import csv
import io
import json

import pytest
import yaml

from ha_report.reading.read_sources import read_cluster_data
from tests.parsers.text.saved_texts import restored_in

SECONDS = (31, 31, 32, 32, 35, 35)
MESSAGES = [f"notice: Result of start operation for r_{number} on node02: ok" for number in range(len(SECONDS))]
TIMES = [f"2026-11-23T02:01:{second}Z" for second in SECONDS]
LINES = [f"Nov 23 02:01:{second} node02 crmd[96]: {text}" for second, text in zip(SECONDS, MESSAGES, strict=True)]
# The newest first: time, nanoseconds since 1970, the whole line, the message alone.
ROWS = [*zip(TIMES, (f"{1795399260 + second}000000000" for second in SECONDS), LINES, MESSAGES, strict=True)][::-1]


def table(*rows):
    output = io.StringIO()
    csv.writer(output).writerows(rows)
    return output.getvalue()


def each_line(values):
    return "".join(f"{value if isinstance(value, str) else json.dumps(value)}\n" for value in values)


def loki(*streams):
    result = [{"stream": {"job": "syslog"}, "values": [[ns, line] for _, ns, line, _ in rows]} for rows in streams]
    return {"status": "success", "data": {"resultType": "streams", "result": result}}


GOOGLE = [{"insertId": "a", "textPayload": line, "timestamp": time} for time, _, line, _ in ROWS]
CLOUDWATCH = {
    "results": [
        [{"field": "@timestamp", "value": time}, {"field": "@message", "value": line}] for time, _, line, _ in ROWS
    ]
}
AZURE_NAMES = ("TimeGenerated", "Computer", "ProcessName", "ProcessID", "SyslogMessage")
AZURE_ROWS = [[time, "node02", "crmd", 96, message] for time, _, _, message in ROWS]
AZURE = {"tables": [{"columns": [{"name": name, "type": "string"} for name in AZURE_NAMES], "rows": AZURE_ROWS}]}
ELASTIC_NAMES = ("@timestamp", "host.hostname", "process.name", "process.pid", "message")
ELASTIC = [{"fields": {name: [cell] for name, cell in zip(ELASTIC_NAMES, row, strict=True)}} for row in AZURE_ROWS]

WHOLE_LINES = {
    "Splunk, CSV": table(("_raw", "_time"), *((line, time) for time, _, line, _ in ROWS)),
    "Splunk, JSON": each_line({"result": {"_raw": line, "_time": time}} for time, _, line, _ in ROWS),
    "Splunk, rows": json.dumps({"fields": ["_time", "_raw"], "rows": [[time, line] for time, _, line, _ in ROWS]}),
    "Splunk, XML": "<?xml version='1.0'?>\n<results preview='0'>\n"
    + each_line(
        f"<result>\n<field k='_raw'><v>{line.replace('ok', '<sg>ok</sg>')}</v></field>\n"
        f"<field k='_time'>\n<value><text>{time}</text></value>\n</field>\n</result>"
        for time, _, line, _ in ROWS
    ),
    "raw lines, as of journalctl --reverse": each_line(LINES[::-1]),
    "Google Cloud, JSON": json.dumps(GOOGLE, indent=2),
    "Google Cloud, YAML": yaml.safe_dump_all(GOOGLE, explicit_start=True, width=50),
    "Loki": json.dumps(loki(ROWS)),
    "Loki, two streams": json.dumps(loki(ROWS[2:4], ROWS[:2] + ROWS[4:]), indent=2),
    "logcli": each_line(f'{time} {{job="syslog"}} {line}' for time, _, line, _ in ROWS),
    "logcli, JSON": each_line({"labels": {}, "line": line, "timestamp": time} for time, _, line, _ in ROWS),
    "Grafana": "Line limit: 1000\nTotal: 1 MB\n\n\n" + each_line(f"{time}\t{line}" for time, _, line, _ in ROWS),
    "CloudWatch, JSON": json.dumps(CLOUDWATCH, indent=4),
    "CloudWatch, YAML": yaml.safe_dump(CLOUDWATCH),
    "CloudWatch, Markdown": "| @timestamp | @message |\n| --- | --- |\n"
    + each_line(f"| {time} | {line} |" for time, _, line, _ in ROWS),
}
FIELDS = {
    "Azure, JSON": json.dumps(AZURE, indent=2),
    "Azure, CSV": table(AZURE_NAMES, *AZURE_ROWS),
    "Elasticsearch": json.dumps({"hits": {"hits": ELASTIC}}, indent=2),
}


@pytest.mark.parametrize("form", WHOLE_LINES)
def test_an_export_of_whole_lines_gives_them_in_the_order_in_which_they_were_written(tmp_path, form):
    assert [line for line in restored_in(tmp_path, WHOLE_LINES[form]).lines if "crmd" in line] == LINES


@pytest.mark.parametrize("form", FIELDS)
def test_an_export_of_fields_gives_syslog_lines_in_the_order_in_which_they_were_written(tmp_path, form):
    lines = [f"{time} node02 crmd[96]: {message}" for time, message in zip(TIMES, MESSAGES, strict=True)]
    assert restored_in(tmp_path, FIELDS[form]).lines == lines


def test_a_line_keeps_its_place_in_the_file_and_the_lines_that_continue_it(tmp_path):
    found = restored_in(tmp_path, each_line([LINES[4], LINES[2], "  and more", LINES[0]]))
    assert (found.lines, found.places) == ([LINES[0], LINES[2], "  and more", LINES[4]], [4, 2, 3, 1])


@pytest.mark.parametrize(
    "times",
    [
        pytest.param(["02:01:35", "02:01:35", "02:01:31", "02:01:31"], id="a clock that was set"),
        pytest.param(["09:00:00", "09:00:00", "05:00:00", "05:00:00", "02:00:00"], id="excerpts in the wrong order"),
        pytest.param(["02:01:35", "02:01:34", "02:01:36", "02:01:35", "02:01:37"], id="daemons that write late"),
    ],
)
def test_steps_back_in_time_do_not_make_a_log_one_with_the_newest_line_first(tmp_path, times):
    assert restored_in(tmp_path, each_line(f"Nov 23 {time} node02 crmd[96]: {MESSAGES[0]}" for time in times)) is None


def test_an_export_that_runs_forward_keeps_its_order_where_a_clock_was_set_back(tmp_path):
    times = [f"2026-11-23T0{hour}:00:00Z" for hour in (3, 4, 5, 1, 2, 3)]
    saved = table(("time", "message"), *zip(times, LINES, strict=True))
    assert restored_in(tmp_path, saved).lines == LINES


def test_an_export_that_is_longer_than_the_head_of_a_file_is_read_whole(tmp_path):
    long = {"tables": [{**AZURE["tables"][0], "rows": AZURE_ROWS * 500}]}
    assert len(restored_in(tmp_path, json.dumps(long, indent=2)).lines) == len(ROWS) * 500


def read(tmp_path, saved):
    (tmp_path / "export").write_text(saved)
    with read_cluster_data([str(tmp_path / "export")], None, print) as (data, problems):
        return data, problems


def test_damaged_yaml_is_read_up_to_the_damage_which_is_named(tmp_path):
    data, problems = read(tmp_path, WHOLE_LINES["Google Cloud, YAML"] + "---\nkey: [\n}\n")
    assert len(data.event_rows) == len(LINES)
    assert "not read to its end: the YAML is damaged after line" in problems[0]


def test_yaml_that_is_no_log_is_left_as_it_is(tmp_path):
    assert restored_in(tmp_path, "---\nname: greeting\nmessage: good morning\n") is None


def azure_table(*dates, label="UTC"):
    rows = ((f"{date}, 02:01:35", *AZURE_ROWS[0][1:]) for date in dates)
    return table((f"TimeGenerated [{label}]", *AZURE_NAMES[1:]), *rows)


@pytest.mark.parametrize(
    ("dates", "days", "is_named"),
    [
        (["03/12/2026"], ["2026-12-03"], True),
        (["12/03/2026", "12/04/2026"], ["2026-12-03", "2026-12-04"], True),
        (["11/12/2026", "11/13/2026"], ["2026-11-12", "2026-11-13"], False),
        (["12/11/2026", "13/11/2026"], ["2026-11-12", "2026-11-13"], False),
    ],
)
def test_a_date_that_can_be_read_in_two_ways_is_named_unless_another_date_decides(tmp_path, dates, days, is_named):
    data, _ = read(tmp_path, azure_table(*dates))
    assert [f"{day:%Y-%m-%d}" for day in data.events.time] == days
    assert any(dates[0] in note and "two ways" in note and days[0] in note for note in data.notes) == is_named


@pytest.mark.parametrize(("label", "zone"), [("UTC", "+0000"), ("Osaka, Sapporo, Tokyo", "+0900"), ("Local Time", "")])
def test_the_name_of_the_column_of_the_time_gives_its_zone(tmp_path, label, zone):
    [line] = restored_in(tmp_path, azure_table("23/11/2026", label=label)).lines
    assert line.split()[0] == f"2026-11-23T02:01:35{zone}"


def test_the_time_of_the_viewer_gives_year_and_zone_to_a_line_that_lacks_them(tmp_path):
    data, _ = read(tmp_path, table(("_raw", "_time"), (LINES[0], "2019-11-22T17:01:31.500Z")))
    assert f"{data.events.time[0]:%Y-%m-%d %H:%M:%S}" == "2019-11-22 17:01:31"

"""The events of a report are encoded as JSON once, although report.json and the page both hold them."""

import json

from ha_report.reporting.masked_report import contents_of
from ha_report.views.build_report import build_report
from reports.exports import report_json
from reports.write_report import write_report
from tests.reports.sample_data import NO_ROUTE, VERSION, nic_none
from tests.scaling.line_counts import lines_run


def test_the_page_takes_the_events_as_they_were_encoded_for_report_json(tmp_path):
    data = nic_none()
    report = build_report(data, [NO_ROUTE], version=VERSION)
    with lines_run() as once:
        timeline = json.loads("".join(report_json.timeline_parts(report.events)))
    with lines_run() as in_report:
        page = write_report(contents_of(data, report), tmp_path / "report")
    encoder = report_json.event_lines.__code__
    assert in_report[encoder] == once[encoder] > 0
    assert json.loads(page.with_name("report.json").read_text())["timeline"] == timeline
    assert json.dumps(timeline[-1]["source"]) in page.read_text()

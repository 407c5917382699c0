"""A note on the input is printed only where the reader can act on it."""

import json

import pytest

from ha_report.common.times import instant
from ha_report.diagnosis.engine import findings_of
from ha_report.files.bundle_format import Manifest, NotExamined
from reports.terminal import default_view
from reports.terminal.style import Terminal
from tests.support.excerpts import at, result
from tests.support.outputs_agree import full_report
from tests.support.timed_logs import logs


@pytest.mark.parametrize("is_live", [True, False])
def test_what_status_did_not_examine_is_mentioned_only_for_a_saved_bundle(tmp_path, is_live):
    begin, end = instant(at(0)), instant(at(600))
    manifest = Manifest("1", None, begin, end, end, not_examined=NotExamined())
    (tmp_path / "manifest.json").write_text(json.dumps(manifest.as_json()))
    with logs(tmp_path, {"red/messages": [result(100, "start", 1)]}) as data:
        report = full_report(data, findings_of(data))
        text = "\n".join(default_view.lines(report, Terminal(width=200, is_live=is_live)))
    assert ("only what status needed" in text) is not is_live

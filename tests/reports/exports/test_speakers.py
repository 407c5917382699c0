"""report.json names the speaker of a quotation only if the files do."""

from ha_report.diagnosis.engine import findings_of
from reports.exports.report_json import document_without_events
from tests.support.cluster_data import data_of
from tests.support.outputs_agree import full_report


def test_the_reason_of_an_unknown_agent_has_no_speaker(tmp_path):
    (tmp_path / "messages").write_text(
        "May  4 10:00:00 red pacemaker-controld[950]:  notice: Result of start operation for proxy on red:"
        " error (the licence has expired)\n"
    )
    with data_of(tmp_path) as data:
        [finding] = document_without_events(full_report(data, findings_of(data)))["findings"]
    assert [part["speaker"] for part in finding["parts"] if part["words"]] == [None]

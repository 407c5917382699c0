"""The JSON report on a stored bundle."""

from ha_report.diagnosis.engine import findings_of
from ha_report.knowledge.base import using_site
from ha_report.reading.read_sources import read_cluster_data
from ha_report.results.finding_wording import Aspect
from ha_report.views.build_report import build_report
from reports.exports import report_json


def report_on(folder, site=None):
    """Return report.json of a bundle, without the sentences that rule a cause out: they do not claim what they name."""
    bundle = min(folder.glob("bundle*"))
    with using_site(site), read_cluster_data([str(bundle)], None, lambda _line: None, jobs=1) as (data, _problems):
        findings = findings_of(data)
        report = report_json.document_without_events(build_report(data, findings, version=""))
    ruled_out = [
        part.sentence for finding in findings for part in finding.wording.parts if part.aspect is Aspect.RULED_OUT
    ]
    for finding in report["findings"]:
        for sentence in ruled_out:
            finding["cause"] = finding["cause"].replace(sentence, "")
    return report

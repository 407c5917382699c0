"""The report on each labelled case matches its `expect.json`."""

import json
from datetime import UTC
from itertools import pairwise

from benchmarks.field.causes import Label, judge
from ha_report.answer.subject import Question
from ha_report.cluster.config.lookups import primitives_in
from ha_report.cluster.requested_window import AskedWindow
from ha_report.diagnosis.engine import findings_of
from ha_report.incidents.choice import chosen_incident
from ha_report.placement.cib_at_time import latest_evaluation
from ha_report.reading.read_sources import read_cluster_data
from ha_report.views.build_report import build_report
from reports.exports import report_json
from tests.support.all_cases import FIELD, Diagnosed, each_case, label_of
from tests.support.exceptions import hold_verdict_to_list

LABELLED = [name for name, folder in FIELD.items() if folder.with_name("expect.json").exists()]


def explains_state(data, report):
    """Say whether the first finding is about a service that is down; where no cause is known, about what lasts."""
    down = {name for each in report.state.outages if each.trouble == "down" for name in primitives_in(data, each.name)}
    if not down or not any(down.intersection(finding.claim.outages) for finding in report.findings):
        return not down or latest_evaluation(data) is None  # without a CIB, the files may hold no reason
    first = report.findings[0]
    errors = (each.claim for each in report.findings if each.severity == "error" and not each.claim.is_cause_unknown)
    is_cause_known = any(down.intersection(claim.outages) for claim in errors)
    return bool(down.intersection(first.claim.outages)) or not (is_cause_known or first.claim.over_us)


def answer_explains_outages(data, report):
    down = {name for each in report.state.outages if each.trouble == "down" for name in primitives_in(data, each.name)}
    explained = {name for finding in report.findings for name in finding.claim.outages}
    shown = {finding.number for finding in report.answer.findings}
    in_answer = (each for each in report.findings if not shown.isdisjoint((each.number, each.links.caused_by)))
    return down & explained <= {name for finding in in_answer for name in finding.claim.outages}


def report_data(case):
    if case.data is None:
        return None
    report, options = case.report, dict(pairwise(label_of(case.name).get("options", [])))
    if "-f" in options or "-t" in options:
        window = AskedWindow(options.get("-f"), options.get("-t"), UTC)
        with read_cluster_data([str(case.folder)], None, lambda _line: None, window) as (data, _):
            report = Diagnosed(case.folder, data).report
    if "--incident" in options:
        chosen = chosen_incident(case.data, options["--incident"])
        report = build_report(case.data, findings_of(case.data, chosen), version="0", question=Question(chosen))
    return json.loads(json.dumps(report_json.document_without_events(report)))


@each_case(LABELLED)
def test_a_case_is_right_unless_it_is_a_known_miss(case):
    if case.data:
        assert answer_explains_outages(case.data, case.report), (
            "a service is down, and the answer omits the known cause"
        )
        assert explains_state(case.data, case.report), "the first finding does not explain the first state line"
    hold_verdict_to_list("label", case.name, judge(Label(**label_of(case.name)), report_data(case)))

"""Has this checkout's ha-report read a run, in this process, and judges its facts."""

import tempfile
from datetime import timezone
from pathlib import Path
from typing import Any

from ha_report.facts.all_facts import facts_of
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.model import Incident
from ha_report.reading import read_cluster_data
from reports.exports.report_json import fact_entry
from tests.lab.truth.forms import LOGS, Form, unpack
from tests.lab.truth.judge import Verdict, judge
from tests.lab.truth.of_incidents import judge_incidents
from tests.lab.truth.recording import Recording


def told_of(folder: Path) -> tuple[list[dict[str, Any]], list[Incident]]:
    """Return `facts` of report.json and the incidents, without their sentences and without the cost of a diagnosis."""
    with read_cluster_data([str(folder)], timezone.utc, lambda _line: None, jobs=1) as (data, _problems):
        return [fact_entry(fact, "") for fact in facts_of(data)], incidents_of(data)


def verdicts_on(run: Path, form: Form) -> list[Verdict]:
    with tempfile.TemporaryDirectory() as scratch:
        folder = unpack(run, form, Path(scratch))
        logged = {path.parent.name for name in LOGS for path in folder.glob(f"*/{name}")}
        facts, incidents = told_of(folder)
    recording = Recording(run)
    if form is not Form.WHOLE:
        return list(judge(facts, recording))
    return [*judge(facts, recording, logged), *judge_incidents(incidents, recording)]

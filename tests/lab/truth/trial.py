"""Has this checkout's ha-report read a run, in this process, and judges its facts."""

import tempfile
from datetime import timezone
from pathlib import Path
from typing import Any

from ha_report.incident.facts.all_facts import facts_of
from ha_report.reading import read_incident
from reports.exports.report_json import fact_entry
from tests.lab.truth.forms import LOGS, Form, unpack
from tests.lab.truth.judge import Verdict, judge
from tests.lab.truth.recording import Recording


def facts_in(folder: Path) -> list[dict[str, Any]]:
    """Return `facts` of report.json, without their sentences and without the cost of a diagnosis."""
    with read_incident([str(folder)], timezone.utc, lambda _line: None, jobs=1) as (incident, _problems):
        return [fact_entry(fact, "") for fact in facts_of(incident)]


def verdicts_on(run: Path, form: Form) -> list[Verdict]:
    with tempfile.TemporaryDirectory() as scratch:
        folder = unpack(run, form, Path(scratch))
        logged = {path.parent.name for name in LOGS for path in folder.glob(f"*/{name}")}
        return list(judge(facts_in(folder), Recording(run), logged if form is Form.WHOLE else None))

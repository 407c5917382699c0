"""Has this checkout's ha-report read a run, in this process, and judges its facts and accounts."""

import json
import tempfile
from collections.abc import Iterator
from datetime import UTC
from pathlib import Path
from typing import Any

from ha_report.diagnosis.engine import findings_of
from ha_report.facts.all_facts import facts_of
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.model import Incident
from ha_report.reading.read_sources import read_cluster_data
from ha_report.views.incident_list.entries import incident_entries, planned_entries
from reports.exports.report_json import fact_entry
from tests.incidents.agreement import LEAD_IN_S
from tests.incidents.bundle_forms import COMPLETE_FORMS, SKEW_S, forms_of
from tests.incidents.hindsight.parts import parts_of
from tests.incidents.hindsight.rows import listing_in
from tests.incidents.hindsight.views import LAWS
from tests.lab.truth.forms import LOGS, Form, unpack
from tests.lab.truth.judge import Verdict, judge
from tests.lab.truth.of_accounts import Account, AccountJudge, Coverage, Link
from tests.lab.truth.of_incidents import judge_incidents
from tests.lab.truth.of_rows import judge_rows, recorded_reference
from tests.lab.truth.of_status import judge_status
from tests.lab.truth.questions import notes_of, questions_of
from tests.lab.truth.recording import Recording
from tests.lab.truth.replay import AS_JSON, replay
from tests.lab.truth.steps import steps_of
from tests.lab.truth.world import World


def facts_and_incidents(folder: Path) -> tuple[list[dict[str, Any]], list[Incident]]:
    """Return `facts` of report.json and the incidents, without their sentences and without the cost of a diagnosis."""
    with read_cluster_data([str(folder)], UTC, lambda _line: None, jobs=1) as (data, _problems):
        return [fact_entry(fact, "") for fact in facts_of(data)], incidents_of(data)


def verdicts_on(run: Path, form: Form) -> list[Verdict]:
    with tempfile.TemporaryDirectory() as scratch:
        folder = unpack(run, form, Path(scratch))
        logged = {path.parent.name for name in LOGS for path in folder.glob(f"*/{name}")}
        facts, incidents = facts_and_incidents(folder)
    recording = Recording(run)
    if form is not Form.WHOLE:
        return list(judge(facts, recording))
    return [*judge(facts, recording, logged), *judge_incidents(incidents, recording)]


def accounts_in(folder: Path) -> list[Account]:
    """Return the accounts of the incidents, then those of the planned work."""
    with read_cluster_data([str(folder)], UTC, lambda _line: None, jobs=1) as (data, _problems):
        facts = {fact.id: fact for fact in facts_of(data)}
        entries = *incident_entries(data, findings_of(data)), *planned_entries(data)
        return [[Link.of(link, facts) for link in entry.account] for entry in entries]


def verdicts_on_accounts(run: Path) -> Iterator[tuple[str, Verdict]]:
    """Judge the accounts of a history, from the whole bundle and from each of its forms, which is named."""
    recording = Recording(run)
    if not (incidents := recording.did("incident")):
        return
    steps = steps_of(World(recording))
    coverages = {"whole": Coverage.WHOLE} | dict.fromkeys([*COMPLETE_FORMS, "skewed"], Coverage.ALL_LOGS)
    with tempfile.TemporaryDirectory() as scratch:
        whole = unpack(run, Form.WHOLE, Path(scratch))
        forms = forms_of(whole, incidents[-1].moment.earliest - LEAD_IN_S, Path(scratch))
        for name, folder in [("whole", whole), *forms]:
            skew_s = SKEW_S if name == "skewed" else 0
            account_judge = AccountJudge(steps, coverages.get(name, Coverage.PART), skew_s, recording.bystanders)
            yield from ((name, verdict) for verdict in account_judge.verdicts(accounts_in(folder)))


def verdicts_on_rows(run: Path, laws: tuple[str, ...] = LAWS, cuts: int = 2) -> Iterator[tuple[str, Verdict]]:
    """Judge the rows of `list` in a history: of the whole bundle, without each node, with cut logs, and after `share`."""
    world = World(Recording(run))
    if not world.recording.did("incident"):
        return
    reference = recorded_reference(world)
    with tempfile.TemporaryDirectory() as scratch:
        folder = unpack(run, Form.WHOLE, Path(scratch))
        whole = listing_in(folder, with_causes=False)
        yield from (("whole", verdict) for verdict in judge_rows(whole, reference))
        for part in (each for each in parts_of(folder, whole, cuts) if each.name.startswith(laws)):
            yield from ((part.name, verdict) for verdict in judge_rows(part.read(with_causes=False), reference))


def verdicts_on_status(run: Path) -> Iterator[tuple[str, Verdict]]:
    """Judge what `status` answers to each question of a history, which is named."""
    world = World(Recording(run))
    for question in questions_of(run):
        answer = json.loads(replay(question, *AS_JSON).stdout)
        yield from ((f"status {question.name}", verdict) for verdict in judge_status(answer, notes_of(question), world))


def all_verdicts(run: Path, forms: list[Form]) -> Iterator[tuple[str, Verdict]]:
    """Yield each verdict with the name of its form.  Accounts, `list` and `status` are judged with the whole bundle."""
    for form in forms:
        yield from ((form.value, verdict) for verdict in verdicts_on(run, form))
    if Form.WHOLE in forms:
        yield from ((f"account, {name}", verdict) for name, verdict in verdicts_on_accounts(run))
        yield from ((f"list, {name}", verdict) for name, verdict in verdicts_on_rows(run))
        yield from verdicts_on_status(run)

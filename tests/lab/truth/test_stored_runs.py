"""The facts of each stored run agree with its recording.  `python -m tests.lab.truth judge RUN` says the same."""

import json

import pytest

from tests.lab.truth.forms import BUNDLE, Form, seed_of, unpack
from tests.lab.truth.judge import judge
from tests.lab.truth.plan import FIRST_BUSY, FIRST_HISTORY, HISTORY, STORIES, draw
from tests.lab.truth.questions import Occasion, notes_of, questions_of
from tests.lab.truth.recording import Recording
from tests.lab.truth.store import STORED
from tests.lab.truth.trial import (
    facts_and_incidents,
    verdicts_on,
    verdicts_on_accounts,
    verdicts_on_rows,
    verdicts_on_status,
)
from tests.support.long_cases import first_is_quick
from tests.support.sample import turns_of

pytestmark = [pytest.mark.cases, pytest.mark.bulk]

RUNS = sorted(STORED.iterdir(), key=seed_of)
HISTORIES = [run for run in RUNS if seed_of(run) >= FIRST_HISTORY]
TURNS = turns_of({run.name: (run / BUNDLE).stat().st_size for run in HISTORIES})


def in_some_release_checks(run):
    return pytest.param(run, id=run.name, marks=TURNS[run.name]._replace(ci=None).mark)


def test_the_runs_cover_all_that_a_seed_draws():
    chosen = [Recording(run).chosen for run in RUNS]
    assert {each["story"] for each in chosen} == {*STORIES, HISTORY}
    assert len({(each["release"], each["logs"]) for each in chosen}) == 2 * 3
    assert len({(each["release"], bool(each["remotes"])) for each in chosen}) == 2 * 2


def test_the_seed_of_each_stored_history_still_draws_its_cluster():
    drawn = [json.loads(json.dumps(draw(seed_of(run)).as_json())) for run in HISTORIES]
    assert drawn == [{"busy": False} | Recording(run).chosen for run in HISTORIES]


def test_half_of_the_later_histories_are_busy():
    assert sum(draw(seed).busy for seed in range(FIRST_BUSY + 7, FIRST_BUSY + 19)) == 6


@pytest.mark.in_turns
@pytest.mark.parametrize("form", Form, ids=lambda form: form.value)
@pytest.mark.parametrize("run", first_is_quick({run.name: run for run in RUNS}))
def test_no_fact_is_false_or_missing(run, form):
    verdicts = verdicts_on(run, form)
    assert verdicts
    assert [str(verdict) for verdict in verdicts if verdict.is_failure] == []


@pytest.mark.long
@pytest.mark.in_turns
@pytest.mark.parametrize("run", HISTORIES, ids=lambda run: run.name)
def test_no_fact_is_false_in_the_folder_of_any_node(run, tmp_path):
    folders = sorted(unpack(run, Form.WHOLE, tmp_path).glob("node*"))
    verdicts = [
        (node.name, verdict) for node in folders for verdict in judge(facts_and_incidents(node)[0], Recording(run))
    ]
    assert verdicts
    assert [f"{node}: {verdict}" for node, verdict in verdicts if verdict.is_failure] == []


@pytest.mark.long
@pytest.mark.in_turns
@pytest.mark.parametrize("run", HISTORIES, ids=lambda run: run.name)
def test_the_accounts_match_what_was_done_in_every_form(run):
    verdicts = list(verdicts_on_accounts(run))
    assert {form for form, _ in verdicts} >= {"whole", "logs", "syslog", "seconds", "skewed", "rotated", "node01"}
    failures = [f"{form}: {verdict}" for form, verdict in verdicts if verdict.is_failure]
    assert failures == []


@pytest.mark.sweeps
@pytest.mark.parametrize("run", [*filter(questions_of, HISTORIES)], ids=lambda run: run.name)
def test_status_reports_the_present_on_every_occasion(run):
    assert {Occasion(notes_of(question)["occasion"]) for question in questions_of(run)} == set(Occasion)
    assert [f"{name}: {verdict}" for name, verdict in verdicts_on_status(run) if verdict.is_failure] == []


@pytest.mark.parametrize("run", [*map(in_some_release_checks, HISTORIES)])
def test_no_row_of_the_list_is_false_in_any_part_of_the_bundle(run):
    verdicts = list(verdicts_on_rows(run))
    assert {form.split()[0] for form, _ in verdicts} >= {"whole", "without", "head", "share"}
    assert [f"{form}: {verdict}" for form, verdict in verdicts if verdict.is_failure] == []

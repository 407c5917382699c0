"""The facts of each stored run agree with its recording.  `python -m tests.lab.truth judge RUN` says the same."""

import pytest

from tests.lab.truth.forms import Form
from tests.lab.truth.plan import STORIES
from tests.lab.truth.recording import Recording
from tests.lab.truth.store import STORED
from tests.lab.truth.trial import verdicts_on

RUNS = sorted(STORED.iterdir(), key=lambda run: int(run.name))
MISSES = STORED.with_name("known_false_facts.txt")
KNOWN_MISSES = {tuple(line.split()[:2]) for line in MISSES.read_text().splitlines() if not line.startswith("#")}


def test_the_runs_cover_all_that_a_seed_draws():
    chosen = [Recording(run).chosen for run in RUNS]
    assert {each["story"] for each in chosen} == set(STORIES)
    assert len({(each["release"], each["logs"]) for each in chosen}) == 2 * 3
    assert len({(each["release"], bool(each["remotes"])) for each in chosen}) == 2 * 2


def test_each_known_miss_is_a_form_of_a_stored_run():
    assert {(run.name, form.value) for run in RUNS for form in Form} >= KNOWN_MISSES


@pytest.mark.parametrize("form", Form, ids=lambda form: form.value)
@pytest.mark.parametrize("run", RUNS, ids=lambda run: run.name)
def test_no_fact_is_false_or_missing(run, form):
    verdicts = verdicts_on(run, form)
    assert verdicts
    failures = [str(verdict) for verdict in verdicts if verdict.is_failure]
    if (run.name, form.value) in KNOWN_MISSES:
        assert failures, f"It is right now: take it off {MISSES.name}."
    else:
        assert failures == []
